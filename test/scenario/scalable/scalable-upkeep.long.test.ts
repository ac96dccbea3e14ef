import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const topic = "topic://public/default/jobs";
const PATH = "/admin/v2/scalable/public/default/jobs";

it.each([0, 1])(
  "deletes a consumed segment without a stream consumer after broker %i has restarted",
  async (broker) => {
    await using t = await startTestCluster({ brokers: 2, clock: "virtual", network: "memory" });
    await t.cluster.seed([{ topic, subscriptions: ["s"], messages: [{ key: "a", value: "job" }] }]);
    const consumer = await t.client.subscribe({ topic, subscription: "s", type: "Shared", startPaused: true });
    await t.admin.request("POST", `${PATH}/split/0`);
    await t.cluster.faults.broker(broker).restart();
    await t.time.advance(120_000);
    consumer.resume();
    await consumer.acknowledge(await consumer.receive());
    await t.time.advance(900_000);
    expect(Object.keys((await t.admin.request<{ segments: object }>("GET", PATH)).segments)).toEqual(["1", "2"]);
  },
);

it("seeds each key into the segment that a producer chooses", async () => {
  await using t = await startTestCluster();
  await t.admin.request("PUT", `${PATH}?numInitialSegments=2`);
  await t.admin.request("POST", `${PATH}/split/0`);
  const keys = Array.from({ length: 30 }, (_, i) => `ключ-${i}`);
  await t.cluster.seed([{ topic, subscriptions: ["s"], messages: keys.map((key) => ({ key, value: "seeded" })) }]);
  const producer = await t.client.createProducer({ topic });
  await Promise.all(keys.map((key) => producer.send({ key, data: "sent" })));
  const stored = await t.messages("jobs");
  expect(stored).toHaveLength(60);
  expect(new Set(stored.map((message) => message.topic)).size).toBe(3);
  expect(new Set(stored.map((message) => `${message.key} ${message.topic}`)).size).toBe(30);
});

it("skips a seeded scalable topic, and deletes that of a failed seed", async () => {
  await using t = await startTestCluster();
  const record = { topic, messages: [{ value: "job" }] };
  await expect(t.cluster.seed([record, { topic, partitions: 2 }], { skipExisting: true })).rejects.toThrow(
    "has no partitions",
  );
  await expect(t.admin.request("GET", PATH)).rejects.toMatchObject({ status: 404 });
  for (let i = 0; i < 2; i++) await t.cluster.seed([record], { skipExisting: true });
  expect(await t.messages("jobs")).toHaveLength(1);
});
