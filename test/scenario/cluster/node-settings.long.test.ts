import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import type { RunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

it.each(["namespaces/public/default", "persistent/public/default/orders"])(
  "the settings limit the quorums of %s",
  async (path) => {
    const settings = { managedLedgerMaxEnsembleSize: 6, managedLedgerMaxWriteQuorum: 4, managedLedgerMaxAckQuorum: 3 };
    await using t = await startTestCluster({ bookies: 6, settings });
    await t.client.createProducer({ topic: "orders" });
    const set = async (
      ...[bookkeeperEnsemble, bookkeeperWriteQuorum, bookkeeperAckQuorum]: number[]
    ): Promise<string> => {
      const body = JSON.stringify({ bookkeeperEnsemble, bookkeeperWriteQuorum, bookkeeperAckQuorum });
      const init = { method: "POST", body, headers: { "content-type": "application/json" } };
      return (await fetch(`${t.adminUrl}/admin/v2/${path}/persistence`, init)).text();
    };
    expect(await set(6, 4, 3)).toBe("");
    expect(await set(7, 4, 3)).toContain("Bookkeeper-Ensemble must be <= 6");
    expect(await set(6, 5, 3)).toContain("Bookkeeper-WriteQuorum must be <= 4");
    expect(await set(6, 4, 4)).toContain("Bookkeeper-AckQuorum must be <= 3");
  },
);

it.each([
  [{ metadataStoreSessionTimeoutMillis: 6000 }, ["broker", "bookie"]],
  [{ metadataStoreSessionTimeoutMillis: 60_000, zooKeeperSessionTimeoutMillis: 6000 }, ["broker", "bookie"]],
  [{ metadataStoreSessionTimeoutMillis: 60_000, zkTimeout: 6000 }, ["bookie"]],
])("with %j, a long pause ends the sessions of %j", async (settings, expected) => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory", settings });
  const cluster = t.cluster as RunningCluster;
  const expired = new Set<string>();
  for (const broker of cluster.brokers) cluster.sessionOf(broker).onSessionExpired(() => expired.add("broker"));
  cluster.bookies[0]?.metadata.onSessionExpired(() => expired.add("bookie"));
  using _broker = cluster.faults.broker(0).pause();
  using _bookie = cluster.faults.bookie(0).pause();
  await t.time.advance(2000);
  expect(expired).toEqual(new Set());
  await t.time.advance(5000);
  expect(expired).toEqual(new Set(expected));
  await t.time.advance(30_000);
  expect(expired).toEqual(new Set(expected));
});
