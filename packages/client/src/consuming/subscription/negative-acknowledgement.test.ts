import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Message } from "../../messages/message.ts";
import { MessageId } from "../../messages/message-id.ts";
import { acks, redelivered, start, take } from "../../testing/consumer-fixture.ts";

describe("negative acknowledgement", () => {
  it("requests the redelivery of a whole batch once, after the delay", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 10_000 });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    for (const m of await take(consumer, 2)) consumer.negativeAcknowledge(m);
    await clock.advance(9999);
    expect(redelivered(fixture)).toEqual([]);
    await clock.advance(1);
    expect(redelivered(fixture)).toEqual([[0]]);
  });

  it("requests each entry from its own ledger if entries of several ledgers are due together", async () => {
    const { broker, consumer, clock } = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 10_000 });
    const ids = [
      { ledgerId: 1, entryId: 4 },
      { ledgerId: 2, entryId: 0 },
      { ledgerId: 2, entryId: 4 },
    ];
    for (const id of ids) broker.deliver({ ...id, texts: ["a"] });
    for (const m of await take(consumer, 3)) consumer.negativeAcknowledge(m);
    await clock.advance(10_000);
    const requested = broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES).flatMap((r) => r.messageIds ?? []);
    expect(requested.map(({ ledgerId, entryId }) => `${ledgerId}:${entryId}`).sort()).toEqual(["1:4", "2:0", "2:4"]);
  });

  it("requests a batch when its last message is due, because another consumer would retry both", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryBackoff: () => delays.shift() ?? 0 });
    const delays = [10_000, 20_000];
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    for (const m of await take(consumer, 2)) consumer.negativeAcknowledge(m);
    await clock.advance(10_000);
    expect(redelivered(fixture)).toEqual([]);
    await clock.advance(10_000);
    expect(redelivered(fixture)).toEqual([[0]]);
  });

  it("delivers two messages of a batch at different times, although the broker redelivers both together", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryBackoff: () => delays.shift() ?? 0 });
    const delays = [10_000, 20_000];
    const { broker, consumer, clock, drain } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    for (const m of await take(consumer, 2)) consumer.negativeAcknowledge(m);
    broker.deliver({ entryId: 0, texts: ["a", "b"], redeliveryCount: 1 });
    await clock.advance(10_000);
    expect(await drain()).toEqual(["a"]);
    await clock.advance(10_000);
    // Expect no request. The client already holds "b", and a request would increase its redelivery count again.
    expect([await drain(), redelivered(fixture)]).toEqual([["b"], []]);
  });

  it("requests a batch only once if its messages are due at almost the same time", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 50 });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    for (const m of await take(consumer, 2)) {
      consumer.negativeAcknowledge(m);
      await clock.advance(2);
    }
    await clock.advance(100);
    expect(redelivered(fixture)).toEqual([[0]]);
  });

  it("releases the permits of held-back messages when the consumer seeks", async () => {
    const fixture = await start({
      type: "Shared",
      receiverQueueSize: 20,
      negativeAckRedeliveryBackoff: () => delays.shift() ?? 0,
    });
    const delays = [10, 20_000];
    const { broker, consumer, clock, flows, settle } = fixture;
    broker.on(CommandType.SEEK, ({ requestId }, connection) => {
      connection.send({ type: CommandType.SUCCESS, body: { requestId } });
      return true;
    });
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    for (const m of await take(consumer, 2)) consumer.negativeAcknowledge(m);
    await clock.advance(10);
    broker.deliver({ entryId: 0, texts: ["a", "b"], redeliveryCount: 1 });
    await settle();
    const seeking = consumer.seek(MessageId.earliest);
    await settle();
    await seeking;
    for (let entryId = 1; entryId < 7; entryId++) broker.deliver({ entryId, texts: ["x"] });
    await settle();
    await take(consumer, 6);
    await settle();
    expect(flows()).toEqual([20, 10]);
  });

  it.each([
    ["is due", false, ["a"]],
    ["is acknowledged", true, []],
  ])(
    "grants exactly one permit for a message that is redelivered early and then %s",
    async (_, acknowledges, texts) => {
      const { broker, consumer, clock, flows, drain } = await start({ type: "Shared", receiverQueueSize: 1 });
      broker.deliver({ entryId: 0, texts: ["a"] });
      const message = await consumer.receive();
      consumer.negativeAcknowledge(message);
      broker.deliver({ entryId: 0, texts: ["a"] });
      await clock.advance(1);
      expect(flows()).toEqual([1, 1, 1]);
      if (acknowledges) await consumer.acknowledge(message);
      await clock.advance(60_000);
      expect(await drain()).toEqual(texts);
      await clock.advance(1);
      expect(flows()).toEqual([1, 1, 1]);
    },
  );

  it("delays the redelivery as long as the configured backoff returns", async () => {
    const counts: number[] = [];
    const { broker, consumer } = await start({
      type: "Shared",
      negativeAckRedeliveryBackoff: (n) => {
        counts.push(n);
        return 1;
      },
    });
    broker.deliver({ entryId: 0, texts: ["a"], redeliveryCount: 7 });
    consumer.negativeAcknowledge(await consumer.receive());
    expect(counts).toEqual([7]);
  });

  it("sends the batch's pending acknowledgements before requesting redelivery, and removes the batch from the queue", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 50, receiverQueueSize: 4 });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b", "c", "d"] });
    const [a, b] = (await take(consumer, 2)) as [Message, Message];
    await consumer.acknowledge(a);
    consumer.negativeAcknowledge(b);
    await clock.advance(50);
    const { ACK, REDELIVER_UNACKNOWLEDGED_MESSAGES: REDELIVER } = CommandType;
    expect(broker.types.filter((t) => t === ACK || t === REDELIVER)).toEqual([ACK, REDELIVER]);
    expect(acks(fixture)).toEqual([["individual", "0/14"]]);
    expect(consumer.queuedMessages).toBe(0);
  });

  it("waits until a Key_Shared consumer has received the whole batch, so that its other messages stay in order", async () => {
    const fixture = await start({ type: "Key_Shared", negativeAckRedeliveryDelayMs: 50 });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    broker.deliver({ entryId: 1, texts: ["d"] });
    consumer.negativeAcknowledge(await consumer.receive());
    await clock.advance(1000);
    expect(redelivered(fixture)).toEqual([]);
    expect((await take(consumer, 2)).map((m) => m.text())).toEqual(["b", "c"]);
    await clock.advance(100);
    expect([redelivered(fixture), consumer.queuedMessages]).toEqual([[[0]], 1]);
  });

  it("does not wait for the rest of a batch if a batch receive needs the redelivered messages", async () => {
    const batchReceivePolicy = { maxNumMessages: 2, timeoutMs: 0 };
    const fixture = await start({ type: "Key_Shared", negativeAckRedeliveryDelayMs: 50, batchReceivePolicy });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    for (const message of await consumer.batchReceive()) consumer.negativeAcknowledge(message);
    void consumer.batchReceive().catch(() => undefined);
    await clock.advance(1000);
    expect(redelivered(fixture)).toEqual([[0]]);
  });

  it("retries a message of a listener that keeps the order of keys, without redelivering its batch", async () => {
    const received: string[] = [];
    const finish: (() => void)[] = [];
    const fixture = await start({
      type: "Key_Shared",
      negativeAckRedeliveryDelayMs: 50,
      messageListenerConcurrency: 2,
      messageListener: (message, consumer) => {
        received.push(message.text());
        if (message.text() === "a" && message.redeliveryCount === 0) consumer.negativeAcknowledge(message);
        else return new Promise<void>((resolve) => finish.push(resolve));
      },
    });
    const { broker, clock, settle } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b", "c", "d"] });
    await clock.advance(1000);
    expect([received, redelivered(fixture)]).toEqual([["a", "b", "c"], []]);
    for (const done of finish) done();
    await settle();
    await clock.advance(100);
    expect([received, redelivered(fixture)]).toEqual([["a", "b", "c", "a", "d"], []]);
  });

  it("is cancelled by an acknowledgement", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 50 });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await consumer.receive();
    consumer.negativeAcknowledge(message);
    await consumer.acknowledge(message);
    await clock.advance(500);
    expect(redelivered(fixture)).toEqual([]);
  });

  it("moves an Exclusive consumer back to its first unacknowledged message, in a new epoch", async () => {
    const { broker, consumer, clock, drain } = await start({ negativeAckRedeliveryDelayMs: 50 });
    broker.deliver({ entryId: 0, texts: ["a"], consumerEpoch: 0 });
    broker.deliver({ entryId: 1, texts: ["b"], consumerEpoch: 0 });
    consumer.negativeAcknowledge(await consumer.receive());
    await clock.advance(50);
    const [redeliver] = broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES);
    expect([redeliver?.consumerEpoch, redeliver?.messageIds]).toEqual([1, []]);
    // Deliver a message that the broker sent before it processed the request. The client must drop it.
    broker.deliver({ entryId: 2, texts: ["stale"], consumerEpoch: 0 });
    broker.deliver({ entryId: 0, texts: ["a"], consumerEpoch: 1 });
    broker.deliver({ entryId: 1, texts: ["b"], consumerEpoch: 1 });
    expect(await drain()).toEqual(["a", "b"]);
  });
});
