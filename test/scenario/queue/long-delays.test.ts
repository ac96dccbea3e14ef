import { defineQueue } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { DELAYED, HOUR, startHandling, startLocked } from "./handling-fixture.ts";
import { MARKS, names, RETRY } from "./queue-fixture.ts";

const LATER = { deliverAfterMs: HOUR };
const DEDUPLICATING = { setup: { policies: { deduplicationEnabled: true } } };
const BOTH = ["produce", "consume"];
const OLD_RIGHTS = { jobs: BOTH, [RETRY]: BOTH, "jobs-workers-DLQ": BOTH, [MARKS]: BOTH };
const backlogs = ({ admin }) =>
  Promise.all(
    ["jobs", DELAYED].map(async (topic) => (await admin.topics.stats(topic)).subscriptions.workers.msgBacklog),
  );

describe("a job with a long delay", () => {
  it.each(["client", "producer"])("leaves the queue's topic from a minute on, if a %s sends it", async (way) => {
    const { t, jobs, handle, pass } = await startHandling();
    const producer = await t.client.createProducer({ topic: jobs });
    const send = (job, options) => (way === "client" ? t.client.send(jobs, job, options) : producer.send(job, options));
    const now = t.runtime.clock.now();
    const delays = {
      none: {},
      past: { deliverAt: now - HOUR },
      short: { deliverAfterMs: 59_999 },
      soon: { deliverAt: now + 59_999 },
      minute: { deliverAfterMs: 60_000 },
      date: { deliverAt: now + HOUR },
    };
    const sent = await Promise.all(Object.entries(delays).map(([job, options]) => send(job, options)));
    expect(sent.map(({ topic }) => topic.endsWith(DELAYED))).toEqual([false, false, false, false, true, true]);
    const { calls } = await handle();
    await pass(HOUR + 1000);
    expect(calls.map(({ value, jobId }) => [value, jobId]).toSorted()).toEqual(
      Object.keys(delays)
        .map((job, i) => [job, sent[i].jobId])
        .toSorted(),
    );
    expect(calls.at(-1).atMs).toBeGreaterThanOrEqual(HOUR);
  });

  it("is stored as it was during the call, before its producer has flushed or closed", async () => {
    const raw = defineQueue("raw");
    const { t, valuesIn } = await startHandling({}, { topics: [raw] });
    const producer = await t.client.createProducer({ topic: raw });
    const bytes = Buffer.from("first");
    void producer.send(bytes, LATER);
    bytes.write("other");
    await producer.flush();
    expect(await valuesIn("raw-workers-DELAYED")).toEqual(["first"]);
    const second = await t.client.createProducer({ topic: raw });
    void second.send(bytes, LATER);
    await Promise.all([producer.close(), second.close()]);
    expect(await valuesIn("raw-workers-DELAYED")).toEqual(["first", "other"]);
    expect((await t.admin.topics.stats("raw-workers-DELAYED")).publishers).toEqual([]);
  });

  it("is stored with its transaction, or not at all", async () => {
    const { t, jobs, handle, pass } = await startHandling({}, { settings: { transactionCoordinatorEnabled: true } });
    for (const end of ["abort", "commit"]) {
      const transaction = await t.client.newTransaction();
      void t.client.send(jobs, end, { ...LATER, transaction }).catch(() => undefined);
      await transaction[end]();
    }
    const { values } = await handle();
    await pass(HOUR + 1000);
    expect(values()).toEqual(["commit"]);
  });

  it("stays where its sequence id is deduplicated", async () => {
    const { t, jobs } = await startHandling(DEDUPLICATING);
    await t.client.send(jobs, "own id", { ...LATER, sequenceId: 7 });
    const named = await t.client.createProducer({ topic: jobs, producerName: "outbox" });
    expect((await named.send("named", LATER)).jobId).toEqual(expect.any(String));
    await t.client.send(jobs, "plain", LATER);
    expect(await backlogs(t)).toEqual([2, 1]);
  });

  it("leaves with a named producer whose ids jump, and stays with an exclusive one", async () => {
    const { t, jobs } = await startHandling();
    for (const own of [{ producerName: "web" }, { accessMode: "Exclusive" }]) {
      await using producer = await t.client.createProducer({ topic: jobs, ...own });
      await producer.send("job", LATER);
    }
    expect(await backlogs(t)).toEqual([1, 1]);
  });

  it("names the queue in its letters, and keeps its id", async () => {
    const { t, jobs, work, pass, read, dead } = await startHandling({ attempts: 2 });
    const { jobId } = await t.client.send(jobs, "bad", LATER);
    await work();
    await pass(HOUR + 5000);
    const origin = { properties: { REAL_TOPIC: "persistent://public/default/jobs", PULSEWIRE_JOB_ID: jobId } };
    expect([...(await read(RETRY)), ...(await dead())]).toMatchObject([origin, origin]);
  });

  it("takes turns with new jobs and retries", async () => {
    const { t, jobs, handle, send, pass, sleep } = await startHandling({ retryDelayMs: HOUR });
    const first = await handle(() => Promise.reject(new Error("no")), { concurrency: 30 });
    await send(...names("retry", 30));
    await Promise.all(names("later", 30).map((job) => t.client.send(jobs, job, LATER)));
    await first.client.close({ drain: true });
    await pass(HOUR + 5000);
    await send(...names("fresh", 30));
    const { values } = await handle(() => sleep(1000));
    await pass(36_000);
    const shares = Map.groupBy(values().slice(0, 30), (job) => job.slice(0, 5));
    expect(["fresh", "later", "retry"].filter((kind) => shares.get(kind)?.length >= 7)).toHaveLength(3);
  });

  it("is not stored a second time after a timeout", async () => {
    const { t, jobs, pass } = await startHandling({ sendTimeoutMs: 2000 });
    using _lost = t.cluster.faults.commands.drop("SEND_RECEIPT", { topic: DELAYED });
    const result = t.client.send(jobs, "job", LATER).catch(({ code }) => code);
    await pass(5000);
    expect([await result, await backlogs(t)]).toEqual(["Timeout", [0, 1]]);
  });
});

describe("a queue without its topic of long delays", () => {
  it.each(["3.0", "4.2"])("runs such jobs from its own topic until that exists, on %s", async (pulsarVersion) => {
    const { t, jobs, handle, newClient, pass, logs } = await startHandling({}, { pulsarVersion });
    await t.admin.topics.delete(DELAYED, { force: true });
    const { values, stalls } = await handle();
    const sender = newClient();
    await Promise.all(["a", "b"].map((job) => sender.send(jobs, job, LATER)));
    await pass(61_000);
    await sender.send(jobs, "c", LATER);
    expect([logs, stalls()]).toEqual([[expect.stringMatching(/DELAYED is missing; run pulsewire apply/)], []]);
    expect(await t.admin.topics.list("public/default")).not.toContainEqual(expect.stringContaining(DELAYED));
    await t.admin.topics.create(DELAYED);
    await t.admin.subscriptions.create(DELAYED, "workers", "earliest");
    await pass(61_000);
    await sender.send(jobs, "d", LATER);
    expect(await backlogs(t)).toEqual([3, 1]);
    await pass(HOUR + 1000);
    expect(values()).toEqual(["a", "b", "c", "d"]);
  });

  it("falls back if the topic is deleted under an open producer", async () => {
    const { t, jobs, pass } = await startHandling();
    const producer = await t.client.createProducer({ topic: jobs });
    await producer.send("before", LATER);
    await t.admin.topics.delete(DELAYED, { force: true });
    await pass(5000);
    expect([(await producer.send("after", LATER)).topic, producer.isConnected]).toEqual([producer.topic, true]);
  });

  it("falls back without the right, and its worker reports a stall until the grant", async () => {
    const { sender, jobs, handle, newAnn, grant, pass, logs } = await startLocked();
    await grant(OLD_RIGHTS);
    const ann = newAnn();
    await ann.send(jobs, "of ann", LATER);
    await sender.send(jobs, "of root", LATER);
    expect(logs).toEqual([expect.stringMatching(/DELAYED is forbidden; grant produce/)]);
    const { values, stalls } = await handle(undefined, {}, ann);
    await pass(HOUR + 1000);
    const stall = {
      kind: "subscribe",
      topic: expect.stringContaining(DELAYED),
      reason: expect.stringMatching(/authoriz/i),
    };
    expect([values(), stalls(), ann.health().ready]).toMatchObject([["of ann"], [stall], true]);
    await grant({ [DELAYED]: ["consume"] });
    await pass(61_000);
    expect([values(), stalls()]).toEqual([["of ann", "of root"], []]);
  });
});
