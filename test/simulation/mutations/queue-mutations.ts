import type { Mutation } from "./mutation.ts";

const SLOTS = "consuming/engine/queue/slots.ts";
const GUARD = "consuming/engine/queue/crash-guard.ts";
const POSTPONING = "consuming/engine/queue/postponing.ts";
const REMOVING = "admin/queues/removing.ts";
const SCHEDULE = "queue/schedules/running-schedule.ts";
const TICKS = "queue/schedules/tick-writer.ts";
const MERGING = "queue/merging/merging.ts";
const COVERS = "queue/merging/covers.ts";

function defect(
  name: string,
  breaks: string,
  ...changes: (readonly [file: string, from: string, to: string])[]
): Mutation {
  const edits = changes.map(([file, from, to]) => ({ file: `packages/client/src/${file}`, from, to }));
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
  defect("shorten a postponement", "a job that is put off returns before its time", [
    POSTPONING,
    "ownDelayMs(before, waitOf(request),",
    "ownDelayMs(before, waitOf(request) && 1,",
  ]),
  defect("count a postponement", "a job that is put off loses an attempt", [
    "consuming/engine/queue/job-states.ts",
    'this.loans.endAttempt(loan, "returned");',
    'this.loans.endAttempt(loan, "returned"); loan.failures++;',
  ]),
  defect("pause for a job that was put off", "one job stops its worker again and again", [
    "consuming/engine/outages/outage-gate.ts",
    "statesOf(message).jobs?.wasPostponed(loan, message) ?? ",
    "",
  ]),
  defect("choose the topic before the window", "a long delay stays in the queue's topic", [
    "producing/queue-topics.ts",
    "!this.#hasLongDelay(message)",
    "!this.#hasLongDelay(given)",
  ]),
  defect("rename a retried job", "a job has another id in its second attempt", [
    "queue/open-worker.ts",
    "properties[LETTER.jobId] = jobIdOf(message);",
    "",
  ]),
  defect("miss a pause", "a running worker goes on in a paused queue", [
    "queue/queue-pause.ts",
    "key === PAUSE_KEY && update()",
    "key === PAUSE_KEY && !records.isPaused && update()",
  ]),
  defect("start before the pause is known", "a new worker starts jobs of a paused queue", [
    "queue/queue-pause.ts",
    "worker.hold(records.isPaused !== false);",
    "worker.hold(records.isPaused === true && records.isAvailable && worker.isStarting);",
  ]),
  defect("remove no delayed job", "a removed job starts", [
    REMOVING,
    'of ["waiting", "delayed"] as const',
    'of ["waiting"] as const',
  ]),
  defect("clear no retries", "a cleared job starts", [
    REMOVING,
    "else if (await queue.subscriptionIn(state))",
    'else if (state === "delayed" && (await queue.subscriptionIn(state)))',
  ]),
  defect("clear reminders", "clearing the waiting jobs removes long delays", [
    REMOVING,
    "{ ...choice, isWanted }",
    "choice",
  ]),
  defect("remove all retries", "removing one job takes others along", [
    REMOVING,
    "isFound ||= removed.length > 0;",
    "isFound ||= removed.length > 0; if (isFound) await queue.admin.subscriptions.skipAll(queue.topics.retrying, QUEUE_SUBSCRIPTION);",
  ]),
  defect("count delayed jobs twice", "the states add up to more than the jobs", [
    "admin/queues/counts.ts",
    "const waiting = unheldIn(own);",
    "const waiting = unheldIn(own) + unheldIn(delayed);",
  ]),
  defect(
    "forget the latest tick",
    "a tick gets several jobs",
    [TICKS, "sequenceId: time, ", ""],
    [
      "queue/schedules/schedule-memory.ts",
      "if (this.#record !== undefined) this.onStored(this.#record.tick, this.#record.sentAt);",
      "",
    ],
  ),
  defect("skip overdue ticks", "the spans of a schedule have a gap", [
    TICKS,
    "previousTime: memory.latest.tick || undefined",
    "previousTime: memory.latest.tick ? time - (this.#rule.next(time) - time) : undefined",
  ]),
  defect("wait for another worker's tick", "a schedule stops with the worker that has stored its latest job", [
    SCHEDULE,
    "const YIELD_MS = 200;",
    "const YIELD_MS = 20_000;",
  ]),
  defect("tick behind a backlog", "ticks pile up behind slow jobs", [
    SCHEDULE,
    "this.#worker.hasReached(this.#memory.latest.sentAt) &&",
    "",
  ]),
  defect("tick behind a postponed job", "ticks pile up behind a job that is put off", [
    "queue/schedules/postponed-job.ts",
    "return this.#record?.until ?? 0;",
    "return 0;",
  ]),
  defect("let a failed call cover", "duplicates are dropped although no call has succeeded", [
    MERGING,
    'how === "succeeded" ? own?.cover : undefined',
    "own?.cover",
  ]),
  defect("cover later jobs", "a job is dropped for a call that began before it was stored", [
    COVERS,
    "return wasStored && (",
    "return (",
  ]),
  defect("cover jobs that are not due", "a delayed job merges into a call before its window", [
    COVERS,
    "(metadata.deliverAtTime ?? 0) - this.#windowMs <= time",
    "true",
  ]),
  defect("merge ticks", "the job of a schedule is dropped", [
    MERGING,
    "if (SCHEDULE_PROPERTY in message.properties) return undefined;",
    "",
  ]),
  defect("keep expired bids", "the bids of crashed workers stay for ever", [
    MERGING,
    "if (own === undefined) this.#withdraw(record);",
    "if (own === undefined) continue;",
  ]),
];
