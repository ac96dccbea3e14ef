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
