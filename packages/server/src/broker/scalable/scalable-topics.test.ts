import { CommandType, SchemaType, ServerError, TopicName } from "@pulsewire/protocol";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ScalableFixture, TOPIC } from "./scalable-topic-fixture.ts";

const WHOLE = "segment://public/default/t/0000-ffff-0";
const LOWER = "segment://public/default/t/0000-7fff-1";
const UPPER = "segment://public/default/t/8000-ffff-2";

let fixture: ScalableFixture;
beforeEach(async () => {
  fixture = await ScalableFixture.start();
});
afterEach(() => fixture[Symbol.asyncDispose]());

describe("a scalable topic", () => {
  it("is created with one segment by the first client that looks it up", async () => {
    const { client, cluster } = fixture;
    expect(await fixture.lookUp()).toEqual({
      sessionId: 1,
      resolvedTopicName: TOPIC,
      dag: expect.objectContaining({
        epoch: 0,
        segments: [expect.objectContaining({ segmentId: 0, hashEnd: 65535, entryBucketSplits: [16384, 32768, 49152] })],
        segmentBrokers: [expect.objectContaining({ segmentId: 0, brokerUrl: cluster.serviceUrl })],
      }),
    });
    expect(await fixture.topic("GET")).toMatchObject({ epoch: 0, nextSegmentId: 1, segments: { 0: { active: true } } });
    // Its other names stand for the same topic.
    for (const topic of ["t", "persistent://public/default/t", WHOLE]) {
      expect(await fixture.lookUp({ topic, createIfMissing: false })).toMatchObject({ resolvedTopicName: TOPIC });
    }
    expect(client.pending).toEqual([]);
  });

  it("is not created if the client or the policies forbid it", async () => {
    const missing = { error: ServerError.TopicNotFound, message: `Scalable topic not found: ${TOPIC}` };
    expect(await fixture.lookUp({ createIfMissing: false })).toMatchObject(missing);
    const override = { allowAutoTopicCreation: false };
    await fixture.admin("POST", "namespaces/public/default/autoTopicCreation", override);
    await fixture.runtime.clock.settle();
    expect(await fixture.lookUp()).toMatchObject(missing);
  });

  it("stores the messages of a segment like a regular topic, but clients of Pulsar 4 cannot use its name", async () => {
    const { client } = fixture;
    await fixture.topic("PUT", "", {});
    await client.producer(WHOLE, 1);
    await client.consumer(WHOLE, 1);
    await fixture.publish(1, 0, 3);
    for (let i = 0; i < 3; i++) await client.next(CommandType.MESSAGE);
    const answer = await client.request(CommandType.PRODUCER, { topic: "t", producerId: 2 });
    expect(answer.body).toMatchObject({ error: ServerError.TopicNotFound });
    await client.request(CommandType.LOOKUP, { topic: LOWER });
    const other = await client.request(CommandType.PRODUCER, { topic: LOWER, producerId: 2 });
    expect(other.body).toMatchObject({ error: ServerError.TopicNotFound, message: `Topic not found ${LOWER}` });
  });

  it("accepts no segments with the id of another one", async () => {
    const { client, cluster } = fixture;
    await fixture.topic("PUT", "?numInitialSegments=2", {});
    for (const name of ["0000-ffff-0", "0000-7ffe-0", "8000-ffff-0"]) {
      const topic = `segment://public/default/t/${name}`;
      await client.request(CommandType.LOOKUP, { topic });
      const answer = await client.request(CommandType.PRODUCER, { topic, producerId: 1 });
      expect(answer.body).toMatchObject({ error: ServerError.TopicNotFound });
      expect(await cluster.admin.scalable.segments.find(topic)).toBeUndefined();
    }
    expect(await cluster.admin.resources.topics.segments(TopicName.parse("t"))).toEqual([]);
  });

  it("rejects the name of a segment whose first hash is higher than its last one", async () => {
    const topic = "segment://public/default/t/ffff-0000-0";
    const answer = await fixture.client.request(CommandType.PRODUCER, { topic, producerId: 1 });
    expect(answer.body).toMatchObject({ error: ServerError.InvalidTopicName });
  });

  it("has one schema for all segments", async () => {
    await fixture.topic("PUT", "?numInitialSegments=2", {});
    const schema = { name: "s", type: SchemaType.String, schemaData: new Uint8Array(0) };
    await fixture.client.producer("segment://public/default/t/0000-7fff-0", 1, { schema });
    const second = await fixture.client.producer("segment://public/default/t/8000-ffff-1", 2, { schema });
    expect([...(second.schemaVersion ?? [])]).toEqual(Array(8).fill(0));
    expect((await fixture.admin("GET", "schemas/public/default/t/schema")).json).toMatchObject({ type: "STRING" });
  });

  it("is deleted with its segments, although clients are connected", async () => {
    const { client, cluster } = fixture;
    await fixture.topic("PUT", "", {});
    await client.producer(WHOLE, 1);
    await fixture.topic("DELETE");
    await client.next(CommandType.CLOSE_PRODUCER);
    const answer = await client.request(CommandType.PRODUCER, { topic: WHOLE, producerId: 1 });
    expect(answer.body).toMatchObject({ error: ServerError.TopicNotFound });
    expect(await cluster.admin.resources.topics.segments(TopicName.parse("t"))).toEqual([]);
    expect((await fixture.admin("GET", "scalable/public/default")).json).toEqual([]);
    await fixture.topic("PUT", "", {});
    await client.producer(WHOLE, 1);
  });
});

describe("an operation on the name of a partition", () => {
  it("does not change the whole topic", async () => {
    await fixture.topic("PUT", "", {});
    const before = await fixture.topic("GET");
    const operations: [method: string, path: string, status: number][] = [
      ["PUT", "", 412],
      ["GET", "", 404],
      ["DELETE", "", 404],
      ["POST", "/migrate", 412],
      ["GET", "/stats", 404],
      ["GET", "/segments/0/stats", 404],
      ["POST", "/split/0", 404],
      ["POST", "/merge/0/1", 404],
      ["POST", "/rebucket/0?bucketCount=2", 404],
      ["PUT", "/subscriptions/s", 404],
      ["DELETE", "/subscriptions/s", 404],
      ["POST", "/subscriptions/s/seek?timestamp=0", 404],
      ["POST", "/subscriptions/s/skip-all", 404],
      ["GET", "/autoScalePolicy", 404],
      ["POST", "/autoScalePolicy", 404],
      ["DELETE", "/autoScalePolicy", 404],
      ["GET", "/permissions", 404],
    ];
    for (const [method, path, status] of operations) {
      const body = method === "GET" ? undefined : {};
      const answer = await fixture.admin(method, `scalable/public/default/t-partition-0${path}`, body);
      expect([method, path, answer.status]).toEqual([method, path, status]);
    }
    expect((await fixture.join("c", { topic: `${TOPIC}-partition-0` })).error).toBe(ServerError.TopicNotFound);
    expect(await fixture.topic("GET")).toEqual(before);
  });

  it("cannot migrate a single partition", async () => {
    await fixture.admin("PUT", "persistent/public/default/t/partitions", 3);
    const answer = await fixture.admin("POST", "scalable/public/default/t-partition-0/migrate");
    expect(answer).toMatchObject({
      status: 412,
      json: { reason: expect.stringContaining("t-partition-0: it is the name of a partition") },
    });
    expect((await fixture.admin("GET", "scalable/public/default")).json).toEqual([]);
    await fixture.client.producer("persistent://public/default/t-partition-1", 1);
  });
});

describe("a V1 name", () => {
  it("cannot belong to a scalable topic, whose metadata it would overwrite", async () => {
    await fixture.topic("PUT", "", {});
    for (const [method, path] of [
      ["PUT", ""],
      ["GET", ""],
      ["DELETE", ""],
      ["POST", "/migrate"],
    ] as const) {
      const { status } = await fixture.admin(method, `scalable/public/default/t%2Fcontroller${path}`);
      expect(status).toBe(404);
    }
    const topic = `${TOPIC}/controller`;
    expect((await fixture.lookUp({ topic })).error).toBe(ServerError.InvalidTopicName);
    expect((await fixture.join("c", { topic })).error).toBe(ServerError.InvalidTopicName);
    expect((await fixture.join("c", { topic: "persistent://public/default/t/controller" })).error).toBe(
      ServerError.TopicNotFound,
    );
    expect(await fixture.topic("GET", "/stats")).toMatchObject({ layout: { epoch: 0 } });
  });
});

describe("a split", () => {
  it("seals the segment, and notifies clients that watch the layout", async () => {
    const { client } = fixture;
    await fixture.lookUp();
    await client.producer(WHOLE, 1);
    await fixture.publish(1, 0, 3);
    let isComplete = false;
    const splitting = fixture.topic("POST", "/split/0").then(() => {
      isComplete = true;
    });
    await client.next(CommandType.CLOSE_PRODUCER);
    let update = await client.next(CommandType.SCALABLE_TOPIC_UPDATE);
    // The first update can contain only the new controller.
    if (update.dag?.epoch === 0) update = await client.next(CommandType.SCALABLE_TOPIC_UPDATE);
    expect(update.dag).toMatchObject({
      epoch: 1,
      segments: [
        { state: 1, childIds: [1, 2] },
        { segmentId: 1, parentIds: [0] },
        { segmentId: 2, parentIds: [0] },
      ],
      segmentBrokers: [{ segmentId: 1 }, { segmentId: 2 }],
      controllerBrokerUrl: fixture.cluster.serviceUrl,
    });
    // The request is complete when the client has processed the layout.
    await client.next(CommandType.PING);
    await fixture.runtime.clock.settle();
    expect(isComplete).toBe(false);
    client.send(CommandType.PONG, {});
    await splitting;
    const answer = await client.request(CommandType.PRODUCER, { topic: WHOLE, producerId: 1 });
    expect(answer.body).toMatchObject({ error: ServerError.TopicTerminatedError });
  });

  it("copies all subscriptions, so that no message is lost while the consumers are away", async () => {
    const { client } = fixture;
    await fixture.topic("PUT", "", {});
    await client.consumer(WHOLE, 1, { subscription: "queue", initialPosition: 0 });
    await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
    await fixture.topic("POST", "/split/0");
    await client.producer(UPPER, 1);
    await fixture.publish(1, 0, 2);
    await client.consumer(UPPER, 1, { subscription: "queue", initialPosition: 0 });
    expect((await client.next(CommandType.MESSAGE)).messageId).toMatchObject({ entryId: 0 });
  });

  it("prepares the subscriptions before it seals the segment, so that producers wait only for a short time", async () => {
    const { segments } = fixture.cluster.admin.scalable;
    await fixture.topic("PUT", "", {});
    await fixture.client.consumer(WHOLE, 1, { subscription: "queue" });
    const sealed = await segments.create(WHOLE);
    const terminate = sealed.terminate.bind(sealed);
    let prepared: string[] = [];
    sealed.terminate = async () => {
      prepared = [...(await segments.create(UPPER)).subscriptions.keys()];
      return terminate();
    };
    await fixture.topic("POST", "/split/0");
    expect(prepared).toEqual(["queue"]);
  });

  it("is completed by another broker if the first one stops before the last step", async () => {
    const { cluster } = fixture;
    await fixture.topic("PUT", "", {});
    // The state after a crash: the change is stored, and the segment may already be sealed.
    const { scalableTopics } = cluster.admin.resources;
    await cluster.admin.scalable.segments.create(WHOLE).then((segment) => segment.terminate());
    const pendingChange = { operation: "split", segmentIds: [0] } as const;
    await scalableTopics.update(TopicName.parse("t"), (topic) => ({ ...topic, pendingChange }));
    let { dag } = await fixture.lookUp();
    while (dag?.epoch !== 1) dag = (await fixture.client.next(CommandType.SCALABLE_TOPIC_UPDATE)).dag;
    await fixture.client.producer(LOWER, 1);
    expect((await scalableTopics.get(TopicName.parse("t")))?.pendingChange).toBeUndefined();
  });

  it("changes nothing if the segment does not fit", async () => {
    await fixture.topic("PUT", "", {});
    const post = async (path: string): Promise<unknown> => {
      const { status, json } = await fixture.admin("POST", `scalable/public/default/t/${path}`);
      return [status, (json as { reason: string }).reason];
    };
    expect(await post("split/9")).toEqual([404, "Segment not found: 9"]);
    expect(await post("merge/0/0")).toEqual([409, expect.stringContaining("Segments are not adjacent")]);
    expect(await post("rebucket/0?bucketCount=0")).toEqual([412, "bucketCount must be in [1, 1024]: 0"]);
    expect(await post("rebucket/0?bucketCount=4")).toEqual([412, expect.stringContaining("already has the requested")]);
    expect(await post("rebucket/7?bucketCount=4")).toEqual([412, "Segment not found: 7"]);
    expect(await fixture.topic("GET")).toMatchObject({ epoch: 0, nextSegmentId: 1 });
    expect(await fixture.topic("GET", "/stats")).toMatchObject({
      layout: { lastOperation: { operation: "rebucket", status: "failure" } },
    });
  });

  it("can be made at the same time as others, one after another", async () => {
    await fixture.topic("PUT", "?numInitialSegments=4", {});
    await Promise.all([0, 1, 2, 3].map((id) => fixture.topic("POST", `/split/${id}`)));
    expect(await fixture.topic("GET")).toMatchObject({ epoch: 4, nextSegmentId: 12 });
  });
});

describe("a sealed segment", () => {
  it("is deleted once all subscriptions have consumed it", async () => {
    const { client, runtime } = fixture;
    await fixture.topic("PUT", "", {});
    await client.producer(WHOLE, 1);
    await client.consumer(WHOLE, 1);
    await fixture.publish(1, 0, 1);
    const { messageId } = await client.next(CommandType.MESSAGE);
    await fixture.topic("POST", "/split/0");
    await runtime.clock.advance(60_000);
    expect(await fixture.topic("GET")).toMatchObject({ epoch: 1 });
    client.send(CommandType.ACK, { consumerId: 1, ackType: 0, messageId: [messageId] });
    await client.next(CommandType.REACHED_END_OF_TOPIC);
    await runtime.clock.advance(60_000);
    await runtime.clock.settle();
    const after = (await fixture.topic("GET")) as { segments: Record<string, { parentIds: number[] }> };
    expect([Object.keys(after.segments), after.segments[1]?.parentIds]).toEqual([["1", "2"], []]);
  });

  it("stays as long as the retention policies say", async () => {
    const { runtime } = fixture;
    const retention = { retentionTimeInMinutes: 10, retentionSizeInMB: -1 };
    await fixture.admin("POST", "namespaces/public/default/retention", retention);
    await fixture.topic("PUT", "", {});
    await fixture.topic("POST", "/split/0");
    await runtime.clock.advance(9 * 60_000);
    await runtime.clock.settle();
    expect(await fixture.topic("GET")).toMatchObject({ segments: { 0: { sealed: true } } });
    await runtime.clock.advance(2 * 60_000);
    await runtime.clock.settle();
    expect(Object.keys(((await fixture.topic("GET")) as { segments: object }).segments)).toEqual(["1", "2"]);
  });
});

describe("the migration of a regular topic", () => {
  const managed = { metadata: [{ key: "__pulsar.v5.managed", value: "true" }] };

  it("replaces its partitions with segments, which have the same subscriptions", async () => {
    const { client } = fixture;
    await fixture.admin("PUT", "persistent/public/default/t/partitions", 2);
    await client.consumer("t-partition-0", 1, managed);
    await client.producer("t-partition-0", 1, managed);
    expect(await fixture.lookUp({ topic: "t" })).toMatchObject({ dag: { segments: [{}, {}] } });
    const migrating = fixture.topic("POST", "/migrate");
    await client.next(CommandType.PING);
    client.send(CommandType.PONG, {});
    await migrating;
    await client.next(CommandType.CLOSE_PRODUCER);
    let { dag } = await client.next(CommandType.SCALABLE_TOPIC_UPDATE);
    while (dag?.segments?.length !== 4) ({ dag } = await client.next(CommandType.SCALABLE_TOPIC_UPDATE));
    expect(dag.segments[0]).toMatchObject({ state: 1, legacyTopicName: "persistent://public/default/t-partition-0" });
    await client.producer("segment://public/default/t/0000-7fff-2", 1);
    await fixture.publish(1, 0, 1);
    await client.consumer("segment://public/default/t/0000-7fff-2", 2, { initialPosition: 0 });
    await client.next(CommandType.MESSAGE);
    // The partitions are deleted once their messages are consumed.
    await fixture.runtime.clock.advance(60_000);
    await fixture.runtime.clock.settle();
    expect(await fixture.topic("GET")).toMatchObject({ epoch: 1, segments: { 2: { root: true } } });
    expect((await fixture.admin("GET", "persistent/public/default/partitioned")).json).toEqual([]);
    const again = await fixture.admin("POST", "scalable/public/default/t/migrate");
    expect(again).toEqual({ status: 409, json: { reason: `Topic is already scalable: ${TOPIC}` } });
  });

  it("needs `force` if clients of Pulsar 4 are connected", async () => {
    const { client } = fixture;
    await client.producer("t", 1);
    const refused = await fixture.admin("POST", "scalable/public/default/t/migrate");
    expect(refused).toMatchObject({ status: 409, json: { reason: expect.stringContaining("1 legacy v4 client") } });
    await fixture.topic("POST", "/migrate?force=true");
    await client.next(CommandType.CLOSE_PRODUCER);
    const answer = await client.request(CommandType.PRODUCER, { topic: "t", producerId: 1 });
    expect(answer.body).toMatchObject({ error: ServerError.TopicTerminatedError });
    const missing = await fixture.admin("POST", "scalable/public/default/missing/migrate");
    expect(missing).toEqual({
      status: 404,
      json: { reason: "Topic does not exist: persistent://public/default/missing" },
    });
  });
});
