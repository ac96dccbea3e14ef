// Runs all combinations of the tables that `npm test` takes in turns.
import { describe } from "vitest";

describe("reused values", async () => void (await import("./producing/reused-values.test.ts")));
describe("kept inputs", async () => void (await import("./validators/kept-inputs.test.ts")));
describe("the results of handlers", async () => void (await import("./client-api/handler-results.test.ts")));
describe("rewinds", async () => void (await import("./consuming/rewinds.test.ts")));
describe("the order of keys", async () => void (await import("./consuming/key-order.test.ts")));
describe("dead letters", async () => void (await import("../commands/tools/dead-letters-command.test.ts")));
