// The code that only transactions need, which pages load on demand.

import type { ClientContext } from "../../../context/client-context.ts";
import { TransactionStarter } from "../../../coordinators/transaction-starter.ts";
import { TransactionMembers } from "./transaction-members.ts";

export function createStarter(context: ClientContext): TransactionStarter {
  return new TransactionStarter(context, TransactionMembers);
}
