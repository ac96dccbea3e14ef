import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { MARKS, names, RETRY, startQueue } from "./queue-fixture.ts";

describe("the marks of a queue's calls", () => {
  it("are stored before a call, and removed after it", async () => {
    const { t, work, send, marks, pass } = await startQueue();
    const { calls, finish } = await work({ concurrency: 3 });
    const receipts = t.cluster.faults.holdReceipt({ topic: MARKS, count: 2 });
    await send("long0", "long1");
    expect([calls, receipts.held]).toEqual([[], 2]);
    receipts.release();
    await pass();
    expect([calls, (await marks()).length]).toEqual([["long0", "long1"], 2]);
    await finish("long0");
    await finish("long1", new Error("no"));
    expect(await marks()).toEqual([]);
  });

  it("hold a job back for at most a second", async () => {
    const { t, work, send, pass } = await startQueue();
    const { calls } = await work();
    using _ = t.cluster.faults.holdReceipt({ topic: MARKS });
    await send("a");
    await pass(1100);
    expect(calls).toEqual(["a"]);
  });

  it("do not grow with the rate of jobs, and return in an idle worker", async () => {
    const { work, send, read, pass, marks, called } = await startQueue();
    const worker = await work({ concurrency: 2 });
    await send(...names("quick", 60));
    await called(worker, 60);
    expect(await read(MARKS)).toHaveLength(20);
    await pass(10_000);
    await send("long0", "long1");
    expect(await marks()).toHaveLength(1);
  });

  it("cover all slots of a new worker, also in a later run with more", async () => {
    const { t, jobs, send, marks, called } = await startQueue();
    const worker = await t.client.subscribe(jobs);
    const stop = new AbortController();
    await Promise.all([worker.run(String, { signal: stop.signal }), stop.abort()]);
    const calls = [];
    const held = Promise.withResolvers<void>();
    void worker.run(({ value }) => calls.push(value) && held.promise, { concurrency: 14 });
    await send(...names("long", 14));
    await called({ calls }, 14);
    expect(await marks()).toHaveLength(14);
    held.resolve();
  });

  it.each(["jobs", RETRY])("stay for the jobs of the other topic when %s moves", async (moved) => {
    const { t, work, send, marks, pass, read } = await startQueue();
    const { finish } = await work({ concurrency: 2 });
    const [, fresh] = await send("longRetried", "longFresh");
    await finish("longRetried", new Error("again"));
    await pass(3000);
    await Promise.all([t.admin.topics.unload(moved), pass(2000)]);
    const { ledgerId, entryId } = moved === RETRY ? fresh : (await read(RETRY))[0].messageId;
    expect(await marks()).toEqual([expect.stringMatching(`^${ledgerId}:${entryId}:`)]);
  });

  it("are withdrawn after an outage that outlasts the send timeout", async () => {
    const { t, work, send, marks, pass } = await startQueue();
    const { finish } = await work();
    await send("long");
    const refusal = t.cluster.faults.commands.drop("PRODUCER", { topic: MARKS, count: Number.POSITIVE_INFINITY });
    await Promise.all([t.admin.topics.unload(MARKS), pass(1000)]);
    await finish("long");
    await pass(40_000);
    refusal[Symbol.dispose]();
    await pass(60_000);
    expect(await marks()).toEqual([]);
  });

  it("cover a redelivered job in a busy worker", async () => {
    const { work, send, marks, pass, called } = await startQueue();
    const lost = await work();
    await send("long");
    const busy = await work();
    await send(...names("quick", 15));
    await called(busy, 15);
    await Promise.all([lost.client.close({ timeoutMs: 0 }), pass(600)]);
    expect([busy.calls.at(-1), (await marks()).length]).toEqual(["long", 1]);
  });

  it.each(["an unload", "a cut connection", "a drain", "a close"])("are withdrawn at %s", async (what) => {
    const { t, work, send, marks, pass } = await startQueue();
    const { client } = await work({ concurrency: 2 });
    await send("long0", "long1");
    if (what === "an unload") await t.admin.topics.unload("jobs");
    else if (what === "a cut connection") t.cluster.faults.broker(0).disconnectClients();
    else void client.close({ drain: what === "a drain" });
    await pass(3000);
    expect(await marks()).toEqual([]);
  });

  it("are withdrawn for a job that returns before its call", async () => {
    const { t, work, send, marks, pass } = await startQueue();
    const { worker, calls } = await work();
    const receipts = t.cluster.faults.holdReceipt({ topic: MARKS });
    await send("a");
    worker.pause();
    await pass();
    receipts.release();
    await pass();
    expect([calls, await marks(), (await work()).calls]).toEqual([[], [], ["a"]]);
  });
});

describe("a job that has crashed workers", () => {
  it("runs as usual after one crash, and its end removes that mark", async () => {
    const { work, send, mark, marks } = await startQueue();
    for (const id of await send(...names("long", 3))) await mark(id, "a");
    const { calls, finish } = await work({ concurrency: 3 });
    expect([calls, (await marks()).length]).toEqual([names("long", 3), 6]);
    await finish("long1");
    expect(await marks()).toHaveLength(4);
  });

  it.each(["ab", "abc"])("runs alone after the crashes of %s", async (crashed) => {
    const { work, send, mark, marks, pass, held } = await startQueue();
    const [, suspect] = await send("longBefore", "longSuspect", "after0", "after1");
    await mark(suspect, crashed);
    const { calls, finish } = await work({ concurrency: 4 });
    await pass(5000);
    expect([calls, await held()]).toEqual([["longBefore"], [2]]);
    await finish("longBefore");
    await pass(5000);
    expect([calls, await held()]).toEqual([["longBefore", "longSuspect"], [1]]);
    expect(await marks()).toHaveLength(crashed.length + 1);
    await finish("longSuspect");
    await pass(200);
    expect([calls.slice(2).toSorted(), await marks()]).toEqual([["after0", "after1"], []]);
  });

  it.each(["ends", "is skipped", "loses its worker"])(
    "runs alone among its client's queues until it %s",
    async (how) => {
      const { t, mails, work, send, mark, pass } = await startQueue();
      const post = (value) => t.client.send(mails, value).then(() => pass());
      const other = await work({ concurrency: 2 }, mails);
      await post("longMail");
      const [suspect] = await send("longSuspect");
      await mark(suspect, "ab");
      const { calls, finish, worker } = await work({}, {}, other.client);
      await pass(5000);
      await post("later");
      expect([calls, other.calls]).toEqual([[], ["longMail"]]);
      if (how === "ends") {
        await other.finish("longMail");
        expect([calls, other.calls]).toEqual([["longSuspect"], ["longMail"]]);
        await finish("longSuspect");
      } else if (how === "is skipped") {
        await t.admin.subscriptions.skip("jobs", "workers", 1);
        await Promise.all([t.admin.topics.unload("jobs"), pass(2000)]);
      } else await worker.close();
      await pass(200);
      expect(other.calls).toEqual(["longMail", "later"]);
    },
  );

  it.each([
    [{}, 60_000],
    [{ handlerTimeoutMs: 200_000 }, 200_000],
  ])("holds back other queues with %j for at most %i ms", async (options, ms) => {
    const { t, mails, work, send, mark, pass } = await startQueue(options);
    const other = await work({ concurrency: 2 }, mails);
    await t.client.send(mails, "longParent");
    await mark((await send("longSuspect"))[0], "ab");
    const { calls } = await work({}, {}, other.client);
    await pass(3000);
    await t.client.send(mails, "child");
    await pass(ms - 3000);
    expect([calls, other.calls]).toEqual([[], ["longParent"]]);
    await pass(4000);
    expect([calls, other.calls]).toEqual([["longSuspect"], ["longParent", "child"]]);
  });

  it("waits for withdrawals once in a series of suspects, but always before a dead letter", async () => {
    const { work, send, mark, pass, dead } = await startQueue();
    for (const [i, id] of (await send("a", "b", "c", "bomb")).entries()) await mark(id, i < 3 ? "ab" : "abcd");
    const { calls } = await work();
    await pass(1900);
    expect(calls).toEqual([]);
    await pass(600);
    expect([calls, (await dead()).length]).toEqual([["a", "b", "c"], 0]);
    await pass(2000);
    expect(await dead()).toHaveLength(1);
  });

  it("becomes a dead letter after four, whatever its attempts are", async () => {
    const { work, send, mark, marks, pass, dead } = await startQueue({ attempts: 20 });
    const [bomb] = await send("bomb", "good");
    await mark(bomb, "abcd");
    const { calls } = await work();
    await pass(3000);
    const [letter, ...others] = await dead();
    expect([calls, letter.text(), others, await marks()]).toEqual([["good"], "bomb", [], []]);
    expect(letter.properties.DEAD_LETTER_MESSAGE).toBe("its worker crashed in 4 calls");
  });

  it.each([
    ["abc", ["longBefore"], 0],
    ["abcd", ["longBefore"], 0],
    ["abcde", ["longBefore", "after"], 1],
  ])("keeps the other marks of %s if one is withdrawn", async (crashed, started, letters) => {
    const { work, send, mark, pass, dead } = await startQueue();
    const [, id] = await send("longBefore", "suspect", "after");
    await mark(id, crashed);
    const { calls } = await work({ concurrency: 2 });
    await mark(id, "b", null);
    await pass(5000);
    expect([calls, (await dead()).length]).toEqual([started, letters]);
  });

  it("becomes a dead letter in a retry too, with its attempts", async () => {
    const { work, send, mark, pass, read, dead } = await startQueue();
    const first = await work();
    await send("bad");
    await first.worker.close();
    await mark((await read(RETRY))[0].messageId, "abcd");
    const { calls } = await work();
    await pass(5000);
    const { properties } = (await dead())[0];
    expect([calls, properties]).toMatchObject([[], { DEAD_LETTER_ERROR: "WorkerCrashed", DEAD_LETTER_ATTEMPTS: "2" }]);
  });

  it("has as many crashes as workers have left a mark, whatever the other jobs have", async () => {
    // The ids of the jobs 1 and 10 start alike.
    const workers = fc.tuple(fc.constantFrom("", "a", "aab", "abc", "abcd", "abcde"), fc.constantFrom("", "a", "e"));
    const histories = fc.tuple(fc.constant(["abcd", "d"]), fc.constant(["dcba", "e"]), workers, workers);
    const property = fc.property(histories, async (histories) => {
      const { work, send, mark, pass, dead } = await startQueue();
      const all = names("job", 11);
      const ids = [];
      for (const name of all) ids.push(...(await send(name)));
      const jobs = [1, 10, 0, 2];
      for (const [nth, [marked]] of histories.entries()) await mark(ids[jobs[nth]], marked);
      const { calls } = await work();
      const doomed = [];
      for (const [nth, [marked, withdrawn]] of histories.entries()) {
        await mark(ids[jobs[nth]], withdrawn, null);
        if (new Set(marked).difference(new Set(withdrawn)).size >= 4) doomed.push(all[jobs[nth]]);
      }
      for (let i = 0; i < 4; i++) await pass(3000);
      expect((await dead()).map((letter) => letter.text()).sort()).toEqual(doomed.sort());
      expect(calls.sort()).toEqual(all.filter((name) => !doomed.includes(name)).sort());
    });
    await fc.assert(property, { seed: 1, numRuns: 1, endOnFailure: true });
  });

  it("starts as soon as workers that live withdraw their marks", async () => {
    const { work, send, mark, pass } = await startQueue();
    const [id] = await send("a");
    await mark(id, "abcd");
    const { calls } = await work();
    await pass(1000);
    await mark(id, "abc", null);
    expect(calls).toEqual(["a"]);
  });
});

describe("a worker without the topic of the marks", () => {
  it("works, says so, does not create it, and uses it once it exists", async () => {
    const { t, work, send, pass, marks } = await startQueue();
    await t.admin.topics.delete(MARKS);
    const { client, calls } = await work();
    await send("a");
    const stall = { kind: "crashCount", topic: `persistent://public/default/${MARKS}`, subscription: "workers" };
    expect([calls, client.health()]).toMatchObject([["a"], { ready: true, stalls: [stall] }]);
    expect((await t.admin.topics.list("public/default")).join()).not.toContain(MARKS);
    await t.admin.topics.create(MARKS);
    await pass(70_000);
    await send("long");
    expect([client.health().stalls, (await marks()).length]).toEqual([undefined, 1]);
  });

  it("goes on if the topic refuses a mark", async () => {
    const { t, work, send, pass } = await startQueue();
    const { client, calls } = await work();
    await t.admin.topics.terminate(MARKS);
    await send("a", "b");
    await pass(2100);
    expect([calls, client.health().stalls?.map(({ kind }) => kind)]).toEqual([["a", "b"], ["crashCount"]]);
  });
});
