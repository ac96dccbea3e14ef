import { type ClientCommand, type Command, type Subscription, TxnAction } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Connection } from "../connection/connection.ts";
import type { ClientContext } from "../context/client-context.ts";
import { retrying } from "../context/retry.ts";
import { PulsarError, switchedError, toPulsarError } from "../errors/errors.ts";
import { asOutage } from "../errors/outage.ts";
import { bits, TransactionId } from "../transactions/transaction-id.ts";

/**
 * The topic that assigns transaction coordinators to brokers. Each partition belongs to one coordinator, which runs on
 * the broker that serves the partition.
 */
const ASSIGN_TOPIC = "persistent://pulsar/system/transaction_coordinator_assign";

const DISABLED =
  "transactions are disabled in this cluster; set transactionCoordinatorEnabled=true in the settings of its brokers";

interface Link {
  readonly connection: Connection;
  readonly ready: Promise<unknown>;
}

/**
 * The cluster's transaction coordinators. Connects to a coordinator on first use, and again after the connection has
 * ended.
 */
export class TransactionCoordinators {
  /** The monotonic time until which a transaction whose end has failed can hold its messages. */
  heldUntilMs = 0;
  readonly #context: ClientContext;
  readonly #slot: number;
  readonly #links = new Map<number, Link>();
  readonly #switches: number;
  #count = 0;
  #next: number;

  constructor(context: ClientContext) {
    this.#context = context;
    this.#slot = context.pool.newSlot();
    this.#next = context.runtime.random.integer(1024);
    this.#switches = context.service.switches;
  }

  /** Returns the number of a transaction's new operation. */
  countUse(): number {
    return ++this.#context.transactionUses;
  }

  /** Whether the client has switched to another cluster, whose transactions can have the same ids. */
  get areLeft(): boolean {
    return this.#switches !== this.#context.service.switches;
  }

  /** Starts a transaction at the next coordinator in turn. Rejects with a `PulsarError`. */
  async begin(timeoutMs: number): Promise<TransactionId> {
    const count = await this.#coordinators();
    const tcId = this.#next++ % count;
    const answer = await this.#request(tcId, "starting a transaction", (requestId) => ({
      type: CommandType.NEW_TXN,
      body: { requestId, txnTtlMillis: timeoutMs, tcId },
    }));
    if (answer.type !== CommandType.NEW_TXN_RESPONSE) throw unexpected(answer);
    return new TransactionId(answer.body.txnidMostBits ?? 0, answer.body.txnidLeastBits ?? 0);
  }

  /** Adds topics to a transaction. Must be called before the first message to these topics. */
  async addTopics(id: TransactionId, topics: readonly string[]): Promise<void> {
    await this.#request(id.mostSigBits, `adding ${topics.join(", ")} to transaction ${id}`, (requestId) => ({
      type: CommandType.ADD_PARTITION_TO_TXN,
      body: { requestId, ...bits(id), partitions: topics },
    }));
  }

  /** Adds subscriptions to a transaction. Must be called before the first acknowledgement on these subscriptions. */
  async addSubscriptions(id: TransactionId, subscriptions: readonly Subscription[]): Promise<void> {
    const names = subscriptions.map(({ topic, subscription }) => `${subscription} of ${topic}`).join(", ");
    await this.#request(id.mostSigBits, `adding ${names} to transaction ${id}`, (requestId) => ({
      type: CommandType.ADD_SUBSCRIPTION_TO_TXN,
      body: { requestId, ...bits(id), subscription: subscriptions },
    }));
  }

  /** Records that a commit of the application has ended without a known result, which a drain must not call complete. */
  onUnknownOutcome(): void {
    this.#context.sends.failures++;
  }

  /** Commits or aborts a transaction. Calls `onDoubt` for each failed request that can have taken effect. */
  async end(id: TransactionId, action: "COMMIT" | "ABORT", onDoubt?: () => void): Promise<void> {
    let requests = 0;
    const make = (requestId: number): ClientCommand => {
      requests++;
      return { type: CommandType.END_TXN, body: { requestId, ...bits(id), txnAction: TxnAction[action] } };
    };
    await this.#use(id.mostSigBits, async (connection) => {
      const earlier = requests;
      try {
        await connection.request(`ending transaction ${id}`, make);
      } catch (error) {
        const { code, serverError, message } = toPulsarError(error);
        // An earlier request has aborted the transaction. The coordinator has then forgotten it, or Pulsar reports its status.
        const isAborted = code === "TransactionNotFound" || message.includes("it is in ABORTED status");
        if (action === "ABORT" && earlier > 0 && isAborted) return;
        const isUnanswered = requests > earlier && serverError === undefined;
        // Apache Pulsar can finish the transaction, unload its coordinator, and then answer that the coordinator is missing.
        if (isUnanswered || code === "TransactionCoordinatorNotFound") onDoubt?.();
        throw error;
      }
    });
  }

  async #coordinators(): Promise<number> {
    if (this.#count > 0) return this.#count;
    const { lookup } = this.#context;
    this.#count = await retrying(this.#context, () => lookup.partitionCount(ASSIGN_TOPIC, false)).catch((error) => {
      if (toPulsarError(error).code === "TopicNotFound") return 0;
      throw blamed(toPulsarError(error));
    });
    if (this.#count > 0) return this.#count;
    throw new PulsarError("TransactionCoordinatorNotFound", DISABLED);
  }

  #request(tcId: number, what: string, make: (requestId: number) => ClientCommand): Promise<Command> {
    return this.#use(tcId, (connection) => connection.request(what, make));
  }

  /** Calls `ask` with the connection of a coordinator, and again after each retryable error. */
  #use<T>(tcId: number, ask: (connection: Connection) => Promise<T>): Promise<T> {
    return retrying(this.#context, async () => {
      try {
        const connection = await this.#connected(tcId);
        if (this.areLeft) throw switchedError();
        return await ask(connection);
      } catch (error) {
        throw blamed(this.#movedOr(tcId, toPulsarError(error)));
      }
    });
  }

  /** Returns a retryable error if the coordinator has moved to another broker, and otherwise the error itself. */
  #movedOr(tcId: number, error: PulsarError): PulsarError {
    // A cluster keeps the topic of its coordinators when transactions are turned off.
    if (error.code === "NotAllowedError" && /transactions are not enabled/i.test(error.message)) {
      return new PulsarError(error.code, DISABLED, { cause: error, serverError: error.code });
    }
    if (error.code !== "TransactionCoordinatorNotFound") return error;
    this.#links.delete(tcId);
    return new PulsarError(error.code, `transaction coordinator ${tcId} moved to another broker`, {
      cause: error,
      retryable: true,
    });
  }

  async #connected(tcId: number): Promise<Connection> {
    let link = this.#links.get(tcId);
    if (link === undefined || !link.connection.open) {
      const { lookup, pool } = this.#context;
      const connection = await pool.get(await lookup.findBroker(`${ASSIGN_TOPIC}-partition-${tcId}`), this.#slot);
      link = { connection, ready: this.#announce(connection, tcId) };
      // Only remove the failed link here. The `await` below reports the failure.
      link.ready.catch(() => this.#links.delete(tcId));
      this.#links.set(tcId, link);
    }
    await link.ready;
    return link.connection;
  }

  #announce(connection: Connection, tcId: number): Promise<unknown> {
    return connection.request(`connecting to transaction coordinator ${tcId}`, (requestId) => ({
      type: CommandType.TC_CLIENT_CONNECT_REQUEST,
      body: { requestId, tcId },
    }));
  }
}

/** Marks the error of a coordinator that cannot work now. Other errors are about the transaction, such as its timeout. */
function blamed(error: PulsarError): PulsarError {
  return error.retryable || error.code === "UnknownError" ? asOutage(error) : error;
}

function unexpected(answer: Command): PulsarError {
  return new PulsarError("ProtocolViolation", `the broker responded to NEW_TXN with a command of type ${answer.type}`);
}
