// Runs each action of the page Queues beside worker processes. With TEST_SERVER=real, it does so through the gateway on Apache Pulsar.
import { join } from "node:path";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { queueTopics } from "@pulsewire/protocol/queues";
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { SITE_SETTINGS, tokenOf } from "../../../interop/signed-in-pages.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf, startGateway } from "../../../support/process.ts";
import { startProgram } from "../../../support/program.ts";
import { startRealBroker } from "../../../support/real-broker.ts";
import { chosenServer, forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { signIn } from "./check-access.ts";
import { bulk, mails } from "./queue-definitions.ts";
import { QueueScreen } from "./queue-screen.ts";

const TOKEN = tokenOf("service");
const SOON = { timeout: 30_000 };

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function startServer() {
  if (chosenServer("ours", "real") !== "real") {
    const cluster = await startCluster({ settings: SITE_SETTINGS });
    const { serviceUrl, adminUrl } = cluster;
    return { serviceUrl, adminUrl, consoleUrl: adminUrl, stop: () => cluster.close() };
  }
  const settings = Object.entries({
    ...SITE_SETTINGS,
    brokerClientAuthenticationPlugin: "org.apache.pulsar.client.impl.auth.AuthenticationToken",
    brokerClientAuthenticationParameters: `token:${TOKEN}`,
  }).map((setting) => setting.join("="));
  const broker = await startRealBroker(settings, { hasDefaults: true, token: TOKEN });
  const gateway = await startGateway(broker);
  const stop = () => gateway.stop().finally(() => broker.stop());
  return { serviceUrl: broker.serviceUrl, adminUrl: broker.adminUrl, consoleUrl: gateway.adminUrl, stop };
}

const server = forSuite(startServer);

beforeAll(async () => {
  const { serviceUrl, adminUrl } = server();
  const file = join(import.meta.dirname, "queue-definitions.ts");
  const [code, output] = await runCli("apply", file, "--url", serviceUrl, "--admin-url", adminUrl, "--token", TOKEN);
  expect(code, output).toBe(0);
});

async function start(role: string) {
  const { serviceUrl, adminUrl, consoleUrl } = server();
  const authentication = tokenAuthentication(TOKEN);
  const client = new PulsarClient({ serviceUrl, authentication });
  onTestFinished(() => client.close());
  const view = new QueueScreen(await openPage(browser()), { adminUrl: consoleUrl });
  await view.open("queues");
  await signIn(view.page, tokenOf(role));
  const events = [];
  const programs = [];
  const startWorker = (...args: string[]) => {
    const file = join(import.meta.dirname, "queue-worker.ts");
    const program = startProgram(process.execPath, ["--conditions=source", file, serviceUrl, TOKEN, ...args], {
      input: "pipe",
      output: (line) => events.push(JSON.parse(line)),
    });
    programs.push(program);
    onTestFinished(async () => void (await program.stop("SIGKILL")));
  };
  /** Returns the jobs of a queue for which the handlers have reported an event. */
  const jobs = (event: string, queue = "mails") =>
    events.flatMap((one) => (one.event === event && one.queue === queue ? one.job : [])).sort();
  return {
    client,
    view,
    events,
    jobs,
    startWorker,
    admin: new PulsarAdmin({ serviceUrl: adminUrl, authentication }),
    handlersSee: (event: string, expected: string[], queue?: string) =>
      expect.poll(() => jobs(event, queue), SOON).toEqual(expected.toSorted()),
    async tellWorkers(line: string) {
      for (const program of programs) program.say(line);
      await expect.poll(() => events.filter(({ event }) => event === line).length, SOON).toBe(programs.length);
    },
  };
}

it("counts, retries, corrects, removes, pauses and adds jobs as the workers see them", async () => {
  const { client, view, events, jobs, startWorker, handlersSee, tellWorkers } = await start("service");
  const { page } = view;
  startWorker("ada", "mails", "shop");
  startWorker("bob", "mails");
  const ids = {};
  const send = async (tos: string[], options = {}) => {
    for (const to of tos) ids[to] = (await client.send(mails, { to }, options)).jobId;
  };
  const failing = ["full-1", "full-2", "full-3", "typo-1", "typo-2", "typo-3", "typo-4", "flaky-1", "flaky-2"];
  await send(failing);
  await handlersSee("threw", failing);
  await send(["hold-1", "hold-2"]);
  await handlersSee("started", [...failing, "hold-1", "hold-2"]);
  await send(["next-1", "next-2", "next-3", "spam-1", "spam-2"]);
  await send(["later-1", "later-2", "later-3"], { deliverAfterMs: 86_400_000 });
  for (const text of ["a", "b", "c", "d"]) await client.send(bulk, text);

  await view.lists("mails", ["failing", "5", "2", "3", "2", "7", expect.stringMatching(/^≈ \d/), "2"]);
  await view.lists("mails-bulk", ["no workers", "4", "0", "0", "0", "0", expect.stringMatching(/^≈ \d/), "0"]);
  await view.shows("3 queues");
  await view.isAccessible("the list of queues");
  await view.link("public/shop/mails").click();
  await expect.poll(() => jobs("done", "shop"), SOON).toContain("digest");
  await page.getByRole("row", { name: /digest every 1 s \d{4}-\d\d-\d\d/ }).waitFor();
  await page.goBack();
  await view.link("mails").click();
  for (const worker of ["ada", "bob"]) await page.getByRole("row", { name: new RegExp(`^${worker} .* 1$`) }).waitFor();
  await view.isAccessible("a queue");

  await view.tab("Waiting");
  await view.shows("7 waiting jobs");
  await view.openJob("next-2");
  await view.confirm("Remove…", /removes 1 waiting job from mails.*running goes on/, "Remove 1 job");
  await page.getByLabel("Filter").fill("value.to ~ spam");
  await view.confirm("Remove matching…", /removes 2 waiting jobs/, "Remove 2 jobs");
  await view.counts({ Waiting: 2, Delayed: 3, Retrying: 2, Failed: 7 });

  await view.button("Find a job…").click();
  await page.getByLabel("Job id").fill(ids["later-2"]);
  await page.keyboard.press("Enter");
  await expect.poll(() => view.job.innerText(), SOON).toMatch(/later-2.*delayed.*none has failed.*in 23 h 5\d min/s);
  await view.confirm("Remove…", /removes 1 delayed job/, "Remove 1 job");
  await view.tab("Delayed");
  await view.confirm("Clear…", /removes up to 2 delayed jobs/, "Remove up to 2 jobs");
  await view.tab("Retrying");
  await view.openJob("flaky-1");
  await expect.poll(() => view.job.innerText(), SOON).toMatch(/retrying.*1 failed.*in 5\d min/s);
  await view.confirm("Clear…", /removes up to 2 retrying jobs/, "Remove up to 2 jobs");
  await view.shows("The queue does not have this job");
  await view.counts({ Waiting: 2, Delayed: 0, Retrying: 0, Failed: 7 });

  await tellWorkers("release");
  const done = ["hold-1", "hold-2", "next-1", "next-3"];
  await handlersSee("done", done);
  await view.tab("Failed");
  await view.openJob("typo-1");
  await expect
    .poll(() => view.job.innerText(), SOON)
    .toMatch(/FinalError: the address has no <domain>\s+at work \(.*queue-worker.ts:\d+/);
  await view.isAccessible("a failed job");
  await view.button("Edit and retry…").click();
  await view.shows("This gives 1 failed job of mails fresh attempts");
  await page.getByLabel("to", { exact: true }).fill("corrected");
  await view.button("Retry the job").click();
  done.push("corrected");
  await handlersSee("done", done);
  expect(events.find(({ job }) => job === "corrected").jobId).toBe(ids["typo-1"]);
  await view.openJob("typo-2");
  await view.confirm("Remove…", /removes 1 failed job/, "Remove 1 job");

  await tellWorkers("repair");
  await view.openJob("full-2");
  await view.confirm("Retry…", /gives 1 failed job/, "Retry 1 job");
  done.push("full-2");
  await handlersSee("done", done);
  await view.button("Show only FinalError: mailbox # is full").click();
  await view.confirm("Retry matching…", /gives 2 failed jobs/, "Retry 2 jobs");
  done.push("full-1", "full-3");
  await handlersSee("done", done);
  await view.shows("Nothing matches the filter, which hides 2 failed jobs");
  await view.button("Remove the filter").click();

  await view.confirm("Pause…", /start no more jobs.*Running jobs go on/, "Pause the queue");
  await view.shows("This queue is paused");
  await view.confirm("Retry all…", /gives 2 failed jobs/, "Retry 2 jobs");
  await view.button("Add a job…").click();
  await page.getByLabel("to", { exact: true }).fill("added");
  await view.button("Add the job").click();
  const added = (await page.getByRole("link", { name: /^job / }).innerText()).slice(4);
  await view.counts({ Waiting: 1, Delayed: 0, Retrying: 2, Failed: 0 });
  expect(jobs("done")).toEqual(done.toSorted());
  await view.confirm("Resume…", /start jobs again/, "Resume the queue");
  done.push("typo-3", "typo-4", "added");
  await handlersSee("done", done);
  expect(events.find(({ job }) => job === "added").jobId).toBe(added);
  await page.getByLabel("Deliver after, in seconds").fill("600");
  await view.button("Add the job").click();
  await view.counts({ Waiting: 0, Delayed: 1, Retrying: 0, Failed: 0 });

  await view.link("Queues").click();
  await view.lists("mails", ["ok", "0", "0", "1", "0", "0", "–", "2"]);
  await view.link("mails-bulk").click();
  await view.tab("Waiting");
  await view.confirm("Clear…", /removes up to 4 waiting jobs from mails-bulk/, "Remove up to 4 jobs");
  await view.counts({ Waiting: 0, Delayed: 0, Retrying: 0, Failed: 0 });
  expect(jobs("started")).toEqual([...failing, ...done].sort());
});

it("lets a role that may not list the namespace repair the queue that it names", async () => {
  const { client, admin, view, startWorker, handlersSee } = await start("operator");
  const { page } = view;
  for (const topic of Object.values(queueTopics("mails-bulk")))
    await admin.topics.grant(topic, "operator", ["produce", "consume"]);
  startWorker("cy", "bulk");
  const { jobId } = await client.send(bulk, "typo-1");
  for (const text of ["full-1", "full-2"]) await client.send(bulk, text);

  await page.getByLabel("Queue", { exact: true }).fill("mails");
  await page.keyboard.press("Enter");
  await view.shows(/Failed at.*(not authorized|Unauthorized|permission)/i);
  await page.getByLabel("Queue", { exact: true }).fill("mails-bulk");
  await page.keyboard.press("Enter");
  await view.counts({ Waiting: 0, Delayed: 0, Retrying: 0, Failed: 3 });
  await view.open(`queues/public/default/mails-bulk?state=failed&job=${jobId}`);
  await view.button("Edit and retry…").click();
  await page.getByLabel("Value", { exact: true }).fill("corrected");
  await view.button("Retry the job").click();
  await handlersSee("done", ["corrected"], "bulk");
  await view.confirm("Clear…", /removes 2 failed jobs/, "Remove 2 jobs");
  await view.confirm("Pause…", /start no more jobs/, "Pause the queue");
  await view.link("Queues").click();
  await view.lists("mails-bulk", ["paused", "0", "0", "0", "0", "0", "–", "1"]);
  await view.shows("1 queue · 1 paused");
});
