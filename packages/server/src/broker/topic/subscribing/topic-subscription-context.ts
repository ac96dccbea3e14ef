import type { Clock } from "@pulsewire/runtime";
import type { Entry, EntrySource, ManagedCursor, ManagedLedger } from "../../../managed-ledger/index.ts";
import { CompactedSource } from "../../../managed-ledger/index.ts";
import type { Position } from "../../../managed-ledger/position.ts";
import { comparePositions } from "../../../managed-ledger/position.ts";
import type { DispatchLimit } from "../../limits/dispatch-pacing.ts";
import type { TopicRateLimits } from "../../limits/topic-rate-limits.ts";
import type { ClusterUrls } from "../../policies/cluster-migration.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { type BatchParts, batchPartsOf, profileOf } from "../../settings/profiles.ts";
import type { ClassicKeys, FailoverRule, Subscription, SubscriptionContext } from "../../subscription/contracts.ts";
import type { SubscriptionTransactions } from "../../subscription/subscription-transactions.ts";
import type { AttachedFeatures } from "../attached-features.ts";
import type { TopicContext } from "../topic-context.ts";
import type { FeatureHost } from "../topic-feature.ts";

/** Number of entries from which a subscription has a backlog (`managedLedgerCursorBackloggedThreshold`). */
const BACKLOG_ENTRIES = 1000;

/** What the subscriptions of a topic share. */
export interface SubscriptionsOptions {
  readonly topic: FeatureHost & { readonly features: AttachedFeatures };
  readonly context: Pick<TopicContext, "clock" | "settings" | "features" | "createSubscription" | "onError">;
  readonly rates: TopicRateLimits;
}

/**
 * What one subscription needs from its topic.
 *
 * This is a class, because V8 converts object literals with getters to slow dictionaries, and each delivery uses this
 * object several times.
 */
export class TopicSubscriptionContext implements SubscriptionContext {
  readonly clock: Clock;
  readonly ledger: ManagedLedger;
  readonly topicName: string;
  readonly failoverDelayMs: number;
  readonly onError: (error: unknown) => void;
  readonly dispatchLimits: () => readonly DispatchLimit[];
  readonly #topic: FeatureHost;
  readonly #features: AttachedFeatures;
  readonly #settings: BrokerSettings;
  readonly #name: string;
  readonly #cursor: ManagedCursor;
  #transactions: SubscriptionTransactions | undefined;
  maxUnackedMessagesPerConsumer = 0;
  maxUnackedMessagesPerSubscription = 0;
  pausesOnAckState = false;

  constructor({ topic, context, rates }: SubscriptionsOptions, name: string, cursor: ManagedCursor) {
    this.clock = context.clock;
    this.ledger = topic.ledger;
    this.topicName = topic.name.toString();
    this.failoverDelayMs = context.settings.activeConsumerFailoverDelayTimeMillis;
    this.onError = context.onError;
    this.dispatchLimits = rates.dispatchLimitsOf(name);
    this.#topic = topic;
    this.#features = topic.features;
    this.#settings = context.settings;
    this.#name = name;
    this.#cursor = cursor;
    this.policiesChanged();
  }

  get countsBatches(): boolean {
    return this.#settings.dispatchThrottlingOnBatchMessageEnabled;
  }

  /** Copies the policies that each delivery reads. With many topics, each lookup would miss the CPU cache. */
  policiesChanged(): void {
    const { policies } = this.#topic;
    this.maxUnackedMessagesPerConsumer = policies.maxUnackedMessagesPerConsumer;
    this.maxUnackedMessagesPerSubscription = policies.maxUnackedMessagesPerSubscription;
    this.pausesOnAckState = policies.dispatcherPauseOnAckStatePersistent;
  }

  dispatchLimitsApply(): boolean {
    return (
      this.#settings.dispatchThrottlingOnNonBacklogConsumerEnabled || this.#cursor.backlogEntries >= BACKLOG_ENTRIES
    );
  }

  compactedSource(cursor: ManagedCursor, readerStart: Position | undefined): EntrySource {
    // A cursor cannot be before the first entry of the log, but the compacted entries can begin earlier.
    const isAtStart = comparePositions(cursor.markDeleted, this.ledger.firstPosition) < 0;
    return new CompactedSource(cursor, this.ledger.compacted, isAtStart ? readerStart : undefined);
  }

  get delaysMessages(): boolean {
    return this.#topic.policies.delayedDelivery.active;
  }

  get deliversEarlyMs(): number {
    return this.#settings.isDelayedDeliveryDeliverAtTimeStrict ? 0 : this.#topic.policies.delayedDelivery.tickTime;
  }

  get failoverRule(): FailoverRule {
    if (this.#settings.activeConsumerFailoverConsistentHashing) return "always by hash";
    return profileOf(this.#settings).failsOverInJoiningOrder ? "oldest unless partitioned" : "partitions in turn";
  }

  get batchParts(): BatchParts {
    return batchPartsOf(this.#settings);
  }

  get keepsChunksTogether(): boolean {
    return profileOf(this.#settings).keepsChunksTogether;
  }

  get countsLeaving(): boolean {
    return profileOf(this.#settings).countsLeaving;
  }

  get classicKeys(): ClassicKeys | undefined {
    const isClassic = this.#settings.subscriptionKeySharedUseClassicPersistentImplementation;
    return isClassic ? profileOf(this.#settings) : undefined;
  }

  get transactions(): SubscriptionTransactions | undefined {
    this.#transactions ??= this.#features.transactions?.of(this.#name);
    return this.#transactions;
  }

  get migratedTo(): ClusterUrls | undefined {
    return this.#features.migration?.to;
  }

  get isMoving(): boolean {
    return this.#features.migration?.isPending === true;
  }

  handOver(): Promise<boolean> | undefined {
    return this.#features.migration?.handOver({ name: this.#name, cursor: this.#cursor });
  }

  onMarker(marker: Entry): void {
    for (const feature of this.#features.all) feature.onMarker?.(this.#name, marker);
  }

  onAcknowledged(subscription: Subscription): void {
    for (const feature of this.#features.all) feature.onAcknowledged?.(subscription);
  }
}
