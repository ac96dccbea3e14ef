import { PulsarClient } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it } from "vitest";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

it("returns a dead letter without a schema in the schema of the topic that it came from", async () => {
  await using cluster = await startCluster({
    settings: { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 },
  });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const schema = avroSchema({ type: "record", name: "Order", fields: [{ name: "fruit", type: "string" }] });
  const worker = await client.subscribe({ topic: "orders", subscription: "billing", schema, retryEnable: true });
  const properties = {
    REAL_TOPIC: "persistent://public/default/orders",
    REAL_SUBSCRIPTION: "billing",
    ORIGIN_MESSAGE_ID: "1:1:-1",
  };
  const id = await client.send("attic-dlq", '{"fruit":"durians"}', { properties });
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open(`topic/produce?topic=attic-dlq&copy=${id}`);
  await view.shows("This returns 1 dead letter to the subscription billing");
  expect(await view.page.getByLabel("fruit").count()).toBe(1);
  await view.page.getByLabel("fruit").fill("apples");
  await view.page.getByRole("button", { name: "Send message" }).click();
  expect({ ...(await worker.receive(30_000)).value }).toEqual({ fruit: "apples" });
});
