// Which topics make a namespace shared, and what a move then refuses. The long test beside this file has whole moves.
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { Changes } from "../../../../packages/tools/src/move/changes.ts";
import { copyNamespacePolicies } from "../../../../packages/tools/src/move/policies.ts";
import { readOtherTopics } from "../../../../packages/tools/src/move/shared-namespace.ts";
import { inWorld } from "../../../oracles/world.ts";

const full = (name) => `persistent://public/default/${name}`;

it("finds the target's own topics in each stage, unless clients have created them since the switch", async () => {
  await using source = await startTestCluster({ clock: "virtual", network: "memory" });
  await using target = await startTestCluster({ clock: "virtual", network: "memory" });
  for (const { admin } of [source, target]) await admin.topics.createPartitioned("orders", 3);
  await target.admin.topics.createPartitioned("audit", 2);
  await target.admin.topics.create("mails");
  const othersIn = (state) => readOtherTopics({ source: source.admin, target: target.admin }, "public/default", state);

  const both = [full("audit"), full("mails")];
  expect(await othersIn(undefined)).toEqual(both);
  // An earlier run has copied `mails`, and the source has deleted it since.
  expect(await othersIn({ stage: "copying", items: [["topic", full("mails")]] })).toEqual([full("audit")]);
  expect(await othersIn({ stage: "switching", isShared: true })).toEqual(both);
  expect(await othersIn({ stage: "switching", isShared: false })).toEqual([]);
});

it("lifts the limit on delays during the copy only if the namespace has no other topics", async () => {
  await using source = await startTestCluster({ clock: "virtual", network: "memory" });
  await using target = await startTestCluster({ clock: "virtual", network: "memory" });
  const name = "public/default";
  const delays = { active: true, tickTime: 1000, maxDeliveryDelayInMillis: 60_000 };
  await source.admin.namespaces.setPolicy(name, "delayedDelivery", delays);
  const limitWith = async (otherTopics) => {
    const sides = { source: source.admin, target: target.admin };
    await copyNamespacePolicies(
      sides,
      new Changes(false, { change: () => undefined, say: () => undefined }),
      { name, otherTopics },
      "first",
    );
    return (await target.admin.namespaces.getPolicy(name, "delayedDelivery")).maxDeliveryDelayInMillis;
  };
  expect(await limitWith([full("invoices")])).toBe(60_000);
  expect(await limitWith([])).toBe(0);
});

it("names each policy that would change, also those that only the switch sets, and each name that it would reserve", () =>
  inWorld({}, async ({ admin, startSecond }) => {
    await using target = await startSecond();
    const space = "public/default";
    await admin.subscriptions.create("clicks", "counter");
    await target.admin.subscriptions.create("invoices", "counter");
    await admin.namespaces.setPolicy(space, "messageTTL", 60);
    await admin.namespaces.setPolicy(space, "maxProducersPerTopic", 2);
    await admin.namespaces.setPolicy(space, "delayedDelivery", { active: true, tickTime: 1000 });
    await admin.namespaces.setBacklogQuota(space, { limitSize: 1e6, limitTime: -1, policy: "producer_exception" });
    await admin.resourceGroups.set("slow", { publishRateInMsgs: 1 });
    await admin.namespaces.setResourceGroup(space, "slow");
    await admin.namespaces.grantOnSubscription(space, "counter", ["shop"]);
    const before = await target.admin.namespaces.get(space);
    const { code, text } = await target.move();
    const policies = ["messageTTL", "delayedDelivery", "maxProducersPerTopic", "backlog quota", "resource group slow"];
    const lines = [
      "^Nothing was changed",
      ...policies.map((policy) => `${policy}.*also for ${full("invoices")}, which.*set it on the topics$`),
      `reserve the subscriptions counter in ${space} for shop, also for ${full("invoices")}`,
    ];
    expect([code, text.split("\n").length]).toEqual([1, lines.length]);
    for (const line of lines) expect(text).toMatch(new RegExp(line, "m"));
    expect(await target.admin.namespaces.get(space)).toEqual(before);
    await target.admin.topics.create("mails");
    await target.admin.namespaces.grantOnSubscription(space, "counter", ["accounting"]);
    expect((await target.move()).text).toMatch(/^(?!.*reserve).*invoices and 1 /s);
  }));
