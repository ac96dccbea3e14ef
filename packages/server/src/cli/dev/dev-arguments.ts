import { CliParser, examples } from "@pulsewire/tools/cli-parser";
import { printable } from "@pulsewire/tools/printable";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Command } from "commander";
import { withServeOptions } from "../options.ts";
import { DEV_FOLDER } from "./dev-folder.ts";

const DESCRIPTION = `Runs a cluster beside your application. It is serve with defaults for development: it keeps its data and acknowledged messages, and prints pitfalls, dead letters and refused schemas.

The command starts when the cluster is ready, with PULSEWIRE_URL, PULSEWIRE_ADMIN_URL and PULSEWIRE_WEBSOCKET_URL. The cluster stops when the command has ended.`;

/** The defaults that differ from those in the help of `serve`. */
const DEFAULTS: Readonly<Record<string, string>> = {
  "--data-dir": DEV_FOLDER,
  "--log-level": "PULSEWIRE_LOG_LEVEL, or warn",
  "--pitfalls": "all but never-acknowledged",
  "--console-control": "off",
};

export interface DevArguments {
  /** The arguments for `serve`. */
  readonly args: readonly string[];
  /** The program and its arguments. Empty if there is none. */
  readonly command: readonly string[];
  /** The modules with definitions, as the user has named them. */
  readonly modules: readonly string[];
  readonly resets: boolean;
  readonly isDefaultFolder: boolean;
  readonly json: boolean;
  /** Whether the user has passed `--pitfalls`. */
  readonly wantsAllPitfalls: boolean;
}

export function devParser(): Command {
  const parser = new CliParser("pulsewire dev")
    .description(DESCRIPTION)
    .usage("[options] [-- command...]")
    .option("--reset", "delete the data first")
    .option(
      "--topics <module>",
      "create the topics and subscriptions that this module defines, unless the topics exist; can be repeated",
      (module: string, earlier: string[] = []) => [...earlier, module],
    )
    .allowExcessArguments()
    .passThroughOptions()
    .addHelpText(
      "after",
      examples(
        "pulsewire dev --topics src/topics.ts -- node --watch src/worker.ts",
        "pulsewire dev --reset",
        "pulsewire dev --http-port 8081 -- vite",
      ),
    );
  for (const option of withServeOptions(parser).options) {
    const byDefault = DEFAULTS[option.long ?? ""];
    if (byDefault !== undefined)
      option.description = `${option.description.replace(/ \(default.*/, "")} (default: ${byDefault})`;
  }
  return parser;
}

/** Throws a `CommanderError` for invalid options and after `--help`, and a `UsageError` for a command without `--`. */
export function devArguments(given: readonly string[], env: NodeJS.ProcessEnv): DevArguments {
  const end = given.includes("--") ? given.indexOf("--") : given.length;
  const own = given.slice(0, end);
  const command = given.slice(end + 1);
  const parser = devParser().parse(own, { from: "user" });
  const [stray] = parser.args;
  if (stray === "reset") throw new UsageError("To delete the data, write: pulsewire dev --reset");
  if (stray !== undefined && command.length > 0 && own.at(-parser.args.length - 2) === "--topics") {
    throw new UsageError(printable(`Repeat --topics for each module: --topics ${stray}`));
  }
  if (stray !== undefined) {
    const line = [
      "pulsewire",
      "dev",
      ...own.slice(0, -parser.args.length),
      "--",
      ...given.slice(end - parser.args.length),
    ];
    const advice = "Yarn 1 and npm exec remove the --. With them, put this line into a script of package.json";
    throw new UsageError(`${printable(`Put -- before the command: ${line.map(shellQuoted).join(" ")}`)}\n${advice}.`);
  }
  if (command[0] === "" || command[0]?.startsWith("-")) {
    throw new UsageError(printable(`${JSON.stringify(command[0])} is not a command. Put the options of dev before --`));
  }
  const {
    reset,
    topics = [],
    dataDir,
    json,
    pitfalls,
  } = parser.opts<{
    topics?: string[];
    reset?: true;
    pitfalls?: true;
    dataDir?: string[];
    json?: true;
  }>();
  const args = [
    "--pitfalls",
    ...(dataDir === undefined ? ["--data-dir", DEV_FOLDER] : []),
    ...(env.PULSEWIRE_LOG_LEVEL ? [] : ["--log-level", "warn"]),
    ...own.filter((argument, i) => !/^--(reset$|topics(=|$))/.test(argument) && own[i - 1] !== "--topics"),
  ];
  return {
    args,
    command,
    modules: topics,
    resets: reset === true,
    isDefaultFolder: dataDir === undefined,
    json: json === true,
    wantsAllPitfalls: pitfalls === true,
  };
}
