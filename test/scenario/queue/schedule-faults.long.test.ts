import { defineQueue, jsonSchema, PostponeError, UnavailableError } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { decryptingWith, encryptingWith } from "../consuming/key-pairs.ts";
import { DELAYED, HOUR } from "./handling-fixture.ts";
import { MARKS, names, RETRY } from "./queue-fixture.ts";
import {
  at,
  DAY,
  every,
  isChain,
  MINUTE,
  startLockedSchedules,
  startSchedules,
  WITHOUT_DEDUPLICATION,
} from "./schedules-fixture.ts";

const POLL = { poll: every(MINUTE) };
const reasonsOf = ({ stalls }) => stalls().flatMap(({ kind, reason }) => (kind === "schedule" ? [reason] : []));

describe("a tick", () => {
  it.each([
    ["an unload", (t) => t.admin.topics.unload("jobs")],
    ["a lost connection", (t) => t.cluster.faults.broker(0).disconnectClients()],
  ])("is not sent again by a producer that has lost its lock in %s", async (_, takeLock) => {
    const { t, work, until, pass, times, newClient } = await startSchedules(WITHOUT_DEDUPLICATION);
    const first = await work(POLL);
    const lost = t.cluster.faults.commands.drop("SEND", { topic: "jobs", count: 1 });
    await until(MINUTE);
    expect(lost.hits).toBe(1);
    // A paused worker begins no further write, so only a producer that reconnects could send the job.
    first.worker.pause();
    await Promise.all([takeLock(t), pass(5000)]);
    expect(await times(MINUTE)).toEqual([]);
    await work(POLL, undefined, newClient());
    await until(1.9 * MINUTE);
    expect(await times(MINUTE)).toEqual([1]);
  });

  it("is stored before its record, so a crash before the job loses nothing", async () => {
    const { t, work, until, pass, times, recordsOf } = await startSchedules(WITHOUT_DEDUPLICATION);
    const { client } = await work(POLL);
    t.cluster.faults.commands.drop("SEND", { topic: "jobs", count: 1 });
    await until(MINUTE);
    await Promise.all([client.close({ drain: true, timeoutMs: 0 }), pass(1000)]);
    expect([await times(MINUTE), (await recordsOf("schedule:poll")).length]).toEqual([[], 1]);
    await work(POLL);
    await pass(1000);
    expect(await times(MINUTE)).toEqual([1]);
  });

  it("is not doubled by a crash between its job and its record, with deduplication", async () => {
    const { t, work, until, pass, times, ticks } = await startSchedules();
    const { client } = await work(POLL);
    const lost = t.cluster.faults.commands.drop("SEND", { topic: MARKS });
    await until(MINUTE);
    await Promise.all([client.close({ drain: true, timeoutMs: 0 }), pass(1000)]);
    lost[Symbol.dispose]();
    await work(POLL);
    await until(2.5 * MINUTE);
    expect([await times(MINUTE), isChain(await ticks())]).toEqual([[1, 2], true]);
  });

  it("gets its record although the worker closes while the job is on its way", async () => {
    const { t, work, until, pass, times } = await startSchedules(WITHOUT_DEDUPLICATION);
    const { client } = await work(POLL);
    t.cluster.faults.commands.delay("SEND", 1000, { topic: "jobs", count: 1 });
    await until(MINUTE);
    const [result] = await Promise.all([client.close({ drain: true }), pass(2000)]);
    await work(POLL);
    await pass(5000);
    expect([result, await times(MINUTE)]).toEqual([{ drained: true }, [1]]);
  });

  it("is remembered after the broker has forgotten its producer", async () => {
    const settings = { brokerDeduplicationProducerInactivityTimeoutMinutes: 1 };
    const { t, work, until, times, ticks } = await startSchedules({}, { settings });
    for (const hours of [1.5, 1.8, 2.5]) {
      const worker = await work({ hourly: at("@hourly") });
      await until(hours * HOUR);
      await worker.stop();
    }
    await using producer = await t.client.createProducer({ topic: "jobs", producerName: "schedule-hourly" });
    expect([producer.lastSequenceId, await times(HOUR), isChain(await ticks())]).toEqual([-1, [1, 2], true]);
  });

  it.each([
    ["an older one", (records) => records[0].text()],
    ["none", () => null],
    ["one that is no JSON", () => "{"],
    ["one without times", () => '{"tick":"soon"}'],
  ])("is not repeated if its record is replaced by %s", async (_, replacement) => {
    const { work, until, times, record, recordsOf } = await startSchedules(WITHOUT_DEDUPLICATION);
    const first = await work(POLL);
    await until(2.5 * MINUTE);
    await record("schedule:poll", replacement(await recordsOf("schedule:poll")));
    await first.stop();
    await work(POLL);
    await until(3.5 * MINUTE);
    expect(await times(MINUTE)).toEqual([1, 2, 3]);
  });

  it("is sent with the options of the queue, but with its own name and shared access", async () => {
    const sent = [];
    const interceptors = [{ beforeSend: (_, message) => sent.push(message.value.text.length) && message }];
    const schema = jsonSchema(z.object({ text: z.string() }));
    const own = { producerName: "shop", accessMode: "Exclusive", compressionType: "LZ4" };
    const { t, define, handle, newClient, until, midnight } = await startSchedules({
      schema,
      interceptors,
      ...own,
      ...encryptingWith("new"),
    });
    const job = { text: "a".repeat(50_000) };
    const queue = define({ a: { everyMs: MINUTE, job }, b: { everyMs: 2 * MINUTE, job } });
    const { values, stalls } = await handle(undefined, {}, newClient(), { ...queue, ...decryptingWith("new") });
    await until(2.5 * MINUTE);
    expect(stalls()).toEqual([]);
    const stored = (await t.messages("jobs")).map((one) => [
      one.producerName,
      one.sequenceId - midnight,
      one.isEncrypted,
    ]);
    expect(stored.toSorted()).toEqual([
      ["schedule-a", 2 * MINUTE, true],
      ["schedule-a", MINUTE, true],
      ["schedule-b", 2 * MINUTE, true],
    ]);
    expect([values(), sent]).toEqual([Array(3).fill(job), Array(3).fill(50_000)]);
    expect((await t.admin.topics.stats("jobs")).storageSize).toBeLessThan(10_000);
  });

  it("can be text or bytes in a queue without a schema", async () => {
    const { t, handle, newClient, until } = await startSchedules({ schema: undefined });
    const schedules = { a: { everyMs: MINUTE, job: "é" }, b: { everyMs: MINUTE, job: () => Uint8Array.of(98) } };
    await handle(undefined, {}, newClient(), defineQueue("jobs", { schedules }));
    await until(1.5 * MINUTE);
    expect((await t.messages("jobs")).map((message) => message.text()).toSorted()).toEqual(["b", "é"]);
  });

  it("never creates the topic of its queue", async () => {
    const { t, work, until, pass } = await startSchedules();
    const worker = await work(POLL);
    await Promise.all([t.admin.topics.delete("jobs", { force: true }), pass()]);
    await until(3 * MINUTE);
    expect(await t.admin.topics.list("public/default")).not.toContain("persistent://public/default/jobs");
    await worker.stop();
  });
});

describe("a schedule", () => {
  it.each([
    [async () => Promise.reject(new Error("late")), /function job has returned a promise; make it synchronous/],
    [() => undefined, /function job has returned undefined/],
    [() => JSON.parse("{"), /SyntaxError/],
    [() => Symbol(), /SchemaEncoding/],
  ])("reports a stall if its job is %s, while another one goes on", async (job, reason) => {
    const { work, until, times } = await startSchedules();
    const worker = await work({ ...POLL, broken: { everyMs: MINUTE, job } });
    await until(2.5 * MINUTE);
    expect(worker.stalls()).toMatchObject([{ kind: "schedule", topic: "persistent://public/default/jobs" }]);
    expect(reasonsOf(worker)[0]).toMatch(/^the schedule broken cannot store its job: /);
    expect(reasonsOf(worker)[0]).toMatch(reason);
    expect([await times(MINUTE), worker.client.health().ready]).toEqual([[1, 2], true]);
    await worker.worker.close();
    expect(worker.stalls()).toEqual([]);
  });

  it("names a missing right long before its first tick, and goes on after a grant", async () => {
    const { work, until, grant, newAnn, midnight } = await startLockedSchedules();
    const both = ["produce", "consume"];
    await grant({ jobs: ["consume"], [DELAYED]: ["consume"], [RETRY]: both, "jobs-workers-DLQ": both, [MARKS]: both });
    const worker = await work({ hourly: at("@hourly") }, undefined, newAnn());
    await until(MINUTE);
    expect(reasonsOf(worker)).toEqual([expect.stringMatching(/the right produce.*AuthorizationError/)]);
    await grant({ jobs: both });
    await until(HOUR + MINUTE);
    expect([worker.stalls(), worker.values()]).toEqual([[], [{ time: midnight + HOUR }]]);
  });

  it("does not lose the ticks during which a right was missing", async () => {
    const { work, until, grant, newAnn, midnight } = await startLockedSchedules();
    const both = ["produce", "consume"];
    await grant({ jobs: ["consume"], [DELAYED]: ["consume"], [RETRY]: both, "jobs-workers-DLQ": both, [MARKS]: both });
    const worker = await work({ hourly: at("@hourly") }, undefined, newAnn());
    await until(1.2 * HOUR);
    await grant({ jobs: both });
    await until(1.3 * HOUR);
    expect(worker.values()).toEqual([{ time: midnight + HOUR }]);
  });

  it("stores nothing without the topic of its records, and names that topic", async () => {
    const { t, work, until, times } = await startSchedules();
    await t.admin.topics.delete(MARKS);
    const worker = await work(POLL);
    await until(2.5 * MINUTE);
    expect([await times(MINUTE), reasonsOf(worker)]).toEqual([[], [expect.stringMatching(/TopicNotFound.*-STARTS/)]]);
    await t.admin.topics.create(MARKS);
    await until(5.5 * MINUTE);
    expect([(await times(MINUTE)).slice(-2), worker.stalls()]).toEqual([[4, 5], []]);
  });

  it("logs nothing for an unload at a tick, or for a lock that another worker holds briefly", async () => {
    const { t, work, until, pass, times, logs } = await startSchedules();
    await Promise.all([work(POLL), work(POLL)]);
    t.cluster.faults.commands.delay("SEND", 1500, { topic: "jobs", count: 1 });
    await until(2 * MINUTE - 1);
    await Promise.all([t.admin.topics.unload("jobs"), t.admin.topics.unload(MARKS), pass(10_000)]);
    expect([await times(MINUTE), logs.filter((line) => line.includes("schedule"))]).toEqual([[1, 2], []]);
  });

  it("fires within half a minute after the clock has jumped past its tick", async () => {
    const { work, pass, times, skewedClient } = await startSchedules();
    const skew = { ms: 0 };
    await work({ nightly: at("0 3 * * *") }, undefined, skewedClient(skew));
    skew.ms = 4 * HOUR;
    await pass(31_000);
    expect(await times(HOUR)).toEqual([3]);
  });

  it("doubles no tick beside a worker whose clock is a minute ahead", async () => {
    const { work, until, times, ticks, skewedClient } = await startSchedules(WITHOUT_DEDUPLICATION);
    await work(POLL);
    const ahead = await work(POLL, undefined, skewedClient({ ms: MINUTE }));
    await until(2.5 * MINUTE);
    await ahead.stop();
    await until(5.5 * MINUTE);
    expect([await times(MINUTE), isChain(await ticks())]).toEqual([[1, 2, 3, 4, 5], true]);
  });

  it("names the date after a worker's clock was a year ahead", async () => {
    const { work, pass, midnight, skewedClient } = await startSchedules();
    const worker = await work(POLL);
    const ahead = await work(POLL, undefined, skewedClient({ ms: 365 * DAY }));
    await pass(1000);
    await ahead.stop();
    expect(reasonsOf(worker)).toEqual([expect.stringContaining(new Date(midnight + 365 * DAY).toISOString())]);
  });

  it("fires across a month, which is longer than a timer of the platform", async () => {
    const { work, until, midnight, ticks } = await startSchedules();
    await work({ monthly: at("@monthly") });
    await until(63 * DAY);
    const firsts = names("", 63).flatMap((i) => {
      const time = midnight + (Number(i) + 1) * DAY;
      return new Date(time).getUTCDate() === 1 ? [time] : [];
    });
    expect((await ticks()).map(({ time }) => time)).toEqual(firsts);
  });
});

describe("ticks do not pile up", () => {
  it("in an outage", async () => {
    const { work, until, times, ticks } = await startSchedules();
    let isDown = true;
    const poll = () => {
      if (isDown) throw new UnavailableError("the database is down");
    };
    await Promise.all([work(POLL, poll), work(POLL, poll)]);
    await until(30 * MINUTE);
    expect((await times(MINUTE)).length).toBeLessThanOrEqual(2);
    isDown = false;
    await until(40.5 * MINUTE);
    expect([(await times(MINUTE)).slice(-3), isChain(await ticks())]).toEqual([[38, 39, 40], true]);
  });

  it("behind a backlog that reminders overtake, and the job that is outdated by then still runs", async () => {
    const { t, jobs, work, send, sleep, pass, times, midnight } = await startSchedules();
    await send(...names("backlog", 60));
    const { values } = await work(POLL, () => sleep(10_000));
    for (let minute = 0; minute < 8; minute++) {
      await t.client.send(jobs, "reminder", { deliverAfterMs: MINUTE });
      await pass(MINUTE);
    }
    expect(await times(MINUTE)).toEqual([1]);
    await pass(5 * MINUTE);
    expect(values()).toContainEqual({ time: midnight + MINUTE });
  });

  it("and go on after an operator has removed the waiting job", async () => {
    const { t, work, until, times, send, sleep } = await startSchedules();
    const { values } = await work(POLL, (value) => value === "long" && sleep(3.5 * MINUTE));
    await send("long");
    await until(3 * MINUTE);
    await t.admin.subscriptions.skipAll("jobs", "workers");
    await until(4.5 * MINUTE);
    expect([await times(MINUTE), values().length]).toEqual([[1, 3, 4], 3]);
  });

  it("and go on after an operator has removed the postponed job", async () => {
    const { t, work, until, times } = await startSchedules();
    await work(POLL, ({ previousTime }) => {
      if (previousTime === undefined) throw new PostponeError("status 429", { retryAfterMs: 3.5 * MINUTE });
    });
    await until(2 * MINUTE);
    await t.admin.subscriptions.skipAll(RETRY, "workers");
    await until(6.5 * MINUTE);
    expect(await times(MINUTE)).toEqual([1, 5, 6]);
  });
});

describe("the cost of schedules", () => {
  const FIFTY = Object.fromEntries(names("nightly", 50).map((name) => [name, at("0 3 * * *")]));

  it("is no producer, no connection and no request while fifty are idle", async () => {
    const { t, work, pass } = await startSchedules();
    const usage = async () => {
      await pass(10 * MINUTE);
      const stats = await Promise.all(["jobs", MARKS].map((topic) => t.admin.topics.stats(topic)));
      const clients = stats.flatMap(({ publishers, subscriptions }) => [
        ...publishers,
        ...Object.values(subscriptions).flatMap(({ consumers }) => consumers),
      ]);
      const requests = ["PRODUCER", "SEND", "LOOKUP", "GET_LAST_MESSAGE_ID"].map((name) =>
        t.cluster.faults.commands.delay(name, 0),
      );
      await pass(10 * MINUTE);
      return {
        producers: stats.map(({ publishers }) => publishers.length),
        requests: requests.map(({ hits }) => hits),
        connections: t.cluster.faults.broker(0).disconnectClients(),
        clients: clients.length,
      };
    };
    const plain = await work(undefined);
    const without = await usage();
    await pass(5000);
    await plain.stop();
    await work(FIFTY);
    await pass(1000);
    expect(await usage()).toEqual(without);
    expect([without.producers, without.requests]).toEqual([
      [0, 1],
      [0, 0, 0, 0],
    ]);
  });

  it("is no timer once the worker has closed", async () => {
    const { t, work, pass, newClient } = await startSchedules();
    const { runtime } = t.clientOptions;
    const live = new Set();
    const track = (method) => (ms, callback, options) => {
      const isOurs = new Error().stack.split("\n")[2].includes("/queue/schedules/");
      const timer = runtime.clock[method](ms, callback, options);
      if (isOurs) live.add(timer);
      return {
        cancel() {
          live.delete(timer);
          timer.cancel();
        },
      };
    };
    const tracking = { setTimer: track("setTimer"), setTicker: track("setTicker") };
    const clock = new Proxy(runtime.clock, {
      get: (own, name) => tracking[name] ?? own[name]?.bind?.(own) ?? own[name],
    });
    const { worker } = await work(
      { ...POLL, nightly: at("@daily") },
      undefined,
      newClient({ runtime: { ...runtime, clock } }),
    );
    await pass(1.5 * MINUTE);
    expect(live.size).toBe(3);
    await worker.close();
    expect(live.size).toBe(0);
  });

  it.each(["virtual", "real"])("is no pitfall, and no hang of settle or close, on a %s clock", async (clock) => {
    const schedules = Object.fromEntries(names("poll", 25).map((name) => [name, { everyMs: 1000, job: "poll" }]));
    const queue = defineQueue("jobs", { schedules });
    await using t = await startTestCluster({ topics: [queue], clock, network: "memory" });
    const all = Promise.withResolvers();
    let calls = 0;
    void (await t.client.subscribe(queue)).run(() => ++calls === 50 && all.resolve(), { concurrency: 25 });
    await t.settle();
    if (clock === "virtual") await t.time.advance(3000);
    await all.promise;
    await t.settle();
    expect(await t.pitfalls()).toEqual([]);
  });
});
