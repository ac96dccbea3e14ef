// What `pulsewire apply` does on every cluster that has topic policies. They run on our server and on real brokers.
import { pathToFileURL } from "node:url";
import { PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import { expect, it } from "vitest";
import { spawnCli } from "../../../support/spawn-cli.ts";
import { applied, LIVE, newNamespace, SERVICE, type Site, send, type useModules } from "./apply-fixture.ts";
import { expectLifeCycle } from "./life-cycle.ts";

/** Sends an order with the module `SERVICE`, and fails it until it is a dead letter. Checks both letters. */
export async function expectLetters(options: PulsarClientOptions, module: string): Promise<void> {
  const { orders, billing } = await import(pathToFileURL(module).href);
  await using client = new PulsarClient(options);
  const consumer = await client.subscribe(billing);
  await client.send(orders, { id: 7 });
  await consumer.reconsumeLater(await consumer.receive(), { delayMs: 0 });
  const retried = await consumer.receive();
  await consumer.reconsumeLater(retried, { delayMs: 0 });
  const topic = `${orders.name}-billing-DLQ`;
  const dead = await (await client.subscribe({ topic, subscription: "dead-letters", schema: orders.schema })).receive();
  expect(retried.topic).toBe(`persistent://${orders.name}-billing-RETRY`);
  for (const letter of [retried, dead]) expect([letter.value, letter.schemaVersion?.length]).toEqual([{ id: 7 }, 8]);
}

export function testApply(site: () => Site, write: ReturnType<typeof useModules>): void {
  async function existingNamespace(): Promise<string> {
    const namespace = newNamespace();
    await site().admin.namespaces.create(namespace);
    return namespace;
  }

  it("sets up a service, which stores its letters without automatic schema updates", async () => {
    const { admin, clientOptions } = site();
    const namespace = newNamespace();
    const module = write(namespace, SERVICE);
    await applied(1, site(), module, "--check");
    await applied(0, site(), module, "--dry-run");
    expect(await admin.namespaces.list("public")).not.toContain(namespace);
    await applied(0, site(), module);
    await admin.namespaces.setPolicy(namespace, "isAllowAutoUpdateSchema", false);
    expect(await admin.topics.partitions(`${namespace}/orders`)).toBe(2);
    expect(await admin.topics.getPolicy(`${namespace}/orders`, "deduplicationEnabled")).toBe(true);
    await expectLetters(clientOptions, module);
    expect(await applied(0, site(), module, "--check")).toContain("is up to date: 3 topics");
  });

  it("loses none of four policies on thirty topics", async () => {
    const namespace = newNamespace();
    const policies = {
      retention: { retentionTimeInMinutes: 60, retentionSizeInMB: -1 },
      messageTTL: 600,
      deduplicationEnabled: true,
      compactionThreshold: 1_000_000,
    };
    const topic = `defineTopic(NS + "/t" + i, { setup: { policies: ${JSON.stringify(policies)} } })`;
    await applied(0, site(), write(namespace, `export default Array.from({ length: 30 }, (_, i) => ${topic});`));
    for (let i = 0; i < 30; i++) {
      for (const [policy, value] of Object.entries(policies)) {
        expect(await site().admin.topics.getPolicy(`${namespace}/t${i}`, policy), `${policy} of t${i}`).toEqual(value);
      }
    }
  });

  it("sets policies that turn something off", async () => {
    const policies = `{ messageTTL: 0, deduplicationEnabled: false, compactionThreshold: 0,
      retention: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 } }`;
    const module = write(
      newNamespace(),
      `export default defineTopic(NS + "/t", { setup: { policies: ${policies} } });`,
    );
    await applied(0, site(), module);
    await applied(0, site(), module, "--check");
  });

  it("succeeds in three simultaneous runs", async () => {
    const module = write(newNamespace(), SERVICE);
    const runs = [1, 2, 3].map(() => spawnCli("apply", module, ...site().flags));
    for (const run of runs) expect(await run.exit, run.stderr).toBe(0);
    await applied(0, site(), module, "--check");
  });

  it.each([
    [
      "a shorter retention",
      "{ setup: { policies: { retention: { retentionTimeInMinutes: 1, retentionSizeInMB: -1 } } } }",
      "kept",
    ],
    ["a new subscription", "{}", "added"],
  ])("needs --yes for %s on a topic that stores messages", async (_, options, subscription) => {
    const { admin } = site();
    const namespace = await existingNamespace();
    const topic = `${namespace}/t`;
    await admin.namespaces.setPolicy(namespace, "retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
    await admin.topics.createPartitioned(topic, 2);
    await admin.subscriptions.create(topic, "kept");
    await send(site(), topic, "a");
    const module = write(
      namespace,
      `export const other = defineTopic(NS + "/other", { setup: {} });
      export default defineSubscription({ topic: defineTopic(NS + "/t", ${options}), subscription: "${subscription}" });`,
    );
    const state = async () => [
      (await admin.topics.list(namespace)).filter((name) => !name.includes("/__")).sort(),
      await admin.subscriptions.list(topic),
      await admin.topics.getPolicy(topic, "retention"),
    ];
    const before = await state();
    const output = await applied(1, site(), module);
    expect(output).toMatch(/\/t \(stores \d+ B\)\n {2}! .*Add --yes/s);
    if (subscription === "kept") {
      expect(output).toContain("in effect now: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 }, inherited");
    }
    await applied(0, site(), module, "--dry-run");
    expect(await state()).toEqual(before);
    await applied(0, site(), module, "--yes");
    await applied(0, site(), module, "--check");
  });

  it.each([
    [0, 4, /topics delete .*cannot partition an existing topic/],
    [2, 4, /update-partitioned-topic persistent:\S+\/t --partitions 4/],
    [4, 2, "Set setup.partitions to 4"],
  ])("reports %i partitions in place of %i before any write", async (existing, wanted, remedy) => {
    const { admin } = site();
    const namespace = await existingNamespace();
    const topic = `${namespace}/t`;
    await (existing === 0 ? admin.topics.create(topic) : admin.topics.createPartitioned(topic, existing));
    const first = newNamespace();
    const module = (setup) =>
      write(
        namespace,
        `export default ["${first}/a", NS + "/t"].map((name, i) => defineTopic(name, { setup: { policies: { ${LIVE} }, ...(i && ${setup}) } }));`,
      );
    for (const flag of ["--yes", "--dry-run"]) {
      expect(await applied(1, site(), module(`{ partitions: ${wanted} }`), flag)).toMatch(remedy);
    }
    expect(await admin.namespaces.list("public")).not.toContain(first);
    await applied(0, site(), module("{}"));
    expect(await admin.topics.partitions(topic)).toBe(existing);
  });

  it("registers a new version also with the letter topics, and reports an incompatible one before any write", async () => {
    const { admin } = site();
    const namespace = newNamespace();
    const withFields = (fields) => SERVICE.replace("id: z.number()", fields);
    await applied(0, site(), write(namespace, SERVICE));
    const other = 'export const other = defineTopic(NS + "/other", { setup: {} });';
    const output = await applied(1, site(), write(namespace, other + withFields("id: z.string()")), "--yes");
    expect(output).toMatch(/Conflict: .*orders \(orders in .*\n.*incompatible.*\n +id has the type string/);
    expect(await admin.topics.list(namespace)).not.toContain(`persistent://${namespace}/other`);
    await applied(0, site(), write(namespace, withFields("id: z.number(), note: z.string().optional()")));
    // A service that is rolled back uses its earlier version.
    await applied(0, site(), write(namespace, SERVICE), "--check");
    for (const suffix of ["", "-billing-RETRY", "-billing-DLQ"]) {
      expect(await admin.schemas.list(`${namespace}/orders${suffix}`)).toHaveLength(2);
    }
  });

  it("creates no topic and no schema version for a definition without setup", async () => {
    const { admin } = site();
    const namespace = await existingNamespace();
    const reader = write(
      namespace,
      `const orders = defineTopic(NS + "/orders", { schema: jsonSchema(z.object({ note: z.string().optional() })) });
      export const audit = defineSubscription({
        topic: orders, subscription: "audit", type: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 },
      });`,
    );
    expect(await applied(1, site(), reader)).toMatch(/audit.topic in .*\n.*does not exist.*`setup: {}`/);
    expect((await admin.topics.list(namespace)).filter((name) => !name.includes("/__"))).toEqual([]);
    await applied(0, site(), write(namespace, SERVICE));
    await applied(0, site(), reader);
    const texts = async (name) => (await admin.schemas.list(`${namespace}/${name}`)).map(({ data }) => data);
    expect(await texts("orders")).toHaveLength(1);
    expect(await texts("orders-audit-DLQ")).toEqual(await texts("orders"));
  });

  it("gives two topics two dead-letter topics, and completes a subscription with its properties", async () => {
    const { admin } = site();
    const namespace = await existingNamespace();
    await admin.topics.createPartitioned(`${namespace}/a`, 3);
    await admin.subscriptions.create(`${namespace}/a-partition-1`, "s");
    // Load the partition first. Otherwise Pulsar 2.10 loads it during the deletion, and can then keep it in memory.
    await admin.topics.stats(`${namespace}/a-partition-2`);
    await admin.request("DELETE", `/admin/v2/persistent/${namespace}/a-partition-2`);
    const module = write(
      namespace,
      `export default defineSubscription({
        topics: [defineTopic(NS + "/a"), defineTopic(NS + "/b", { setup: {} })], subscription: "s", type: "Shared",
        subscriptionProperties: { team: "billing" }, deadLetterPolicy: { maxRedeliverCount: 1 },
      });`,
    );
    expect(await applied(0, site(), module, "--owner", "s-team")).toMatch(
      /create 1 missing partition\n.*subscription s on 2 more partitions/,
    );
    for (const name of ["a-partition-0", "a-partition-2", "b"]) {
      const { subscriptions } = await admin.topics.stats(`${namespace}/${name}`);
      expect(subscriptions.s.subscriptionProperties).toEqual({ team: "billing", "pulsewire.owner": "s-team" });
    }
    for (const name of ["a", "b"])
      expect(await admin.subscriptions.list(`${namespace}/${name}-s-DLQ`)).toEqual(["dead-letters"]);
  });

  it("starts a subscription where its consumer would", async () => {
    const { admin } = site();
    const namespace = await existingNamespace();
    const topic = `${namespace}/t`;
    await admin.topics.create(topic);
    await admin.subscriptions.create(topic, "kept");
    await send(site(), topic, "a", "b");
    const code = `export const latest = defineSubscription({ topic: NS + "/t", subscription: "latest", initialPosition: "Latest" });
      export const usual = defineSubscription({ topic: NS + "/t", subscription: "earliest" });`;
    await applied(0, site(), write(namespace, code), "--yes");
    await send(site(), topic, "c");
    const { latest, earliest } = (await admin.topics.stats(topic)).subscriptions;
    expect([latest.msgBacklog, earliest.msgBacklog]).toEqual([1, 3]);
  });

  it("keeps unusual characters of names", async () => {
    const { admin } = site();
    const namespace = newNamespace();
    const [name, subscription] = ["o ä?x=1#$(id)'", "b ö?&'"];
    const code = `export default defineSubscription({
      topic: defineTopic(NS + ${JSON.stringify(`/${name}`)}, { schema: stringSchema(), setup: { partitions: 2, policies: { messageTTL: 500 } } }),
      subscription: ${JSON.stringify(subscription)}, type: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 },
    });`;
    await applied(0, site(), write(namespace, code));
    expect(await admin.topics.list(namespace)).toContain(`persistent://${namespace}/${name}-${subscription}-DLQ`);
    await admin.request("DELETE", subscriptionAdminPath(`persistent://${namespace}/${name}`, subscription));
    const output = await applied(1, site(), write(namespace, code.replace("partitions: 2", "partitions: 3")));
    expect(output).toContain(`update-partitioned-topic 'persistent://${namespace}/o ä?x=1#$(id)'\\''' --partitions 3`);
  });

  it("keeps letters from the expiries of their namespace, or warns", async () => {
    const { admin } = site();
    const namespace = await existingNamespace();
    await admin.namespaces.setPolicy(namespace, "messageTTL", 3600);
    await admin.namespaces.setPolicy(namespace, "subscriptionExpirationTime", 90);
    const module = write(namespace, SERVICE);
    const output = await applied(0, site(), module);
    expect(output).toMatch(/DLQ\n.*messageTTL to 0.*\n +in effect now: 3600, inherited/s);
    const dead = `${namespace}/orders-billing-DLQ`;
    expect(await admin.topics.getPolicy(dead, "messageTTL")).toBe(0);
    const expiry = await ifExists(admin.topics.getPolicy(dead, "subscriptionExpirationTime"));
    const warns = (text) => /Warning: .*DLQ.*\n(Warning.*\n)*.*inherits the subscriptionExpirationTime 90/.test(text);
    expect([warns(output), warns(await applied(0, site(), module, "--check"))]).toEqual([expiry !== 0, expiry !== 0]);
  });

  it("asks before it cuts a global retention", async () => {
    const { admin } = site();
    const topic = `${await existingNamespace()}/t`;
    await admin.topics.create(topic);
    const body = { retentionTimeInMinutes: 525_600, retentionSizeInMB: -1 };
    const path = `/admin/v2/persistent/${topic}/retention`;
    await admin.request("POST", path, { query: { isGlobal: true }, body });
    await expect
      .poll(() => admin.request("GET", path, { query: { isGlobal: true } }), { timeout: 10_000 })
      .toEqual(body);
    await send(site(), topic, "a");
    const setup = "{ policies: { retention: { retentionTimeInMinutes: 60, retentionSizeInMB: -1 } } }";
    const module = write("", `export default defineTopic("${topic}", { setup: ${setup} });`);
    expect(await applied(1, site(), module)).toMatch(/! set retention.*\n.*525600.*, global/);
  });

  it("records the events of a union that a producer has registered, and then checks each event", async () => {
    const namespace = await existingNamespace();
    const withPaid = (fields) =>
      write(
        namespace,
        `export const events = defineTopic(NS + "/events", { setup: {}, schema: jsonSchema(z.discriminatedUnion("type", [
          z.object({ type: z.literal("placed"), id: z.string() }), z.object({ type: z.literal("paid"), ${fields} }),
        ])) });
        export const books = defineSubscription({ topic: events, subscription: "books", deadLetterPolicy: { maxRedeliverCount: 1 } });`,
      );
    const first = withPaid("iban: z.string()");
    const { events } = await import(pathToFileURL(first).href);
    await site().admin.topics.create(events.name);
    const schema = new TextDecoder().decode(events.schema.info.schema);
    await site().admin.schemas.post(events.name, { type: "JSON", schema, properties: {} });
    expect(await applied(0, site(), first)).toContain("records the events");
    await applied(0, site(), first, "--check");
    await applied(0, site(), withPaid("iban: z.string(), note: z.string().optional()"), "--dry-run");
    expect(await applied(1, site(), withPaid("iban: z.string(), id: z.string()"), "--dry-run")).toMatch(/"paid".*id/s);
  });

  it("takes three packages that share two topics through a rename, a removal and a schema change", () =>
    expectLifeCycle(site(), write));

  it("prints the command for a missing tenant", async () => {
    const output = await applied(1, site(), write("nobody/here", SERVICE));
    expect(output.match(/pulsewire admin --.+ tenants create nobody/g)).toHaveLength(1);
    expect(await site().admin.tenants.list()).not.toContain("nobody");
  });
}

/** Sets a backlog quota, and then applies a retention below it. */
export async function expectQuotaRemedy(
  site: Site,
  write: ReturnType<typeof useModules>,
  owner: "namespaces" | "topics",
): Promise<void> {
  const namespace = newNamespace();
  await site.admin.namespaces.create(namespace);
  await site.admin.topics.create(`${namespace}/t`);
  const quota = { limitSize: 10 * 2 ** 30, limitTime: -1, policy: "producer_exception" };
  await site.admin[owner].setBacklogQuota(owner === "topics" ? `${namespace}/t` : namespace, quota);
  const retention = "{ retentionTimeInMinutes: 60, retentionSizeInMB: 1000 }";
  const module = write(
    namespace,
    `export default defineTopic(NS + "/t", { setup: { policies: { retention: ${retention} } } });`,
  );
  expect(await applied(1, site, module)).toMatch(/cannot set retention .* use -1 for no limit/);
}

/** For a cluster without policies for single topics. */
export async function expectWithoutPolicies(site: Site, write: ReturnType<typeof useModules>): Promise<void> {
  const namespace = newNamespace();
  expect(await applied(1, site, write(namespace, SERVICE))).toContain("Set topicLevelPoliciesEnabled");
  expect(await site.admin.namespaces.list("public")).not.toContain(namespace);
  const idle = `export const idle = defineTopic(NS + "/idle", { setup: { policies: { ${LIVE} } } });`;
  const module = write(namespace, idle + SERVICE.replace("deduplicationEnabled: true", ""));
  expect(await applied(0, site, module)).toMatch(/Warning: .*idle .*\n.*brokers can delete this topic/);
  await expectLetters(site.clientOptions, module);
  await applied(0, site, module, "--check");
}
