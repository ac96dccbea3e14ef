import { startTestCluster } from "@pulsewire/server/testing";
import { countBacklog, dropCounted } from "@pulsewire/workbench/subscriptions/backlog";
import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import { expect, it } from "vitest";

it("drops nothing in any partition if a seek has brought entries back since the count", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  await t.admin.topics.createPartitioned("orders", 2);
  for (const name of ["billing", "keeper"]) await t.admin.subscriptions.create("orders", name);
  for (const index of [0, 1, 1, 1]) await t.client.send(`orders-partition-${index}`, "a");
  await t.admin.subscriptions.skip("orders-partition-1", "billing", 1);
  const cluster = { admin: t.admin };
  const count = () => countBacklog(cluster, parseTopic("orders"), 2, "billing");
  const { ends } = await count();

  await t.admin.subscriptions.resetCursor("orders-partition-1", "billing", 1);
  await expect(dropCounted(cluster, "billing", ends)).rejects.toThrow("Nothing was dropped");
  expect(await count()).toMatchObject({ entries: 4 });
  await t.admin.subscriptions.skip("orders-partition-1", "billing", 2);
  await dropCounted(cluster, "billing", ends);
  expect(await count()).toMatchObject({ entries: 0 });
});

it.each([
  ["refuses if a seek has replaced a counted entry with another", 2, 3],
  ["continues after a seek that has only passed a counted entry", 3, 0],
])("%s", async (_, sought, left) => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  await t.admin.subscriptions.create("orders", "keeper");
  const consumer = await t.client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
  const ids = [];
  for (let i = 0; i < 5; i++) ids.push(await t.client.send("orders", "a"));
  for (const index of [0, 1, 2, 3, 4]) {
    const message = await consumer.receive();
    if (index === 1 || index === 2) await consumer.acknowledge(message);
  }
  await consumer.close();
  const cluster = { admin: t.admin };
  const count = () => countBacklog(cluster, parseTopic("orders"), 0, "billing");
  const { ends } = await count();
  await t.admin.subscriptions.resetCursor("orders", "billing", ids[sought]);
  await dropCounted(cluster, "billing", ends).catch((error) => expect(error.message).toMatch("Nothing was dropped"));
  expect(await count()).toMatchObject({ entries: left });
});
