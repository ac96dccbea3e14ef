import type { CoordinatedTransaction } from "../coordinators/coordinated-transaction.ts";
import { OpenTransactions } from "../coordinators/open-transactions.ts";
import { resolveTransactionTimeout } from "../coordinators/transaction-checks.ts";
import type { TransactionCoordinators } from "../coordinators/transaction-coordinators.ts";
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
  return core.transactions.begin(() => request(core, timeoutMs), isOfApplication);
}

async function request(core: ClientCore, timeoutMs: number): Promise<CoordinatedTransaction> {
  const coordinators = core.coordinators?.areLeft === false ? core.coordinators : await openCoordinators(core);
  const transaction = await coordinators.begin(timeoutMs).catch((error: unknown) => {
    if (!coordinators.areLeft) throw error;
  });
  return transaction ?? request(core, timeoutMs);
}

/** Loads the code for transactions on demand, because few pages have them. */
async function openCoordinators(core: ClientCore): Promise<TransactionCoordinators> {
  const loading = loaded(core.runtime, import("../coordinators/transaction-coordinators.ts"));
  const code = await loading.catch((error: unknown) => Promise.reject(codeMissing(error)));
  if (core.coordinators?.areLeft !== false) core.coordinators = new code.TransactionCoordinators(core.context);
  return core.coordinators;
}
