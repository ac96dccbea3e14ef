import { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { PartitionedTopics } from "../../resources/partitioned-topics.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { coordinatorNotFound, TransactionCoordinator } from "./coordinator.ts";
import type { Participants } from "./participants.ts";
import type { TransactionLogs } from "./transaction-logs.ts";

/** The topic whose partitions assign coordinators to brokers. Each partition stands for one coordinator. */
export const ASSIGN_TOPIC: TopicName = TopicName.parse("persistent://pulsar/system/transaction_coordinator_assign");

export interface CoordinatorsOptions {
  clock: Clock;
  settings: BrokerSettings;
  partitionedTopics: Pick<PartitionedTopics, "partitions">;
  logs: Pick<TransactionLogs, "ofCoordinator">;
  participants: Participants;
  /** Called with an error that prevents a transaction from ending. */
  onError: (error: unknown) => void;
  /** Rejects with `ServiceNotReady` if this broker does not own the topic. */
  checkOwnership(topic: TopicName): Promise<void>;
}

/**
 * The transaction coordinators of one broker. A coordinator belongs to the broker that owns its partition of the assign
 * topic, and is loaded by the first client that connects to it.
 */
export class TransactionCoordinators {
  readonly #options: CoordinatorsOptions;
  readonly #loaded = new Map<number, TransactionCoordinator>();
  readonly #loading = new Map<number, Promise<TransactionCoordinator>>();
  #closed = false;

  constructor(options: CoordinatorsOptions) {
    this.#options = options;
  }

  get loaded(): ReadonlyMap<number, TransactionCoordinator> {
    return this.#loaded;
  }

  /** Returns the number of coordinators of the cluster. */
  async count(): Promise<number> {
    return Math.max(1, await this.#options.partitionedTopics.partitions(ASSIGN_TOPIC));
  }

  /**
   * Returns a loaded coordinator. Rejects with `TransactionCoordinatorNotFound` if it is not loaded, or if it has moved
   * to another broker.
   */
  async get(id: number): Promise<TransactionCoordinator> {
    const found = this.#loaded.get(id);
    if (found === undefined) throw coordinatorNotFound(id);
    try {
      await this.#options.checkOwnership(partitionOf(id));
    } catch (cause) {
      await this.#unload(found);
      throw coordinatorNotFound(id, cause);
    }
    return found;
  }

  /**
   * Returns a coordinator and loads it if necessary. Rejects with `ServiceNotReady` if it belongs to another broker, and
   * with `TransactionCoordinatorNotFound` if the cluster has no coordinator with this id.
   */
  async load(id: number): Promise<TransactionCoordinator> {
    if (!(id >= 0 && id < (await this.count())) || this.#closed) throw coordinatorNotFound(id);
    await this.#options.checkOwnership(partitionOf(id));
    const loaded = this.#loaded.get(id);
    if (loaded !== undefined) return loaded;
    return this.#loading.getOrInsertComputed(id, () => this.#open(id).finally(() => this.#loading.delete(id)));
  }

  /** Closes all coordinators. Their transactions continue on the brokers that load them next. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.allSettled(this.#loading.values());
    await Promise.all([...this.#loaded.values()].map((coordinator) => this.#unload(coordinator)));
  }

  async #open(id: number): Promise<TransactionCoordinator> {
    const { clock, settings, logs, participants, onError } = this.#options;
    const ledger = await logs.ofCoordinator(id);
    const lost = (): void => {
      if (this.#loaded.get(id)?.ledger === ledger) this.#loaded.delete(id);
    };
    const activeMax = (): number => settings.maxActiveTransactionsPerCoordinator;
    const options = { id, clock, participants, activeMax, onError, onLost: lost };
    const coordinator = await TransactionCoordinator.open(ledger, options);
    this.#loaded.set(id, coordinator);
    return coordinator;
  }

  async #unload(coordinator: TransactionCoordinator): Promise<void> {
    if (this.#loaded.get(coordinator.id) === coordinator) this.#loaded.delete(coordinator.id);
    await coordinator.close();
  }
}

/** Returns the partition of the assign topic that stands for a coordinator. */
export function partitionOf(coordinator: number): TopicName {
  return TopicName.parse(`${ASSIGN_TOPIC}-partition-${coordinator}`);
}
