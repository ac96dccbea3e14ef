import type { Logger } from "@pulsewire/runtime";

/** The levels of a logger, from the lowest to the highest. */
export const LEVELS: readonly (keyof Logger)[] = ["debug", "info", "warn", "error"];

/** Returns a logger that passes all levels to one function. */
export function loggerOf(write: (level: keyof Logger, text: string) => void): Logger {
  return {
    debug: (text) => write("debug", text),
    info: (text) => write("info", text),
    warn: (text) => write("warn", text),
    error: (text) => write("error", text),
  };
}

/** Returns the option `logger`. Throws a `TypeError` if it lacks a level. */
export function checkLogger(logger: Logger | undefined): Logger | undefined {
  const missing = LEVELS.find((level) => typeof logger?.[level] !== "function");
  if (logger === undefined || missing === undefined) return logger;
  throw new TypeError(`logger must have the function ${missing}, like console`);
}
