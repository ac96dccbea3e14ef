import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { MessageId } from "../../../messages/message-id.ts";
import { acks, start, take, type WithConsumer } from "../../../testing/consumer-fixture.ts";
import { type Fixture, outcome } from "../../../testing/fixture.ts";
import type { Consumer } from "../../options/consumer.ts";

describe("a seek", () => {
  /** Makes the broker close the consumer before it responds to a seek, as Pulsar does. */
  function dropOnSeek({ broker }: Fixture): void {
    broker.on(CommandType.SEEK, ({ consumerId, requestId }, connection) => {
      connection.send({ type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: 0 } });
      connection.send({ type: CommandType.SUCCESS, body: { requestId } });
      return true;
    });
  }

  async function seek(fixture: WithConsumer, ...to: Parameters<Consumer["seek"]>): Promise<void> {
    const seeking = fixture.consumer.seek(...to);
    await fixture.settle();
    await seeking;
  }

  it("resolves once the consumer has subscribed again", async () => {
    const fixture = await start();
    const { broker, consumer, drain, settle } = fixture;
    dropOnSeek(fixture);
    for (let entryId = 0; entryId < 3; entryId++) broker.deliver({ entryId, texts: [String(entryId)] });
    await settle();
    const seeking = consumer.seek(MessageId.of({ ledgerId: 1, entryId: 1 }));
    broker.deliver({ entryId: 3, texts: ["on its way"] });
    await settle();
    await seeking;
    expect([consumer.queuedMessages, broker.of(CommandType.SUBSCRIBE).length]).toEqual([0, 2]);
    for (let entryId = 1; entryId < 4; entryId++) broker.deliver({ entryId, texts: [String(entryId)] });
    expect(await drain()).toEqual(["2", "3"]);
  });

  it("to a message inside a batch starts after that message, or at it if inclusive", async () => {
    const fixture = await start();
    const { broker, drain } = fixture;
    dropOnSeek(fixture);
    const id = MessageId.fromBytes(MessageId.of({ ledgerId: 1, entryId: 4, batchIndex: 1, batchSize: 4 }).toBytes());
    await seek(fixture, id);
    broker.deliver({ entryId: 4, texts: ["a", "b", "c", "d"] });
    expect(await drain()).toEqual(["c", "d"]);
    await seek(fixture, id, { inclusive: true });
    broker.deliver({ entryId: 4, texts: ["a", "b", "c", "d"] });
    expect(await drain()).toEqual(["b", "c", "d"]);
    expect(broker.of(CommandType.SEEK).map((s) => s.messageId?.ackSet?.[0]?.low)).toEqual([0b1100, 0b1110]);
  });

  it("to a time replaces an earlier seek to an id", async () => {
    const fixture = await start();
    const { broker, drain } = fixture;
    dropOnSeek(fixture);
    await seek(fixture, MessageId.of({ ledgerId: 1, entryId: 4 }));
    await seek(fixture, new Date(77));
    expect(broker.of(CommandType.SEEK)[1]?.messagePublishTime).toBe(77);
    broker.deliver({ entryId: 4, texts: ["a"] });
    expect(await drain()).toEqual(["a"]);
  });

  it("is retried if the connection ends in the meantime", async () => {
    const { broker, consumer, clock } = await start();
    let times = 0;
    broker.on(CommandType.SEEK, (_, connection) => {
      if (times++ > 0) return false;
      connection.drop();
      return true;
    });
    const seeking = outcome(consumer.seek(5));
    await clock.advance(1000);
    expect([await seeking, times]).toEqual(["resolved", 2]);
  });

  it("rejects with the broker's error without ending the consumer", async () => {
    const { broker, consumer, drain } = await start();
    broker.on(CommandType.SEEK, ({ requestId }, connection) => {
      const body = { requestId, error: ServerError.NotAllowedError, message: "no" };
      connection.send({ type: CommandType.ERROR, body });
      return true;
    });
    expect(await outcome(consumer.seek(5))).toBe("NotAllowedError");
    broker.deliver({ entryId: 4, texts: ["a"] });
    expect(await drain()).toEqual(["a"]);
  });

  it("is rejected while another seek is in progress", async () => {
    const fixture = await start();
    dropOnSeek(fixture);
    const seeks = [fixture.consumer.seek(MessageId.earliest), fixture.consumer.seek(MessageId.latest)].map(outcome);
    await fixture.settle();
    expect(await Promise.all(seeks)).toEqual(["resolved", "NotAllowedError"]);
    expect(fixture.broker.of(CommandType.SEEK).length).toBe(1);
    await seek(fixture, MessageId.latest);
    expect(fixture.broker.of(CommandType.SEEK).length).toBe(2);
  });

  it("times out without a connection", async () => {
    const { broker, consumer, clock } = await start();
    await broker.stop();
    broker.connection.drop();
    await clock.settle();
    const seeking = outcome(consumer.seek(5));
    await clock.advance(60_000);
    expect(await seeking).toBe("Timeout");
  });

  it("with a function moves only the topics that get a position", async () => {
    const { broker, client } = await start();
    const consumer = await client.subscribe({ topics: ["a", "b", "c"], subscription: "s" });
    await consumer.seek((topic) => ({ a: 77, c: MessageId.of({ ledgerId: 1, entryId: 4 }) })[topic.slice(-1)]);
    const topics = new Map(broker.of(CommandType.SUBSCRIBE).map((s) => [s.consumerId, s.topic.slice(-1)]));
    const seeks = broker.of(CommandType.SEEK);
    expect(seeks.map((s) => [topics.get(s.consumerId), s.messagePublishTime, s.messageId?.entryId])).toEqual([
      ["a", 77, undefined],
      ["c", undefined, 4],
    ]);
  });
});

describe("acknowledgements during a seek", () => {
  /** Starts a seek that gets no response, between the acknowledgements of two messages. */
  async function startSeeking(options = {}, prepare = (_) => undefined) {
    const f = await start({ ackReceiptEnabled: true, ...options });
    const { broker, consumer, clock } = f;
    for (const entryId of [0, 1]) broker.deliver({ entryId, texts: ["a"] });
    const [first, second] = await take(consumer, 2);
    const seeks = [];
    broker.on(CommandType.SEEK, (command, connection) => seeks.push({ ...command, connection }) > 0);
    const acknowledged = [outcome(consumer.acknowledge(first))];
    await prepare(f);
    const seeking = outcome(consumer.seek(MessageId.earliest));
    await f.settle();
    acknowledged.push(outcome(consumer.acknowledge(second)));
    await clock.advance(1000);
    /** Responds to the latest SEEK, and returns the results of the seek and of the acknowledgements. */
    const respond = async (error?) => {
      const { consumerId, requestId, connection } = seeks.at(-1);
      if (error === undefined) {
        connection.send({ type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: 0 } });
        connection.send({ type: CommandType.SUCCESS, body: { requestId } });
      } else connection.send({ type: CommandType.ERROR, body: { requestId, error, message: "on purpose" } });
      await clock.advance(1000);
      return Promise.all([seeking, ...acknowledged]);
    };
    return { ...f, respond };
  }

  const drop = ({ broker, settle }) => {
    broker.connection.drop();
    return settle();
  };

  it.each([
    ["is connected", undefined],
    ["has to connect first", drop],
  ])("resolve and are never sent if the seek succeeds for a consumer that %s", async (_, prepare) => {
    const f = await startSeeking({}, prepare);
    expect([await f.respond(), acks(f)]).toEqual([["resolved", "resolved", "resolved"], []]);
  });

  it("are not sent between two attempts", async () => {
    const f = await startSeeking();
    await drop(f);
    await f.clock.advance(1000);
    await f.respond();
    expect([f.broker.of(CommandType.SEEK).length, acks(f)]).toEqual([2, []]);
  });

  it("are sent if the seek fails", async () => {
    const f = await startSeeking();
    expect(acks(f)).toEqual([]);
    expect(await f.respond(ServerError.NotAllowedError)).toEqual(["NotAllowedError", "resolved", "resolved"]);
    expect(acks(f)).toEqual([["individual", "0", "1"]]);
  });

  it.each([
    [undefined, []],
    [ServerError.NotAllowedError, [["individual", "0", "1"]]],
  ])("keep a drain waiting for the response %s", async (error, sent) => {
    const f = await startSeeking();
    const closing = f.consumer.close({ drain: true });
    await f.clock.advance(1000);
    await f.respond(error);
    expect([await closing, acks(f)]).toEqual([{ drained: true }, sent]);
  });

  it("reject if the consumer closes first", async () => {
    const f = await startSeeking();
    const [closed] = await Promise.all([f.consumer.close(), f.settle()]);
    expect(closed).toMatchObject({ drained: false });
    expect([await f.respond(), acks(f)]).toEqual([["AlreadyClosed", "AlreadyClosed", "AlreadyClosed"], []]);
  });

  it("reject if they are dropped with the connection to keep the order of a key, and the seek then fails", async () => {
    const f = await start({ ackReceiptEnabled: true });
    const called = Promise.withResolvers();
    const finish = Promise.withResolvers();
    void f.consumer.run((message) => called.resolve(message) ?? finish.promise, { orderedByKey: true, concurrency: 2 });
    f.broker.deliver({ entryId: 0, texts: ["a"], metadata: { partitionKey: "k" } });
    await f.settle();
    const seeks = [];
    f.broker.on(CommandType.SEEK, (command, connection) => seeks.push({ ...command, connection }) > 0);
    const seeking = outcome(f.consumer.seek(MessageId.earliest));
    await f.settle();
    const acknowledged = outcome(f.consumer.acknowledge(await called.promise));
    await f.clock.advance(200);
    f.broker.connection.drop();
    await f.clock.advance(1000);
    const { requestId, connection } = seeks.at(-1);
    connection.send({
      type: CommandType.ERROR,
      body: { requestId, error: ServerError.NotAllowedError, message: "no" },
    });
    await f.clock.advance(1000);
    expect([await seeking, await acknowledged, acks(f)]).toEqual(["NotAllowedError", "ConnectionClosed", []]);
    finish.resolve();
  });
});
