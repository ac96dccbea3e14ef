import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

it.each([
  ["PersistenceError", ["a", "b", "c"]],
  ["TooManyRequests", ["a", "b", "c"]],
  ["NotAllowedError", ["b", "c"]],
  ["ChecksumError", ["b", "c"]],
  ["TopicTerminatedError", []],
])("after a send fails with %s, the topic has the confirmed messages in their order", async (error, stored) => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  await t.admin.subscriptions.create("orders", "audit", "earliest");
  const producer = await t.client.createProducer({ topic: "orders", batchingEnabled: false });
  t.cluster.faults.failNextSend({ error });
  const sent = Promise.allSettled(["a", "b", "c"].map((text) => producer.send(text).then(() => text)));
  await t.time.advance(5000);
  expect((await sent).flatMap(({ value }) => value ?? [])).toEqual(stored);
  expect((await t.messages("orders")).map((message) => message.text())).toEqual(stored);
});
