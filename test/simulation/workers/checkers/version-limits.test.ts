import { createSeededRandom } from "@pulsewire/runtime";
import { expect, test } from "vitest";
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
import { drainStartsNothing, successIsFinal } from "./drain-checkers.ts";
import type { Checker } from "./evidence.ts";
import { keysStartInOrder } from "./ownership-checkers.ts";
import { deadLettersAreDeserved } from "./retry-checkers.ts";

/** Builds the history of two workers on Pulsar 2.10. */
class Story {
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
      const worker = { name, way: "run", copies: new Map(), calls: [], stoppedMs: NEVER };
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

const BATCH_AND_SINGLE = [
  ["a", "1:0"],
  ["b", "1:0"],
  ["c", "1:1"],
] as const;

test("excuses a repeat only for the messages of an unfinished batch", () => {
  const story = new Story({ type: "Exclusive" }, BATCH_AND_SINGLE);
  for (const atMs of [0, 5_000]) {
    for (const entry of ["1:0", "1:1"]) story.deliver(0, entry, atMs);
    for (const id of [0, 1, 2]) story.handle(0, id, atMs, id === 1 ? "throw" : "success");
  }
  expect(story.judge(successIsFinal)).toEqual({ reported: [2], excused: { repeatedBatch: 1 } });
});

test("reports the repeat of a batch that a worker has finished", () => {
  const story = new Story({ type: "Exclusive" }, BATCH_AND_SINGLE);
  for (const atMs of [0, 5_000]) {
    story.deliver(0, "1:0", atMs);
    for (const id of [0, 1]) story.handle(0, id, atMs);
  }
  expect(story.judge(successIsFinal)).toEqual({ reported: [0, 1], excused: {} });
});

test("excuses one missing attempt for each worker that has left with the message", () => {
  const story = new Story({ type: "Shared", maxRedeliverCount: 1 }, BATCH_AND_SINGLE);
  story.deliver(0, "1:0", 0);
  story.worker(0).stoppedMs = 100;
  for (const entry of ["1:0", "1:1"]) story.deliver(1, entry, 200);
  for (const id of [0, 2]) story.handle(1, id, 200, "throw");
  for (const { letters } of story.history.jobs) letters.push({ atMs: 300, encrypted: false, properties: {} });
  expect(story.judge(deadLettersAreDeserved)).toEqual({ reported: [1, 2], excused: { leavingCounts: 1 } });
});

test("lets a message of classic Key_Shared overtake only one that another worker holds", () => {
  const story = new Story({ type: "Key_Shared", ordered: true, maxRedeliverCount: undefined }, [
    ["a", "1:0"],
    ["a", "1:1"],
    ["b", "1:2"],
    ["b", "1:3"],
  ]);
  story.deliver(0, "1:0", 0);
  for (const entry of ["1:1", "1:2", "1:3"]) story.deliver(1, entry, 100);
  for (const id of [1, 3]) story.handle(1, id, 100);
  expect(story.judge(keysStartInOrder)).toEqual({ reported: [3], excused: { classicKeyOvertakes: 1 } });
});

test("lets a drain start only what a begun batch needs", () => {
  const story = new Story({ type: "Key_Shared", ordered: true }, BATCH_AND_SINGLE);
  for (const entry of ["1:0", "1:1"]) story.deliver(0, entry, 0);
  story.handle(0, 0, 0);
  story.worker(0).drain = { fromMs: 100, untilMs: 300, wasConnected: true, drained: true };
  for (const id of [1, 2]) story.handle(0, id, 200);
  expect(story.judge(drainStartsNothing)).toEqual({ reported: [2], excused: { drainFinishesBatch: 1 } });
});
