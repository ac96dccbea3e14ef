import { defineSubscription, defineTopic } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startService } from "../service-fixture.ts";

it("keeps a worker and its sender running while a test resets the cluster", async () => {
  const orders = defineTopic("orders", { setup: {} });
  const billing = defineSubscription({ topic: orders, subscription: "billing" });
  const { t, client, done } = await startService({}, { topics: [billing] });
  const prepared = await t.snapshot();
  const seen: string[] = [];
  const worker = await client.subscribe(billing);
  worker.run((message) => void seen.push(message.text())).catch((error) => seen.push(error.code));
  await done(client.send(orders, "before"));
  await t.cluster.restore(prepared);
  await t.time.advance(3000);
  await done(client.send(orders, "after"));
  await t.settle();
  expect(seen).toEqual(["before", "after"]);
});
