// Runs `pulsewire apply` on real brokers, one at a time. Only they lose policies, fence simultaneous steps, and delete
// inactive topics by default.

import { pathToFileURL } from "node:url";
import { FinalError, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import {
  expectLetters,
  expectQuotaRemedy,
  expectWithoutPolicies,
  testApply,
} from "../../commands/tools/apply/apply-cases.ts";
import {
  applied,
  LIVE,
  newNamespace,
  SERVICE,
  type Site,
  siteOf,
  useModules,
} from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { NO_TRANSACTIONS } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { sleep, until } from "../client/kit.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();

const LOCKED = ["allowAutoTopicCreation=false", "allowAutoSubscriptionCreation=false"];
/** Long enough that no topic of the other cases is deleted between two of their requests. */
const INACTIVE_SECONDS = 20;

describe.each(["2.10.2", "3.0.7", "4.2.4", "5.0.1"] as const)("%s", (version) => {
  const settings = [...LOCKED, `brokerDeleteInactiveTopicsFrequencySeconds=${INACTIVE_SECONDS}`];
  const broker = forSuite(() => startVersion({ version, settings }));
  const site = (): Site => siteOf(broker());

  testApply(site, write);

  it("names the remedy for a retention below a backlog quota", () => expectQuotaRemedy(site(), write, "namespaces"));

  it("keeps topics without subscriptions through the check for inactive topics", async () => {
    const { admin } = site();
    const namespace = newNamespace();
    const topic = (name, setup) => `defineTopic(NS + "/${name}", { schema: stringSchema(), setup: ${setup} })`;
    const module = write(
      namespace,
      `export default [${topic("a", `{ policies: { ${LIVE} } }`)}, ${topic("b", `{ partitions: 2, policies: { ${LIVE}, messageTTL: 5 } }`)}];`,
    );
    await applied(0, site(), module);
    const unmanaged = `persistent://${namespace}/unmanaged`;
    await admin.topics.create(unmanaged);
    await until(
      "the deletion",
      6000 * INACTIVE_SECONDS,
      async () => !(await admin.topics.list(namespace)).includes(unmanaged),
    );
    await sleep(1000);
    await applied(0, site(), module, "--check");
  });
});

describe.each(["topicLevelPoliciesEnabled", "systemTopicEnabled"])("2.10.2 without %s", (setting) => {
  const settings = [...LOCKED, NO_TRANSACTIONS, "topicLevelPoliciesEnabled=true", `${setting}=false`];
  const broker = forSuite(() => startVersion({ version: "2.10.2", settings }));
  it("never skips a declared policy, and works without one", () => expectWithoutPolicies(siteOf(broker()), write));
});

describe("locked-down 4.2.4", () => {
  const cluster = forSuite(startLockedCluster);
  const as = async (role: string): Promise<Omit<Site, "admin">> => {
    const { adminUrl, serviceUrl, caFile } = cluster();
    const token = await cluster().issueToken(role);
    return {
      flags: ["--admin-url", adminUrl, "--tls-trust-cert-path", caFile, "--token-file", token],
      clientOptions: { serviceUrl, tls: { caFile }, authentication: tokenFileAuthentication(token) },
    };
  };

  it("a tenant's administrator sets up a service, and other roles cannot check it", async () => {
    const { admin } = cluster();
    await admin.tenants.create("shop", { adminRoles: ["deployer"], allowedClusters: ["standalone"] });
    const namespace = newNamespace("shop");
    const module = write(namespace, SERVICE);
    const deployer = await as("deployer");
    await applied(1, deployer, module, "--check");
    await applied(2, await as("stranger"), module, "--check");
    await applied(0, deployer, module);
    await admin.namespaces.setPolicy(namespace, "isAllowAutoUpdateSchema", false);
    await admin.namespaces.grant(namespace, "service", ["produce", "consume"]);
    await admin.topics.grant(`${namespace}/orders`, "reader", ["consume"]);
    await expectLetters((await as("service")).clientOptions, module);
    await applied(0, deployer, module, "--check");
    for (const role of ["service", "reader", "stranger"]) {
      const output = await applied(2, await as(role), module, "--check");
      expect(output).toMatch(/lacks a permission.*administers the tenant/);
    }
    // With a grant on one topic, the broker hides whether another one exists.
    await applied(2, await as("reader"), write(namespace, 'export default defineTopic(NS + "/absent");'), "--dry-run");
    expect(await applied(1, deployer, write("absent/eu", SERVICE))).toMatch(
      /pulsewire admin --.+ tenants create absent/,
    );
  });

  it("returns a dead letter to its subscription, with only what apply has created", async () => {
    const { admin } = cluster();
    await admin.tenants.create("mail", { adminRoles: ["deployer"], allowedClusters: ["standalone"] });
    const namespace = newNamespace("mail");
    const module = write(namespace, SERVICE.replace("retryEnable: true,", ""));
    await applied(0, await as("deployer"), module);
    await admin.namespaces.grant(namespace, "service", ["produce", "consume"]);
    const { flags, clientOptions } = await as("service");
    const { orders, billing } = await import(pathToFileURL(module).href);
    await using client = new PulsarClient(clientOptions);
    const seen = [];
    const consumer = await client.subscribe(billing);
    void consumer.run(({ value }) => {
      if (seen.push(value.id) === 1) throw new FinalError("no");
    });
    await client.send(orders, { id: 7 });
    const letters = async () => (await admin.topics.stats(`${orders.name}-billing-DLQ`)).msgInCounter;
    await expect.poll(letters, { timeout: 20_000 }).toBe(1);
    const returned = await runCli("dead-letters", orders.name, "billing", "--redrive", "--yes", ...flags);
    expect(returned).toEqual([0, expect.stringContaining("Sent back 1 of 1")]);
    await expect.poll(() => seen, { timeout: 20_000 }).toEqual([7, 7]);
    expect((await admin.topics.partitionedStats(orders.name)).msgInCounter).toBe(1);
  });
});
