// Worker processes keep the promises of a queue through kills, deployments and unloads.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { MessageId, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { applied, newNamespace, siteOf, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { bundle } from "../../support/bundle.ts";
import { startOurServer } from "../../support/process.ts";
import { startProgram } from "../../support/program.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();
const folder = mkdtempSync(join(tmpdir(), "queue-"));
const WORKER = join(folder, "worker.mjs");
beforeAll(() => bundle({ entry: "test/interop/queue/worker.ts", outfile: WORKER }));
afterAll(() => rmSync(folder, { recursive: true }));

const soon = (read) => expect.poll(read, { timeout: 90_000, interval: 100 });
const jobsOf = (text, length) => Array.from({ length }, (_, i) => `${text} ${i}`);
const moduleOf = (namespace, options) =>
  write(
    namespace,
    `export const jobs = defineQueue(NS + "/jobs", { schema: stringSchema(), ...${JSON.stringify(options)} });`,
  );

async function startQueue(server, options = {}) {
  const site = siteOf(server);
  const { admin } = site;
  const namespace = newNamespace();
  await admin.namespaces.create(namespace);
  const module = moduleOf(namespace, options);
  await applied(0, site, module);
  expect(await applied(0, site, module, "--check")).not.toContain("Warning");
  const { jobs } = await import(pathToFileURL(module).href);
  const client = new PulsarClient(site.clientOptions);
  const events = [];
  const children = new Set();
  let isOver = false;
  onTestFinished(() => {
    isOver = true;
    for (const child of children) void child.stop("SIGKILL");
    return client.close();
  });

  /** Resolves once the worker runs. With `restarts`, a new one follows each one that dies. */
  async function work(concurrency, restarts = false) {
    const given = JSON.stringify({ serviceUrl: server.serviceUrl, name: jobs.name, options, concurrency });
    const own = [];
    const ready = Promise.withResolvers();
    const output = (line) => {
      for (const list of [own, events]) list.push(JSON.parse(line));
      ready.resolve();
    };
    const child = startProgram(process.execPath, [WORKER, given], { output, errors: "ignore" });
    children.add(child);
    void child.exit.then(() => {
      children.delete(child);
      events.push({ type: "exit" });
      if (restarts && !isOver) void work(concurrency, true);
    });
    await ready.promise;
    const of = (type) => own.filter((event) => event.type === type);
    const kill = (signal) => child.stop(signal);
    return { of, kill, running: () => of("start").length - of("end").length };
  }

  async function read(ending) {
    const topic = `${jobs.name}-workers-${ending}`;
    await using reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
    const messages = [];
    while (await reader.hasMessageAvailable()) messages.push(await reader.readNext());
    return messages;
  }

  const stats = async () => (await admin.topics.stats(jobs.name)).subscriptions.workers;
  return {
    admin,
    name: jobs.name,
    work,
    read,
    stats,
    of: (type) => events.filter((event) => event.type === type),
    send: (values) => Promise.all(values.map((value) => client.send(jobs, value))),
  };
}

describe.each([
  ["Pulsewire", () => startOurServer()],
  ["4.2.4", () => startVersion({ version: "4.2.4" })],
  ["3.0.7", () => startVersion({ version: "3.0.7" })],
])("three workers on %s", (_, start) => {
  const server = forSuite(start);

  it("keep no job without a slot, and hand on new jobs during a drain", async () => {
    const { work, send, of, stats } = await startQueue(server(), { attempts: 1, handlerTimeoutMs: 600_000 });
    const first = await work(5);
    await send(jobsOf("quick 1", 600));
    await soon(() => of("end").length).toBe(600);
    await send(jobsOf("long 500000", 12));
    await soon(first.running).toBe(5);
    const workers = [first, await work(5), await work(5)];
    await soon(() => workers.map(({ running }) => running())).toEqual([5, 5, 2]);
    void workers[2].kill("SIGTERM");
    await soon(() => of("draining").length).toBe(1);
    await send(jobsOf("short 1", 30));
    await soon(async () => (await stats()).consumers.map(({ availablePermits }) => availablePermits)).toEqual([
      0, 0, 0,
    ]);
    await soon(async () => (await stats()).unackedMessages).toBe(12);
    const successor = await work(2);
    await soon(() => successor.of("end").length).toBe(30);
    expect([of("start").length, new Set(of("start").map(({ attempt }) => attempt))]).toEqual([642, new Set([1])]);
  });

  it("take turns between new jobs and retries", async () => {
    const { work, send, of } = await startQueue(server(), { attempts: 2, retryDelayMs: 5000 });
    const old = await work(60);
    await send(jobsOf("bad 10", 60));
    await soon(() => of("end").length).toBe(60);
    await old.kill("SIGTERM");
    await send(jobsOf("new 10", 300));
    await sleep(6500);
    await Promise.all([work(1), work(1), work(2)]);
    await soon(() => of("end").length).toBe(420);
    const first = of("start").slice(60, 160);
    expect(first.filter(({ attempt }) => attempt === 2).length).toBeGreaterThanOrEqual(30);
    expect(first.filter(({ attempt }) => attempt === 1).length).toBeGreaterThanOrEqual(30);
  });

  it("count attempts and keep delays through deployments", async () => {
    const { work, send, of, read } = await startQueue(server(), { attempts: 4, retryDelayMs: 2900 });
    await send(["bad 0"]);
    for (const count of [1, 2, 3, 4]) {
      const workers = await Promise.all([work(2), work(2), work(2)]);
      await soon(() => of("end").length).toBe(count);
      expect(await Promise.all(workers.map(({ kill }) => kill("SIGTERM")))).toEqual([0, 0, 0]);
    }
    const starts = of("start");
    expect(starts.map(({ attempt }) => attempt)).toEqual([1, 2, 3, 4]);
    for (const i of [1, 2, 3]) expect(starts[i].atMs - starts[i - 1].atMs).toBeGreaterThanOrEqual(2898);
    expect(await read("DLQ")).toHaveLength(1);
  });

  it.each([
    ["idle", 12, 4],
    ["busy", 3000, 7],
  ])("give up a job that kills them while they are %s, and finish the others", async (_, count, deathsMax) => {
    const { work, send, of, read } = await startQueue(server(), { attempts: 20 });
    await Promise.all([work(5, true), work(5, true), work(5, true)]);
    const good = jobsOf(count > 100 ? "good 20" : "good 1000", count);
    await send(good.toSpliced(count / 3, 0, "bomb 200"));
    await soon(async () => (await read("DLQ")).length).toBe(1);
    await soon(() => new Set(of("end").map(({ job }) => job)).size).toBe(count);
    const letters = (await read("DLQ")).map((letter) => [letter.text(), letter.properties.DEAD_LETTER_MESSAGE]);
    expect(letters).toEqual([["bomb 200", "its worker crashed in 4 calls"]]);
    expect(of("exit").length).toBeGreaterThanOrEqual(4);
    expect(of("exit").length).toBeLessThanOrEqual(deathsMax);
  });

  it("run ten long jobs together again after one kill, and after kills during drains", async () => {
    const { work, send, read } = await startQueue(server());
    let worker = await work(10);
    await send(jobsOf("long 500000", 10));
    for (const isDraining of [false, true, true, true, true]) {
      await soon(worker.running).toBe(10);
      if (isDraining) {
        const withdrawn = async () => (await read("STARTS")).filter(({ hasNullValue }) => hasNullValue).length;
        const before = await withdrawn();
        void worker.kill("SIGTERM");
        await soon(withdrawn).toBe(before + 10);
      }
      await worker.kill("SIGKILL");
      worker = await work(10);
    }
    await soon(worker.running).toBe(10);
    expect(await read("DLQ")).toEqual([]);
  });

  it("take no unload for a crash, and never start a job that they run", async () => {
    const { admin, name, work, send, of, read, stats } = await startQueue(server(), { attempts: 1 });
    const workers = await Promise.all([work(3), work(3), work(3)]);
    await send(["long 500000"]);
    for (let i = 0; i < 8; i++) {
      await soon(async () => ((await stats()).consumers.length === 3 ? (await stats()).unackedMessages : 0)).toBe(1);
      await admin.topics.unload(name);
    }
    await send(jobsOf("quick 1", 2000));
    await soon(() => new Set(of("end").map(({ job }) => job)).size).toBe(2000);
    for (const { running } of workers) expect(running()).toBeLessThanOrEqual(1);
    expect(await read("DLQ")).toEqual([]);
    expect((await read("STARTS")).length).toBeLessThan(700);
  });
});

describe("a worker on 4.2.4 with authorization", () => {
  const cluster = forSuite(startLockedCluster);

  it.each([[[]], [["consume"]], [["produce", "consume"]]])("works with the rights %j on the marks", async (rights) => {
    const { admin, adminUrl, serviceUrl, caFile, issueToken } = cluster();
    const tenant = newNamespace().replace("/", "-");
    const namespace = newNamespace(tenant);
    await admin.tenants.create(tenant, { adminRoles: ["deployer"], allowedClusters: ["standalone"] });
    await admin.namespaces.create(namespace);
    const module = moduleOf(namespace, {});
    const token = await issueToken("deployer");
    await applied(
      0,
      { flags: ["--admin-url", adminUrl, "--tls-trust-cert-path", caFile, "--token-file", token] },
      module,
    );
    for (const ending of ["", "-workers-DELAYED", "-workers-RETRY", "-workers-DLQ"])
      await admin.topics.grant(`${namespace}/jobs${ending}`, "service", ["produce", "consume"]);
    if (rights.length > 0) await admin.topics.grant(`${namespace}/jobs-workers-STARTS`, "service", rights);
    const { jobs } = await import(pathToFileURL(module).href);
    const authentication = tokenFileAuthentication(await issueToken("service"));
    await using client = new PulsarClient({ serviceUrl, tls: { caFile }, authentication });
    const done = [];
    void (await client.subscribe(jobs)).run(({ value }) => done.push(value));
    await client.send(jobs, "report");
    await soon(() => done).toEqual(["report"]);
    const { ready, stalls = [] } = client.health();
    expect([ready, stalls.map(({ kind }) => kind)]).toEqual([true, rights.length < 2 ? ["crashCount"] : []]);
  });
});
