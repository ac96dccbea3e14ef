import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, vi } from "vitest";
import { readSourceTopic } from "../../../../packages/tools/src/move/source-topic.ts";

const topic = "persistent://public/default/orders";

it("takes a subscription's properties from the source without the broker's own", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  const own = { team: "billing", "#pulsar.other": "kept" };
  await t.client.subscribe({ topic, subscription: "billing", subscriptionProperties: own });
  const stats = await t.admin.topics.stats(topic);
  stats.subscriptions.billing.subscriptionProperties["#pulsar.internal.delayed.bucket_6_6"] = "38";
  vi.spyOn(t.admin.topics, "stats").mockResolvedValue(stats);
  const { subscriptions } = await readSourceTopic({ source: t.admin, targetAlias: "target" }, topic);
  expect(subscriptions.map(({ properties }) => properties)).toEqual([own]);
});
