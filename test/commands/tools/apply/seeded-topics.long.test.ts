// The option `topics` and `dev --topics` create what `apply` would.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import {
  defineSubscription,
  defineTopic,
  jsonSchema,
  keyValueSchema,
  PulsarClient,
  stringSchema,
} from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { explore, startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { project, startDev } from "../../server/dev-process.ts";
import { applied, LIVE, SERVICE, siteOf, useModules } from "./apply-fixture.ts";

const moduleWith = useModules();
const NS = "shop/eu";
const MORE = `
export const idle = defineTopic(NS + "/idle", { setup: { policies: { ${LIVE}, messageTTL: 60 } } });
export const foreign = defineTopic("other/team/events", { schema: int32Schema() });
export const audit = defineSubscription({
  topics: [orders, foreign], subscription: "audit", initialPosition: "Latest", subscriptionProperties: { team: "a" },
});`;
const backlogs = async (admin, topic) => {
  const { subscriptions } = await admin.topics.partitionedStats(topic);
  return Object.fromEntries(Object.entries(subscriptions).map(([name, { msgBacklog }]) => [name, msgBacklog]));
};

describe("the option topics", () => {
  const orders = defineTopic("orders", { schema: jsonSchema(z.object({ id: z.number() })), setup: { partitions: 2 } });
  const billing = defineSubscription({ topic: orders, subscription: "billing" });

  it("leaves nothing for apply to do, and also creates the topics without setup", async () => {
    const path = moduleWith(NS, SERVICE + MORE);
    await using t = await startTestCluster({ topics: await import(pathToFileURL(path).href) });
    await applied(0, siteOf(t), "--check", path);
    const { subscriptions } = await t.admin.topics.stats("other/team/events");
    expect(subscriptions.audit.subscriptionProperties).toEqual({ team: "a" });
    // A reader's schema could lock the topic's producers out.
    await expect(t.admin.schemas.get("other/team/events")).rejects.toMatchObject({ status: 404 });
  });

  it.each([
    { clock: "virtual", network: "memory" },
    { brokers: 3 },
    { pulsarVersion: "2.10" },
    { settings: { allowAutoTopicCreation: false, isAllowAutoUpdateSchemaEnabled: false } },
    { settings: { topicLevelPoliciesEnabled: false } },
  ])("takes a list, with %o", async (options) => {
    const pairs = defineTopic("pairs", { schema: keyValueSchema(stringSchema(), orders.schema), setup: {} });
    await using t = await startTestCluster({ ...options, topics: [billing, pairs] });
    await t.client.send(pairs, { key: "a", value: { id: 1 } });
    await t.client.send(orders, { id: 1 });
    expect(await t.admin.topics.partitions("orders")).toBe(2);
    expect((await (await t.client.subscribe(billing)).receive()).value).toEqual({ id: 1 });
  });

  it("sets up each run of explore", async () => {
    const test = async (t) => {
      const seen = new Set();
      void (await t.client.subscribe(billing)).run(({ value }) => void seen.add(value.id));
      await t.client.send(orders, { id: 1 });
      await t.settle();
      expect([await t.admin.topics.partitions("orders"), ...seen]).toEqual([2, 1]);
    };
    expect((await explore(test, { runs: 6, timeoutMs: 30_000, cluster: { topics: [billing] } })).runs).toBeGreaterThan(
      2,
    );
  });

  it("returns with a snapshot, and keeps the messages of one", async () => {
    await using t = await startTestCluster({ topics: [billing] });
    await t.client.send(orders, { id: 1 });
    const snapshot = await t.cluster.snapshot();
    await t.cluster.restore();
    expect(await t.admin.topics.listPartitioned("public/default")).toEqual([]);
    await using copy = await startTestCluster({ from: snapshot, topics: [billing] });
    expect(await backlogs(copy.admin, "orders")).toEqual({ billing: 1 });
  });

  it.each([
    [null, "the option topics must be an imported module or a list of definitions"],
    ["src/topics.ts", "the option topics must be an imported module or a list of definitions"],
    [[orders, "orders"], "item 1 in the option topics"],
    [[orders, { ...billing, type: "Shared" }], "item 1 in the option topics"],
    [{ bad: defineTopic("t", { setup: { partitons: 2 } }) }, /^bad in the option topics: .*partitons/],
  ])("rejects %o", async (topics, text) => {
    await expect(startTestCluster({ topics })).rejects.toThrow(text);
    await expect(startTestCluster({ topics })).rejects.toBeInstanceOf(TypeError);
  });
});

describe("dev --topics", () => {
  async function start(folder, ...flags) {
    const dev = startDev(folder, ...flags);
    const { adminUrl, serviceUrl } = await dev.urls();
    return { dev, adminUrl, site: siteOf({ adminUrl, serviceUrl }), admin: new PulsarAdmin({ serviceUrl: adminUrl }) };
  }
  const noticeIn = ({ output }) => output.split("\n").slice(5, -1);

  it("forms one seed with --seed, whose messages keep the partitions", async () => {
    const folder = project();
    const messages = [1, 2, 3].map((id) => ({ key: `${id}`, value: { id } }));
    const seed = [
      { tenant: "shop", adminRoles: ["ops"] },
      { topic: `${NS}/orders`, messages },
    ];
    writeFileSync(join(folder, "seed.json"), JSON.stringify(seed));
    const path = moduleWith(NS, SERVICE + MORE);
    for (const _ of ["first start", "second start"]) {
      const { dev, admin, site } = await start(folder, "--seed", "seed.json", `--topics=${path}`);
      expect(await backlogs(admin, `${NS}/orders`)).toEqual({ billing: 3, audit: 0 });
      expect((await admin.tenants.get("shop")).adminRoles).toEqual(["ops"]);
      await applied(0, site, "--check", path);
      expect(noticeIn(await dev.end())).toEqual([]);
    }
  });

  it("prints the commands that start a topic afresh with its setup", async () => {
    const { dev, admin, site } = await start(project(), "--topics", moduleWith(NS, SERVICE));
    await using client = new PulsarClient(site.clientOptions);
    await expect(client.createProducer({ topic: `${NS}/orders`, schema: stringSchema() })).rejects.toThrow(
      "Incompatible",
    );
    const commands = (await dev.printed(/afresh.*\n((.*npx .*\n)+) +To delete all/)).match(/(?<=pulsewire ).*/g);
    expect(commands.map((command) => command.split(" ")[0])).toEqual(["topics", "topics", "topics", "apply"]);
    for (const command of commands) expect((await runCli(...command.split(" ")))[0], command).toBe(0);
    expect(await admin.topics.partitions(`${NS}/orders`)).toBe(2);
  });

  it("gives the module its URLs, uses the setup of another package, and names that file for apply", async () => {
    const folder = project();
    const theirs = (ttl) =>
      moduleWith(
        NS,
        `export const a = defineTopic("a", { setup: { partitions: 3, policies: { messageTTL: ${ttl} } } });`,
        "lib/topics.mjs",
      );
    const own = moduleWith(
      NS,
      `export { a } from "../lib/topics.mjs";
      if (process.env.PULSEWIRE_URL.endsWith(":0")) throw new Error("no client accepts this URL");
      export const b = defineTopic("port-" + new URL(process.env.PULSEWIRE_ADMIN_URL).port);`,
      "app/topics.mjs",
    );
    theirs(60);
    const first = await start(folder, "--topics", own);
    expect(await first.admin.topics.partitions("a")).toBe(3);
    expect(await first.admin.topics.list("public/default")).toContain(
      `persistent://public/default/port-${new URL(first.adminUrl).port}`,
    );
    await first.dev.end();
    theirs(90);
    const { dev } = await start(folder, "--topics", own);
    expect(await dev.printed(/pulsewire (apply .*)\n/)).toMatch(/app\/topics.mjs \S*lib\/topics.mjs --admin-url/);
  });

  it("asks for the flag before each module", async () => {
    const { output } = await startDev(project(), "--topics", "a.ts", "b.ts", "--", "node").ended;
    expect(output).toBe("Repeat --topics for each module: --topics b.ts\n");
  });

  it("runs despite a stored topic that differs, and names the way out", async () => {
    const folder = project();
    const topicsWith = (setup, fields = "", more = "") =>
      moduleWith(
        NS,
        `export const orders = defineTopic("orders", { schema: jsonSchema(z.object({ id: z.number(), ${fields} })), setup: ${setup} });
         export const billing = defineSubscription({ topic: orders, subscription: "billing" }); ${more}`,
      );
    await (await start(folder, "--topics", topicsWith("{ partitions: 2 }"))).dev.end();

    const added = 'export const audit = defineSubscription({ topic: orders, subscription: "audit" });';
    const compatible = await start(folder, "--topics", topicsWith("{}", "note: z.string().optional()", added));
    expect(noticeIn(await compatible.dev.end())).toEqual([]);

    const changed = await start(folder, "--topics", topicsWith("{ policies: { messageTTL: 60 } }"));
    const command = await changed.dev.printed(/pulsewire (apply .*)\n/);
    expect(command).toContain(`--admin-url ${changed.adminUrl}`);
    expect((await runCli(...command.split(" ")))[0]).toBe(0);
    expect(await changed.admin.topics.getPolicy("orders", "messageTTL")).toBe(60);
    expect(noticeIn(await changed.dev.end()).join("\n")).toMatch(/^(?!.*--reset).*orders: .*messageTTL to 60/s);

    const grown = topicsWith("{ partitions: 4 }");
    const conflicting = await start(folder, "--topics", grown);
    await conflicting.dev.printed(
      /orders: The topic has 2 partitions, and its setup has 4\.\n.*pulsewire apply .*\n.*--reset/,
    );
    await conflicting.dev.end();
    const reset = await start(folder, "--reset", "--topics", grown);
    expect(await reset.admin.topics.partitions("orders")).toBe(4);
    await reset.dev.end();

    const broken = await startDev(folder, "--reset", "--topics", topicsWith("{ partitons: 4 }")).ended;
    expect(broken).toEqual({ code: 1, output: expect.stringMatching(/^orders in .*partitons.*\n$/) });
    expect(await (await start(folder)).admin.topics.partitions("orders")).toBe(4);
  }, 240_000);
});
