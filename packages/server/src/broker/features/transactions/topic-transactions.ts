import { ServerError } from "@pulsewire/protocol";
import { BoundedMap, type Clock } from "@pulsewire/runtime";
import type { Entry, Position } from "../../../managed-ledger/position.ts";
import { BrokerError } from "../../broker-error.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { batchPartsOf, profileOf } from "../../settings/profiles.ts";
import type { SubscriptionTransactions } from "../../subscription/subscription-transactions.ts";
import { formatTransactionId, type TransactionAction, type TransactionId } from "../../subscription/transaction-id.ts";
import { PersistentTopic } from "../../topic/persistent-topic.ts";
import type { ProducerTopic } from "../../topic/publishing/producer.ts";
import type { FeatureHost, FeatureKind, TopicFeature, TransactionHooks } from "../../topic/topic-feature.ts";
import type { TopicStats } from "../../topic/topic-statistics.ts";
import { TRANSACTION_CURSOR } from "./buffer-snapshots.ts";
import { PendingAcks } from "./pending-acks.ts";
import { RetryLoop } from "./retry-loop.ts";
import { TopicSubscriptionTransactions } from "./topic-subscription-transactions.ts";
import { TransactionBuffer } from "./transaction-buffer.ts";
import type { TransactionLogs } from "./transaction-logs.ts";
import type { ActiveTransaction, TopicSubscription } from "./transaction-table.ts";

/**
 * Adds a topic or subscription to a transaction. Rejects with `TransactionNotFound` if the transaction has ended, and
 * with another `BrokerError` if its coordinator is not available now.
 */
type JoinTransaction = (id: TransactionId, member: string | TopicSubscription) => Promise<void>;

/**
 * Makes sure that a topic or subscription learns how a transaction ends. Called when it takes part in the transaction
 * for the first time, and again after it has been loaded. This also loads the coordinator, which applies the timeout.
 *
 * Example: a transaction expires while a message is on its way. The coordinator has already notified the topic when the
 * message arrives, so no one else would abort it.
 * @param abort Called if the transaction has already ended.
 */
function joinTransaction(join: () => Promise<void>, retries: RetryLoop, abort: () => Promise<void>): void {
  const attempt = async (): Promise<void> => {
    try {
      await join();
    } catch (error) {
      if (!(error instanceof BrokerError && error.code === ServerError.TransactionNotFound)) throw error;
      await abort();
    }
  };
  // The loop only fails when the topic closes. The next owner of the topic joins again.
  retries.run(attempt).catch(() => undefined);
}

/** Number of ended transactions that a topic remembers. It asks the coordinator about older ones. */
const ENDED_MAX = 1000;

/** The cluster's transactions as a topic sees them. */
export interface TopicTransactionContext {
  readonly logs: Pick<TransactionLogs, "ofPendingAcks" | "deletePendingAcks">;
  join: JoinTransaction;
  /**
   * Returns the status of a transaction, or undefined if it has ended or does not include the topic. Rejects if its
   * coordinator is not available now.
   */
  statusIn(id: TransactionId, topic: string): Promise<ActiveTransaction["status"] | undefined>;
}

export interface TopicTransactionsOptions {
  clock: Clock;
  settings: BrokerSettings;
  context: TopicTransactionContext;
}

/** The first command that names a transaction attaches this feature. Later loads attach it if its cursor exists. */
export function transactionFeature(options: TopicTransactionsOptions): FeatureKind<TopicTransactions> {
  return {
    type: TopicTransactions,
    isNeeded: ({ ledger }) => ledger.cursors.has(TRANSACTION_CURSOR),
    create: (topic) => new TopicTransactions(topic, options),
    deleteStored: (topic) => options.context.logs.deletePendingAcks(topic),
    ownsCursor: (name) => name === TRANSACTION_CURSOR,
    checkPeriodSeconds: options.settings.retentionCheckIntervalInSeconds,
    isCheckDue: ({ log }) =>
      log.cursors.some(({ name, backlogEntries }) => name === TRANSACTION_CURSOR && backlogEntries > 0),
  };
}

/** Returns the feature for a command that names a transaction, or undefined for a non-persistent topic. */
export function attachTransactions(topic: ProducerTopic): TopicTransactions | undefined {
  return topic instanceof PersistentTopic ? topic.features.attach(TopicTransactions) : undefined;
}

/** The transactions of one topic. Stores nothing until the topic is added to a transaction. */
export class TopicTransactions implements TopicFeature, TransactionHooks {
  readonly transactions: TransactionHooks = this;
  readonly messages: TransactionBuffer;
  readonly acks: PendingAcks;
  readonly #topic: FeatureHost;
  readonly #options: TopicTransactionsOptions;
  readonly #retries: RetryLoop;
  /** The transactions that are known to be open and to include the topic. Empty when the topic is loaded. */
  #added: Set<string> | undefined;
  /** The latest transactions that are known to have ended, with their result if the topic was notified of it. */
  #ended: Map<string, TransactionAction | undefined> | undefined;
  /** When the topic was loaded, and when its transactions were restored, in ms since 1970. */
  recovered: { readonly startMs: number; readonly endMs: number };

  constructor(topic: FeatureHost, options: TopicTransactionsOptions) {
    const { ledger, loadedMs } = topic;
    const { clock, settings, context } = options;
    this.#topic = topic;
    this.#options = options;
    this.#retries = new RetryLoop(clock);
    this.recovered = { startMs: loadedMs, endMs: loadedMs };
    const onJoined = (id: TransactionId): void => this.#join(id);
    this.messages = new TransactionBuffer({
      ledger,
      clock,
      settings,
      onJoined,
      onReadable: () => topic.notifyReaders(),
    });
    const { missesAckConflicts, strandsRejectedAcks, printsAckSets } = profileOf(settings);
    const combinesParts = batchPartsOf(settings) === "combined";
    this.acks = new PendingAcks({
      topic: topic.name,
      clock,
      rules: { missesAckConflicts, strandsRejectedAcks, printsAckSets, combinesParts },
      openLog: async (create) => {
        // The cursor of the messages also shows that the topic has a log of acknowledgements.
        if (create) await this.prepare();
        return context.logs.ofPendingAcks(topic.name, create);
      },
      subscription: (name) => topic.subscriptions.get(name),
      onJoined: (id, member) => this.#joinSubscription(id, member),
      onFailed: () => topic.unload(),
    });
  }

  /** Whether the topic can receive messages in transactions. */
  get ready(): boolean {
    return this.messages.snapshots.cursor !== undefined;
  }

  get maxReadPosition(): Position {
    return this.messages.maxReadPosition;
  }

  isAborted(entry: Entry): boolean {
    return this.messages.isAborted(entry);
  }

  stored(id: TransactionId, position: Position): void {
    this.messages.stored(id, position);
  }

  hold(id: TransactionId, position: Position): void {
    this.messages.hold(id, position);
  }

  /** Restores the open transactions. */
  async open(): Promise<void> {
    const startMs = this.#options.clock.now();
    await this.messages.recover();
    await this.acks.recover();
    this.recovered = { startMs, endMs: this.#options.clock.now() };
  }

  async check(): Promise<void> {
    await this.messages.snapshots.update();
    await this.acks.ledger?.trim();
  }

  /** Prepares the topic for transactions. Rejects with a `ManagedLedgerError`. */
  prepare(): Promise<void> {
    return this.messages.snapshots.prepare();
  }

  /** Prepares the topic for the messages of a transaction. Rejects with a `ManagedLedgerError`. */
  async expect(id: TransactionId): Promise<void> {
    await this.prepare();
    this.#rememberOpen(formatTransactionId(id));
  }

  /**
   * Returns whether a message that arrives now is in time for a transaction. Returns a promise if only the coordinator
   * knows, for example because the transaction added the topic before it was loaded. The promise rejects if the
   * coordinator or the storage is not available.
   */
  isOpen(id: TransactionId): boolean | Promise<boolean> {
    const key = formatTransactionId(id);
    if (this.#added?.has(key)) return true;
    if (this.#ended?.has(key)) return false;
    return this.messages.has(id) || this.#askCoordinator(id, key);
  }

  /** Ends the messages of a transaction. Called by its coordinator. */
  async endMessages(id: TransactionId, action: TransactionAction): Promise<void> {
    this.#rememberEnded(formatTransactionId(id), action);
    if (!this.messages.has(id)) await this.#topic.ledger.confirmOwner();
    else this.#checkCanEnd();
    await this.messages.end(id, action);
  }

  /** Throws if Pulsar could not write the marker. The cluster's own terminations never block a transaction. */
  #checkCanEnd(): void {
    const { ledger, name, policies } = this.#topic;
    if (ledger.terminatedAt === undefined || name.domain === "segment" || policies.migratedTo !== undefined) return;
    const { endsTransactionsAfterTermination, release } = profileOf(this.#options.settings);
    if (endsTransactionsAfterTermination) return;
    const reason = `The server behaves as Pulsar ${release}, which cannot end a transaction in a terminated topic`;
    throw new BrokerError(ServerError.TopicTerminatedError, reason);
  }

  /**
   * Ends the acknowledgements of a transaction. Called by its coordinator.
   *
   * This broker can have lost the topic without noticing it. Another broker then has the messages and acknowledgements,
   * and has to end them. So an unknown transaction is only ignored if this broker still owns the topic.
   */
  async endAcknowledgements(subscription: string, id: TransactionId, action: TransactionAction): Promise<void> {
    if (!this.acks.has(subscription, id)) await this.#topic.ledger.confirmOwner();
    await this.acks.end(subscription, id, action);
  }

  of(subscription: string): SubscriptionTransactions {
    return new TopicSubscriptionTransactions(this.messages, this.acks, subscription);
  }

  onSubscriptionDeleted(subscription: string): Promise<void> {
    return this.acks.subscriptionDeleted(subscription);
  }

  addStats(stats: TopicStats): void {
    stats.transactions = this.messages.counts;
  }

  /** Stops all work. Open transactions continue when the topic is loaded again. */
  async close(): Promise<void> {
    this.#stop();
    await this.acks.close();
  }

  /** Deletes the log of acknowledgements. */
  async delete(): Promise<void> {
    this.#stop();
    await this.acks.delete();
  }

  async #askCoordinator(id: TransactionId, key: string): Promise<boolean> {
    const { context } = this.#options;
    const status = await context.statusIn(id, this.#topic.name.toString());
    // The transaction can end while the message waits for the answer. An abort still has to hide the message.
    const isAborted = status === "ABORTING" || this.#ended?.get(key) === "abort";
    if (status !== "OPEN" && !isAborted) {
      if (!this.#ended?.has(key) && !this.#added?.has(key)) this.#rememberEnded(key, undefined);
      return false;
    }
    await this.prepare();
    if (status === "OPEN" && !this.#ended?.has(key)) this.#rememberOpen(key);
    return this.#ended?.get(key) !== "commit";
  }

  #rememberOpen(key: string): void {
    this.#added ??= new Set();
    this.#added.add(key);
  }

  #rememberEnded(key: string, action: TransactionAction | undefined): void {
    this.#added?.delete(key);
    this.#ended ??= new BoundedMap(ENDED_MAX);
    this.#ended.set(key, action);
  }

  #stop(): void {
    this.#retries.stop();
    this.messages.snapshots.close();
  }

  #join(id: TransactionId): void {
    const { context } = this.#options;
    joinTransaction(
      () => context.join(id, this.#topic.name.toString()),
      this.#retries,
      () => this.messages.end(id, "abort"),
    );
  }

  #joinSubscription(id: TransactionId, member: TopicSubscription): void {
    const { context } = this.#options;
    joinTransaction(
      () => context.join(id, member),
      this.#retries,
      () => this.acks.end(member.subscription, id, "abort"),
    );
  }
}
