import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { afterEach, beforeEach, expect, it } from "vitest";

const COUNT = 50;
const SIZE = 20_000;
/** Thresholds that every disk exceeds. */
const FULL = { diskUsageThreshold: 0.000_000_1, diskUsageLwmThreshold: 0.000_000_01, diskCheckInterval: 50 };

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "pulsewire-full-"));
});
afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

function bytesOfBookies(): number {
  const paths = readdirSync(join(dataDir, "bookies"), { recursive: true, encoding: "utf8" });
  const sizeOf = (path: string) => statSync(join(dataDir, "bookies", path), { throwIfNoEntry: false })?.size ?? 0;
  return paths.filter((path) => /\.(journal|log)$/.test(path)).reduce((sum, path) => sum + sizeOf(path), 0);
}

async function publish({ client }: TestCluster): Promise<void> {
  await (await client.subscribe({ topic: "t", subscription: "s" })).close();
  await using producer = await client.createProducer({ topic: "t", batchingEnabled: false });
  await Promise.all(Array.from({ length: COUNT }, () => producer.send(new Uint8Array(SIZE))));
}

async function drain({ client }: TestCluster): Promise<void> {
  await using consumer = await client.subscribe({ topic: "t", subscription: "s" });
  for (let i = 0; i < COUNT; i++) await consumer.acknowledge(await consumer.receive());
}

async function allReadOnly({ adminUrl }: TestCluster): Promise<void> {
  const health = async () => (await fetch(`${adminUrl}/admin/v2/brokers/health`)).text();
  await expect.poll(health, { timeout: 30_000 }).toContain("only 0 bookies are writable");
}

it("consumers free the space of a server that has started on a full disk", async () => {
  {
    await using before = await startTestCluster({ dataDir });
    await publish(before);
  }
  await using t = await startTestCluster({ dataDir, settings: FULL });
  await allReadOnly(t);
  expect(bytesOfBookies()).toBeGreaterThan(3 * COUNT * SIZE);
  await drain(t);
  await expect.poll(bytesOfBookies, { timeout: 30_000 }).toBeLessThan(COUNT * SIZE);
});

it("the open ledger of an idle topic is deleted once it is consumed while all bookies are full", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  await publish(t);
  for (let i = 0; i < 3; i++) await t.cluster.faults.bookie(i).fill();
  await drain(t);
  await t.time.advance(1_000);
  expect((await t.admin.topics.stats("t")).storageSize).toBe(0);
});
