import { CommandType, type MessageIdData, ServerError, TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { LimitsFixture, TOPIC } from "./limits-fixture.ts";

const MINUTE = 60_000;

describe("an inactive topic", () => {
  const inactive = (inactiveTopicDeleteMode: string, deleteWhileInactive = true): object => ({
    inactive_topic_policies: { inactiveTopicDeleteMode, maxInactiveDurationSeconds: 120, deleteWhileInactive },
  });

  /** Creates topics in different states, waits, and returns those that still exist. */
  async function remaining(policies: object, settings = {}): Promise<string[]> {
    await using fixture = await LimitsFixture.start(settings, { namespace: policies });
    const { client, runtime, cluster } = fixture;
    for (const [i, name] of ["empty", "subscribed", "backlog", "used"].entries()) {
      await client.producer(name, i);
      if (name === "subscribed" || name === "backlog") {
        await client.consumer(name, i);
        if (name === "backlog") client.publish(i, 0);
        await client.request(CommandType.CLOSE_CONSUMER, { consumerId: i });
      }
      if (name !== "used") await client.request(CommandType.CLOSE_PRODUCER, { producerId: i });
    }
    await client.producer("non-persistent://public/default/n", 9);
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 9 });
    await runtime.clock.advance(1.5 * MINUTE);
    expect(cluster.brokers[0]?.topics.loaded.size).toBe(5);
    await runtime.clock.advance(3 * MINUTE);
    return [...(cluster.brokers[0]?.topics.loaded.values() ?? [])].map(({ name }) => name.localName).sort();
  }

  it("is deleted if it has no clients and no subscriptions", async () => {
    expect(await remaining(inactive("delete_when_no_subscriptions"))).toEqual(["backlog", "subscribed", "used"]);
  });

  it("is deleted with its subscriptions if they have no backlog and the policy allows it", async () => {
    expect(await remaining(inactive("delete_when_subscriptions_caught_up"))).toEqual(["backlog", "used"]);
  });

  it("is deleted although a consumer is connected, once it has caught up", async () => {
    const namespace = inactive("delete_when_subscriptions_caught_up");
    await using fixture = await LimitsFixture.start({}, { namespace });
    const { client, runtime, cluster } = fixture;
    await client.consumer("t", 1);
    await client.producer("t", 1);
    client.publish(1, 0);
    const { messageId } = await client.next(CommandType.MESSAGE);
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    await runtime.clock.advance(5 * MINUTE);
    expect(await cluster.admin.resources.topics.exists(TOPIC)).toBe(true);
    client.send(CommandType.ACK, { consumerId: 1, ackType: 0, messageId: [messageId] });
    await runtime.clock.advance(5 * MINUTE);
    expect(await cluster.admin.resources.topics.exists(TOPIC)).toBe(false);
    expect(fixture.received(CommandType.CLOSE_CONSUMER)).toBe(1);
  });

  it.each([
    [60, ["backlog"], []],
    [-1, ["backlog"], ["backlog"]],
  ])("keeps its messages for a retention time of %i minutes", async (retentionTimeInMinutes, before, after) => {
    const retention_policies = { retentionTimeInMinutes, retentionSizeInMB: -1 };
    const namespace = { ...inactive("delete_when_no_subscriptions"), retention_policies };
    await using fixture = await LimitsFixture.start({}, { namespace });
    const { client, runtime, cluster } = fixture;
    const names = (): string[] => [...(cluster.brokers[0]?.topics.loaded.values() ?? [])].map((t) => t.name.localName);
    await client.producer("empty", 0);
    await client.producer("backlog", 1);
    client.publish(1, 0);
    for (const producerId of [0, 1]) await client.request(CommandType.CLOSE_PRODUCER, { producerId });
    await runtime.clock.advance(59 * MINUTE);
    expect(names()).toEqual(before);
    await runtime.clock.advance(3 * MINUTE);
    expect(names()).toEqual(after);
  });

  it("is kept by default, and if the policy says so", async () => {
    const all = ["backlog", "empty", "n", "subscribed", "used"];
    expect(await remaining({})).toEqual(all);
    const settings = { brokerDeleteInactiveTopicsEnabled: true };
    expect(await remaining(inactive("delete_when_no_subscriptions", false), settings)).toEqual(all);
  });

  it("deletes the partitioned topic and its permissions after its last partition, if the setting allows it", async () => {
    for (const enabled of [false, true]) {
      await using fixture = await LimitsFixture.start({
        brokerDeleteInactiveTopicsEnabled: true,
        brokerDeleteInactivePartitionedTopicMetadataEnabled: enabled,
      });
      const { partitionedTopics, namespaces } = fixture.cluster.admin.resources;
      const topic = TopicName.parse("p");
      await partitionedTopics.create(topic, 2);
      const auth = { namespace_auth: {}, subscription_auth_roles: {} };
      await namespaces.update("public/default", (policies) => ({
        ...policies,
        auth_policies: { ...auth, destination_auth: { [topic.toString()]: { clerk: ["produce"] } } },
      }));
      for (const i of [0, 1]) {
        await fixture.client.producer(topic.partition(i), i);
        await fixture.client.request(CommandType.CLOSE_PRODUCER, { producerId: i });
      }
      await fixture.runtime.clock.advance(3 * MINUTE);
      expect(await partitionedTopics.exists(topic)).toBe(!enabled);
      const { auth_policies: left } = (await namespaces.get("public/default")) ?? {};
      expect(Object.keys(left?.destination_auth ?? {})).toEqual(enabled ? [] : [topic.toString()]);
    }
  });
});

describe("maxTopicsPerNamespace", () => {
  it("counts partitions, and topics that are created at the same time", async () => {
    await using fixture = await LimitsFixture.start({ maxTopicsPerNamespace: 5 });
    const { client, cluster, runtime } = fixture;
    const partitioned = async (name: string, method: string, count: number): Promise<number> => {
      const url = `${cluster.adminUrl}/admin/v2/persistent/public/default/${name}/partitions`;
      return (await runtime.network.fetch(new Request(url, { method, body: String(count) }))).status;
    };
    expect(await partitioned("p", "PUT", 6)).toBe(412);
    expect(await partitioned("p", "PUT", 2)).toBe(204);
    expect(await partitioned("p", "POST", 6)).toBe(412);
    await client.request(CommandType.LOOKUP, { topic: "t0" });
    const topics = Array.from({ length: 10 }, (_, i) => `t${i}`);
    const answers = await Promise.all(
      topics.map((topic, producerId) => client.request(CommandType.PRODUCER, { topic, producerId })),
    );
    expect(answers.filter(({ type }) => type === CommandType.PRODUCER_SUCCESS)).toHaveLength(3);
  });

  it("does not count scalable topics and their segments", async () => {
    await using fixture = await LimitsFixture.start({ maxTopicsPerNamespace: 1 });
    const { client, cluster, runtime } = fixture;
    const create = async (path: string, body?: string): Promise<number> => {
      const url = `${cluster.adminUrl}/admin/v2/${path}`;
      return (await runtime.network.fetch(new Request(url, { method: "PUT", body: body ?? null }))).status;
    };
    for (const name of ["a", "b"]) {
      expect(await create(`scalable/public/default/${name}?numInitialSegments=2`, "{}")).toBe(204);
      await client.producer(`segment://public/default/${name}/0000-7fff-0`, name === "a" ? 1 : 2);
    }
    expect(await create("persistent/public/default/t")).toBe(204);
    expect(await create("persistent/public/default/u")).toBe(409);
  });

  it("also applies to partitioned topics that are created automatically", async () => {
    const settings = { allowAutoTopicCreationType: "partitioned", defaultNumPartitions: 4, maxTopicsPerNamespace: 5 };
    await using fixture = await LimitsFixture.start(settings);
    const metadata = async (topic: string): Promise<unknown> =>
      (await fixture.client.request(CommandType.PARTITIONED_METADATA, { topic })).body;
    expect(await metadata("a")).toMatchObject({ partitions: 4 });
    for (let i = 0; i < 4; i++) await fixture.client.producer(`a-partition-${i}`, i);
    expect(await metadata("b")).toMatchObject({ error: ServerError.NotAllowedError });
  });
});

describe("a producer with an initial subscription", () => {
  it("is rejected if the policies forbid the creation of the subscription", async () => {
    await using fixture = await LimitsFixture.start({ allowAutoSubscriptionCreation: false });
    const { client } = fixture;
    await client.request(CommandType.LOOKUP, { topic: "t" });
    const body = { topic: "t", producerId: 1, initialSubscriptionName: "s" };
    const answer = await client.request(CommandType.PRODUCER, body);
    expect(answer.body).toMatchObject({ error: ServerError.NotAllowedError });
    await (await fixture.topic()).createSubscription("s", "earliest");
    await client.producer("t", 2, { initialSubscriptionName: "s" });
  });
});

describe("a subscription without consumers", () => {
  it("is deleted after its expiration time, which starts when its last consumer leaves", async () => {
    await using fixture = await LimitsFixture.start({ subscriptionExpirationTimeMinutes: 20 });
    const { client, runtime } = fixture;
    await client.consumer("t", 1);
    await client.consumer("t", 2, { subscription: "used" });
    await runtime.clock.advance(60 * MINUTE);
    await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
    await runtime.clock.advance(19 * MINUTE);
    expect([...(await fixture.topic()).subscriptions.keys()]).toEqual(["s", "used"]);
    await runtime.clock.advance(10 * MINUTE);
    expect([...(await fixture.topic()).subscriptions.keys()]).toEqual(["used"]);
  });
});

describe("a delayed message", () => {
  const policies = { delayed_delivery_policies: { tickTime: 1000, active: false, maxDeliveryDelayInMillis: 5000 } };

  it("is delivered immediately if delayed delivery is disabled", async () => {
    await using fixture = await LimitsFixture.start({}, { namespace: policies });
    const { client, runtime } = fixture;
    await client.consumer("t", 1);
    await client.producer("t", 1);
    client.publish(1, 0, "x", { publishTime: runtime.clock.now(), deliverAtTime: runtime.clock.now() + 4000 });
    await client.next(CommandType.MESSAGE);
  });

  it("is rejected if its delay is too long", async () => {
    await using fixture = await LimitsFixture.start({}, { namespace: policies });
    const { client, runtime } = fixture;
    await client.producer("t", 1);
    client.publish(1, 0, "x", { publishTime: runtime.clock.now(), deliverAtTime: runtime.clock.now() + 6000 });
    expect(await client.next(CommandType.SEND_ERROR)).toMatchObject({
      error: ServerError.NotAllowedError,
      message: "Exceeds max allowed delivery delay of 5000 milliseconds",
    });
  });
});

describe("a message", () => {
  it.each(["t", "non-persistent://public/default/t"])("larger than the topic allows is rejected: %s", async (topic) => {
    await using fixture = await LimitsFixture.start();
    const { client, cluster } = fixture;
    await client.producer(topic, 1);
    await cluster.admin.resources.topicPolicies.update(TopicName.parse(topic), () => ({ maxMessageSize: 100 }));
    await fixture.runtime.clock.settle();
    client.publish(1, 0, "x".repeat(100));
    expect(await client.next(CommandType.SEND_ERROR)).toMatchObject({
      error: ServerError.NotAllowedError,
      message: "Exceed maximum message size",
    });
    client.publish(1, 1, "x");
    expect((await client.next(CommandType.SEND_RECEIPT)).sequenceId).toBe(1);
  });
});

describe("a namespace that requires encryption", () => {
  it("disconnects and rejects producers without it, and rejects unencrypted messages", async () => {
    await using fixture = await LimitsFixture.start();
    const { client } = fixture;
    await client.producer("t", 1);
    await client.producer("t", 2, { encrypted: true });
    await fixture.setNamespacePolicies({ encryption_required: true });
    expect((await client.next(CommandType.CLOSE_PRODUCER)).producerId).toBe(1);
    expect((await client.request(CommandType.PRODUCER, { topic: "t", producerId: 3 })).body).toMatchObject({
      error: ServerError.MetadataError,
      message: `Encryption is required in ${TOPIC}`,
    });
    client.publish(2, 0);
    expect(await client.next(CommandType.SEND_ERROR)).toMatchObject({ message: "Messages must be encrypted" });
    client.publish(2, 1, "x", { encryptionKeys: [{ key: "k", value: new Uint8Array(1), metadata: [] }] });
    await client.next(CommandType.SEND_RECEIPT);
  });
});

describe("clients with the same address", () => {
  it("can have a limited number of producers and consumers on a topic", async () => {
    await using fixture = await LimitsFixture.start({
      maxSameAddressProducersPerTopic: 1,
      maxSameAddressConsumersPerTopic: 1,
    });
    const { client } = fixture;
    await client.producer("t", 1);
    await client.consumer("t", 1);
    expect((await client.request(CommandType.PRODUCER, { topic: "t", producerId: 2 })).body).toMatchObject({
      error: ServerError.ProducerBusy,
      message: `Topic '${TOPIC}' reached max same address producers limit`,
    });
    const second = { topic: "t", subscription: "other", subType: 1, consumerId: 2 } as const;
    expect((await client.request(CommandType.SUBSCRIBE, second)).body).toMatchObject({
      error: ServerError.ConsumerBusy,
      message: "Topic reached max same address consumers limit",
    });
  });
});

describe("a subscription", () => {
  it.each([
    ["the topic's policies", {}, { topic: { subscriptionTypesEnabled: ["Exclusive"] as const } }],
    ["the broker's settings", { subscriptionTypesEnabled: "Exclusive,Failover" }, {}],
  ])("is rejected if %s do not allow its type", async (_, settings, policies) => {
    await using fixture = await LimitsFixture.start(settings, policies);
    const request = { topic: "t", subscription: "s", subType: 1, consumerId: 1 } as const;
    await fixture.client.request(CommandType.LOOKUP, { topic: "t" });
    expect((await fixture.client.request(CommandType.SUBSCRIBE, request)).body).toMatchObject({
      error: ServerError.NotAllowedError,
      message: `Topic[{${TOPIC}}] doesn't support Shared sub type!`,
    });
    await fixture.client.consumer("t", 1, { subType: 0 });
  });
});

describe("a Shared subscription whose acknowledgements cannot be stored completely", () => {
  it.each([
    ["receives no new messages", true, 6],
    ["receives new messages by default", false, 8],
  ])("%s", async (_, enabled, delivered) => {
    await using fixture = await LimitsFixture.start({
      dispatcherPauseOnAckStatePersistentEnabled: enabled,
      managedLedgerMaxUnackedRangesToPersist: 2,
    });
    const { client, runtime } = fixture;
    await client.consumer("t", 1);
    await client.producer("t", 1);
    const positions: MessageIdData[] = [];
    const publish = async (count: number): Promise<void> => {
      for (let i = 0; i < count; i++) client.publish(1, positions.length + i);
      for (let i = 0; i < count; i++) positions.push((await client.next(CommandType.SEND_RECEIPT)).messageId as never);
      await runtime.clock.settle();
    };
    const acknowledge = async (...indexes: number[]): Promise<void> => {
      const messageId = indexes.map((i) => positions[i] as MessageIdData);
      client.send(CommandType.ACK, { consumerId: 1, ackType: 0, messageId });
      await runtime.clock.settle();
    };
    await publish(6);
    await acknowledge(1, 3, 5);
    await publish(2);
    expect(fixture.received(CommandType.MESSAGE)).toBe(delivered);
    await acknowledge(0, 2);
    expect(fixture.received(CommandType.MESSAGE)).toBe(8);
  });
});

describe("the deduplication state", () => {
  it("is stored as often as the topic's policy requires", async () => {
    const settings = { brokerDeduplicationEnabled: true, brokerDeduplicationSnapshotFrequencyInSeconds: 10 };
    const policies = { topic: { deduplicationSnapshotIntervalSeconds: 30 } };
    await using fixture = await LimitsFixture.start(settings, policies);
    const { client, runtime } = fixture;
    await client.producer("t", 1);
    client.publish(1, 0);
    await client.next(CommandType.SEND_RECEIPT);
    const { ledger } = await fixture.topic();
    const stored = (): number => Object.keys(ledger.cursors.get("pulsar.dedup")?.properties ?? {}).length;
    await runtime.clock.advance(20_000);
    expect(stored()).toBe(0);
    await runtime.clock.advance(20_000);
    expect(stored()).toBe(1);
  });
});
