import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";
import { startBilling } from "./billing.ts";
import { billing, orders } from "./topics.ts";

test("an order that is out of stock becomes a dead letter, even after a broker crash", async () => {
  await using t = await startTestCluster({ topics: [billing], clock: "virtual", network: "memory" });
  await startBilling(t.client);
  await t.client.send(orders, { customer: "Ada", item: "mangoes" });
  await t.cluster.faults.broker(0).kill();
  await t.cluster.faults.broker(0).restart();
  await t.time.advance(60_000);
  expect(await t.messages("orders-billing-DLQ")).toMatchObject([{ key: "Ada" }]);
});
