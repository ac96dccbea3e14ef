// Explores a test with ten messages. Prints the time of the first 100 runs, and the memory after more of them.
import { explore } from "@pulsewire/server/testing";
import { APPLICATIONS } from "../../scenario/explore/applications.ts";
import { testOf } from "../../scenario/explore/variants.ts";
import { usedBytes } from "./used-bytes.ts";

const [counter] = APPLICATIONS;
const search = (runs: number) => explore(testOf(counter, true), { runs });

const startMs = performance.now();
await search(100);
const firstMs = performance.now() - startMs;
// The compiler keeps adding code during the first thousands of runs.
await search(Number(process.argv[2]));
const earlyBytes = await usedBytes();
const warmMs = performance.now();
const { runs } = await search(Number(process.argv[2]));
const laterMs = ((performance.now() - warmMs) * 100) / runs;
console.log(JSON.stringify({ firstMs, laterMs, runs, earlyBytes, lateBytes: await usedBytes() }));
