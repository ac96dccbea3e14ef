// Runs all combinations of the simulated scenarios that `npm test` takes in turns.
import { describe } from "vitest";

describe("repeated acknowledgements", async () => void (await import("./consuming/repeated-acknowledgements.test.ts")));
describe("unloads in drains", async () => void (await import("./ending/unloads-in-drains.test.ts")));
describe("refused letters", async () => void (await import("./queue/refused-letters.test.ts")));
