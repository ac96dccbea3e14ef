import { groups, type Violation, violationBy } from "../checkers/evidence.ts";
import { NEVER, type WorkerHistory } from "../worker-history.ts";
import { firstStateOf } from "./queue-features.ts";

/** A job has one id in the result of its send and in all calls, and no other job has it. A repeated send knows only its first part. */
export function* jobsKeepTheirId({ jobs }: WorkerHistory): Iterable<Violation> {
  for (const { attempts, receipt } of jobs) {
    const id = receipt?.isDuplicate === false ? receipt.jobId : attempts[0]?.told?.jobId;
    for (const one of attempts) {
      const told = one.told?.jobId;
      if (!told || told !== id) yield violationBy(one, `with the id ${told} instead of ${id}`);
      else if (receipt !== undefined && told !== receipt.jobId && told.split("-")[0] !== receipt.jobId)
        yield violationBy(one, `with the id ${told}, although its repeated send has returned ${receipt.jobId}`);
    }
  }
  const called = jobs.filter(({ attempts }) => attempts.length > 0);
  for (const same of groups(called, ({ attempts }) => attempts[0]?.told?.jobId))
    if (same.length > 1) yield { text: `the jobs ${same.map(({ id }) => id)} have one id`, jobs: same };
}

/** A job is stored once: with a delay of a minute or more in the topic of long delays, if that exists, and otherwise in the queue's. */
export function* longDelaysLeaveTheQueue({ plan, jobs, queue }: WorkerHistory): Iterable<Violation> {
  const originals = Map.groupBy(
    queue.stored.filter(({ state }) => state !== "retrying"),
    ({ job }) => job,
  );
  for (const job of jobs) {
    const states = (originals.get(job) ?? []).map(({ state }) => state).join(" and ");
    const state = firstStateOf(plan, job);
    if (job.storedMs < NEVER && states !== state)
      yield { text: `job ${job.id} is stored as ${states || "nothing"} instead of ${state}`, jobs: [job] };
  }
}
