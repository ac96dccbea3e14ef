import type { Allows } from "../../allowance-counter.ts";
import { groups, type Violation, violationBy } from "../checkers/evidence.ts";
import { type Attempt, NEVER, type WorkerHistory } from "../worker-history.ts";
import { attemptsOf, blockedWith, diedWith, freedMs, isBatch, isDisturbed } from "./queue-evidence.ts";
import { concurrencyOf } from "./queue-plan.ts";

const ALONE_FROM = 2;
const CRASHES_MAX = 4;
/** A worker is busy once it has got this number of jobs. */
const BUSY_FROM = 10;
/** The marks that a worker can write at once, and the time in ms in which it gains two more. */
const BURST = 110;
const REFILL_MS = 10_000;

/** A job runs alone after two crashes, and never again after four. A busy worker can crash uncounted, unless another has counted. */
export function* crashesAreCounted(history: WorkerHistory): Iterable<Violation> {
  for (const ofEntry of history.jobs.flatMap(({ attempts }) => groups(attempts, ({ entry }) => entry))) {
    let crashes = 0;
    for (const one of ofEntry) {
      const { worker, copy, startMs } = one;
      const isCalm = !isDisturbed(history, copy.arrivedMs, freedMs(one));
      if (isCalm && crashes >= CRASHES_MAX) yield violationBy(one, `after ${crashes} crashes`);
      const overlaps = (other: Attempt): boolean =>
        other !== one && Math.max(startMs, other.startMs) < Math.min(freedMs(one), freedMs(other));
      if (isCalm && crashes >= ALONE_FROM && attemptsOf(history, worker).some(overlaps))
        yield violationBy(one, `beside others after ${crashes} crashes`);
      const isBusy = jobsGotBy(history, one) > BUSY_FROM;
      if (freedMs(one) < worker.killedMs) crashes = 0;
      else if (isCalm && !hasClosed(history, one) && (crashes > 0 || !isBusy)) crashes++;
    }
  }
  for (const job of history.jobs) {
    if (job.crashes && job.letters.some(({ properties }) => !properties.DEAD_LETTER_MESSAGE?.includes("crash")))
      yield { text: `the dead letter of job ${job.id} does not say that it has crashed workers`, jobs: [job] };
  }
}

/** Returns how many jobs can have reached a worker at the start of an attempt. */
function jobsGotBy({ plan }: WorkerHistory, { worker, startMs }: Attempt): number {
  const copies = [...worker.copies.values()].flat().filter(({ arrivedMs }) => arrivedMs <= startMs);
  return copies.reduce((sum, copy) => sum + (isBatch(copy) ? plan.batchMessagesMax : 1), 0);
}

function hasClosed({ incidents }: WorkerHistory, { worker }: Attempt): boolean {
  return worker.drain !== undefined || incidents.some(({ what }) => what === `${worker.name} closes`);
}

/** Only the deaths of four workers make a job such a letter: no unload, no cut connection, and no kill after closing has begun. */
export function* onlyCrashesCount(history: WorkerHistory, allows: Allows): Iterable<Violation> {
  for (const job of history.jobs) {
    const letter = job.letters.find(({ properties }) => properties.DEAD_LETTER_MESSAGE?.includes("crash"));
    if (letter === undefined) continue;
    const entries = new Set([job, ...job.attempts].map(({ entry }) => entry));
    const deaths = Math.max(...[...entries].map((entry) => diedWith(history, entry, letter.atMs).length));
    if (deaths >= CRASHES_MAX) continue;
    const silentWith = (entry: string): number =>
      new Set([...diedWith(history, entry, letter.atMs), ...blockedWith(history, entry, letter.atMs)]).size;
    if (Math.max(...[...entries].map(silentWith)) < CRASHES_MAX || !allows("blockedWorkerLooksCrashed"))
      yield { text: `job ${job.id} is a dead letter after ${deaths} crashes`, jobs: [job], atMs: letter.atMs };
  }
}

/** The writes that count crashes depend on the workers and their time, and not on the number of jobs. */
export function* marksAreFew({ plan, workers, queue: { markWrites } }: WorkerHistory): Iterable<Violation> {
  let marksMax = 0;
  for (const { name, joinedMs, killedMs } of workers) {
    if (joinedMs < NEVER) marksMax += BURST + concurrencyOf(plan, name) + (2 * (killedMs - joinedMs)) / REFILL_MS;
  }
  // Another write removes each mark.
  if (markWrites > 2 * marksMax) yield { text: `${workers.length} workers make ${markWrites} writes to count crashes` };
}
