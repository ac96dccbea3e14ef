import { counted, formatCount } from "@pulsewire/runtime/units";
import {
  type Plan,
  pauseEffect,
  planClear,
  planRemoval,
  planRemovalOf,
  planRetry,
  storePause,
} from "@pulsewire/workbench/queues/changes";
import { type JobState, jobsOf, type SeenJob } from "@pulsewire/workbench/queues/jobs";
import { pauseDoubtOf, surveyOf } from "@pulsewire/workbench/queues/queue";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { requireKnownFields } from "../dead-letters/selection.ts";
import { printable } from "../printable.ts";
import { confirm } from "../terminal/confirm.ts";
import { INTERRUPTED, Interruption } from "../terminal/interruption.ts";
import { formatJson } from "../terminal/json.ts";
import { Progress } from "../terminal/progress.ts";
import { JobSelection } from "./job-selection.ts";
import { commandFor, note, type QueueRun } from "./queue-run.ts";

/** Gives the selected failed jobs fresh attempts. Returns the exit code. */
export async function retry(run: QueueRun): Promise<number> {
  const selection = new JobSelection(run);
  const plan = await selection.showing(planRetry(run.queue, selection.reading));
  await checkSelection(run, selection, "failed", plan);
  const code = await carryOut(run, plan, "retried");
  if (code !== 0 || plan.sealed === 0) return code;
  note(`${counted(plan.sealed, "encrypted job")} cannot be retried here. Use a QueueAdmin whose queue has the keys.`);
  return 1;
}

/** Removes the selected jobs of a state, or those with some ids in any state. Returns the exit code. */
export async function remove(run: QueueRun): Promise<number> {
  const { queue, state, options } = run;
  const selection = new JobSelection(run);
  const { ids } = selection.reading;
  const isNarrowed = options.filter !== undefined || options.count !== undefined;
  if (ids === undefined && !isNarrowed) {
    throw new UsageError(
      `Select jobs with --id, --filter or --count. ${commandFor(run, "clear", state ?? "STATE")} removes all`,
    );
  }
  if (ids !== undefined && !isNarrowed) {
    const plan = await selection.showing(planRemovalOf(queue, ids));
    for (const job of plan.found) if (job !== undefined && job.state === (state ?? job.state)) selection.matches(job);
    selection.requireAllIds(state, plan.jobs);
    return carryOut(run, plan, "removed");
  }
  if (state === undefined)
    throw new UsageError("--filter and --count need the state waiting, delayed, retrying or failed");
  const plan = await selection.showing(planRemoval(queue, state, selection.reading));
  await checkSelection(run, selection, state, plan);
  return carryOut(run, plan, "removed");
}

/** Removes all jobs of a state. Returns the exit code. */
export async function clear(run: QueueRun): Promise<number> {
  return carryOut(run, await planClear(run.queue, run.state as JobState), "removed");
}

/** Pauses a queue, or ends its pause. Returns the exit code. */
export async function changePause(run: QueueRun, isPaused: boolean): Promise<number> {
  const { queue, options } = run;
  await storePause(queue, isPaused);
  const text = `${isPaused ? "Paused" : "Resumed"}. ${pauseEffect(queue, isPaused)}`;
  console.log(options.json ? formatJson({ queue: queue.topic.name, isPaused }, 0) : printable(text));
  // The pause must not depend on the queue's other topics.
  const doubt = isPaused ? await surveyOf(queue).then(pauseDoubtOf, () => undefined) : undefined;
  if (doubt !== undefined) note(doubt);
  if (isPaused && !options.json) note(`${commandFor(run, "resume")} ends the pause.`);
  return 0;
}

/** Rejects with a `UsageError` for an id that no job has, and for a filter that selects jobs by mistake. */
async function checkSelection(run: QueueRun, selection: JobSelection, state: JobState, plan: Plan): Promise<void> {
  const { filter, reading } = selection;
  selection.requireAllIds(state, plan.jobs + plan.sealed);
  if (plan.jobs > 0 || filter.mismatch()) {
    const read = (count?: number): AsyncIterable<SeenJob> => jobsOf(run.queue, state, { ...reading, count });
    await selection.showing(requireKnownFields({ filter, count: reading.count, noun: "job", read }));
  }
  selection.noteMissingFields(reading.count === undefined);
}

/** Asks, and then changes the counted jobs. Returns the exit code. */
async function carryOut({ options, clock }: QueueRun, plan: Plan, verb: "retried" | "removed"): Promise<number> {
  if (plan.jobs > 0) {
    await confirm(plan.effect, options);
    if (options.yes) note(plan.effect);
  }
  let done = 0;
  const expected = `${plan.isBound && plan.jobs > 0 ? "up to " : ""}${counted(plan.jobs, "job")}`;
  const summary = (): string => `${verb === "retried" ? "Retried" : "Removed"} ${formatCount(done)} of ${expected}.`;
  const stop = new AbortController();
  using interruption = new Interruption(clock);
  interruption.watch({
    stop: () => stop.abort(),
    awaited: () => "the broker to confirm the last jobs",
    unfinished: () => `${summary()} More jobs may have been ${verb}.`,
  });
  try {
    using _ = new Progress(clock, summary);
    const onDone = (jobs: number): void => {
      done += jobs;
    };
    if (plan.jobs > 0) await plan.carryOut({ signal: stop.signal, onDone });
  } finally {
    const left = Math.max(0, plan.jobs + plan.sealed - done);
    console.log(options.json ? JSON.stringify({ [verb]: done, left }) : summary());
  }
  if (done >= plan.jobs) return 0;
  if (stop.signal.aborted) {
    note("Interrupted. Run the command again for the other jobs.");
    return INTERRUPTED;
  }
  if (!plan.isBound) note("The other jobs have left their state meanwhile.");
  return 0;
}
