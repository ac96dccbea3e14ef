import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { layout, startScalable, TOPIC } from "../../scalable/scalable-fixture.ts";
import { type Fixture, isSettled, outcome, startFixture } from "../../testing/fixture.ts";
import { numbers, start } from "../../testing/producer-fixture.ts";

const KIB = 1024;

/** Confirms the entry that has arrived at the broker as number `index`. */
function confirm({ broker }: Fixture, index: number): void {
  const { producerId, sequenceId } = broker.sent[index].body;
  broker.connection.receipt(producerId, sequenceId, index);
}

/** Starts a producer with batches of 500 messages, whose broker confirms nothing by itself. */
async function startSilent(options = {}) {
  const f = await start({ batchingMaxMessages: 500, ...options }, 4096 * KIB);
  f.broker.autoReceipts = false;
  let confirmed = 0;
  return {
    ...f,
    async sendBatches(count: number): Promise<void> {
      for (const text of numbers(500 * count)) void outcome(f.producer.send(text));
      await f.settle();
    },
    async confirmNext(count: number): Promise<void> {
      for (const _ of numbers(count)) {
        confirm(f, confirmed++);
        await f.settle();
      }
    },
    unconfirmed: () => f.broker.sent.length - confirmed,
  };
}

describe("the window", () => {
  it("starts at 1,000 messages, grows with each prompt receipt, and is reset by a slow one", async () => {
    const { clock, sendBatches, confirmNext, unconfirmed } = await startSilent();
    await sendBatches(9);
    expect(unconfirmed()).toBe(2);
    await confirmNext(1);
    await clock.advance(1000);
    await confirmNext(1);
    expect(unconfirmed()).toBe(4);
    await clock.advance(1001);
    await confirmNext(3);
    expect(unconfirmed()).toBe(2);
  });

  it.each([
    [1200, [2, 4, 8]],
    [3000, [2, 4, 8]],
    [3001, [2, 2, 2]],
  ])("with receipts that always take %i ms, has the sizes %j", async (latencyMs, expected) => {
    const { clock, sendBatches, confirmNext, unconfirmed } = await startSilent();
    await sendBatches(16);
    const sizes = [unconfirmed()];
    for (const _ of numbers(2)) {
      await clock.advance(latencyMs);
      await confirmNext(unconfirmed());
      sizes.push(unconfirmed());
    }
    expect(sizes).toEqual(expected);
  });

  it("grows again if the broker stays slower than it was", async () => {
    const { clock, sendBatches, confirmNext, unconfirmed } = await startSilent();
    await sendBatches(3);
    await confirmNext(3);
    await sendBatches(30);
    const sizes = [];
    for (const _ of numbers(3)) {
      await clock.advance(1500);
      await confirmNext(unconfirmed());
      sizes.push(unconfirmed());
    }
    expect(sizes).toEqual([2, 4, 8]);
  });

  it("starts at 1 MiB, and lets a larger entry go alone", async () => {
    const { broker, producer, settle, confirmNext } = await startSilent({ batchingEnabled: false });
    for (const kib of [512, 512, 3000, 1]) void outcome(producer.send(new Uint8Array(kib * KIB)));
    await settle();
    expect(broker.sent.length).toBe(2);
    await confirmNext(1);
    expect(broker.sent.length).toBe(2);
    await confirmNext(1);
    expect(broker.sent.length).toBe(3);
  });

  it("does not grow while it limits nothing", async () => {
    const { sendBatches, confirmNext, unconfirmed } = await startSilent();
    await sendBatches(2);
    await confirmNext(2);
    await sendBatches(3);
    expect(unconfirmed()).toBe(2);
  });

  it("keeps its size through an idle time", async () => {
    const { clock, sendBatches, confirmNext, unconfirmed } = await startSilent();
    await sendBatches(3);
    await confirmNext(3);
    await clock.advance(10_000);
    await sendBatches(6);
    expect(unconfirmed()).toBe(5);
  });

  it("is reset by a receipt that arrives after its timeout", async () => {
    const { clock, sendBatches, confirmNext, unconfirmed } = await startSilent({ sendTimeoutMs: 500 });
    await sendBatches(3);
    await confirmNext(2);
    await clock.advance(500);
    await confirmNext(1);
    await sendBatches(3);
    expect(unconfirmed()).toBe(2);
  });

  it("has all its room on a new connection", async () => {
    const { broker, clock, sendBatches } = await startSilent();
    await sendBatches(3);
    broker.connection.drop();
    await clock.advance(200);
    expect(broker.sent.map(({ body }) => body.sequenceId)).toEqual([0, 500, 0, 500]);
  });
});

describe("while the broker confirms slowly,", () => {
  const OPTIONS = { sendTimeoutMs: 1000, batchingEnabled: false };

  it.each([
    ["a topic", "t", true, ["resolved", "resolved", "resolved", "Timeout"]],
    ["a topic", "t", false, ["resolved", "Timeout", "Timeout", "Timeout"]],
    ["a scalable topic", TOPIC, true, ["resolved", "resolved", "resolved", "Timeout"]],
    ["a scalable topic", TOPIC, false, ["resolved", "Timeout", "Timeout", "Timeout"]],
  ])("receipts of %s (%s) restart the timeout only with blockIfQueueFull: %s", async (_, topic, blocks, outcomes) => {
    const f = await startScalable(layout(0, [0, 0, 0xffff]));
    const producer = await f.client.createProducer({ topic, ...OPTIONS, blockIfQueueFull: blocks });
    f.broker.autoReceipts = false;
    const sends = numbers(4).map((text) => outcome(producer.send(text)));
    for (const index of [0, 1, 2]) {
      await f.clock.advance(900);
      confirm(f, index);
    }
    await f.clock.advance(999);
    expect(await isSettled(sends[3])).toBe(!blocks);
    await f.clock.advance(1);
    expect(await Promise.all(sends)).toEqual(outcomes);
  });

  it.each([
    ["earlier", "resolved"],
    ["later", "Timeout"],
  ])("a blocking send behind receipts for %s entries of its connection ends as %s", async (others, expected) => {
    const f = await startFixture();
    const other = await f.client.createProducer({ topic: "other", ...OPTIONS, sendTimeoutMs: 0 });
    const producer = await f.client.createProducer({ topic: "t", ...OPTIONS, blockIfQueueFull: true });
    f.broker.autoReceipts = false;
    const sendOthers = () => numbers(3).map((text) => outcome(other.send(text)));
    if (others === "earlier") sendOthers();
    const sent = outcome(producer.send("own"));
    if (others === "later") sendOthers();
    for (const index of others === "earlier" ? [0, 1, 2, 3] : [1, 2, 3, 0]) {
      await f.clock.advance(900);
      confirm(f, index);
    }
    expect(await sent).toBe(expected);
  });

  it("a blocking producer reports no stall", async () => {
    const f = await start({ batchingEnabled: false, blockIfQueueFull: true });
    f.broker.autoReceipts = false;
    for (const text of numbers(4)) void outcome(f.producer.send(text));
    for (const index of [0, 1, 2]) {
      await f.clock.advance(8000);
      confirm(f, index);
    }
    expect(f.client.health().stalls).toBeUndefined();
    await f.clock.advance(13_000);
    expect(f.client.health().stalls).toMatchObject([{ kind: "send" }]);
  });

  it("a chunked message times out although each new connection confirms its first chunk", async () => {
    const options = { sendTimeoutMs: 1000, chunkingEnabled: true, chunkMaxMessageSize: 2, blockIfQueueFull: true };
    const f = await start(options);
    f.broker.autoReceipts = false;
    const sent = outcome(f.producer.send("aabbcc"));
    await f.settle();
    for (const _ of numbers(3)) {
      confirm(f, f.broker.sent.length - 2);
      await f.settle();
      f.broker.connection.drop();
      await f.clock.advance(400);
    }
    expect([f.broker.of(CommandType.PRODUCER).length, await isSettled(sent)]).toEqual([4, true]);
    expect(await sent).toBe("Timeout");
  });
});
