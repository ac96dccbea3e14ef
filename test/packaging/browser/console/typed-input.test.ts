// Checks what the tabs Messages, Send and Schema do with typed times, ids and values, and with files and long lists.
import { readFileSync } from "node:fs";
import { defineQueue, defineTopic, jsonSchema, PulsarClient, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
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
const PATIENCE = { timeout: 30_000 };

async function start(partitions = 0, settings = {}) {
  const cluster = await startCluster({ settings });
  onTestFinished(() => cluster.close());
  /** Sets the publish time of the next messages. */
  const stamp: { ms?: number } = {};
  const node = createNodeRuntime();
  const runtime = { ...node, clock: { ...node.clock, now: () => stamp.ms ?? Date.now() } };
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl, runtime });
  onTestFinished(() => client.close());
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  if (partitions > 0) await admin.topics.createPartitioned("orders", partitions);
  await admin.subscriptions.create("orders", "billing");
  const view = new ConsolePage(await openPage(browser(), { timezoneId: "Asia/Kolkata" }), cluster);
  const { page } = view;
  const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
  const listed = () => page.locator("td .line").allInnerTexts();
  return { cluster, client, admin, stamp, view, page, button, listed };
}

it.for([
  ["in one millisecond", "oldest", () => 0],
  ["with times out of order", "oldest", (batch) => ((batch * 7919) % 13) * 1000],
  ["since a duration", "at&at=1h", (batch) => batch],
] as const)("lists each message once on the pages of a topic with batches %s", async ([, from, offsetOf]) => {
  const { client, stamp, view, page, button } = await start(3);
  const baseMs = Date.now() - 60_000;
  const sent: string[] = [];
  for (let batch = 0; batch < 16; batch++) {
    stamp.ms = baseMs + offsetOf(batch);
    // The third partition has only the last batch.
    const topic = `orders-partition-${batch === 15 ? 2 : batch % 2}`;
    await using producer = await client.createProducer({ topic, schema: stringSchema(), batchingType: "Default" });
    const values = Array.from({ length: 301 }, (_, i) => `${i % 50 === 0 ? "drop" : "keep"} ${batch} ${i}`);
    await Promise.all(values.map((value) => producer.send({ value })));
    sent.push(...values.filter((value) => value.startsWith("keep")));
  }
  await view.open(`topic/messages?topic=orders&filter=keep&start=${from}`);
  const exportOf = async (count: number): Promise<string[]> => {
    await button("Export…").click();
    const verb = `Export ${count.toLocaleString("en")} messages`;
    const [download] = await Promise.all([page.waitForEvent("download"), button(verb).click()]);
    const lines = readFileSync(await download.path(), "utf8").trim();
    return lines.split("\n").map((line) => JSON.parse(line).value);
  };
  const exported: string[] = [];
  const later = page.getByRole("link", { name: "Show later messages" });
  for (const count of [2000, 2000, sent.length - 4000]) {
    exported.push(...(await exportOf(count)));
    if (count === 2000) await later.click();
  }
  expect(exported.toSorted()).toEqual(sent.toSorted());
  expect(await later.count()).toBe(0);
  await page.getByLabel("Start").selectOption("newest");
  await expect.poll(() => new URL(page.url()).search, PATIENCE).not.toMatch(/after|start/);
});

it("finds messages by a typed time or a short id, and lists none for an invalid filter", async () => {
  const { client, stamp, view, page, button, listed } = await start(2);
  const today = new Date().toLocaleDateString("sv", { timeZone: "Asia/Kolkata" });
  const ids = [];
  for (const [fruit, time] of Object.entries({ apples: "01:00", pears: "14:18:33.151", plums: "23:58" })) {
    stamp.ms = Date.parse(`${today}T${time}+05:30`);
    ids.push(await client.send("orders-partition-1", fruit));
  }
  const short = `${ids[1].ledgerId}:${ids[1].entryId}`;
  await view.open(`topic/messages?topic=orders&start=at&message=${short}`);
  await page
    .getByRole("region", { name: `Message ${short}` })
    .getByText("pears")
    .waitFor();
  for (const [text, fruits] of [
    ["14:18:33.151", "pears,plums"],
    ["23:57", "plums"],
    [today, "apples,pears,plums"],
    [`${today} 14:18:34`, "plums"],
    ["14:18:33", "pears,plums"],
  ]) {
    await page.getByLabel("Time or id").fill(text);
    await expect.poll(async () => (await listed()).join(), PATIENCE).toBe(fruits);
  }
  await page.getByLabel("Filter", { exact: true }).fill(short);
  await expect.poll(listed, PATIENCE).toEqual(["pears"]);
  await page.getByLabel("Filter", { exact: true }).fill("time >");
  await view.shows("Correct the filter");
  await expect.poll(() => button("Export").isDisabled(), PATIENCE).toBe(true);
});

it("lists a message since a time that is stored before earlier ones", async () => {
  const { client, stamp, view, listed } = await start();
  for (const [i, minutes] of [30, 2, 30, 30, 30, 30, 30, 1].entries()) {
    stamp.ms = Date.now() - minutes * 60_000;
    await client.send("orders", `fruit ${i}`);
  }
  await view.open("topic/messages?topic=orders&start=at&at=10m");
  await expect.poll(listed, PATIENCE).toEqual(["fruit 1", "fruit 7"]);
});

it("continues a compacted list with compacted messages", async () => {
  const { client, admin, view, page, listed } = await start();
  await using producer = await client.createProducer({ topic: "orders", batchingType: "Default" });
  for (const age of ["old", "new"]) {
    const keys = Array.from({ length: 2002 }, (_, i) => String(i));
    const changed = age === "old" ? keys : keys.slice(-1);
    await Promise.all(changed.map((key) => producer.send({ key, data: `${age} ${key}` })));
  }
  await admin.request("PUT", "/admin/v2/persistent/public/default/orders/compaction");
  const status = () => admin.request("GET", "/admin/v2/persistent/public/default/orders/compaction");
  await expect.poll(status, PATIENCE).toMatchObject({ status: "SUCCESS" });
  await view.open("topic/messages?topic=orders&start=compacted");
  await page.getByRole("link", { name: "Show later messages" }).click();
  await expect.poll(listed, PATIENCE).toEqual(["old 2000", "new 2001"]);
});

it("reads a text that is also a time as an id if the topic has that message", async () => {
  const { client, view, listed } = await start();
  const ids = [];
  for (let i = 0; i < 12; i++) ids.push(await client.send("orders", `fruit ${i}`));
  await view.open(`topic/messages?topic=orders&start=at&at=${ids[10].ledgerId}:10`);
  await view.shows("For a time, add the date");
  await expect.poll(listed, PATIENCE).toEqual(["fruit 10", "fruit 11"]);
});

it("announces the schema of an import, and shows only the error of a broken file", async () => {
  const { admin, view, page, button } = await start();
  const definition = JSON.stringify({ type: "record", name: "Order", fields: [{ name: "n", type: "int" }] });
  const choose = (...values) => {
    const lines = values.map((n) => JSON.stringify({ schema: { type: "JSON", definition }, value: { n } }));
    const file = { name: "a.jsonl", mimeType: "text/plain", buffer: Buffer.from(lines.join("\n")) };
    return page.locator("[type=file]").setInputFiles(file);
  };
  await view.open("topic/produce?topic=orders");
  await choose(1, 2);
  await view.shows("The import registers the JSON schema");
  await expect(admin.schemas.get("orders")).rejects.toMatchObject({ status: 404 });
  await button("Send 2 messages").click();
  await view.shows("2 messages sent. Registered the JSON schema");
  await choose(1, "many");
  await view.shows("Line 2: ");
  expect([await page.getByText("messages sent").count(), await button("Import").isDisabled()]).toEqual([0, true]);
});

it("marks a wrong list at its field, drops the last result, and refuses an incomplete event", async () => {
  const { client, admin, view, page, button } = await start();
  const lines = z.array(z.object({ sku: z.string() }));
  const order = jsonSchema(z.object({ lines, note: z.string().optional() }));
  await client.send(defineTopic("orders", { schema: order }), { lines: [] });
  await view.open("topic/produce?topic=orders");
  expect(await page.getByLabel("Set note").isChecked()).toBe(false);
  await button("Send message").click();
  await view.shows("Stored as");
  await page.getByLabel("lines (JSON)").fill("5");
  await view.shows('lines must be "array"');
  expect(await page.getByLabel("lines (JSON)").getAttribute("aria-invalid")).toBe("true");
  expect(await page.getByText("Stored as").count()).toBe(0);

  const paid = z.object({ type: z.literal("paid"), amount: z.number() });
  const schema = jsonSchema(z.discriminatedUnion("type", [paid, z.object({ type: z.literal("lost") })]));
  await client.send(defineTopic("events", { schema }), { type: "lost" });
  await view.open("topic/produce?topic=events");
  await page.getByLabel("Set type").check();
  await page.getByLabel("type", { exact: true }).fill("paid");
  await button("Send message").click();
  await view.shows("amount must be");
  expect((await admin.topics.stats("events")).msgInCounter).toBe(1);
  await view.open("topic/produce?topic=events&copy=999:1");
  await view.shows("Message 999:1 is not stored");
});

it("sends a job with a long delay to the other topic of its queue, and shows the job's id", async () => {
  const { client, admin, view, page, button } = await start();
  const mails = defineQueue("mails", { schema: jsonSchema(z.object({ to: z.string() })) });
  const delayed = "mails-workers-DELAYED";
  for (const topic of ["mails", delayed]) await admin.subscriptions.create(topic, "workers");
  await admin.topics.create("mails-workers-STARTS");
  await client.send(mails, { to: "ada" });
  await view.open("topic/produce?topic=mails");
  await page.getByLabel("to", { exact: true }).fill("reminded");
  await page.getByLabel("Deliver after, in seconds").fill("3600");
  await button("Send message").click();
  await view.shows(`of ${delayed}, with the job id`);
  expect((await admin.topics.stats(delayed)).subscriptions.workers.msgBacklog).toBe(1);
  await page.getByRole("link", { name: /^message \d/ }).click();
  await view.shows('"reminded"');
  expect(page.url()).toContain(delayed);
});

it("follows a new version of the schema in the form, and in the verdict of a check", async () => {
  const { admin, view, page, button } = await start();
  const field = (name) => ({ name, type: "string", default: "" });
  const record = (...names) => JSON.stringify({ type: "record", name: "Order", fields: names.map(field) });
  await admin.schemas.post("orders", { type: "AVRO", schema: record("a", "z") });
  await view.open("topic/produce?topic=orders");
  await page.getByLabel("a", { exact: true }).fill("apples");
  await admin.schemas.post("orders", { type: "AVRO", schema: record("a", "b") });
  await view.shows("version 1");
  expect(await page.getByLabel("a", { exact: true }).inputValue()).toBe("apples");
  await button("Send message").click();
  await view.shows("Stored as");

  await view.open("topic/schema?topic=orders");
  await page.getByLabel("Definition").fill(record("a", "b", "c"));
  await button("Check compatibility").click();
  await view.shows("becomes the latest version");
  await button("Register…").click();
  await button("Register the schema").click();
  await view.shows("is already version 2");
});

it.for([
  [0, "non-partitioned", false],
  [0, "partitioned", true],
  [2, "non-partitioned", false],
] as const)("deletes a topic for good while another tab shows its messages (%#)", async ([partitions, type, force]) => {
  const { cluster, client, admin, view, page, button } = await start(partitions);
  await (await client.createProducer({ topic: "orders" })).close();
  const creation = { allowAutoTopicCreation: true, topicType: type, ...(force && { defaultNumPartitions: 2 }) };
  await admin.request("POST", "/admin/v2/namespaces/public/default/autoTopicCreation", { body: creation });
  const other = new ConsolePage(await openPage(browser()), cluster);
  await other.open("topic/messages?topic=orders");
  await other.shows("No messages yet");
  // A hidden tab does not notice the deletion.
  await other.page.evaluate('Object.defineProperty(document, "visibilityState", { value: "hidden" })');
  if (force) await admin.topics.delete("orders", { force });
  else {
    await view.open("topic/settings?topic=orders");
    await button(/^Delete/).click();
    await page.locator("dialog [type=submit]:enabled").waitFor();
    await page.locator("dialog [type=submit]").click();
  }
  // The tab shows this once its reader has failed to connect again.
  await other.shows("The topic cannot be read");
  await other.page.waitForTimeout(3000);
  const lists = [await admin.topics.list("public/default"), await admin.topics.listPartitioned("public/default")];
  expect(lists.flat().filter((name) => name.includes("orders"))).toEqual([]);
});

it("shows the messages of a non-persistent topic as they arrive", async () => {
  const { client, view } = await start();
  await using producer = await client.createProducer({ topic: "non-persistent://public/default/live" });
  await view.open(`topic/messages?topic=${producer.topic}`);
  await view.shows("No messages yet");
  await producer.send({ data: "apples" });
  await view.shows("apples");
});
