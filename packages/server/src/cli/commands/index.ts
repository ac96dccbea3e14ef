import { nearestName } from "@pulsewire/runtime";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { ServingCommand } from "../command.ts";

interface Entry {
  /** At most 64 characters, so that the help fits 80 columns. */
  readonly summary: string;
  /** Whether the help has room only for the name. */
  readonly isRare?: true;
  /** Loads the command's code, so that the server's start does not pay for it. */
  load(): Promise<ServingCommand>;
}

function often(summary: string, load: Entry["load"]): Entry {
  return { summary, load };
}

function rare(summary: string, load: Entry["load"]): Entry {
  return { summary, load, isRare: true };
}

export const COMMANDS: Readonly<Record<string, Entry>> = {
  serve: often("run a cluster; lists --port, --http-port, --data-dir and more", async () => {
    return (await import("./server-commands.ts")).serve;
  }),
  dev: often("run a cluster beside your application, and keep its data", async () => {
    return (await import("./server-commands.ts")).dev;
  }),
  settings: often(
    "list or search the settings of the server",
    async () => (await import("./server-commands.ts")).settings,
  ),
  topics: often(
    "list, inspect, create and delete topics",
    async () => (await import("@pulsewire/tools/commands/topics")).topics,
  ),
  queues: often("show job queues, and retry, remove or pause their jobs", async () => {
    return (await import("@pulsewire/tools/commands/queues")).queues;
  }),
  send: often("send messages to a topic", async () => (await import("@pulsewire/tools/commands/send")).send),
  tail: often("print the messages of topics", async () => (await import("@pulsewire/tools/commands/tail")).tail),
  "dead-letters": often("list dead letters, and send them back", async () => {
    return (await import("@pulsewire/tools/commands/dead-letters")).deadLetters;
  }),
  explain: often("explain why a subscription receives no messages", async () => (await import("./explain.ts")).explain),
  schema: often("show, check and upload schemas, and generate types", async () => {
    return (await import("@pulsewire/tools/commands/schema")).schemaCommand(() => import("../schema-rules.ts"));
  }),
  apply: often("create the topics and subscriptions that modules define", async () => {
    return (await import("@pulsewire/tools/commands/apply")).applyCommand(() => import("../schema-rules.ts"));
  }),
  admin: often("run the commands of pulsar-admin", async () => (await import("@pulsewire/tools/commands/admin")).admin),
  context: rare("store the URLs and credentials of clusters", async () => {
    return (await import("@pulsewire/tools/commands/context")).context;
  }),
  health: often("check whether a cluster is ready, or wait for it", async () => (await import("./health.ts")).health),
  gateway: often("serve the web console for any cluster", async () => (await import("./server-commands.ts")).gateway),
  completion: rare("print the completion for bash or zsh", async () => {
    return (await import("@pulsewire/tools/commands/completion")).completionOf(COMMANDS);
  }),
  replay: rare("repeat the messages since a time for one subscription", async () => {
    return (await import("@pulsewire/tools/commands/replay")).replay;
  }),
  move: rare(
    "move topics and their clients to another cluster",
    async () => (await import("@pulsewire/tools/commands/move")).move,
  ),
  backup: rare("copy the data directory of a running cluster", async () => (await import("./backup.ts")).backup),
  restore: rare("create a data directory from a backup", async () => (await import("./server-commands.ts")).restore),
  check: rare("find damage in a data directory or a backup", async () => (await import("./server-commands.ts")).check),
  repair: rare("heal a data directory or a backup", async () => (await import("./server-commands.ts")).repair),
  decommission: rare("remove a bookie from a cluster", async () => (await import("./decommission.ts")).decommission),
  token: rare("create keys and tokens, or validate a token", async () => (await import("./server-commands.ts")).token),
  tokens: rare("as token, but replaces existing key files", async () => (await import("./server-commands.ts")).tokens),
  lab: rare("show a failure of a cluster step by step", async () => (await import("./lab.ts")).lab),
  capacity: rare("plan traffic, quorums and costs", async () => (await import("./capacity.ts")).capacity),
  standalone: rare("run as `pulsar standalone` does", async () => (await import("./server-commands.ts")).standalone),
  "apply-config": rare("write variables into settings", async () => (await import("./server-commands.ts")).applyConfig),
};

/** What other tools call our commands. */
const OTHER_NAMES: readonly (readonly [RegExp, string])[] = [
  [/^(start|run|up)$/, "serve"],
  [/^(produce|pub|publish|write)$/, "send"],
  [/^(consume|sub|subscribe|read|peek)$/, "tail"],
  [/^(seek|rewind)$/, "replay"],
  [/^reset-cursor$/, "admin topics reset-cursor"],
  [/^(describe|list|ls|stats)$/, "topics"],
  [/^(fsck|verify)$/, "check"],
  [/^(dlq|redrive)$/, "dead-letters"],
  [/^(jobs?|workers)$/, "queues"],
];

/** Loads a command. Rejects with a `UsageError` for an unknown name. */
export async function commandNamed(name: string): Promise<ServingCommand> {
  if (Object.hasOwn(COMMANDS, name)) return (COMMANDS[name] as Entry).load();
  const nearest = OTHER_NAMES.find(([names]) => names.test(name))?.[1] ?? nearestName(name, Object.keys(COMMANDS));
  const advice = nearest === undefined ? "`pulsewire --help` lists the commands" : `Did you mean ${nearest}?`;
  throw new UsageError(`Unknown command ${JSON.stringify(name)}. ${advice}`);
}

/** Returns the text of `pulsewire --help`, which fits 24 lines of 80 columns with the prompt. */
export function overview(): string {
  const entries = Object.entries(COMMANDS);
  const lines = entries.flatMap(([name, { summary, isRare }]) => (isRare ? [] : `  ${name.padEnd(12)}  ${summary}`));
  const others = `More: ${entries.flatMap(([name, { isRare }]) => (isRare ? name : [])).join(", ")}`;
  return `Usage: pulsewire [options of serve]   Runs an Apache Pulsar cluster.
       pulsewire <command> [options]  Works with any Pulsar cluster.

Commands:
${lines.join("\n")}
${others.replace(/(.{1,79}) (?=\S)(?<=.{68})/, "$1\n      ")}

Example: pulsewire topics create orders && pulsewire send orders hello
\`pulsewire <command> --help\` shows options and examples.
`;
}
