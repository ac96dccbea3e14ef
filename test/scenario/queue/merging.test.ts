import { createHash } from "node:crypto";
import { defineQueue, FinalError, MessageId, PostponeError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { DELAYED, HOUR, startHandling } from "./handling-fixture.ts";
import { MARKS, names, RETRY } from "./queue-fixture.ts";

/** A job is `<key>/<anything>`. One without a slash has no key. */
const mergeBy = (job) => /^(.*)\//.exec(job)?.[1];
const keysOf = (...workers) => workers.flatMap(({ values }) => values().map((job) => mergeBy(job) ?? job)).toSorted();

async function startMerging(options = {}, cluster = {}) {
  const queue = await startHandling({ mergeBy, ...options }, cluster);
  const gates = new Map();
  const gateOf = (job) => gates.getOrInsertComputed(job, () => Promise.withResolvers());
  return {
    ...queue,
    /** Lets a job with `slow` in its name run until `end`. */
    slowly: (job) => (job.includes("slow") ? gateOf(job).promise : undefined),
    end(job, error) {
      gateOf(job)[error ? "reject" : "resolve"](error);
      gates.delete(job);
      return queue.pass(1);
    },
    async backlog() {
      const all = await Promise.all(["jobs", DELAYED, RETRY].map((topic) => queue.t.admin.topics.stats(topic)));
      return all.reduce((sum, { subscriptions }) => sum + subscriptions.workers.msgBacklog, 0);
    },
  };
}

describe("jobs with one merge key", () => {
  it("make one call in three workers, and leave no record and no key", async () => {
    const { handle, send, pass, sleep, backlog, marks, read } = await startMerging();
    const workers = [];
    await send(...names("ada@example.com/", 20), ...names("bob/", 7), "plain", "plain", "/empty", "/empty");
    await Promise.all(
      [1, 2, 5].map(async (concurrency) => workers.push(await handle(() => sleep(500), { concurrency }))),
    );
    await pass(5000);
    expect(keysOf(...workers)).toEqual(["", "", "ada@example.com", "bob", "plain", "plain"]);
    expect([await backlog(), await marks()]).toEqual([0, []]);
    const stored = JSON.stringify(
      (await read(MARKS)).map((one) => [one.key, one.properties, String(Buffer.from(one.data))]),
    );
    expect(stored).toContain(createHash("sha256").update("ada@example.com").digest("base64url"));
    expect(stored).not.toContain("example");
  });

  it("wait without a slot behind a call in another worker, and make one more call", async () => {
    const { handle, send, slowly, end, backlog } = await startMerging();
    const first = await handle(slowly);
    await send("a/slow");
    const second = await handle(slowly);
    await send(...names("a/", 5), "b/1");
    expect([first.values(), second.values()]).toEqual([["a/slow"], ["b/1"]]);
    await end("a/slow");
    expect([keysOf(first, second), await backlog()]).toEqual([["a", "a", "b"], 0]);
  });

  it.each([
    ["fails", () => Promise.reject(new Error("no"))],
    ["fails for good", () => Promise.reject(new FinalError("never"))],
    ["is postponed", () => Promise.reject(new PostponeError("later", { retryAfterMs: HOUR }))],
    ["asks for a retry itself", (message, worker) => worker.reconsumeLater(message, { delayMs: HOUR })],
    ["rejects its job itself", (message, worker) => worker.negativeAcknowledge(message)],
    ["is dropped by onError", () => Promise.reject(new Error("drop"))],
    ["exceeds its time", () => new Promise(() => undefined)],
  ])("do not merge into a call that %s", async (_, first) => {
    const { handle, send, pass } = await startMerging({ retryDelayMs: HOUR, handlerTimeoutMs: 2000 });
    await send(...names("a/", 4));
    const onError = ({ message }) => (message === "drop" ? "acknowledge" : undefined);
    const { values } = await handle((job, _context, ...rest) => job === "a/0" && first(...rest), {
      concurrency: 3,
      onError,
    });
    await pass(30_000);
    expect([values().length, new Set(values()).size]).toEqual([2, 2]);
  });

  it("merge across the three topics", async () => {
    const { t, jobs, handle, send, pass, backlog } = await startMerging({ retryDelayMs: HOUR });
    const first = await handle(() => Promise.reject(new Error("no")));
    await send("a/failed");
    await first.client.close({ drain: true });
    await t.client.send(jobs, "a/delayed", { deliverAfterMs: 60_000 });
    await pass(70_000);
    await send("a/new");
    const { values } = await handle();
    await pass(HOUR);
    expect([values().length, await backlog()]).toEqual([1, 0]);
  });

  it("do not merge into a call from before their transaction's commit", async () => {
    const { t, jobs, handle, send, slowly, end, pass } = await startMerging(
      {},
      { settings: { transactionCoordinatorEnabled: true } },
    );
    const transaction = await t.client.newTransaction();
    await send("a/slow");
    await t.client.send(jobs, "a/committed", { transaction });
    const { values } = await handle(slowly, { concurrency: 2 });
    await transaction.commit();
    await end("a/slow");
    await pass(1000);
    expect(values()).toEqual(["a/slow", "a/committed"]);
  });

  it("do not merge if they were stored during the call, even if their sender's clock is behind", async () => {
    const { t, jobs, handle, send, slowly, end, pass, newClient } = await startMerging();
    const { runtime } = t.clientOptions;
    const clock = Object.create(runtime.clock, { now: { value: () => runtime.clock.now() - HOUR } });
    for (const name of ["monotonicMs", "setTimer", "setTicker", "soon"])
      clock[name] = runtime.clock[name].bind(runtime.clock);
    const { values } = await handle(slowly, { concurrency: 2 });
    await send("a/slow");
    await newClient({ runtime: { ...runtime, clock, forClient: undefined } }).send(jobs, "a/late");
    await pass();
    await end("a/slow");
    expect(values()).toEqual(["a/slow", "a/late"]);
  });

  it("merge from a batch of another client, without its window", async () => {
    const { t, jobs, handle, pass, backlog } = await startMerging({ mergeWindowMs: 10_000 });
    const producer = await t.client.createProducer({ topic: "jobs", schema: jobs.schema });
    const [{ batchSize }] = await Promise.all(["a/1", "b/1", "a/2", "b/2", "a/3"].map((job) => producer.send(job)));
    const worker = await handle(undefined, { concurrency: 3 });
    await pass(1);
    expect([batchSize, keysOf(worker), await backlog()]).toEqual([5, ["a", "b"], 0]);
  });

  it("leave with their batch if a worker returns the rest of it", async () => {
    const { t, jobs, handle, send, slowly, end, pass } = await startMerging();
    const first = await handle(slowly, { concurrency: 2 });
    await send("a/slow");
    const lost = t.cluster.faults.commands.delay("SEND_RECEIPT", 500, { topic: MARKS });
    const producer = await t.client.createProducer({ topic: "jobs", schema: jobs.schema });
    await Promise.all(["a/2", "b/1"].map((job) => producer.send(job)));
    await pass(1);
    first.worker.pause();
    await pass(1);
    lost[Symbol.dispose]();
    const second = await handle(() => new Promise(() => undefined), { concurrency: 2 });
    await pass(2000);
    first.worker.resume();
    await end("a/slow");
    await pass(2000);
    expect([first.values(), second.values().toSorted()]).toEqual([["a/slow"], ["a/2", "b/1"]]);
  });

  it.each([
    ["an unload", ({ admin }) => admin.topics.unload("jobs")],
    ["an unload of another of its topics", ({ admin }) => admin.topics.unload(RETRY)],
  ])("get a further call after %s during the first", async (_, disturb) => {
    const { t, handle, send, slowly, end, pass, backlog } = await startMerging();
    await send("a/slow", "a/2");
    const { values } = await handle(slowly, { concurrency: 2 });
    await disturb(t);
    await pass(2000);
    await end("a/slow");
    await pass(11_000);
    expect([values(), await backlog()]).toEqual([["a/slow", "a/2"], 0]);
  });

  it("run again after a replay", async () => {
    const retention = { retentionTimeInMinutes: 60, retentionSizeInMB: 10 };
    const { t, handle, send, pass } = await startMerging({ setup: { policies: { retention } } });
    await send("a/1", "a/2", "b/1");
    const worker = await handle();
    await pass(1000);
    await t.admin.subscriptions.resetCursor("jobs", "workers", MessageId.earliest);
    await pass(5000);
    expect(keysOf(worker)).toEqual(["a", "a", "b", "b"]);
  });

  it("wait for the call of a silent worker for its time limit, and its bid is then removed", async () => {
    const { t, handle, send, record, pass, marks } = await startMerging();
    const key = createHash("sha256").update("a").digest("base64url");
    await record("merge:1:1:-1", `${key} ${t.runtime.clock.now() + 365 * 24 * HOUR} 30000`);
    const { values } = await handle();
    await send("a/1", "b/1");
    await pass(29_000);
    expect(values()).toEqual(["b/1"]);
    await pass(12_000);
    expect([values(), await marks()]).toEqual([["b/1", "a/1"], []]);
  });

  it.each([
    [undefined, 60_000],
    [120_000, 120_000],
  ])("go to another worker only once a call with the limit %s has had %d ms", async (handlerTimeoutMs, turnMs) => {
    const { handle, send, slowly, end, pass, backlog } = await startMerging({ handlerTimeoutMs, retryDelayMs: HOUR });
    const first = await handle(slowly, { concurrency: 2 });
    await send("a/slow");
    await send("a/2", "a/3");
    const second = await handle();
    await pass(turnMs - 1000);
    expect(second.values()).toEqual([]);
    await pass(40_000);
    expect([keysOf(first, second), await backlog()]).toEqual([["a", "a"], 1]);
    await end("a/slow");
  });

  it("start after two seconds without an answer to their bids, and later ones do not wait", async () => {
    const { t, handle, send, pass } = await startMerging();
    const worker = await handle();
    using _lost = t.cluster.faults.commands.drop("SEND", { topic: MARKS });
    await send("a/1");
    await pass(1900);
    expect(worker.values()).toEqual([]);
    await pass(1200);
    await send(...names("b/", 3), "c/1");
    await pass(2100);
    expect(keysOf(worker)).toEqual(["a", "b", "c"]);
    await Promise.all([worker.client.close(), pass(60_000)]);
  });

  it("do not merge into a call that began before its worker knew the ends of the topics", async () => {
    const { t, handle, send, slowly, end, pass } = await startMerging();
    const { values } = await handle(slowly, { concurrency: 2 });
    t.cluster.faults.commands.delay("GET_LAST_MESSAGE_ID", 5000, { topic: "jobs", count: 1 });
    await send("a/slow");
    await pass(3000);
    await send("a/missed");
    await pass(3000);
    await end("a/slow");
    await pass(3000);
    expect(values()).toEqual(["a/slow", "a/missed"]);
  });

  it("go to another worker at a drain, which leaves no bid", async () => {
    const { handle, send, slowly, end, marks, backlog } = await startMerging();
    const first = await handle(slowly, { concurrency: 2 });
    await send("a/slow");
    await send("a/2", "a/3");
    const closed = first.client.close({ drain: true });
    const second = await handle();
    await end("a/slow");
    expect([(await closed).drained, keysOf(second), await marks(), await backlog()]).toEqual([true, ["a"], [], 0]);
  });

  it.each([
    ["throws", () => JSON.parse("")],
    ["returns a number", () => 7],
    ["returns a promise", async () => "a"],
    ["returns half of a character", (job) => (job === "a" ? "\ud800" : "\ud801")],
  ])("each get a call, with one warning, if mergeBy %s", async (_, own) => {
    const { handle, send, logs } = await startMerging({ mergeBy: own });
    await send("a", "b");
    const { values } = await handle();
    expect([values(), logs]).toEqual([["a", "b"], [expect.stringContaining("a job runs without merging")]]);
  });
});

describe("mergeWindowMs", () => {
  it.each([10_000, 120_000])("of %d makes one call of a burst, and another of a later job", async (mergeWindowMs) => {
    const { t, jobs, handle, pass } = await startMerging({ mergeWindowMs });
    const { calls } = await handle();
    const producer = await t.client.createProducer({ topic: jobs });
    const { topic } = await t.client.send(jobs, "a/1");
    await pass(mergeWindowMs - 1000);
    await producer.send("a/2");
    await pass(3000);
    await producer.send("a/3");
    await pass(2 * mergeWindowMs);
    const times = calls.map(({ value, atMs }) => [value, Math.floor((atMs - mergeWindowMs) / 2000) * 2000]);
    expect(times).toEqual([
      ["a/1", 0],
      ["a/3", mergeWindowMs + 2000],
    ]);
    expect(topic.endsWith(DELAYED)).toBe(mergeWindowMs >= 60_000);
  });

  it("leaves a job with its own delay alone, which merges only into a call within the window", async () => {
    const { t, jobs, handle, pass } = await startMerging({ mergeWindowMs: 10_000 });
    const delays = { "a/now": 0, "a/near": 10_000, "a/far": 11_000, "a/tomorrow": 24 * HOUR };
    for (const [job, deliverAfterMs] of Object.entries(delays)) await t.client.send(jobs, job, { deliverAfterMs });
    const { values } = await handle();
    expect(values()).toEqual(["a/now"]);
    await pass(20_000);
    await pass(24 * HOUR);
    expect(values()).toEqual(["a/now", "a/far", "a/tomorrow"]);
  });

  it.each([
    [{ mergeWindowMs: 1000 }, "mergeWindowMs needs mergeBy"],
    [{ mergeBy: "pageId" }, "mergeBy must be a function"],
    [{ mergeBy, mergeWindowMs: "10s" }, "mergeWindowMs must be"],
    [{ mergeBy, mergeWindowMs: -1 }, "mergeWindowMs must be"],
    [{ mergeBy, mergeWindowMs: 60_000, setup: { policies: { messageTTL: 60 } } }, "would expire before its call"],
  ])("is rejected in %o", (options, text) => {
    expect(() => defineQueue("jobs", options)).toThrow(text);
  });
});
