import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandType, TopicName } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ProtocolClient } from "../../broker/connection/protocol-client-fixture.ts";
import type { BookieNode } from "../nodes/storage-nodes.ts";
import { type RunningCluster, startRunningCluster } from "../running-cluster.ts";
import { listing } from "./data-folder-fixture.ts";

const runtime = createNodeRuntime();
let root: string;
let dataDir: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-data-"));
  dataDir = join(root, "data");
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** Publishes messages until one is acknowledged, because this client does not resend failed messages itself. */
async function storeOne(cluster: RunningCluster): Promise<void> {
  for (let stored = false; !stored;) {
    const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    const attached = await client.producer("t", 1).catch(() => undefined);
    if (attached === undefined) continue;
    client.publish(1, 1);
    const answers = [CommandType.SEND_RECEIPT, CommandType.SEND_ERROR, CommandType.CLOSE_PRODUCER] as const;
    const first = await Promise.race(answers.map(async (type) => client.next(type).then(() => type)));
    stored = first === CommandType.SEND_RECEIPT;
    client.close();
  }
}

describe("a data directory", () => {
  it("restores topics, messages and metadata in the next cluster that uses it", async () => {
    {
      await using cluster = await startRunningCluster({ dataDir });
      await cluster.admin.resources.tenants.create("mine", { adminRoles: [], allowedClusters: ["standalone"] });
      const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
      await client.producer("t", 1);
      for (let i = 0; i < 20; i++) client.publish(1, i);
      for (let i = 0; i < 20; i++) await client.next(CommandType.SEND_RECEIPT);
      client.close();
    }
    await using cluster = await startRunningCluster({ dataDir });
    expect(await cluster.admin.resources.tenants.list()).toEqual(["mine", "public", "pulsar"]);
    const topic = await cluster.admin.topic(TopicName.parse("t"), false);
    expect(topic?.stats().storageSize).toBeGreaterThan(0);
    expect(readdirSync(dataDir)).toEqual([
      "FORMAT",
      "MEMBERS",
      "bookie-0.end",
      "bookie-1.end",
      "bookie-2.end",
      "bookies",
      "metadata",
      "metadata.end",
      "reserve",
    ]);
    expect(readdirSync(join(dataDir, "bookies"))).toEqual(["0", "0.end", "1", "1.end", "2", "2.end"]);
  });

  it("is rejected if another cluster uses it", async () => {
    await using _cluster = await startRunningCluster({ dataDir });
    await expect(startRunningCluster({ dataDir })).rejects.toMatchObject({
      code: "InUse",
      message: `InUse: ${dataDir} is in use by another process, or by another cluster of this process`,
    });
  });

  it("is rejected and not changed if the metadata is missing", async () => {
    await (await startRunningCluster({ dataDir })).close();
    rmSync(join(dataDir, "metadata"), { recursive: true });
    const before = listing(dataDir);
    await expect(startRunningCluster({ dataDir })).rejects.toMatchObject({
      code: "Unreadable",
      message: expect.stringMatching(
        /data\/metadata is missing, but 3 bookies have data. .*pulsewire check .*, restore it/,
      ),
    });
    expect(listing(dataDir)).toEqual(before);
  });

  it("is rejected and not changed if it contains other data", async () => {
    writeFileSync(join(root, "thesis.txt"), "chapter one");
    await expect(startRunningCluster({ dataDir: root })).rejects.toMatchObject({
      code: "Foreign",
      message: expect.stringContaining("thesis.txt"),
    });
    expect(readdirSync(root)).toEqual(["thesis.txt"]);
  });

  it("is rejected if it belongs to another cluster, but can be opened if only one bookie's folder does", async () => {
    await (await startRunningCluster({ dataDir })).close();
    await expect(startRunningCluster({ dataDir, clusterName: "other" })).rejects.toMatchObject({
      code: "Foreign",
      message: expect.stringContaining("belongs to cluster standalone, not other"),
    });
    const second = join(root, "second");
    await (await startRunningCluster({ dataDir: second })).close();
    rmSync(join(second, "bookies/1"), { recursive: true });
    cpSync(join(dataDir, "bookies/1"), join(second, "bookies/1"), { recursive: true });
    const errors: unknown[] = [];
    await using cluster = await startRunningCluster({ dataDir: second, onError: (error) => errors.push(error) });
    expect(cluster.bookies.map(({ id }) => id)).toEqual(["127.0.0.1:3181", "127.0.0.1:3183"]);
    expect(String(errors[0])).toMatch(
      /Foreign: bookie 127.0.0.1:3182 could not be started: .*bookies\/1 belongs to instance/,
    );
  });

  it("is rejected if the cluster has fewer bookies than the directory, but not if it has more", async () => {
    await (await startRunningCluster({ dataDir })).close();
    await expect(startRunningCluster({ dataDir, bookies: 2 })).rejects.toMatchObject({
      code: "Foreign",
      message: expect.stringContaining("has the data of 3 bookies. Set the number of bookies to 3 or more, not 2"),
    });
    await (await startRunningCluster({ dataDir, bookies: 4 })).close();
  });

  it("can be opened after a bookie was decommissioned, with or without a new bookie in its place", async () => {
    {
      await using cluster = await startRunningCluster({ dataDir, bookies: 4 });
      const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
      await client.producer("t", 1);
      client.publish(1, 0);
      await client.next(CommandType.SEND_RECEIPT);
      await cluster.recovery.decommission("127.0.0.1:3182");
      client.close();
    }
    const left = ["127.0.0.1:3181", "127.0.0.1:3183", "127.0.0.1:3184"];
    await expect(startRunningCluster({ dataDir, bookies: 2 })).rejects.toMatchObject({
      code: "Foreign",
      message: expect.stringContaining("has the data of 3 bookies. Set the number of bookies to 3 or more, not 2"),
    });
    const errors: unknown[] = [];
    const options = { dataDir, onError: (error: unknown) => errors.push(error) };
    {
      await using cluster = await startRunningCluster({ ...options, bookies: 3 });
      expect(cluster.bookies.map(({ id }) => id)).toEqual(left);
      const topic = await cluster.admin.topic(TopicName.parse("t"), false);
      expect(topic?.stats().storageSize).toBeGreaterThan(0);
    }
    await using cluster = await startRunningCluster({ ...options, bookies: 4 });
    expect(cluster.bookies.map(({ id }) => id)).toEqual([left[0], "127.0.0.1:3182", left[1], left[2]]);
    expect(cluster.bookies[1]?.bookie.stats.addedEntries).toBe(0);
    expect(cluster.bookies[1]?.bookie.storage.ledgerCount).toBe(0);
    expect(errors).toEqual([]);
  });

  it("is rejected with its path while it is unreadable, and can be opened afterwards", async () => {
    writeFileSync(dataDir, "a file");
    await expect(startRunningCluster({ dataDir })).rejects.toMatchObject({
      code: "Unreadable",
      message: expect.stringContaining(dataDir),
    });
    rmSync(dataDir);
    await (await startRunningCluster({ dataDir })).close();
  });

  it("can be reopened after bookies have been killed", async () => {
    const cluster = await startRunningCluster({ dataDir });
    for (const { bookie } of cluster.bookies) bookie.kill();
    await cluster.close();
    await (await startRunningCluster({ dataDir })).close();
  });

  it("contains only the entries that a bookie has stored since it was wiped", async () => {
    {
      await using cluster = await startRunningCluster({ dataDir });
      const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
      await client.consumer("t", 1, {}, 0);
      await client.producer("t", 1);
      client.publish(1, 0);
      await client.next(CommandType.SEND_RECEIPT);
      // Wait until all three bookies have stored the entry, because two copies are enough for the receipt.
      await expect.poll(() => cluster.bookies.map((b) => b.bookie.storage.figures?.journalQueue)).toEqual([0, 0, 0]);
      for (let i = 0; i < 3; i++) await cluster.faults.bookie(i).restart({ wipe: i < 2 });
      client.close();
      await storeOne(cluster);
    }
    await using cluster = await startRunningCluster({ dataDir });
    const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    await client.consumer("t", 1);
    for (let i = 0; i < 2; i++) await client.next(CommandType.MESSAGE);
    client.close();
  });

  it("on a full disk makes bookies read-only, even after a restart", async () => {
    const settings = { diskUsageThreshold: 0.000_001, diskUsageLwmThreshold: 0.000_000_1 };
    await using cluster = await startRunningCluster({ dataDir, settings });
    await cluster.faults.bookie(0).restart();
    await cluster.faults.bookie(1).restart({ wipe: true });
    for (const i of [0, 1]) await expect.poll(() => (cluster.bookies[i] as BookieNode).bookie.readOnly).toBe(true);
  });

  it("can be configured with BookKeeper's settings, whose invalid values are rejected", async () => {
    await expect(startRunningCluster({ dataDir, settings: { journalMaxSizeMB: 0 } })).rejects.toThrow(
      "settings.journalMaxSizeMB must be an integer from 1 to 1048576, not 0",
    );
    await (
      await startRunningCluster({ dataDir, settings: { journalMaxSizeMB: "16", maxMessageSize: 1_000_000 } })
    ).close();
  });
});
