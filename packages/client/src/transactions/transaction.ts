import type { TransactionId } from "./transaction-id.ts";

/** Options of `client.newTransaction`. */
export interface TransactionOptions {
  /** Time in ms after which the coordinator aborts the transaction if it is still open. Default 60,000. */
  timeoutMs?: number;
}

/** The state of a transaction. `COMMITTED`, `ABORTED`, `TIMED_OUT` and `ERROR` are final. */
export type TransactionState = "OPEN" | "COMMITTING" | "ABORTING" | "COMMITTED" | "ABORTED" | "TIMED_OUT" | "ERROR";

/**
 * A group of messages and acknowledgements that take effect either together or not at all. Created by
 * `client.newTransaction`. An open transaction is aborted when it is disposed.
 *
 * @example
 * await using transaction = await client.newTransaction();
 * await producer.send({ data: "done", transaction });
 * await consumer.acknowledge(message, { transaction });
 * await transaction.commit();
 */
export interface Transaction extends AsyncDisposable {
  /** The id assigned by the transaction coordinator. */
  readonly id: TransactionId;
  /** The current state. */
  readonly state: TransactionState;
  /**
   * Waits for all sends and acknowledgements in the transaction, then commits it, so that they take effect. If one of
   * them has failed, the transaction is aborted and `commit` rejects with code `TransactionHasFailedOperation`. Rejects
   * with `InvalidTxnStatus` if the transaction is not open, and with `TransactionOutcomeUnknown` if it may have committed.
   */
  commit(): Promise<void>;
  /**
   * Aborts the transaction. Its messages are never delivered, and the messages it acknowledged are delivered again.
   * Rejects with `InvalidTxnStatus` if the transaction is not open.
   */
  abort(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
