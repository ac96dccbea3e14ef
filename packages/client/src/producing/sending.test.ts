import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { outcome, startFixture } from "../testing/fixture.ts";
import { numbers, start } from "../testing/producer-fixture.ts";

/** The broker's limit for a message. It is larger than a batch. */
const SIZE_MAX = 200_000;

describe("a message", () => {
  it("is rejected if `replicationClusters` is not an array of names", async () => {
    const { broker, producer } = await start();
    for (const replicationClusters of [null, 5, "east", {}, [5], [""]]) {
      const message = { data: "x", replicationClusters: replicationClusters as never };
      expect(await outcome(producer.send(message))).toBe("InvalidConfiguration");
    }
    expect(await outcome(producer.send({ data: "x", disableReplication: 1 as never }))).toBe("InvalidConfiguration");
    expect(broker.sent).toEqual([]);
  });
});

describe("a producer", () => {
  it("rejects a message that is too large without affecting the next one", async () => {
    const { broker, producer, client } = await start({ maxPendingMessages: 1, batchingEnabled: false }, SIZE_MAX);
    const size = broker.maxMessageSize + 1;
    for (let i = 0; i < 3; i++) expect(await outcome(producer.send(new Uint8Array(size)))).toBe("MessageTooBig");
    expect(await outcome(producer.send("small"))).toBe("resolved");
    expect(client.pendingBytes).toBe(0);
  });

  it.each([true, false])(
    "rejects a message whose properties or key are too large, batching %s",
    async (batchingEnabled) => {
      const { broker, producer, client } = await start({ batchingEnabled, batchingMaxMessages: 1 }, SIZE_MAX);
      const huge = "z".repeat(broker.maxMessageSize + 20_000);
      expect(await outcome(producer.send({ data: "x", properties: { huge } }))).toBe("MessageTooBig");
      expect(await outcome(producer.send({ data: "x", key: huge }))).toBe("MessageTooBig");
      expect(await outcome(producer.send("small"))).toBe("resolved");
      expect(client.pendingBytes).toBe(0);
    },
  );

  it("rejects only the message with the large properties or key, not the rest of its batch", async () => {
    const { broker, producer, client, clock } = await start({}, SIZE_MAX);
    const huge = "z".repeat(broker.maxMessageSize + 20_000);
    const sends = [
      producer.send("before"),
      producer.send({ data: "x", properties: { huge } }),
      producer.send("between"),
      producer.send({ data: "x", key: huge }),
      producer.send("after"),
    ].map(outcome);
    await clock.advance(10);
    expect(await Promise.all(sends)).toEqual(["resolved", "MessageTooBig", "resolved", "MessageTooBig", "resolved"]);
    expect(client.pendingBytes).toBe(0);
  });

  it.each([
    ["nothing", undefined],
    ["null", null],
    ["a number", 5],
    ["a list", [1]],
    ["a typed array other than Uint8Array", new Uint16Array(2)],
    ["an ArrayBuffer", new ArrayBuffer(3)],
    ["a misspelt field", { dta: "x" }],
    ["data of another type", { data: 5 }],
  ])("rejects an invalid message instead of storing an empty one: %s", async (_what, message) => {
    const { broker, producer } = await start({});
    expect(await outcome(producer.send(message as never))).toBe("InvalidMessage");
    expect(await outcome(producer.send({ data: "x", properties: null as never }))).toBe("InvalidConfiguration");
    expect(broker.sent).toEqual([]);
  });

  it("sends messages in order while the codec is loading", async () => {
    const { broker, producer, runtime, clock } = await start({ compressionType: "ZSTD", batchingEnabled: false });
    const ids = Promise.all(numbers(5).map((t, i) => producer.send(t.repeat(i % 2 ? 1 : 2000))));
    const late = await runtime.codec.compress("ZSTD", new TextEncoder().encode("loaded"));
    await clock.settle();
    const after = producer.send("5");
    await Promise.all([ids, after]);
    expect(late.length).toBeGreaterThan(0);
    expect(broker.sent.map((s) => s.body.sequenceId)).toEqual([0, 1, 2, 3, 4, 5]);
    expect(broker.sent[0]?.entry.metadata).toMatchObject({ compression: 3, uncompressedSize: 2000 });
  });

  it("rejects a misspelled field and suggests the right one", async () => {
    const { broker, producer } = await start({});
    const send = producer.send({ data: "x", orderinKey: "k" } as never);
    await expect(send).rejects.toMatchObject({
      code: "InvalidMessage",
      message: expect.stringContaining("did you mean orderingKey?"),
    });
    expect(broker.sent).toEqual([]);
  });

  it("explains how to send an object", async () => {
    const { client } = await startFixture();
    const producer = await client.createProducer({ topic: "t" });
    // @ts-expect-error A message has no such field.
    await expect(producer.send({ id: 42 })).rejects.toThrow(
      "a message has no field id; to send an object, use { value } with a schema, or { data: JSON.stringify(object) }",
    );
  });

  it("accepts a large message that compression makes small enough", async () => {
    const { broker, producer } = await start({ compressionType: "ZLIB", batchingEnabled: false }, SIZE_MAX);
    expect(await outcome(producer.send(new Uint8Array(broker.maxMessageSize + 1)))).toBe("resolved");
    expect(broker.sent[0]?.entry.metadata.uncompressedSize).toBe(broker.maxMessageSize + 1);
  });

  it("compresses only entries of at least 1 KiB, and counts a batch as a whole", async () => {
    const { broker, producer } = await start({ compressionType: "ZLIB" });
    for (const sizes of [[0], [1023], [1024], [400, 400], [400, 400, 400]]) {
      await Promise.all([...sizes.map((size) => producer.send("a".repeat(size))), producer.flush()]);
    }
    expect(broker.sent.map(({ entry }) => Boolean(entry.metadata.compression))).toEqual([
      false,
      false,
      true,
      false,
      true,
    ]);
    expect(broker.sent.map(({ entry }) => entry.payload.length < 100)).toEqual([true, false, true, false, true]);
  });

  it("rejects a message that is too large even after compression", async () => {
    const { producer, broker, client, runtime } = await start(
      { compressionType: "ZLIB", batchingMaxMessages: 1 },
      SIZE_MAX,
    );
    const noise = runtime.random.bytes(broker.maxMessageSize + 1);
    const [big, small] = [producer.send(noise), producer.send("small")];
    expect([await outcome(big), await outcome(small)]).toEqual(["MessageTooBig", "resolved"]);
    expect(client.pendingBytes).toBe(0);
  });

  it("waits or rejects at the limit of pending messages, depending on `blockIfQueueFull`", async () => {
    const failing = await start({ maxPendingMessages: 2, queueFullGraceMs: 0 });
    const results = numbers(3).map((t) => outcome(failing.producer.send(t)));
    await failing.producer.flush();
    expect(await Promise.all(results)).toEqual(["resolved", "resolved", "ProducerQueueIsFull"]);
    const waiting = await start({ maxPendingMessages: 2, blockIfQueueFull: true, batchingMaxMessages: 2 });
    const sends = numbers(7).map((t) => waiting.producer.send(t));
    await waiting.producer.flush();
    await Promise.all(sends);
    expect(waiting.broker.sent.flatMap((s) => s.texts)).toEqual(numbers(7));
    expect(waiting.broker.sent.every((s) => s.texts.length <= 2)).toBe(true);
  });

  it("sends the open batch without its delay while waiting for room", async () => {
    const { broker, producer } = await start({
      maxPendingMessages: 10,
      blockIfQueueFull: true,
      batchingMaxPublishDelayMs: 60_000,
    });
    const sends = numbers(95).map((t) => producer.send(t));
    await producer.flush();
    await Promise.all(sends);
    expect(broker.sent.map((s) => s.texts.length)).toEqual([...Array(9).fill(10), 5]);
  });

  it("waits until another producer releases memory if the client's memory is full", async () => {
    const { client, broker, settle } = await startFixture({ memoryLimitBytes: 100 });
    broker.autoReceipts = false;
    const options = { topic: "t", batchingEnabled: false, queueFullGraceMs: 0 };
    const a = await client.createProducer(options);
    const b = await client.createProducer({ ...options, blockIfQueueFull: true });
    const first = a.send(new Uint8Array(150));
    expect(await outcome(a.send("x"))).toBe("MemoryBufferIsFull");
    const second = b.send(new Uint8Array(10));
    await settle();
    expect([broker.sent.length, client.pendingBytes]).toEqual([1, 150]);
    broker.autoReceipts = true;
    broker.connection.receipt(broker.sent[0]?.body.producerId ?? -1, 0, 0);
    await Promise.all([first, second]);
    expect(client.pendingBytes).toBe(0);
  });

  it("rejects an invalid field", async () => {
    const { producer } = await start();
    for (const wrong of [
      { eventTime: -1 },
      { sequenceId: 1.5 },
      { key: 7 as never },
      { properties: { a: 1 as never } },
      { deliverAt: Number.NaN },
    ]) {
      expect(await outcome(producer.send({ data: "x", ...wrong }))).toBe("InvalidConfiguration");
    }
    expect(await outcome(producer.send({ data: 5 as never }))).toBe("InvalidMessage");
  });

  it("rejects only the message that the broker rejects", async () => {
    const { broker, producer, settle } = await start({ batchingEnabled: false });
    broker.on(CommandType.SEND, ({ producerId, sequenceId }, connection) => {
      if (sequenceId !== 1) return false;
      const body = { producerId, sequenceId, error: ServerError.NotAllowedError, message: "no" };
      connection.send({ type: CommandType.SEND_ERROR, body });
      return true;
    });
    const results = Promise.all(numbers(3).map((t) => outcome(producer.send(t))));
    await settle();
    expect(await results).toEqual(["resolved", "NotAllowedError", "resolved"]);
    expect(broker.connections.length).toBe(1);
  });

  it("resends a message that could not be persisted, with the same sequence id", async () => {
    const { broker, producer, clock } = await start({ batchingEnabled: false });
    let failures = 1;
    broker.on(CommandType.SEND, ({ producerId, sequenceId }, connection) => {
      if (failures-- <= 0) return false;
      const body = { producerId, sequenceId, error: ServerError.PersistenceError, message: "disk" };
      connection.send({ type: CommandType.SEND_ERROR, body });
      return true;
    });
    const send = producer.send("x");
    await clock.advance(500);
    expect((await send).entryId).toBe(0);
    expect(broker.sent.map((s) => s.body.sequenceId)).toEqual([0, 0]);
    await producer.send("y");
    expect(broker.sent.at(-1)?.body.sequenceId).toBe(1);
  });

  it("rejects all messages to a terminated topic", async () => {
    const { broker, producer, client, settle } = await start({ batchingEnabled: false });
    broker.on(CommandType.SEND, ({ producerId, sequenceId }, connection) => {
      const body = { producerId, sequenceId, error: ServerError.TopicTerminatedError, message: "over" };
      connection.send({ type: CommandType.SEND_ERROR, body });
      return true;
    });
    const results = Promise.all(numbers(3).map((t) => outcome(producer.send(t))));
    await settle();
    expect(await results).toEqual(Array(3).fill("TopicTerminatedError"));
    expect(await outcome(producer.send("x"))).toBe("TopicTerminatedError");
    expect(client.pendingBytes).toBe(0);
    await producer.close();
  });
});
