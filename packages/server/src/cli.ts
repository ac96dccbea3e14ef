#!/usr/bin/env node
import { useCompileCache } from "./cli/compile-cache.ts";
import { FIRST_TUNING_MS, tuneHeapGrowth } from "./cli/heap-growth.ts";
import { checkStandardOutput } from "./cli/standard-output.ts";

// Store the code late, so that it includes the work for the first clients, but before the tuning changes a flag of V8.
setTimeout(useCompileCache(import.meta.dirname), FIRST_TUNING_MS - 100).unref();
tuneHeapGrowth();
checkStandardOutput();

// Without top-level await, because the published file is a CommonJS module.
void import("./cli/main.ts").then(async ({ main }) => {
  process.exitCode = await main(process.argv.slice(2));
});
