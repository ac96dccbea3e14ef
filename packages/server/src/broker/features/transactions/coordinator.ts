import { ServerError } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/runtime";
import { type ManagedLedger, ManagedLedgerError, type Position } from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import {
  formatTransactionId,
  type TransactionAction,
  type TransactionId,
  transactionNotFound,
} from "../../subscription/transaction-id.ts";
import { setDateTimer } from "../../turns/date-timer.ts";
import { CoordinatorCounters } from "./coordinator-counters.ts";
import type { Participants } from "./participants.ts";
import { RecordLog } from "./record-log.ts";
import { RetryLoop } from "./retry-loop.ts";
import {
  type ActiveTransaction,
  memberKey,
  type TopicSubscription,
  type TransactionChange,
  TransactionTable,
} from "./transaction-table.ts";

/** Tracks which records of a coordinator's log are still needed. */
class TransactionRecords {
  readonly #active = new Map<number, Position[]>();
  /** The last `ended` record. It is always needed, because it contains the next id. */
  #lastEnded: Position | undefined;

  /** Adds a record, and returns the positions of those that are no longer needed. */
  add({ kind, id }: TransactionChange, position: Position): readonly Position[] {
    const records = this.#active.get(id) ?? [];
    if (kind !== "ended") {
      records.push(position);
      this.#active.set(id, records);
      return [];
    }
    this.#active.delete(id);
    if (this.#lastEnded !== undefined) records.push(this.#lastEnded);
    this.#lastEnded = position;
    return records;
  }
}

/** The cursor of the log, with Pulsar's name. */
const CURSOR = "transaction.subscription";

export interface CoordinatorOptions {
  id: number;
  clock: Clock;
  participants: Participants;
  /** Returns the maximum number of open transactions. 0 means no limit. */
  activeMax: () => number;
  /** Called with an error that prevents a transaction from ending. The coordinator continues to try. */
  onError: (error: unknown) => void;
  /** Called when the coordinator can no longer write its log, because another broker has taken over. */
  onLost: () => void;
}

/**
 * A transaction coordinator. It starts transactions, records their topics and subscriptions, and notifies all of them
 * when a transaction ends. Each change is stored in a log, so that another broker can continue.
 */
export class TransactionCoordinator {
  readonly id: number;
  readonly counters: CoordinatorCounters = new CoordinatorCounters();
  readonly openedMs: number;
  readonly recoveredMs: number;
  readonly #options: CoordinatorOptions;
  readonly #log: RecordLog<TransactionChange>;
  readonly #table: TransactionTable;
  readonly #records: TransactionRecords;
  readonly #timers = new Map<number, Timer>();
  readonly #endings = new Map<number, Promise<void>>();
  readonly #retries: RetryLoop;
  /** Resolves when all changes so far are in the log. */
  #stored: Promise<unknown> = Promise.resolve();
  #unstored = 0;
  #closed = false;

  private constructor(
    options: CoordinatorOptions,
    log: RecordLog<TransactionChange>,
    table: TransactionTable,
    records: TransactionRecords,
    openedMs: number,
  ) {
    this.id = options.id;
    this.#options = options;
    this.#log = log;
    this.#table = table;
    this.#records = records;
    this.#retries = new RetryLoop(options.clock);
    this.openedMs = openedMs;
    this.recoveredMs = options.clock.now();
  }

  /** Restores the active transactions from the log, and continues to end those that were ending. */
  static async open(ledger: ManagedLedger, options: CoordinatorOptions): Promise<TransactionCoordinator> {
    const openedMs = options.clock.now();
    const table = new TransactionTable();
    const records = new TransactionRecords();
    const done: Position[] = [];
    const apply = (change: TransactionChange, position: Position): void => {
      table.apply(change);
      done.push(...records.add(change, position));
    };
    const log = await RecordLog.open<TransactionChange>(ledger, CURSOR, apply);
    if (log.hasLostRecords) {
      // Topics would hide the messages of a transaction with the id of an aborted one. No id has reached the time in µs.
      const id = Math.max(table.next, Math.floor(openedMs) * 1000);
      const change: TransactionChange = { kind: "ended", id, next: id + 1 };
      apply(change, await log.append(change));
    }
    log.forget(done);
    const coordinator = new TransactionCoordinator(options, log, table, records, openedMs);
    coordinator.#resume();
    return coordinator;
  }

  /** The transactions that have not finished yet, by the least significant bits of their ids. */
  get active(): ReadonlyMap<number, ActiveTransaction> {
    return this.#table.active;
  }

  /** The id of the last transaction, or -1. */
  get lastId(): number {
    return this.#table.next - 1;
  }

  /** The managed ledger of the log. */
  get ledger(): ManagedLedger {
    return this.#log.ledger;
  }

  /** Returns an active transaction. Throws `TransactionNotFound` for a finished or unknown one. */
  get(id: TransactionId): ActiveTransaction {
    const transaction = this.#table.active.get(id.leastSigBits);
    if (transaction === undefined) throw transactionNotFound(id);
    return transaction;
  }

  /** Starts a transaction, which is aborted after `timeoutMs` unless it ends earlier. */
  async begin(timeoutMs: number, owner: string | undefined): Promise<TransactionId> {
    const max = this.#options.activeMax();
    if (max > 0 && this.active.size >= max) {
      throw new BrokerError(ServerError.TooManyRequests, `Transaction coordinator ${this.id} has ${max} transactions`);
    }
    const id = this.#table.next;
    await this.#write({ kind: "opened", id, openedMs: this.#options.clock.now(), timeoutMs, owner });
    this.counters.created++;
    this.#expireLater(id, timeoutMs);
    return this.#idOf(id);
  }

  /** Adds topics to a transaction. Must complete before the topics receive messages of the transaction. */
  async addTopics(id: TransactionId, topics: readonly string[]): Promise<void> {
    const { topics: known } = this.#open(id);
    const added = topics.filter((topic) => !known.has(topic));
    if (added.length === 0) {
      // Another request can have added the topics, but the log may not contain them yet.
      await this.#stored;
      return;
    }
    await Promise.all(added.map((topic) => this.#options.participants.prepare(topic, id)));
    this.#open(id);
    await this.#write({ kind: "topics", id: id.leastSigBits, topics: added });
  }

  /** Adds subscriptions to a transaction. */
  async addSubscriptions(id: TransactionId, subscriptions: readonly TopicSubscription[]): Promise<void> {
    const { subscriptions: known } = this.#open(id);
    const added = subscriptions.filter((member) => !known.has(memberKey(member)));
    if (added.length > 0) await this.#write({ kind: "subscriptions", id: id.leastSigBits, subscriptions: added });
    else await this.#stored;
  }

  /** Returns whether an open transaction includes a topic or subscription, and whether the log contains this. */
  includes(id: TransactionId, member: string | TopicSubscription): boolean {
    const transaction = this.active.get(id.leastSigBits);
    if (transaction?.status !== "OPEN" || this.#unstored > 0) return false;
    return typeof member === "string"
      ? transaction.topics.has(member)
      : transaction.subscriptions.has(memberKey(member));
  }

  /** Returns the status of a transaction, or undefined if it has ended or does not include the topic. */
  async statusIn(id: TransactionId, topic: string): Promise<ActiveTransaction["status"] | undefined> {
    const transaction = this.active.get(id.leastSigBits);
    if (transaction?.topics.has(topic)) return transaction.status;
    // Another broker can have taken over without this one noticing.
    await this.#confirmOwner();
    return undefined;
  }

  /**
   * Adds a topic or subscription that already takes part in a transaction. Rejects with `TransactionNotFound` if the
   * transaction has ended. If it is ending, first waits until all other participants know the result.
   */
  async join(id: TransactionId, member: string | TopicSubscription): Promise<void> {
    // Another broker can have taken over without this one noticing. Only the owner knows that a transaction has ended.
    if (!this.active.has(id.leastSigBits)) await this.#confirmOwner();
    if (this.get(id).status !== "OPEN") {
      await this.#endings.get(id.leastSigBits);
      throw transactionNotFound(id);
    }
    if (typeof member === "string") await this.addTopics(id, [member]);
    else await this.addSubscriptions(id, [member]);
  }

  /**
   * Ends a transaction. Resolves when all its topics and subscriptions have applied the result. Rejects with
   * `InvalidTxnStatus` if the transaction is already ending in the other way.
   */
  async end(id: TransactionId, action: TransactionAction): Promise<void> {
    const { status } = this.get(id);
    const target = action === "commit" ? "COMMITTING" : "ABORTING";
    if (status !== "OPEN" && status !== target) {
      const message = `Transaction ${formatTransactionId(id)} is ${status}, not OPEN`;
      throw new BrokerError(ServerError.InvalidTxnStatus, message);
    }
    await this.#end(id.leastSigBits, action, status === "OPEN");
  }

  /** Stops all work. The next broker that opens the log continues it. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#stop();
    await this.#log.close();
  }

  #stop(): void {
    this.#closed = true;
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
    this.#retries.stop();
  }

  #resume(): void {
    const now = this.#options.clock.now();
    for (const [id, { status, openedMs, timeoutMs }] of this.active) {
      if (status === "OPEN") this.#expireLater(id, Math.max(0, openedMs + timeoutMs - now));
      else this.#end(id, status === "COMMITTING" ? "commit" : "abort", false).catch(continuedByNextOwner);
    }
  }

  #expireLater(id: number, delayMs: number): void {
    const expire = (): void => {
      this.counters.timedOut++;
      this.end(this.#idOf(id), "abort").catch(continuedByNextOwner);
    };
    const { clock } = this.#options;
    if (!this.#closed) this.#timers.set(id, setDateTimer(clock, clock.now() + delayMs, expire));
  }

  #end(id: number, action: TransactionAction, isFirst: boolean): Promise<void> {
    return this.#endings.getOrInsertComputed(id, () =>
      this.#finish(id, action, isFirst).finally(() => this.#endings.delete(id)),
    );
  }

  async #finish(id: number, action: TransactionAction, isFirst: boolean): Promise<void> {
    this.#timers.get(id)?.cancel();
    this.#timers.delete(id);
    if (isFirst) await this.#write({ kind: "ending", id, action });
    const { participants, clock } = this.#options;
    const { topics, subscriptions, openedMs } = this.get(this.#idOf(id));
    const txn = this.#idOf(id);
    const repeat = (topic: string, work: () => Promise<void>): Promise<void> =>
      this.#retries.run(work, (cause) => this.#options.onError(notEnded(txn, action, topic, cause)));
    await Promise.all([
      ...Array.from(topics, (topic) => repeat(topic, () => participants.endMessages(topic, txn, action))),
      ...Array.from(subscriptions.values(), (member) =>
        repeat(member.topic, () => participants.endAcknowledgements(member, txn, action)),
      ),
    ]);
    await this.#write({ kind: "ended", id, next: this.#table.next });
    this.counters.finished(action, clock.now() - openedMs);
  }

  /** Applies a change and stores it. */
  async #write(change: TransactionChange): Promise<void> {
    if (this.#closed) throw this.#lost();
    this.#table.apply(change);
    let position: Position;
    this.#unstored++;
    try {
      const stored = this.#log.append(change);
      this.#stored = stored;
      position = await stored;
      this.#unstored--;
    } catch (error) {
      // The table contains a change that the log lacks. Discard the table, so that it is read from the log again.
      throw this.#abandon(error);
    }
    this.counters.appended++;
    this.#log.forget(this.#records.add(change, position));
  }

  async #confirmOwner(): Promise<void> {
    try {
      await this.#log.ledger.confirmOwner();
    } catch (error) {
      if (error instanceof ManagedLedgerError && error.code !== "MetadataUnavailable") throw this.#abandon(error);
      throw error;
    }
  }

  /** Stops all work. The next call reads the transactions from the log again. Returns the error for the caller. */
  #abandon(cause: unknown): BrokerError {
    if (!this.#closed) this.#options.onLost();
    this.#stop();
    return this.#lost(cause);
  }

  #open(id: TransactionId): ActiveTransaction {
    const transaction = this.get(id);
    if (transaction.status === "OPEN") return transaction;
    const message = `Transaction ${formatTransactionId(id)} is ${transaction.status}, not OPEN`;
    throw new BrokerError(ServerError.InvalidTxnStatus, message);
  }

  #idOf(leastSigBits: number): TransactionId {
    return { mostSigBits: this.id, leastSigBits };
  }

  #lost(cause?: unknown): BrokerError {
    return coordinatorNotFound(this.id, cause);
  }
}

/** Ignores the failure to end a transaction, which only happens when the coordinator moves to another broker. */
function continuedByNextOwner(): void {
  // The next owner reads from the log that the transaction is ending, and continues.
}

function notEnded(id: TransactionId, action: TransactionAction, topic: string, cause: unknown): Error {
  const reason = cause instanceof Error ? cause.message : String(cause);
  const message = `Cannot ${action} transaction ${formatTransactionId(id)} in ${topic}: ${reason}. Trying again.`;
  return new BrokerError(ServerError.ServiceNotReady, message, { cause });
}

/** Returns the error for a coordinator that this broker does not run. The client looks it up again. */
export function coordinatorNotFound(id: number, cause?: unknown): BrokerError {
  const message = `Transaction coordinator with id ${id} not found!`;
  return new BrokerError(ServerError.TransactionCoordinatorNotFound, message, { cause });
}
