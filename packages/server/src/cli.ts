#!/usr/bin/env node
import { tuneHeapGrowth } from "./cli/heap-growth.ts";
import { main } from "./cli/main.ts";
import { checkStandardOutput } from "./cli/standard-output.ts";

tuneHeapGrowth();
checkStandardOutput();

// Without top-level await, because the published file is a CommonJS module.
void main(process.argv.slice(2)).then((code) => {
  process.exitCode = code;
});
