// Checks what the console says about cursors, letters, access and storage.

import { FinalError, MessageId, PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { signIn } from "./check-access.ts";
import { ConsolePage } from "./console-page.ts";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

const SOON = { timeout: 30_000 };
const ignore = () => undefined;
const ORIGIN = {
  REAL_TOPIC: "persistent://public/default/orders",
  REAL_SUBSCRIPTION: "billing",
  ORIGIN_MESSAGE_ID: "1:1:-1",
};

async function start(settings = {}) {
  const cluster = await startCluster({ settings });
  onTestFinished(() => cluster.close());
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl, logger });
  onTestFinished(() => client.close());
  const view = new ConsolePage(await openPage(browser()), cluster);
  const { page } = view;
  return {
    client,
    view,
    page,
    admin: new PulsarAdmin({ serviceUrl: cluster.adminUrl }),
    button: (name: string) => page.getByRole("button", { name, exact: true }),
    row: (text: string) => page.getByRole("row").filter({ hasText: text }),
    tabs: () => page.getByRole("navigation", { name: "Parts of the topic" }).innerText(),
  };
}

it("presents neither readers nor compaction as subscriptions", async () => {
  const { client, view, page, admin } = await start();
  await admin.topics.createPartitioned("prices", 2);
  await admin.subscriptions.create("prices", "billing");
  for (const key of "abcdab") await client.send("prices", key, { key });
  await admin.request("PUT", "/admin/v2/persistent/public/default/prices/compaction");
  await client.createReader({ topic: "prices", startMessageId: MessageId.earliest });
  await view.open("topic/subscriptions?topic=prices");
  await view.shows("1 reader connected. Compaction keeps the latest value of each key.");
  expect(await page.getByRole("region", { name: /^Subscription/ }).count()).toBe(1);
  await view.open("topic/messages?topic=prices");
  await page.locator(".whole-row").first().click();
  await view.shows("billing: not delivered yet");
  expect(await page.locator("main").textContent()).not.toMatch(/__compaction|reader/i);

  await admin.subscriptions.skipAll("prices", "billing");
  await view.open("topic/storage?topic=prices");
  await view.shows("All subscriptions have acknowledged everything.");
});

it("tells a dead-letter topic from a retry topic, whatever their names are", async () => {
  const { client, view, page, admin, button, row, tabs } = await start({
    defaultRetentionTimeInMinutes: -1,
    defaultRetentionSizeInMB: -1,
  });
  const worker = await client.subscribe({
    ...{ topic: "orders", subscription: "billing", type: "Shared", retryEnable: true },
    deadLetterPolicy: {
      ...{ maxRedeliverCount: 1, deadLetterTopic: "attic", retryLetterTopic: "later" },
      ...{ keepLetters: false, reason: false },
    },
  });
  await client.send("orders", "durians");
  for (let i = 0; i < 2; i++) await worker.reconsumeLater(await worker.receive(), { delayMs: 0 });
  await view.open("topic/letters?topic=later");
  await view.shows("This topic has no such part");
  await view.open("topic/messages?topic=later");
  await row("acknowledged").waitFor();

  await view.open("topic/messages?topic=attic");
  await expect.poll(tabs, SOON).toContain("Dead letters");
  await row("open").locator(".whole-row").click();
  await view.shows("dead-letters: open, waiting to be returned");
  await button("Return…").click();
  await page.getByLabel("Send to").selectOption("other");
  await page.getByLabel("Topic", { exact: true }).fill("later");
  await view.shows("through public/default/later");
  await button("Return 1 letter").press("Enter");
  expect((await worker.receive(30_000)).text()).toBe("durians");
  await view.shows("dead-letters: returned or dismissed");
  await button("Return…").waitFor({ state: "detached" });
  await expect.poll(() => page.evaluate("document.activeElement.id"), SOON).toBe("main");
  expect((await admin.topics.stats("attic")).msgInCounter).toBe(1);
});

it("counts and sorts topics by their open letters, without a reader", async () => {
  const { client, view, page, admin, button, row } = await start();
  await admin.subscriptions.create("mail", "s");
  for (const text of "abc") await client.send("mail", text);
  await admin.topics.createPartitioned("attic", 2);
  await admin.subscriptions.create("attic", "dead-letters");
  for (const [i, fruit] of ["apples", "pears", "plums", "figs"].entries()) {
    await client.send(`attic-partition-${i % 2}`, fruit, { properties: ORIGIN });
  }
  await view.open("?sort=backlog");
  await row("4 open letters").waitFor();
  expect((await admin.topics.partitionedStats("attic")).msgOutCounter).toBe(0);

  await view.open("topic/letters?topic=attic");
  for (const fruit of ["apples", "plums"]) await row(fruit).getByRole("checkbox").check();
  await button("Dismiss selected…").click();
  await button("Dismiss 2 letters").press("Enter");
  await view.shows("2 dead letters");
  await expect.poll(() => page.evaluate("document.activeElement.id"), SOON).toBe("main");
  await view.open("topic/messages?topic=attic");
  await view.shows(/returned or dismissed.*plums/);
  await row("pears").getByText("open", { exact: true }).waitFor();
  await view.open("?sort=backlog");
  const table = page.getByRole("table", { name: "Topics" });
  await expect.poll(() => table.innerText(), SOON).toMatch(/mail.*attic.*2 open letters/s);
  await view.open("topic/subscriptions?topic=attic");
  await page
    .getByRole("region", { name: /returned/ })
    .getByRole("button", { name: /^Delete/ })
    .click();
  await view.shows("become open again");
});

it("gives the reasons of letters, and notes an unfinished return until the next one", async () => {
  const { client, view, admin, button, row, page } = await start();
  const schema = avroSchema({ type: "record", name: "Order", fields: [{ name: "fruit", type: "string" }] });
  const worker = await client.subscribe({
    ...{ topic: "orders", subscription: "billing", type: "Shared", schema },
    deadLetterPolicy: { maxRedeliverCount: 1 },
  });
  void worker.run(({ value }) => Promise.reject(new FinalError(`status ${value.fruit}`)), { onError: ignore });
  const producer = await client.createProducer({ topic: "orders", schema });
  for (const fruit of ["404", "500"]) await producer.send({ value: { fruit } });
  await producer.send({ data: new Uint8Array([40, 1]) });
  await expect.poll(() => worker.stats().deadLetters, SOON).toBe(3);
  await view.open("topic/letters?topic=orders-billing-DLQ");
  await view.shows("letter.message ~ 404");
  const letters = page.getByRole("table", { name: "Dead letters" });
  await expect.poll(() => letters.innerText(), SOON).toContain("the payload is shorter than its value");

  await worker.close();
  await admin.subscriptions.create("orders-billing-DLQ", "pulsewire-console-returned", "earliest");
  const way = { topic: "persistent://public/default/orders-billing-RETRY", subscription: "billing", ends: {} };
  const path = "/admin/v2/persistent/public/default/orders-billing-DLQ/subscription/pulsewire-console-returned";
  await admin.request("PUT", `${path}/properties`, { body: { retryTopics: JSON.stringify([way]) } });
  await view.shows("A return is unfinished");
  await page.getByLabel("Filter").fill("letter.message ~ 404");
  await button("Return all 1…").click();
  await button("Return 1 letter").click();
  await page.getByText("A return is unfinished").waitFor({ state: "detached" });
  expect(await row("status 404").count()).toBe(0);
});

it.each([
  [false, "This cluster keeps unused topics"],
  [true, "This cluster deletes unused topics"],
])("states the rule for a new topic if brokerDeleteInactiveTopicsEnabled is %s", async (isOn, rule) => {
  const { view, page, button } = await start({ brokerDeleteInactiveTopicsEnabled: isOn });
  await view.open("");
  await button("New topic…").click();
  await page.getByLabel("Name", { exact: true }).fill("fresh");
  await view.shows(rule);
  await page.keyboard.press("Escape");
  await expect.poll(() => page.evaluate("document.activeElement.textContent"), SOON).toBe("New topic…");
});

it("leads to scalable topics through the sign-in and the user's tenant", async () => {
  const settings = { authorizationEnabled: true, superUserRoles: ["admin"] };
  const authenticator = {
    authenticate(_method, data) {
      const role = new TextDecoder().decode(data);
      if (role === "" || role === "old") throw new Error(role ? "Failed to authenticate" : "Authentication required");
      return role;
    },
  };
  await using cluster = await startCluster({ authenticator, settings });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication: tokenAuthentication("admin") });
  await admin.tenants.update("public", { allowedClusters: ["standalone"], adminRoles: ["guest"] });
  const clicks = "/admin/v2/scalable/public/default/clicks";
  await admin.request("PUT", `${clicks}?numInitialSegments=4`, { body: {} });
  for (const id of [1, 5]) await admin.request("POST", `${clicks}/split/${id}`);
  const view = new ConsolePage(await openPage(browser()), cluster);
  const { page } = view;
  await view.open("scalable");
  await view.shows("This cluster needs a token");
  expect(await page.locator("main").textContent()).not.toMatch(/Authentication required|rejected/);
  await signIn(page, "old");
  await view.shows("The cluster has rejected your token. It may have expired.");
  await signIn(page, "guest");
  await page.getByLabel("Tenant or namespace").fill("public");
  expect(await page.getByText("There are no scalable topics").count()).toBe(0);
  await page.keyboard.press("Enter");
  await view.shows(/^Segment 0 · /);
  await page.setViewportSize({ width: 390, height: 800 });
  await expect.poll(() => page.locator(".segments button").allInnerTexts()).toEqual([..."01234567"]);
  const isCut = (all) => all.some((one) => one.scrollWidth > one.clientWidth);
  expect(await page.locator(".segments button").evaluateAll(isCut)).toBe(false);
});
