import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it } from "vitest";
import { startRunningCluster } from "../../cluster/running-cluster.ts";

it("closes the broker that receives the request, and its topics move to the others", async () => {
  await using cluster = await startRunningCluster({ brokers: 2 });
  const [first, second] = cluster.brokers.map(({ urls }) => new PulsarAdmin({ serviceUrl: urls.webServiceUrl }));
  await second?.topics.create("orders");
  await second?.request("POST", "/admin/v2/brokers/shutdown");
  await expect.poll(() => first?.request("GET", "/admin/v2/brokers")).toHaveLength(1);
  expect(await first?.topics.stats("orders")).toMatchObject({ storageSize: 0 });
  await first?.request("POST", "/admin/v2/brokers/shutdown");
  expect(await cluster.lost).toBeUndefined();
});

it("returns the backlog of a topic", async () => {
  await using cluster = await startRunningCluster();
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  const orders = "/admin/v2/persistent/public/default/orders";
  await admin.request("PUT", orders);
  await admin.request("PUT", `${orders}/subscription/billing`, { body: "earliest" });
  const messages = [{ payload: "a" }, { payload: "b" }];
  await admin.request("POST", "/topics/persistent/public/default/orders", { body: { messages } });
  expect(await admin.request("GET", `${orders}/backlog`)).toMatchObject({
    topicName: "public/default/persistent/orders",
    totalMessages: 2,
    messageBacklog: 2,
    dataLedgerDetails: [{ entries: 2 }],
    cursorDetails: { billing: { cursorBacklog: 2 } },
  });
  const missing = admin.request("GET", "/admin/v2/persistent/public/default/missing/backlog");
  await expect(missing).rejects.toMatchObject({ status: 404 });
  const prices = await admin.request("GET", "/admin/v2/non-persistent/public/default/prices/backlog");
  expect(prices).toMatchObject({ totalMessages: 0, cursorDetails: {} });
});

it("returns the memory for messages and the pending operations on ledgers", async () => {
  await using cluster = await startRunningCluster();
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  await admin.topics.create("orders");
  const body = { messages: [{ payload: "x".repeat(10_000) }] };
  await admin.request("POST", "/topics/persistent/public/default/orders", { body });
  for (const name of ["default", "ml-cache"]) {
    const stats = (await admin.request("GET", `/admin/v2/broker-stats/allocator-stats/${name}`)) as {
      usedDirectMemory: number;
    };
    expect(stats.usedDirectMemory).toBeGreaterThan(10_000);
  }
  const unknown = admin.request("GET", "/admin/v2/broker-stats/allocator-stats/x");
  await expect(unknown).rejects.toMatchObject({ status: 406, reason: "Invalid allocator name : x" });
  const pending = await admin.request("GET", "/admin/v2/broker-stats/bookieops");
  expect(pending).toMatchObject({
    "public/default": { "persistent://public/default/orders": { dataLedgerCreateOp: 0, cursorLedgerOpenOp: 0 } },
  });
});
