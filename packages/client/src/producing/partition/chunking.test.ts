import { CommandTopicMigratedResourceType, CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { MessageId } from "../../messages/message-id.ts";
import { type Fixture, isSettled, outcome, startFixture } from "../../testing/fixture.ts";
import type { Producer } from "../options/producer.ts";
import type { ProducerOptions } from "../options/producer-options.ts";

async function start(options: Partial<ProducerOptions> = {}): Promise<Fixture & { producer: Producer }> {
  const fixture = await startFixture();
  const producer = await fixture.client.createProducer({ topic: "t", chunkingEnabled: true, ...options });
  return { ...fixture, producer };
}

const letters = (length: number): string =>
  Array.from({ length }, (_, i) => String.fromCharCode(97 + (i % 26))).join("");

describe("a message sent in chunks", () => {
  it("becomes numbered entries that share one uuid and one sequence id", async () => {
    const { broker, producer } = await start({ chunkMaxMessageSize: 10, producerName: "p1" });
    const text = letters(25);
    const id = await producer.send({ data: text, key: "k", properties: { a: "b" } });
    expect(broker.sent.map((s) => s.texts[0])).toEqual([text.slice(0, 10), text.slice(10, 20), text.slice(20)]);
    broker.sent.forEach((s, chunkId) => {
      expect(s.body).toMatchObject({ sequenceId: 0, isChunk: true });
      const uuid = "p1-0-1";
      expect(s.entry.metadata).toMatchObject({ uuid, chunkId, numChunksFromMsg: 3, totalChunkMsgSize: 25 });
      expect(s.entry.metadata).toMatchObject({ partitionKey: "k", properties: [{ key: "a", value: "b" }] });
    });
    expect(id.chunks).toEqual([0, 1, 2].map((entryId) => ({ ledgerId: 1, entryId })));
    expect(String(id)).toBe("1:2:-1");
    expect(String(await producer.send("small"))).toBe("1:3:-1");
    expect(broker.sent[3]?.entry.metadata.numChunksFromMsg).toBeUndefined();
    expect(broker.sent[3]?.body.sequenceId).toBe(1);
  });

  it("has an id that keeps its first and last chunk when serialized", async () => {
    const { producer } = await start({ chunkMaxMessageSize: 10 });
    const id = await producer.send(letters(35));
    const copy = MessageId.fromBytes(id.toBytes());
    expect(copy.equals(id)).toBe(true);
    expect(copy.chunks).toEqual([
      { ledgerId: 1, entryId: 0 },
      { ledgerId: 1, entryId: 3 },
    ]);
  });

  it("respects the broker's limit, including keys and properties", async () => {
    const { broker, producer, client } = await start();
    const properties = { padding: "x".repeat(1000) };
    await producer.send({ data: new Uint8Array(broker.maxMessageSize * 2), properties });
    expect(broker.sent.length).toBe(3);
    for (const { entry } of broker.sent) expect(entry.payload.length).toBeLessThan(broker.maxMessageSize - 1000);
    expect(client.pendingBytes).toBe(0);
  });

  it("is compressed before it is split", async () => {
    const { broker, producer, runtime } = await start({ chunkMaxMessageSize: 1000, compressionType: "ZLIB" });
    const noise = runtime.random.bytes(2500);
    await producer.send(noise);
    const total = broker.sent.reduce((sum, s) => sum + s.entry.payload.length, 0);
    for (const { entry } of broker.sent)
      expect(entry.metadata).toMatchObject({ uncompressedSize: 2500, totalChunkMsgSize: total, compression: 2 });
    const whole = new Uint8Array(total);
    let at = 0;
    for (const { entry } of broker.sent) {
      whole.set(entry.payload, at);
      at += entry.payload.length;
    }
    expect(new Uint8Array(await runtime.codec.decompress("ZLIB", whole, 2500))).toEqual(noise);
  });

  it("counts as one pending message", async () => {
    for (const blockIfQueueFull of [false, true]) {
      const { producer, client } = await start({ chunkMaxMessageSize: 1, maxPendingMessages: 3, blockIfQueueFull });
      expect(await outcome(producer.send(letters(20)))).toBe("resolved");
      const more = [producer.send(letters(20)), producer.send(letters(20)), producer.send(letters(20))];
      expect(await Promise.all(more.map(outcome))).toEqual(["resolved", "resolved", "resolved"]);
      expect(client.pendingBytes).toBe(0);
    }
  });

  it("is sent again completely after a reconnection, because the topic can be a new one", async () => {
    const { broker, producer, settle, clock } = await start({ chunkMaxMessageSize: 10 });
    broker.autoReceipts = false;
    const sending = producer.send(letters(30));
    await settle();
    for (const entryId of [7, 8]) broker.connection.receipt(0, 0, entryId);
    await settle();
    broker.autoReceipts = true;
    broker.connection.drop();
    await clock.advance(1000);
    await sending;
    expect(broker.sent.map((s) => s.entry.metadata.chunkId)).toEqual([0, 1, 2, 0, 1, 2]);
  });

  it("resends only its last chunk if a broker that deduplicates has the message", async () => {
    const { broker, producer, settle, clock } = await start({ chunkMaxMessageSize: 10 });
    broker.autoReceipts = false;
    const sending = producer.send(letters(30));
    await settle();
    broker.connection.receipt(0, 0, 7);
    broker.connection.receipt(0, 0, 8);
    await settle();
    expect(await isSettled(sending)).toBe(false);
    broker.lastSequenceId = 0;
    broker.connection.drop();
    while (broker.sent.length < 4) await clock.advance(100);
    expect(broker.sent.map((s) => s.entry.metadata.chunkId)).toEqual([0, 1, 2, 2]);
    // A seek to the message's publish time finds its first chunk.
    expect(new Set(broker.sent.map((s) => s.entry.metadata.publishTime)).size).toBe(1);
    broker.connection.receipt(0, 0, 11);
    expect((await sending).chunks?.map((c) => c.entryId)).toEqual([7, 8, 11]);
  });

  it("is sent again completely after its topic was migrated to another cluster", async () => {
    const { broker, producer, settle, clock } = await start({ chunkMaxMessageSize: 10 });
    broker.autoReceipts = false;
    const sending = producer.send(letters(30));
    await settle();
    for (const entryId of [7, 8]) broker.connection.receipt(0, 0, entryId);
    await settle();
    const { producerId } = broker.of(CommandType.PRODUCER)[0] as { producerId: number };
    const resourceType = CommandTopicMigratedResourceType.Producer;
    const body = { resourceId: producerId, resourceType, brokerServiceUrl: broker.url };
    broker.autoReceipts = true;
    broker.connection.send({ type: CommandType.TOPIC_MIGRATED, body });
    await clock.advance(100);
    expect((await sending).chunks).toHaveLength(3);
    expect(broker.sent.map((s) => s.entry.metadata.chunkId)).toEqual([0, 1, 2, 0, 1, 2]);
  });

  it("is sent again with another uuid if a chunk was lost", async () => {
    const { broker, producer, settle, clock } = await start({ chunkMaxMessageSize: 10, producerName: "p1" });
    let lost = 0;
    broker.on(CommandType.SEND, () => broker.sent.length === 2 && lost++ === 0);
    const sending = producer.send(letters(40));
    const next = producer.send("next");
    await settle();
    expect(broker.sent.map((s) => s.entry.metadata.chunkId)).toEqual([0, 1, 2]);
    broker.connection.drop();
    while (broker.sent.length < 8) await clock.advance(100);
    const again = broker.sent.slice(3, 7).map((s) => s.entry.metadata);
    expect(again.map((m) => m.chunkId)).toEqual([0, 1, 2, 3]);
    expect(new Set(again.map((m) => m.uuid))).toEqual(new Set(["p1-0-2"]));
    expect((await sending).chunks?.length).toBe(4);
    await next;
  });

  it("times out if a chunk was lost while the connection stays open", async () => {
    const { broker, producer, clock } = await start({ chunkMaxMessageSize: 10, sendTimeoutMs: 1000 });
    let lost = 0;
    broker.on(CommandType.SEND, () => broker.sent.length === 2 && lost++ === 0);
    const first = outcome(producer.send(letters(40)));
    await clock.advance(1000);
    expect([await first, await outcome(producer.send("next"))]).toEqual(["Timeout", "resolved"]);
    expect(broker.sent.map((s) => s.entry.metadata.chunkId)).toEqual([0, 1, 2, undefined]);
  });

  it("keeps the connection if the broker rejects each chunk", async () => {
    const { broker, producer } = await start({ chunkMaxMessageSize: 10 });
    broker.on(CommandType.SEND, ({ producerId, sequenceId, isChunk }, connection) => {
      if (isChunk !== true) return false;
      const error = ServerError.NotAllowedError;
      connection.send({ type: CommandType.SEND_ERROR, body: { producerId, sequenceId, error, message: "no" } });
      return true;
    });
    const results = [producer.send(letters(40)), producer.send("next")].map(outcome);
    expect(await Promise.all(results)).toEqual(["NotAllowedError", "resolved"]);
    expect(broker.connections.length).toBe(1);
  });

  it("is rejected once if the broker rejects one chunk", async () => {
    const { broker, producer, client } = await start({ chunkMaxMessageSize: 10 });
    let sends = 0;
    broker.on(CommandType.SEND, ({ producerId, sequenceId }, connection) => {
      if (sends++ !== 1) return false;
      const error = ServerError.NotAllowedError;
      connection.send({ type: CommandType.SEND_ERROR, body: { producerId, sequenceId, error, message: "no" } });
      return true;
    });
    const [first, second] = [producer.send(letters(30)), producer.send("next")];
    expect([await outcome(first), await outcome(second)]).toEqual(["NotAllowedError", "resolved"]);
    expect(client.pendingBytes).toBe(0);
  });

  it("times out as a whole", async () => {
    const { broker, producer, client, clock, settle } = await start({ chunkMaxMessageSize: 10, sendTimeoutMs: 500 });
    broker.autoReceipts = false;
    const sending = outcome(producer.send(letters(30)));
    await settle();
    broker.connection.receipt(0, 0, 7);
    await clock.advance(501);
    expect(await sending).toBe("Timeout");
    expect(client.pendingBytes).toBe(0);
  });

  it("is rejected if its keys and properties leave no room", async () => {
    const { broker, producer } = await start();
    const huge = "z".repeat(broker.maxMessageSize + 20_000);
    expect(await outcome(producer.send({ data: letters(100), properties: { huge } }))).toBe("MessageTooBig");
    expect(await outcome(producer.send("next"))).toBe("resolved");
  });

  it("requires a producer without batching", async () => {
    const { client } = await startFixture();
    const both = client.createProducer({ topic: "t", chunkingEnabled: true, batchingEnabled: true });
    await expect(both).rejects.toThrow("cannot both be true");
  });
});
