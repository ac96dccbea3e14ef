import { importTransactionCode } from "../consuming/consumer-engine.ts";
import type { CoordinatedTransaction } from "../coordinators/coordinated-transaction.ts";
import { OpenTransactions } from "../coordinators/open-transactions.ts";
import { resolveTransactionTimeout } from "../coordinators/transaction-checks.ts";
import type { ClientCore } from "../core/client-core.ts";
import { forCallerOf } from "../errors/caller-errors.ts";
import { codeMissing, loaded } from "../kit/loaded.ts";
import type { Transaction, TransactionOptions } from "../transactions/transaction.ts";

export function newTransaction(core: ClientCore, options: TransactionOptions | undefined): Promise<Transaction> {
  return core.create(async () => await forCallerOf(beginTransaction(core, resolveTransactionTimeout(options), true)));
}

/** Begins a transaction that the client ends when it closes. */
export function beginTransaction(
  core: ClientCore,
  timeoutMs: number,
  isOfApplication = false,
): Promise<CoordinatedTransaction> {
  core.transactions ??= new OpenTransactions(core.context);
  const request = (): Promise<CoordinatedTransaction> =>
    core.transactionStarter?.begin(timeoutMs) ?? loadAndBegin(core, timeoutMs);
  return core.transactions.begin(request, isOfApplication);
}

/** Loads the code for transactions on demand, because few pages have them. */
async function loadAndBegin(core: ClientCore, timeoutMs: number): Promise<CoordinatedTransaction> {
  const loading = loaded(core.runtime, importTransactionCode());
  const { createStarter } = await loading.catch((error: unknown) => Promise.reject(codeMissing(error)));
  core.transactionStarter ??= createStarter(core.context);
  return core.transactionStarter.begin(timeoutMs);
}
