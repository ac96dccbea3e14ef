import { describe, expect, it } from "vitest";
import { startService } from "../service-fixture.ts";

const RETENTION = { retentionTimeInMinutes: 1, retentionSizeInMB: 1 };

describe.each([
  ["creates a tenant", ({ admin }) => admin.tenants.create("shop", { allowedClusters: ["standalone"] })],
  ["creates a namespace", ({ admin }) => admin.namespaces.create("public/shop")],
  ["lists namespaces", ({ admin }) => admin.namespaces.list("public")],
  [
    "sets a policy",
    ({ admin }) => admin.request("POST", "/admin/v2/namespaces/public/default/retention", { body: RETENTION }),
  ],
  ["creates a partitioned topic", ({ admin }) => admin.topics.createPartitioned("orders", 2)],
  ["creates a topic", ({ admin }) => admin.topics.create("orders")],
])("a request that %s", (_, request) => {
  it("fails while the metadata store is unavailable, and waits while it is slow", async () => {
    const { t } = await startService({}, { network: "memory" });
    {
      using _outage = t.cluster.faults.metadata.unavailable();
      await expect(request(t)).rejects.toThrow(/metadata/i);
    }
    const slow = t.cluster.faults.metadata.slow(10_000);
    let isDone = false;
    const done = request(t).then(() => {
      isDone = true;
    });
    await t.time.advance(0);
    expect(isDone).toBe(false);
    slow[Symbol.dispose]();
    await Promise.all([done, t.time.advance(10_000)]);
  });
});
