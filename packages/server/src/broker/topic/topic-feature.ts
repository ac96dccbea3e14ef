import type { TopicName } from "@pulsewire/protocol";
import type {
  Entry,
  ManagedCursor,
  ManagedLedger,
  ManagedLedgerOptions,
  Position,
} from "../../managed-ledger/index.ts";
import type { StoredCursor, StoredLog } from "../../managed-ledger/stored-log.ts";
import type { Destination } from "../addresses/broker-urls.ts";
import type { BrokerError } from "../broker-error.ts";
import type { ClusterUrls } from "../policies/cluster-migration.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { Subscription } from "../subscription/contracts.ts";
import type { SubscriptionTransactions } from "../subscription/subscription-transactions.ts";
import type { TransactionId } from "../subscription/transaction-id.ts";
import type { TopicStats } from "./topic-statistics.ts";

/**
 * Something that only some persistent topics do, such as compaction. Each topic that uses a feature has an instance of
 * it. All members are optional, and the topic calls its features in the order in which the broker lists them.
 *
 *     open → applyPolicies, again after each change → stop → close or delete
 */
export interface TopicFeature {
  /** Restores the stored state when the topic loads. Not called for a feature that is attached later. */
  open?(): Promise<void>;
  applyPolicies?(policies: EffectivePolicies): Promise<void>;
  /** Ends the work that uses subscriptions or cursors, before they close. Can be called twice. */
  stop?(): Promise<void>;
  /** Releases what is left, after the subscriptions have closed and before the ledger does. */
  close?(): Promise<void>;
  /**
   * Deletes what the feature stores outside the topic's ledger. If the deletion fails, the topic also calls `close`.
   * Default: `close` is called.
   */
  delete?(): Promise<void>;

  /** Does periodic work. If it rejects, the next check tries again. See `FeatureKind.checkPeriodSeconds`. */
  check?(): void | Promise<void>;
  /** Rejects with a `BrokerError` if a new producer must not connect. */
  admitProducer?(producerName: string | undefined): Promise<void>;
  /** Called when more entries may be readable. Called often, so this must be cheap. */
  onReadable?(): void;
  /** Called when a subscription has read a marker, which its consumers do not receive. */
  onMarker?(subscription: string, marker: Entry): void;
  /** Called after messages of a subscription were acknowledged. */
  onAcknowledged?(subscription: Subscription): void;
  onSubscriptionDeleted?(subscription: string): Promise<void>;
  /** Returns the last message for a consumer with `readCompacted`, or undefined if it is the last one of the log. */
  lastCompactedMessage?(): Promise<MessagePosition | undefined>;
  /** Returns the feature's own readers of the log. Message expiry, quotas and inactivity count their backlog too. */
  backlogHolders?(): Iterable<BacklogHolder>;
  /** Sets the feature's own fields of the statistics. */
  addStats?(stats: TopicStats): void;
  /** Whether the feature keeps the topic from being deleted as inactive. */
  readonly preventsInactiveDeletion?: boolean;
  /** The topic whose schema applies. Default: the topic itself. */
  readonly schemaOwner?: TopicName | undefined;

  // The topic reads these two for every message. At most one feature of a topic can provide each.
  readonly transactions?: TransactionHooks;
  readonly migration?: MigrationHooks;
}

/** The class of a feature, which identifies it. */
export type FeatureType<Feature extends TopicFeature> = new (...args: never[]) => Feature;

/** Describes when topics get a feature. The broker has one for each feature. */
export interface FeatureKind<Feature extends TopicFeature = TopicFeature> {
  readonly type: FeatureType<Feature>;
  /**
   * Returns whether the policies or the stored state of a topic need the feature. Called when the topic loads and after
   * each change of its policies. An attached feature stays until the topic closes.
   */
  isNeeded(topic: FeatureHost): boolean;
  create(topic: FeatureHost): Feature;
  /** Time between two calls of `TopicFeature.check`. Default: it is not called. */
  readonly checkPeriodSeconds?: number;
  /** Returns whether to load a topic for `TopicFeature.check`. Default: only loaded topics are checked. */
  isCheckDue?(topic: UnloadedTopic): boolean;
  /** Returns whether the feature reserves this name of a cursor, so that no subscription can have it. */
  ownsCursor?(name: string): boolean;
  /** Does what `TopicFeature.delete` does, for a topic that cannot be loaded. */
  deleteStored?(topic: TopicName): Promise<void>;
  /** Returns how to open the ledger of a topic, or undefined if the topic has an ordinary one. */
  ledgerOpenerOf?(topic: TopicName): Promise<LedgerOpener | undefined>;
}

/** A stored topic that no broker has loaded. */
export interface UnloadedTopic {
  readonly name: TopicName;
  readonly policies: EffectivePolicies;
  readonly log: StoredLog;
  /** The cursors of subscriptions. The slowest comes first. */
  readonly subscriptions: readonly StoredCursor[];
  /** The time for which no client has used the topic although it could have, in ms. */
  readonly unusedMs: number;
  /** The age that the oldest unacknowledged message can have, in ms. 0 without a backlog. */
  readonly backlogAgeMs: number;
}

export type LedgerOpener = (name: string, options: ManagedLedgerOptions) => Promise<ManagedLedger>;

/** The features of one topic, for code above the core. */
export interface FeatureLookup {
  /** Returns a feature if the topic has it. */
  get<Feature extends TopicFeature>(type: FeatureType<Feature>): Feature | undefined;
  /** Returns a feature, and attaches it if necessary. Used by commands that need it. */
  attach<Feature extends TopicFeature>(type: FeatureType<Feature>): Feature;
}

/** The entries of a topic that consumers can receive. */
export interface VisibleLog {
  /** The last position that consumers can read. */
  readonly maxReadPosition: Position;
  /** Returns whether a message belongs to an aborted transaction. */
  isAborted(entry: Entry): boolean;
}

/** A persistent topic as its features see it. */
export interface FeatureHost extends VisibleLog {
  readonly name: TopicName;
  readonly ledger: ManagedLedger;
  /** The current policies. */
  readonly policies: EffectivePolicies;
  readonly features: FeatureLookup;
  readonly subscriptions: ReadonlyMap<string, Subscription>;
  /** Whether the topic serves clients. False while it recovers from a failed write, and once it closes. */
  readonly isOpen: boolean;
  /** When the topic was loaded, in ms since 1970. */
  readonly loadedMs: number;
  /** Returns what was published since the topic was loaded. `messages` includes the markers of other clusters. */
  published(): { messages: number; bytes: number; markers: number };
  /** Returns a durable subscription. If it is missing, creates it at the first message. */
  openSubscription(name: string, properties?: Readonly<Record<string, string>>): Promise<Subscription>;
  /** Returns the subscriptions, and the readers of features. */
  backlogHolders(): BacklogHolder[];
  /** Disconnects all producers, which then reconnect: to `next`, if known. */
  disconnectProducers(reason: BrokerError, next?: Destination): void;
  /** Wakes subscriptions and features, because more entries may be readable. */
  notifyReaders(): void;
  /** Notifies the consumers that have received everything of a terminated topic. */
  notifyEnd(): void;
  /** Makes the topic reject further messages, and notifies its clients. Returns the position of the last message. */
  terminate(): Promise<Position>;
  /** Closes the topic, so that the next client loads it again. */
  unload(): void;
}

/** Hides messages and holds acknowledgements until their transaction ends. */
export interface TransactionHooks extends VisibleLog {
  /** Called when a message of a transaction has been stored. */
  stored(id: TransactionId, position: Position): void;
  /** Like `stored`, but does not ask the coordinator whether the transaction has already ended. */
  hold(id: TransactionId, position: Position): void;
  /** Returns the transactions as a subscription sees them. */
  of(subscription: string): SubscriptionTransactions;
}

/** Sends the clients of a topic to another cluster. */
export interface MigrationHooks {
  /** The cluster that continues the topic. Undefined while clients still use this one. */
  readonly to: ClusterUrls | undefined;
  /** Whether the topic will move to another cluster, but clients still use this one. */
  readonly isPending: boolean;
  /** Whether this cluster accepts messages. If not, producers send them again after they have reconnected. */
  readonly acceptsMessages: boolean;
  /** Resolves when new producers can be sent to the right cluster. Undefined if this is already possible. */
  readonly ended: Promise<void> | undefined;
  /**
   * Lets a subscription continue in the other cluster, after the messages that it has acknowledged here. Returns
   * undefined if the other cluster does not have the messages of this one. Resolves with false if consumers have to
   * acknowledge the rest here. Never rejects: after a failure, messages can be delivered again.
   */
  handOver(subscription: Pick<Subscription, "name" | "cursor">): Promise<boolean> | undefined;
}

/** A subscription, or another reader that keeps messages from being deleted. */
export interface BacklogHolder {
  readonly name: string;
  readonly cursor: ManagedCursor;
  /** Acknowledges all entries published before a time in ms since 1970. */
  expireBefore(timestampMs: number): Promise<void>;
  /** Acknowledges all entries up to and including a position. */
  expireUpTo(position: Position): void;
}

export interface MessagePosition {
  position: Position;
  /** Index of the message in its batch, or -1 without a batch. */
  batchIndex: number;
}
