// Which topics make a namespace shared. `shared-namespace.long.test.ts` runs the whole command.
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { readOtherTopics } from "../../../../packages/tools/src/move/shared-namespace.ts";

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
