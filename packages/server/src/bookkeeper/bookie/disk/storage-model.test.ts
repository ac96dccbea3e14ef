import { test } from "vitest";
import { checkStorageModel } from "./storage-model-fixture.ts";

test("a storage behaves like a simple table of entries despite crashes, restarts, checkpoints and compactions", async () => {
  await checkStorageModel({ seed: 1, numRuns: 2, endOnFailure: true });
});
