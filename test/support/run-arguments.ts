import { type ParseArgsConfig, parseArgs } from "node:util";

/** Prints an error and the usage, and ends the process with exit code 2. */
export function wrongUsage(message: string, usage: string): never {
  console.error(`${message}\n\n${usage.trim()}`);
  process.exit(2);
}

/** Parses arguments with `parseArgs`. Unknown ones end the process, and `--help` prints the usage. */
export function readArguments<T extends ParseArgsConfig>(usage: string, config: T): ReturnType<typeof parseArgs<T>> {
  const { args = process.argv.slice(2) } = config;
  if (args.includes("--help")) {
    console.log(usage.trim());
    process.exit(0);
  }
  try {
    return parseArgs<T>(config);
  } catch (error) {
    wrongUsage((error as Error).message, usage);
  }
}

/** Parses a whole number of at least `min`. */
export function wholeArgument(name: string, text: string, usage: string, min = 0): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= min) return value;
  wrongUsage(`${name} must be a whole number of at least ${min}, not ${JSON.stringify(text)}`, usage);
}

/** Parses one of the given words. */
export function chosenArgument<T extends string>(name: string, text: string, of: readonly T[], usage: string): T {
  const found = of.find((word) => word === text);
  return found ?? wrongUsage(`${name} must be one of ${of.join(", ")}, not ${JSON.stringify(text)}`, usage);
}

/** Returns the exit code. A run without any test has failed. */
export function exitCodeOf(passed: number, failed: number): number {
  if (passed + failed === 0) console.error("no test was run");
  return failed === 0 && passed > 0 ? 0 : 1;
}
