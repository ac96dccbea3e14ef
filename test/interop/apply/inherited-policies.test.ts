// On real brokers, a queue that `apply` has set up keeps its jobs under policies that empty and delete other topics.

import { pathToFileURL } from "node:url";
import { PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { applied, newNamespace, siteOf, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { forSuite } from "../../support/suite-options.ts";
import { until } from "../client/kit.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();
const CAUGHT_UP = "delete_when_subscriptions_caught_up";
const CHECKS = ["messageExpiryCheckIntervalInMinutes=1", "brokerDeleteInactiveTopicsFrequencySeconds=20"];
const service = (policies = "{}") => `
export const jobs = defineQueue(NS + "/jobs", { schema: stringSchema() });
export const orders = defineTopic(NS + "/orders", { setup: { partitions: 2, policies: ${policies} } });
export const billing = defineSubscription({ topic: orders, subscription: "billing" });`;

/** Expects a namespace whose topics inherit a TTL of 5 s, an expiry of 90 minutes, and the deletion once they catch up. */
async function expectKept(site, namespace, hasExpiry): Promise<string> {
  const { admin } = site;
  const module = write(namespace, service());
  const output = await applied(0, site, module);
  expect(output).toMatch(/\/jobs\n( .*\n)*.*set messageTTL to 0/);
  expect(output).toMatch(/Warning: \S+orders .*\n(Warning.*\n)*.*inherits the subscriptionExpirationTime 90/);
  if (hasExpiry) expect(await admin.topics.getPolicy(`${namespace}/jobs`, "subscriptionExpirationTime")).toBe(0);
  else expect(output).toMatch(/Warning: \S+jobs .*\n(Warning.*\n)*.*inherits the subscriptionExpirationTime 90/);

  const { jobs } = await import(pathToFileURL(module).href);
  const [emptied, idle] = ["emptied", "idle"].map((name) => `persistent://${namespace}/${name}`);
  for (const topic of [emptied, idle]) {
    await admin.topics.create(topic);
    await admin.subscriptions.create(topic, "s");
  }
  {
    await using client = new PulsarClient(site.clientOptions);
    for (const deliverAfterMs of [0, 0, 600_000]) await client.send(jobs, "job", { deliverAfterMs });
    await client.send(emptied, "message");
  }
  const topics = () => admin.topics.list(namespace);
  const owned = async () => (await topics()).filter((name) => /\/(jobs|orders)/.test(name)).sort();
  const before = await owned();
  // The broker can delete this topic only after its message has expired.
  await until("the deletions", 200_000, async () => !(await topics()).some((name) => [emptied, idle].includes(name)));
  expect(await owned()).toEqual(before);
  const backlogOf = async (topic) => (await admin.topics.stats(topic)).subscriptions.workers.msgBacklog;
  expect([await backlogOf(jobs.name), await backlogOf(`${jobs.name}-workers-DELAYED`)]).toEqual([2, 1]);
  await applied(0, site, module, "--check");

  const accepted = await applied(0, site, write(namespace, service("{ subscriptionExpirationTime: 90 }")));
  expect(accepted).not.toMatch(/Warning: \S+orders /);
  await applied(hasExpiry ? 0 : 1, site, write(namespace, service("{ subscriptionExpirationTime: 0 }")));
  return output;
}

describe.each([
  ["2.10.2", false],
  ["3.0.7", false],
  ["4.2.4", true],
] as const)("%s, proxied: %s", (version, isProxied) => {
  const settings = [...CHECKS, "topicLevelPoliciesEnabled=true", "systemTopicEnabled=true"];
  const broker = forSuite(() => startVersion({ version, isProxied, settings }));

  it("keeps jobs and idle topics from the policies of their namespace", async () => {
    const site = siteOf(broker());
    const { namespaces } = site.admin;
    const namespace = newNamespace();
    await namespaces.create(namespace);
    await namespaces.setPolicy(namespace, "messageTTL", 5);
    await namespaces.setPolicy(namespace, "subscriptionExpirationTime", 90);
    await namespaces.setPolicy(namespace, "inactiveTopicPolicies", {
      inactiveTopicDeleteMode: CAUGHT_UP,
      maxInactiveDurationSeconds: 20,
      deleteWhileInactive: true,
    });
    await expectKept(site, namespace, version === "4.2.4");
  });
});

describe("4.2.4 with authorization", () => {
  const cluster = forSuite(() =>
    startLockedCluster({
      settings: [
        ...CHECKS,
        "ttlDurationDefaultInSeconds=5",
        "subscriptionExpirationTimeMinutes=90",
        "brokerDeleteInactiveTopicsEnabled=true",
        `brokerDeleteInactiveTopicsMode=${CAUGHT_UP}`,
      ],
    }),
  );

  it("keeps them from the settings of the brokers, which a tenant's administrator cannot read", async () => {
    const { admin, adminUrl, serviceUrl, caFile, issueToken } = cluster();
    await admin.tenants.create("shop", { adminRoles: ["deployer"], allowedClusters: ["standalone"] });
    const token = await issueToken("deployer");
    const site = {
      admin,
      flags: ["--admin-url", adminUrl, "--tls-trust-cert-path", caFile, "--token-file", token],
      clientOptions: { serviceUrl, tls: { caFile }, authentication: tokenFileAuthentication(token) },
    };
    expect(await expectKept(site, newNamespace("shop"), true)).toMatch(/also needs these steps:.*messageTTL to 0/s);
  });
});
