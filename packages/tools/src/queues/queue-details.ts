import { counted, formatCount } from "@pulsewire/runtime/units";
import { type JobList, listJobs } from "@pulsewire/workbench/queues/jobs";
import {
  pauseDoubtOf,
  type QueueSchedule,
  QueueWatch,
  type QueueWorker,
  ruleText,
} from "@pulsewire/workbench/queues/queue";
import { causeTable } from "../dead-letters/list-letters.ts";
import { formatJson } from "../terminal/json.ts";
import { Progress } from "../terminal/progress.ts";
import { type Column, formatTable } from "../terminal/table.ts";
import { jsonOf, notesOn, queueTable } from "./queue-list.ts";
import { commandFor, note, type QueueRun, timeText } from "./queue-run.ts";

/** The number of failed jobs whose errors are counted, and the number of causes that are shown. */
const FAILED_MAX = 1000;
const CAUSES_MAX = 5;

const WORKERS: readonly Column<QueueWorker>[] = [
  { title: "WORKER", text: ({ name }) => name },
  { title: "ADDRESS", text: ({ address }) => address },
  { title: "RUNNING", align: "right", text: ({ running }) => formatCount(running) },
  { title: "CONNECTED", text: ({ connectedSince }) => (connectedSince ? timeText(Date.parse(connectedSince)) : "?") },
  { title: "CLIENT", text: ({ clientVersion }) => clientVersion },
];

const SCHEDULES: readonly Column<QueueSchedule>[] = [
  { title: "SCHEDULE", text: ({ name }) => name },
  { title: "RULE", text: ruleText },
  { title: "LAST TICK", text: ({ lastTick }) => (lastTick === undefined ? "none yet" : timeText(lastTick)) },
];

/** Prints a queue with its workers, its schedules and its most frequent errors. Returns the exit code. */
export async function showQueue(run: QueueRun): Promise<number> {
  const { queue, options } = run;
  await using watch = new QueueWatch(queue);
  const look = await watch.look();
  const { status, workers, schedules } = look;
  const failed = status.failed === 0 ? undefined : await readFailed(run);
  const causes = failed?.causes.slice(0, CAUSES_MAX) ?? [];
  const row = { queue: queue.topic.name, look };
  if (options.json) {
    const details = {
      ...jsonOf(row),
      connectedWorkers: workers,
      schedules: schedules.map(({ lastTick = null, ...rest }) => ({ ...rest, lastTick })),
      errors: causes.map(({ cause = null, letters, filter }) => ({ cause, jobs: letters, filter })),
    };
    console.log(formatJson(details));
  } else {
    const parts = [
      queueTable([row]),
      workers.length === 0 ? "No worker is connected." : formatTable(WORKERS, workers),
      schedules.length > 0 && formatTable(SCHEDULES, schedules),
      causes.length > 0 && causeTable(causes, "jobs"),
    ];
    console.log(parts.filter(Boolean).join("\n\n"));
  }
  if (failed !== undefined && (!failed.isWhole || failed.causes.length > causes.length)) {
    const among = failed.isWhole ? "" : ` of the oldest ${counted(failed.total, "failed job")}`;
    note(
      `These are the most frequent errors${among}. ${commandFor(run, "jobs", "failed", { group: true })} counts all.`,
    );
  }
  for (const text of notesOn(run.cluster, row)) note(text);
  const doubt = look.isPaused ? pauseDoubtOf(look) : undefined;
  if (doubt !== undefined) note(doubt);
  if (options.json) return 0;
  if (look.isPaused) note(`${commandFor(run, "resume")} ends the pause.`);
  if (failed !== undefined) {
    note(`${commandFor(run, "jobs", "failed")} lists the failed jobs, and ${commandFor(run, "retry")} retries them.`);
  }
  return 0;
}

async function readFailed({ queue, clock }: QueueRun): Promise<JobList> {
  let read = 0;
  using _ = new Progress(clock, () => `Read ${counted(read, "failed job")}`);
  return await listJobs(queue, "failed", { keptMax: 0, countedMax: FAILED_MAX, onRead: () => read++ });
}
