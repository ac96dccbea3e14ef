import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { stringSchema } from "../../schema/primitive-schemas.ts";
import { isSettled, outcome, startFixture } from "../../testing/fixture.ts";
import { coordinateTransactions } from "../../testing/transaction-fixture.ts";

/** Starts a producer whose messages go to a lazily started partition. The broker accepts that partition on `open`. */
async function start(options = {}) {
  const f = await startFixture();
  const { broker, client, clock, settle } = f;
  coordinateTransactions(broker);
  const lazy = { topic: "lazy", lazyStartPartitionedProducers: true, messageRouter: () => 1 };
  const producer = await client.createProducer({ ...lazy, ...options });
  broker.on(CommandType.PRODUCER, () => true);
  const answer = async (type, body) => {
    await settle();
    broker.off(CommandType.PRODUCER);
    broker.connection.send({ type, body: { requestId: broker.of(CommandType.PRODUCER).at(-1).requestId, ...body } });
    await settle();
    await clock.advance(10);
  };
  return {
    ...f,
    producer,
    send: (...texts) => Promise.all(texts.map((text) => outcome(producer.send(text)))),
    open: (lastSequenceId = -1) => answer(CommandType.PRODUCER_SUCCESS, { producerName: "p", lastSequenceId }),
    refuse: () => answer(CommandType.ERROR, { error: ServerError.IncompatibleSchema, message: "on purpose" }),
    sent: () => broker.sent.flatMap(({ texts }) => texts).join(""),
  };
}

const BLOCKING = { maxPendingMessages: 2, blockIfQueueFull: true };

describe("a partition that is opening", () => {
  it.each([{}, BLOCKING])("sends its messages in order before a flush resolves: %j", async (options) => {
    const f = await start({ producerName: "p", batchingMaxPublishDelayMs: 5000, ...options });
    const results = f.send(..."abcde");
    const flushed = f.producer.flush();
    await f.clock.advance(100);
    expect(await isSettled(flushed)).toBe(false);
    await f.open(41);
    expect([f.sent(), f.broker.sent[0].body.sequenceId]).toEqual(["abcde", 42]);
    expect([await results, await outcome(flushed)]).toEqual([Array(5).fill("resolved"), "resolved"]);
  });

  it.each([{}, BLOCKING])("never sends the messages that have timed out, and frees their room: %j", async (options) => {
    const f = await start({ sendTimeoutMs: 1000, ...options });
    const results = Promise.all([f.send(..."abc"), outcome(f.producer.flush())]);
    await f.clock.advance(1100);
    expect([(await results).flat(), f.client.pendingBytes]).toEqual([Array(4).fill("Timeout"), 0]);
    void f.send(..."de");
    await f.open();
    expect(f.sent()).toBe("de");
  });

  it("counts the wait towards the send timeout", async () => {
    const f = await start({ sendTimeoutMs: 1000 });
    f.broker.autoReceipts = false;
    const results = f.send("a");
    await f.clock.advance(600);
    await f.open();
    expect(await isSettled(results)).toBe(false);
    await f.clock.advance(500);
    expect([await isSettled(results), await results]).toEqual([true, ["Timeout"]]);
  });

  it("rejects its messages if the broker refuses it, and opens again for the next one", async () => {
    const f = await start();
    const results = Promise.all([f.send(..."ab"), outcome(f.producer.flush())]);
    await f.refuse();
    expect((await results).flat()).toEqual(Array(3).fill("IncompatibleSchema"));
    void f.send("c");
    await f.clock.advance(100);
    expect(f.sent()).toBe("c");
  });

  it("stores its messages before a close", async () => {
    const f = await start();
    const results = f.send(..."ab");
    const closing = f.producer.close();
    await f.clock.advance(2900);
    await f.open();
    await closing;
    expect([await results, f.sent()]).toEqual([["resolved", "resolved"], "ab"]);
  });

  it("rejects its messages after a close has waited for 3 s", async () => {
    const f = await start();
    const results = Promise.all([f.send("a"), f.producer.close()]);
    await f.clock.advance(3100);
    expect([await isSettled(results), (await results)[0]]).toEqual([true, ["AlreadyClosed"]]);
  });
});

it("a message with its own schema waits for the topic that has replaced the partitions, and keeps its place", async () => {
  const f = await start();
  const [{ producerId }] = f.broker.of(CommandType.PRODUCER);
  f.broker.off(CommandType.PARTITIONED_METADATA);
  f.broker.on(CommandType.GET_OR_CREATE_SCHEMA, ({ requestId }, connection) => {
    const body = { requestId, schemaVersion: Uint8Array.of(1) };
    connection.send({ type: CommandType.GET_OR_CREATE_SCHEMA_RESPONSE, body });
    return true;
  });
  f.broker.connection.send({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId: 0 } });
  await f.settle();
  void f.producer.send({ value: "a", schema: stringSchema() });
  void f.send("b");
  await f.open();
  expect(f.broker.of(CommandType.GET_OR_CREATE_SCHEMA)).toMatchObject([{ topic: "persistent://public/default/lazy" }]);
  expect(f.sent()).toBe("ab");
});
