import { CommandType, ServerError } from "@pulsewire/protocol";
import { MemoryChannel } from "@pulsewire/runtime";
import { lastValueFrom, of } from "rxjs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { sendTo } from "../rxjs/send-to.ts";
import { stringSchema } from "../schema/primitive-schemas.ts";
import { type Fixture, isSettled, outcome, startFixture } from "../testing/fixture.ts";
import { numbers, start } from "../testing/producer-fixture.ts";
import { KeyTurns } from "./key-turns.ts";
import { defineTopic } from "./options/topic-definition.ts";

const OPTIONS = { sendTimeoutMs: 1000, batchingEnabled: false };

/** Leaves a request unanswered. Returns a function that answers it. */
function delay({ broker }: Fixture, asked, type): () => void {
  broker.on(asked, () => true);
  const fields = { producerName: "p", schemaVersion: Uint8Array.of(1) };
  return () => broker.connection.send({ type, body: { requestId: broker.of(asked).at(-1).requestId, ...fields } });
}

/** Lets another producer use all memory. Returns a function that makes it fail. */
async function fillMemory({ client, broker }: Fixture): Promise<() => void> {
  const other = await client.createProducer({ topic: "other", ...OPTIONS, sendTimeoutMs: 0 });
  void outcome(other.send("x".repeat(100)));
  return () => {
    const body = {
      producerId: broker.sent[0].body.producerId,
      sequenceId: 0,
      error: ServerError.NotAllowedError,
      message: "no",
    };
    broker.connection.send({ type: CommandType.SEND_ERROR, body });
  };
}

const WAITS: Record<string, (f: Fixture) => Promise<{ end(): void; sent: Promise<unknown> }>> = {
  async "its producer"(f) {
    const end = delay(f, CommandType.PRODUCER, CommandType.PRODUCER_SUCCESS);
    return { end, sent: f.client.send(defineTopic("t", OPTIONS), "late") };
  },
  async "a lazy partition"(f) {
    f.broker.on(CommandType.PARTITIONED_METADATA, () => {
      const { requestId } = f.broker.of(CommandType.PARTITIONED_METADATA)[0];
      f.broker.connection.send({
        type: CommandType.PARTITIONED_METADATA_RESPONSE,
        body: { requestId, partitions: 2, response: 0 },
      });
      return true;
    });
    const producer = await f.client.createProducer({ topic: "t", ...OPTIONS, lazyStartPartitionedProducers: true });
    const end = delay(f, CommandType.PRODUCER, CommandType.PRODUCER_SUCCESS);
    return { end, sent: producer.send({ data: "late", key: "a" }) };
  },
  async "its schema"(f) {
    const producer = await f.client.createProducer<string>({ topic: "t", ...OPTIONS });
    const end = delay(f, CommandType.GET_OR_CREATE_SCHEMA, CommandType.GET_OR_CREATE_SCHEMA_RESPONSE);
    return { end, sent: producer.send({ value: "late", schema: stringSchema() }) };
  },
  async "memory with blockIfQueueFull"(f) {
    const producer = await f.client.createProducer({ topic: "t", ...OPTIONS, blockIfQueueFull: true });
    return { end: await fillMemory(f), sent: producer.send("late") };
  },
  async "memory in sendTo"(f) {
    const producer = await f.client.createProducer({ topic: "t", ...OPTIONS });
    return { end: await fillMemory(f), sent: lastValueFrom(of("late").pipe(sendTo(producer))) };
  },
};

describe.each(Object.keys(WAITS))("a send that waits for %s", (name) => {
  it.each([
    ["times out, and is never sent", false],
    ["has only the rest of its time for the receipt", true],
  ])("%s", async (_, endsInTime) => {
    const f = await startFixture({ memoryLimitBytes: 100 });
    f.broker.autoReceipts = false;
    const { end, sent } = await WAITS[name](f);
    const result = outcome(sent);
    await f.settle();
    await f.clock.advance(600);
    if (endsInTime) end();
    await f.clock.advance(399);
    expect(await isSettled(result)).toBe(false);
    await f.clock.advance(1);
    expect(await result).toBe("Timeout");
    if (!endsInTime) end();
    await f.clock.advance(100);
    expect(f.broker.sent.some(({ texts }) => texts.includes("late"))).toBe(endsInTime);
    expect(f.client.pendingBytes).toBe(0);
  });
});

it("lets sends with blockIfQueueFull wait for as long as the queue moves", async () => {
  const { broker, producer, clock } = await start({ ...OPTIONS, blockIfQueueFull: true, maxPendingMessages: 1 });
  broker.autoReceipts = false;
  const sends = numbers(4).map((text) => outcome(producer.send(text)));
  for (const id of sends.keys()) {
    await clock.advance(900);
    broker.connection.receipt(broker.sent[0].body.producerId, id, id);
  }
  expect(await Promise.all(sends)).toEqual(Array(4).fill("resolved"));
});

it("does not count a blocked event loop toward the send timeout", async () => {
  const { broker, producer, clock } = await start({ sendTimeoutMs: 1000 });
  broker.autoReceipts = false;
  const sent = outcome(producer.send("a"));
  const unblocked = clock.monotonicMs.bind(clock);
  clock.monotonicMs = () => unblocked() + 5000;
  await clock.advance(700);
  broker.connection.receipt(broker.sent[0].body.producerId, 0, 0);
  expect(await sent).toBe("resolved");
});

it("counts a message that has timed out as memory until it has left the socket", async () => {
  const { broker, client, producer, clock } = await start(OPTIONS);
  broker.autoReceipts = false;
  const sent = outcome(producer.send("x".repeat(500)));
  const queued = vi.spyOn(MemoryChannel.prototype, "queuedBytes", "get").mockReturnValue(400);
  onTestFinished(() => queued.mockRestore());
  await clock.advance(1000);
  expect([await sent, client.pendingBytes]).toEqual(["Timeout", 400]);
  queued.mockReturnValue(0);
  await clock.advance(100);
  expect(client.pendingBytes).toBe(0);
});

it("keeps a key behind an earlier producer after a message has timed out while it waited for its turn", async () => {
  const turns = new KeyTurns();
  const second = {};
  void turns.take(["k", undefined], {}, () => new Promise(() => undefined));
  await outcome(turns.take(["k", undefined], second, () => Promise.reject({ code: "Timeout" })));
  expect(await turns.take(["k", undefined], second, async (ready) => ready !== undefined)).toBe(true);
});

it("replaces a silent connection after a send has timed out before its producer was open", async () => {
  const { broker, client, producer, clock } = await start(OPTIONS);
  await producer.send("a broker can throttle this connection");
  const silent = broker.connection;
  for (const type of [CommandType.PING, CommandType.PARTITIONED_METADATA])
    broker.on(type, (_, from) => from === silent);
  const results: string[] = [];
  for (const text of "ab") {
    void outcome(client.send(defineTopic("other", OPTIONS), text)).then((result) => results.push(result));
    await clock.advance(5000);
  }
  expect(results).toEqual(["Timeout", "resolved"]);
});
