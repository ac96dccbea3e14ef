// The topics and cursors that brokers create for themselves.

/** Prefix of the names of replicators' cursors and producers (`replicatorPrefix`). */
export const REPLICATOR_PREFIX = "pulsar.repl";

/** Returns the name of the cursor that stores which messages a remote cluster has. */
export function replicatorCursorName(remoteCluster: string): string {
  return `${REPLICATOR_PREFIX}.${remoteCluster}`;
}

/** The cursor that stores the sequence ids of producers. */
export const DEDUPLICATION_CURSOR = "pulsar.dedup";

/** The subscription that records how far a topic is compacted. */
export const COMPACTION_CURSOR = "__compaction";

/** Returns whether brokers keep the name of a subscription for themselves. */
export function isReservedSubscription(name: string): boolean {
  return name === DEDUPLICATION_CURSOR || name === COMPACTION_CURSOR || name.startsWith(REPLICATOR_PREFIX);
}

/** The property of a durable cursor that still has to consume compacted entries which the log has deleted. */
export const COMPACTED_PROGRESS = "pulsewire.compacted.after";

/** The topics that Pulsar creates in each namespace. */
const OF_NAMESPACE =
  /^persistent:\/\/[^/]+\/[^/]+\/(__change_events|__transaction_buffer_snapshot(_segments|_indexes)?)(-partition-\d+)?$/;
/** The topics of Pulsar's transaction coordinators. */
const OF_COORDINATORS =
  /^persistent:\/\/pulsar\/system\/(transaction_coordinator_assign(-partition-\d+)?|__transaction_log_\d+)$/;

/**
 * Returns whether a topic with this full name belongs to the broker itself. Lists contain such topics only on request.
 * Accepts only the exact names, because limits do not apply to these topics.
 */
export function isSystemTopic(name: string): boolean {
  return OF_NAMESPACE.test(name) || OF_COORDINATORS.test(name);
}

/** Returns whether a topic with this full name would share its ledger with a transaction coordinator. */
export function isTransactionLog(name: string): boolean {
  return OF_COORDINATORS.test(name);
}

/** An internal option of a reader that only looks at a topic. It never creates the topic, also not when it reconnects. */
export const EXISTING_TOPIC: unique symbol = /* @__PURE__ */ Symbol.for("pulsewire.existingTopic");
