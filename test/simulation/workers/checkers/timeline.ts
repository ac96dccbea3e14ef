import { formatTimeline, type Line, timeOf } from "../../timeline-lines.ts";
import { type Attempt, type Job, NEVER, type WorkerHistory } from "../worker-history.ts";
import { failedMs } from "./probe-answers.ts";

/** Returns the arrivals, attempts and dead letters of some jobs, and the incidents between them. */
export function timelineOf(history: WorkerHistory, jobs: readonly Job[], untilMs: number = NEVER): string[] {
  const fromMs = jobs.length === 0 ? 0 : Math.min(...jobs.map(({ sentMs }) => sentMs));
  const incidents = history.incidents
    .filter((incident) => incident.untilMs >= fromMs)
    .map(
      (one): Line => [one.fromMs, `* ${one.what}${one.untilMs > one.fromMs ? `, until ${timeOf(one.untilMs)}` : ""}`],
    );
  return formatTimeline(
    [...incidents, ...arrivalsOf(history, jobs), ...jobs.flatMap(linesOf), ...probesAfter(jobs)],
    untilMs,
  );
}

/** Returns the first probe after each failed call. */
function* probesAfter(jobs: readonly Job[]): Iterable<Line> {
  for (const call of jobs.flatMap(({ calls }) => calls).filter(({ hasThrown }) => hasThrown)) {
    const probe = call.worker.probes.find(({ startMs }) => startMs >= failedMs(call));
    if (probe) yield [probe.startMs, `${call.worker.name} probes: ${probe.answer}, ends ${timeOf(probe.endMs)}`];
  }
}

function* arrivalsOf({ workers }: WorkerHistory, jobs: readonly Job[]): Iterable<Line> {
  for (const entry of new Set(jobs.flatMap((job) => [job, ...job.attempts]).map((one) => one.entry))) {
    for (const { name, copies } of workers) {
      for (const { arrivedMs, redeliveryCount, returnedMs } of copies.get(entry) ?? []) {
        yield [arrivedMs, `${name} gets ${entry} with redelivery count ${redeliveryCount}`];
        if (returnedMs !== undefined) yield [returnedMs, `${name} returns ${entry}`];
      }
    }
  }
}

function linesOf({
  id,
  key,
  mergeKey = key,
  entry,
  failures,
  commits,
  blocks,
  sentMs,
  attempts,
  calls,
  letters,
}: Job): Line[] {
  return [
    [
      sentMs,
      `job ${id} of ${mergeKey} is sent as ${entry}; planned failures: ${failures}${commits ? ", commits" : ""}${blocks ? ", blocks" : ""}`,
    ],
    ...attempts.map((attempt): Line => [attempt.startMs, textOf(attempt)]),
    ...calls
      .filter(({ fate }) => fate !== "works")
      .map(
        ({ worker, jobs, fate, startMs, endMs }): Line => [
          startMs,
          `${worker.name} (${worker.way}) has job ${id} in a call of ${jobs.length}: ${fate}, ends ${timeOf(endMs)}`,
        ],
      ),
    ...letters.map(({ atMs }): Line => [atMs, `job ${id} is a dead letter`]),
  ];
}

function textOf({ worker, job, retries, outcome, putOff, endMs }: Attempt): string {
  const source = retries > 0 ? ` from retry letter ${retries}` : "";
  const how = putOff ? ` by ${putOff.error} for ${putOff.retryAfterMs} ms` : "";
  return `${worker.name} (${worker.way}) starts job ${job.id}${source}: ${outcome}${how}, ends ${timeOf(endMs)}`;
}
