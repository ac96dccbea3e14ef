import type { Logger } from "@pulsewire/runtime";
import type { LogLevel } from "./log-level.js";
import type { OnIgnored } from "./values.ts";

/** Receives log messages. `file` is always `pulsewire`, and `line` is always 0. */
export type LogHandler = (level: LogLevel, file: string, line: number, message: string) => void;

/** The handler of all clients. It is shared, because the official client sets it with a static method. */
let handler: LogHandler | undefined;

export function setLogHandler(next: LogHandler | undefined): void {
  handler = next;
}

/**
 * Returns a logger that writes to the current handler. It passes placeholders for the file and line, which are unknown.
 */
export function loggerFrom(least: number): Logger {
  const write = (level: LogLevel) => (text: string) => {
    if (level >= least) handler?.(level, "pulsewire", 0, text);
  };
  return { debug: write(0), info: write(1), warn: write(2), error: write(3) };
}

/** Limits the memory for messages that each have other unknown fields. */
const REPORTED_MAX = 100;

/** Returns a function that logs each ignored option once. `owner` is what has the options, such as `a producer`. */
export function ignoredOptions(logger: Logger, owner: string): OnIgnored {
  const reported = new Set<string>();
  return (name, reason) => {
    if (reported.has(name) || reported.size >= REPORTED_MAX) return;
    reported.add(name);
    logger.warn(`ignoring ${name} of ${owner}, because ${reason}`);
  };
}
