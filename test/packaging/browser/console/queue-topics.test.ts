// Looks at queues from the screens that show topics.
import { defineQueue, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import { queueTopics } from "@pulsewire/protocol/queues";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf, startOurServer } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";

const HOUR_MS = 3_600_000;
const PATIENCE = { timeout: 30_000 };
const QUEUE_PAGE = "/console/queues/public/default/mails";
const RETRIES = { attempts: 2, retryDelayMs: HOUR_MS };
const mails = defineQueue("mails", RETRIES);
const ignore = () => undefined;

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function start() {
  // In the cluster's own process, a worker would share its clock.
  const cluster = await startOurServer();
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl, logger });
  const page = await openPage(browser());
  onTestFinished(async () => {
    await page.close();
    await client.close();
    await cluster.stop();
  });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  async function create(queue: string) {
    const { waiting, delayed, retrying, failed, records } = queueTopics(queue);
    for (const topic of [waiting, delayed, retrying]) await admin.subscriptions.create(topic, "workers");
    await admin.subscriptions.create(failed, "dead-letters");
    await admin.topics.create(records);
  }
  await create("mails");
  /** Lets a worker fail one job, until the queue has these counts. */
  async function fail(options, counts, store = () => client.send(mails, "bounces")) {
    await store();
    await using worker = await client.subscribe(defineQueue("mails", { ...RETRIES, ...options }));
    void worker.run(() => Promise.reject(new Error("no such address")));
    await expect.poll(() => new QueueAdmin(mails, { admin, client }).status(), PATIENCE).toMatchObject(counts);
  }
  const button = (name) => page.getByRole("button", { name, exact: true });
  return { cluster, client, admin, page, button, create, fail, view: new ConsolePage(page, cluster) };
}

/** Starts with 4 waiting, 3 delayed, 2 retrying and 1 failed job. */
async function startWithJobs() {
  const scene = await start();
  const { client, fail } = scene;
  await fail({ attempts: 1 }, { failed: 1, running: 0 });
  for (const retrying of [1, 2]) await fail({}, { retrying, running: 0 });
  for (let i = 0; i < 3; i++) await client.send(mails, "reminder", { deliverAfterMs: HOUR_MS });
  for (let i = 0; i < 4; i++) await client.send(mails, "welcome");
  return scene;
}

it("lists a queue once, with its failed jobs, and keeps its topics reachable", async () => {
  const { admin, page, view, button } = await startWithJobs();
  for (const topic of ["orders", "orders-workers-DLQ"]) await admin.subscriptions.create(topic, "workers");
  const tree = page.getByRole("navigation", { name: "Topics" }).getByRole("link");
  const table = page.getByRole("table", { name: "Topics" }).getByRole("link");
  const names = (links) => links.evaluateAll((all) => all.map(({ title }) => title.split("/").at(-1)));
  await view.open("");
  await view.shows("2 topics and 1 queue");
  await tree.filter({ hasText: "1 failed" }).waitFor();
  for (const links of [tree, table]) {
    expect(await names(links)).toEqual(["mails", "orders", "orders-workers-DLQ"]);
    expect(await links.first().getAttribute("href")).toBe(QUEUE_PAGE);
  }
  await button("Topics of mails").click();
  await view.isAccessible("the topics of a queue");
  await tree.filter({ hasText: "-workers-RETRY" }).click();
  await view.shows("This topic has the retrying jobs of");
  await page.getByRole("link", { name: "the queue mails", exact: true }).click();
  await page.waitForURL(`**${QUEUE_PAGE}?state=retrying`);
  await tree.first().and(page.locator("[aria-current]")).waitFor();
});

it.each([
  ["subscriptions?topic=mails", "Clear…", "3 delayed jobs, 2 retrying jobs and 1 failed job"],
  ["subscriptions?topic=mails", "Delete…", "3 delayed jobs and 1 failed job"],
  ["subscriptions?topic=mails-workers-RETRY", "Clear…", "4 waiting jobs, 3 delayed jobs and 1 failed job"],
  ["settings?topic=mails-workers-DLQ", "Delete topic…", "4 waiting jobs, 3 delayed jobs and 2 retrying jobs"],
])("on %s, %s names the other jobs of the queue", async (path, action, jobs) => {
  const { page, view, button } = await startWithJobs();
  await view.open(`topic/${path}`);
  await button(action).click();
  await view.shows(`Its other topics keep ${jobs}.`);
  expect(await page.getByRole("dialog").getByRole("link").getAttribute("href")).toContain(QUEUE_PAGE);
});

it("finds the queue of a topic without listing the namespace", async () => {
  const { page, view } = await start();
  await page.route(/persistent\/public\/default(\/partitioned)?(\?.*)?$/, (route) => route.fulfill({ status: 403 }));
  await view.open("topic/subscriptions?topic=mails-workers-DELAYED");
  await view.shows("Not available");
  await view.shows("This topic has the delayed jobs of the queue mails");
});

it("asks once for each queue that the sidebar shows, and opens no reader", async () => {
  const { page, view, create } = await start();
  for (let i = 0; i < 50; i++) await create(`q${i}`);
  const asked = [];
  page.on("request", (request) => asked.push(...(/default\/(q\d+.*)/.exec(request.url())?.slice(1) ?? [])));
  page.on("websocket", (socket) => asked.push(socket.url()));
  await view.open("capacity");
  await view.shows("0 failed");
  const lines = await page.getByRole("button", { name: /^Topics of q/ }).count();
  await expect.poll(() => new Set(asked).size, PATIENCE).toBe(lines);
  expect(lines).toBeLessThan(40);
  expect(asked.filter((path) => !path.includes("-workers-DLQ/internalStats"))).toEqual([]);
});

it("leads from the letter of a job with a long delay to its first message, and back", async () => {
  const { client, admin, page, view, fail } = await start();
  await admin.namespaces.setPolicy("public/default", "retention", {
    retentionTimeInMinutes: -1,
    retentionSizeInMB: -1,
  });
  await fail({ attempts: 1 }, { failed: 1, running: 0 }, () => client.send(mails, "prompt"));
  await fail({ attempts: 1 }, { failed: 2, running: 0 }, () => client.send("mails-workers-DELAYED", "late"));
  for (const [value, topic] of [
    ["prompt", "mails"],
    ["late", "mails-workers-DELAYED"],
  ]) {
    await view.open("topic/messages?topic=mails-workers-DLQ");
    const row = page.getByRole("row", { name: value });
    await row.getByRole("link").click();
    await page.getByRole("link", { name: new RegExp(`^${topic} \\d+:0`) }).click();
    await page.getByRole("heading", { name: topic, exact: true }).waitFor();
    await row.getByText("dead letter").waitFor();
    await view.shows("failed, and moved to mails-workers-DLQ");
  }
});

it("says that workers keep their own time when a moved clock has delivered a retry early", async () => {
  const { cluster, client, page, view } = await startWithJobs();
  const worker = await client.subscribe(mails);
  void worker.run(ignore);
  await fetch(`${cluster.adminUrl}/control/time`, {
    method: "POST",
    body: JSON.stringify({ advanceMs: 24 * HOUR_MS }),
  });
  await view.open("topic/subscriptions?topic=mails-workers-RETRY");
  await view.shows("workers in other processes keep their own time");
  expect(await page.getByRole("main").textContent()).not.toContain("negativeAckRedeliveryDelayMs");
});
