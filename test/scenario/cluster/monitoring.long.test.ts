import { PulsarClient } from "@pulsewire/client";
import { startTestCluster, type TestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { EntryPool, LedgerMetadataStore } from "../../../packages/server/src/bookkeeper/index.ts";
import type { RunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import type { MovableClock } from "../../../packages/server/src/control/movable-clock.ts";
import { loggerOf } from "../../../packages/server/src/log/levels.ts";
import { startClusters } from "../../../packages/server/src/regions/start-clusters.ts";

async function start(
  options: TestClusterOptions = {},
): Promise<{ test: TestCluster; cluster: RunningCluster; lines: string[] }> {
  const lines: string[] = [];
  const logger = loggerOf((_, text) => lines.push(text));
  const test = await startTestCluster({ clock: "virtual", network: "memory", logger, ...options });
  onTestFinished(() => test.close());
  return { test, cluster: test.cluster as RunningCluster, lines };
}

async function get(test: TestCluster, path = "/admin/v2/brokers/health"): Promise<string> {
  return (await test.runtime.network.fetch(new Request(`${test.cluster.adminUrl}${path}`))).text();
}

async function metric(test: TestCluster, name: string): Promise<number[]> {
  const lines = (await get(test, "/metrics/")).split("\n");
  return lines.filter((line) => line.startsWith(`${name}{`)).map((line) => Number(line.split(" ").at(-1)));
}

function expectOnce(lines: readonly string[], subject: string): void {
  const found = lines.filter((line) => line.includes(subject));
  expect(
    found.map((line) => line.startsWith("Ended after")),
    lines.join("\n"),
  ).toEqual([false, true]);
}

describe("the log", () => {
  it("is empty for a healthy cluster, new nodes, a reset and a stop", async () => {
    const { test, cluster, lines } = await start({ brokers: 2 });
    await test.createClient().send("orders", "a");
    await cluster.addBookie();
    await cluster.addBroker();
    await get(test);
    await test.time.advance(86_400_000);
    await cluster.restore();
    await test.time.advance(120_000);
    await test.close();
    expect(lines).toEqual([]);
  });

  it("is empty when regions stop", async () => {
    const lines: string[] = [];
    const logger = loggerOf((_, text) => lines.push(text));
    await using clusters = await startClusters({
      regions: ["a", "b"],
      replicatedNamespaces: ["public/default"],
      logger,
    });
    {
      await using a = new PulsarClient({ serviceUrl: clusters.cluster("a").serviceUrl });
      await using b = new PulsarClient({ serviceUrl: clusters.cluster("b").serviceUrl });
      const consumer = await b.subscribe({ topic: "orders", subscription: "billing" });
      await a.send("orders", "a");
      await consumer.receive();
    }
    await clusters.close();
    expect(lines).toEqual([]);
  });

  it("shows a lost zone, its bookies and their recovery", async () => {
    const { test, cluster, lines } = await start({ bookies: 6, zones: 3 });
    await test.createClient().subscribe({ topic: "orders", subscription: "billing" });
    await test.createClient().send("orders", "a");
    for (const i of [0, 3]) cluster.faults.bookie(i).kill();
    await test.time.advance(300_000);
    for (const i of [0, 3]) await cluster.faults.bookie(i).restart();
    await test.time.advance(20_000);
    for (const subject of ["/zone-0 is lost", "3181 is lost", "3184 is lost", "under-replicated"])
      expectOnce(lines, subject);
  });

  it("shows that one idle broker cannot reach the metadata store", async () => {
    const { test, cluster, lines } = await start({ brokers: 2 });
    const cut = cluster.faults.partition("broker-1", "metadata");
    await test.time.advance(21_000);
    cut[Symbol.dispose]();
    await test.time.advance(11_000);
    expectOnce(lines, "The metadata store is unavailable");
  });

  it.each(["producer_exception", "consumer_backlog_eviction"])("shows an exceeded quota with %s", async (policy) => {
    const settings = { backlogQuotaDefaultLimitBytes: 1000, backlogQuotaDefaultRetentionPolicy: policy };
    const { test, lines } = await start({ settings } as TestClusterOptions);
    const client = test.createClient();
    const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
    await client.send("orders", "a".repeat(5000));
    await test.time.advance(100_000);
    await consumer.unsubscribe();
    await test.time.advance(200_000);
    expectOnce(lines, "exceeds its backlog quota");
  });

  it("shows background errors, and still calls onError", async () => {
    const onError = vi.fn();
    const { test, cluster, lines } = await start({ onError });
    await test.createClient().send("orders", "a");
    await cluster.faults.bookie(0).restart({ wipe: true });
    expect(lines).toContain(onError.mock.calls[0]?.[0].message);
  });

  it("shows full memory, as the health check does", async () => {
    const { test, lines } = await start();
    const full = vi.spyOn(EntryPool.prototype, "hasRoom").mockReturnValue(false);
    onTestFinished(() => full.mockRestore());
    await test.time.advance(30_000);
    expect(await get(test)).toContain("The memory for messages is full");
    full.mockRestore();
    await test.time.advance(10_000);
    expectOnce(lines, "The memory for messages is full");
  });
});

describe("the health check", () => {
  it("shares one write and read, whatever the policies are, and leaves nothing", async () => {
    const { test, cluster } = await start({
      settings: { allowAutoTopicCreation: false, backlogQuotaDefaultLimitBytes: 1 },
    });
    const slow = cluster.faults.metadata.slow(10);
    expect(await Promise.all([get(test), get(test), get(test)])).toEqual(["ok", "ok", "ok"]);
    slow[Symbol.dispose]();
    for (const { bookie } of cluster.bookies) expect(bookie.stats).toMatchObject({ addedEntries: 1, readEntries: 1 });
    for (let i = 0; i < 50; i++) await get(test);
    await test.settle();
    expect(await new LedgerMetadataStore(cluster.metadata.session()).list()).toEqual([]);
    expect(cluster.bookies.map(({ bookie }) => bookie.storage.ledgerCount)).toEqual([0, 0, 0]);
  });

  it("names dead and full bookies, and recovers at once", async () => {
    const { test, cluster } = await start();
    cluster.faults.bookie(0).kill();
    const full = await cluster.faults.bookie(1).fill();
    expect(await get(test)).toMatch(/3181 is down.*3182 is read-only: its disk is full/);
    expect(await metric(test, "bookie_SERVER_STATUS")).toEqual([-1, 0, 1]);
    expect(await metric(test, "pulsewire_bookies_writable")).toEqual([1]);
    await cluster.admin.bookieRacks.update(() => ({ default: { "127.0.0.1:3181": { rack: "/zone-0" } } }));
    expect(await metric(test, "pulsewire_bookies_writable")).toEqual([0, 1]);
    await cluster.faults.bookie(0).restart();
    await full[Symbol.asyncDispose]();
    expect(await get(test)).toBe("ok");
  });

  it("passes while a dead bookie is still registered, if the others are enough", async () => {
    const { test, cluster } = await start({ bookies: 4 });
    cluster.faults.bookie(0).kill();
    for (let i = 0; i < 10; i++) expect(await get(test)).toBe("ok");
  });

  it("names the metadata store", async () => {
    const { test, cluster } = await start();
    const outage = cluster.faults.metadata.unavailable();
    expect(await metric(test, "pulsar_health")).toEqual([0]);
    expect(await get(test)).toContain("the metadata store is unavailable");
    outage[Symbol.dispose]();
    expect(await metric(test, "pulsar_health")).toEqual([1]);
  });

  it("fails if the bookies cannot read", async () => {
    const { test, cluster } = await start();
    for (const { bookie } of cluster.bookies) vi.spyOn(bookie.storage, "read").mockReturnValue("StorageFailed");
    expect(await get(test)).toContain("no bookie returned the stored message");
  });

  it("names silent bookies, also while virtual time is stopped", async () => {
    const { test, cluster } = await start();
    const cuts = cluster.bookies.slice(1).map(({ id }) => cluster.faults.partition("broker-0", id));
    (test.time as MovableClock).pause(true);
    expect(await get(test)).toMatch(/the bookies \S+318[23], \S+318[23] did not write a message within 5 s/);
    expect(await metric(test, "pulsar_health")).toEqual([0]);
    (test.time as MovableClock).pause(false);
    for (const cut of cuts) cut[Symbol.dispose]();
    expect(await get(test)).toBe("ok");
  });
});
