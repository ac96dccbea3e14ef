import { PulsarError } from "@pulsewire/client";
import { AdminError } from "@pulsewire/client/admin";
import { escapeControls, NetworkError, nearestName, type ServerRuntime } from "@pulsewire/runtime";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { explainFailure } from "../target/open-cluster.ts";
import { line } from "../target/remedies.ts";
import { resolveTarget } from "../target/target.ts";
import { GLOBAL_OPTIONS, textClient } from "./connection.ts";
import { type Cursor, optionAmong, parseLeadingOptions, parseRest, quotable } from "./grammar.ts";
import { adminHelp, groupHelp, rowHelp } from "./help.ts";
import type { Options } from "./option.ts";
import { Resource } from "./resource.ts";
import type { Output } from "./row.ts";
import { TABLE } from "./table.ts";

/** What `pulsewire admin` reads from and writes to. */
export interface Surroundings {
  readonly runtime: ServerRuntime;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Prints text and a line break to standard output. */
  out(text: string): void;
  /** Prints text and a line break to standard error. */
  err(text: string): void;
}

/** Runs `pulsewire admin` and returns the exit code. Like `pulsar-admin`, it has only the codes 0 and 1. */
export async function runAdmin(args: readonly string[], surroundings: Surroundings): Promise<number> {
  const print = (to: (text: string) => void, lines: Output): void => {
    if (lines !== undefined && lines.length > 0) to(lines.map(escapeControls).join("\n"));
  };
  try {
    print(surroundings.out, await execute(args, surroundings));
    return 0;
  } catch (error) {
    print(surroundings.err, linesOf(error));
    return 1;
  }
}

async function execute(args: readonly string[], { runtime, env, out, err }: Surroundings): Promise<Output> {
  const isHelp = (arg: string): boolean => arg === "-h" || arg === "--help";
  const wantsHelp = args.some(isHelp);
  const cursor: Cursor = { args: args.filter((arg) => !isHelp(arg)), index: 0 };
  const { timeoutSeconds, ...globals } = parseLeadingOptions(cursor, GLOBAL_OPTIONS);
  const groupName = cursor.args[cursor.index++];
  if (groupName === undefined) return withoutSubcommand(adminHelp(), wantsHelp);
  const group = lookUp(TABLE, cursor, "");
  const rowName = cursor.args[cursor.index++];
  if (rowName === undefined) return withoutSubcommand(groupHelp(groupName, group), wantsHelp);
  const row = lookUp(group.rows, cursor, `${groupName} `);
  const help = rowHelp(`${groupName} ${rowName}`, row);
  if (wantsHelp) return help;
  const advice = misplaced(cursor.args.slice(cursor.index), row.options);
  const { name, values } = withHelp(advice === undefined ? help : [advice], () =>
    parseRest(cursor, row.options, row.subject.label),
  );
  const path = row.subject.pathOf(name);
  const context = { name, runtime, print: (text: string): void => out(escapeControls(text)) };
  if (timeoutSeconds < 1) throw new UsageError("--request-timeout must be at least 1");
  const target = await resolveTarget(globals, env, err, true);
  try {
    return await row.run(new Resource(textClient(target, runtime, timeoutSeconds), path), values, context);
  } catch (error) {
    // A rejection keeps the form that pulsar-admin gives it.
    const isRejection = error instanceof AdminError;
    if (error instanceof UsageError || (isRejection && error.code === "AdminRequestFailed")) throw error;
    const explanation = explainFailure(target, error);
    if (explanation === undefined) throw error;
    throw isRejection
      ? new ErrorWithHelp(explanation, ["", `Reason: ${line(target, error.reason)}`])
      : new UsageError(explanation);
  }
}

/** Returns advice if the arguments after the group contain an option of the connection. */
function misplaced(args: readonly string[], own: Options): string | undefined {
  const option = optionAmong(args, GLOBAL_OPTIONS, own);
  return option && `Put ${option} before the group: pulsewire admin [options] <group> <subcommand> [arguments]`;
}

/** A wrong use of the command, after whose message the help text is printed. */
class ErrorWithHelp extends UsageError {
  readonly help: readonly string[];

  constructor(message: string, help: readonly string[]) {
    super(message);
    this.help = help;
  }
}

function withHelp<T>(help: readonly string[], parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw error instanceof UsageError ? new ErrorWithHelp(error.message, help) : error;
  }
}

function withoutSubcommand(help: string[], wantsHelp: boolean): Output {
  if (wantsHelp) return help;
  throw new ErrorWithHelp("Missing required subcommand", help);
}

/** The subcommands of `pulsar-admin` that print messages. */
const READS_MESSAGES = /^topics (peek-messages|examine-messages|get-message-by-id)$/;

/** Returns the entry for the word before the cursor. */
function lookUp<T>(table: Readonly<Record<string, T>>, { args, index }: Cursor, group: string): T {
  const word = args[index - 1] ?? "";
  if (Object.hasOwn(table, word)) return table[word] as T;
  const order = misplaced([word], {});
  if (order !== undefined) throw new UsageError(order);
  const name = quotable(args, index - 1);
  const nearest = nearestName(name, Object.keys(table));
  const usual =
    nearest === undefined ? `\`pulsewire admin ${group}--help\` lists what it has` : `Did you mean ${nearest}?`;
  const advice = READS_MESSAGES.test(`${group}${word}`)
    ? "The command tail with --until-end prints messages without consuming them"
    : usual;
  throw new UsageError(`pulsewire admin lacks the subcommand '${group}${name}'. ${advice}`);
}

/** Returns the lines that report an expected error. Throws an unexpected one again. */
function linesOf(error: unknown): string[] {
  if (error instanceof AdminError) {
    // The reason of an error within a broker contains its stack trace.
    const reason = error.reason.replaceAll("\t", "    ");
    return `${reason}\n\nReason: ${reason}`.split("\n");
  }
  if (error instanceof ErrorWithHelp) return [error.message, ...error.help];
  if (error instanceof UsageError) return [error.message];
  if (error instanceof PulsarError || error instanceof NetworkError)
    return [error.message.replace(`${error.code}: `, "")];
  throw error;
}
