// The rules that protect stored messages. The long tests beside this file run the whole command.
import { defineSubscription, defineTopic } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import { expect, it } from "vitest";
import { planOf } from "../../../../packages/tools/src/apply/plan.ts";
import { needsConfirmation } from "../../../../packages/tools/src/apply/steps.ts";

const retention = { retentionTimeInMinutes: 60, retentionSizeInMB: -1 };
const withBilling = (setup) => [
  defineSubscription({ topic: defineTopic("orders", { setup }), subscription: "billing" }),
];

/** Returns the causes of the conflicts, and the steps. Those that need a confirmation start with `!`. */
async function planFor(t, exports) {
  const topics = wantedTopics([{ module: "topics.ts", exports }]);
  const { steps, conflicts } = await planOf({ topics }, { admin: t.admin, target: { flags: {} } });
  const texts = steps.map((step) => `${needsConfirmation(step) ? "!" : ""}${step.policy ?? step.action}`);
  return [...conflicts.map(({ cause }) => cause), ...texts];
}

it("asks only before it changes a topic that stores messages, and sets a retention before a TTL", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const module = withBilling({ policies: { messageTTL: 5, retention } });
  expect(await planFor(t, module)).toEqual(["create-topic", "retention", "messageTTL", "create-subscription"]);
  await t.admin.subscriptions.create("orders", "audit");
  expect(await planFor(t, module)).toEqual(["retention", "messageTTL", "create-subscription"]);
  await t.client.send("orders", "apples");
  expect(await planFor(t, module)).toEqual(["!retention", "!messageTTL", "!create-subscription"]);
});

it("has no step for what the option topics has created, and a conflict for other partitions", async () => {
  const module = withBilling({ partitions: 2, policies: { retention } });
  await using t = await startTestCluster({ network: "memory", topics: module });
  expect([await planFor(t, module), await planFor(t, withBilling({}))]).toEqual([[], []]);
  expect(await planFor(t, withBilling({ partitions: 4, policies: { messageTTL: 5 } }))).toEqual(["partitions"]);
});

it("creates neither a tenant, nor a topic without setup", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const module = [defineTopic("shop/eu/orders", { setup: {} }), defineTopic("foreign")];
  expect(await planFor(t, module)).toEqual(["missing-tenant", "missing-topic"]);
});
