import { memoryUsage } from "node:process";
import { CommandAckValidationError, CommandType, CompressionType, encodeEntry } from "@pulsewire/protocol";
import { CodecUnavailableError } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { type Fixture, startFixture } from "../../../testing/fixture.ts";
import type { Consumer } from "../../options/consumer.ts";
import type { ConsumerOptions } from "../../options/consumer-options.ts";

interface WithConsumer extends Fixture {
  consumer: Consumer;
  /** Returns the permits granted so far, one number per FLOW. */
  flows(): number[];
  /** Returns the reason and the entries of each acknowledgement. */
  refused(): unknown[];
}

async function start(options: Partial<ConsumerOptions> = {}): Promise<WithConsumer> {
  const fixture = await startFixture();
  const { broker, client, settle } = fixture;
  const consumer = await client.subscribe({ topic: "t", subscription: "s", type: "Shared", ...options });
  await settle();
  return {
    ...fixture,
    consumer,
    flows: () => broker.of(CommandType.FLOW).map((f) => f.messagePermits),
    refused: () =>
      broker.of(CommandType.ACK).map((a) => [a.validationError, ...(a.messageId ?? []).map((id) => id.entryId)]),
  };
}

const chunks = (c: WithConsumer, metadata: object): void => {
  for (const [chunkId, text] of ["abc", "def"].entries()) {
    const chunk = { uuid: "p-0", chunkId, numChunksFromMsg: 2, totalChunkMsgSize: 6, publishTime: c.clock.now() };
    c.broker.deliver({ entryId: chunkId, texts: [text], metadata: { ...chunk, ...metadata } });
  }
};

describe("an unreadable entry", () => {
  it.each([0, -1])("is acknowledged with a validation error if it claims to be a batch of %d", async (count) => {
    const c = await start();
    c.broker.deliver({ entryId: 0, texts: ["a"], metadata: { numMessagesInBatch: count } });
    c.broker.deliver({ entryId: 1, texts: ["b"] });
    await c.settle();
    expect(c.refused()).toEqual([[3, 0]]);
    expect(c.consumer.queuedMessages).toBe(1);
    expect((await c.consumer.receive()).text()).toBe("b");
  });

  it.each([
    [
      "uncompressed",
      CommandAckValidationError.DecompressionError,
      { compression: CompressionType.ZLIB, uncompressedSize: 6 },
    ],
    ["split into messages", CommandAckValidationError.BatchDeSerializeError, { numMessagesInBatch: 1 }],
  ])("is acknowledged with all its chunks if it cannot be %s", async (_, reason, metadata) => {
    const c = await start();
    const chunk = {
      producerName: "p",
      sequenceId: 0,
      publishTime: 5,
      uuid: "p-0",
      numChunksFromMsg: 2,
      totalChunkMsgSize: 6,
    };
    for (const chunkId of [0, 1])
      c.broker.deliverEntry(chunkId, { ...chunk, chunkId, ...metadata }, Uint8Array.of(9, 9, 9));
    c.broker.deliver({ entryId: 2, texts: ["b"] });
    expect((await c.consumer.receive()).text()).toBe("b");
    await c.settle();
    expect(c.refused()).toEqual([[reason, 0, 1]]);
  });

  it("is acknowledged as damaged if its checksum is wrong and its metadata is unreadable", async () => {
    const c = await start();
    const entry = encodeEntry({ producerName: "p", sequenceId: 0, publishTime: 5 }, new Uint8Array(0)).fill(255, 10);
    const body = {
      consumerId: c.broker.of(CommandType.SUBSCRIBE)[0]?.consumerId ?? 0,
      messageId: { ledgerId: 1, entryId: 7 },
    };
    c.broker.connection.send({ type: CommandType.MESSAGE, body }, entry);
    await c.settle();
    expect(c.refused()).toEqual([[CommandAckValidationError.ChecksumMismatch, 7]]);
  });

  it("does not use up permits if it claims an empty or negative batch", async () => {
    const c = await start({ receiverQueueSize: 4 });
    // The client cannot know how many permits the broker deducted for these entries.
    for (const [entryId, numMessagesInBatch] of [0, 0, -1].entries()) {
      c.broker.deliver({ entryId, texts: ["a"], metadata: { numMessagesInBatch } });
    }
    await c.clock.advance(200);
    expect([c.refused().length, c.flows(), c.broker.of(CommandType.SUBSCRIBE).length]).toEqual([3, [4, 2, 4], 2]);
    for (let entryId = 5; entryId < 9; entryId++) {
      c.broker.deliver({ entryId, texts: ["b"] });
      await c.consumer.receive();
    }
    expect(c.flows()).toEqual([4, 2, 4, 2, 2]);
  });

  it.each([-(2 ** 31), 2 ** 31 - 1])(
    "resets the count of permits if it claims to be a batch of %d",
    async (claimed) => {
      const c = await start();
      c.broker.deliver({ entryId: 0, texts: ["a"], metadata: { numMessagesInBatch: claimed } });
      await c.clock.advance(200);
      expect([c.refused(), c.flows()]).toEqual([[[3, 0]], [64, 937, 1000]]);
    },
  );

  it("allocates no memory for the number of messages it claims", async () => {
    const c = await start();
    const before = memoryUsage().arrayBuffers;
    const metadata = { numMessagesInBatch: 2 ** 20 };
    for (let entryId = 0; entryId < 200; entryId++) {
      c.broker.deliver({ entryId, texts: ["a"], ackSet: [{ low: 0b1100, high: 0 }], metadata });
    }
    await c.settle();
    expect(c.refused().length).toBe(200);
    expect(memoryUsage().arrayBuffers - before).toBeLessThan(5_000_000);
  });

  it("releases the permits of the whole batch if its checksum is wrong", async () => {
    const c = await start({ receiverQueueSize: 5 });
    c.broker.deliver({ entryId: 0, texts: ["a", "b", "c", "d", "e", "f"], corrupt: true });
    await c.settle();
    expect([c.refused(), c.flows()]).toEqual([[[2, 0]], [5, 6]]);
  });

  it("releases only the remaining permits if it was partly acknowledged", async () => {
    const c = await start({ receiverQueueSize: 4 });
    const metadata = { compression: 1 as const, uncompressedSize: 2 ** 31 };
    c.broker.deliver({ entryId: 0, texts: ["a", "b", "c", "d"], ackSet: [{ low: 0b1100, high: 0 }], metadata });
    await c.settle();
    expect(c.refused()).toEqual([[0, 0]]);
    expect(c.flows()).toEqual([4, 2]);
  });

  it("uses no more permits than its known acknowledgements allow, whatever size it claims", async () => {
    const c = await start({ receiverQueueSize: 4 });
    const metadata = { numMessagesInBatch: 2 ** 20, compression: 1 as const, uncompressedSize: 2 ** 31 };
    c.broker.deliver({ entryId: 0, texts: ["a"], ackSet: [{ low: 0b1100, high: 0 }], metadata });
    await c.settle();
    expect(c.flows()).toEqual([4, 2]);
  });

  it("is acknowledged with all its chunks if it was reassembled", async () => {
    const c = await start();
    chunks(c, { compression: 1, uncompressedSize: 2 ** 31 });
    await c.settle();
    expect(c.refused()).toEqual([[0, 0, 1]]);
  });

  it("is redelivered with all its chunks if other clients may be able to read it", async () => {
    const c = await start({ ackTimeoutMs: 1000 });
    chunks(c, { compression: 99, uncompressedSize: 6 });
    await c.settle();
    expect(c.refused()).toEqual([]);
    await c.clock.advance(2000);
    const asked = c.broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES);
    expect(asked.map((a) => (a.messageIds ?? []).map((id) => id.entryId))).toEqual([[0, 1]]);
  });
});

describe("if the code for a compression type cannot be loaded", () => {
  async function offline() {
    const c = await start({ type: "Exclusive" });
    const metadata = { producerName: "p", sequenceId: 0, publishTime: 1, compression: 3, uncompressedSize: 1 };
    const decompress = vi.spyOn(c.runtime.codec, "decompress");
    decompress.mockRejectedValue(new CodecUnavailableError("ZSTD", "offline"));
    c.broker.deliverEntry(0, metadata, Uint8Array.of(97));
    c.broker.deliver({ entryId: 1, texts: ["b"] });
    await c.clock.advance(5000);
    return { ...c, decompress };
  }

  it("the entry and all later ones wait until it can", async () => {
    const { consumer, decompress, clock, broker } = await offline();
    expect([consumer.stats().queuedMessages, broker.of(CommandType.ACK)]).toEqual([0, []]);
    decompress.mockImplementation(async (_type, bytes) => bytes);
    await clock.advance(2000);
    expect([(await consumer.receive()).text(), (await consumer.receive()).text()]).toEqual(["a", "b"]);
  });

  it("a closed consumer stops trying", async () => {
    const { consumer, decompress, clock } = await offline();
    await consumer.close();
    decompress.mockClear();
    await clock.advance(10_000);
    expect(decompress).not.toHaveBeenCalled();
  });
});
