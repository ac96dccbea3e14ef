import { FinalError, PostponeError, UnavailableError } from "@pulsewire/client";
import { QueueAdmin } from "@pulsewire/client/admin";
import { describe, expect, it } from "vitest";
import { startHandling } from "./handling-fixture.ts";
import { names, RETRY } from "./queue-fixture.ts";
import { limitDelays } from "./refused-letters-fixture.ts";

const raise = (error) => Promise.reject(error);
const busy = (retryAfterMs) => new PostponeError("status 429", { retryAfterMs });
const gapsOf = (calls) => calls.slice(1).map(({ atMs }, i) => Math.floor((atMs - calls[i].atMs) / 1000));

describe("a PostponeError", () => {
  it("puts off only its job, which keeps its only attempt and its id", async () => {
    const { handle, send, pass, dead, logs, read } = await startHandling({ attempts: 1 });
    const errors = [];
    let isBusy = true;
    const { calls, values, stalls } = await handle((job) => job === "busy" && isBusy && raise(busy(30_000)), {
      onError: (error) => void errors.push(error),
    });
    const [{ jobId }] = await send("busy", "a", "b");
    expect([values(), stalls()]).toEqual([["busy", "a", "b"], []]);
    await pass(59_000);
    isBusy = false;
    await pass(31_000);
    const own = calls.filter(({ value }) => value === "busy");
    expect(own).toMatchObject([1, 2, 3].map(() => ({ attempt: 1, jobId })));
    expect([gapsOf(own), await dead(), errors, logs]).toEqual([[30, 30], [], [], []]);
    expect(
      (await read(RETRY)).map(({ properties }) => [properties.RECONSUMETIMES, properties.POSTPONED_TIMES]),
    ).toEqual([
      ["0", "1"],
      ["0", "2"],
    ]);
  });

  it.each([
    [undefined, [1, 2, 4, 8, 16, 32, 60, 60]],
    [Date.now(), [1, 2, 4, 8, 16, 32, 60, 60]],
    [5, [1, 1, 1, 1, 1, 1, 1, 1]],
  ])("with a retryAfterMs of %s waits for %j seconds", async (ms, gaps) => {
    const { handle, send, pass } = await startHandling();
    const { calls } = await handle(() => calls.length < 9 && raise(busy(ms)));
    await send("busy");
    await pass(200_000);
    expect(gapsOf(calls)).toEqual(gaps);
  });

  it("neither uses nor returns the attempts between which it comes, and counts afresh after a failure", async () => {
    const { handle, send, pass, dead } = await startHandling({ attempts: 3, retryDelayMs: 5000 });
    const script = [busy(), busy(), new Error("no"), busy(), new Error("no"), busy(), new Error("no")];
    const { calls } = await handle(() => raise(script.shift()));
    await send("job");
    await pass(30_000);
    expect([calls.map(({ attempt }) => attempt), gapsOf(calls)]).toEqual([
      [1, 1, 1, 2, 2, 3, 3],
      [1, 2, 5, 1, 5, 1],
    ]);
    const [{ properties }] = await dead();
    expect([properties.DEAD_LETTER_ATTEMPTS, properties.POSTPONED_TIMES]).toEqual(["3", undefined]);
  });

  it.each([
    ["as a cause", new Error("request failed", { cause: busy() }), 0, []],
    ["around an UnavailableError", new PostponeError("later", { cause: new UnavailableError("down") }), 0, []],
    ["inside an UnavailableError", new UnavailableError("down", { cause: busy() }), 0, ["outage"]],
    ["inside a FinalError", new FinalError("never", { cause: busy() }), 1, []],
  ])("counts %s by the outermost error", async (_, error, letters, kinds) => {
    const { handle, send, dead } = await startHandling({ attempts: 1 });
    const { stalls } = await handle(() => raise(error));
    await send("job");
    expect([(await dead()).length, stalls().map(({ kind }) => kind)]).toEqual([letters, kinds]);
  });

  it("asks no probe, and stores nothing after the handler has acknowledged", async () => {
    const { handle, send, pass, read } = await startHandling();
    let probes = 0;
    const handler = async (job, _context, message, worker) => {
      if (job === "done") await worker.acknowledge(message);
      if (values().length < 3) throw busy();
    };
    const { values } = await handle(handler, { circuitBreaker: { probe: () => ++probes < 0 } });
    await send("done", "busy");
    await pass(5000);
    expect([values(), probes, (await read(RETRY)).length]).toEqual([["done", "busy", "busy"], 0, 1]);
  });

  it("is a stall from the tenth time in a row until its job succeeds", async () => {
    const { handle, send, pass } = await startHandling();
    let isBusy = true;
    const { client, calls, stalls } = await handle((job) => job === "busy" && isBusy && raise(busy(10_000)));
    const [{ jobId }] = await send("busy");
    await pass(89_000);
    expect([calls.length, stalls()]).toEqual([9, []]);
    await pass(10_000);
    await send("other");
    expect(stalls()).toMatchObject([
      { kind: "postponed", reason: expect.stringContaining(`${jobId} was put off 10 times`) },
    ]);
    expect(client.health().ready).toBe(true);
    isBusy = false;
    await pass(10_000);
    expect(stalls()).toEqual([]);
  });

  it("ends its stall once the job has gone elsewhere", async () => {
    const { t, handle, send, pass } = await startHandling();
    const { stalls } = await handle(() => raise(busy(10_000)));
    await send("busy");
    await pass(95_000);
    await t.admin.subscriptions.skipAll(RETRY, "workers");
    await pass(60_000);
    expect(stalls()).toHaveLength(1);
    await pass(10_000);
    expect(stalls()).toEqual([]);
  });

  it.each([
    ["PostponeError", PostponeError],
    ["UnavailableError", UnavailableError],
  ])("keeps the attempt and waits without a slot if the letter of a %s is refused", async (_, Type) => {
    const { t, handle, send, pass, dead } = await startHandling({ attempts: 1 });
    await limitDelays(t, 500);
    const { calls, values } = await handle(
      (job) => job === "busy" && calls.length < 6 && raise(new Type("later", { retryAfterMs: 2000 })),
    );
    await send("busy", "other");
    await pass(20_000);
    const own = calls.filter(({ value }) => value === "busy");
    expect([values().slice(0, 3), own.map(({ attempt }) => attempt), gapsOf(own), await dead()]).toEqual([
      ["busy", "other", "busy"],
      [1, 1, 1, 1, 1],
      [2, 2, 2, 2],
      [],
    ]);
  });

  it("lets an operator remove its job in the second before it is due", async () => {
    const { t, jobs, handle, send, pass, held } = await startHandling();
    const { values } = await handle(() => raise(busy(1000)));
    const [, removed] = await send("kept", "removed");
    await pass(2500);
    expect(await held(RETRY)).toEqual([2]);
    expect(await new QueueAdmin(jobs, { client: t.client, admin: t.admin }).remove(removed)).toBe(true);
    const before = values().length;
    await pass(3000);
    expect(values().slice(before)).toEqual(["kept", "kept", "kept"]);
  });

  it("is an ordinary failure outside a queue", async () => {
    const { t, newClient, pass, read } = await startHandling();
    const deadLetterPolicy = { maxRedeliverCount: 0 };
    const consumer = await newClient().subscribe({
      topic: "plain",
      subscription: "s",
      type: "Shared",
      deadLetterPolicy,
    });
    const ids = [];
    void consumer.run((_, { jobId }) => ids.push(jobId) && raise(busy()));
    await t.client.send("plain", "a");
    await pass(120_000);
    expect([ids, (await read("plain-s-DLQ")).length]).toEqual([[undefined], 1]);
  });
});

describe("an UnavailableError of a job", () => {
  it("lets the other jobs finish, and pauses the worker only the first time", async () => {
    const { handle, send, pass, dead } = await startHandling({ attempts: 1 });
    const { values, stalls } = await handle((job) => job.startsWith("down") && raise(new UnavailableError("503")));
    await send("down0", "a0", "down1", ...names("b", 10));
    await pass(5000);
    expect(values().filter((job) => !job.startsWith("down"))).toEqual(["a0", ...names("b", 10)]);
    await pass(40_000);
    await send("late");
    expect([values().at(-1), stalls(), await dead()]).toEqual(["late", [], []]);
  });

  it("makes few calls in a true outage, and each job finishes in its first attempt", async () => {
    const { handle, send, pass, dead } = await startHandling({ attempts: 1 });
    const [done, errors] = [[], []];
    let isDown = true;
    const handler = (job, { attempt }) => (isDown ? raise(new UnavailableError("503")) : done.push(job + attempt));
    const { calls, stalls } = await handle(handler, { concurrency: 3, onError: (error) => void errors.push(error) });
    await send(...names("job", 30));
    await pass(120_000);
    expect(calls.length).toBeLessThan(25);
    expect([errors.length, stalls().map(({ kind }) => kind)]).toEqual([calls.length, ["outage"]]);
    isDown = false;
    await pass(80_000);
    const all = names("job", 30).map((job) => `${job}1`);
    expect([done.toSorted(), stalls(), await dead()]).toEqual([all.toSorted(), [], []]);
  });

  it("stays an outage of the queue while its only job waits", async () => {
    const { handle, send, pass } = await startHandling();
    const { stalls } = await handle(() => raise(new UnavailableError("503")));
    await send("job");
    for (const _ of names("look", 8)) {
      await pass(25_000);
      expect(stalls()[0]).toMatchObject({ kind: "outage", topic: "persistent://public/default/jobs" });
    }
  });

  it.each([1000, undefined])(
    "keeps the pace of a rate limit that has refused many, with a retryAfterMs of %s",
    async (retryAfterMs) => {
      const { t, handle, send, pass } = await startHandling({ attempts: 1 });
      const [used, done] = [new Map(), []];
      const takePermit = () => used.getOrInsert(Math.floor(t.runtime.clock.now() / 1000), []).push(0);
      const handler = (job) =>
        takePermit() > 5 ? raise(new UnavailableError("429", { retryAfterMs })) : done.push(job);
      await handle(handler, { concurrency: 40 });
      await send(...names("job", 40));
      await pass(retryAfterMs ? 10_000 : 70_000);
      expect(done).toHaveLength(40);
    },
  );

  it("stores no letter if the probe has found the outage", async () => {
    const { handle, send, pass, read } = await startHandling({ attempts: 1 });
    let isDown = true;
    const { values } = await handle(() => isDown && raise(new Error("no")), {
      circuitBreaker: { probe: () => !isDown },
    });
    await send("a", "b");
    await pass(10_000);
    isDown = false;
    await pass(16_000);
    expect([values().toSorted(), await read(RETRY)]).toEqual([["a", "a", "b"], []]);
  });
});
