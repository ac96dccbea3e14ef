import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const ignore = () => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

it.each(["serviceUrl", "webSocketUrl"])(
  "an open Shared consumer at %s gets the messages of each restore",
  async (url) => {
    await using t = await startTestCluster();
    await t.admin.subscriptions.create("orders", "s", "earliest");
    for (const text of ["a", "b"]) await t.client.send("orders", text);
    const snapshot = await t.snapshot();
    const client = t.createClient({ serviceUrl: t.cluster[url], logger });
    const consumer = await client.subscribe({ topic: "orders", subscription: "s", type: "Shared" });
    for (const _ of [1, 2, 3]) {
      const messages = [await consumer.receive(), await consumer.receive()];
      expect(messages.map((message) => message.text())).toEqual(["a", "b"]);
      await Promise.all(messages.map((message) => consumer.acknowledge(message)));
      await t.settle();
      await t.cluster.restore(snapshot);
    }
  },
);
