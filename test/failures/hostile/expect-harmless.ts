import { expect, TestRunner } from "vitest";
import { type Harm, MEMORY_BYTES_MAX } from "./attacked-server.ts";

/**
 * Expects that the server's memory stayed bounded during an attack. Records the latency of the other client, which
 * `npm run bench -- --only attacks` compares with its target.
 */
export function expectHarmless({ latencyMs, memoryBytes }: Harm): void {
  Object.assign(TestRunner.getCurrentTest()?.meta ?? {}, { latencyMs });
  expect(memoryBytes).toBeLessThan(MEMORY_BYTES_MAX);
}
