import { defineTopic } from "@pulsewire/client";
import { ClusterSnapshot } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, inject, test } from "vitest";

const from = await ClusterSnapshot.load(inject("prepared"));

test.concurrent.each(["first", "second"])("the %s test has all orders for itself", async () => {
  const t = await startTestCluster({ from });
  const consumer = await t.client.subscribe({ topic: defineTopic("orders"), subscription: "billing" });
  const billed = [];
  void consumer.run((order) => billed.push(order.text()));
  await t.settle();
  expect(billed).toEqual(["42 apples", "3 pears"]);
  await t.close();
});
