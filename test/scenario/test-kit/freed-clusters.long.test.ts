import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { type Cluster, startCluster } from "@pulsewire/server";
import { startClusters } from "@pulsewire/server/regions";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished } from "vitest";
import { collectGarbage } from "../../../protocol/src/memory-fixture.ts";

const HOUR_MS = 3_600_000;

type Watched = (readonly [name: string, object: WeakRef<object>])[];

function nodesOf({ brokers, bookies }: Cluster): Watched {
  return [
    ...brokers.map((broker) => ["broker", new WeakRef(broker)] as const),
    ...bookies.map((node) => ["bookie", new WeakRef(Reflect.get(node, "bookie"))] as const),
  ];
}

function partsOf(cluster: Cluster): Watched {
  return [...nodesOf(cluster), ["faults", new WeakRef(cluster.faults)], ["metadata", new WeakRef(cluster.metadata)]];
}

/** Returns the names of the objects that are still in memory. Closing sockets need some turns of the event loop. */
async function kept(watched: Watched): Promise<string[]> {
  for (let round = 1; ; round++) {
    for (let turn = 0; turn < 10; turn++) await setImmediate();
    collectGarbage();
    const names = watched.filter(([, object]) => object.deref() !== undefined).map(([name]) => name);
    if (names.length === 0 || round === 8) return names;
  }
}

async function work({ serviceUrl, adminUrl }: Cluster): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
  await (await client.createProducer({ topic: "orders" })).send("one");
  await consumer.acknowledge(await consumer.receive());
  await (await fetch(`${adminUrl}/admin/v2/persistent/public/default/orders/stats`)).text();
}

/** Leaves timers of an hour, and the sessions of dead nodes. */
async function disturb(cluster: Cluster): Promise<void> {
  using _slow = cluster.faults.bookie(0).slow(HOUR_MS);
  using _delay = cluster.faults.commands.delay("ACK", HOUR_MS);
  await work(cluster);
  cluster.faults.bookie(1).kill();
  await cluster.faults.broker(0).kill();
}

describe("the memory of a cluster", () => {
  it("is free after resets and restores over the control API", async () => {
    await using cluster = await startCluster({ controlPort: 0 });
    await fetch(`${cluster.controlUrl}/snapshots/empty`, { method: "PUT" });
    const watched: Watched = [];
    for (const path of ["reset", "snapshots/empty/restore", "reset"]) {
      await work(cluster);
      watched.push(...partsOf(cluster));
      expect((await fetch(`${cluster.controlUrl}/${path}`, { method: "POST" })).status).toBe(204);
    }
    expect(await kept(watched)).toEqual([]);
  });

  it.each(["real", "virtual"] as const)("is free after faults and a restore, on a %s clock", async (clock) => {
    await using t = await startTestCluster({ clock, controlPort: 0 });
    await Promise.all([t.cluster.addBookie(), t.cluster.addBroker()]);
    const watched = partsOf(t.cluster);
    const snapshot = await t.snapshot();
    const producer = await t.client.createProducer({ topic: "connected" });
    await producer.send({ data: "open", transaction: await t.client.newTransaction() });
    await t.client.subscribe({ topic: "connected", subscription: "s" });
    await disturb(t.cluster);
    await fetch(`${t.cluster.controlUrl}/faults`, { method: "POST", body: '{"type":"metadataUnavailable"}' });
    await t.cluster.restore(snapshot);
    expect(await kept(watched)).toEqual([]);
  });

  it("is free after the restore of a region", async () => {
    await using clusters = await startClusters({ regions: ["east", "west"], replicatedNamespaces: ["public/default"] });
    const east = clusters.cluster("east");
    const watched = partsOf(east);
    await work(east);
    await east.restore();
    expect(await kept(watched)).toEqual([]);
  });

  it("contains no earlier process of a restarted node", async () => {
    await using t = await startTestCluster({ brokers: 2, clock: "virtual" });
    const watched: Watched = [];
    for (const wipe of [false, true]) {
      await work(t.cluster);
      await t.time.advance(61_000);
      watched.push(...nodesOf(t.cluster));
      for (const index of [0, 1]) await t.cluster.faults.broker(index).restart();
      for (const index of [0, 1, 2]) await t.cluster.faults.bookie(index).restart({ wipe: wipe && index === 0 });
    }
    expect(await kept(watched)).toEqual([]);
  });

  it.each([
    ["work", work],
    ["faults", disturb],
  ])("is free when it has closed after %s", async (_name, use) => {
    const dataDir = mkdtempSync(join(tmpdir(), "pulsewire-freed-"));
    onTestFinished(() => rmSync(dataDir, { recursive: true }));
    const run = async (): Promise<Watched> => {
      await using cluster = await startCluster({ controlPort: 0, dataDir });
      await use(cluster);
      return partsOf(cluster);
    };
    expect(await kept(await run())).toEqual([]);
  });
});
