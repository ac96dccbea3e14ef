import { CommandType, ProducerAccessMode, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { isSettled, outcome, startFixture } from "../testing/fixture.ts";
import { start } from "../testing/producer-fixture.ts";
import { defineTopic } from "./options/topic-definition.ts";

describe("a producer that connects", () => {
  it("rejects once and releases its resources if the broker rejects it", async () => {
    const { client, broker, clock } = await startFixture();
    broker.refuse(CommandType.PRODUCER, ServerError.ProducerBusy);
    expect(await outcome(client.createProducer({ topic: "t", producerName: "n" }))).toBe("ProducerBusy");
    expect(broker.of(CommandType.PRODUCER).length).toBe(1);
    await client.close();
    expect(clock.pendingTimers).toBe(0);
  });

  it("ends and rejects its sends if it was fenced", async () => {
    const { broker, producer, clock, client } = await start({ accessMode: "Exclusive" });
    broker.autoReceipts = false;
    const send = outcome(producer.send("x"));
    broker.refuse(CommandType.PRODUCER, ServerError.ProducerFenced);
    broker.connection.drop();
    await clock.advance(500);
    expect(await send).toBe("ProducerFenced");
    expect(await outcome(producer.send("y"))).toBe("ProducerFenced");
    expect(client.pendingBytes).toBe(0);
  });

  it("retries while the broker still has its predecessor from the old connection", async () => {
    const { broker, producer, clock } = await start({ producerName: "n" });
    broker.refuse(CommandType.PRODUCER, ServerError.ProducerBusy);
    broker.connection.drop();
    await clock.advance(2000);
    expect(producer.isConnected).toBe(false);
    broker.off(CommandType.PRODUCER);
    await clock.advance(3000);
    expect(producer.isConnected).toBe(true);
  });

  it("waits indefinitely in WaitForExclusive mode", async () => {
    const { client, broker, clock } = await startFixture({ operationTimeoutMs: 1000 });
    let ready: () => void = () => undefined;
    broker.on(CommandType.PRODUCER, ({ requestId, producerAccessMode }, connection) => {
      if (producerAccessMode !== ProducerAccessMode.WaitForExclusive) {
        connection.send({
          type: CommandType.ERROR,
          body: { requestId, error: ServerError.ProducerBusy, message: "taken" },
        });
        return true;
      }
      const answer = (producerReady: boolean): void =>
        connection.send({ type: CommandType.PRODUCER_SUCCESS, body: { requestId, producerName: "n", producerReady } });
      answer(false);
      ready = () => answer(true);
      return true;
    });
    const opening = client.createProducer({ topic: "t", accessMode: "WaitForExclusive" });
    await clock.advance(60_000);
    expect(await isSettled(opening)).toBe(false);
    ready();
    expect((await opening).producerName).toBe("n");
  });

  it("adopts the broker's last sequence id only the first time", async () => {
    const { client, broker, clock } = await startFixture();
    broker.lastSequenceId = 41;
    const producer = await client.createProducer({ topic: "t", producerName: "n", batchingEnabled: false });
    expect(producer.lastSequenceId).toBe(41);
    await producer.send("a");
    broker.lastSequenceId = 7;
    broker.connection.drop();
    await clock.advance(200);
    await producer.send("b");
    expect(broker.sent.map((s) => s.body.sequenceId)).toEqual([42, 43]);
  });
});

describe("closing a producer", () => {
  it("sends open batches and waits for their receipts", async () => {
    const { broker, producer } = await start({ batchingMaxPublishDelayMs: 60_000 });
    const send = producer.send("x");
    await producer.close();
    expect((await send).entryId).toBe(0);
    expect(broker.types.slice(-2)).toEqual([CommandType.SEND, CommandType.CLOSE_PRODUCER]);
    expect(await outcome(producer.send("y"))).toBe("AlreadyClosed");
    await producer.close();
  });

  it("rejects unconfirmed messages without a connection", async () => {
    const { broker, producer, client, settle, clock } = await start();
    broker.autoReceipts = false;
    const sent = outcome(producer.send("x"));
    await clock.advance(5);
    await broker.stop();
    broker.connection.drop();
    await settle();
    const waiting = outcome(producer.send("y"));
    await producer.close();
    expect([await sent, await waiting]).toEqual(["AlreadyClosed", "AlreadyClosed"]);
    await client.close();
    expect([client.pendingBytes, clock.pendingTimers]).toEqual([0, 0]);
  });

  it("settles every send even if the connection is lost", async () => {
    const { broker, producer, settle } = await start({ batchingEnabled: false });
    broker.autoReceipts = false;
    const send = outcome(producer.send("x"));
    const closing = producer.close();
    await settle();
    expect(await isSettled(closing)).toBe(false);
    broker.connection.drop();
    await closing;
    expect(await send).toBe("AlreadyClosed");
  });
});

it("closing the client waits for a message behind a slow receipt of its key", async () => {
  const { client, broker, clock } = await startFixture();
  const [first, second] = [5000, 6000].map((sendTimeoutMs) => defineTopic("t", { sendTimeoutMs }));
  broker.autoReceipts = false;
  const sends = [first, second].map((topic) => outcome(client.send(topic, "x", { key: "k" })));
  await clock.advance(100);
  const closed = client.close();
  await clock.advance(10_000);
  await closed;
  expect(await Promise.all(sends)).toEqual(["Timeout", "Timeout"]);
});
