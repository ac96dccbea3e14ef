import { GLOBAL_OPTIONS } from "./connection.ts";
import type { Options } from "./option.ts";
import type { Row } from "./row.ts";
import { type Group, TABLE } from "./table.ts";

export function adminHelp(): string[] {
  return [
    "Usage: pulsewire admin [options] <group> <subcommand> [arguments]",
    "",
    "Administers any Pulsar cluster with the commands of pulsar-admin. The defaults of the options come from the",
    "client.conf that the environment variable PULSAR_CLIENT_CONF names.",
    ...optionsHelp(GLOBAL_OPTIONS),
    ...section("Groups", summaries(TABLE)),
    "",
    "Example: pulsewire admin topics create-partitioned-topic orders --partitions 4",
  ];
}

export function groupHelp(name: string, { rows }: Group): string[] {
  return [`Usage: pulsewire admin ${name} <subcommand> [arguments]`, ...section("Subcommands", summaries(rows))];
}

export function rowHelp(command: string, { summary, subject: { label }, options }: Row): string[] {
  const usage = `Usage: pulsewire admin ${command} [options]${label === undefined ? "" : ` <${label}>`}`;
  return [usage, `  ${summary}`, ...optionsHelp(options)];
}

function summaries(table: Readonly<Record<string, { summary: string }>>): [string, string][] {
  return Object.entries(table).map(([name, { summary }]) => [name, summary]);
}

function optionsHelp(options: Options): string[] {
  const lines = Object.values(options).map(({ names, label, help, isRequired }): [string, string] => [
    names.replaceAll(" ", ", ") + (label === undefined ? "" : ` <${label}>`),
    isRequired ? `${help} (required)` : help,
  ]);
  return section("Options", [...lines, ["--help, -h", "show this text"]]);
}

function section(title: string, lines: readonly [string, string][]): string[] {
  const width = Math.max(...lines.map(([left]) => left.length));
  return ["", `${title}:`, ...lines.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`)];
}
