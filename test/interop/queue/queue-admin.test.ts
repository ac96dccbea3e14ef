// Each call of `QueueAdmin` on real brokers, beside the jobs of other clients, and with the least permissions.

import { randomBytes } from "node:crypto";
import { pathToFileURL } from "node:url";
import { FinalError, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import { describe, expect, it, onTestFinished } from "vitest";
import { applied, newNamespace, siteOf, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { encryptingWith } from "../../scenario/consuming/key-pairs.ts";
import { startOurServer } from "../../support/process.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();
const soon = (read) => expect.poll(read, { timeout: 30_000, interval: 100 });
const HOUR = { deliverAfterMs: 3_600_000 };

/** Applies a queue, whose `QueueAdmin` can have clients with fewer permissions. */
async function startQueue(site, namespace, limited = async () => ({})) {
  const options = "{ schema: stringSchema(), attempts: 2, retryDelayMs: 3_600_000 }";
  const module = write(namespace, `export const jobs = defineQueue(NS + "/jobs", ${options});`);
  await applied(0, site, module);
  const { jobs } = await import(pathToFileURL(module).href);
  const client = new PulsarClient(site.clientOptions);
  onTestFinished(() => client.close({ timeoutMs: 0 }));
  const queue = new QueueAdmin(jobs, { client, admin: site.admin, ...(await limited(jobs)) });
  const calls = [];
  const long = Promise.withResolvers<void>();
  const state = { isBroken: true };
  return {
    ...site,
    jobs,
    client,
    queue,
    calls,
    state,
    finish: long.resolve,
    async work(concurrency) {
      const worker = await client.subscribe(jobs);
      const handler = ({ value }) => {
        calls.push(value);
        if (state.isBroken && value.startsWith("hopeless")) throw new FinalError("no such customer");
        if (value.startsWith("bad")) throw new Error("no paper");
        return value.startsWith("long") ? long.promise : undefined;
      };
      void worker.run(handler, { concurrency });
      return worker;
    },
    async send(values, options = {}) {
      const ids = [];
      for (const value of values.split(" ")) ids.push(await client.send(jobs, value, options));
      return ids;
    },
    async counts() {
      const { waiting, running, delayed, retrying, failed, workers } = await queue.status();
      return [waiting, running, delayed, retrying, failed, workers];
    },
    values: async (state) => (await Array.fromAsync(queue.jobs(state))).map(({ value }) => value).join(" "),
  };
}

async function useEachCall({ queue, calls, state, finish, work, send, counts, values }) {
  await work(2);
  const failed = await send("hopeless1 hopeless2 hopeless3 hopeless4");
  const retrying = await send("bad1 bad2 bad3");
  await soon(counts).toEqual([0, 0, 0, 3, 4, 1]);
  const [finished] = await send("quick long1 long2");
  await soon(() => calls).toContain("long2");
  const delayed = await send("later1 later2 later3 later4 later5", HOUR);
  const waiting = await send("w1 w2 w3 w4 w5 w6");
  await soon(counts).toEqual([6, 2, 5, 3, 4, 1]);
  const ageMs = (await queue.status()).oldestWaitingMs;
  expect([ageMs > 0, ageMs < 30_000]).toEqual([true, true]);
  expect((await Array.fromAsync(queue.jobs("failed"))).map(({ id, error }) => [id, error]).sort()).toEqual(
    failed.map(({ jobId }) => [jobId, "no such customer"]).sort(),
  );

  const removals = [waiting[2], delayed[1].jobId, retrying[0], failed[0], finished];
  expect(await Promise.all(removals.map((id) => queue.remove(id)))).toEqual([true, true, true, true, false]);
  for (const id of removals) expect(await queue.remove(id)).toBe(false);
  expect(await counts()).toEqual([5, 2, 4, 2, 3, 1]);
  expect([await values("waiting"), await values("delayed")]).toEqual([
    "long1 long2 w1 w2 w4 w5 w6",
    "later1 later3 later4 later5",
  ]);

  await queue.pause();
  expect(await queue.isPaused()).toBe(true);
  await work(1);
  state.isBroken = false;
  for (const name of ["delayed", "retrying"]) await queue.clear(name);
  expect([await queue.retry(failed[1]), await queue.retry(failed[1]), await queue.retry()]).toEqual([1, 0, 2]);
  expect((await Array.fromAsync(queue.jobs("retrying"))).map(({ id }) => id).sort()).toEqual(
    failed
      .slice(1)
      .map(({ jobId }) => jobId)
      .sort(),
  );
  calls.length = 0;
  finish();
  await soon(counts).toEqual([5, 0, 0, 3, 0, 2]);
  expect(calls).toEqual([]);
  await queue.resume();
  await soon(counts).toEqual([0, 0, 0, 0, 0, 2]);
  expect([calls.sort().join(" "), await queue.isPaused()]).toEqual([
    "hopeless2 hopeless3 hopeless4 w1 w2 w4 w5 w6",
    false,
  ]);

  state.isBroken = true;
  await send("hopeless5");
  await soon(counts).toEqual([0, 0, 0, 0, 1, 2]);
  await queue.pause();
  await send("w7", { deliverAfterMs: 30_000 });
  for (const name of ["waiting", "failed"]) await queue.clear(name);
  expect(await counts()).toEqual([0, 0, 0, 0, 0, 2]);
}

describe.each([
  ["Pulsewire", () => startOurServer()],
  ["4.2.4", () => startVersion({ version: "4.2.4" })],
  ["3.0.7", () => startVersion({ version: "3.0.7" })],
])("QueueAdmin on %s", (_, start) => {
  const server = forSuite(start);

  async function startOwnQueue() {
    const site = siteOf(server());
    const namespace = newNamespace();
    await site.admin.namespaces.create(namespace);
    return startQueue(site, namespace);
  }

  it("counts, lists, removes, retries, clears and pauses beside a busy worker", async () => {
    await useEachCall(await startOwnQueue());
  });

  it("lists the jobs of other clients, and removes none of their neighbours", async () => {
    const { jobs, client, queue, calls, work, counts } = await startOwnQueue();
    const large = randomBytes(3000).toString("hex");
    const chunked = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSize: 1000 };
    for (const [options, ...values] of [
      [{}, "b1", "b2"],
      [{}, "alone"],
      [{ batchingEnabled: false, compressionType: "ZLIB" }, "packed"],
      [{ ...chunked, compressionType: "LZ4" }, large],
      [{ batchingEnabled: false, ...encryptingWith("new") }, "secret"],
      [{ ...chunked, ...encryptingWith("new") }, large],
      [{ batchingEnabled: false }, "last"],
    ]) {
      await using producer = await client.createProducer({ topic: jobs.name, schema: jobs.schema, ...options });
      await Promise.all(values.map((value) => producer.send(value)));
    }
    const listed = await Array.fromAsync(queue.jobs("waiting"));
    expect(listed.slice(0, 5).map(({ value }) => value)).toEqual(["b1", "b2", "alone", "packed", large]);
    expect(new Set(listed.map(({ id }) => id)).size).toBe(8);
    await expect(queue.remove(listed[1].id)).rejects.toMatchObject({ code: "Unsupported" });
    for (const { id } of listed.slice(2, -1)) expect(await queue.remove(id)).toBe(true);
    await work(1);
    await soon(counts).toEqual([0, 0, 0, 0, 0, 1]);
    expect(calls).toEqual(["b1", "b2", "last"]);
  });

  it("works without the topic of long delays, and spares the reminders in the queue's topic", async () => {
    const { admin, jobs, queue, calls, work, send, counts, values } = await startOwnQueue();
    const topic = `${jobs.name}-workers-DELAYED`;
    await admin.topics.delete(topic);
    const reminders = await send("later1 later2", HOUR);
    expect((await queue.status()).oldestWaitingMs).toBe(0);
    await send("w1 w2");
    for (const state of ["waiting", "delayed"]) await queue.clear(state);
    expect([await queue.remove(reminders[0]), await queue.remove(reminders[0])]).toEqual([true, false]);
    expect([await values("waiting"), await values("delayed")]).toEqual(["later2", ""]);
    await work(1);
    await send("long1 w3");
    await soon(counts).toEqual([2, 1, 0, 0, 0, 1]);
    expect(calls).toEqual(["long1"]);
    await expect(admin.topics.stats(topic)).rejects.toMatchObject({ status: 404 });
  });
});

describe.each(["4.2.4", "3.0.7"] as const)("QueueAdmin on %s with authorization", (version) => {
  const cluster = forSuite(() => startLockedCluster({ version }));

  it("needs only consume, and produce on the retries and the records", async () => {
    const { admin, adminUrl, serviceUrl, caFile, issueToken } = cluster();
    const namespace = newNamespace();
    await admin.namespaces.create(namespace);
    const token = await issueToken("platform");
    const tls = { caFile };
    const flags = ["--admin-url", adminUrl, "--tls-trust-cert-path", caFile, "--token-file", token];
    const clientOptions = { serviceUrl, tls, authentication: tokenFileAuthentication(token) };
    const fixture = await startQueue({ admin, flags, clientOptions }, namespace, async ({ name }) => {
      for (const end of ["", "-workers-DELAYED", "-workers-DLQ"])
        await admin.topics.grant(name + end, "operator", ["consume"]);
      for (const end of ["-workers-RETRY", "-workers-STARTS"])
        await admin.topics.grant(name + end, "operator", ["produce", "consume"]);
      const authentication = tokenFileAuthentication(await issueToken("operator"));
      const client = new PulsarClient({ serviceUrl, tls, authentication });
      onTestFinished(() => client.close());
      return { client, admin: new PulsarAdmin({ serviceUrl: adminUrl, tls, authentication }) };
    });
    await useEachCall(fixture);
  });
});
