import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { crc32c } from "@pulsewire/protocol";
import { createNodeDisk, createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../running-cluster.ts";
import { listing } from "../data-folder-fixture.ts";
import { foldersOf } from "./complete-backup.ts";
import { filesIn, readManifest, writeManifest } from "./manifest.ts";
import { restoreBackup } from "./restore-backup.ts";

const { clock, random } = createNodeRuntime();
let root: string;
let dataDir: string;
let backup: string;
let restored: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-backup-"));
  [dataDir, backup, restored] = ["data", "backup", "restored"].map((name) => join(root, name)) as [
    string,
    string,
    string,
  ];
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const ROUNDS = 2;

/** Settings with which files are written and deleted all the time. */
const BUSY = {
  dbStorage_writeCacheMaxSizeMb: 1,
  journalMaxSizeMB: 1,
  logSizeLimit: 300_000,
  flushInterval: 50,
  minorCompactionInterval: 1,
  gcWaitTime: 100,
  managedLedgerMaxEntriesPerLedger: 200,
  managedLedgerMinLedgerRolloverTimeMinutes: 0,
};

/** Opens a data directory and fails if the server reports anything. */
async function open(path: string): Promise<RunningCluster> {
  const reports: unknown[] = [];
  const onError = (error: unknown): void => void reports.push(error);
  const cluster = await startRunningCluster({ dataDir: path, onError });
  expect(reports).toEqual([]);
  return cluster;
}

/** Returns the texts of all messages of a topic. */
async function textsOf(cluster: RunningCluster, topic: string): Promise<string[]> {
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
  const texts: string[] = [];
  while (await reader.hasMessageAvailable()) texts.push((await reader.readNext()).text());
  return texts;
}

describe("a backup of a running cluster", () => {
  it("contains every message that was acknowledged before it began, and opens without a warning", async () => {
    const acknowledged: string[] = [];
    {
      await using cluster = await startRunningCluster({ dataDir, settings: BUSY });
      await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
      // A second topic is consumed at once, so that its ledgers are deleted during the backup.
      const done = await client.subscribe({ topic: "done", subscription: "s" });
      const [kept, consumed] = [
        await client.createProducer({ topic: "kept" }),
        await client.createProducer({ topic: "done" }),
      ];
      await client.subscribe({ topic: "kept", subscription: "s" });
      let running = true;
      const writing = (async () => {
        for (let i = 0; running; i++) {
          const texts = Array.from({ length: 20 }, (_, k) => `${i}.${k}:`.padEnd(1000, "x"));
          await Promise.all(texts.flatMap((text) => [kept.send(text), consumed.send(text)]));
          acknowledged.push(...texts);
        }
      })();
      const consuming = (async () => {
        for await (const message of done) await done.acknowledge(message);
      })();
      for (let round = 0; round < ROUNDS; round++) {
        while (acknowledged.length < 400 * (round + 1))
          await new Promise((resolve) => clock.soon(() => resolve(undefined)));
        const before = [...acknowledged];
        const report = await cluster.backUp(join(backup, String(round)));
        expect(report.sizeBytes).toBeGreaterThan(before.length * 1000);
        writeFileSync(join(root, `before-${round}`), JSON.stringify(before));
      }
      running = false;
      await writing;
      await done.close();
      await consuming;
    }
    for (let round = 0; round < ROUNDS; round++) {
      const path = join(restored, String(round));
      await restoreBackup({ from: join(backup, String(round)), to: path, clock, random });
      await using cluster = await open(path);
      const found = new Set(await textsOf(cluster, "kept"));
      const before = JSON.parse(readFileSync(join(root, `before-${round}`), "utf8")) as string[];
      expect(before.filter((text) => !found.has(text))).toEqual([]);
      await textsOf(cluster, "done");
    }
  });
});

it("a restored cluster does not reuse the ids of ledgers that only the bookies of its backup know", async () => {
  const later = join(root, "later");
  const send = async (cluster: RunningCluster, topic: string): Promise<number> => {
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    return (await client.send(topic, topic)).ledgerId;
  };
  await using cluster = await startRunningCluster({ dataDir });
  await cluster.backUp(backup);
  await send(cluster, "bonuses");
  const usedId = await send(cluster, "salaries");
  await cluster.backUp(later);
  // Earlier versions could capture the bookies later than the metadata.
  rmSync(join(backup, "data/bookies"), { recursive: true });
  renameSync(join(later, "data/bookies"), join(backup, "data/bookies"));
  const disk = createNodeDisk(backup);
  const files = await filesIn(createNodeDisk(join(backup, "data")), foldersOf([0, 1, 2]));
  await writeManifest(disk, { ...(await readManifest(disk, backup)), files });
  await restoreBackup({ from: backup, to: restored, clock, random });
  // Earlier versions restored the files without reserving any ids.
  const restoredEarlier = join(root, "restored-earlier");
  cpSync(join(backup, "data"), restoredEarlier, { recursive: true });
  for (const path of [restored, restoredEarlier]) {
    await using copy = await open(path);
    expect(await send(copy, "news")).toBeGreaterThan(usedId);
    expect(await textsOf(copy, "news")).toEqual(["news"]);
  }
});

it("a backup leaves out a topic that has just been deleted, even if a bookie has missed the deletion", async () => {
  await using cluster = await startRunningCluster({ dataDir, settings: { dbStorage_writeCacheMaxSizeMb: 1 } });
  const texts = ["a", "b", "c", "d"];
  {
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    await client.subscribe({ topic: "kept", subscription: "s" });
    for (const text of texts) {
      await client.send("kept", text);
      await client.send("deleted", new Uint8Array(600_000));
    }
  }
  await cluster.faults.bookie(0).kill();
  await new PulsarAdmin({ serviceUrl: cluster.adminUrl }).topics.delete("deleted");
  expect((await cluster.backUp(backup)).sizeBytes).toBeLessThan(50_000);
  await restoreBackup({ from: backup, to: restored, clock, random });
  await using copy = await open(restored);
  expect(await textsOf(copy, "kept")).toEqual(texts);
});

describe("a backup is rejected", () => {
  it("if the cluster has no data directory", async () => {
    await using cluster = await startRunningCluster();
    await expect(cluster.backUp(backup)).rejects.toMatchObject({
      message: "Unreadable: the cluster has no data directory to back up",
    });
  });

  it("if the folder is missing in the call, not empty, not writable, or inside the data directory", async () => {
    await using cluster = await startRunningCluster({ dataDir });
    await expect(cluster.backUp(undefined as unknown as string)).rejects.toThrow(
      new TypeError("backUp needs the path of a folder, not undefined"),
    );
    mkdirSync(backup);
    writeFileSync(join(backup, "thesis.txt"), "chapter one");
    await expect(cluster.backUp(backup)).rejects.toMatchObject({
      message: `Foreign: ${backup} is not empty. Delete its files, or choose another folder`,
    });
    await expect(cluster.backUp(join(backup, "thesis.txt"))).rejects.toMatchObject({ code: "Unreadable" });
    await expect(cluster.backUp(join(dataDir, "backup"))).rejects.toMatchObject({
      message: `Foreign: ${join(dataDir, "backup")} is inside the data directory. Choose another folder for the backup`,
    });
    expect(readdirSync(backup)).toEqual(["thesis.txt"]);
    expect(readdirSync(dataDir)).not.toContain("backup");
  });

  it("while another backup is running", async () => {
    await using cluster = await startRunningCluster({ dataDir });
    const first = cluster.backUp(backup);
    await expect(cluster.backUp(join(root, "second"))).rejects.toMatchObject({ code: "InUse" });
    expect((await first).files).toBeGreaterThan(10);
  });
});

it("a backup ends with an error and leaves no files if the cluster is closed", async () => {
  const cluster = await startRunningCluster({ dataDir });
  const running = cluster.backUp(backup).catch((error: unknown) => error);
  await expect.poll(() => existsSync(join(backup, "data", "FORMAT")), { interval: 1 }).toBe(true);
  await cluster.close();
  expect(await running).toMatchObject({
    message: `Closed: ${backup}: the cluster was closed during the backup`,
  });
  expect(readdirSync(backup)).toEqual([]);
  await (await open(dataDir)).close();
});

describe("a damaged backup", () => {
  async function damaged(damage: (data: string) => void): Promise<unknown> {
    await using cluster = await startRunningCluster({ dataDir });
    await cluster.backUp(backup);
    damage(join(backup, "data"));
    const error = await restoreBackup({ from: backup, to: restored, clock, random }).catch((reason: unknown) => reason);
    expect(existsSync(restored) ? readdirSync(restored) : []).toEqual([]);
    return error;
  }

  it("is rejected if a file is missing", async () => {
    const error = await damaged((data) => rmSync(join(data, "bookies/1/checkpoint")));
    expect(error).toMatchObject({
      message: `Corrupt: ${backup}/data/bookies/1/checkpoint is missing. Nothing was restored; use another backup, or run \`pulsewire check\` on this one`,
    });
  });

  it("is rejected if a file is truncated", async () => {
    const error = await damaged((data) => truncateSync(join(data, "bookies/1/checkpoint"), 20));
    expect(error).toMatchObject({
      message: expect.stringMatching(/^Corrupt: .*checkpoint has 20 bytes instead of \d+/),
    });
  });

  it("is rejected if a byte has changed", async () => {
    const error = await damaged((data) => {
      const file = join(data, "bookies/1/checkpoint");
      const bytes = readFileSync(file);
      bytes.writeUInt8(bytes.readUInt8(20) ^ 1, 20);
      writeFileSync(file, bytes);
    });
    expect(error).toMatchObject({ message: expect.stringMatching(/^Corrupt: .*checkpoint is damaged/) });
  });

  it("is rejected if its list of files is damaged or was written by a newer version", async () => {
    const list = join(backup, "BACKUP");
    expect(await damaged(() => truncateSync(list, 100))).toMatchObject({
      message: `Corrupt: ${list} is damaged. Use another backup, or run \`pulsewire check\` on this one`,
    });
    writeFileSync(list, "pulsewire-backup 2 0\n");
    await expect(restoreBackup({ from: backup, to: restored, clock, random })).rejects.toMatchObject({
      message: `Foreign: ${backup} was written by a newer version of Pulsewire. Use that version`,
    });
    await expect(restoreBackup({ from: dataDir, to: restored, clock, random })).rejects.toMatchObject({
      message: `Corrupt: ${dataDir} is not a backup. Use another backup`,
    });
  });
});

describe("a manipulated backup", () => {
  it("is rejected before anything is written if it lists a file that a backup cannot contain", async () => {
    await using cluster = await startRunningCluster({ dataDir });
    await cluster.backUp(backup);
    const list = join(backup, "BACKUP");
    const original = readFileSync(list);
    const manifest = JSON.parse(original.subarray(original.indexOf(10) + 1).toString());
    const content = Buffer.from("echo hello");
    writeFileSync(join(backup, "profile"), content);
    writeFileSync(join(root, "profile"), "own");
    const paths = ["../profile", "/profile", "metadata/../../profile", "..\\profile", "notes.txt", "FORMAT\n", "", 7];
    for (const path of paths) {
      const files = [...manifest.files, { path, sizeBytes: content.length, crc32c: crc32c(content) }];
      const body = Buffer.from(JSON.stringify({ ...manifest, files }));
      writeFileSync(list, Buffer.concat([Buffer.from(`pulsewire-backup 1 ${crc32c(body)}\n`), body]));
      await expect(restoreBackup({ from: backup, to: restored, clock, random })).rejects.toMatchObject({
        message:
          `Corrupt: ${list} lists ${JSON.stringify(path)}, which is not a file of a backup. ` +
          "Nothing was restored; use another backup",
      });
    }
    expect(existsSync(restored)).toBe(false);
    expect(readFileSync(join(root, "profile"), "utf8")).toBe("own");
  });

  it.each(["BACKUP", "data", "data/FORMAT", "data/metadata", "data/bookies/1/checkpoint"])(
    "is rejected before anything is written if %s is a symbolic link",
    async (path) => {
      await using cluster = await startRunningCluster({ dataDir });
      await cluster.backUp(backup);
      const moved = join(root, "moved");
      renameSync(join(backup, path), moved);
      symlinkSync(moved, join(backup, path));
      await expect(restoreBackup({ from: backup, to: restored, clock, random })).rejects.toMatchObject({
        message: expect.stringMatching(/^Corrupt: .* is a link or inside a linked folder/),
      });
      // A link to a missing file must not create that file.
      rmSync(moved, { recursive: true });
      await expect(restoreBackup({ from: backup, to: restored, clock, random })).rejects.toMatchObject({
        code: "Corrupt",
      });
      expect([existsSync(moved), existsSync(restored)]).toEqual([false, false]);
    },
  );
});

describe("of two simultaneous calls with the same folder, one succeeds and the other is rejected", () => {
  /** Returns the message of the rejected call. */
  async function rejected(calls: readonly Promise<unknown>[]): Promise<string> {
    const results = await Promise.allSettled(calls);
    const messages = results.flatMap((result) => (result.status === "rejected" ? [result.reason.message] : []));
    expect(messages).toHaveLength(1);
    return messages[0];
  }

  it("for backups and restores", async () => {
    await using first = await startRunningCluster({ dataDir });
    await using second = await startRunningCluster({ dataDir: join(root, "data-2") });
    expect(await rejected([first.backUp(backup), second.backUp(backup)])).toBe(
      `Foreign: ${backup} contains an incomplete backup, which was interrupted or is still running. ` +
        "If it was interrupted, delete it, or choose another folder",
    );
    const restore = () => restoreBackup({ from: backup, to: restored, clock, random });
    expect(await rejected([restore(), restore()])).toBe(
      `Foreign: ${restored} is incomplete, because a restore was interrupted or is still running. ` +
        "If it was interrupted, delete the folder and restore the backup again",
    );
    await (await open(restored)).close();
  });
});

it("a server rejects a data directory whose restore was interrupted, and does not change it", async () => {
  {
    await using cluster = await startRunningCluster({ dataDir });
    await cluster.backUp(backup);
  }
  await restoreBackup({ from: backup, to: restored, clock, random });
  // The restore was interrupted before its last step. The mark exists from the first step.
  writeFileSync(join(restored, "INCOMPLETE-RESTORE"), "");
  for (const missing of ["metadata.end", "FORMAT"]) {
    rmSync(join(restored, missing));
    const before = listing(restored);
    await expect(startRunningCluster({ dataDir: restored })).rejects.toMatchObject({
      message:
        `Foreign: ${restored} is incomplete, because a restore was interrupted or is still running. ` +
        "If it was interrupted, delete the folder and restore the backup again",
    });
    expect(listing(restored)).toEqual(before);
  }
});

it("a backup can be restored from files that are read-only", async () => {
  {
    await using cluster = await startRunningCluster({ dataDir });
    await cluster.backUp(backup);
  }
  const files = readdirSync(backup, { recursive: true, encoding: "utf8" }).map((file) => join(backup, file));
  for (const file of files) if (statSync(file).isFile()) chmodSync(file, 0o444);
  const before = listing(backup);
  await restoreBackup({ from: backup, to: restored, clock, random });
  expect(listing(backup)).toEqual(before);
  await (await open(restored)).close();
});

it("a backup is not restored to a folder that contains files", async () => {
  await using cluster = await startRunningCluster({ dataDir });
  await cluster.backUp(backup);
  await expect(restoreBackup({ from: backup, to: dataDir, clock, random })).rejects.toMatchObject({
    message: `Foreign: ${dataDir} is not empty. Delete its files, or choose another folder`,
  });
  await expect(restoreBackup({ from: backup, to: join(backup, "x"), clock, random })).rejects.toMatchObject({
    message: `Foreign: ${join(backup, "x")} is inside the backup. Choose another folder`,
  });
});

it("a backup contains empty and unloaded topics, the positions of subscriptions, and policies", async () => {
  {
    await using cluster = await open(dataDir);
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const { topics, namespaces } = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
    await topics.createPartitioned("empty", 2);
    await topics.unload("empty");
    const consumer = await client.subscribe({ topic: "t", subscription: "s", ackReceiptEnabled: true });
    for (const text of ["done", "open"]) await client.send("t", text);
    await consumer.acknowledge(await consumer.receive());
    await namespaces.setPolicy("public/default", "messageTTL", 3600);
    await topics.setPolicy("t", "maxProducers", 7);
    await cluster.backUp(backup);
  }
  await restoreBackup({ from: backup, to: restored, clock, random });
  await using cluster = await open(restored);
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const { topics, namespaces } = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  expect(await topics.partitions("empty")).toBe(2);
  expect(await namespaces.getPolicy("public/default", "messageTTL")).toBe(3600);
  expect(await topics.getPolicy("t", "maxProducers")).toBe(7);
  const consumer = await client.subscribe({ topic: "t", subscription: "s" });
  expect((await consumer.receive()).text()).toBe("open");
});
