import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineQueue, defineSubscription, defineTopic, int32Schema, jsonSchema, stringSchema } from "@pulsewire/client";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { RunningCluster } from "../cluster/running-cluster.ts";
import { platformRuntime } from "./platform.ts";
import { startTestCluster } from "./start-test-cluster.ts";
import { startTestClusterOn, type TestCluster, type TestClusterOptions, topicsIn } from "./test-cluster.ts";

const MINUTE_MS = 60_000;
const VIRTUAL = { network: "memory", clock: "virtual" } as const;
const retention = { retentionTimeInMinutes: 60, retentionSizeInMB: 10 };
const orders = defineTopic("shop/eu/orders", {
  schema: stringSchema(),
  setup: { partitions: 2, policies: { retention } },
});
const billing = defineSubscription({ topic: orders, subscription: "billing", subscriptionProperties: { team: "a" } });
const mails = defineQueue("mails", { schema: stringSchema() });
const foreign = defineTopic("foreign");
const audit = defineSubscription({ topic: defineTopic("logs"), subscription: "audit" });
const ALL = [billing, mails, foreign, audit];

/** Starts a cluster that creates the topics itself. */
async function startUnprepared({ topics, ...options }: TestClusterOptions): Promise<TestCluster> {
  const t = await startTestCluster(options);
  await (t.cluster as RunningCluster).seedAll([], { skipExisting: true }, await topicsIn(topics as object));
  return t;
}

/** Describes the stored content, without the times and the ledgers. */
async function contentOf(t: TestCluster): Promise<Record<string, string>> {
  const { tree } = (await t.snapshot()).content.metadata;
  const kept = [...tree.entries()].filter(([key]) => !key.startsWith("/ledgers/0"));
  return Object.fromEntries(
    kept.map(([key, { value }]) => {
      const text = new TextDecoder().decode(value);
      return [key, text.replace(/"ledgers":\[.*\]|"(\w*[lL]edgerId|entryId|\w+Ms|timestamp)":-?\d+/g, "")];
    }),
  );
}

const loadedIn = (t: TestCluster): string[] =>
  (t.cluster as RunningCluster).admin.loadedTopics().map(({ name }) => name.localName);

describe("the option topics", () => {
  it.each<TestClusterOptions>([
    {},
    { brokers: 3, bookies: 4, zones: 2, clusterName: "east" },
    { bookies: 1 },
    { pulsarVersion: "3.2" },
    { pulsarVersion: "5.0", settings: { ttlDurationDefaultInSeconds: 5 } },
    { settings: { subscriptionExpirationTimeMinutes: 7, brokerDeleteInactiveTopicsEnabled: true } },
  ])("gives a cluster the content and the future of one that creates the topics itself, with %j", async (given) => {
    const options = { ...given, ...VIRTUAL, topics: ALL };
    await using expected = await startUnprepared(options);
    await using t = await startTestCluster(options);
    expect(await contentOf(t)).toEqual(await contentOf(expected));
    for (const minutes of [3, 4, 10]) {
      for (const one of [t, expected]) await one.time.advance(minutes * MINUTE_MS);
      expect(Object.keys(await contentOf(t)).sort()).toEqual(Object.keys(await contentOf(expected)).sort());
    }
    expect(await t.pitfalls()).toEqual([]);
  });

  it.each(["none", "3.2"] as const)(
    "applies a later policy to an unused topic in version %s",
    async (pulsarVersion) => {
      await using t = await startTestCluster({ ...VIRTUAL, pulsarVersion, topics: [audit] });
      await t.admin.namespaces.setPolicy("public/default", "subscriptionExpirationTime", 1);
      await t.time.advance(10 * MINUTE_MS);
      expect(Object.keys(await contentOf(t))).not.toContain("/managed-ledgers/public/default/persistent/logs/audit");
    },
  );

  it("loads only the topics that a test uses, and logs nothing", async () => {
    const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
    await using t = await startTestCluster({ topics: ALL, logger });
    expect(loadedIn(t)).toEqual([]);
    expect(await t.messages("foreign")).toEqual([]);
    expect(loadedIn(t)).toEqual(["foreign"]);
    for (const level of Object.values(logger)) expect(level).not.toHaveBeenCalled();
  });

  it("gives the first test, concurrent ones and later ones the same ids, and nothing of each other", async () => {
    const topic = defineTopic("in-order", { schema: stringSchema(), setup: {} });
    const test = async (): Promise<unknown> => {
      await using t = await startTestCluster({ topics: [topic, mails] });
      const id = String(await t.client.send(topic, "a"));
      const seen = [id, await contentOf(t), (await t.messages(topic)).map(({ value }) => value)];
      await t.admin.topics.delete("mails", { force: true });
      return seen;
    };
    const [first, ...others] = [...(await Promise.all([test(), test(), test()])), await test()];
    expect(others).toEqual([first, first, first]);
  });

  it.each([-30, 400])("dates everything from the start of the test, also %i days from the first", async (days) => {
    // The topic of the policies then has many ledgers, so one value has many times.
    const settings = { managedLedgerMaxEntriesPerLedger: 1, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
    await (await startTestCluster({ ...VIRTUAL, settings, topics: ALL })).close();
    const platform = platformRuntime();
    const nowMs = platform.clock.now() + days * 24 * 60 * MINUTE_MS;
    const clock = { ...platform.clock, now: () => nowMs };
    await using t = await startTestClusterOn({ ...platform, clock }, { network: "memory", settings, topics: ALL });
    const times = [...(await t.cluster.snapshot()).content.metadata.tree.entries()].flatMap(([, { value, stat }]) => [
      stat.createdMs,
      stat.modifiedMs,
      ...(new TextDecoder().decode(value).match(/\b\d{13}\b/g) ?? []).map(Number),
    ]);
    expect(new Set(times)).toEqual(new Set([nowMs]));
  });

  it("follows each change of a definition, an option and the environment", async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const queue = defineQueue("changing", { schema: stringSchema() });
    const variants: TestClusterOptions[] = [
      { topics: [queue] },
      { topics: [defineQueue("changing", { schema: int32Schema() })] },
      { topics: [defineTopic("changing", { setup: { partitions: 2 } })] },
      { topics: [defineTopic("changing", { setup: { partitions: 3 } })] },
      { topics: [defineQueue("changing", { schema: stringSchema(), setup: { policies: { retention } } })] },
      { topics: [queue], clusterName: "west" },
      { topics: [queue], settings: { ttlDurationDefaultInSeconds: 9 } },
    ];
    const seen = new Set<string>();
    const compare = async (options: TestClusterOptions): Promise<void> => {
      await using expected = await startUnprepared(options);
      await using t = await startTestCluster(options);
      const content = await contentOf(t);
      expect(content).toEqual(await contentOf(expected));
      seen.add(JSON.stringify(content));
    };
    for (const options of variants) await compare(options);
    vi.stubEnv("PULSEWIRE_PULSAR_VERSION", "5.0");
    await compare({ topics: [queue] });
    expect(seen.size).toBe(variants.length + 1);
  });

  it("keeps apart schemas that differ only in one letter", async () => {
    for (const name of ["to", "cc"]) {
      const definition = { type: "record", name: "Mail", fields: [{ name, type: "string" }] };
      await using t = await startTestCluster({
        topics: [defineQueue("alike", { schema: jsonSchema({ definition }) })],
      });
      expect(JSON.stringify(await t.admin.schemas.list("alike"))).toContain(`\\"${name}\\"`);
    }
  });

  it("rejects each start whose topics cannot be created", async () => {
    const options = { topics: [billing], pulsarVersion: "2.10" } as const;
    const { message } = await startUnprepared(options).catch((error) => error);
    for (const _ of [1, 2]) await expect(startTestCluster(options)).rejects.toThrow(message);
    await expect(startTestCluster({ topics: [mails], bookies: 0 })).rejects.toThrow("bookies must be an integer");
  });

  it("keeps the authenticator of each test", async () => {
    const authenticator = { methods: ["token"], authenticate: vi.fn(() => Promise.reject(new Error("unknown"))) };
    await using open = await startTestCluster({ topics: [mails] });
    await using closed = await startTestCluster({ topics: [mails], authenticator });
    expect(await open.admin.subscriptions.list("mails")).toEqual(["workers"]);
    await expect(closed.admin.subscriptions.list("mails")).rejects.toMatchObject({ status: 401 });
  });

  it("adds the topics to a snapshot and to a data directory", async () => {
    const dataDir = await mkdtemp(join(tmpdir(), "pulsewire-topics-"));
    onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
    await using source = await startTestCluster({ topics: [mails] });
    await source.client.send(mails, "kept");
    await using copy = await startTestCluster({ topics: [mails, audit], from: await source.snapshot() });
    expect((await copy.messages(mails)).map(({ value }) => value)).toEqual(["kept"]);
    expect(await copy.admin.subscriptions.list("logs")).toEqual(["audit"]);
    await (await startTestCluster({ topics: [mails], dataDir })).close();
    await using again = await startTestCluster({ dataDir });
    expect(await again.admin.subscriptions.list("mails")).toEqual(["workers"]);
  });
});
