import { testOurServer } from "./contract.ts";

testOurServer({ version: undefined, hasTransactions: true });
