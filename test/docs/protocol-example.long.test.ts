import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { open } from "../../protocol/example/client.mjs";
import { testProtocolExample } from "../interop/protocol-example.ts";
import { forSuite } from "../support/suite-options.ts";

it("the client in the protocol's example sends, receives batches and acknowledges", async () => {
  await using t = await startTestCluster({ brokers: 2 });
  const received: string[] = [];
  const topic = "persistent://public/default/notes";
  // The example takes one host.
  const url = t.cluster.webSocketUrl.replace(/,[^/]+/, "");
  const example = await open(url, topic, "s", (payload: Buffer) => received.push(`${payload}`));
  await example.send("own");
  const batch = Array.from({ length: 150 }, (_, i) => `batched ${i}`);
  await Promise.all(batch.map((text) => t.client.send(topic, text)));
  await t.client.send(topic, "after more messages than the first permits");
  await expect.poll(() => received).toEqual(["own", ...batch, "after more messages than the first permits"]);
  await example.close();
  await t.settle();
  expect((await t.admin.topics.stats(topic)).subscriptions.s?.msgBacklog).toBe(0);
  await expect(open(url, "persistent://no/such/topic", "s", String)).rejects.toThrow(/no\/such|not found/i);
});

describe("the features of the protocol's page", () => {
  const server = forSuite(async () => {
    const cluster = await startCluster();
    return { webSocketUrl: cluster.webSocketUrl, adminUrl: cluster.adminUrl, stop: () => cluster.close() };
  });
  testProtocolExample(server);
});
