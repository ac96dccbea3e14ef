import { once } from "node:events";
import { createServer } from "node:http";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { expectQuotaRemedy, expectWithoutPolicies, testApply } from "./apply-cases.ts";
import { applied, newNamespace, SERVICE, send, siteOf, startRelay, useModules } from "./apply-fixture.ts";

const write = useModules();
const cluster = await startCluster({
  settings: { allowAutoTopicCreation: false, allowAutoSubscriptionCreation: false },
});
const site = siteOf(cluster);
afterAll(() => cluster.close());

testApply(() => site, write);

it("names the remedy for a retention below a backlog quota", () => expectQuotaRemedy(site, write, "topics"));

it("never skips a declared policy, and works without one, on a cluster without topic policies", async () => {
  await using plain = await startCluster({ settings: { topicLevelPoliciesEnabled: false } });
  await expectWithoutPolicies(siteOf(plain), write);
});

it("keeps a topic without subscriptions through the check for inactive topics", async () => {
  await using t = await startTestCluster({ clock: "virtual", settings: { brokerDeleteInactiveTopicsEnabled: true } });
  await t.admin.topics.create("unmanaged");
  await t.admin.topics.stats("unmanaged");
  const module = write("public/default", 'export default defineTopic("idle", { schema: stringSchema(), setup: {} });');
  expect(await applied(0, siteOf(t), module)).toContain("deleteWhileInactive: false");
  await t.time.advance(600_000);
  expect(await t.admin.topics.list("public/default")).toEqual(["persistent://public/default/idle"]);
});

it("adds no policy to a topic that has a subscription in the cluster", async () => {
  await site.admin.topics.create("subscribed");
  await site.admin.subscriptions.create("subscribed", "theirs");
  await applied(0, site, write("", 'export default defineTopic("subscribed", { setup: {} });'), "--check");
});

it("completes a run that was interrupted after any step", async () => {
  const whole = await startRelay(cluster.adminUrl);
  await applied(0, whole, write(newNamespace(), SERVICE));
  expect(whole.writes).toHaveLength(11);
  for (let count = 1; count < whole.writes.length; count++) {
    const module = write(newNamespace(), SERVICE);
    const cut = await startRelay(cluster.adminUrl, (_, index) => (index < count ? undefined : 403));
    expect(await applied(1, cut, module)).toContain("the next run completes them");
    expect(await applied(0, site, module)).toContain(`Made ${whole.writes.length - count} change`);
  }
});

it.each([
  ["fails once", 412, "/subscription/"],
  ["is confirmed but lost", 204, "/subscription/"],
  ["is a policy that is confirmed but lost", 204, "/deduplicationEnabled"],
])("plans again after a step that %s", async (_, status, part) => {
  const relay = await startRelay(cluster.adminUrl, (_, index) =>
    relay.writes.findIndex((other) => other.includes(part)) === index ? status : undefined,
  );
  const module = write(newNamespace(), SERVICE);
  await applied(0, relay, module);
  await applied(0, site, module, "--check");
});

it("fails after four passes that leave a difference, and takes no step after a failed one", async () => {
  const relay = await startRelay(cluster.adminUrl, (request) => (request.endsWith("/partitions") ? 500 : undefined));
  const output = await applied(1, relay, write(newNamespace(), SERVICE));
  expect(output).toMatch(/Still to do:\n.*orders\n.*orders: cannot create the topic with 2 partitions/s);
  expect(relay.writes.filter((request) => request.includes("/orders/"))).toHaveLength(4);
});

it("takes no unconfirmed step in a later pass", async () => {
  const namespace = newNamespace();
  const relay = await startRelay(cluster.adminUrl, async (request) => {
    if (!request.includes("/messageTTL")) return undefined;
    await send(site, `${namespace}/t`, "a");
    return 500;
  });
  const module = write(namespace, 'export default defineTopic(NS + "/t", { setup: { policies: { messageTTL: 1 } } });');
  expect(await applied(1, relay, module)).toContain("need a confirmation");
  expect(relay.writes.filter((request) => request.includes("/messageTTL"))).toHaveLength(1);
});

it("writes nothing for --check and --dry-run, and changes only the output for --json", async () => {
  const relay = await startRelay(cluster.adminUrl);
  const namespace = newNamespace();
  await site.admin.namespaces.create(namespace);
  const module = write(namespace, SERVICE);
  const checked = JSON.parse(await applied(1, relay, module, "--check", "--json"));
  await applied(0, relay, module, "--dry-run");
  expect(relay.writes).toEqual([]);
  const step = { topic: `persistent://${namespace}/orders`, action: "create-topic", partitions: 2 };
  expect([checked.status, checked.steps[0], checked.conflicts]).toEqual(["differs", step, []]);
  expect(JSON.parse(await applied(0, site, module, "--json"))).toMatchObject({
    status: "applied",
    steps: checked.steps,
  });
  expect(JSON.parse(await applied(0, site, module, "--json"))).toMatchObject({ status: "up-to-date", steps: [] });
});

it.each([401, 403, 404, 200])("cannot tell the differences if every answer has the status %i", async (status) => {
  const server = createServer((_, response) => response.writeHead(status).end("{}")).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  const other = { flags: ["--admin-url", `http://127.0.0.1:${server.address().port}`] };
  const module = write("public/default", SERVICE);
  for (const flag of ["--check", "--dry-run"])
    expect(await applied(2, other, module, flag)).not.toMatch(/not exist|\n/);
  await applied(1, other, module);
});

it("cannot tell whether a tenant exists if the role may not list its namespaces", async () => {
  const statusOf = (url) => (url === "/admin/v2/namespaces/shop" ? 401 : 404);
  const server = createServer(({ url }, response) => response.writeHead(statusOf(url)).end('{"reason":"no"}'));
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const other = { flags: ["--admin-url", `http://127.0.0.1:${server.address().port}`] };
  expect(await applied(2, other, write("shop/eu", SERVICE), "--dry-run")).not.toContain("create the namespace");
});

it("sets no TTL if the retention that would keep its messages is refused", async () => {
  const namespace = newNamespace();
  await site.admin.namespaces.create(namespace);
  const body = { limitSize: 2 ** 30, policy: "producer_exception" };
  await site.admin.request("POST", `/admin/v2/namespaces/${namespace}/backlogQuota`, { body });
  const policies = "{ messageTTL: 1, retention: { retentionTimeInMinutes: -1, retentionSizeInMB: 500 } }";
  const module = write(namespace, `export default defineTopic(NS + "/t", { setup: { policies: ${policies} } });`);
  expect(await applied(1, site, module)).toContain("must exceed the backlog quota");
  expect(await site.admin.topics.getPolicy(`${namespace}/t`, "messageTTL")).toBeUndefined();
});

it("only warns if topics with different schemas share a dead-letter topic", async () => {
  const namespace = newNamespace();
  const module = (name, schema) =>
    write(
      namespace,
      `export default defineSubscription({
        topic: defineTopic(NS + "/${name}", { schema: ${schema}(), setup: {} }), subscription: "s", type: "Shared",
        deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: NS + "/dead" },
      });`,
    );
  await applied(0, site, module("a", "stringSchema"));
  expect(await applied(0, site, module("b", "int32Schema"))).toMatch(/Warning: .*dead .*\n.*without a schema/);
});

it("accepts options that are functions, collections and instances of classes", async () => {
  const code = `
    class Text { get info() { return stringSchema().info; } encode() {} decode() {} }
    class Listener { pool = { socket: process.stdout, self: this }; becameActive() {} becameInactive() {} }
    export default defineSubscription({
      topic: defineTopic(NS + "/t", { schema: new Text(), setup: {} }), subscription: "s", type: "Failover",
      consumerEventListener: new Listener(), messageListener() {}, messageListenerConcurrency: 2,
      interceptors: [{ beforeConsume: (message) => message }], subscriptionProperties: new Map([["a", "b"]]),
    });`;
  expect(await applied(0, site, write(newNamespace(), code))).toMatch(/STRING schema.*properties {"a":"b"}/s);
});

it.each([
  [
    'export const bad = defineTopic("t", { setup: { policies: { ttl: 1 } } });',
    /^bad in \S+: setup.policies has no option "ttl"/,
  ],
  ['export const bad = defineTopic("t", { setup: { partitions: () => 1 } });', /^bad in \S+: .* not a function/],
  [
    'export const all = { s: defineSubscription({ topic: "t", subscription: "s", schema: z.string() }) };',
    /^all.s in \S+: .*wrap it/,
  ],
  [
    'export const bad = defineSubscription({ topicsPattern: /t.*/, subscription: "s" });',
    /^bad in \S+: cannot set up a topicsPattern/,
  ],
  [
    'export const b = defineTopic(NS + "/orders", { setup: { partitions: 3 } });',
    /^b in \S+: disagrees with orders in /,
  ],
  ["export const nothing = 1;", /\.mjs has no definition/],
  ['defineTopic("t", { partitions: 2 });', /\.mjs fails to load: .*no option "partitions"/],
])("rejects a module before any write: %s", async (code, problem) => {
  const relay = await startRelay(cluster.adminUrl);
  const modules = [write("public/bad", SERVICE), write("public/bad", code)];
  expect(await applied(1, relay, ...modules)).toMatch(problem);
  expect(relay.writes).toEqual([]);
});

it.each([
  [[], "missing required argument"],
  [["orders"], "orders is not a module"],
  [["absent.ts"], "The module absent.ts does not exist"],
])("exits with 2 for a check of %j", async (args, problem) => {
  expect(await applied(2, site, ...args, "--check")).toContain(problem);
});

it("prints control characters of a name as text", async () => {
  const output = await applied(1, site, write("", 'export default defineTopic("a\\x1b[2Jb");'));
  expect([output.includes("\x1b"), output.includes("[2Jb")]).toEqual([false, true]);
});
