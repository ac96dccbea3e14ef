import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { isSettled, outcome, startFixture } from "../testing/fixture.ts";
import { defineTopic } from "./options/topic-definition.ts";

/** Starts `client.send` on a partitioned topic. The last digit of a text selects its partition. */
async function start(partitions, options = {}, clientOptions = {}) {
  const f = await startFixture({ producerIdleTimeoutMs: 3_600_000, keepAliveIntervalMs: 0, ...clientOptions });
  const { broker, client, clock, settle } = f;
  const counts = { partitions, held: undefined };
  broker.on(CommandType.PARTITIONED_METADATA, ({ requestId }, connection) => {
    const answer = (body = { response: 0, partitions: counts.partitions }) =>
      connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body: { requestId, ...body } });
    if (counts.held === undefined) answer();
    else counts.held.push(answer);
    return true;
  });
  const messageRouter = ({ key }, count) => Number(key.at(-1)) % count;
  const topic = defineTopic("t", { messageRouter, autoUpdatePartitionsIntervalMs: 10_000, ...options });
  const send = (text) => outcome(client.send(topic, text, { key: text }));
  const pass = async (ms) => {
    await settle();
    await clock.advance(ms);
    await settle();
  };
  await Promise.all([send("first 0"), pass(10)]);
  const first = broker.of(CommandType.PRODUCER);
  const partitionOf = (id) =>
    broker
      .of(CommandType.PRODUCER)
      .find(({ producerId }) => producerId === id)
      .topic.at(-1);
  return {
    ...f,
    counts,
    send,
    pass,
    /** Answers the held counts, and all later ones. */
    release(body?) {
      const { held } = counts;
      counts.held = undefined;
      for (const answer of held) answer(body);
    },
    /** Makes the broker close the producers of some partitions, as it does when it unloads or deletes them. */
    async unload(...indexes) {
      for (const { producerId } of indexes.map((index) => first[index]))
        broker.connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: 0 } });
      await pass(1000);
    },
    /** Returns the partitions that have registered since the first message. */
    registered: () =>
      broker
        .of(CommandType.PRODUCER)
        .slice(first.length)
        .map(({ topic }) => Number(topic.at(-1)))
        .sort(),
    /** Returns the later messages, each with the partition that it has reached. */
    sent: () =>
      broker.sent.slice(1).flatMap(({ body, texts }) => texts.map((text) => `${text}>${partitionOf(body.producerId)}`)),
  };
}

describe("an idle producer of client.send", () => {
  it.each([
    ["its connection", (f) => f.broker.connection.drop()],
    ["its topic", (f) => f.unload(0, 1)],
  ])("that loses %s registers only for its next messages, and keeps their order", async (_, lose) => {
    const f = await start(2);
    await lose(f);
    await f.pass(25_000);
    expect([f.registered(), f.client.health().ready]).toEqual([[], true]);
    const results = Promise.all(["a1", "b1", "c1"].map(f.send));
    await f.pass(10);
    expect([f.registered(), f.sent()]).toEqual([
      [0, 1],
      ["a1>1", "b1>1", "c1>1"],
    ]);
    expect(await results).toEqual(["resolved", "resolved", "resolved"]);
  });

  it.each([
    [{ producerName: "checkout" }, {}],
    [{ accessMode: "Exclusive" }, {}],
    [{}, { producerIdleTimeoutMs: 0 }],
  ])("registers again at once with %j and %j", async (options, clientOptions) => {
    const f = await start(2, options, clientOptions);
    await f.unload(0, 1);
    expect(f.registered()).toEqual([0, 1]);
  });

  it("wakes a single resting partition with a message for another one", async () => {
    const f = await start(2);
    await f.unload(1);
    expect(f.registered()).toEqual([]);
    f.broker.on(CommandType.PRODUCER, () => true);
    f.broker.autoReceipts = false;
    void f.send("a0");
    await f.pass(10);
    expect([f.registered(), f.sent()]).toEqual([[1], ["a0>0"]]);
  });

  it("opens another producer for its message if the broker refuses the old one for good", async () => {
    const f = await start(1);
    await f.unload(0);
    f.broker.on(CommandType.PRODUCER, ({ requestId }, connection) => {
      f.broker.off(CommandType.PRODUCER);
      const body = { requestId, error: ServerError.IncompatibleSchema, message: "on purpose" };
      connection.send({ type: CommandType.ERROR, body });
      return true;
    });
    const result = f.send("a0");
    await f.pass(10);
    expect([await result, f.sent()]).toEqual(["resolved", ["a0>0"]]);
  });

  it("registers again if the broker closes it just before its answer", async () => {
    const f = await start(1);
    await f.unload(0);
    f.broker.on(CommandType.PRODUCER, ({ requestId, producerId, producerName }, connection) => {
      f.broker.off(CommandType.PRODUCER);
      connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: 0 } });
      connection.send({ type: CommandType.PRODUCER_SUCCESS, body: { requestId, producerName } });
      return true;
    });
    const result = f.send("a0");
    await f.pass(2000);
    expect([f.registered(), await isSettled(result)]).toEqual([[0, 0], true]);
  });

  it("does not report a recovery while the broker refuses it", async () => {
    const states = [];
    const f = await start(1, { sendTimeoutMs: 500 }, { onConnectionChange: ({ state }) => states.push(state) });
    await f.unload(0);
    f.broker.refuse(CommandType.PRODUCER, ServerError.ServiceNotReady);
    states.length = 0;
    const result = f.send("a0");
    await f.pass(10_000);
    expect([await result, states.includes("connected")]).toEqual(["Timeout", false]);
  });

  it.each([
    [1, [0], "a3>0"],
    [4, [0, 1, 2, 3], "a3>3"],
  ])("follows a topic that has %d partitions after the rest", async (partitions, registered, sent) => {
    const f = await start(2);
    await f.unload(0, 1);
    f.counts.partitions = partitions;
    await f.pass(25_000);
    expect(f.registered()).toEqual([]);
    void f.send("a3");
    await f.pass(10);
    expect([f.registered(), f.sent()]).toEqual([registered, [sent]]);
  });

  it("adds no partition while one of its own rests", async () => {
    const f = await start(2);
    await f.unload(1);
    f.counts.partitions = 3;
    await f.pass(10_000);
    expect(f.registered()).toEqual([]);
  });

  it.each([
    [{}, [2]],
    [{ lazyStartPartitionedProducers: true }, []],
  ])("that is registered uses a new partition without another count: %j", async (options, registered) => {
    const f = await start(2, options);
    f.counts.partitions = 3;
    await f.pass(10_000);
    expect(f.registered()).toEqual(registered);
    f.counts.held = [];
    void f.send("a2");
    await f.pass(10);
    expect(f.sent()).toEqual(["a2>2"]);
  });

  it("that is registered sends without a count if a regular check has found no change", async () => {
    const f = await start(2);
    await f.pass(10_000);
    f.counts.held = [];
    void f.send("a1");
    await f.pass(10);
    expect(f.sent()).toEqual(["a1>1"]);
  });

  it("that is registered stops using a partition that a regular check finds missing", async () => {
    const f = await start(2);
    f.counts.partitions = 1;
    await f.pass(10_000);
    void f.send("a1");
    await f.pass(10);
    expect(f.sent()).toEqual(["a1>0"]);
  });
});

describe("messages that arrive while an idle producer reconnects", () => {
  async function startAway() {
    const f = await start(2);
    f.counts.held = [];
    f.broker.connection.drop();
    await f.settle();
    const results = Promise.all(["a0", "b1"].map(f.send));
    await f.pass(2000);
    return { ...f, results };
  }

  it("wait for one count of the partitions, and reach no deleted partition", async () => {
    const f = await startAway();
    expect([f.registered(), f.counts.held.length]).toEqual([[], 1]);
    f.release({ response: 0, partitions: 1 });
    await f.pass(10);
    expect([f.registered(), f.sent()]).toEqual([[0], ["a0>0"]]);
    expect(await f.results).toEqual(["resolved", "TopicNotFound"]);
  });

  it("are sent after another count if the first one fails", async () => {
    const f = await startAway();
    f.release({ response: 1, error: ServerError.ServiceNotReady, message: "on purpose" });
    await f.settle();
    expect(f.registered()).toEqual([]);
    await f.pass(5000);
    expect(f.sent().sort()).toEqual(["a0>0", "b1>1"]);
  });
});

describe("a producer of client.send that waits for a receipt", () => {
  it("sends its message again without a count, also after an earlier rest", async () => {
    const f = await start(2);
    await f.unload(0, 1);
    f.broker.autoReceipts = false;
    const result = f.send("a0");
    await f.pass(10);
    f.counts.held = [];
    f.broker.autoReceipts = true;
    f.broker.connection.drop();
    await f.pass(1000);
    expect([f.registered(), f.sent()]).toEqual([
      [0, 0, 1, 1],
      ["a0>0", "a0>0"],
    ]);
    expect(await result).toBe("resolved");
  });
});

describe("a close of the client", () => {
  it.each([undefined, { drain: true }])("stores the message that wakes a producer: %j", async (options) => {
    const f = await start(2);
    await f.unload(0, 1);
    f.counts.held = [];
    const result = f.send("a1");
    const closing = f.client.close(options);
    await f.pass(500);
    expect(await isSettled(closing)).toBe(false);
    f.release();
    await f.pass(10);
    expect([await result, f.sent()]).toEqual(["resolved", ["a1>1"]]);
    expect(await closing).toEqual({ drained: options !== undefined });
  });
});
