import { stripVTControlCharacters } from "node:util";
import { AdminError } from "@pulsewire/client/admin";
import { pause, type ServerRuntime } from "@pulsewire/runtime";
import { counted } from "@pulsewire/runtime/units";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { createLogUpdate } from "log-update";
import { findTopic, MissingError } from "../target/find-topic.ts";
import { namespaceNamed } from "../target/list-topics.ts";
import { type OpenCluster, withCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { isTerminal } from "../terminal/colors.ts";
import { formatJson } from "../terminal/json.ts";
import { Progress } from "../terminal/progress.ts";
import { createTopic, deleteTopic } from "./change-topic.ts";
import { RateMeter } from "./rate-meter.ts";
import { readDetails } from "./topic-details.ts";
import { readList } from "./topic-list.ts";
import { detailsText, listText } from "./topic-texts.ts";
import type { TopicsOptions } from "./topics-options.ts";

/** What a cluster shows at one moment. */
interface Look {
  readonly data: unknown;
  readonly text: string;
  /** Sentences about what is not shown. */
  readonly notes: readonly string[];
}

/** Runs `pulsewire topics` or one of its commands. Returns the exit code. */
export function runTopics(
  action: string,
  name: string | undefined,
  options: TopicsOptions,
  runtime: ServerRuntime,
): Promise<number> {
  return withCluster(options, process.env, runtime, async (cluster) => {
    if (action === "create" || action === "delete") {
      await (action === "create" ? createTopic : deleteTopic)(cluster, name ?? "", options);
      return 0;
    }
    const meter = new RateMeter(runtime.clock);
    const namespace = name && namespaceNamed(name);
    const look = async (isFirst: boolean): Promise<Look> => {
      if (name !== undefined && !namespace) {
        const found = await findTopic(cluster, name).catch(async (error: unknown) => {
          throw (error instanceof MissingError && (await otherMeaningOf(cluster, name))) || error;
        });
        const details = await readDetails(cluster, found, meter, runtime.clock, !options.watch);
        return { data: details, text: detailsText(details, cluster.target), notes: [] };
      }
      let read = 0;
      using _ = new Progress(runtime.clock, () => (isFirst ? `Read ${counted(read, "topic")}` : ""));
      const scope = { namespace, withSystem: options.system === true };
      const { topics, notes } = await readList(cluster, scope, meter, runtime.clock, () => read++);
      return { data: topics, text: listText(topics), notes };
    };
    const first = await look(true);
    if (options.watch) return watch(cluster, first, () => look(false), options, runtime);
    if (options.json || first.text !== "") console.log(options.json ? formatJson(first.data) : first.text);
    for (const note of first.notes) console.error(note);
    return 0;
  });
}

/** Returns the advice for a word that names no topic, but a tenant or a command of other tools. */
async function otherMeaningOf({ admin, target }: OpenCluster, word: string): Promise<UsageError | undefined> {
  const missing = `There is no topic ${word}`;
  const topics = (...args: string[]): string => `\`${printedCommand(target, "topics", args)}\``;
  if (/^(list|ls)$/.test(word)) return new UsageError(`${missing}. ${topics()} lists the topics`);
  if (/^(describe|info|show|stats)$/.test(word)) return new UsageError(`${missing}. ${topics("TOPIC")} shows one`);
  if (word.includes("/")) return undefined;
  const namespaces = await admin.namespaces.list(word).catch((error: unknown) => {
    if (!(error instanceof AdminError)) throw error;
  });
  if (namespaces === undefined) return undefined;
  const [first] = namespaces.sort();
  const advice = first === undefined ? " without namespaces" : `. Name one of its namespaces: ${topics(first)}`;
  return new UsageError(`${missing}, but a tenant${advice}`);
}

/** Prints one look after another, until a signal ends the process or the reader closes the pipe. */
async function watch(
  cluster: OpenCluster,
  first: Look,
  next: () => Promise<Look>,
  { json, interval = 2 }: TopicsOptions,
  { clock }: ServerRuntime,
): Promise<0> {
  const { stdout } = process;
  const redraw = isTerminal(stdout) && !json ? createLogUpdate(stdout, { showCursor: true }) : undefined;
  let earlierNotes = "";
  for (let look = first; ;) {
    const notes = look.notes.join("\n");
    if (redraw !== undefined) redraw(fitted([notes, look.text].filter(Boolean).join("\n"), stdout));
    else {
      if (notes !== "" && notes !== earlierNotes) console.error(notes);
      earlierNotes = notes;
      const text = json ? `${formatJson(look.data ?? null, 0)}\n` : `${look.text}\n\n`;
      if (look.data !== undefined && (await new Promise((resolve) => stdout.write(text, resolve)))) return 0;
    }
    await pause(clock, interval * 1000);
    look = await next().catch((error: unknown) => {
      // A cluster that restarts does not end the command.
      const explanation = cluster.explain(error);
      if (explanation === undefined) throw error;
      return { data: undefined, text: "", notes: [explanation] };
    });
  }
}

/** Keeps the first lines of a text that is higher than the terminal. */
function fitted(text: string, { rows, columns }: NodeJS.WriteStream): string {
  const lines = text.split("\n");
  let room = (rows || 24) - 2;
  const shown = lines.filter((line) => {
    room -= Math.max(1, Math.ceil(stripVTControlCharacters(line).length / (columns || 80)));
    return room >= 0;
  });
  return shown.length === lines.length
    ? text
    : `${shown.join("\n")}\n… ${counted(lines.length - shown.length, "more line")}`;
}
