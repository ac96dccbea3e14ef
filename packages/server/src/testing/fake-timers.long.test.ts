import { get } from "node:http";
import { PulsarClient } from "@pulsewire/client";
import { afterEach, expect, it, vi } from "vitest";
import { startTestCluster } from "./start-test-cluster.ts";

type Fake = NonNullable<NonNullable<Parameters<typeof vi.useFakeTimers>[0]>["toFake"]>;

afterEach(() => {
  vi.useRealTimers();
});

/** Uses all transports and the admin API, and waits for a batch, which needs a timer. */
async function useCluster(): Promise<void> {
  const t = await startTestCluster({ clock: "virtual" });
  for (const serviceUrl of [t.serviceUrl, t.webSocketUrl]) {
    const client = new PulsarClient({ serviceUrl });
    const topic = t.topic();
    const consumer = await client.subscribe({ topic, subscription: "s", type: "Shared" });
    const producer = await client.createProducer({ topic });
    await producer.send("hello");
    expect((await consumer.receive()).text()).toBe("hello");
    await producer.send({ data: "later", deliverAfterMs: 60_000 });
    await t.settle();
    await t.time.advance(60_000);
    expect((await consumer.receive()).text()).toBe("later");
    expect((await t.admin.topics.stats(topic)).msgInCounter).toBe(2);
    await client.close();
  }
  await t.close();
}

const lists: Fake[] = [
  ["Date"],
  ["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "clearImmediate"],
  ["performance", "Date"],
  ["hrtime", "Date"],
];

it("a cluster works beside the fake timers of vitest", async () => {
  vi.useFakeTimers();
  await useCluster();
});

it.each(lists)("a cluster works while the test fakes %s and other functions", async (...toFake) => {
  vi.useFakeTimers({ toFake, now: 0 });
  await useCluster();
});

it("a cluster explains why HTTP does not work while queueMicrotask is fake", async () => {
  await using t = await startTestCluster();
  vi.useFakeTimers({ toFake: ["queueMicrotask"] });
  const producer = await t.client.createProducer({ topic: "orders" });
  await producer.send("hello");
  await expect(t.admin.clusters.list()).rejects.toThrow(/remove "queueMicrotask" from the option toFake/);
  const body = await new Promise<string>((resolve) => {
    get(`${t.adminUrl}/admin/v2/clusters`, (response) => response.on("data", (data) => resolve(String(data))));
  });
  expect(body).toMatch(/remove "queueMicrotask" from the option toFake/);
});

it("a cluster without ports gives the same explanation", async () => {
  await using t = await startTestCluster({ network: "memory" });
  vi.useFakeTimers({ toFake: ["queueMicrotask"] });
  await expect(t.admin.clusters.list()).rejects.toThrow(/remove "queueMicrotask" from the option toFake/);
});
