import { COMPACTION_CURSOR } from "@pulsewire/protocol";
import { comparePositions, type ManagedCursor } from "../../managed-ledger/index.ts";
import { Inactivity } from "../limits/inactivity.ts";
import { deletionTimeMs } from "../policies/effective-policies.ts";
import { isReplicated } from "../subscription/replicated-state.ts";
import type { AttachedFeatures } from "./attached-features.ts";
import type { Publisher } from "./publishing/publisher.ts";
import { retriedLater } from "./retried-later.ts";
import type { Subscriptions } from "./subscribing/subscriptions.ts";
import type { Topic } from "./topic.ts";
import type { TopicContext } from "./topic-context.ts";
import type { FeatureHost } from "./topic-feature.ts";

export interface TopicHousekeepingOptions {
  topic: FeatureHost & Pick<Topic, "producers"> & { readonly features: AttachedFeatures };
  context: Pick<TopicContext, "clock" | "settings" | "storageFull" | "resources">;
  publisher: Publisher;
  subscriptions: Subscriptions;
}

/** The periodic work on a persistent topic. If a step rejects, the next run tries again. */
export class TopicHousekeeping {
  readonly inactivity: Inactivity;
  readonly #options: TopicHousekeepingOptions;
  #lastSnapshotMs: number;
  /**
   * Since when it is known which clients use the topic, on the monotonic clock. A client can have been connected until
   * then, so nothing counts as unused for longer.
   */
  #watchedSinceMs: number;

  constructor(options: TopicHousekeepingOptions) {
    this.#options = options;
    const { topic, subscriptions } = options;
    const { clock } = options.context;
    this.#lastSnapshotMs = clock.monotonicMs();
    this.#watchedSinceMs = this.#lastSnapshotMs;
    this.inactivity = new Inactivity({
      clock,
      policies: () => topic.policies.inactiveTopics,
      hasClients: () =>
        topic.producers.size > 0 ||
        topic.policies.shadowTopics.length > 0 ||
        topic.features.all.some(({ preventsInactiveDeletion }) => preventsInactiveDeletion),
      hasSubscriptions: () => subscriptions.byName.size > 0,
      hasBacklog: () => !this.#isConsumed,
      retentionMinutes: () => (topic.ledger.entryCount === 0 ? 0 : topic.policies.retention.retentionTimeInMinutes),
    });
  }

  /** Counts the time before the topic was loaded, in which no client has used it. */
  wasUnusedFor(ms: number): void {
    this.#watchedSinceMs -= ms;
    this.#lastSnapshotMs -= ms;
  }

  producerLeft(name: string): void {
    const nowMs = this.#options.context.clock.monotonicMs();
    this.inactivity.usedAt(nowMs);
    this.#options.publisher.deduplication?.producerLeft(name, nowMs);
  }

  /** Stores the deduplication table if it changed and the last time was long enough ago. */
  async takeSnapshot(): Promise<void> {
    const { topic, context, publisher } = this.#options;
    const { deduplicationSnapshotSeconds: seconds } = topic.policies;
    const nowMs = context.clock.monotonicMs();
    if (seconds <= 0 || nowMs - this.#lastSnapshotMs < seconds * 1000) return;
    this.#lastSnapshotMs = nowMs;
    await publisher.deduplication?.snapshot();
  }

  /** Makes deduplication forget the producers that have been away for a long time. */
  async forgetProducers(): Promise<void> {
    const { topic, context, publisher } = this.#options;
    const minutes = context.settings.brokerDeduplicationProducerInactivityTimeoutMinutes;
    const beforeMs = context.clock.monotonicMs() - minutes * 60_000;
    publisher.deduplication?.forgetProducers(
      (name, leftMs = this.#watchedSinceMs) => leftMs <= beforeMs && !topic.producers.has(name),
    );
    await publisher.deduplication?.snapshot();
  }

  /** Deletes ledgers that all subscriptions have consumed and that retention does not keep, and offloads old ones. */
  async trimLedgers(): Promise<void> {
    const { topic, context } = this.#options;
    if (!topic.isOpen) return;
    // If the storage is full and everything is consumed, close the current ledger early. Only closed ledgers can be
    // deleted.
    const closesEarly = context.storageFull() !== undefined && this.#isConsumed;
    if (closesEarly) topic.ledger.rollover().catch(retriedLater);
    await topic.ledger.trim();
    await topic.ledger.tiered.catchUp();
  }

  /**
   * Trims a topic that has just been loaded, if its subscriptions have consumed the ledger of the previous owner. Like
   * Pulsar, leaves a topic without subscriptions to the periodic check.
   */
  trimAfterLoad(): void {
    const { ledger } = this.#options.topic;
    const consumed = [...ledger.cursors.values()].map(({ markDeleted }) => markDeleted);
    const [slowest] = consumed.sort(comparePositions);
    if (slowest === undefined || slowest.entryId < 0) return;
    if (ledger.nextPosition(slowest).ledgerId !== slowest.ledgerId) ledger.trim().catch(retriedLater);
  }

  /** Acknowledges messages older than the message TTL on every subscription. */
  async expireMessages(): Promise<void> {
    const { topic, context } = this.#options;
    const { messageTtlSeconds } = topic.policies;
    if (!topic.isOpen || messageTtlSeconds <= 0) return;
    const before = deletionTimeMs(topic.policies, context.clock) - messageTtlSeconds * 1000;
    const holders = topic
      .backlogHolders()
      .filter(({ name, cursor }) => name !== COMPACTION_CURSOR && cursor.backlogEntries > 0);
    // Record that the topic is still in use before its backlog expires. Otherwise, its idle time would count from the last
    // check, which can be hours old in a long move of a test's clock, and the topic would be deleted early.
    this.inactivity.look();
    await Promise.all(holders.map((holder) => holder.expireBefore(before)));
  }

  /** Deletes subscriptions that no consumer has used for a long time. */
  async expireSubscriptions(): Promise<void> {
    const { topic, context, subscriptions } = this.#options;
    const { subscriptionExpirationMinutes: minutes } = topic.policies;
    if (!topic.isOpen || minutes <= 0 || context.clock.monotonicMs() - this.#watchedSinceMs < minutes * 60_000) return;
    const before = deletionTimeMs(topic.policies, context.clock) - minutes * 60_000;
    const expired = (): string[] =>
      [...subscriptions.byName]
        .filter(([, { cursor, consumers }]) => cursor.durable && consumers.length === 0 && isExpired(cursor, before))
        .map(([name]) => name);
    if (expired().length === 0) return;
    await context.resources.namespaces.get(topic.name.namespace).catch((error: unknown) => {
      // Consumers cannot connect during an outage of the metadata store, so give them another period.
      this.#watchedSinceMs = context.clock.monotonicMs();
      throw error;
    });
    // As before an expiry of messages, record that the topic is still in use.
    this.inactivity.look();
    if (topic.isOpen) await Promise.all(expired().map((name) => subscriptions.delete(name)));
  }

  get #isConsumed(): boolean {
    return this.#options.topic.backlogHolders().every(({ cursor }) => cursor.backlogEntries === 0);
  }
}

/** Returns whether a subscription without consumers has expired. A replicated one can have consumers in another cluster. */
export function isExpired(
  cursor: Pick<ManagedCursor, "name" | "properties" | "lastActiveMs">,
  beforeMs: number,
): boolean {
  return cursor.name !== COMPACTION_CURSOR && !isReplicated(cursor) && cursor.lastActiveMs < beforeMs;
}
