import { defineTopic } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const retention = (retentionTimeInMinutes: number) => ({ retentionTimeInMinutes, retentionSizeInMB: 0 });
const start = (policies) =>
  startTestCluster({ network: "memory", pulsarVersion: "2.10", topics: [defineTopic("t", { setup: { policies } })] });

it("a cluster without topic policies accepts those that a topic inherits", async () => {
  await using t = await start({ deduplicationEnabled: false, retention: retention(0), messageTTL: 0 });
  expect(await t.admin.topics.list("public/default")).toEqual(["persistent://public/default/t"]);
});

it.each([{ deduplicationEnabled: true }, { retention: { ...retention(5), retentionSizeInMB: -1 } }])(
  "a cluster without topic policies rejects %j",
  (policies) => expect(start(policies)).rejects.toThrow("Topic level policies is disabled"),
);
