import { createSeededRandom } from "@pulsewire/runtime";
import { AllowanceCounter, type AllowanceCounts } from "../../allowance-counter.ts";
import {
  type Attempt,
  createHistory,
  type Job,
  NEVER,
  type WorkerHistory,
  type WorkerRecord,
} from "../worker-history.ts";
import { drawWorkerPlan, type WorkerPlan } from "../worker-plan.ts";
import type { Checker } from "./evidence.ts";

/** Builds the history of two workers on Pulsar 2.10, for the tests of the checkers. */
export class Story {
  readonly history: WorkerHistory;

  /** @param jobs The key and the entry of each job. */
  constructor(given: Partial<WorkerPlan>, jobs: readonly (readonly [key: string, entry: string])[]) {
    const { trouble: _, ...drawn } = drawWorkerPlan(createSeededRandom(1));
    const plain = { kinds: ["throw"], commits: false, transactional: false, ackTimeoutMs: undefined } as const;
    const plan: WorkerPlan = {
      ...drawn,
      ...plain,
      pulsarVersion: "2.10",
      packing: "batches",
      ordered: false,
      ...given,
    };
    const planned = jobs.map(([key], id) => ({
      id,
      key,
      failures: 0,
      kinds: [],
      commits: false,
      isFinal: false,
      workMs: 0,
    }));
    this.history = createHistory(plan, planned);
    for (const [id, [, entry]] of jobs.entries()) Object.assign(this.job(id), { entry, sentMs: 0, storedMs: 0 });
    for (const name of ["w0", "w1"]) {
      const worker = { name, way: "run", copies: new Map(), transactions: new Map(), calls: [], stoppedMs: NEVER };
      this.history.workers.push(worker as unknown as WorkerRecord);
    }
  }

  job(id: number): Job {
    return this.history.jobs[id] as Job;
  }

  worker(index: number): WorkerRecord {
    return this.history.workers[index] as WorkerRecord;
  }

  deliver(index: number, entry: string, arrivedMs: number): void {
    const { copies } = this.worker(index);
    const copy = { arrivedMs, redeliveryCount: 0, attachment: { lostMs: NEVER, rewindsMs: [] } };
    copies.set(entry, [...(copies.get(entry) ?? []), copy]);
  }

  handle(index: number, id: number, startMs: number, outcome: Attempt["outcome"] = "success"): void {
    const worker = this.worker(index);
    const job = this.job(id);
    const { entry } = job;
    const copy = worker.copies.get(entry)?.at(-1) as Attempt["copy"];
    const times = { startMs, endMs: startMs, writtenMs: outcome === "success" ? startMs : NEVER };
    const call = {
      worker,
      jobs: [job],
      entries: [entry],
      fate: "works" as const,
      expiresMs: NEVER,
      hasThrown: false,
      probesBeforeEnd: 0,
      ...times,
    };
    const attempt = {
      call,
      job,
      worker,
      entry,
      copy,
      outcome,
      retries: 0,
      startedInDrain: worker.drain !== undefined,
      ...times,
    };
    for (const { attempts } of [job, this.history]) attempts.push(attempt);
    for (const { calls } of [job, worker]) calls.push(call);
  }

  /** Returns the last job of each reported violation, and what the allowances have excused. */
  judge(checker: Checker): { reported: unknown[]; excused: AllowanceCounts } {
    const counter = new AllowanceCounter();
    const violations = counter.judge((allows) => checker(this.history, allows));
    return { reported: violations.map(({ jobs }) => jobs?.at(-1)?.id), excused: counter.counts };
  }
}
