import { checkOptions } from "../../check-options.ts";
import { InvalidConfigurationError } from "../../errors.ts";
import { CoordinatedTransaction, checkTransaction } from "../../transactions/coordinated-transaction.ts";
import type { AcknowledgeOptions } from "../options/consumer.ts";

const OPTIONS: Readonly<Record<keyof AcknowledgeOptions, true>> = { transaction: true };

/**
 * Returns the transaction, if any. Throws `InvalidConfigurationError` for an invalid argument, because the
 * acknowledgement would otherwise be sent outside the transaction.
 */
export function transactionOf(
  call: string,
  options: AcknowledgeOptions | undefined,
): CoordinatedTransaction | undefined {
  if (options === undefined) return undefined;
  if (options instanceof CoordinatedTransaction) {
    throw new InvalidConfigurationError(
      `the second argument of ${call} must be { transaction }, not the transaction itself`,
    );
  }
  checkOptions(call, options, OPTIONS);
  return checkTransaction(options.transaction);
}
