import { counted, formatCount } from "@pulsewire/runtime/units";
import { errorTextOf } from "@pulsewire/workbench/messages/letter-reason";
import { jobsOf, jobWithId, type SeenJob } from "@pulsewire/workbench/queues/jobs";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { groupsOf, printLines, ROWS_MAX, type Row, rowOf } from "../dead-letters/list-letters.ts";
import { type Column, formatTable } from "../terminal/table.ts";
import { JobSelection } from "./job-selection.ts";
import { commandFor, note, type QueueRun, timeText } from "./queue-run.ts";

type JobRow = Row & Pick<SeenJob, "jobId" | "state" | "failures" | "dueAt">;

/** Prints the selected jobs of a state, or those with some ids in any state. Returns the exit code. */
export async function listJobs(run: QueueRun): Promise<number> {
  const { queue, state, options } = run;
  if (state === undefined && options.id === undefined) {
    throw new UsageError(
      `Name the state waiting, delayed, retrying or failed, as in ${commandFor(run, "jobs", "failed")}`,
    );
  }
  if (options.group && state !== "failed") throw new UsageError("--group needs the state failed");
  const selection = new JobSelection(run);
  await queue.requireQueue();
  let total = 0;
  let isCut = false;
  const jobs = async function* (most: number = Number.POSITIVE_INFINITY): AsyncGenerator<SeenJob> {
    for await (const job of state ? jobsOf(queue, state, selection.reading) : jobsWithIds(run, selection)) {
      isCut = total === most;
      if (isCut) return;
      total++;
      yield job;
    }
  };
  if (options.group) {
    const { groups, ungrouped, text } = await selection.showing(groupsOf(jobs(), options.json === true, "jobs"));
    if (groups.length > 0) console.log(text);
    if (ungrouped > 0) note(`Left out ${counted(ungrouped, "job")} with further causes.`);
    if (groups.length > 0 && !options.json) note(`--filter 'letter.cause = "CAUSE"' selects a group.`);
  } else if (options.json) {
    await printLines(jobs(), (job) => {
      const { jobId, state, failures, dueAt } = job;
      return { jobId, state, failures, dueAt, error: state === "failed" ? errorTextOf(job) : undefined };
    });
  } else {
    const rows = await selection.showing(Array.fromAsync(jobs(options.count ?? ROWS_MAX), jobRowOf));
    if (rows.length > 0) console.log(formatTable(columnsFor(run, rows), rows));
  }
  if (!isCut) selection.requireAllIds(state, total);
  const noun = `${options.filter === undefined ? "" : "matching "}${state ? `${state} ` : ""}job`;
  if (isCut) note(`These are the oldest ${counted(total, noun)}. --count shows more, and --json prints all.`);
  else if (total === 0 && !options.json) note(`No ${noun}s.`);
  selection.noteMissingFields(!isCut && total !== options.count);
  return 0;
}

async function* jobsWithIds({ queue }: QueueRun, selection: JobSelection): AsyncGenerator<SeenJob> {
  let left = selection.reading.count ?? Number.POSITIVE_INFINITY;
  for (const id of selection.reading.ids ?? []) {
    const job = await jobWithId(queue, id);
    if (job === undefined || !selection.matches(job)) continue;
    yield job;
    if (--left === 0) return;
  }
}

function jobRowOf(job: SeenJob): JobRow {
  const { jobId, state, failures, dueAt } = job;
  const row = rowOf(job);
  return { ...row, jobId, state, failures, dueAt, error: state === "failed" ? row.error : undefined };
}

function columnsFor({ state }: QueueRun, rows: readonly JobRow[]): Column<JobRow>[] {
  const columns: (Column<JobRow> | false)[] = [
    { title: "ID", text: ({ jobId }) => jobId },
    state === undefined && { title: "STATE", text: (row) => row.state },
    { title: "FAILURES", align: "right", text: ({ failures }) => formatCount(failures) },
    { title: state === "failed" ? "FAILED" : "DUE", text: ({ dueAt }) => timeText(dueAt) },
    rows.some(({ key }) => key !== "") && { title: "KEY", text: ({ key }) => key },
    { title: "VALUE", text: ({ value }) => value },
    rows.some(({ error }) => error !== undefined) && { title: "ERROR", text: ({ error = "" }) => error },
  ];
  return columns.filter((column) => column !== false);
}
