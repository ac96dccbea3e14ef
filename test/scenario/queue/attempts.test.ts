import { FinalError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { RETRY, startQueue } from "./queue-fixture.ts";

describe("the attempts of a job", () => {
  it("are five by default, with delays that double from a second", async () => {
    const { t, work, send, pass, read, dead, logs } = await startQueue();
    const { calls } = await work();
    await send("bad");
    await pass(60_000);
    expect(calls).toEqual(["bad", "bad#2", "bad#3", "bad#4", "bad#5!"]);
    const delays = (await read(RETRY)).map(({ properties }) => properties.DELAY_TIME);
    expect(delays).toEqual(["1000", "2000", "4000", "8000"]);
    expect((await dead())[0].properties).toMatchObject({ DEAD_LETTER_ATTEMPTS: "5", DEAD_LETTER_MESSAGE: "no paper" });
    expect(logs[0]).toContain("next attempt in 1 s, as set by the queue");
    expect(await t.pitfalls()).toEqual([]);
  });

  it("leave the stack of the last error in the dead letter, without credentials", async () => {
    const { t, jobs, send, pass, dead } = await startQueue({ attempts: 2 });
    const cause = new Error("postgres://ada:S3CR3T@db/shop is down");
    const printReport = (): never => {
      throw new Error("no paper", { cause });
    };
    const worker = await t.client.subscribe(jobs);
    void worker.run(({ value }, { attempt }) => (value === "bad" && attempt === 2 ? printReport() : Promise.reject(7)));
    await send("bad", "odd");
    await pass(10_000);
    const stacks = Object.fromEntries((await dead()).map((one) => [one.text(), one.properties.DEAD_LETTER_STACK]));
    expect(stacks).toEqual({ bad: expect.stringMatching(/^at printReport .*attempts.test.ts:\d+/), odd: undefined });
    expect(stacks.bad).not.toContain("S3CR3T");
  });

  it("survive deployments, and none starts early", async () => {
    const { work, send, pass, dead } = await startQueue({ attempts: 3, retryDelayMs: 2500 }, { pulsarVersion: "4.2" });
    await send("bad");
    const first = await work();
    await first.worker.close();
    expect(first.calls).toEqual(["bad"]);
    for (const expected of ["bad#2", "bad#3!"]) {
      await pass(1700);
      const { calls, worker } = await work();
      await pass(400);
      expect(calls).toEqual([]);
      for (let ms = 0; calls.length === 0 && ms < 2000; ms += 100) await pass(100);
      expect(calls).toEqual([expected]);
      await worker.close();
    }
    expect(await dead()).toHaveLength(1);
  });

  it("hand on a job that has arrived early when its worker drains", async () => {
    const { t, jobs, work, send, pass, held } = await startQueue({}, { pulsarVersion: "4.2" });
    const old = await work({ concurrency: 2 });
    await send("long");
    await t.client.send(jobs, "reminder", { deliverAfterMs: 900 });
    await pass();
    expect([old.calls, await held()]).toEqual([["long"], [2]]);
    void old.worker.close({ drain: true });
    const { calls } = await work();
    await pass(2000);
    expect(calls).toEqual(["reminder"]);
  });

  it("follow retryBackoff, also if onError asks for a negative acknowledgement", async () => {
    const { work, send, pass, read } = await startQueue({ attempts: 3, retryBackoff: (n) => 3000 + n });
    const { calls } = await work({ onError: () => "negativeAcknowledge" });
    await send("bad");
    await pass(20_000);
    expect(calls).toEqual(["bad", "bad#2", "bad#3!"]);
    expect((await read(RETRY)).map(({ properties }) => properties.DELAY_TIME)).toEqual(["3000", "3001"]);
  });

  it("rise although no retry letter can be stored", async () => {
    const { t, work, send, pass } = await startQueue({ attempts: 3, retryDelayMs: 1000 });
    const { calls } = await work();
    await t.admin.topics.terminate(RETRY);
    await send("bad");
    await pass(1500);
    expect(calls).toEqual(["bad", "bad#2"]);
  });

  it("end with a FinalError", async () => {
    const { work, send, pass, dead, read } = await startQueue();
    const { calls, finish } = await work();
    await send("long");
    await finish("long", new FinalError("no such printer"));
    await pass(5000);
    expect([calls, (await dead()).length, await read(RETRY)]).toEqual([["long"], 1, []]);
  });
});

describe("a long job", () => {
  it("causes no warning and no stall, and a drain waits for it", async () => {
    const { mails, work, send, pass, logs } = await startQueue({ handlerTimeoutMs: 600_000 });
    // The job is neither the first of its worker, nor in the client's first or last consumer.
    const { client } = await work({}, mails);
    const { running, finish } = await work({}, {}, client);
    await work({}, mails, client);
    await send("earlier");
    await pass(700_000);
    await send("long");
    await pass(120_000);
    expect(client.health().stalls).toBeUndefined();
    const closed = client.close({ drain: true });
    await pass(470_000);
    expect(running.get("long").signal.aborted).toBe(false);
    await finish("long");
    expect([await closed, logs]).toEqual([{ drained: true }, []]);
  });

  it.each([
    ["the queue", { handlerTimeoutMs: 100_000 }, {}],
    ["run", { handlerTimeoutMs: 900_000 }, { handlerTimeoutMs: 100_000 }],
  ])("becomes a retry letter when it reaches the limit of %s in a drain", async (_, ofQueue, ofRun) => {
    const { work, send, pass, read } = await startQueue(ofQueue);
    const { worker, running } = await work(ofRun);
    await pass(50_000);
    await send("long");
    await pass(40_000);
    let result: unknown;
    void worker.close({ drain: true }).then((given) => (result = given));
    await pass(59_000);
    expect([running.get("long").signal.aborted, result]).toEqual([false, undefined]);
    await pass(7000);
    expect([(await read(RETRY)).length, result]).toEqual([1, { drained: false }]);
  });

  it.each([
    ["a timeoutMs", { drain: true, timeoutMs: 10_000 }, 11_000],
    ["no drain", {}, 31_000],
  ])("is cut off by a close with %s", async (_, options, ms) => {
    const { work, send, pass } = await startQueue({ handlerTimeoutMs: 600_000 });
    const { client, running } = await work();
    await send("long");
    void client.close(options);
    await pass(ms);
    expect(running.get("long").signal.aborted).toBe(true);
  });
});
