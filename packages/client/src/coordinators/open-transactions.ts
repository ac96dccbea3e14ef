import type { ClientContext } from "../context/client-context.ts";
import { type Deadline, IDLE_MS, STALLED_MS, within } from "../context/deadline.ts";
import { AlreadyClosedError } from "../errors/errors.ts";
import type { CoordinatedTransaction } from "./coordinated-transaction.ts";

/** Time in ms between two checks of whether a broker is still connected. */
const CHECK_MS = 250;

/** How a drain waits for the application's transactions. */
export interface TransactionWait {
  readonly deadline: Deadline;
  /** The monotonic time from which idleness counts. */
  readonly sinceMs: number;
  /** Returns whether the body of a consumer's loop has run since before an operation, by the operation's number. */
  isInLoop(use: number): boolean;
}

/**
 * The transactions of a client that have not ended. An open transaction blocks all consumers of its topics until its
 * timeout, so a closing client leaves none behind.
 */
export class OpenTransactions {
  readonly #context: ClientContext;
  /** Tells for each transaction whether the application has begun it. A consumer waits for its own ones. */
  readonly #open = new Map<CoordinatedTransaction, boolean>();
  /** The application's requests for transactions. */
  readonly #beginning = new Set<Promise<CoordinatedTransaction>>();
  #state: "open" | "refusing" | "aborting" = "open";
  #hasCutOff = false;

  constructor(context: ClientContext) {
    this.#context = context;
  }

  /** Whether the application has a transaction with operations, or waits for a transaction. */
  get #areInUse(): boolean {
    return this.#beginning.size + this.#used().length > 0;
  }

  /** Begins a transaction, and follows it until it ends. Rejects with `AlreadyClosedError` if the client is closing. */
  begin(request: () => Promise<CoordinatedTransaction>, isOfApplication: boolean): Promise<CoordinatedTransaction> {
    if (this.#state !== "open") return Promise.reject(new AlreadyClosedError("the client is closing"));
    const begun = request().then((transaction) => {
      this.#open.set(transaction, isOfApplication);
      void transaction.ended.then(() => this.#open.delete(transaction));
      if (this.#state !== "aborting") return transaction;
      transaction.abortForClose();
      throw new AlreadyClosedError("the client was closed in the meantime");
    });
    if (!isOfApplication) return begun;
    this.#beginning.add(begun);
    return begun.finally(() => this.#beginning.delete(begun));
  }

  /** Resolves once each transaction that the application has now is either over or idle. */
  async whenFinished(wait: TransactionWait): Promise<void> {
    const finish = (transaction: CoordinatedTransaction): Promise<void> => this.#whenFinished(transaction, wait);
    const beginning = Array.from(this.#beginning, (begun) => begun.then(finish));
    await Promise.allSettled([...beginning, ...this.#ofApplication().map(finish)]);
  }

  /** Refuses further transactions, and waits for those with operations. Returns `undefined` if there are none. */
  finishLast(wait: TransactionWait): Promise<void> | undefined {
    this.#state = "refusing";
    return this.#areInUse ? this.#whenUsedFinished(wait) : undefined;
  }

  async #whenUsedFinished(wait: TransactionWait): Promise<void> {
    if (this.#beginning.size > 0) {
      await Promise.allSettled(this.#beginning);
      // Let the application use the transactions that it has just got.
      await new Promise<void>((resolve) => this.#context.runtime.clock.soon(resolve));
    }
    // A transaction can get its first operation during the wait for another one.
    const awaited = new Set<CoordinatedTransaction>();
    for (let next = this.#used(); next.length > 0; next = this.#used().filter((used) => !awaited.has(used))) {
      for (const transaction of next) awaited.add(transaction);
      await Promise.all(next.map((transaction) => this.#whenFinished(transaction, wait)));
    }
  }

  /** Aborts all transactions, except those whose commit has started. Returns how many of the application's it cuts off. */
  abortAll(): number {
    const isOpen = ({ state }: CoordinatedTransaction): boolean => state === "OPEN";
    const count = this.#beginning.size + this.#used().filter(isOpen).length;
    this.#state = "aborting";
    this.#hasCutOff ||= count > 0;
    for (const transaction of [...this.#open.keys()].filter(isOpen)) transaction.abortForClose();
    return count;
  }

  /** Waits for the commits and aborts in progress. Resolves with whether the application's have all ended by themselves. */
  async whenEnded(): Promise<boolean> {
    await Promise.all(Array.from(this.#open.keys(), (transaction) => this.#whenEnded(transaction)));
    return !this.#hasCutOff && !this.#areInUse;
  }

  /** Waits only while a broker is connected. An abort gets a short time, because the coordinator also aborts by itself. */
  async #whenEnded({ state, ended }: CoordinatedTransaction): Promise<void> {
    const { pool, runtime } = this.#context;
    for (
      let waitedMs = 0;
      pool.isConnected && (state === "COMMITTING" || waitedMs < STALLED_MS);
      waitedMs += CHECK_MS
    ) {
      if (await within(runtime.clock, CHECK_MS, ended)) return;
    }
  }

  async #whenFinished(transaction: CoordinatedTransaction, wait: TransactionWait): Promise<void> {
    const { clock } = this.#context.runtime;
    while (this.#open.has(transaction) && !wait.deadline.isPassed) {
      const isUsed = transaction.isBusy || wait.isInLoop(transaction.lastUse);
      const idleMs = isUsed ? 0 : clock.monotonicMs() - Math.max(wait.sinceMs, transaction.usedMs);
      const leftMs = Math.round(IDLE_MS - idleMs);
      if (leftMs <= 0) return;
      await wait.deadline.wait(transaction.ended, leftMs);
    }
  }

  /** Returns the application's transactions that have had a send or an acknowledgement. */
  #used(): CoordinatedTransaction[] {
    return this.#ofApplication().filter(({ hasOperations }) => hasOperations);
  }

  #ofApplication(): CoordinatedTransaction[] {
    return [...this.#open].flatMap(([transaction, isOfApplication]) => (isOfApplication ? [transaction] : []));
  }
}
