import { CommandType, ServerError } from "@pulsewire/protocol";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ScalableFixture, segmentsIn, TOPIC } from "./scalable-topic-fixture.ts";

let fixture: ScalableFixture;
beforeEach(async () => {
  fixture = await ScalableFixture.start();
});
afterEach(() => fixture[Symbol.asyncDispose]());

describe("the stream consumers of a subscription", () => {
  it("share the segments of the topic", async () => {
    const { client } = fixture;
    await fixture.topic("PUT", "?numInitialSegments=2", {});
    const first = await fixture.join("a");
    expect(segmentsIn(first.assignment)).toEqual(["0000-7fff-0", "8000-ffff-1"]);
    const second = await fixture.join("b", { consumerId: 2 });
    expect(segmentsIn(second.assignment)).toEqual(["8000-ffff-1"]);
    const update = await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
    expect([update.consumerId, segmentsIn(update.assignment)]).toEqual([1, ["0000-7fff-0"]]);
    expect((await client.request(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE, { consumerId: 1 })).type).toBe(
      CommandType.SUCCESS,
    );
    const last = await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
    expect([last.consumerId, segmentsIn(last.assignment).length]).toEqual([2, 2]);
    expect((await client.request(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE, { consumerId: 9 })).type).toBe(
      CommandType.SUCCESS,
    );
  });

  it("share the entry buckets if there are more consumers than segments", async () => {
    const { client } = fixture;
    await fixture.topic("PUT", "", {});
    await fixture.join("a");
    const { assignment } = await fixture.join("b", { consumerId: 2 });
    const hashRanges = assignment?.segments?.[0]?.bucketRanges ?? [];
    expect(hashRanges.map(({ start }) => start)).toEqual([0, 16384, 32768, 49152]);
    const topic = "segment://public/default/t/0000-ffff-0";
    const keySharedMeta = { keySharedMode: 1, hashRanges, entryBucketDispatch: true } as const;
    for (const [consumerId, consumerName] of [
      [1, "a"],
      [2, "b"],
    ] as const) {
      await client.consumer(topic, consumerId, { consumerName, subType: 3, keySharedMeta });
    }
    await client.producer(topic, 1);
    const hashes = [0, 60_000, 16_384, 40_000, 32_767];
    for (const [i, hash] of hashes.entries()) client.publish(1, i, "x", { entryHashMin: hash, entryHashMax: hash });
    const consumers = await Promise.all(hashes.map(() => client.next(CommandType.MESSAGE)));
    expect(consumers.map(({ consumerId, messageId }) => [messageId.entryId, consumerId]).sort()).toEqual([
      [0, 1],
      [1, 2],
      [2, 1],
      [3, 2],
      [4, 1],
    ]);
  });

  it("read the segments of a split after they have acknowledged the earlier one", async () => {
    const { client } = fixture;
    const topic = "segment://public/default/t/0000-ffff-0";
    await fixture.topic("PUT", "", {});
    await fixture.join("a");
    await client.consumer(topic, 1, { subType: 0 });
    await client.producer(topic, 1);
    await fixture.publish(1, 0, 1);
    await fixture.topic("POST", "/split/0");
    const sealed = await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
    expect([sealed.assignment.layoutEpoch, segmentsIn(sealed.assignment)]).toEqual([1, ["0000-ffff-0"]]);
    expect(await fixture.topic("GET", "/stats")).toMatchObject({
      subscriptions: {
        s: { type: "STREAM", msgBacklog: 1, segments: { 1: { blocked: true }, 0: { blocked: false } } },
      },
    });
    const metrics = await fixture.runtime.network.fetch(new Request(`${fixture.cluster.adminUrl}/metrics/`));
    const lines = (await metrics.text()).split("\n").filter((line) => line.startsWith("pulsar_scalable_topic_"));
    expect(lines.map((line) => line.replace('cluster="standalone"', ""))).toEqual([
      "pulsar_scalable_topic_controller_count{} 1",
      'pulsar_scalable_topic_segment_count{,segment_state="active"} 2',
      'pulsar_scalable_topic_segment_count{,segment_state="sealed"} 1',
      'pulsar_scalable_topic_consumer_count{,consumer_state="active"} 1',
      'pulsar_scalable_topic_consumer_count{,consumer_state="idle"} 0',
      'pulsar_scalable_topic_consumer_count{,consumer_state="disconnected"} 0',
      "pulsar_scalable_topic_segment_blocked_count{} 2",
      'pulsar_scalable_topic_layout_operation_total{,operation="split",operation_trigger="manual",operation_status="success"} 1',
    ]);
    const { messageId } = await client.next(CommandType.MESSAGE);
    client.send(CommandType.ACK, { consumerId: 1, ackType: 1, messageId: [messageId] });
    await client.next(CommandType.REACHED_END_OF_TOPIC);
    await fixture.runtime.clock.advance(250);
    const { assignment } = await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
    expect(segmentsIn(assignment)).toEqual(["0000-7fff-1", "8000-ffff-2"]);
  });

  it("receive all messages since they subscribed at the end, although the first segment was already sealed", async () => {
    const { client, runtime } = fixture;
    const [sealed, active] = ["segment://public/default/t/0000-ffff-0", "segment://public/default/t/0000-7fff-1"];
    await fixture.topic("PUT", "", {});
    await client.producer(sealed, 1);
    await fixture.publish(1, 0, 1);
    await fixture.topic("POST", "/split/0");
    await client.producer(active, 2);
    await fixture.publish(2, 0, 1);
    expect(segmentsIn((await fixture.join("a")).assignment)).toEqual(["0000-ffff-0"]);
    await client.consumer(sealed, 1, { subType: 0, initialPosition: 0 });
    await fixture.publish(2, 1, 2);
    await runtime.clock.advance(250);
    const { assignment } = await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
    expect(segmentsIn(assignment)).toEqual(["0000-7fff-1", "8000-ffff-2"]);
    await client.consumer(active, 2, { subType: 0, initialPosition: 0 });
    expect((await client.next(CommandType.MESSAGE)).messageId.entryId).toBe(1);
  });

  it("keep their segments for a minute after their connection is lost", async () => {
    const { client, runtime } = fixture;
    await fixture.topic("PUT", "?numInitialSegments=2", {});
    const other = await fixture.connect();
    await fixture.join("a", {}, other);
    await fixture.join("b");
    other.close();
    await runtime.clock.advance(59_000);
    expect(client.pending).toEqual([]);
    const back = await fixture.connect();
    expect(segmentsIn((await fixture.join("a", {}, back)).assignment)).toEqual(["0000-7fff-0"]);
    back.close();
    await runtime.clock.advance(61_000);
    const { assignment } = await client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
    expect(segmentsIn(assignment)).toHaveLength(2);
  });

  it.each(["__proto__", "constructor"])("can use a subscription with the name %s", async (subscription) => {
    await fixture.topic("PUT", "", {});
    expect(segmentsIn((await fixture.join("a", { subscription })).assignment)).toHaveLength(1);
    const { subscriptions } = (await fixture.topic("GET", "/stats")) as { subscriptions: object };
    expect(Object.entries(subscriptions)).toMatchObject([[subscription, { type: "STREAM", msgBacklog: 0 }]]);
  });

  it.each([
    ["", ServerError.ProducerBusy, "Empty subscription name"],
    ["pulsar.dedup", ServerError.ProducerBusy, "reserved subscription name"],
    ["x".repeat(10_000), ServerError.NotAllowedError, "it has 10000 characters, and the maximum is 8192"],
  ])("get the same error as other consumers for the subscription '%.12s'", async (subscription, error, text) => {
    await fixture.topic("PUT", "", {});
    const expected = { error, message: expect.stringContaining(text) };
    expect(await fixture.join("a", { subscription })).toMatchObject(expected);
    const { client } = fixture;
    await client.request(CommandType.LOOKUP, { topic: "t2" });
    const body = { topic: "t2", subscription, consumerId: 1, subType: 1 } as const;
    expect((await client.request(CommandType.SUBSCRIBE, body)).body).toMatchObject(expected);
  });

  it("are forgotten with their subscription after the last one has left, unless it has a position", async () => {
    const { client, runtime } = fixture;
    await fixture.topic("PUT", "", {});
    const subscriptions = async (): Promise<string[]> => {
      const stats = (await fixture.topic("GET", "/stats")) as { subscriptions: object };
      return Object.keys(stats.subscriptions);
    };
    const lost = await fixture.connect();
    await fixture.join("c", { subscription: "lost", consumerType: 1 }, lost);
    await fixture.join("c", { subscription: "group", consumerId: 1, consumerType: 1 });
    await fixture.join("c", { subscription: "registered", consumerId: 2 });
    await fixture.join("c", { subscription: "used", consumerId: 3 });
    await client.consumer("segment://public/default/t/0000-ffff-0", 4, { subscription: "used" });
    expect(await subscriptions()).toEqual(["group", "lost", "registered", "used"]);
    for (const consumerId of [1, 2, 3]) await client.request(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE, { consumerId });
    lost.close();
    await runtime.clock.advance(59_000);
    expect(await subscriptions()).toEqual(["lost", "used"]);
    await runtime.clock.advance(2000);
    expect(await subscriptions()).toEqual(["used"]);
    const [controller] = fixture.cluster.admin.scalable.controllers.running.values();
    expect([...(controller?.subscriptions.keys() ?? [])]).toEqual(["used"]);
  });

  it("can return while their subscription is being forgotten", async () => {
    const { client } = fixture;
    await fixture.topic("PUT", "", {});
    for (let i = 0; i < 3; i++) {
      await fixture.join("c", { consumerType: 1 });
      client.send(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE, { requestId: client.requestId(), consumerId: 1 });
    }
    await fixture.join("c", { consumerType: 1 });
    expect(await fixture.topic("GET", "/stats")).toMatchObject({
      subscriptions: { s: { consumers: [{ consumerName: "c", connected: true }] } },
    });
  });

  it("are all members of a checkpoint group, or none", async () => {
    await fixture.topic("PUT", "", {});
    await fixture.topic("POST", "/split/0");
    const { assignment } = await fixture.join("a", { consumerType: 1 });
    expect(segmentsIn(assignment)).toHaveLength(3);
    expect(await fixture.join("b", { consumerId: 2 })).toMatchObject({ error: ServerError.ConsumerBusy });
  });

  it.each([
    [TOPIC, ServerError.TopicNotFound, `Scalable topic not found: ${TOPIC}`],
    ["t", ServerError.TopicNotFound, `Scalable topic not found: ${TOPIC}`],
    ["topic://x", ServerError.InvalidTopicName, "Invalid topic name"],
  ])("get an error for %s", async (topic, error, message) => {
    expect(await fixture.join("a", { topic })).toMatchObject({ error, message: expect.stringContaining(message) });
  });
});

describe("the controller of a topic", () => {
  it("moves to another broker, which restores the consumers", async () => {
    await using two = await ScalableFixture.start({}, 2);
    await two.topic("PUT", "?numInitialSegments=2", {});
    await two.join("a");
    await two.join("b", { consumerId: 2 });
    const { controllerBrokerUrl } = (await two.lookUp()).dag ?? {};
    const controlling = two.cluster.brokers.find((broker) => broker.urls.serviceUrl === controllerBrokerUrl);
    const other = two.cluster.brokers.find((broker) => broker !== controlling);
    await controlling?.close();
    const client = await two.connectTo(other as NonNullable<typeof other>);
    const { assignment } = await two.join("b", {}, client);
    // The segment of the other consumer stays reserved for it.
    expect(segmentsIn(assignment)).toEqual(["8000-ffff-1"]);
  });
});
