import { PulsarError } from "@pulsewire/client";
import type { Clock } from "@pulsewire/runtime";
import { counted, formatCount, formatDuration } from "@pulsewire/runtime/units";
import { each, isDenied } from "@pulsewire/workbench/admin/requests";
import { openQueue, type QueueLook, QueueWatch, troublesOf, UNMARKED } from "@pulsewire/workbench/queues/queue";
import { queuesAmong } from "@pulsewire/workbench/topics/queues";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { listedTopics } from "../target/list-topics.ts";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { formatJson } from "../terminal/json.ts";
import { Progress } from "../terminal/progress.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { type Column, formatTable } from "../terminal/table.ts";
import { note } from "./queue-run.ts";
import type { QueuesOptions } from "./queues-options.ts";

/** A queue by its full name, and what the cluster says of it. */
export type QueueRow =
  { readonly queue: string; readonly look: QueueLook } | { readonly queue: string; readonly error: string };

type Color = NonNullable<Column<QueueLook>["color"]>;

function figure(title: string, text: (look: QueueLook) => string, color?: Color): Column<QueueRow> {
  return {
    title,
    align: "right",
    text: (row) => ("look" in row ? text(row.look) : "?"),
    color: (row) => ("look" in row ? color?.(row.look) : undefined),
  };
}

function count(
  name: "waiting" | "running" | "delayed" | "retrying" | "failed" | "workers",
  color?: Color,
): Column<QueueRow> {
  return figure(name.toUpperCase(), ({ status }) => formatCount(status[name]), color);
}

function ifTrouble(trouble: ReturnType<typeof troublesOf>[number], color: "red" | "yellow"): Color {
  return (look) => (troublesOf(look).includes(trouble) ? color : undefined);
}

const COLUMNS: readonly Column<QueueRow>[] = [
  { title: "QUEUE", text: ({ queue }) => shownTopic(queue) },
  count("waiting"),
  count("running"),
  count("delayed"),
  count("retrying"),
  count("failed", ifTrouble("failing", "red")),
  figure("OLDEST", oldestText, ifTrouble("behind", "yellow")),
  count("workers", ifTrouble("no workers", "red")),
  figure(
    "PAUSED",
    ({ isPaused }) => (isPaused === undefined ? "?" : isPaused ? "yes" : "no"),
    ifTrouble("paused", "yellow"),
  ),
];

function oldestText({ status: { waiting, oldestWaitingMs: ms } }: QueueLook): string {
  return waiting === 0 ? "-" : ms === undefined ? "?" : formatDuration(ms - (ms % 1000));
}

export function queueTable(rows: readonly QueueRow[]): string {
  return formatTable(COLUMNS, rows);
}

/** Returns a row for `--json`, in which `null` stands for unknown. */
export function jsonOf(row: QueueRow): object {
  if (!("look" in row)) return row;
  const { status, isPaused = null, isMarked } = row.look;
  return { queue: row.queue, ...status, oldestWaitingMs: status.oldestWaitingMs ?? null, isPaused, isMarked };
}

/** Prints one row for each queue of a namespace, or of all namespaces. Returns the exit code. */
export async function listQueues(
  cluster: OpenCluster,
  namespace: string | undefined,
  { json }: QueuesOptions,
  clock: Clock,
): Promise<number> {
  const notes: string[] = [];
  const rows = await readRows(cluster, namespace, notes, clock);
  if (json) console.log(formatJson(rows.map(jsonOf)));
  else if (rows.length > 0) console.log(queueTable(rows));
  for (const row of rows) {
    if ("error" in row) notes.push(`The figures of ${shownTopic(row.queue)} are missing. ${row.error}`);
    else notes.push(...notesOn(cluster, row));
  }
  const apply = printedCommand(cluster.target, "apply", ["MODULE"]);
  if (rows.length === 0) notes.push(`There are no queues. \`${apply}\` creates those that a module defines.`);
  for (const text of notes) note(text);
  return rows.length > 0 && rows.every((row) => "error" in row) ? 1 : 0;
}

/** Returns a sentence for each thing that a queue lacks. */
export function notesOn(cluster: OpenCluster, { queue, look }: Extract<QueueRow, { look: QueueLook }>): string[] {
  const { isMarked, recordsError } = look;
  const why = recordsError && (cluster.explain(recordsError) ?? recordsError.message);
  return [
    ...(isMarked ? [] : [`${shownTopic(queue)} ${UNMARKED}`]),
    ...(why ? [`The pause and the schedules of ${shownTopic(queue)} are unknown. ${why}`] : []),
  ];
}

async function readRows(
  cluster: OpenCluster,
  namespace: string | undefined,
  notes: string[],
  clock: Clock,
): Promise<QueueRow[]> {
  let read = 0;
  using _ = new Progress(clock, () => `Read ${counted(read, "queue")}`);
  const listed = await listedTopics(cluster, { command: "queues", namespace, notes }).catch((error: unknown) => {
    if (!isDenied(error) || namespace === undefined) throw error;
    const command = printedCommand(cluster.target, "queues", [`${namespace}/QUEUE`]);
    throw new UsageError(`This role cannot list the queues of ${namespace}. Name its queue: ${command}`);
  });
  const topics = await queuesAmong(
    cluster.admin,
    listed.map(({ name }) => name),
  );
  const queues = listed.filter(({ name }) => topics.get(name)?.part === "waiting");
  return await each(queues, async (topic): Promise<QueueRow> => {
    try {
      await using watch = new QueueWatch(openQueue(cluster, topic, clock));
      return { queue: topic.name, look: await watch.look() };
    } catch (error) {
      if (!(error instanceof PulsarError)) throw error;
      return { queue: topic.name, error: cluster.explain(error) ?? error.message };
    } finally {
      read++;
    }
  });
}
