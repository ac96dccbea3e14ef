import type { Mutation } from "./mutation.ts";

const SLOTS = "consuming/engine/queue/slots.ts";
const GUARD = "consuming/engine/queue/crash-guard.ts";

function defect(name: string, breaks: string, [file, from, to]: readonly [string, string, string]): Mutation {
  const edits = [{ file: `packages/client/src/${file}`, from, to }];
  return { name: `queues: ${name}`, breaks, of: "queues", seedsMax: 300, edits };
}

/** Known ways to break the promises of a queue. */
export const QUEUE_MUTATIONS: readonly Mutation[] = [
  defect("keep jobs without a slot", "a job waits in a busy worker", [
    SLOTS,
    "if (this.queue.length <= room) return;",
    "if (room >= 0) return;",
  ]),
  defect("prefer a topic forever", "a free slot waits for a topic whose job another worker has taken", [
    SLOTS,
    "const PREFERENCE_MS = 100;",
    "const PREFERENCE_MS = 10_000;",
  ]),
  defect("fetch ahead", "a busy worker fetches and returns the same job again and again", [
    SLOTS,
    "this.#prefer(source.partition);",
    "source.partition.permits.demand(1);",
  ]),
  defect("prefer no topic", "one topic wins every race for a slot", [SLOTS, "this.#prefer(source.partition);", ""]),
  defect("count returns", "a job that returns to the broker loses an attempt", [
    "consuming/engine/loans/loans.ts",
    " && !this.partition.options.isQueue) loan.failures",
    ") loan.failures",
  ]),
  defect("trust the broker's delay", "a delayed job starts a second early", [
    "queue/open-worker.ts",
    "awaitsDelays: true",
    "awaitsDelays: false",
  ]),
  defect("run suspects beside others", "a job that has crashed two workers takes further jobs along", [
    GUARD,
    "const ALONE_FROM = 2;",
    "const ALONE_FROM = 4;",
  ]),
  defect("allow a fifth crash", "a job crashes one worker too many", [
    GUARD,
    "crashes >= CRASHES_MAX",
    "crashes > CRASHES_MAX",
  ]),
  defect("give up after three crashes", "a job becomes a dead letter too early", [
    GUARD,
    "const CRASHES_MAX = 4;",
    "const CRASHES_MAX = 3;",
  ]),
  defect("keep marks in a drain", "a kill during a drain counts as a crash", [SLOTS, "this.guard.onClosing();", ""]),
  defect("mark every call", "the count of crashes costs two writes for each job", [
    GUARD,
    "crashes === 0 && !tokens",
    "crashes < 0 && !tokens",
  ]),
  defect("start a running job", "a worker starts the retry letter of a job that it is still running", [
    SLOTS,
    "this.#running.add(job);",
    "",
  ]),
  defect("report long calls", "a call within its time limit causes a warning", [
    "consuming/engine/calls/slow-calls.ts",
    "first.allowedMs + CHECK_MS",
    "0",
  ]),
  defect("limit a drain as usual", "a drain cuts a long job off after 30 seconds", [
    "consuming/engine/queue/job-handlers.ts",
    "this.#slots.limitMs > 0 && this.running > 0",
    "false",
  ]),
];
