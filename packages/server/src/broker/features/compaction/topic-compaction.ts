import { COMPACTION_CURSOR, ServerError } from "@pulsewire/protocol";
import type { Clock, Codec } from "@pulsewire/runtime";
import { comparePositions, EARLIEST_POSITION, type LedgerInfo, type Position } from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import { bytesAfter } from "../../limits/backlog-size.ts";
import type { EffectivePolicies } from "../../policies/effective-policies.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import type { FeatureHost, FeatureKind, MessagePosition, TopicFeature } from "../../topic/topic-feature.ts";
import type { TopicStats } from "../../topic/topic-statistics.ts";
import { openEntry } from "./compacted-messages.ts";
import { Compactor } from "./compactor.ts";

/** The state of the latest compaction, with Pulsar's names. */
export interface CompactionStatus {
  readonly status: "NOT_RUN" | "RUNNING" | "SUCCESS" | "ERROR";
  readonly lastError: string;
}

/** What the compactions of a broker share. */
export interface CompactionContext {
  readonly clock: Clock;
  /** Decompresses batches. */
  readonly codec: Codec;
  readonly settings: BrokerSettings;
}

/** Topics get this feature if they have a compaction threshold or compacted entries, or with the admin's command. */
export function compactionFeature(context: CompactionContext): FeatureKind<TopicCompaction> {
  return {
    type: TopicCompaction,
    isNeeded: ({ policies, ledger }) => policies.compactionThresholdBytes > 0 || ledger.compacted.record !== undefined,
    create: (topic) => new TopicCompaction(topic, context),
    checkPeriodSeconds: context.settings.brokerServiceCompactionMonitorIntervalInSeconds,
    isCheckDue: ({ policies, log }) =>
      isOverThreshold(
        policies,
        log.list.slots,
        log.cursors.find(({ name }) => name === COMPACTION_CURSOR)?.markDeleted,
      ),
  };
}

/** Returns whether the messages after the compacted ones exceed the threshold. */
function isOverThreshold(
  { compactionThresholdBytes: thresholdBytes }: EffectivePolicies,
  ledgers: readonly LedgerInfo[],
  compacted: Position = EARLIEST_POSITION,
): boolean {
  return thresholdBytes > 0 && bytesAfter(ledgers, compacted) > thresholdBytes;
}

/** The state of a topic that has not been compacted since it was loaded. */
export const NOT_RUN: CompactionStatus = { status: "NOT_RUN", lastError: "" };

/** Compacts a topic, so that consumers can read only the last message of each key. */
export class TopicCompaction implements TopicFeature {
  readonly #topic: FeatureHost;
  readonly #context: CompactionContext;
  #status: CompactionStatus = NOT_RUN;
  #running: Promise<void> = Promise.resolve();
  #stopped = false;
  #compactor: Compactor | undefined;
  #stats = {
    lastCompactionRemovedEventCount: 0,
    lastCompactionSucceedTimestamp: 0,
    lastCompactionFailedTimestamp: 0,
    lastCompactionDurationTimeInMills: 0,
    removed: 0,
    succeeded: 0,
    failed: 0,
  };

  constructor(topic: FeatureHost, context: CompactionContext) {
    this.#topic = topic;
    this.#context = context;
  }

  get status(): CompactionStatus {
    return this.#status;
  }

  addStats(stats: TopicStats): void {
    const { entries = 0, sizeBytes = 0 } = this.#topic.ledger.compacted.record ?? {};
    stats.compaction = { ...this.#stats, entries, sizeBytes };
  }

  /** Keeps the messages until they are compacted, if a threshold is set. */
  async applyPolicies({ compactionThresholdBytes }: EffectivePolicies): Promise<void> {
    const topic = this.#topic;
    if (compactionThresholdBytes > 0 && !topic.ledger.readOnly) await topic.openSubscription(COMPACTION_CURSOR);
  }

  /** Starts a compaction. Throws `NotAllowedError` if one is running. */
  start(): void {
    if (this.#status.status === "RUNNING") {
      throw new BrokerError(ServerError.NotAllowedError, "Compaction already in progress");
    }
    this.#status = { status: "RUNNING", lastError: "" };
    this.#running = this.#run();
  }

  /** Compacts the topic if the uncompacted messages exceed the threshold. */
  async check(): Promise<void> {
    const { ledger, isOpen, policies, name } = this.#topic;
    if (!isOpen || !isOverThreshold(policies, ledger.ledgers, ledger.cursors.get(COMPACTION_CURSOR)?.markDeleted))
      return;
    if (this.#status.status !== "RUNNING") this.start();
    await this.#running;
    if (this.#status.status === "ERROR") throw new Error(`Cannot compact ${name}: ${this.#status.lastError}`);
  }

  /**
   * Returns the last message that a consumer with `readCompacted` gets. Undefined if the log has newer messages than the
   * compacted ones.
   */
  async lastCompactedMessage(): Promise<MessagePosition | undefined> {
    const { ledger, maxReadPosition } = this.#topic;
    const { record } = ledger.compacted;
    if (record === undefined || ledger.countEntries(record.horizon, maxReadPosition) > 0) return undefined;
    const last = await ledger.compacted.last();
    if (last === undefined) return { position: EARLIEST_POSITION, batchIndex: -1 };
    const batchIndex = (await openEntry(this.#context.codec, last)).messages?.at(-1)?.batchIndex ?? -1;
    return { position: last, batchIndex };
  }

  /** Stops a running compaction. The previous compacted messages stay in use. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#compactor?.stop();
    await this.#running;
  }

  async #run(): Promise<void> {
    const { clock } = this.#context;
    const beganMs = clock.monotonicMs();
    try {
      const removed = await this.#compact();
      this.#stats.succeeded++;
      this.#stats.removed += removed;
      this.#stats.lastCompactionRemovedEventCount = removed;
      this.#stats.lastCompactionSucceedTimestamp = clock.now();
      this.#status = { status: "SUCCESS", lastError: "" };
    } catch (error) {
      this.#stats.failed++;
      this.#stats.lastCompactionFailedTimestamp = clock.now();
      this.#status = { status: "ERROR", lastError: (error as Error).message };
    }
    this.#stats.lastCompactionDurationTimeInMills = Math.round(clock.monotonicMs() - beganMs);
  }

  async #compact(): Promise<number> {
    const topic = this.#topic;
    const { ledger } = topic;
    const { clock, codec, settings } = this.#context;
    // The subscription keeps the log from being deleted before it is compacted.
    const subscription = await topic.openSubscription(COMPACTION_CURSOR);
    const isEmpty = ledger.entryCount === 0 || comparePositions(topic.maxReadPosition, ledger.firstPosition) < 0;
    if (isEmpty && ledger.compacted.record === undefined) return 0;
    if (subscription.consumers.length > 0) {
      throw new BrokerError(ServerError.ConsumerBusy, "Exclusive consumer is already connected");
    }
    if (this.#stopped) throw new BrokerError(ServerError.ServiceNotReady, "Topic is closing");
    const retainsNullKeys = settings.topicCompactionRetainNullKey;
    this.#compactor = new Compactor({ clock, codec, ledger, retainsNullKeys, visible: topic });
    const { removed, horizon } = await this.#compactor.run();
    const { cursor } = subscription;
    cursor.acknowledgeCumulative(horizon);
    await cursor.setProperties({ CompactedTopicLedger: String(ledger.compacted.record?.ledgerId) });
    return removed;
  }
}
