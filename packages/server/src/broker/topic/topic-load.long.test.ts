import { CommandType, ServerError, TopicName } from "@pulsewire/protocol";
import { expect, it, vi } from "vitest";
import { startRunningCluster } from "../../cluster/running-cluster.ts";
import { createTestRuntime, ProtocolClient } from "../connection/protocol-client-fixture.ts";

it("a topic uses policies that change while it loads", async () => {
  const runtime = createTestRuntime();
  await using cluster = await startRunningCluster({ runtime });
  const [broker] = cluster.brokers;
  const { topicPolicies } = cluster.admin.resources;
  const topic = TopicName.parse("changing");
  await cluster.admin.topic(topic, true);
  const late: number[] = [];
  for (let delay = 0; delay < 100; delay += 4) {
    await topicPolicies.update(topic, () => ({ maxProducerPerTopic: 1 }));
    await cluster.admin.unloadTopic(topic);
    const loading = broker?.topics.load(topic, "never");
    for (let i = 0; i < delay; i++) await Promise.resolve();
    await topicPolicies.update(topic, () => ({ maxProducerPerTopic: 2 }));
    await loading;
    await runtime.clock.settle();
    const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    await client.producer("changing", 1);
    const second = await client.request(CommandType.PRODUCER, { topic: "changing", producerId: 2 });
    if (second.type !== CommandType.PRODUCER_SUCCESS) late.push(delay);
    await cluster.admin.unloadTopic(topic);
  }
  expect(late).toEqual([]);
});

it("a broker still serves a topic whose load has exceeded topicLoadTimeoutSeconds", async () => {
  const runtime = createTestRuntime();
  await using cluster = await startRunningCluster({ runtime, settings: { topicLoadTimeoutSeconds: 5 } });
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  const [broker] = cluster.brokers;
  if (broker === undefined) throw new Error("no broker");
  const stored = Promise.withResolvers<void>();
  const policiesOf = broker.policiesOf.bind(broker);
  vi.spyOn(broker, "policiesOf").mockImplementationOnce(async (topic) => {
    await stored.promise;
    return policiesOf(topic);
  });
  await client.request(CommandType.LOOKUP, { topic: "slow" });
  const asked = client.request(CommandType.PRODUCER, { topic: "slow", producerId: 1 });
  await runtime.clock.advance(5000);
  expect(await asked).toMatchObject({
    body: { error: ServerError.ServiceNotReady, message: expect.stringContaining("within 5 s") },
  });
  stored.resolve();
  await client.producer("slow", 2);
  expect(broker.topics.loaded.has(TopicName.parse("slow").toString())).toBe(true);
});
