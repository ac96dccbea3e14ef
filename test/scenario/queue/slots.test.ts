import { UnavailableError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { names, RETRY, startQueue } from "./queue-fixture.ts";

describe("the slots of a queue's worker", () => {
  it("leave each job without a free slot to other workers, in its first attempt", async () => {
    const { work, send, held, called } = await startQueue({ attempts: 2 });
    const first = await work({ concurrency: 3 });
    await send(...names("quick", 40));
    await send(...names("long", 9));
    await called(first, 43);
    const second = await work({ concurrency: 2 });
    expect(await held()).toEqual([3, 2]);
    expect([first.calls.slice(40), second.calls]).toEqual([names("long", 3), ["long3", "long4"]]);
    await second.finish("long4");
    expect([...second.running.keys()]).toEqual(["long3", "long5"]);
  });

  it("return a retry that arrives at a busy worker, and do not fetch it again", async () => {
    const { t, work, send, held, pass } = await startQueue({ retryDelayMs: 5000 });
    const busy = await work({ concurrency: 2 });
    await send("bad", "long0", "long1");
    await pass(7000);
    expect(await held(RETRY)).toEqual([0]);
    expect((await t.admin.topics.stats(RETRY)).msgOutCounter).toBeLessThanOrEqual(2);
    expect((await work()).calls).toEqual(["bad#2"]);
    expect(busy.calls).toEqual(["bad", "long0", "long1"]);
  });

  it.each([1, 4])("take turns between new jobs and retries with a concurrency of %i", async (concurrency) => {
    const { work, send, pass, called } = await startQueue({ attempts: 2, retryDelayMs: 5000 });
    const earlier = await work({ concurrency: 20 });
    await send(...names("bad", 30));
    await called(earlier, 30);
    await earlier.worker.close();
    await send(...names("new", 60));
    await pass(7000);
    const { calls } = await work({ concurrency });
    await called({ calls }, 90);
    const retries = calls.slice(0, 40).filter((call) => call.startsWith("bad")).length;
    expect(retries).toBeGreaterThanOrEqual(15);
    expect(retries).toBeLessThanOrEqual(25);
    expect(calls).toHaveLength(90);
  });

  it("take turns with retries that have arrived early", async () => {
    const { jobs, t, send, pass } = await startQueue({ attempts: 2, retryDelayMs: 900 }, { pulsarVersion: "4.2" });
    await send(...names("bad", 36));
    const attempts: number[] = [];
    const worker = await t.client.subscribe(jobs);
    void worker.run(async (_, { attempt }) => {
      attempts.push(attempt);
      await new Promise<void>((resolve) => t.runtime.clock.setTimer(50, resolve));
      if (attempt === 1) throw new Error("no paper");
    });
    await pass(4500);
    expect(attempts).toHaveLength(72);
    expect(attempts.slice(0, attempts.lastIndexOf(1)).join("")).not.toContain("22222");
  });

  it("go on with new jobs when another worker has taken a returned retry", async () => {
    const { work, send, pass } = await startQueue({ attempts: 2, retryDelayMs: 5000 });
    const first = await work();
    await send("bad", "long");
    await pass(7000);
    await (await work()).worker.close();
    await send("next");
    await first.finish("long");
    await pass(100);
    expect(first.calls).toEqual(["bad", "long", "next"]);
  });

  it.each(["a drain", "a close", "a pause", "an ended run"])("hand on the jobs that arrive during %s", async (what) => {
    const { work, send, logs, pass } = await startQueue({ attempts: 1 });
    const stop = new AbortController();
    const old = await work({ concurrency: 5, signal: stop.signal });
    await send("long");
    if (what === "a pause") old.worker.pause();
    else if (what === "an ended run") stop.abort();
    else void old.client.close({ drain: what === "a drain" });
    await pass();
    await send(...names("short", 7));
    const { calls } = await work();
    expect(calls.toSorted()).toEqual(names("short", 7).map((name) => `${name}!`));
    expect([old.calls, logs]).toEqual([["long!"], []]);
  });

  it("fetch again after a pause", async () => {
    const { work, send, pass } = await startQueue();
    const { worker, calls } = await work({ concurrency: 2 });
    worker.pause();
    await send("a", "b", "c");
    worker.resume();
    await pass();
    expect(calls.toSorted()).toEqual(["a", "b", "c"]);
  });

  it("keep the jobs of one batch, which each run once", async () => {
    const { t, jobs, work, pass, held } = await startQueue();
    const first = await work({ concurrency: 2 });
    const producer = await t.client.createProducer({ topic: "jobs", schema: jobs.schema, batchingMaxMessages: 5 });
    await Promise.all(names("long", 5).map((value) => producer.send({ value })));
    await pass();
    const second = await work();
    for (const name of names("long", 5)) await first.finish(name);
    expect([first.calls, second.calls, await held()]).toEqual([names("long", 5), [], [0, 0]]);
  });

  it("return a chunked job that arrives at a busy worker", async () => {
    const { t, jobs, work, send, pass } = await startQueue();
    const busy = await work();
    await send("long");
    await busy.finish("long", new Error("again"));
    await pass(3000);
    const large = "x".repeat(2000);
    const chunking = { chunkingEnabled: true, chunkMaxMessageSize: 500, batchingEnabled: false };
    await (await t.client.createProducer({ topic: "jobs", schema: jobs.schema, ...chunking })).send({ value: large });
    await pass();
    expect([(await work()).calls, busy.calls]).toEqual([[large], ["long", "long#2"]]);
  });

  it("hand on the jobs that an outage has failed, without an attempt", async () => {
    const { work, send, pass } = await startQueue();
    const first = await work({ concurrency: 2 });
    await send("long0", "long1");
    await first.finish("long0", new UnavailableError("the printer is off", { retryAfterMs: 60_000 }));
    const second = await work({ concurrency: 2 });
    void first.worker.close({ drain: true });
    await first.finish("long1", new UnavailableError("the printer is off"));
    await pass(2000);
    expect(second.calls).toEqual(["long1"]);
    await pass(58_000);
    expect(second.calls).toEqual(["long1", "long0"]);
  });

  it("do not start a running job again after its topic has moved", async () => {
    const { t, work, send, pass, held } = await startQueue();
    const { calls, finish } = await work({ concurrency: 3 });
    await send("long");
    for (const _ of [1, 2, 3]) await Promise.all([t.admin.topics.unload("jobs"), pass(2000)]);
    await send("short");
    await finish("long");
    expect([calls, await held()]).toEqual([["long", "short"], [0]]);
  });

  it("do not start a running job from the retry letter of another worker", async () => {
    const { t, work, send, pass, held } = await startQueue({ retryDelayMs: 100 });
    const first = await work({ concurrency: 2 });
    await send("long");
    first.worker.pause();
    const second = await work();
    await Promise.all([t.admin.topics.unload("jobs"), pass(2000)]);
    second.worker.pause();
    first.worker.resume();
    await second.finish("long", new Error("no paper"));
    await pass(5000);
    await send("short");
    expect([first.calls, second.calls]).toEqual([["long", "short"], ["long"]]);
    await first.finish("long");
    await pass(1000);
    await first.finish("long");
    expect([first.calls, await held(RETRY)]).toEqual([
      ["long", "short", "long#2"],
      [0, 0],
    ]);
  });
});
