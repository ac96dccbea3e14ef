// Checks that the console presents nothing partial as whole, and nothing past as present.
import { readFileSync } from "node:fs";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";
import { GUARDED } from "./user.ts";

const SUBSCRIPTIONS = "topic/subscriptions?topic=orders";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function start(options = {}) {
  const cluster = await startWithControl({ consoleControl: true, ...options });
  const authentication = tokenAuthentication("admin");
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl, authentication });
  const page = await openPage(browser());
  onTestFinished(async () => {
    await page.close();
    await client.close();
    await cluster.close();
  });
  const button = (name) => page.getByRole("button", { name, exact: true });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, authentication });
  const exported = async (name) => {
    const [download] = await Promise.all([page.waitForEvent("download"), button(name).click()]);
    const lines = readFileSync(await download.path(), "utf8").trim();
    return lines.split("\n").map((line) => JSON.parse(line).value);
  };
  return { client, admin, page, button, exported, view: new ConsolePage(page, cluster) };
}

it("exports only after the slowest partition, or after it has said that the list is paused", async () => {
  const { client, admin, page, view, button, exported } = await start();
  await admin.topics.createPartitioned("orders", 2);
  await admin.subscriptions.create("orders", "billing");
  await client.send("orders-partition-0", "apples");
  for (const fruit of ["pears", "plums"]) await client.send("orders-partition-1", fruit);
  const slow = Promise.withResolvers();
  await page.route(/partition-1\/internalStats/, (route) => slow.promise.then(() => route.continue()));
  await view.open("topic/messages?topic=orders");
  await view.shows("apples");
  await view.shows("Loading the stored messages");
  expect(await button("Export").isDisabled()).toBe(true);
  await page.getByRole("main").getByRole("button", { name: "Pause" }).click();
  await button("Export…").click();
  await view.shows("Not all stored messages have been read yet");
  expect(await exported("Export 1 message")).toEqual(["apples"]);
  await button("Continue").click();
  slow.resolve();
  expect((await exported("Export")).sort()).toEqual(["apples", "pears", "plums"]);
  expect(await page.getByText("Loading the stored messages").count()).toBe(0);
});

it("says before an export that the topic has older messages", async () => {
  const { client, admin, view, button, exported } = await start();
  await admin.subscriptions.create("orders", "billing");
  for (const fruit of ["apples", "pears", "plums"]) await client.send("orders", fruit);
  await view.open("topic/messages?topic=orders&back=2");
  await button("Export…").click();
  await view.shows("The topic has older messages");
  await view.isAccessible("the question before an export");
  expect(await exported("Export 2 messages")).toEqual(["pears", "plums"]);
});

it("counts no delayed entry that a Clear has dropped, and corrects the broker's count with an unload", async () => {
  const { client, admin, page, view, button } = await start();
  const card = page.getByRole("region", { name: "Subscription billing" });
  const delayed = async () => (await admin.topics.stats("orders")).subscriptions.billing.msgDelayed;
  await client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
  for (const hours of [1, 2, 3]) await client.send("orders", "reminder", { deliverAfterMs: hours * 3_600_000 });
  await view.open(SUBSCRIPTIONS);
  await view.shows("· 3 entries delayed");
  await button("Clear…").click();
  await page.getByRole("button", { name: "Clear 3 entries" }).click();
  await view.shows("0 entries behind");
  expect(await card.locator("header").first().textContent()).not.toContain("delayed");
  expect(await delayed()).toBe(3);
  await client.send("orders", "reminder", { deliverAfterMs: 3_600_000 });
  await view.shows("up to 1 entry delayed");
  await view.shows(/^1 entry .*waits for the delivery time/);
  await button("Unload the topic…").click();
  await button("Unload").click();
  await view.shows("· 1 entry delayed");
  expect(await delayed()).toBe(1);
  expect(await button("Unload the topic…").count()).toBe(0);
});

it("says when an action has failed, because the report outlasts the cause", async () => {
  const { admin, page, view, button } = await start();
  await admin.subscriptions.create("orders", "billing");
  await page.clock.setFixedTime(new Date("2027-03-04T09:41:07"));
  await page.route(/subscription\/billing/, (route) =>
    route.request().method() === "DELETE"
      ? route.fulfill({ status: 412, json: { reason: "No broker owns orders now" } })
      : route.continue(),
  );
  await view.open(SUBSCRIPTIONS);
  await button("Delete…").click();
  await button("Delete the subscription").click();
  await view.shows("Failed at 09:41:07: No broker owns orders now");
});

it("keeps the buttons of a subscription on one line", async () => {
  const { client, page, view } = await start();
  await client.subscribe({ topic: "orders", subscription: "workers", type: "Shared" });
  await client.send("orders", "reminder", { deliverAfterMs: 3_600_000 });
  await view.open(SUBSCRIPTIONS);
  await view.shows("1 entry delayed");
  for (let width = 1000; width <= 1400; width += 40) {
    await page.setViewportSize({ width, height: 800 });
    const tops = await page
      .getByRole("button", { name: /^(Seek|Delete)…/ })
      .evaluateAll((all) => all.map((one) => one.offsetTop));
    expect(tops, `at ${width} px`).toEqual([tops[0], tops[0]]);
  }
});

it("tells a tenant's administrator who can start faults", async () => {
  const { page, view, button } = await start(GUARDED);
  await view.open("faults");
  await page.getByLabel("Token").fill("shop-admin");
  await button("Sign in").click();
  await view.shows("Only super users can start faults");
  expect(await page.getByRole("main").textContent()).not.toContain("SUPER_USER");
});
