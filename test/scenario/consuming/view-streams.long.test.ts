import { defineTopic, MessageId, stringSchema } from "@pulsewire/client";
import { createClient, messages$, send$, status$, table$, watch$ } from "@pulsewire/client/rxjs";
import { CodecUnavailableError } from "@pulsewire/runtime";
import { startTestCluster } from "@pulsewire/server/testing";
import { firstValueFrom, take, toArray } from "rxjs";
import { describe, expect, test } from "vitest";

const topic = defineTopic("t", { schema: stringSchema() });
const startMessageId = MessageId.earliest;
const texts = (count) => Array.from({ length: count }, (_, i) => `${i}`);
const sendAll = (t, values) => Promise.all(values.map((value) => t.client.send(topic, value, { key: value })));
const readersOf = async (t) =>
  Object.keys((await t.admin.topics.stats("t")).subscriptions).filter((name) => name !== "keep");

const full = (t, options) => t.createClient(options);
const light = (t, options) => createClient({ ...t.clientOptions, ...options });

async function start(partitions = 0) {
  const t = await startTestCluster({ network: "memory", clock: "virtual" });
  if (partitions > 0) await t.admin.topics.createPartitioned("t", partitions);
  await t.admin.subscriptions.create("t", "keep", "earliest");
  return t;
}

function record(stream, select = (value) => value) {
  const seen = { values: [], end: undefined };
  const subscription = stream.subscribe({
    next: (value) => seen.values.push(select(value)),
    error: (error) => Object.assign(seen, { end: error }),
    complete: () => Object.assign(seen, { end: "complete" }),
  });
  return Object.assign(seen, { stop: () => subscription.unsubscribe() });
}

describe.each([
  ["PulsarClient", full],
  ["a light client", light],
])("with %s", (_, connect) => {
  test.each([watch$, table$])("drains while %o is busy", async (view$) => {
    await using t = await start();
    const client = connect(t);
    for (const batch of ["abc", "def"]) await sendAll(t, [...batch]);
    let closing: unknown;
    const seen = record(view$(client, { topic, ...(view$ === watch$ && { startMessageId }) }), () => {
      closing ??= client.close({ drain: true });
    });
    await t.time.advance(5000);
    expect([await closing, seen.end, await readersOf(t)]).toEqual([{ drained: true }, "complete", []]);
  });

  describe("watch$", () => {
    test("gives each subscriber all later messages, and completes with the client", async () => {
      await using t = await start();
      await using client = connect(t);
      await sendAll(t, ["early"]);
      const stream = watch$(client, { topic });
      const views = [1, 2].map(() => record(stream, ({ value }) => value));
      await t.settle();
      await sendAll(t, texts(2500));
      await t.settle();
      await client.close();
      expect(views).toMatchObject(Array(2).fill({ values: texts(2500), end: "complete" }));
    });

    test("continues after any message of a partitioned topic", async () => {
      await using t = await start(3);
      await using client = connect(t);
      await sendAll(t, texts(30));
      const all = await firstValueFrom(watch$(client, { topic, startMessageId }).pipe(take(30), toArray()));
      for (const count of [1, 14, 30]) {
        const rest = record(watch$(client, { topic, startPosition: all[count - 1].position }));
        await t.settle();
        expect([...all.slice(0, count), ...rest.values].map(({ value }) => value).sort()).toEqual(texts(30).sort());
      }
    });

    test("has a position before its first message", async () => {
      await using t = await start(2);
      await using client = connect(t);
      await sendAll(t, ["early"]);
      let startPosition = null;
      const open = () =>
        record(
          watch$(client, {
            topic,
            startPosition,
            onPosition: (latest) => {
              startPosition = latest;
            },
          }),
          ({ value }) => value,
        );
      const first = open();
      await t.settle();
      first.stop();
      await sendAll(t, ["missed"]);
      const second = open();
      await t.settle();
      expect([first.values, second.values]).toEqual([[], ["missed"]]);
    });

    test("opens after an outage that outlasts the time limit, unless the cluster has never answered", async () => {
      await using t = await start();
      await using client = connect(t);
      await using stranger = connect(t);
      await firstValueFrom(send$(client, topic, "a"));
      await t.cluster.faults.broker(0).kill();
      const [known, unknown] = [client, stranger].map((own) =>
        record(watch$(own, { topic, startMessageId }), ({ value }) => value),
      );
      await t.time.advance(100_000);
      await t.cluster.faults.broker(0).restart();
      await t.time.advance(100_000);
      expect([known, unknown]).toMatchObject([
        { values: ["a"], end: undefined },
        { values: [], end: { retryable: true } },
      ]);
    });
  });

  test("table$ emits the whole state first, and a new map for each burst", async () => {
    await using t = await start();
    await using client = connect(t);
    await sendAll(t, texts(50));
    const view = record(table$(client, { topic }));
    await t.settle();
    await sendAll(t, texts(500));
    await t.settle();
    await t.client.send("t", "", { key: "7" });
    await t.settle();
    expect(view.values.map((table) => [table.size, table.get("7")])).toEqual([
      [50, "7"],
      [500, "7"],
      [499, undefined],
    ]);
  });

  test("status$ follows an outage once, however many streams there are", async () => {
    await using t = await start(3);
    await using client = connect(t);
    const status = record(status$(client), ({ state }) => state);
    const paused = t.cluster.faults.broker(0).pause();
    for (const open of [watch$, table$]) record(open(client, { topic }));
    await t.time.advance(100);
    paused[Symbol.dispose]();
    await t.settle();
    await t.cluster.faults.broker(0).kill();
    await t.time.advance(100_000);
    await t.cluster.faults.broker(0).restart();
    await t.time.advance(100_000);
    await client.close();
    await t.settle();
    expect(status).toMatchObject({
      values: ["idle", "connecting", "connected", "disconnected", "connected", "closed"],
      end: "complete",
    });
  });

  test("status$ becomes idle when the last stream leaves during an outage", async () => {
    await using t = await start();
    await using client = connect(t);
    const status = record(status$(client), ({ state }) => state);
    const view = record(watch$(client, { topic }));
    await t.settle();
    await t.cluster.faults.broker(0).kill();
    await t.time.advance(3000);
    view.stop();
    await t.time.advance(60_000);
    expect(status.values.slice(-2)).toEqual(["disconnected", "idle"]);
  });

  test("table$ keeps the later write of a key that has moved to another partition", async () => {
    await using t = await start(2);
    await using client = connect(t);
    const view = record(table$(client, { topic }));
    await t.settle();
    await t.admin.request("POST", "/admin/v2/persistent/public/default/t/partitions", { body: 3 });
    for (const key of ["kept", "removed"]) await t.client.send("t-partition-2", "old", { key });
    await t.time.advance(1000);
    await t.client.send("t-partition-0", "new", { key: "kept" });
    await t.client.send("t-partition-0", "", { key: "removed" });
    await t.time.advance(120_000);
    expect([...view.values.at(-1)]).toEqual([["kept", "new"]]);
  });

  test("watch$ acknowledges what it reads, and ends with a drain", async () => {
    await using t = await start();
    await using client = connect(t);
    await sendAll(t, texts(5));
    const view = record(watch$(client, { topic, startMessageId }));
    await t.time.advance(1000);
    const [name] = await readersOf(t);
    expect((await t.admin.topics.stats("t")).subscriptions[name].msgBacklog).toBe(0);
    expect([await client.close({ drain: true }), view.end, await readersOf(t)]).toEqual([
      { drained: true },
      "complete",
      [],
    ]);
  });

  test("a drain drops the messages that watch$ has fetched ahead", async () => {
    await using t = await start();
    await using client = connect(t);
    for (const batch of ["abc", "def"]) await Promise.all([...batch].map((text) => t.client.send("t", text)));
    let closing: Promise<unknown> | undefined;
    const view = record(watch$(client, { topic: "t", startMessageId }), (message) => {
      closing ??= client.close({ drain: true });
      return message.text();
    });
    await t.time.advance(5000);
    await closing;
    expect([view.values.join(""), view.end]).toEqual([expect.stringMatching(/^ab?$/), "complete"]);
  });

  describe("send$", () => {
    const stored = async (t) => (await t.messages(topic)).map(({ value }) => value);

    test("sends once for each subscription, in their order, also after unsubscribing", async () => {
      await using t = await start();
      await using client = connect(t);
      const [a, b] = ["a", "b", "never"].map((value) => send$(client, topic, value));
      record(b).stop();
      const sends = [record(a), record(a)];
      await t.settle();
      expect(sends).toMatchObject(Array(2).fill({ values: [expect.any(MessageId)], end: "complete" }));
      expect(await stored(t)).toEqual(["b", "a", "a"]);
    });

    test("stores a first message from an outage", async () => {
      await using t = await start();
      await using client = connect(t);
      await t.cluster.faults.broker(0).kill();
      const sent = record(send$(client, topic, "a"));
      await t.time.advance(3000);
      await t.cluster.faults.broker(0).restart();
      await t.time.advance(25_000);
      expect([sent.end, await stored(t)]).toEqual(["complete", ["a"]]);
    });

    test("fails for a wrong value, and drops the error after unsubscribing", async () => {
      await using t = await start();
      await using client = connect(t);
      const wrong = send$(client, "t", {});
      record(wrong).stop();
      await expect(firstValueFrom(wrong)).rejects.toMatchObject({ code: "SchemaEncoding" });
    });

    test.each([0, 2])("stores %i messages before a drain ends, and fails afterwards", async (count) => {
      await using t = await start();
      const client = connect(t);
      for (const value of texts(count)) record(send$(client, topic, value));
      expect(await client.close({ drain: true })).toEqual({ drained: true });
      await expect(firstValueFrom(send$(client, topic, "late"))).rejects.toMatchObject({ code: "AlreadyClosed" });
      expect(await stored(t)).toEqual(texts(count));
    });
  });
});

describe.each([
  ["watch$", (client) => watch$(client, { topic, startMessageId })],
  ["table$", (client) => table$(client, { topic })],
  ["watch$ of a light client", (client) => watch$(client, { topic, startMessageId }), light],
  ["table$ of a light client", (client) => table$(client, { topic }), light],
  [
    "messages$",
    (client) =>
      messages$(client, { topic, subscription: "s", subscriptionMode: "NonDurable", initialPosition: "Earliest" }),
  ],
])("%s", (_, open, connect = full) => {
  test("leaves nothing open, whenever its subscriber leaves", async () => {
    await using t = await start();
    await using client = connect(t);
    await sendAll(t, ["a"]);
    await firstValueFrom(send$(client, topic, "b", { key: "b" }));
    for (let turns = 0; turns < 40; turns++) {
      const view = record(open(client));
      for (let i = 0; i < turns; i++) await new Promise((resolve) => t.client.runtime.clock.soon(resolve));
      view.stop();
      expect(view.end).toBeUndefined();
    }
    await t.settle();
    expect([await readersOf(t), client.health?.().ready ?? true]).toEqual([[], true]);
  });

  test("fails if the code for a message cannot be loaded", async () => {
    await using t = await start();
    await (await t.client.createProducer({ topic, compressionType: "ZSTD" })).send({
      key: "k",
      value: "a".repeat(9000),
    });
    const { runtime } = t.clientOptions;
    const codec = { ...runtime.codec, decompress: () => Promise.reject(new CodecUnavailableError("ZSTD", "404")) };
    await using client = connect(t, { runtime: { ...runtime, codec } });
    const view = record(open(client));
    await t.time.advance(10_000);
    expect([view.end?.message, await readersOf(t)]).toEqual([expect.stringMatching(/ZSTD: 404.*reload the page/), []]);
  });
});

test("messages$ says why it has paused, until a delivery is released", async () => {
  await using t = await start();
  await sendAll(t, texts(3));
  const view = record(messages$(await t.client.createReader({ topic, startMessageId }), { maxInFlight: 3 }));
  await t.time.advance(11_000);
  expect(t.client.health().stalls).toMatchObject([{ kind: "inFlight", reason: expect.stringContaining("use watch$") }]);
  view.values[0].release();
  await t.time.advance(11_000);
  expect(t.client.health().stalls).toBeUndefined();
});
