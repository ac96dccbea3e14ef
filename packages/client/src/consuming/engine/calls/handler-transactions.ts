import { ignoreFailure } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import { within } from "../../../context/deadline.ts";
import type { BeginTransaction, CoordinatedTransaction } from "../../../coordinators/coordinated-transaction.ts";
import { textOf } from "../../../errors/errors.ts";
import { UnavailableError } from "../../../errors/unavailable-error.ts";
import type { Transaction } from "../../../transactions/transaction.ts";
import type { ReconsumeOptions } from "../../options/reconsume-options.ts";
import { causeOf, remember } from "../settling/forwarding.ts";
import { statesOf } from "../settling/message-states.ts";
import type { LoanAttempt } from "./loan-attempt.ts";

/** Time in ms for which a consumer that is closing waits for a transaction to begin. A working coordinator needs less. */
const CLOSING_BEGIN_MS = 1000;

interface TransactionParts {
  readonly context: ClientContext;
  readonly beginTransaction: BeginTransaction | undefined;
}

/** The state of the workers, which can change while a transaction begins. */
interface WorkersState {
  readonly isPaused: boolean;
  readonly outage: { readonly hasFailedProbe: boolean };
}

/** A call of a handler that gets a transaction. */
interface TransactionalCall {
  readonly attempts: readonly LoanAttempt[];
  /** Aborted once the result of the handler no longer counts. */
  readonly signal: AbortSignal;
  handle(transaction: Transaction): unknown;
  /** Returns whether the handler has failed one of its messages without throwing. */
  hasFailures?(): boolean;
}

/** Gives each call of a handler its own transaction. */
export class HandlerTransactions {
  readonly #parts: TransactionParts;
  readonly #timeoutMs: number;
  readonly #workers: WorkersState;
  /** For each transaction that has yet to begin, a function that limits the wait. `undefined` once the consumer closes. */
  #beginning: Set<() => void> | undefined = new Set();

  constructor(parts: TransactionParts, timeoutMs: number, workers: WorkersState) {
    this.#parts = parts;
    this.#timeoutMs = timeoutMs;
    this.#workers = workers;
  }

  /**
   * Calls a handler in a new transaction. If it succeeds for all messages, acknowledges them in the transaction and commits.
   * Otherwise, aborts, and leaves the messages unsettled. Rejects with the error of the handler or of the transaction.
   *
   * The messages join the transaction last. Until then, an abort does not make the broker deliver them again.
   */
  run(call: TransactionalCall): Promise<void> {
    const { attempts, signal } = call;
    for (const attempt of attempts) attempt.awaitsTransaction = true;
    return this.#within(async (transaction) => {
      signal.throwIfAborted();
      const { isPaused, outage } = this.#workers;
      if (isPaused || outage.hasFailedProbe || !attempts.every(({ message }) => statesOf(message).mayStart(message)))
        return;
      for (const attempt of attempts) {
        attempt.awaitsTransaction = false;
        statesOf(attempt.message).manage(attempt.loan, transaction);
      }
      await call.handle(transaction);
      if (call.hasFailures?.() === true || attempts.some(hasFailed)) return;
      // A send that the handler has not awaited can still fail.
      await transaction.flush();
      signal.throwIfAborted();
      // The broker stores a message of the transaction, and its receipt is lost with the connection. The producer sends it
      // again. Without deduplication, a commit would then publish both copies, so the work starts again in a new transaction.
      if (transaction.mayHaveDuplicates) return;
      // The broker has taken a message back during the call, and another consumer may have acknowledged it since. Acknowledging
      // it here would cause a conflict, which would count as a failure of all messages of this call.
      if (attempts.some(({ message }) => statesOf(message).standings.verdictOn("transact", message) !== "join")) return;
      const open = attempts.filter(({ canSucceed }) => canSucceed).map(({ message }) => message);
      const lists = Map.groupBy(open, statesOf);
      await Promise.all(lists.entries().map(([states, messages]) => states.acknowledgeIn(transaction, messages)));
      await transaction.commitNow();
    }, signal);
  }

  /**
   * Stores a retry letter and acknowledges its message in one transaction. Otherwise, a lost acknowledgement would leave
   * two messages, and each would get its result. Without a commit, the message fails as if there were no retry topic.
   */
  forward({ loan, message }: LoanAttempt, retry: Required<ReconsumeOptions>): Promise<void> {
    const states = statesOf(message);
    states.failures.forward(loan);
    const committed = this.#within(async (transaction) => {
      states.manage(loan, transaction);
      await states.loans.parts.letters.sendRetry(message, causeOf(loan), retry, transaction);
      const mayJoin = loan.stage === "forwarding" && states.standings.verdictOn("transact", message) === "join";
      if (!mayJoin || transaction.mayHaveDuplicates) return;
      await states.acknowledgeIn(transaction, [message], "negative");
      await transaction.commitNow();
    });
    const ended = committed.finally(() => states.onLetterRefused(loan));
    return remember(message, ended);
  }

  /** Calls `work` with a new transaction. Aborts it with `signal`, or if `work` leaves it open. */
  async #within(work: (transaction: CoordinatedTransaction) => Promise<void>, signal?: AbortSignal): Promise<void> {
    const transaction = await this.#begin();
    transaction.isOfConsumer = true;
    const abort = async (): Promise<void> => {
      // Ignore a failure. The coordinator aborts the transaction at its timeout, and the first error says more.
      if (transaction.state === "OPEN") await transaction.abort().catch(() => undefined);
    };
    signal?.addEventListener("abort", abort);
    try {
      await work(transaction);
    } finally {
      signal?.removeEventListener("abort", abort);
      await abort();
    }
  }

  /** Limits each wait for a transaction to begin, so that a drain does not wait for the end of an outage. */
  onClosing(): void {
    for (const limit of this.#beginning ?? []) limit();
    this.#beginning = undefined;
  }

  async #begin(): Promise<CoordinatedTransaction> {
    const { context, beginTransaction } = this.#parts;
    const begun = (beginTransaction as BeginTransaction)(this.#timeoutMs);
    const wait = Promise.withResolvers<CoordinatedTransaction>();
    begun.then(wait.resolve, wait.reject);
    const limit = async (): Promise<void> => {
      if (await within(context.runtime.clock, CLOSING_BEGIN_MS, begun.catch(ignoreFailure))) return;
      wait.reject(new Error("the coordinator does not answer"));
      await begun.then((transaction) => transaction.abort()).catch(ignoreFailure);
    };
    if (this.#beginning === undefined) void limit();
    else this.#beginning.add(limit);
    try {
      return await wait.promise;
    } catch (cause) {
      throw new UnavailableError(`cannot start a transaction, retrying: ${textOf(cause)}`, { cause });
    } finally {
      this.#beginning?.delete(limit);
    }
  }
}

/** Returns whether the handler has rejected a message itself, or a seek has taken it away. */
function hasFailed({ canSucceed, loan: { stage } }: LoanAttempt): boolean {
  return !canSucceed && stage !== "transaction" && stage !== "acknowledged";
}
