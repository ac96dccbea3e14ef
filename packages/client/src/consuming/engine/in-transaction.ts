import type { CoordinatedTransaction } from "../../coordinators/coordinated-transaction.ts";
import type { Transaction } from "../../transactions/transaction.ts";
import type { Attempt } from "./loan-attempt.ts";
import { statesOf } from "./message-states.ts";

/** A call of a handler that gets a transaction. */
export interface TransactionalCall {
  readonly attempts: readonly Attempt[];
  /** Aborted once the result of the handler no longer counts. */
  readonly signal: AbortSignal;
  /** Resolves with `undefined` if the transaction cannot begin. */
  begin(): Promise<CoordinatedTransaction | undefined>;
  /** Returns whether the handlers were paused, which can happen while the transaction begins. */
  isPaused(): boolean;
  handle(transaction: Transaction): unknown;
  /** Returns whether the handler has failed one of its messages without throwing. */
  hasFailures?(): boolean;
}

/**
 * Calls a handler in a new transaction. If it succeeds for all messages, acknowledges them in the transaction and commits.
 * Otherwise, aborts, and leaves the messages unsettled. Rejects with the error of the handler or of the transaction.
 *
 * The messages join the transaction last. Until then, an abort does not make the broker deliver them again.
 */
export async function inTransaction(call: TransactionalCall): Promise<void> {
  const { attempts, signal } = call;
  for (const attempt of attempts) attempt.awaitsTransaction = true;
  const transaction = await call.begin();
  if (transaction === undefined) return;
  transaction.isOfConsumer = true;
  const abort = async (): Promise<void> => {
    // Ignore a failure. The coordinator aborts the transaction at its timeout, and the first error says more.
    if (transaction.state === "OPEN") await transaction.abort().catch(() => undefined);
  };
  signal.addEventListener("abort", abort);
  try {
    signal.throwIfAborted();
    if (call.isPaused() || !attempts.every(({ message }) => statesOf(message).mayStart(message))) return;
    for (const attempt of attempts) {
      attempt.awaitsTransaction = false;
      statesOf(attempt.message).manage(attempt.loan, transaction);
    }
    await call.handle(transaction);
    if (call.hasFailures?.() === true || attempts.some(hasFailed)) return;
    // A send that the handler has not awaited can still fail.
    await transaction.flush();
    signal.throwIfAborted();
    // Without deduplication, a lost connection can store a message twice. A new transaction avoids that.
    if (transaction.mayHaveDuplicates) return;
    // A conflict with another consumer would count as a failure of all these messages.
    if (attempts.some(({ message }) => statesOf(message).mayHaveMoved(message))) return;
    const open = attempts.filter(({ acknowledges }) => acknowledges);
    await Promise.all(open.map(({ message }) => statesOf(message).acknowledgeIn(transaction, message, false)));
    await transaction.commitNow();
  } finally {
    signal.removeEventListener("abort", abort);
    await abort();
  }
}

/** Returns whether the handler has rejected a message itself, or a seek has taken it away. */
function hasFailed({ acknowledges, loan: { stage } }: Attempt): boolean {
  return !acknowledges && stage !== "transaction" && stage !== "acknowledged";
}
