// Runs the command line as the program of this process.
import nodeModule from "node:module";
import { FIRST_TUNING_MS, tuneHeapGrowth } from "./heap-growth.ts";
import { main } from "./main.ts";
import { checkStandardOutput } from "./standard-output.ts";

// Store the code before the tuning changes a flag, because V8 rejects code that was stored with other flags.
setTimeout(() => nodeModule.flushCompileCache?.(), FIRST_TUNING_MS - 100).unref();
tuneHeapGrowth();
checkStandardOutput();

void main(process.argv.slice(2)).then((code) => {
  process.exitCode = code;
});
