import { ServerError, TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { ManagedLedgerFactory } from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import { ownerOf, type Peer } from "../../ownership/owner-of.ts";
import type { PartitionedTopics } from "../../resources/partitioned-topics.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { type TransactionAction, type TransactionId, transactionNotFound } from "../../subscription/transaction-id.ts";
import { retriedLater } from "../../topic/retried-later.ts";
import type { Topics } from "../../topic/topics.ts";
import type { BrokerFeature } from "../broker-feature.ts";
import type { TransactionCoordinator } from "./coordinator.ts";
import { partitionOf, TransactionCoordinators } from "./coordinators.ts";
import type { Participants } from "./participants.ts";
import type { TopicTransactionContext, TopicTransactions } from "./topic-transactions.ts";
import { attachTransactions } from "./topic-transactions.ts";
import { TransactionLogs } from "./transaction-logs.ts";
import type { ActiveTransaction, TopicSubscription } from "./transaction-table.ts";

const MISSING: ReadonlySet<ServerError> = new Set([ServerError.TopicNotFound, ServerError.NotAllowedError]);

/** A broker as the transactions of all brokers see it. */
export interface TransactionBroker extends Peer<TransactionBroker> {
  readonly topics: Pick<Topics, "load">;
  readonly transactions: Pick<BrokerTransactions, "coordinators">;
}

export interface BrokerTransactionsOptions {
  broker: TransactionBroker;
  clock: Clock;
  settings: BrokerSettings;
  ledgers: ManagedLedgerFactory;
  partitionedTopics: Pick<PartitionedTopics, "partitions">;
  /** Rejects with `ServiceNotReady` if this broker does not own the topic. */
  checkOwnership(topic: TopicName): Promise<void>;
  /** Called with an error that prevents a transaction from ending. */
  onError: (error: unknown) => void;
}

/**
 * The transactions of one broker. Connects its coordinators with the topics of all brokers, and its topics with the
 * coordinators of all brokers.
 */
export class BrokerTransactions implements BrokerFeature, TopicTransactionContext, Participants {
  readonly coordinators: TransactionCoordinators;
  readonly logs: TransactionLogs;
  readonly #broker: TransactionBroker;
  readonly #settings: BrokerSettings;
  readonly #clock: Clock;

  constructor({
    broker,
    clock,
    settings,
    ledgers,
    partitionedTopics,
    checkOwnership,
    onError,
  }: BrokerTransactionsOptions) {
    this.#broker = broker;
    this.#settings = settings;
    this.#clock = clock;
    this.logs = new TransactionLogs(ledgers, settings);
    const { logs } = this;
    this.coordinators = new TransactionCoordinators({
      clock,
      settings,
      partitionedTopics,
      logs,
      participants: this,
      checkOwnership,
      onError,
    });
  }

  /** Trims the logs of the coordinators regularly. */
  start(): Disposable {
    const ticker = this.#clock.setTicker(this.#settings.retentionCheckIntervalInSeconds * 1000, () => {
      for (const { ledger } of this.coordinators.loaded.values()) ledger.trim().catch(retriedLater);
    });
    return { [Symbol.dispose]: () => ticker.cancel() };
  }

  leave(): Promise<void> {
    return this.coordinators.close();
  }

  async join(id: TransactionId, member: string | TopicSubscription): Promise<void> {
    // Usually, the client has already added the topic or subscription, and its coordinator is on this broker.
    if (this.coordinators.loaded.get(id.mostSigBits)?.includes(id, member)) return;
    const coordinator = await this.#coordinatorOf(id);
    if (coordinator === undefined) throw transactionNotFound(id);
    await coordinator.join(id, member);
  }

  async statusIn(id: TransactionId, topic: string): Promise<ActiveTransaction["status"] | undefined> {
    if (!this.#settings.transactionCoordinatorEnabled) return undefined;
    return (await this.#coordinatorOf(id))?.statusIn(id, topic);
  }

  async prepare(topic: string, id: TransactionId): Promise<void> {
    await (await this.#transactionsOf(topic))?.expect(id);
  }

  async endMessages(topic: string, id: TransactionId, action: TransactionAction): Promise<void> {
    await (await this.#transactionsOf(topic))?.endMessages(id, action);
  }

  async endAcknowledgements(
    { topic, subscription }: TopicSubscription,
    id: TransactionId,
    action: TransactionAction,
  ): Promise<void> {
    await (await this.#transactionsOf(topic))?.endAcknowledgements(subscription, id, action);
  }

  /** Returns the coordinator of a transaction from the broker that owns it, or undefined if it does not exist. */
  async #coordinatorOf(id: TransactionId): Promise<TransactionCoordinator | undefined> {
    if (id.mostSigBits >= (await this.coordinators.count())) return undefined;
    const owner = await ownerOf(this.#broker, partitionOf(id.mostSigBits), false);
    return owner.transactions.coordinators.load(id.mostSigBits);
  }

  /** Returns the transactions of a topic from its owner, or undefined if no such persistent topic exists. */
  async #transactionsOf(name: string): Promise<TopicTransactions | undefined> {
    const topic = TopicName.parse(name);
    if (!topic.persistent) return undefined;
    try {
      const owner = await ownerOf(this.#broker, topic, false);
      return attachTransactions(await owner.topics.load(topic, "never", "cluster"));
    } catch (error) {
      // A partition that does not exist is not allowed, because its topic has fewer partitions or none.
      if (error instanceof BrokerError && MISSING.has(error.code)) return undefined;
      throw error;
    }
  }
}
