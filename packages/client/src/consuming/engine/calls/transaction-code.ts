// The code that only transactions need, which pages load on demand.

import type { ClientContext } from "../../../context/client-context.ts";
import { TransactionStarter } from "../../../coordinators/transaction-starter.ts";
import { TransactionMembers } from "../settling/transaction-members.ts";

export { HandlerTransactions } from "./handler-transactions.ts";

export function createStarter(context: ClientContext): TransactionStarter {
  return new TransactionStarter(context, TransactionMembers);
}
