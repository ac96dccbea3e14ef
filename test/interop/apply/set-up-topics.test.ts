// On real brokers that create topics automatically, a topic with a `setup` exists only as declared, and keeps each message once.

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { pathToFileURL } from "node:url";
import { defineTopic, MessageId, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { describe, expect, it, onTestFinished } from "vitest";
import { applied, newNamespace, siteOf, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();
const POLICIES = ["topicLevelPoliciesEnabled=true", "systemTopicEnabled=true"];
const MISSING = { code: "TopicNotFound", message: expect.stringContaining("run pulsewire apply") };
const SERVICE = `
export const orders = defineTopic(NS + "/orders", { setup: { partitions: 3 } });
export const billing = defineSubscription({ topic: orders, subscription: "billing" });`;

/** @param start Resolves with a super user's `admin`, the `flags` of `apply`, and the `clientOptions` of a service. */
function testSetUpTopics(start): void {
  it("creates no topic with a setup, and opens it after apply, also without its partitions", async () => {
    const site = await start();
    const { admin, namespace } = site;
    const module = write(namespace, SERVICE);
    const { orders, billing } = await import(pathToFileURL(module).href);
    await using client = new PulsarClient(site.clientOptions);
    const topics = async () =>
      [...(await admin.topics.list(namespace)), ...(await admin.topics.listPartitioned(namespace))].filter(
        (name) => !name.includes("/__"),
      );
    await expect(client.send(orders, "early")).rejects.toMatchObject(MISSING);
    await expect(client.subscribe(billing)).rejects.toMatchObject(MISSING);
    await expect(client.createReader({ topic: orders, startMessageId: MessageId.earliest })).rejects.toMatchObject(
      MISSING,
    );
    expect(await topics()).toEqual([]);
    await applied(0, site, module);
    for (const index of [0, 1, 2]) await admin.topics.delete(`${orders.name}-partition-${index}`, { force: true });
    const consumer = await client.subscribe(billing);
    await client.send(orders, "late");
    expect((await consumer.receive()).text()).toBe("late");
    await client.send(defineTopic(`${namespace}/other`), "automatic");
    expect(await topics()).toContain(`persistent://${namespace}/other`);
  });

  it("refuses a topic that would keep nothing, until it has a retention or says that it needs none", async () => {
    const site = await start();
    const { admin, namespace } = site;
    const module = (name, policies = "{}") =>
      write(namespace, `export default defineTopic(NS + "/${name}", { setup: { policies: ${policies} } });`);
    expect(await applied(1, site, module("new"))).toContain("retention: { retentionTimeInMinutes");
    await admin.topics.create(`${namespace}/old`);
    await applied(1, site, module("old"));
    await admin.subscriptions.create(`${namespace}/old`, "theirs");
    expect(await applied(0, site, module("old"))).toMatch(/Warning: .*old .*\n.*Declare deduplicationEnabled/);
    expect(await admin.topics.getPolicy(`${namespace}/old`, "deduplicationEnabled")).toBeUndefined();
    const live = module("live", "{ retention: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 } }");
    await applied(0, site, live);
    await admin.namespaces.setPolicy(namespace, "retention", { retentionTimeInMinutes: 60, retentionSizeInMB: -1 });
    await applied(0, site, module("new"));
    for (const own of [live, module("new")]) expect(await applied(0, site, own, "--check")).not.toContain("Warning");
  });

  it("stores each of 900 sends once, although the connections are cut three times", async () => {
    const site = await start();
    const module = write(site.namespace, SERVICE);
    await applied(0, site, module);
    const { orders, billing } = await import(pathToFileURL(module).href);
    const sockets = new Set();
    const onSocket = ({ socket }) => sockets.add(socket);
    subscribe("net.client.socket", onSocket);
    onTestFinished(() => void unsubscribe("net.client.socket", onSocket));
    await using client = new PulsarClient(site.clientOptions);
    const producer = await client.createProducer({ topic: orders, batchingEnabled: false });
    const results = [];
    for (let burst = 0; burst < 3; burst++) {
      const sends = Array.from({ length: 300 }, (_, i) => producer.send(`${burst * 300 + i}`));
      await sends[0];
      for (const socket of sockets) socket.destroy();
      results.push(...(await Promise.all(sends)));
    }
    expect(results.filter(({ isDuplicate }) => isDuplicate)).not.toEqual([]);
    const consumer = await client.subscribe(billing);
    const texts = new Set();
    for (let i = 0; i < 900; i++) texts.add((await consumer.receive()).text());
    expect(texts.size).toBe(900);
    await expect(consumer.receive(1000)).rejects.toMatchObject({ code: "Timeout" });
  });
}

describe.each([
  ["2.10.2", false],
  ["3.0.7", false],
  ["4.2.4", false],
  ["4.2.4", true],
] as const)("%s, proxied: %s", (version, isProxied) => {
  const broker = forSuite(() => startVersion({ version, isProxied, settings: POLICIES }));
  testSetUpTopics(async () => {
    const site = { ...siteOf(broker()), namespace: newNamespace() };
    await site.admin.namespaces.create(site.namespace);
    return site;
  });
});

describe("4.2.4 with authorization", () => {
  const cluster = forSuite(startLockedCluster);
  testSetUpTopics(async () => {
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
