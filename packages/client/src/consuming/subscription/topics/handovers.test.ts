import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { parseTopic } from "../../../messages/parse-topic.ts";
import { layoutOf } from "../../../scalable/layout.ts";
import { layout, startScalable, TOPIC } from "../../../scalable/scalable-fixture.ts";
import { acks } from "../../../testing/consumer-fixture.ts";

const WHOLE = layout(0, [0, 0, 0xffff]);

/** Starts a consumer that has received the first message of a batch when the broker takes its segment away. */
async function start() {
  const f = await startScalable(WHOLE);
  const { broker, client, settle } = f;
  const [{ id, start, end, topic }] = layoutOf(parseTopic(TOPIC), WHOLE).segments;
  broker.on(CommandType.SCALABLE_TOPIC_SUBSCRIBE, ({ requestId }, connection) => {
    const segments = [{ segmentId: id, hashStart: start, hashEnd: end, segmentTopic: topic }];
    const body = { requestId, assignment: { layoutEpoch: 0, segments } };
    connection.send({ type: CommandType.SCALABLE_TOPIC_SUBSCRIBE_RESPONSE, body });
    return true;
  });
  broker.on(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE, ({ requestId }, connection) => {
    connection.send({ type: CommandType.SUCCESS, body: { requestId } });
    return true;
  });
  const consumer = await client.subscribe({ topic: TOPIC, subscription: "s", type: "Key_Shared" });
  await settle();
  broker.deliver({ entryId: 0, texts: ["a", "b"] });
  broker.deliver({ entryId: 1, texts: ["c"] });
  const first = await consumer.receive();
  const [{ consumerId }] = broker.of(CommandType.SCALABLE_TOPIC_SUBSCRIBE);
  const body = { consumerId, assignment: { layoutEpoch: 0, segments: [] } };
  broker.connection.send({ type: CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE, body });
  await settle();
  return { ...f, consumer, first, hasLeft: () => broker.of(CommandType.CLOSE_CONSUMER).length > 0 };
}

describe("a consumer that hands a segment over", () => {
  it("finishes the batch that it has started, and leaves the other messages to the next consumer", async () => {
    const f = await start();
    void f.consumer.acknowledge(f.first);
    await f.clock.advance(1000);
    expect([f.hasLeft(), f.consumer.queuedMessages]).toEqual([false, 1]);
    const second = await f.consumer.receive();
    await f.clock.advance(1000);
    expect([f.hasLeft(), second.text()]).toEqual([false, "b"]);
    void f.consumer.acknowledge(second);
    await f.settle();
    expect([f.hasLeft(), acks(f).at(-1)]).toEqual([true, ["individual", "0"]]);
  });

  it("waits for each message that the application has received", async () => {
    const f = await start();
    await f.consumer.receive();
    void f.consumer.acknowledge(f.first);
    await f.clock.advance(1000);
    expect(f.hasLeft()).toBe(false);
  });

  it("waits for the application for 30 s in total", async () => {
    const f = await start();
    await f.clock.advance(20_000);
    void f.consumer.acknowledge(f.first);
    await f.clock.advance(9900);
    expect(f.hasLeft()).toBe(false);
    await f.clock.advance(200);
    expect(f.hasLeft()).toBe(true);
  });
});
