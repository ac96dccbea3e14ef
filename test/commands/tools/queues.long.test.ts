import { defineQueue, defineTopic, jsonSchema } from "@pulsewire/client";
import { PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import { planClear, planRemoval, planRetry } from "@pulsewire/workbench/queues/changes";
import { listJobs } from "@pulsewire/workbench/queues/jobs";
import { openQueue, pauseOf, QueueWatch, troublesOf } from "@pulsewire/workbench/queues/queue";
import { queuesAmong } from "@pulsewire/workbench/topics/queues";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { encryptingWith } from "../../scenario/consuming/key-pairs.ts";
import { HOUR, reports, soon, startQueues } from "./queues-fixture.ts";

const accessOf = (t, { name } = reports, admin = t.admin) =>
  openQueue({ admin, client: async () => t.client }, { name }, t.client.runtime.clock);

describe("explain", () => {
  it("says that all slots are busy, also with jobs from the topic of long delays, or that the queue is paused", async () => {
    const { t, cli, send, work, calls, queue } = await startQueues({ clock: "virtual" });
    const explain = async (topic = "reports") => JSON.parse((await cli("explain", topic, "workers", "--json"))[1]);
    await work(2);
    await send(["long a"], { deliverAfterMs: 61_000 });
    await t.time.advance(61_000, { timeoutMs: 0 });
    await soon(() => expect(calls).toEqual(["long a"]));
    await work(1);
    await send(["long b"]);
    await soon(() => expect(calls).toHaveLength(2));
    expect(await explain()).toMatchObject({ reason: "Delivering", summary: expect.stringContaining("run 2 jobs") });
    await send(["long c", "w0", "w1"]);
    await soon(() => expect(calls).toHaveLength(3));
    expect(await explain()).toMatchObject({
      reason: "AllSlotsBusy",
      summary: expect.stringMatching(/run 3 jobs.*slots are busy, unless.*outage/),
    });
    const [, details] = await cli("topics", "reports");
    expect(details).toMatch(/run 3 jobs.*`pulsewire queues reports --url/s);
    expect(details).not.toMatch(/hangs|dead-letters/);
    await queue.pause();
    for (const topic of ["reports", "reports-workers-DELAYED"])
      expect(await explain(topic)).toMatchObject({ reason: "Paused" });
    expect((await cli("topics", "reports"))[1]).toContain("The queue is paused");
  });

  it("counts a slot as busy whose job has come from the retry topic", async () => {
    const { t, cli, send, work, queue } = await startQueues();
    const first = await work();
    await send(["hopeless"]);
    await t.settle();
    await first.close();
    await queue.retry();
    const calls = [];
    const held = Promise.withResolvers();
    onTestFinished(() => held.resolve());
    void (await t.client.subscribe(reports)).run(({ value }) => calls.push(value.name) && held.promise);
    await soon(() => expect(calls).toEqual(["hopeless"]));
    await send(["w0", "w1"]);
    expect(JSON.parse((await cli("explain", "reports", "workers", "--json"))[1])).toMatchObject({
      reason: "AllSlotsBusy",
      summary: expect.stringContaining("run 1 job,"),
    });
  });

  it("names a worker that asks for no jobs, and leaves a subscription workers of a plain topic as it is", async () => {
    const { t, cli, send } = await startQueues();
    await t.client.subscribe(reports);
    const [{ consumerName }] = (await t.admin.topics.stats("reports")).subscriptions.workers.consumers;
    await t.client.subscribe({ topic: "orders", subscription: "workers", type: "Shared", receiverQueueSize: 0 });
    await Promise.all([send(["w0"]), t.client.send("orders", "one")]);
    expect((await cli("explain", "reports", "workers"))[1]).toContain(`The worker ${consumerName} asks for no jobs`);
    expect((await cli("explain", "orders", "workers"))[1]).toContain("hangs");
  });
});

describe("a plan", () => {
  it.each(["waiting", "delayed"])("leaves the %s jobs that arrive after it", async (state) => {
    const { t, send, names } = await startQueues();
    const delay = state === "delayed" ? HOUR : {};
    for (const plan of [planClear, (queue) => planRemoval(queue, state, { matches: () => true })]) {
      await send(["a", "b"], delay);
      const planned = await plan(accessOf(t), state);
      await send(["later"], delay);
      expect([await planned.carryOut(), await names(state)]).toEqual([planned.jobs, ["later"]]);
    }
  });

  it("retries a corrected job under its id, and leaves one that has failed after the count", async () => {
    const { t, send, work, calls, names } = await startQueues();
    await work();
    await send(["hopeless 1"]);
    await t.settle();
    const plan = await planRetry(accessOf(t));
    await send(["hopeless 2"]);
    await t.settle();
    expect(await plan.carryOut({ correction: { data: Buffer.from('{"name":"fixed"}') } })).toBe(1);
    await t.settle();
    expect([calls.at(-1), await names("failed")]).toEqual(["fixed", ["hopeless 2"]]);
  });
});

it("removes a batch of another client only as a whole", async () => {
  const { t, queues, json, names } = await startQueues();
  const options = { topic: reports.name, schema: reports.schema, batchingMaxPublishDelayMs: 60_000 };
  await using producer = await t.client.createProducer(options);
  for (const batch of [["a", "b"], ["c"], ["d", "e", "f"]]) {
    await Promise.all([...batch.map((name) => producer.send({ name })), producer.flush()]);
  }
  const remove = (filter) => ["remove", "reports", "waiting", "--filter", filter, "--yes"];
  expect(await queues(...remove("value.name = c or value.name = e"))).toEqual([
    1,
    expect.stringMatching(/Removed 1 of 2.*batch of 3 jobs/s),
  ]);
  expect(await queues("remove", "reports", "waiting", "--count", "1", "-y")).toEqual([
    1,
    expect.stringContaining("batch of 2"),
  ]);
  expect(await json(...remove("value.name > c"))).toEqual([{ removed: 3, left: 0 }]);
  expect(await names("waiting")).toEqual(["a", "b"]);
});

it.each([
  [["--filter", "value.name < c or value.name > e"], "cde"],
  [["--filter", "value.name > b"], "ab"],
  [["--count", "7"], "h"],
  [["--count", "8"], ""],
])("removes with %j exactly the selected ones among batches of unequal sizes", async (selection, left) => {
  const { t, json, names } = await startQueues();
  const options = { topic: reports.name, schema: reports.schema, batchingMaxPublishDelayMs: 60_000 };
  await using producer = await t.client.createProducer(options);
  for (const batch of ["ab", "cde", "fg", "h"]) {
    await Promise.all([...[...batch].map((name) => producer.send({ name })), producer.flush()]);
  }
  expect(await json("remove", "reports", "waiting", ...selection, "-y")).toEqual([
    { removed: 8 - left.length, left: 0 },
  ]);
  expect(await names("waiting")).toEqual([...left]);
});

it("removes of the jobs with some ids only those that the filter and the count also select", async () => {
  const { json, send, names } = await startQueues();
  const ids = (await send(["a", "b", "c", "d", "e"])).map((id) => ["--id", id]);
  const remove = (...args) => json("remove", "reports", "waiting", ...args.flat(), "-y");
  expect(await remove(...ids.slice(0, 2), "--filter", "value.name > a")).toEqual([{ removed: 1, left: 0 }]);
  expect(await remove(...ids.slice(2), "--count", "2")).toEqual([{ removed: 2, left: 0 }]);
  expect(await names("waiting")).toEqual(["a", "e"]);
});

it("selects a job of several megabytes by its fields", async () => {
  const { t, json, send, names } = await startQueues();
  const padding = "x".repeat(2_000_000);
  await send(["kept", "spam"]);
  for (const name of ["kept", "spam"]) await t.client.send(reports, { name, padding });
  expect(await json("remove", "reports", "waiting", "--filter", "value.name != kept", "-y")).toEqual([
    { removed: 2, left: 0 },
  ]);
  expect(await names("waiting")).toEqual(["kept", "kept"]);
});

it("tells workers with the same name apart", async () => {
  const { t, json } = await startQueues();
  const { name: topic, schema } = reports;
  for (const _ of [1, 2]) await t.client.subscribe({ ...reports, consumerName: "twin" });
  await t.client.subscribe({ topic, schema, subscription: "workers", type: "Shared", consumerName: "twin" });
  const { connectedWorkers } = await json("reports");
  expect(connectedWorkers.map(({ readsDelayed }) => readsDelayed)).toEqual([true, true, false]);
});

it.each([
  ["waiting", ["no workers"]],
  ["delayed", ["no workers"]],
  ["retrying", ["no workers"]],
  ["failed", ["failing"]],
])("names the trouble of a queue that has no worker and only a %s job", async (state, troubles) => {
  const { t, send, work, queue } = await startQueues();
  await using watch = new QueueWatch(accessOf(t));
  expect(troublesOf(await watch.look())).toEqual([]);
  await send([state === "failed" ? "hopeless" : "bad"], state === "delayed" ? HOUR : {});
  if (state !== "waiting") {
    await using _ = await work();
    await soon(async () => expect(await queue.status()).toMatchObject({ [state]: 1, waiting: 0, running: 0 }));
    expect(troublesOf(await watch.look())).not.toContain("no workers");
  }
  expect(troublesOf(await watch.look())).toEqual(troubles);
});

it("leaves an encrypted failed job, and retries the others", async () => {
  const { t, queues, send, work, queue } = await startQueues();
  const topic = "reports-workers-DLQ";
  await using sealing = await t.client.createProducer({ topic, schema: reports.schema, ...encryptingWith("new") });
  await sealing.send({ name: "secret" });
  const plain = await work();
  await send(["hopeless 1"]);
  await t.settle();
  await plain.close();
  expect(await queues("retry", "reports", "-y")).toEqual([
    1,
    expect.stringMatching(/No worker.*Retried 1 of 1.*1 encrypted job/s),
  ]);
  expect(await queue.status()).toMatchObject({ failed: 1, retrying: 1 });
});

it("shows the last tick of each schedule, and a pause that only the compacted records have", async () => {
  const schedules = { often: { everyMs: 60_000, job: "a" }, yearly: { cron: "0 3 29 2 *", timeZone: "UTC", job: "b" } };
  const ticking = defineQueue("ticking", { schedules });
  const { t, queues, json } = await startQueues({ topics: [ticking], clock: "virtual" });
  const worker = await t.client.subscribe(ticking);
  const ticks = [];
  void worker.run(({ eventTime }) => void ticks.push(eventTime));
  await t.time.advance(150_000);
  await worker.close();
  await new QueueAdmin(ticking, { client: t.client, admin: t.admin }).pause();
  await t.admin.request("PUT", "/admin/v2/persistent/public/default/ticking-workers-STARTS/compaction");
  await t.settle();
  await t.admin.topics.unload("ticking-workers-STARTS");
  await t.time.advance(3_600_000);
  await soon(async () =>
    expect((await t.admin.topics.internalStats("ticking-workers-STARTS")).numberOfEntries).toBe(0),
  );
  expect(await json("ticking")).toMatchObject({
    isPaused: true,
    schedules: [
      { name: "often", lastTick: ticks.at(-1) },
      { name: "yearly", lastTick: null },
    ],
  });
  expect((await queues("ticking"))[1]).toMatch(/often +every 1 min +20.*Z\nyearly +0 3 29 2 \* utc +none yet/);
});

it("needs at most 8 requests for a look, and no further reader for a later one", async () => {
  const { t, send, work, queue, queues } = await startQueues();
  const worker = await work();
  await send(["hopeless 1", "hopeless 2", "bad"]);
  await t.settle();
  await worker.close();
  await queues("remove", "reports", "failed", "--count", "1", "-y");
  await send(["soon"], { deliverAfterMs: 50_000 });
  await send(["w0"]);
  let requests = 0;
  const { network } = t.client.runtime;
  const fetch = (...args) => {
    requests++;
    return network.fetch(...args);
  };
  const admin = new PulsarAdmin({ serviceUrl: t.adminUrl, runtime: { network: { ...network, fetch } } });
  const readers = vi.spyOn(t.client, "createTableView");
  const watch = new QueueWatch(accessOf(t, reports, admin));
  const look = async () => {
    requests = 0;
    const { isPaused, status } = await watch.look();
    expect([requests <= 8, status.waiting, status.failed], `${requests} requests`).toEqual([true, 2, 1]);
    return [isPaused, readers.mock.calls.length];
  };
  expect(await look()).toEqual([false, 1]);
  await queue.pause();
  expect(await look()).toEqual([true, 1]);
  await queue.resume();
  expect(await look()).toEqual([false, 1]);
  await watch[Symbol.asyncDispose]();
  expect(Object.keys((await t.admin.topics.stats("reports-workers-STARTS")).subscriptions)).not.toContainEqual(
    expect.stringContaining("reader"),
  );
});

it("reads only the start of a long list, and says that there are more", async () => {
  const big = defineQueue("big", { schema: jsonSchema() });
  const { t, queues, json } = await startQueues({ topics: [big, defineTopic("orders")] });
  await Promise.all(Array.from({ length: 2500 }, (_, n) => t.client.send(big, { n })));
  let read = 0;
  const list = await listJobs(accessOf(t, big), "waiting", { keptMax: 10, countedMax: 50, onRead: () => read++ });
  expect([list.oldest.length, list.total, list.isWhole, read]).toEqual([10, 50, false, 51]);
  expect((await queues("jobs", "big", "waiting"))[1]).toContain("These are the oldest 100 waiting jobs");
  expect(await json("remove", "big", "waiting", "--filter", "value.n >= 100", "-y")).toEqual([
    { removed: 2400, left: 0 },
  ]);
  expect((await queues("jobs", "big", "waiting"))[1]).not.toContain("oldest");
});

it("brings back no deleted topic of a queue that it watches", async () => {
  const { t } = await startQueues({ clock: "virtual" });
  const queue = accessOf(t);
  await using watch = new QueueWatch(queue);
  await watch.look();
  await t.admin.topics.delete(queue.topics.records, { force: true });
  await t.time.advance(10_000);
  expect(await watch.look()).toMatchObject({ isPaused: undefined, isMarked: true });
  expect(await t.admin.topics.list("public/default")).not.toContain(queue.topics.records);
});

it("pauses a queue whose other topics are unusable, and shows none of its numbers as 0", async () => {
  const { t, cli, queues, queue } = await startQueues({ topics: [reports] });
  await t.admin.topics.delete("reports-workers-RETRY");
  await t.admin.topics.createPartitioned("reports-workers-RETRY", 2);
  expect(await queues("pause", "reports")).toEqual([0, expect.stringContaining("Paused.")]);
  expect(await queue.isPaused()).toBe(true);
  expect(await queues()).toEqual([1, expect.stringMatching(/reports( +\?){8}\n.*without partitions/s)]);
  expect((await cli("topics"))[1]).toMatch(/default\/reports( +\?){6}\n.*without partitions/s);
  expect((await cli("topics", "delete", "reports"))[1]).toContain("whose other jobs stay");
});

it("does not take the age of a job for 0 if it waits behind two that are not due", async () => {
  const { send, queue } = await startQueues();
  await send(["a", "b"], { deliverAfterMs: 50_000 });
  expect(await queue.status()).toMatchObject({ waiting: 2, oldestWaitingMs: 0 });
  await send(["due"]);
  expect(await queue.status()).toMatchObject({ waiting: 3, oldestWaitingMs: undefined });
});

it("says before a change that Pulsar may not store all its gaps", async () => {
  const big = defineQueue("big", { schema: jsonSchema() });
  const { t } = await startQueues({ topics: [big] });
  for (let from = 0; from < 12_000; from += 500) {
    await Promise.all(Array.from({ length: 500 }, (_, i) => t.client.send(big, { n: from + i })));
  }
  const planOf = (isWanted) =>
    planRemoval(accessOf(t, big), "waiting", { matches: ({ content }) => isWanted(content.value.n) });
  const warns = async (isWanted) => (await planOf(isWanted)).effect.includes("managedLedgerMaxUnackedRangesToPersist");
  expect([await warns((n) => n % 10 > 0), await warns((n) => n % 20 > 0), await warns((n) => n % 2 > 0)]).toEqual([
    true,
    false,
    false,
  ]);
  await (await planOf((n) => n % 10 > 4)).carryOut();
  expect([await warns((n) => n % 10 > 0), await warns((n) => n % 10 === 1)]).toEqual([true, false]);
});

it("finds the queues beside a topic whose statistics fail", async () => {
  const names = ["a", "a-workers-DLQ", "b", "b-workers-STARTS"].map((name) => `persistent://public/default/${name}`);
  const admin = { topics: { stats: () => Promise.reject(Object.assign(new Error("broken"), { status: 500 })) } };
  expect([...(await queuesAmong(admin, names)).keys()]).toEqual(names.slice(2));
});

it("does not wait for records that give no answer, to learn of a pause", async () => {
  const { t, queue } = await startQueues({ clock: "virtual" });
  await queue.pause();
  const ask = () => pauseOf({ admin: t.admin, client: async () => t.client }, reports.name, t.client.runtime.clock);
  expect(await ask()).toBe(true);
  const held = t.cluster.faults.commands.hold("SUBSCRIBE");
  const answers = [];
  void ask().then((answer) => answers.push(answer));
  await t.time.advance(3100, { timeoutMs: 0 });
  expect(answers).toEqual([undefined]);
  held.release();
});
