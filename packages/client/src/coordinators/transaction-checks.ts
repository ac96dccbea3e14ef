// What producers and consumers check without the code of transactions, which a bundle can then leave out.
import { identityTest } from "@pulsewire/runtime";
import { InvalidConfigurationError, PulsarError } from "../errors/errors.ts";
import { asOutage } from "../errors/outage.ts";
import { checkOptions, duration } from "../options/check-options.ts";
import type { TransactionOptions } from "../transactions/transaction.ts";
import type { CoordinatedTransaction } from "./coordinated-transaction.ts";

/** Returns whether a value is a transaction of any copy of this package. */
export const isCoordinated: (value: unknown) => value is CoordinatedTransaction =
  /* @__PURE__ */ identityTest("CoordinatedTransaction");

/**
 * Returns the transaction, if any. Throws `InvalidConfigurationError` if the value is not a transaction, because the
 * message would otherwise be sent outside the transaction.
 */
export function checkTransaction(value: unknown): CoordinatedTransaction | undefined {
  if (value === undefined || isCoordinated(value)) return value;
  throw new InvalidConfigurationError("transaction must be a transaction created by client.newTransaction");
}

/** Returns the timeout in ms, or the default. Throws `InvalidConfigurationError` for an invalid timeout. */
export function resolveTransactionTimeout(options: TransactionOptions | undefined, what = "newTransaction"): number {
  checkOptions(what, options, { timeoutMs: true });
  return duration("timeoutMs", options?.timeoutMs, 60_000, 1);
}

/**
 * Returns the error for a transaction on a topic that was migrated. The new cluster does not know the transaction, and
 * can have another one with the same id.
 */
export function migratedError(topic: string): PulsarError {
  const detail = `${topic} was migrated to another cluster, which has its own transactions; change the serviceUrl to that cluster`;
  return asOutage(new PulsarError("InvalidTxnStatus", detail), { isPermanent: true });
}

/** Returns the error for a delivery that another consumer can have now. It uses no attempt, because the message has not failed. */
export function takenBackError(topic: string): PulsarError {
  const detail = `${topic}: the broker has taken the message back; abort the transaction, and receive the message again`;
  return asOutage(new PulsarError("TransactionConflict", detail));
}
