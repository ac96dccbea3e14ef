// On real brokers that create topics automatically, open clients wait for a deleted topic that has a `setup`.

import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { MessageId, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { applied, newNamespace, siteOf, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();
const POLICIES = ["topicLevelPoliciesEnabled=true", "systemTopicEnabled=true"];
const SERVICE = `
export const orders = defineTopic(NS + "/orders", { setup: { partitions: 3 }, sendTimeoutMs: 90000 });
export const billing = defineSubscription({ topic: orders, subscription: "billing" });
export const audit = defineTopic(NS + "/audit", { setup: { policies: { retention: { retentionTimeInMinutes: 60, retentionSizeInMB: -1 } } }, sendTimeoutMs: 90000 });
export const jobs = defineQueue(NS + "/jobs", { attempts: 2, retryDelayMs: 100, sendTimeoutMs: 90000 });`;
const ignore = () => undefined;
const QUIET = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const WAIT = { timeout: 60_000 };

/** Pulsar 2.10.2 stops a forced deletion if the disconnection of a reader has removed its cursor first. */
function deleted(remove) {
  return remove().catch((error) =>
    error.message.includes("CursorNotFoundException") ? deleted(remove) : Promise.reject(error),
  );
}

/** @param start Resolves with a super user's `admin`, the `flags` of `apply`, and the `clientOptions` of a service. */
function testDeletion(start): void {
  it("recreates no deleted topic for open clients, which continue after apply", async () => {
    const site = await start();
    const { admin, namespace } = site;
    const module = write(namespace, SERVICE);
    const { orders, audit, jobs } = await import(pathToFileURL(module).href);
    const topics = async () =>
      [...(await admin.topics.list(namespace)), ...(await admin.topics.listPartitioned(namespace))].filter(
        (name) => !name.includes("/__"),
      );
    await applied(0, site, module);
    await using client = new PulsarClient({ ...site.clientOptions, maxBackoffIntervalMs: 2000, logger: QUIET });
    const got = new Set();
    const note = (way) => (message) => void got.add(`${way} ${message.text()}`);
    const producers = [];
    for (const topic of [orders, audit]) {
      producers.push(await client.createProducer({ topic }));
      void (await client.subscribe({ topic, subscription: "billing" })).run(note("consumer"));
      const reader = await client.createReader({ topic, startMessageId: MessageId.earliest, onGap: () => undefined });
      void (async () => {
        for await (const message of reader) note("reader")(message);
      })();
    }
    const view = await client.createTableView({ topic: audit });
    const pattern = { topicsPattern: `persistent://${namespace}/(orders|audit)`, patternAutoDiscoveryPeriodMs: 1000 };
    void (await client.subscribe({ ...pattern, subscription: "all" })).run(note("pattern"));
    void (await client.subscribe(jobs)).run((job) => {
      note("worker")(job);
      throw new Error("on purpose");
    });
    const send = (text) =>
      Promise.all([
        ...producers.map((producer, index) => producer.send(`${text} ${index}`, { key: text })),
        client.send(jobs, text),
      ]);
    const arrival = async (text) => {
      const expected = ["consumer", "reader", "pattern"].flatMap((way) => [0, 1].map((i) => `${way} ${text} ${i}`));
      await expect.poll(() => [...got], WAIT).toEqual(expect.arrayContaining([...expected, `worker ${text}`]));
      await expect.poll(() => view.has(text), WAIT).toBe(true);
      const letters = async () => (await admin.topics.stats(`${jobs.name}-workers-DLQ`)).subscriptions["dead-letters"];
      await expect.poll(letters, WAIT).toMatchObject({ msgBacklog: 1 });
    };
    await send("before");
    await arrival("before");

    // A single partition comes back, because the topic still has its policies.
    await deleted(() => admin.topics.delete(`${orders.name}-partition-1`, { force: true }));
    await sleep(3000);
    await expect.poll(() => client.health().disconnected, WAIT).toEqual([]);

    await deleted(() => admin.topics.deletePartitioned(orders.name, { force: true }));
    for (const name of await topics()) await deleted(() => admin.topics.delete(name, { force: true }));
    const stalled = () => (client.health().stalls ?? []).filter(({ reason }) => reason.includes("run pulsewire apply"));
    await expect.poll(() => stalled().length, WAIT).toBeGreaterThan(0);
    const sending = send("after");
    sending.catch(() => undefined);
    await sleep(3000);
    expect(await topics()).toEqual([]);

    await applied(0, site, module);
    await sending;
    await arrival("after");
    await applied(0, site, module, "--check");
  });
}

describe.each([
  ["2.10.2", false],
  ["3.0.7", false],
  ["4.2.4", false],
  ["2.10.2", true],
  ["3.0.7", true],
  ["4.2.4", true],
] as const)("%s, proxied: %s", (version, isProxied) => {
  const broker = forSuite(() => startVersion({ version, isProxied, settings: POLICIES }));
  testDeletion(async () => {
    const site = { ...siteOf(broker()), namespace: newNamespace() };
    await site.admin.namespaces.create(site.namespace);
    return site;
  });
});

describe.each(["2.10.2", "3.0.7", "4.2.4"] as const)("%s with the least rights", (version) => {
  const cluster = forSuite(() => startLockedCluster({ version, settings: POLICIES }));
  testDeletion(async () => {
    const { admin, adminUrl, serviceUrl, caFile, issueToken } = cluster();
    const tenant = newNamespace().replace("/", "-");
    const namespace = newNamespace(tenant);
    await admin.tenants.create(tenant, { adminRoles: ["deployer"], allowedClusters: ["standalone"] });
    await admin.namespaces.create(namespace);
    await admin.namespaces.grant(namespace, "service", ["produce", "consume"]);
    await admin.namespaces.setPolicy(namespace, "autoTopicCreation", {
      allowAutoTopicCreation: true,
      topicType: "non-partitioned",
    });
    await admin.namespaces.setPolicy(namespace, "autoSubscriptionCreation", { allowAutoSubscriptionCreation: true });
    const flags = [
      "--admin-url",
      adminUrl,
      "--tls-trust-cert-path",
      caFile,
      "--token-file",
      await issueToken("deployer"),
    ];
    const authentication = tokenFileAuthentication(await issueToken("service"));
    return { admin, namespace, flags, clientOptions: { serviceUrl, tls: { caFile }, authentication } };
  });
});
