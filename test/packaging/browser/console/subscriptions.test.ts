// Looks for the message that blocks a subscription, skips it, and moves the cluster's time.
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";

const HELD = "Connected consumers still process the messages that they have already fetched";
const SUBSCRIPTIONS = "topic/subscriptions?topic=orders";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function start() {
  const cluster = await startWithControl({ consoleControl: true, controlPort: 0 });
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const page = await openPage(browser());
  onTestFinished(async () => {
    await page.close();
    await client.close();
    await cluster.close();
  });
  const button = (name) => page.getByRole("button", { name, exact: true });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  const dialog = page.getByRole("dialog");
  return { cluster, client, admin, page, button, dialog, view: new ConsolePage(page, cluster) };
}

it("proposes no entry before the explanation names a partition, and then shows its key and value", async () => {
  const { client, admin, page, view, button, dialog } = await start();
  await admin.topics.createPartitioned("orders", 4);
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing", type: "Key_Shared" });
  await client.send("orders-partition-2", "poison", { key: "customer-7" });
  await consumer.receive();
  await consumer.close();
  const explained = Promise.withResolvers();
  await page.route(/partitioned-stats.*perPartition=true/, (route) => explained.promise.then(() => route.continue()));
  await view.open(SUBSCRIPTIONS);
  await button("Skip…").click();
  await view.shows("Choose the partition whose messages you want to skip");
  expect(await button("Skip").isDisabled()).toBe(true);
  explained.resolve();
  await dialog.getByText("customer-7 poison").waitFor();
  expect(await dialog.getByLabel("Partition").inputValue()).toBe("2");
  expect(await dialog.textContent()).not.toContain(HELD);
  await view.shows("Only partition 2 has a backlog");
  await button("Skip 1 message").click();
  await view.shows("Done.");
  expect((await admin.topics.stats("orders-partition-2")).subscriptions.billing.msgBacklog).toBe(0);
});

it("highlights what a worker without a type holds, and says how to keep a delayed entry", async () => {
  const { client, admin, view, button, dialog } = await start();
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing", consumerName: "worker-1" });
  await client.send("orders", "reminder", { deliverAfterMs: 3_600_000 });
  const { ledgerId } = await client.send("orders", "poison");
  await consumer.receive();
  await view.open(SUBSCRIPTIONS);
  await view.shows("worker-1 holds the oldest unacknowledged entry");
  await button("Clear…").click();
  await view.shows(HELD);
  await button("Cancel").click();
  await button("Skip…").click();
  await view.shows(new RegExp(`${ledgerId}:1 lies behind older ones.* Stop its consumers first`));
  await dialog.getByLabel("First entry").fill(`${ledgerId}:0`);
  await view.shows(HELD);
  await button("Cancel").click();
  await consumer.close();
  await button("Skip…").click();
  await button("Skip 1 message").click();
  await view.shows("Done.");
  const { cursors } = await admin.topics.internalStats("orders");
  expect(cursors.billing.individuallyDeletedMessages).toBe(`[(${ledgerId}:0..${ledgerId}:1]]`);
});

it("highlights and proposes a delayed entry on Failover, which delivers it at once", async () => {
  const { client, view, button, dialog } = await start();
  const options = { topic: "orders", subscription: "billing", type: "Failover", consumerName: "worker-1" };
  const consumer = await client.subscribe(options);
  await client.send("orders", "poison", { deliverAfterMs: 3_600_000 });
  await client.send("orders", "healthy");
  await consumer.receive();
  await view.open(SUBSCRIPTIONS);
  await view.shows("worker-1 holds the oldest unacknowledged entry");
  await button("Skip…").click();
  await dialog.getByText("poison").waitFor();
});

it("skips all chunks of a message by its id, which is that of the last chunk", async () => {
  const { client, admin, view, button, dialog } = await start();
  await admin.subscriptions.create("orders", "billing");
  const producer = await client.createProducer({ topic: "orders", chunkingEnabled: true, chunkMaxMessageSize: 1000 });
  await producer.send("older");
  const { ledgerId, entryId } = await producer.send("x".repeat(2500));
  await producer.send("newer");
  await view.open(SUBSCRIPTIONS);
  await button("Skip…").click();
  await dialog.getByLabel("First entry").fill(`${ledgerId}:9`);
  await view.shows(`The entry ${ledgerId}:9 is not in the backlog`);
  await dialog.getByLabel("First entry").fill(`${ledgerId}:${entryId}`);
  await button("Skip 3 entries").click();
  await view.shows("Done.");
  const { cursors } = await admin.topics.internalStats("orders");
  expect(cursors.billing.individuallyDeletedMessages).toBe(`[(${ledgerId}:0..${ledgerId}:3]]`);
});

it("skips an entry for which the admin API has no answer", async () => {
  const { client, admin, page, view, button } = await start();
  await admin.subscriptions.create("orders", "billing");
  for (const text of ["silent", "next"]) await client.send("orders", text);
  await page.route(/examinemessage.*messagePosition=1$/, () => undefined);
  await view.open(SUBSCRIPTIONS);
  await button("Skip…").click();
  await view.shows("unreadable entry");
  await button("Skip 1 entry").click();
  await view.shows("Done.");
  expect((await admin.topics.stats("orders")).subscriptions.billing.msgBacklog).toBe(1);
});

it("counts each quick click on a step, and sends by the cluster's clock", async () => {
  const { cluster, client, page, view, button } = await start();
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
  await view.open("topic/produce?topic=orders");
  await button("+10 min").click({ clickCount: 4 });
  await view.shows(/^(39 min \d+ s|40 min) ahead/);
  await page.getByLabel("Deliver after").fill("60");
  await button("Send message").click();
  await view.shows("Stored as message");
  await expect(consumer.receive(500)).rejects.toMatchObject({ code: "Timeout" });
  await fetch(`${cluster.controlUrl}/time`, { method: "POST", body: JSON.stringify({ advanceMs: 61_000 }) });
  const { publishTime } = await consumer.receive(30_000);
  expect(Math.round((publishTime - Date.now()) / 300_000)).toBe(8);
});
