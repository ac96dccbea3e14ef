// The answers are those of Apache Pulsar 4.2.4.
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const PATH = "/admin/v2/persistent/public/default/t";
const kept = (minutes) => ({ retentionTimeInMinutes: minutes, retentionSizeInMB: -1 });

it("leaves the other level of a topic's policies out of the applied value", async () => {
  await using t = await startTestCluster({ network: "memory" });
  await t.admin.topics.create("t");
  await t.admin.namespaces.setPolicy("public/default", "retention", kept(1));
  await t.admin.request("POST", `${PATH}/retention`, { query: { isGlobal: true }, body: kept(7) });
  await t.admin.topics.setPolicy("t", "messageTTL", 55);
  const applied = (policy, isGlobal) =>
    t.admin.request("GET", `${PATH}/${policy}`, { query: { applied: true, isGlobal } });
  expect([await applied("retention", false), await applied("retention", true)]).toEqual([kept(1), kept(7)]);
  expect([await applied("messageTTL", false), await applied("messageTTL", true)]).toEqual([55, 0]);
});

it("rejects a retention whose seconds are negative in 32 bits", async () => {
  await using t = await startTestCluster({ network: "memory" });
  await t.admin.topics.create("t");
  for (const [owners, name] of [
    [t.admin.topics, "t"],
    [t.admin.namespaces, "public/default"],
  ]) {
    const statuses = [];
    for (const minutes of [35_791_394, 35_791_395, 52_560_000, 71_582_789])
      statuses.push(
        await owners.setPolicy(name, "retention", kept(minutes)).then(
          () => 204,
          ({ status }) => status,
        ),
      );
    expect(statuses).toEqual([204, 412, 412, 204]);
  }
});
