import { parseArgs } from "node:util";
import { escapeControls, type Logger } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Command } from "commander";
import { LEVELS, loggerOf } from "../log/levels.ts";

const FORMATS = ["text", "json"] as const;

/** The log of a command that runs until it is stopped. It goes to standard error. */
export interface CommandLog extends Logger {
  /** Prints why the command ends. The text form has no time, like the errors of other commands. */
  fatal(text: string): void;
  /** Prints a pitfall, or a notice of `dev`, as a warning. The text form has no time, because scripts look for lines that start with `Pitfall`. */
  pitfall(text: string): void;
}

/** Adds the options that `commandLog` reads. */
export function withLogOptions(command: Command): Command {
  return command
    .option("--log-level <level>", `lowest level to log: ${LEVELS.join(", ")} (default: PULSEWIRE_LOG_LEVEL, or info)`)
    .option(
      "--log-format <format>",
      "form of the log on standard error: text, json (default: PULSEWIRE_LOG_FORMAT, or text)",
    );
}

/**
 * Returns the log that the arguments and the environment describe. Ignores all other arguments, so that the log can report
 * errors in their values. Throws a `UsageError` for an unknown level or format.
 */
export function commandLog(args: readonly string[]): CommandLog {
  const options = { "log-level": { type: "string" }, "log-format": { type: "string" } } as const;
  const { values } = parseArgs({ args: [...args], options, strict: false });
  const lowest = LEVELS.indexOf(choice("level", values["log-level"], LEVELS) ?? "info");
  const isJson = choice("format", values["log-format"], FORMATS) === "json";
  const logger = loggerOf((level, message) => {
    if (LEVELS.indexOf(level) < lowest) return;
    const time = new Date().toISOString();
    // Only indented lines stay lines, so that a text cannot forge an entry.
    const entry = isJson
      ? JSON.stringify({ time, level, message })
      : `${time} ${level.toUpperCase().padEnd(5)} ${message}`;
    console.error(
      entry
        .split(/\n(?= {2})/)
        .map(escapeControls)
        .join("\n"),
    );
  });
  const pitfall = isJson || LEVELS[lowest] === "error" ? logger.warn : console.error;
  return { ...logger, pitfall, fatal: isJson ? logger.error : console.error };
}

function choice<T extends string>(name: string, flag: unknown, allowed: readonly T[]): T | undefined {
  const variable = `PULSEWIRE_LOG_${name.toUpperCase()}`;
  const text = flag ?? (process.env[variable] || undefined);
  if (typeof text !== "string") return undefined;
  const found = allowed.find((value) => value === text.toLowerCase());
  if (found !== undefined) return found;
  const source = flag === undefined ? variable : `--log-${name}`;
  throw new UsageError(`${source} must be one of ${allowed.join(", ")}, not "${printable(text)}"`);
}
