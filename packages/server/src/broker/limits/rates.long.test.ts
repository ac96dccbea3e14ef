import { CommandType, ServerError, TopicName } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { afterEach, describe, expect, it } from "vitest";
import { ProtocolClient, type TestRuntime } from "../connection/protocol-client-fixture.ts";
import type { TopicPolicies } from "../policies/policies.ts";
import { LimitsFixture, TOPIC } from "./limits-fixture.ts";
import { SubscribeLimit } from "./subscribe-limit.ts";
import { TokenBucket } from "./token-bucket.ts";

const { SEND_RECEIPT } = CommandType;

let fixture: LimitsFixture;
let runtime: TestRuntime;
afterEach(() => fixture?.[Symbol.asyncDispose]());

async function start(settings: Record<string, unknown>, topic?: TopicPolicies): Promise<ProtocolClient> {
  fixture = await LimitsFixture.start(settings, topic === undefined ? {} : { topic });
  runtime = fixture.runtime;
  return fixture.client;
}

/** Sends 40 messages at once and returns the number of receipts after 0, 1, 2 and 3 seconds. */
async function receipts(client: ProtocolClient, topicName = "t"): Promise<number[]> {
  await client.producer(topicName, 1);
  for (let i = 0; i < 40; i++) client.publish(1, i);
  const counts = [];
  for (const ms of [1, 999, 1000, 1000]) {
    await runtime.clock.advance(ms);
    counts.push(fixture.received(CommandType.SEND_RECEIPT));
  }
  return counts;
}

describe("the publish rate", () => {
  const slow = { publishThrottlingRateInMsg: -1, publishThrottlingRateInByte: 10 };
  const perTopic = { publishRate: { publishThrottlingRateInMsg: 10, publishThrottlingRateInByte: -1 } };

  it("of a topic allows one second of messages at once, and then slows the producer down evenly", async () => {
    const client = await start({}, perTopic);
    expect(await receipts(client)).toEqual([10, 20, 30, 40]);
    expect((await fixture.topic()).stats().publishRateLimitedTimes).toBe(31);
  });

  it.each([
    ["a setting for each topic", { maxPublishRatePerTopicInMessages: 10 }],
    ["a setting for each broker", { brokerPublisherThrottlingMaxMessageRate: 10 }],
  ])("can come from %s", async (_, settings) => {
    expect(await receipts(await start(settings))).toEqual([10, 20, 30, 40]);
  });

  it("applies to non-persistent topics", async () => {
    const client = await start({ maxPublishRatePerTopicInMessages: 10 });
    expect(await receipts(client, "non-persistent://public/default/n")).toEqual([10, 20, 30, 40]);
  });

  it("limits bytes, and lets a message pass that is larger than the limit", async () => {
    const client = await start({ maxPublishRatePerTopicInBytes: 1000 });
    await client.producer("t", 1);
    for (let i = 0; i < 2; i++) client.publish(1, i, "x".repeat(5000));
    await runtime.clock.advance(3900);
    expect(fixture.received(CommandType.SEND_RECEIPT)).toBe(1);
    await runtime.clock.advance(300);
    expect(fixture.received(CommandType.SEND_RECEIPT)).toBe(2);
  });

  it("of a resource group is shared by the topics of its namespaces, and changes at once", async () => {
    const client = await start({});
    const { resources } = fixture.cluster.admin;
    const group = { publishRateInMsgs: 10, publishRateInBytes: -1, dispatchRateInMsgs: -1, dispatchRateInBytes: -1 };
    await resources.resourceGroups.put("g", group);
    await resources.namespaces.update("public/default", (p) => ({ ...p, resource_group_name: "g" }));
    await client.producer("other", 2);
    for (let i = 0; i < 5; i++) client.publish(2, i);
    expect((await receipts(client)).slice(0, 2)).toEqual([10, 20]);
    await resources.resourceGroups.put("g", { ...group, publishRateInMsgs: -1 });
    await runtime.clock.advance(1000);
    expect(fixture.received(CommandType.SEND_RECEIPT)).toBe(45);
  });

  it("of a resource group is shared by all brokers", async () => {
    const namespace = { resource_group_name: "g" };
    fixture = await LimitsFixture.start({}, { namespace }, undefined, 2);
    runtime = fixture.runtime;
    const { admin, brokers } = fixture.cluster;
    const rates = { publishRateInMsgs: 10, publishRateInBytes: -1, dispatchRateInMsgs: -1, dispatchRateInBytes: -1 };
    await admin.resources.resourceGroups.put("g", rates);
    const clients = new Map<string, ProtocolClient>();
    for (let i = 0; clients.size < brokers.length; i++) {
      const { serviceUrl } = await admin.lookup(TopicName.parse(`t${i}`));
      if (clients.has(serviceUrl)) continue;
      const client = await ProtocolClient.connect(runtime, serviceUrl);
      await client.producer(`t${i}`, 1);
      clients.set(serviceUrl, client);
    }
    for (const client of clients.values()) for (let i = 0; i < 40; i++) client.publish(1, i);
    await runtime.clock.advance(1000);
    const stored = [...clients.values()].flatMap((client) => client.pendingTypes).filter((t) => t === SEND_RECEIPT);
    // Each broker stores one message above the limit before it waits.
    expect(stored.length).toBeGreaterThanOrEqual(20);
    expect(stored.length).toBeLessThanOrEqual(22);
  });

  it("does not disconnect a client that has to wait longer than the keep-alive interval", async () => {
    const client = await start({ keepAliveIntervalSeconds: 10 }, perTopic);
    await client.producer("t", 1);
    client.publish(1, 0, "x", { numMessagesInBatch: 1000 });
    await runtime.clock.advance(60_000);
    expect(client.closed).toBe(false);
    expect(fixture.received(CommandType.PING)).toBeGreaterThan(3);
  });

  it.each<[string, () => Promise<unknown>]>([
    ["the policy is removed", () => fixture.setTopicPolicies({})],
    [
      "the rate is raised",
      () => fixture.setTopicPolicies({ publishRate: { ...slow, publishThrottlingRateInByte: 1e7 } }),
    ],
    ["the topic is unloaded", () => fixture.cluster.admin.unloadTopic(TOPIC)],
  ])("ends the wait of a connection when %s", async (_, change) => {
    const client = await start({}, { publishRate: slow });
    await client.producer("t", 1);
    await client.producer("other", 2);
    client.publish(1, 0, "x".repeat(1_000_000));
    await client.next(SEND_RECEIPT);
    client.publish(2, 0);
    await runtime.clock.advance(60_000);
    expect(fixture.received(SEND_RECEIPT)).toBe(0);
    await change();
    await runtime.clock.advance(1);
    expect(fixture.received(SEND_RECEIPT)).toBe(1);
  });

  it("discards waiting messages if the broker closes the connection", async () => {
    const client = await start({}, perTopic);
    await client.producer("t", 1);
    for (let i = 0; i < 40; i++) client.publish(1, i);
    await client.next(CommandType.SEND_RECEIPT);
    for (const connection of fixture.cluster.brokers[0]?.connections ?? []) connection.fail("test");
    await runtime.clock.advance(5000);
    expect((await fixture.topic()).stats().msgInCounter).toBe(10);
  });
});

describe("the dispatch rate", () => {
  const rate = { dispatchThrottlingRateInMsg: 10, dispatchThrottlingRateInByte: -1, relativeToPublishRate: false };
  const perSecond = { ...rate, ratePeriodInSecond: 1 };

  /** Publishes 40 messages and returns the number of delivered messages after 0, 1, 2 and 3 seconds. */
  async function deliveries(client: ProtocolClient, subType: 0 | 1 | 2 | 3): Promise<number[]> {
    await client.consumer("t", 1, { subType });
    await client.producer("t", 1);
    if (subType === 2) await runtime.clock.advance(1000);
    for (let i = 0; i < 40; i++) client.publish(1, i);
    const counts = [];
    for (const ms of [1, 999, 1000, 1000]) {
      await runtime.clock.advance(ms);
      counts.push(fixture.received(CommandType.MESSAGE));
    }
    return counts;
  }

  it.each([
    ["an Exclusive", 0],
    ["a Shared", 1],
    ["a Failover", 2],
    ["a Key_Shared", 3],
  ] as const)("of a topic slows down %s subscription evenly", async (_, subType) => {
    const client = await start({}, { dispatchRate: perSecond });
    expect(await deliveries(client, subType)).toEqual([10, 20, 30, 40]);
    const { throttled } = (await fixture.topic()).stats().subscriptions.get("s") ?? {};
    expect(throttled?.dispatchThrottledMsgEventsByTopicLimit).toBeGreaterThan(0);
    expect(throttled?.dispatchThrottledMsgEventsByBrokerLimit).toBe(0);
  });

  it.each([
    ["a subscription", {}, { subscriptionDispatchRate: perSecond }],
    ["a single subscription", {}, { subscriptionPolicies: { s: { dispatchRate: perSecond } } }],
    ["a broker", { dispatchThrottlingRateInMsg: 10 }, {}],
  ])("can be set for %s", async (_, settings, policies) => {
    expect(await deliveries(await start(settings, policies), 1)).toEqual([10, 20, 30, 40]);
  });

  it("of a subscription applies to each name, also to `constructor`", async () => {
    const client = await start({}, { subscriptionDispatchRate: perSecond });
    await client.consumer("t", 1, { subscription: "constructor" });
    await client.producer("t", 1);
    for (let i = 0; i < 40; i++) client.publish(1, i);
    await runtime.clock.advance(1);
    expect(fixture.received(CommandType.MESSAGE)).toBe(10);
  });

  it("limits bytes", async () => {
    const client = await start({ dispatchThrottlingRatePerTopicInByte: 100 });
    const [, , , last = 0] = await deliveries(client, 1);
    const sizeBytes = (await fixture.topic()).ledger.sizeBytes / 40;
    expect(last * sizeBytes).toBeGreaterThan(300);
    expect(last * sizeBytes).toBeLessThanOrEqual(400 + sizeBytes);
  });

  it("does not apply to subscriptions without a large backlog if the setting says so", async () => {
    const client = await start({ dispatchThrottlingOnNonBacklogConsumerEnabled: false }, { dispatchRate: perSecond });
    expect(await deliveries(client, 1)).toEqual([40, 40, 40, 40]);
  });

  it("can be relative to the publish rate", async () => {
    const client = await start({}, { dispatchRate: { ...perSecond, relativeToPublishRate: true } });
    expect((await deliveries(client, 1))[1]).toBe(40);
  });

  it("stops limiting as soon as the policy is removed", async () => {
    const client = await start({}, { dispatchRate: { ...perSecond, ratePeriodInSecond: 3600 } });
    expect(await deliveries(client, 1)).toEqual([10, 10, 10, 10]);
    await fixture.setTopicPolicies({});
    expect(fixture.received(CommandType.MESSAGE)).toBe(40);
  });
});

describe("the subscribe rate", () => {
  it("rejects a consumer that subscribes too often, until the next period", async () => {
    const subscribeRate = { subscribeThrottlingRatePerConsumer: 1, ratePeriodInSecond: 30 };
    const client = await start({}, { subscribeRate });
    const subscribe = async (consumerId: number): Promise<unknown> => {
      const request = { topic: "t", subscription: "s", subType: 1, consumerId } as const;
      return (await client.request(CommandType.SUBSCRIBE, request)).body;
    };
    await client.consumer("t", 1);
    await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
    expect(await subscribe(1)).toMatchObject({
      error: ServerError.NotAllowedError,
      message: "Subscribe limited by subscribe rate limit per consumer.",
    });
    expect(await subscribe(2)).not.toHaveProperty("error");
    await runtime.clock.advance(30_000);
    expect(await subscribe(1)).not.toHaveProperty("error");
  });

  it.each([0, 29_999, 59_999])("restores the allowance gradually, from a first request at %i ms", async (startMs) => {
    const clock = new ManualClock();
    const limit = new SubscribeLimit(clock);
    const subscribe = () => limit.check({ subscribeThrottlingRatePerConsumer: 2, ratePeriodInSecond: 30 }, "a");
    await clock.advance(startMs);
    subscribe();
    subscribe();
    await clock.advance(14_999);
    expect(subscribe).toThrow("Subscribe limited");
    await clock.advance(1);
    subscribe();
    expect(subscribe).toThrow("Subscribe limited");
  });
});

describe("a token bucket", () => {
  it("saves the tokens of one period, and recovers from a debt", async () => {
    const clock = new ManualClock();
    const bucket = new TokenBucket({ tokens: 10, periodMs: 1000 }, clock.monotonicMs());
    await clock.advance(60_000);
    expect(bucket.available(clock.monotonicMs())).toBe(10);
    bucket.take(25);
    expect(bucket.waitMs(clock.monotonicMs())).toBe(1600);
    await clock.advance(1600);
    expect(bucket.waitMs(clock.monotonicMs())).toBe(0);
  });
});
