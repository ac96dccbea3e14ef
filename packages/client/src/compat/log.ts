import type { Logger } from "@pulsewire/runtime";
import type { OnIgnored } from "./values.ts";

/** Programs use the levels as the official client declares them, and only the type of an enum allows all such uses. */
declare enum Level {
  /** Details of normal operation. */
  DEBUG = 0,
  /** Expected events, such as reconnections. */
  INFO = 1,
  /** Problems that the client retries. */
  WARN = 2,
  /** Problems that need attention. */
  ERROR = 3,
}

const NAMES = ["DEBUG", "INFO", "WARN", "ERROR"];

/** The levels of log messages. */
export type LogLevel = Level;

export declare namespace LogLevel {
  type DEBUG = Level.DEBUG;
  type INFO = Level.INFO;
  type WARN = Level.WARN;
  type ERROR = Level.ERROR;
}

/** The levels of log messages. `toString` returns the name of a level. */
export const LogLevel: typeof Level & { toString(level?: number): string } = {
  ...(NAMES as object),
  DEBUG: 0,
  INFO: 1,
  WARN: 2,
  ERROR: 3,
  toString: (level: number = -1) => NAMES[level] ?? "",
};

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
