// Checks that the console sends what was typed, and says what will be lost. The suite `hosts` runs the tables in WebKit.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type KeySharedPolicy, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { firstOf, forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { signIn } from "./check-access.ts";
import { CONFIRMATIONS, checkConfirmation } from "./confirmation-table.ts";
import { ConsolePage } from "./console-page.ts";
import { checkForm, FORMS } from "./form-table.ts";
import { type Driver, GUARDED, inScene } from "./user.ts";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

const NAMED_KEYS: Readonly<Record<string, string>> = { "\b": "Backspace", "→": "ArrowRight" };

async function openDriver(): Promise<Driver> {
  const page = await openPage(browser());
  return {
    open: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    clickAt: (xpath) => page.locator(`xpath=${xpath}`).click(),
    async press(keys) {
      for (const key of keys)
        await (key in NAMED_KEYS ? page.keyboard.press(NAMED_KEYS[key]) : page.keyboard.type(key));
    },
  };
}

describe("an invalid text, an emptied field and typing in the middle", () => {
  it.for(firstOf(Object.entries(FORMS), 5))("%s", async ([, row]) => {
    await inScene(await openDriver(), (scene) => checkForm(row, scene), row.needsToken);
  });
});

describe("messages that arrive before the confirmation", () => {
  it.for(firstOf(Object.entries(CONFIRMATIONS), 2))("%s", async ([, row]) => {
    await inScene(await openDriver(), (scene) => checkConfirmation(row, scene));
  });
});

async function start() {
  const cluster = await startCluster();
  onTestFinished(() => cluster.close());
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  onTestFinished(() => client.close());
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  await admin.subscriptions.create("orders", "billing");
  const view = new ConsolePage(await openPage(browser()), cluster);
  const button = (name: string) => view.page.getByRole("button", { name, exact: true });
  return { client, admin, view, page: view.page, button };
}

it("resends untouched texts exactly, and keeps the line breaks of an edited value", async () => {
  const { client, view, page, button } = await start();
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
  const [key, properties] = ["a\r\nb", { note: "ring twice\r\nfloor=3", " a=b ": "", region: "eu" }];
  const id = await client.send("orders", "one\r\ntwo\nthree\r", { key, properties });
  await consumer.receive();
  await view.open(`topic/produce?topic=orders&copy=${id}`);
  await page.getByLabel("Value", { exact: true }).press("ControlOrMeta+Home");
  await page.keyboard.type("zero\n");
  await page.getByLabel("Value of property 3").fill("us");
  await view.isAccessible("the properties");
  await button("Send message").click();
  const copy = await consumer.receive(30_000);
  expect([copy.text(), copy.key]).toEqual(["zero\r\none\r\ntwo\nthree\r", key]);
  expect({ ...copy.properties }).toEqual({ ...properties, region: "us" });
});

it("asks for the name if it cannot count, and reports a failure after the dialog is closed", async () => {
  const { admin, view, page, button } = await start();
  await view.open("topic/settings?topic=orders");
  await page.route(/internalStats/, (route) => route.fulfill({ status: 500, json: { reason: "No bookies" } }));
  let answer = (): void => undefined;
  const mayAnswer = new Promise<void>((resolve) => {
    answer = resolve;
  });
  await page.route(/default\/orders(\?.*)?$/, async (route) => {
    await mayAnswer;
    await route.fulfill({ status: 412, json: { reason: "Topic is fenced" } });
  });
  await button("Delete topic…").click();
  await view.shows("The effect is unknown: No bookies");
  expect(await button("Delete the topic").isDisabled()).toBe(true);
  await page.getByLabel("Type “orders” to confirm").pressSequentially("orders\n");
  await button("Delete the topic").click();
  await button("Continue in the background").click();
  await view.shows("Working …");
  answer();
  await page.getByRole("region", { name: "Actions" }).getByText("Topic is fenced").waitFor();
  await view.isAccessible("a report");
  expect(await admin.subscriptions.list("orders")).toEqual(["billing"]);

  await page.unrouteAll();
  await button("Delete topic…").click();
  await button("Delete the topic").click();
  await view.shows("Done.");
  const reports = await page.getByRole("region", { name: "Actions" }).textContent();
  expect(reports, "keeps the failure beside a later success").toMatch(/Topic is fenced.*Done\./);
});

it("doubts that a tenant can be deleted if the cluster reports only one of the two settings", async () => {
  const { view, page, button } = await start();
  await page.route(/configuration\/runtime/, (route) =>
    route.fulfill({ json: { forceDeleteNamespaceAllowed: "true" } }),
  );
  await view.open("tenants");
  await page.getByLabel("Tenant public").getByRole("button", { name: "Delete…" }).first().click();
  await view.shows("Schemas, policies and permissions are deleted too");
  expect(await page.getByRole("dialog").textContent()).toContain("cannot know whether the cluster allows this");
  expect(await button("Delete the tenant").isDisabled()).toBe(true);
});

it("does not send a token to a cluster below another path of the same proxy", async () => {
  await using cluster = await startCluster(GUARDED);
  const page = await openPage(browser());
  const tokens = new Set<string>();
  await page.route(/\/(staging|production)\//, (route) => {
    const url = route.request().url();
    const { authorization } = route.request().headers();
    if (authorization !== undefined) tokens.add(`${new URL(url).pathname.split("/")[1]}: ${authorization}`);
    return route.continue({ url: url.replace(/\/(staging|production)\//, "/") });
  });
  const staging = new ConsolePage(page, { adminUrl: `${cluster.adminUrl}/staging` });
  await staging.open("tenants");
  await signIn(page, "admin");
  await page.getByLabel("Tenant public").waitFor();
  await new ConsolePage(page, { adminUrl: `${cluster.adminUrl}/production` }).open("tenants");
  await page.getByLabel("Token").or(page.getByLabel("Tenant public")).waitFor();
  expect([...tokens]).toEqual(["staging: Bearer admin"]);
  await staging.open("tenants");
  await page.getByLabel("Tenant public").waitFor();
});

it("starts a count two seconds after the last one has ended", async () => {
  const { view, page, button } = await start();
  await view.open("topic/settings?topic=orders");
  await button("Delete topic…").click();
  await page.waitForResponse(/internalStats/);
  const endedMs = performance.now();
  await page.waitForRequest(/internalStats/);
  expect(performance.now() - endedMs).toBeGreaterThan(1500);
});

it.for<[string, KeySharedPolicy, string?]>([
  ["out of order", { mode: "AutoSplit", allowOutOfOrderDelivery: true }],
  ["sticky", { mode: "Sticky", ranges: [[0, 65_000]] }],
  ["sticky without room", { mode: "Sticky", ranges: [[0, 65_535]] }, "Stop a consumer first"],
])("skips the blocking message of a Key_Shared subscription: %s", async ([, keySharedPolicy, advice]) => {
  const { client, admin, view, button } = await start();
  const options = { topic: "orders", subscription: "billing", type: "Key_Shared", keySharedPolicy } as const;
  const consumer = await client.subscribe(options);
  await client.send("orders", "reminder", { key: "ann", deliverAfterMs: 3_600_000 });
  const { ledgerId } = await client.send("orders", "poison", { key: "bob" });
  await consumer.receive();
  await view.open("topic/subscriptions?topic=orders");
  await button("Skip…").click();
  if (advice !== undefined) {
    await view.shows(advice);
    await consumer.close();
  }
  await view.shows(`${ledgerId}:1 message`);
  await button("Skip 1 message").click();
  await view.shows("Done.");
  const { cursors } = await admin.topics.internalStats("orders");
  expect(cursors.billing?.individuallyDeletedMessages).toBe(`[(${ledgerId}:0..${ledgerId}:1]]`);
});

it("names the field of an incompatible schema, and drops the verdict when the text changes", async () => {
  const { admin, view, page, button } = await start();
  const order = (type: string): string =>
    JSON.stringify({ type: "record", name: "Order", fields: [{ name: "id", type }] });
  await admin.schemas.post("orders", { type: "AVRO", schema: order("string") });
  await view.open("topic/schema?topic=orders");
  await page.getByRole("textbox", { name: "Definition" }).fill(order("int"));
  await button("Check compatibility").click();
  await view.shows(/not compatible.*version 0: in the field id/);
  await page.getByRole("textbox", { name: "Definition" }).pressSequentially("/");
  await view.shows("This is not valid JSON");
  expect(await page.getByText("not compatible").count()).toBe(0);
});

it("keeps a typed definition when another client registers a version", async () => {
  const { admin, view, page } = await start();
  const order = (name: string): string => JSON.stringify({ type: "record", name: "Order", doc: name, fields: [] });
  await admin.schemas.post("orders", { type: "AVRO", schema: order("first") });
  await view.open("topic/schema?topic=orders");
  const editor = page.getByRole("textbox", { name: "Definition" });
  await editor.fill(order("typed"));
  await admin.schemas.post("orders", {
    type: "AVRO",
    schema: order("first").replace("[]", '[{"name":"a","type":"int","default":1}]'),
  });
  await view.shows("compared with version 0");
  expect(await editor.textContent()).toContain("typed");
});

it("reads a file again that is chosen again, and takes a double click for one", async () => {
  const { admin, view, page, button } = await start();
  const folder = mkdtempSync(join(tmpdir(), "import-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await view.open("topic/produce?topic=orders");
  for (const count of [2, 3]) {
    writeFileSync(join(folder, "a.jsonl"), '{"value":"a"}\n'.repeat(count));
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.getByLabel(/^A file with/).click()]);
    await chooser.setFiles(join(folder, "a.jsonl"));
    await button(`Send ${count} messages`).waitFor();
  }
  const before = (await admin.topics.stats("orders")).msgInCounter;
  await button("Send 3 messages").dblclick({ delay: 100 });
  await view.shows("3 messages sent.");
  expect((await admin.topics.stats("orders")).msgInCounter).toBe(before + 3);
});

it("moves a subscription to its start although the unused time is incomplete", async () => {
  const { admin, view, page, button } = await start();
  await admin.subscriptions.create("orders", "late");
  await view.open("topic/subscriptions?topic=orders");
  await button("Seek…").last().click();
  await page.getByLabel("Time", { exact: true }).press("Backspace");
  await page.getByRole("radio").first().check();
  await button("Move the subscription").click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
});

it.for([
  ["Asia/Kolkata", "+05:30"],
  ["Pacific/Honolulu", "-10:00"],
])("proposes and judges the time of a seek by the earlier clock in %s", async ([timezoneId, offset]) => {
  await using cluster = await startWithControl({ consoleControl: true, controlPort: 0 });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await new PulsarAdmin({ serviceUrl: cluster.adminUrl }).subscriptions.create("orders", "billing");
  await client.send("orders", "with the real time");
  await client.close();
  await fetch(`${cluster.controlUrl}/time`, { method: "POST", body: JSON.stringify({ advanceMs: 86_400_000 }) });
  const view = new ConsolePage(await openPage(browser(), { timezoneId }), cluster);
  await view.open("topic/subscriptions?topic=orders");
  await view.shows(/^(23 h 59 min|1 day) ahead/);
  await view.page.getByRole("button", { name: "Seek…" }).click();
  const proposedMs = Date.parse(`${await view.page.getByLabel("Time", { exact: true }).inputValue()}${offset}`);
  expect(Math.round((proposedMs - Date.now()) / 300_000)).toBe(-2);
  await view.shows("The backlog keeps 1 entry");
  expect(await view.page.getByText("The subscription drops").count()).toBe(0);
  expect(await view.page.getByText("Messages that arrive later go too").count()).toBe(0);
});

it("names the scalable topics that keep a namespace from being deleted", async () => {
  const { admin, view, button } = await start();
  await admin.namespaces.create("public/web");
  await admin.request("PUT", "/admin/v2/scalable/public/web/clicks", { body: {} });
  await view.open("namespace?namespace=public/web");
  await button("Delete namespace…").click();
  await view.shows(/1 scalable topic: topic:\/\/public\/web\/clicks\..*topics\.delete/);
  await admin.topics.delete("topic://public/web/clicks");
  await view.shows("It has no topics.");
});

it("keeps the question about a move of the time in sight when the window gets narrow", async () => {
  await using cluster = await startWithControl({ consoleControl: true });
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.page.route(/admin\/v2\/tenants/, (route) => route.fulfill({ status: 500, json: { reason: "No store" } }));
  await view.open("capacity");
  await view.page.getByRole("button", { name: "+1 day" }).click();
  await view.shows("Move the time: +1 day");
  await view.page.setViewportSize({ width: 390, height: 800 });
  await view.page.getByRole("button", { name: "Cancel" }).click();
});

it("rejects a schema file that is not UTF-8", async () => {
  const { view, page, button } = await start();
  await view.open("topic/schema?topic=orders");
  await button("Upload a file…").click();
  const buffer = Buffer.from('{"doc":"Größe"}', "latin1");
  await page.getByLabel(/^Files/).setInputFiles({ name: "order.avsc", mimeType: "text/plain", buffer });
  await view.shows(/^order\.avsc, line 1 is not UTF-8 text/);
  expect(await button("Register the schema").isDisabled()).toBe(true);
});

it("accepts the longest retention that Pulsar can compute, and no longer one", async () => {
  const { view, page, button } = await start();
  await view.open("namespace?namespace=public/default");
  await button("Edit Retention").click();
  await page.getByLabel("Time: unit").selectOption("minutes");
  await page.getByLabel("Size: unit").selectOption("unlimited");
  await page.getByLabel("Time", { exact: true }).fill("35791395");
  await view.shows("The time is too long.");
  await page.keyboard.press("Backspace");
  await page.keyboard.type("4");
  await button("Save").click();
  await view.shows("Done.");
});

it("shows a large JSON number as a number", async () => {
  const { client, view } = await start();
  const id = await client.send("orders", '{"id":12345678901234567890123}');
  await view.open(`topic/messages?topic=orders&message=${id}`);
  await view.shows('{"id":12345678901234567890123}');
  await view.shows('"id": 12345678901234567890123');
});

it("stops an import, and says how many messages it has sent", async () => {
  const { admin, view, page, button } = await start();
  await view.open("topic/produce?topic=orders");
  const buffer = Buffer.from('{"value":"a"}\n'.repeat(50_000));
  await page.getByLabel(/^A file with/).setInputFiles({ name: "orders.jsonl", mimeType: "text/plain", buffer });
  await button("Send 50,000 messages").click();
  await view.shows(/Sent [1-9][\d,]* of 50,000/);
  await button("Stop").click();
  await view.shows("Stopped.");
  const { msgInCounter } = await admin.topics.stats("orders");
  await view.shows(`Stopped. ${msgInCounter.toLocaleString("en")} messages sent.`);
});

it("names the ignored members of an import, and reports what it has sent before a failure", async () => {
  const { admin, view, page, button } = await start();
  await view.open("topic/produce?topic=orders");
  const lines = [{ Key: "k" }, {}, { properties: { large: "x".repeat(6_000_000) } }, {}];
  const buffer = Buffer.from(lines.map((line) => JSON.stringify({ value: "a", ...line })).join("\n"));
  await page.getByLabel(/^A file with/).setInputFiles({ name: "orders.jsonl", mimeType: "text/plain", buffer });
  await view.shows("These members are ignored: Key");
  await button("Send 4 messages").click();
  await view.shows(/Line 3: .*Sent messages: 3, including 1 after the failed one/);
  await view.shows("Sent 3 of 4 messages.");
  expect([(await admin.topics.stats("orders")).msgInCounter, await button("Import").isDisabled()]).toEqual([3, true]);
});

it("says that a change without an answer can still take effect", async () => {
  const { view, page, button } = await start();
  await view.open("topic/settings?topic=orders");
  await page.route(/default\/orders(\?.*)?$/, (route) => route.fulfill({ status: 504, json: { reason: "No answer" } }));
  await button("Delete topic…").click();
  await button("Delete the topic").click();
  await view.shows("No answer. It can still take effect.");
});

it("lets a super user give up the token", async () => {
  await using cluster = await startCluster(GUARDED);
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("tenants");
  await signIn(view.page, "admin");
  await view.page.getByLabel("Tenant public").waitFor();
  await view.page.getByRole("button", { name: "Use another token" }).click();
  await view.shows("This cluster needs a token");
});
