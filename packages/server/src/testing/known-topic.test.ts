import { defineTopic } from "@pulsewire/client";
import { afterAll, beforeAll, expect, it } from "vitest";
import { startTestCluster } from "./start-test-cluster.ts";
import type { TestCluster } from "./test-cluster.ts";

let t: TestCluster;
beforeAll(async () => {
  t = await startTestCluster({ network: "memory", topics: [] });
  await t.cluster.seed([
    { topic: "mails", subscriptions: ["workers"] },
    { topic: "orders-eu", partitions: 2, subscriptions: ["billing-2"] },
  ]);
});
afterAll(() => t.close());

it.each([
  "mails",
  "orders-eu",
  "orders-eu-partition-1",
  "mails-workers-DLQ",
  "persistent://public/default/mails-workers-RETRY",
  "orders-eu-billing-2-DLQ",
  "orders-eu-partition-0-billing-2-DLQ",
  defineTopic("absent"),
])("finds no messages in %s", async (topic) => {
  expect(await t.messages(topic)).toEqual([]);
});

it.each([
  ["mail", "did you mean mails?"],
  ["mails-DLQ", "did you mean mails-workers-DLQ?"],
  ["mails-worker-RETRY", "did you mean mails-workers-RETRY?"],
  ["orders-eu-workers-DLQ", "did you mean orders-eu-billing-2-DLQ?"],
  ["orders-eu-partition-2", "did you mean orders-eu-partition-"],
  ["shop/absent/mails", "persistent://shop/absent/mails does not exist. To expect"],
])("rejects the missing topic %s", async (topic, text) => {
  await expect(t.messages(topic, { limit: 0 })).rejects.toThrow(text);
});
