// The page Queues with many, broken and unusual queues, and with the keyboard. `queue-workers.test.ts` runs its actions.
import { defineQueue, FinalError, jsonSchema, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { applyQueues } from "./apply-queues.ts";
import { bulk, mails } from "./queue-definitions.ts";
import { QueueScreen } from "./queue-screen.ts";
import { argumentsOf } from "./twins.ts";

const SOON = { timeout: 30_000 };
const ignore = () => undefined;

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function start(queues?: object) {
  const cluster = await startWithControl({ consoleControl: true });
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl, logger });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  const page = await openPage(browser());
  onTestFinished(async () => {
    await page.close();
    await client.close();
    await cluster.close();
  });
  if (queues) await applyQueues(cluster, queues);
  /** Leaves a failed job for each address, with the error before its dash. */
  const fail = async (tos: string[]) => {
    await using worker = await client.subscribe(mails);
    void worker.run(({ value }) => Promise.reject(new FinalError(value.to.split("-")[0])), { onError: ignore });
    const sent = await Promise.all(tos.map((to) => client.send(mails, { to })));
    await expect.poll(() => worker.stats().deadLetters, SOON).toBe(tos.length);
    return sent.map(({ jobId }) => jobId);
  };
  const hasFocus = (element) => element.and(page.locator(":focus")).waitFor();
  /** Presses Tab until an element has the focus, and resolves with the number of presses. */
  const tabTo = async (element) => {
    await element.waitFor();
    let presses = 0;
    for (; presses < 100 && (await element.and(page.locator(":focus")).count()) === 0; presses++)
      await page.keyboard.press("Tab");
    return presses;
  };
  return { cluster, client, admin, page, fail, hasFocus, tabTo, view: new QueueScreen(page, cluster) };
}

it("refreshes 50 queues with at most 8 requests each and no new reader, and closes its readers", async () => {
  const queues = Array.from({ length: 50 }, (_, i) => defineQueue(`q${i}`));
  const { client, admin, page, view } = await start({ ...queues });
  for (const queue of queues.slice(10)) await client.send(queue, "job");
  for (const queue of queues.slice(0, 3)) await new QueueAdmin(queue, { client, admin }).pause();
  const readers = async () =>
    (await Promise.all([0, 1, 2].map((i) => admin.subscriptions.list(`q${i}-workers-STARTS`))))
      .flat()
      .filter((name) => name !== "__compaction");
  await view.open("queues");
  await view.shows("50 queues · 40 without workers · 3 paused");
  const first = await readers();
  expect(first).toHaveLength(3);

  // The sidebar shows only the first queues, and asks for them itself.
  const paths = [];
  page.on("request", (request) => /\/q9\b|\/q49\b/.test(request.url()) && paths.push(request.url()));
  const looksAt = (name) => paths.filter((path) => path.includes(`/${name}-workers-DELAYED/`)).length;
  await new QueueAdmin(queues[1], { client, admin }).resume();
  await view.shows("50 queues · 40 without workers · 2 paused");
  await expect.poll(() => Math.min(looksAt("q9"), looksAt("q49")), SOON).toBeGreaterThanOrEqual(2);
  for (const name of ["q9", "q49"])
    expect(paths.filter((path) => path.includes(`/${name}`)).length / looksAt(name)).toBeLessThanOrEqual(8);
  expect(await readers()).toEqual(first);
  await view.link("Brokers").click();
  await expect.poll(readers, SOON).toEqual([]);
});

it("explains an empty list, an unmarked queue, one that fails to load, and a moved clock", async () => {
  const { cluster, client, admin, page, view } = await start();
  await view.open("queues");
  await view.shows("There are no queues yet");
  await view.isAccessible("no queues");
  await applyQueues(cluster, { mails, bulk });
  for (const topic of ["old", "plain"]) await admin.subscriptions.create(topic, "workers");
  await admin.topics.create("old-workers-STARTS");
  await client.send("old", "job");
  await page.route(/mails\/stats/, (route) => route.fulfill({ status: 500, json: { reason: "No bookies" } }));
  await view.open("queues");
  await view.lists("mails", ["cannot be loaded", "", "", "", "", "", "", ""]);
  await view.lists("mails-bulk", ["ok", "0", "0", "0", "0", "0", "–", "0"]);
  await view.shows("An unmarked queue has no mark of pulsewire apply");
  await page.getByLabel("Only those that need attention").check();
  await view.link("mails-bulk").waitFor({ state: "detached" });
  await view.link("mails").click();
  await view.shows("No bookies");
  await view.open("queues/public/default/plain");
  await view.shows("plain is not a queue");
  await view.open("queues/public/default/absent");
  await view.shows("The queue absent does not exist");
  await view.open("queues/public/default/old?job=1:2");
  await view.shows("This queue has no mark");
  await view.shows("is the id of a message, and not the id of a job");
  expect(await page.getByText("keep their own time").count()).toBe(0);
  await client.send(bulk, "job");
  await view.open("queues/public/default/mails-bulk");
  await view.shows("no workers");
  await page.getByRole("button", { name: "+10 min" }).click();
  await view.shows(/clock is (10|9) min.* ahead.*Workers in other processes keep their own time/);
  expect(await page.locator(".head").innerText()).not.toContain("behind");
});

it("opens a queue whose name has the signs of a URL, and cuts a long list", async () => {
  const name = "$name <b>&ü?#.js";
  const odd = defineQueue(name);
  const { client, page, view } = await start({ odd });
  await Promise.all(Array.from({ length: 201 }, (_, i) => client.send(odd, `job ${i}.`)));
  await view.open("queues");
  await view.link(name).click();
  await view.tab("Waiting");
  await view.shows("more than 200 waiting jobs");
  await page.getByLabel("Filter").fill("200.");
  await view.openJob("job 200.");
  await page.reload();
  await view.job.getByText("job 200.").waitFor();
  expect(await page.getByRole("heading", { level: 1 }).innerText()).toBe(name);
});

it("corrects a job with the keyboard, and moves the focus to each part that opens and back", async () => {
  const { page, view, fail, hasFocus, tabTo } = await start({ mails });
  const [id] = await fail(Array.from({ length: 40 }, (_, i) => `full-${i}`));
  const row = page.getByRole("row", { name: '"full-0"' }).getByRole("link");
  const heading = (name) => page.getByRole("heading", { name, exact: true });
  const enter = () => page.keyboard.press("Enter");
  await view.open("queues/public/default/mails?state=failed");
  await view.button("Add a job…").press("Enter");
  await hasFocus(heading("Add a job"));
  await view.isAccessible("a new job");
  await view.button("Close").press("Enter");
  await hasFocus(view.button("Add a job…"));
  await view.button("Find a job…").press("Enter");
  await page.keyboard.type(`${id}\n`);
  await hasFocus(heading(`Job ${id}`));
  await view.button("Edit and retry…").press("Enter");
  await hasFocus(heading(`Edit and retry job ${id}`));
  await view.button("Close").press("Enter");
  await hasFocus(heading(`Job ${id}`));
  await row.waitFor();
  await view.button("Close the job").press("Enter");
  await hasFocus(row);

  await page.getByRole("main").focus();
  let presses = await tabTo(row);
  await enter();
  await hasFocus(heading(`Job ${id}`));
  presses += await tabTo(view.button("Edit and retry…"));
  await enter();
  await hasFocus(heading(`Edit and retry job ${id}`));
  await view.shows("This gives 1 failed job");
  presses += await tabTo(page.getByLabel("to", { exact: true }));
  await page.keyboard.type("ada\n");
  expect(presses).toBeLessThanOrEqual(20);
  await hasFocus(heading(`Job ${id}`));
  await expect.poll(() => view.job.innerText(), SOON).toMatch(/"ada".*retrying/s);
  await view.shows("39 failed jobs");
});

it("sends no correction of a job that another operator has retried meanwhile", async () => {
  const { client, admin, page, view, fail } = await start({ mails });
  const [id] = await fail(["full-1", "typo-1"]);
  await view.open(`queues/public/default/mails?state=failed&job=${id}&form=edit`);
  await view.shows("This gives 1 failed job");
  await page.getByLabel("to", { exact: true }).fill("too late");
  await new QueueAdmin(mails, { client, admin }).retry(id);
  await view.button("Retry the job").click();
  await view.shows("retried or removed meanwhile, so nothing was sent");
  expect(await page.getByLabel("to", { exact: true }).inputValue()).toBe("too late");
  await view.counts({ Waiting: 0, Delayed: 0, Retrying: 1, Failed: 1 });
});

it("adds a job with the fields of the queue's latest schema", async () => {
  const { client, admin, page, view } = await start({ mails });
  const newer = defineQueue("mails", { schema: jsonSchema(z.object({ to: z.string(), cc: z.string().optional() })) });
  await (await client.createProducer({ topic: newer.name, schema: newer.schema })).close();
  expect(await admin.schemas.list("mails")).toHaveLength(2);
  await view.open("queues/public/default/mails");
  await view.button("Add a job…").click();
  await page.getByLabel("to", { exact: true }).fill("ada");
  await page.getByLabel("Set cc").check();
  await page.getByLabel("cc", { exact: true }).fill("bob");
  await view.button("Add the job").click();
  await view.shows("Added as");
  const jobs = await Array.fromAsync(new QueueAdmin(newer, { client, admin }).jobs("waiting"));
  expect(jobs.map(({ value }) => value)).toEqual([{ to: "ada", cc: "bob" }]);
});

it("shows the commands that do the same as its dialogs", async () => {
  const { client, admin, page, view, fail } = await start({ mails });
  const ids = await fail(["full-1", "full-2", "typo-1", "typo-2", "busy-1", "busy-2", "busy-3", "late-1"]);
  const queue = new QueueAdmin(mails, { client, admin });
  await view.open("queues/public/default/mails?state=failed");
  const run = async (opener: string, expected: object) => {
    await view.button(opener).click();
    const args = argumentsOf(await page.locator(".command pre").textContent());
    await page.keyboard.press("Escape");
    const [code, output] = await runCli(...args, ...(/^(Pause|Resume)/.test(opener) ? [] : ["--yes"]));
    expect(code, output).toBe(0);
    expect({ ...(await queue.status()), isPaused: await queue.isPaused() }).toMatchObject(expected);
  };
  await view.openJob("typo-1");
  await run("Remove…", { failed: 7, retrying: 0 });
  await view.openJob("typo-2");
  await run("Retry…", { failed: 6, retrying: 1 });
  expect((await Array.fromAsync(queue.jobs("retrying"))).map(({ id }) => id)).toEqual([ids[3]]);
  await view.button("Show only FinalError: full").click();
  await run("Remove matching…", { failed: 4, retrying: 1 });
  await view.button("Remove the filter").click();
  await view.button("Retry all…").waitFor();
  await view.button("Show only FinalError: busy").click();
  await run("Retry matching…", { failed: 1, retrying: 4 });
  await view.tab("Retrying");
  await run("Clear…", { failed: 1, retrying: 0 });
  await run("Pause…", { isPaused: true });
  await run("Resume…", { isPaused: false });
});

it("shows no returned letter as open, no finished return as unfinished, and says what a filter hides", async () => {
  const { admin, page, view, fail, hasFocus, tabTo } = await start({ mails });
  await fail(["full-1", "typo-1", "busy-1"]);
  const retries = "persistent://public/default/mails-workers-RETRY";
  const ends = { [retries]: (await admin.topics.internalStats(retries)).lastConfirmedEntry };
  const letters = page.getByRole("table", { name: "Dead letters" });
  await view.open("topic/letters?topic=mails-workers-DLQ");
  await view.button("Show only FinalError: busy").click();
  await view.confirm("Return all 1…", /returns 1 dead letter/, "Return 1 letter");
  await view.shows("Nothing matches the filter, which hides 2 dead letters");
  await view.button("Remove the filter").click();
  await hasFocus(page.getByLabel("Filter"));

  let presses = await tabTo(letters.getByRole("row", { name: "full-1" }).getByRole("link"));
  await page.keyboard.press("Enter");
  await view.button("Return…").waitFor();
  presses += await tabTo(view.link("Edit and resend"));
  await page.keyboard.press("Enter");
  await view.shows("This returns 1 dead letter");
  presses += await tabTo(page.getByLabel("to", { exact: true }));
  await page.keyboard.type("ada\n");
  expect(presses).toBeLessThanOrEqual(20);
  await view.shows("The correction is sent");
  const slow = Promise.withResolvers();
  await page.route(/DLQ\/internalStats/, (route) => slow.promise.then(() => route.continue()));
  await view.link("Dead letters").click();
  await page.getByRole("region", { name: "Dead letters" }).waitFor();
  expect(await letters.count()).toBe(0);
  slow.resolve();
  await letters.getByText("typo-1").waitFor();

  // This is what a return leaves if the page closes just after its last letter is marked.
  const path = "/admin/v2/persistent/public/default/mails-workers-DLQ/subscription/pulsewire-console-returned";
  const store = (ends) => {
    const retryTopics = JSON.stringify([{ topic: retries, subscription: "workers", ends }]);
    return admin.request("PUT", `${path}/properties`, { body: { retryTopics } });
  };
  for (const url of ["topic/letters?topic=mails-workers-DLQ", "queues/public/default/mails?state=failed"]) {
    await store({});
    await view.open(url);
    await view.shows("A return is unfinished");
    await store(ends);
    await page.getByText("A return is unfinished").waitFor({ state: "detached" });
  }
});
