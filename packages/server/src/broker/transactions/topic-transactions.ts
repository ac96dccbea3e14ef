import type { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { ManagedLedger } from "../../managed-ledger/index.ts";
import { type AcknowledgedSubscription, PendingAcks } from "./pending-acks.ts";
import { RetryLoop } from "./retry-loop.ts";
import type { SubscriptionTransactions } from "./subscription-transactions.ts";
import { TopicSubscriptionTransactions } from "./topic-subscription-transactions.ts";
import { TransactionBuffer } from "./transaction-buffer.ts";
import { formatTransactionId, type TransactionAction, type TransactionId } from "./transaction-id.ts";
import type { TransactionLogs } from "./transaction-logs.ts";
import { type JoinTransaction, joinTransaction } from "./transaction-member.ts";
import type { TransactionSettings } from "./transaction-settings.ts";
import type { TopicSubscription } from "./transaction-table.ts";

/** The cluster's transactions as a topic sees them. */
export interface TopicTransactionContext {
  readonly logs: Pick<TransactionLogs, "ofPendingAcks">;
  join: JoinTransaction;
}

export interface TopicTransactionsOptions {
  topic: TopicName;
  ledger: ManagedLedger;
  clock: Clock;
  settings: TransactionSettings;
  context: TopicTransactionContext;
  subscription(name: string): AcknowledgedSubscription | undefined;
  /** Called when consumers may be able to read more entries. */
  onReadable(): void;
  /** Called when the topic has to be loaded again, because its log of acknowledgements cannot be written. */
  onFailed(): void;
}

/** The transactions of one topic. A topic that has not been used in a transaction stores nothing for them. */
export class TopicTransactions {
  readonly messages: TransactionBuffer;
  readonly acks: PendingAcks;
  readonly #options: TopicTransactionsOptions;
  readonly #retries: RetryLoop;
  /** The open transactions that have added the topic since it was loaded. */
  #added: Set<string> | undefined;
  /** When the topic was loaded, and when its transactions were restored, in ms since 1970. */
  recovered: { readonly startMs: number; readonly endMs: number } = { startMs: 0, endMs: 0 };

  constructor(options: TopicTransactionsOptions) {
    const { topic, ledger, clock, settings, context, onReadable, subscription, onFailed } = options;
    this.#options = options;
    this.#retries = new RetryLoop(clock);
    const onJoined = (id: TransactionId): void => this.#join(id);
    this.messages = new TransactionBuffer({ ledger, clock, settings, onJoined, onReadable });
    this.acks = new PendingAcks({
      topic,
      clock,
      openLog: async (create) => {
        // The cursor of the messages also shows that the topic has a log of acknowledgements.
        if (create) await this.prepare();
        return context.logs.ofPendingAcks(topic, create);
      },
      subscription,
      onJoined: (id, member) => this.#joinSubscription(id, member),
      onFailed,
    });
  }

  /** Whether the topic can receive messages in transactions. */
  get ready(): boolean {
    return this.messages.snapshots.cursor !== undefined;
  }

  /** Restores the open transactions. Does nothing if the topic has not been used in a transaction. */
  async recover(): Promise<void> {
    const startMs = this.#options.clock.now();
    if (this.ready) {
      await this.messages.recover();
      await this.acks.recover();
    }
    this.recovered = { startMs, endMs: this.#options.clock.now() };
  }

  /** Prepares the topic for transactions. Rejects with a `ManagedLedgerError`. */
  prepare(): Promise<void> {
    return this.messages.snapshots.prepare();
  }

  /** Prepares the topic for the messages of a transaction. Rejects with a `ManagedLedgerError`. */
  async expect(id: TransactionId): Promise<void> {
    await this.prepare();
    this.#added ??= new Set();
    this.#added.add(formatTransactionId(id));
  }

  /** Returns whether a transaction is known to be open. */
  isOpen(id: TransactionId): boolean {
    return this.#added?.has(formatTransactionId(id)) === true || this.messages.has(id);
  }

  /** Ends the messages of a transaction. Called by its coordinator. */
  async endMessages(id: TransactionId, action: TransactionAction): Promise<void> {
    this.#added?.delete(formatTransactionId(id));
    if (!this.messages.has(id)) await this.#options.ledger.confirmOwner();
    await this.messages.end(id, action);
  }

  /**
   * Ends the acknowledgements of a transaction. Called by its coordinator.
   *
   * This broker can have lost the topic without noticing it. Another broker then has the messages and acknowledgements,
   * and has to end them. So an unknown transaction is only ignored if this broker still owns the topic.
   */
  async endAcknowledgements(subscription: string, id: TransactionId, action: TransactionAction): Promise<void> {
    if (!this.acks.has(subscription, id)) await this.#options.ledger.confirmOwner();
    await this.acks.end(subscription, id, action);
  }

  /** Returns the transactions as a subscription sees them. */
  of(subscription: string): SubscriptionTransactions {
    return new TopicSubscriptionTransactions(this.messages, this.acks, subscription);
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

  #stop(): void {
    this.#retries.stop();
    this.messages.snapshots.close();
  }

  #join(id: TransactionId): void {
    const { topic, context } = this.#options;
    joinTransaction(
      () => context.join(id, topic.toString()),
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
