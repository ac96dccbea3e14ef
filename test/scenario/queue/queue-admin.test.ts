import { defineQueue, FinalError, jsonSchema, MessageId, stringSchema } from "@pulsewire/client";
import { QueueAdmin } from "@pulsewire/client/admin";
import { sourceOf } from "@pulsewire/workbench/letters/letter";
import { returnLetters } from "@pulsewire/workbench/letters/return-letters";
import { stretchesOf } from "@pulsewire/workbench/letters/stretches";
import { describe, expect, it, vi } from "vitest";
import { decryptingWith, encryptingWith } from "../consuming/key-pairs.ts";
import { RETRY, startQueue } from "./queue-fixture.ts";

const JOBS = "persistent://public/default/jobs";
const DLQ = `${JOBS}-workers-DLQ`;
const HOUR = { deliverAfterMs: 3_600_000 };
const OLD_LETTER = { REAL_TOPIC: JOBS, REAL_SUBSCRIPTION: "workers", ORIGIN_MESSAGE_ID: "1:2:-1", RECONSUMETIMES: "4" };
const ENCRYPTING = encryptingWith("new");
const BOTH_KEYS = {
  ...ENCRYPTING,
  cryptoKeyReader: {
    getPublicKey: (...given) => ENCRYPTING.cryptoKeyReader.getPublicKey(...given),
    getPrivateKey: (...given) => decryptingWith("new").cryptoKeyReader.getPrivateKey(...given),
  },
};

/** A send can move the clock by a millisecond. */
const about = (ms) => expect.closeTo(ms, -1);

async function startAdmin(options = {}) {
  const fixture = await startQueue(options);
  const { t, jobs, pass } = fixture;
  // A call waits for the timers of acknowledgements and batches.
  const settled = async (promise) => {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    while (!isSettled) await pass(1);
    return promise;
  };
  const adminOf = (queue, client = t.client) => new QueueAdmin(queue, { client, admin: t.admin });
  const queue = adminOf(jobs);
  const list = (state, of = queue) => settled(Array.fromAsync(of.jobs(state)));
  return {
    ...fixture,
    queue,
    adminOf,
    settled,
    list,
    values: async (state) => (await list(state)).map(({ value }) => value),
    /** Stores messages as another client does. */
    async store(topic, values, options = {}, message = {}) {
      await using producer = await t.client.createProducer({ topic, schema: jobs.schema, ...options });
      return await settled(Promise.all(values.map((value) => producer.send(value, message))));
    },
  };
}

describe("status", () => {
  it("counts each job once, with a busy worker and with none", async () => {
    const { t, jobs, queue, work, send, pass } = await startAdmin({ retryDelayMs: 3_600_000 });
    const worker = await work({ concurrency: 2 });
    await send("bad1", "bad2", "bad3", "quick", "long1");
    await worker.finish("long1", new FinalError("no such customer"));
    await send("long2", "long3");
    await pass(5000);
    await send("a", "b", "c", "d", "e");
    for (const job of "wxyz") await t.client.send(jobs, job, HOUR);
    await pass(7000);
    const rest = { delayed: 4, retrying: 3, failed: 1 };
    expect(await queue.status()).toEqual({ waiting: 5, running: 2, ...rest, oldestWaitingMs: about(7000), workers: 1 });
    await Promise.all([worker.client.close({ timeoutMs: 0 }), pass(1000)]);
    expect(await queue.status()).toEqual({
      waiting: 7,
      running: 0,
      ...rest,
      oldestWaitingMs: about(13_000),
      workers: 0,
    });
  });

  it("takes no age from a reminder in the queue's topic, which clear spares until it is due", async () => {
    const { queue, store, send, pass, settled, values } = await startAdmin();
    expect((await queue.status()).oldestWaitingMs).toBeUndefined();
    await store(JOBS, ["due"], {}, { deliverAfterMs: 60_000 });
    await pass(61_000);
    await store(JOBS, ["reminder"], {}, { deliverAfterMs: 60_000 });
    await store(JOBS, ["soon"], {}, { deliverAfterMs: 59_000 });
    await store(JOBS, ["a", "b"]);
    await pass(30_000);
    await settled(queue.clear("waiting"));
    expect([await values("waiting"), (await queue.status()).oldestWaitingMs]).toEqual([["reminder"], 0]);
    await send("c");
    await pass(2000);
    expect((await queue.status()).oldestWaitingMs).toEqual(about(2000));
  });
});

describe("jobs", () => {
  it("has the attempts, the due time and the error, and throws only for the value of a bad job", async () => {
    const { t, jobs, adminOf, work, send, pass, list } = await startAdmin({ attempts: 2, retryDelayMs: 10_000 });
    const startMs = t.runtime.clock.now();
    await work();
    const [first] = await send("bad1");
    await pass(11_000);
    const [second] = await send("bad2");
    const later = await t.client.send(jobs, "{}", HOUR);
    await t.client.send(jobs, "no JSON", HOUR);
    expect([...(await list("failed")), ...(await list("retrying")), (await list("delayed"))[0]]).toEqual([
      { id: first.jobId, value: "bad1", failures: 2, dueAt: about(startMs + 10_000), error: "no paper" },
      { id: second.jobId, value: "bad2", failures: 1, dueAt: about(startMs + 21_000), error: undefined },
      { id: later.jobId, value: "{}", failures: 0, dueAt: about(startMs + 3_611_000), error: undefined },
    ]);
    const [good, bad] = await list("delayed", adminOf(defineQueue("jobs", { schema: jsonSchema() })));
    expect(good.value).toEqual({});
    expect(() => bad.value).toThrow(expect.objectContaining({ code: "SchemaDecoding" }));
  });

  it("closes its reader when the loop ends early", async () => {
    const { t, queue, send } = await startAdmin();
    await send("a", "b");
    for await (const _ of queue.jobs("waiting")) break;
    expect(await t.admin.subscriptions.list(JOBS)).toEqual(["workers"]);
  });
});

describe("remove", () => {
  it("compares the stamp at the position, and searches for an id without one", async () => {
    const { t, jobs, mails, queue, send, settled, values } = await startAdmin();
    const [a, b] = await send("a", "b", "c");
    const later = await t.client.send(jobs, "later", HOUR);
    const [stamp] = a.jobId.split("-");
    for (const id of [`${stamp}-${b.ledgerId}-${b.entryId}`, `${stamp}-9999-0`, await t.client.send(mails, "a")])
      expect(await settled(queue.remove(id))).toBe(false);
    for (const id of [stamp, later.jobId.split("-")[0]]) expect(await settled(queue.remove(id))).toBe(true);
    expect([await values("waiting"), await values("delayed")]).toEqual([["b", "c"], []]);
  });

  it("takes no job from the workers, and does not count as one", async () => {
    const { t, jobs, adminOf, send, settled, work } = await startAdmin();
    const [, b] = await send("long", "b", "c");
    const worker = await work();
    const seen = [];
    const client = t.createClient();
    const subscribe = client.subscribe.bind(client);
    client.subscribe = async (options) => {
      const consumer = await subscribe(options);
      const { consumers } = (await t.admin.topics.stats(JOBS)).subscriptions.workers;
      seen.push(
        consumers.map(({ availablePermits }) => availablePermits),
        (await queue.status()).workers,
      );
      return consumer;
    };
    const queue = adminOf(jobs, client);
    expect(await settled(queue.remove(b))).toBe(true);
    await worker.finish("long");
    expect([seen, worker.calls]).toEqual([
      [[0, 0], 1],
      ["long", "c"],
    ]);
  });

  it("removes a job in chunks, and refuses one of a batch, also if they are encrypted", async () => {
    const { queue, adminOf, store, list, settled } = await startAdmin();
    const chunked = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSize: 1000 };
    for (const keys of [{}, ENCRYPTING]) {
      await store(JOBS, ["a", "b"], keys);
      await store(JOBS, ["x".repeat(2500)], { ...chunked, ...keys });
    }
    const ids = (await list("waiting")).map(({ id }) => id);
    const withKey = adminOf(defineQueue("jobs", { schema: stringSchema(), ...BOTH_KEYS }));
    expect([new Set(ids).size, (await list("waiting", withKey)).map(({ id }) => id)]).toEqual([6, ids]);
    for (const i of [1, 3]) await expect(settled(queue.remove(ids[i]))).rejects.toThrow("in a batch of 2 jobs");
    for (const i of [5, 2]) expect(await settled(queue.remove(ids[i]))).toBe(true);
    expect((await list("waiting")).map(({ id }) => id)).toEqual([ids[0], ids[1], ids[3], ids[4]]);
    expect((await queue.status()).waiting).toBe(2);
  });
});

describe("retry", () => {
  it("keeps the ids of letters without one, as the command does, and agrees with it about the rest", async () => {
    const { t, queue, store, list, read, settled, work, values } = await startAdmin();
    await store(DLQ, ["a", "b", "c", "d"], {}, { properties: { ...OLD_LETTER, POSTPONED_TIMES: "7", own: "1" } });
    const ids = (await list("failed")).map(({ id }) => id);
    expect(await settled(Promise.all([queue.retry(ids[1]), queue.remove(ids[2])]))).toEqual([1, true]);
    expect(await values("failed")).toEqual(["a", "d"]);
    const cluster = { admin: t.admin, client: async () => t.client };
    const stretches = await stretchesOf(cluster, [DLQ]);
    await settled(
      returnLetters(cluster, { clock: t.runtime.clock, stretches, addressing: sourceOf, isWanted: () => true }),
    );
    expect([await settled(queue.retry()), (await queue.status()).failed]).toEqual([0, 0]);
    expect((await list("retrying")).map(({ id, failures }) => [id, failures])).toEqual(
      [1, 0, 3].map((i) => [ids[i], 0]),
    );
    expect((await read(RETRY)).map(({ properties }) => [properties.own, properties.POSTPONED_TIMES])).toEqual(
      Array(3).fill(["1", undefined]),
    );
    expect((await work()).calls).toEqual(["b", "a", "d"]);
  });

  it("refuses a second program, and sends nothing", async () => {
    const { t, queue, store, settled, read } = await startAdmin();
    await store(DLQ, ["a"], {}, { properties: OLD_LETTER });
    const subscription = "pulsewire-console-returned";
    const other = await t.client.subscribe({
      topic: DLQ,
      subscription,
      type: "Exclusive",
      initialPosition: "Earliest",
    });
    await expect(settled(queue.retry())).rejects.toMatchObject({ code: "ConsumerBusy", retryable: true });
    expect(await read(RETRY)).toEqual([]);
    await other.close();
    expect(await settled(queue.retry())).toBe(1);
  });

  it("encrypts the copy of an encrypted job, and leaves that job if it lacks a key", async () => {
    const { queue, adminOf, store, settled, list } = await startAdmin();
    await store(DLQ, ["secret"], { batchingEnabled: false, ...ENCRYPTING }, { properties: OLD_LETTER });
    await store(DLQ, ["plain"], {}, { properties: OLD_LETTER });
    const adminWith = (keys) => adminOf(defineQueue("jobs", { schema: stringSchema(), ...keys }));
    await expect(settled(queue.retry())).rejects.toThrow("retried: 1, left: 1");
    await expect(settled(adminWith(ENCRYPTING).retry())).rejects.toThrow("retried: 0, left: 1");
    const withKeys = adminWith(BOTH_KEYS);
    expect(await settled(withKeys.retry())).toBe(1);
    expect((await list("retrying", withKeys)).map(({ value }) => value)).toEqual(["plain", "secret"]);
    const [, sealed] = await list("retrying");
    expect(() => sealed.value).toThrow("is encrypted");
  });
});

describe("a wrong call", () => {
  it("is rejected, and changes nothing", async () => {
    const { t, jobs, queue, store, send } = await startAdmin();
    await store(DLQ, ["a"], {}, { properties: OLD_LETTER });
    const [sent] = await send("b");
    for (const call of ["retry", "remove"]) {
      for (const id of [undefined, null, "", 7, {}, "order 7"])
        await expect(queue[call](id)).rejects.toThrow("needs a jobId");
      for (const id of [String(sent), MessageId.of(sent)])
        await expect(queue[call](id)).rejects.toThrow(`not the message id ${sent}`);
    }
    for (const state of [undefined, "running"]) {
      await expect(queue.clear(state)).rejects.toThrow("clear needs the state");
      expect(() => queue.jobs(state)).toThrow("jobs needs the state");
    }
    const { client, admin } = t;
    expect(() => new QueueAdmin("jobs", { client, admin })).toThrow("defineQueue");
    for (const options of [undefined, { client }, { admin }, { client: admin, admin: client }, { client, admin, x: 1 }])
      expect(() => new QueueAdmin(jobs, options)).toThrow("InvalidConfiguration");
    expect(await queue.status()).toMatchObject({ waiting: 1, failed: 1 });
  });

  it("creates no missing topic or subscription", async () => {
    const { t, adminOf, send, settled, list } = await startAdmin();
    const [id] = await send("a");
    const callsOf = (queue) => [
      queue.status(),
      queue.remove(id),
      queue.retry(),
      queue.retry(id),
      ...["waiting", "delayed", "retrying", "failed"].flatMap((state) => [queue.clear(state), list(state, queue)]),
      queue.pause(),
      queue.resume(),
      queue.isPaused(),
    ];
    const codesOf = async (name) =>
      (await settled(Promise.allSettled(callsOf(adminOf(defineQueue(name)))))).map(({ reason }) => reason?.code);
    const records = Array(3).fill("TopicNotFound");
    await t.admin.topics.create("plain");
    await t.admin.subscriptions.create("bare", "workers");
    const before = await t.admin.topics.list("public/default");
    expect(await codesOf("typo")).toEqual(Array(15).fill("TopicNotFound"));
    expect(await codesOf("plain")).toEqual([...Array(12).fill("SubscriptionNotFound"), ...records]);
    expect(await codesOf("bare")).toEqual([...Array(12).fill(undefined), ...records]);
    expect([await t.admin.topics.list("public/default"), await t.admin.subscriptions.list("plain")]).toEqual([
      before,
      [],
    ]);
  });
});

describe("a removal that the broker confirms and then loses", () => {
  /** Like Pulsar, the broker shows the removal while it creates the cursor's ledger, and an unload then undoes it. */
  async function startLosing(losses) {
    const fixture = await startAdmin();
    const { topics, subscriptions } = fixture.t.admin;
    const ids = [];
    for (const value of ["first", "second", "third"]) ids.push(await fixture.t.client.send(fixture.jobs, value));
    const internalStats = topics.internalStats.bind(topics);
    const { markDeletePosition } = (await internalStats(JOBS)).cursors.workers;
    let left = losses;
    vi.spyOn(topics, "internalStats").mockImplementation(async (name) => {
      const stats = await internalStats(name);
      const { workers } = stats.cursors;
      if (name !== JOBS || workers.markDeletePosition === markDeletePosition || left-- <= 0) return stats;
      await subscriptions.resetCursor(JOBS, "workers", ids[0]);
      return { ...stats, cursors: { workers: { ...workers, state: "SwitchingLedger" } } };
    });
    return { ...fixture, ids, lossesLeft: () => Math.max(0, left) };
  }

  it("is repeated by remove", async () => {
    const { queue, ids, settled, values, lossesLeft } = await startLosing(2);
    expect(await settled(queue.remove(ids[0]))).toBe(true);
    expect([lossesLeft(), await values("waiting")]).toEqual([0, ["second", "third"]]);
  });

  it("is repeated by clear", async () => {
    const { queue, settled, values, lossesLeft } = await startLosing(2);
    await settled(queue.clear("waiting"));
    expect([lossesLeft(), await values("waiting")]).toEqual([0, []]);
  });

  it("rejects if the broker loses it each time", async () => {
    const { queue, settled } = await startLosing(Number.POSITIVE_INFINITY);
    await expect(settled(queue.clear("waiting"))).rejects.toMatchObject({ code: "Timeout" });
  });
});

describe("a job in an unusual place", () => {
  it("counts as running, whichever topic it has come from", async () => {
    const { t, jobs, queue, work, send, pass, values } = await startAdmin({ retryDelayMs: 1000 });
    const { finish } = await work({ concurrency: 4 });
    await send("long new", "long retry");
    await finish("long retry", new Error("no paper"));
    for (const job of ["long a", "long b", "c"])
      await t.client.send(jobs, job, { deliverAfterMs: job === "c" ? 99_000 : 60_000 });
    await pass(65_000);
    expect(await queue.status()).toMatchObject({ waiting: 0, running: 4, delayed: 1, retrying: 0 });
    expect([await values("delayed"), await values("retrying")]).toEqual([["long a", "long b", "c"], ["long retry"]]);
  });

  it.each(["remove", "retry"])("loses each of its letters to %s, but not the letter between them", async (call) => {
    const { queue, store, settled, values } = await startAdmin();
    const id = "0mypk4h6tp5o472-0-0";
    const letter = (topic, job, jobId) =>
      store(topic, [job], { batchingEnabled: false }, { properties: { ...OLD_LETTER, PULSEWIRE_JOB_ID: jobId } });
    await letter(DLQ, "twice", id);
    await letter(DLQ, "other", "0mypk4h6tp5o473-0-1");
    await letter(DLQ, "twice", id);
    await letter(RETRY, "twice", id);
    await settled(queue[call](id));
    expect([await values("failed"), (await values("retrying")).length]).toEqual([["other"], call === "remove" ? 0 : 3]);
  });
});
