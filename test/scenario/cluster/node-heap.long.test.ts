import { readFileSync } from "node:fs";
import { transformSync } from "esbuild";
import { expect, it } from "vitest";
import { runSync } from "../../support/program.ts";

const source = transformSync(
  readFileSync(new URL("../../../packages/runtime/src/node/node-heap.ts", import.meta.url), "utf8"),
  {
    loader: "ts",
    format: "cjs",
  },
).code;
const print = `${source}; console.log((heapLeftBytes(0) + require("v8").getHeapStatistics().used_heap_size) / 2 ** 20)`;
const inWorker = (resourceLimits) =>
  `new (require("worker_threads").Worker)(${JSON.stringify(print)}, ${JSON.stringify({ eval: true, resourceLimits })})`;

/** Twice the default room for new objects. */
const LARGE_YOUNG = "--max-semi-space-size=64";

it.each([
  ["a flag", ["--max-old-space-size=256"], "", print, 180],
  ["a flag and much room for new objects", ["--max_old_space_size=256", LARGE_YOUNG], "", print, 180],
  ["NODE_OPTIONS", [LARGE_YOUNG], '--no-warnings "--max-old-space-size=256"', print, 180],
  [
    "a flag that overrides NODE_OPTIONS",
    ["--max-old-space-size=256", LARGE_YOUNG],
    "--max-old-space-size=900",
    print,
    180,
  ],
  ["a worker's limits", [], "", inWorker({ maxOldGenerationSizeMb: 256, maxYoungGenerationSizeMb: 192 }), 180],
  [
    "NODE_OPTIONS that the program has changed for its children",
    [LARGE_YOUNG],
    "--max-old-space-size=2048",
    `process.env.NODE_OPTIONS = "--max-old-space-size=64"; ${print}`,
    1524,
  ],
])("offers three quarters of the room for old objects, with %s", (_, flags, NODE_OPTIONS, program, totalMb) => {
  const stdout = runSync(process.execPath, flags, { input: program, env: { NODE_OPTIONS } });
  expect(Math.abs(Number(stdout) - totalMb)).toBeLessThan(2);
});
