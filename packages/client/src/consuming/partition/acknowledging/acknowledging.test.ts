import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Message } from "../../../messages/message.ts";
import { MessageId } from "../../../messages/message-id.ts";
import { acks, start, take } from "../../../testing/consumer-fixture.ts";
import { isSettled, outcome } from "../../../testing/fixture.ts";

describe("a consumer", () => {
  it("sends all acknowledgements of 100 ms in one command", async () => {
    const fixture = await start();
    const { broker, consumer, clock } = fixture;
    for (let entryId = 0; entryId < 3; entryId++) broker.deliver({ entryId, texts: ["x"] });
    for (const m of await take(consumer, 3)) await consumer.acknowledge(m);
    await clock.advance(99);
    expect(acks(fixture)).toEqual([]);
    await clock.advance(1);
    expect(acks(fixture)).toEqual([["individual", "0", "1", "2"]]);
  });

  it("adds a bit set to an acknowledgement only if it covers a part of a batch", async () => {
    const fixture = await start();
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    broker.deliver({ entryId: 1, texts: ["c", "d", "e"] });
    const messages = await take(consumer, 5);
    for (const m of messages.filter((_, i) => i !== 3)) await consumer.acknowledge(m);
    await clock.advance(100);
    expect(acks(fixture)).toEqual([["individual", "0", "1/2"]]);
    await consumer.acknowledge((messages[3] as Message).messageId);
    await clock.advance(100);
    expect(acks(fixture)[1]).toEqual(["individual", "1"]);
  });

  it("does not report incomplete batches without `batchIndexAckEnabled`", async () => {
    const fixture = await start({ batchIndexAckEnabled: false });
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 5, texts: ["a", "b"] });
    const [a, b] = (await take(consumer, 2)) as [Message, Message];
    await consumer.acknowledge(a);
    await clock.advance(100);
    await consumer.acknowledgeCumulative(a);
    await clock.advance(100);
    expect(acks(fixture)).toEqual([["cumulative", "4"]]);
    await consumer.acknowledge(b);
    await clock.advance(100);
    expect(acks(fixture)[1]).toEqual(["individual", "5"]);
  });

  it("sends only the latest cumulative acknowledgement, with a bit set inside a batch", async () => {
    const fixture = await start();
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a"] });
    broker.deliver({ entryId: 1, texts: ["b", "c", "d"] });
    const [a, b, c] = (await take(consumer, 4)) as [Message, Message, Message];
    for (const m of [b, c, a]) await consumer.acknowledgeCumulative(m);
    await clock.advance(100);
    expect(acks(fixture)).toEqual([["cumulative", "1/4"]]);
  });

  it("rejects cumulative acknowledgements on Shared subscriptions", async () => {
    const { consumer } = await start({ type: "Shared" });
    const id = MessageId.of({ ledgerId: 1, entryId: 1 });
    expect(await outcome(consumer.acknowledgeCumulative(id))).toBe("CumulativeAcknowledgementNotAllowed");
  });

  it("waits for the broker's receipt of an acknowledgement if receipts are enabled", async () => {
    const { broker, consumer, clock, settle } = await start({ ackReceiptEnabled: true });
    broker.on(CommandType.ACK, () => true);
    broker.deliver({ entryId: 0, texts: ["a"] });
    const ack = consumer.acknowledge(await consumer.receive());
    await clock.advance(200);
    expect(await isSettled(ack)).toBe(false);
    const { requestId, consumerId } = broker.of(CommandType.ACK)[0] ?? { requestId: 0, consumerId: 0 };
    broker.connection.send({ type: CommandType.ACK_RESPONSE, body: { requestId, consumerId } });
    await settle();
    expect(await outcome(ack)).toBe("resolved");
    const lost = outcome(consumer.acknowledge(MessageId.of({ ledgerId: 1, entryId: 1 })));
    await clock.advance(100);
    broker.connection.drop();
    expect(await lost).toBe("ConnectionClosed");
  });

  it("cannot acknowledge the id of a batched message that lacks the batch size", async () => {
    const fixture = await start();
    const { broker, consumer, clock } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
    broker.deliver({ entryId: 1, texts: ["d", "e", "f"] });
    await take(consumer, 6);
    const id = (entryId: number, batchIndex: number): MessageId => MessageId.of({ ledgerId: 1, entryId, batchIndex });
    await consumer.acknowledge(id(0, 1));
    await consumer.acknowledgeCumulative(id(1, 0));
    expect(await outcome(consumer.acknowledge(id(7, 0)))).toBe("InvalidConfiguration");
    await clock.advance(100);
    expect(acks(fixture)).toEqual([
      ["cumulative", "1/6"],
      ["individual", "0/5"],
    ]);
  });

  it("sends pending acknowledgements before CLOSE_CONSUMER", async () => {
    const fixture = await start();
    const { broker, consumer } = fixture;
    broker.deliver({ entryId: 0, texts: ["a"] });
    await consumer.acknowledge(await consumer.receive());
    await consumer.close();
    expect(broker.types.slice(-2)).toEqual([CommandType.ACK, CommandType.CLOSE_CONSUMER]);
    expect(await outcome(consumer.acknowledge(MessageId.earliest))).toBe("AlreadyClosed");
  });

  it("sends pending acknowledgements before new permits when it reconnects", async () => {
    const { broker, consumer, clock } = await start();
    broker.deliver({ entryId: 7, texts: ["a"] });
    const message = await consumer.receive();
    broker.connection.drop();
    await clock.advance(10);
    await consumer.acknowledge(message);
    await clock.advance(200);
    expect(broker.types.slice(-3)).toEqual([CommandType.SUBSCRIBE, CommandType.ACK, CommandType.FLOW]);
  });

  it("acknowledges a list of messages, but none of them if one is invalid", async () => {
    const fixture = await start({ type: "Shared" });
    const { broker, consumer, clock } = fixture;
    for (let entryId = 0; entryId < 3; entryId++) broker.deliver({ entryId, texts: ["a"] });
    const messages = await consumer.batchReceive({ maxNumMessages: 3 });
    expect(await outcome(consumer.acknowledge([...messages, "x" as never]))).toBe("InvalidConfiguration");
    await clock.advance(200);
    expect(acks(fixture)).toEqual([]);
    await consumer.acknowledge([]);
    await consumer.acknowledge(messages);
    await clock.advance(200);
    expect(acks(fixture)).toEqual([["individual", "0", "1", "2"]]);
  });

  it("cannot acknowledge messages of another consumer", async () => {
    const { broker, client, consumer, settle } = await start();
    const other = await client.subscribe({ topic: "u", subscription: "s" });
    await settle();
    broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await other.receive();
    expect(await outcome(consumer.acknowledge(message))).toBe("InvalidConfiguration");
  });

  it("acknowledges an id without a topic in the partition with its number", async () => {
    const { broker, client, clock } = await start();
    broker.on(CommandType.PARTITIONED_METADATA, ({ requestId }, connection) => {
      connection.send({
        type: CommandType.PARTITIONED_METADATA_RESPONSE,
        body: { requestId, partitions: 3, response: 0 },
      });
      return true;
    });
    const consumer = await client.subscribe({ topic: "p", subscription: "s" });
    await consumer.acknowledgeCumulative(MessageId.of({ ledgerId: 1, entryId: 4, partition: 1 }));
    expect(await outcome(consumer.acknowledge(MessageId.of({ ledgerId: 1, entryId: 5 })))).toBe("InvalidConfiguration");
    await clock.advance(100);
    const second = broker.of(CommandType.SUBSCRIBE).find(({ topic }) => topic.endsWith("p-partition-1"));
    expect(broker.of(CommandType.ACK).map(({ consumerId }) => consumerId)).toEqual([second?.consumerId]);
  });

  it("includes failed messages in a cumulative acknowledgement that has to spare a chunk", async () => {
    const fixture = await start({ acknowledgmentGroupTimeMs: 0 });
    const { broker, consumer, settle } = fixture;
    const metadata = { uuid: "large", producerName: "other", chunkId: 0, numChunksFromMsg: 2, totalChunkMsgSize: 2 };
    broker.deliver({ entryId: 0, texts: ["a"], metadata });
    for (const entryId of [1, 2]) broker.deliver({ entryId, texts: ["small"] });
    consumer.negativeAcknowledge(await consumer.receive());
    await consumer.acknowledgeCumulative(await consumer.receive());
    await settle();
    expect(acks(fixture)).toEqual([
      ["individual", "1"],
      ["individual", "2"],
    ]);
  });
});
