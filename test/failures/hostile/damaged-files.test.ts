import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { type Cluster, StorageError, startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { restoreBackup } from "../../../packages/server/src/cluster/data-folder/backup/restore-backup.ts";
import { repairFolder } from "../../../packages/server/src/cluster/data-folder/check-and-repair.ts";
import { EndMark } from "../../../packages/server/src/cluster/data-folder/end-mark.ts";
import { isFull } from "./full-size.ts";

const TOPICS = ["a", "b", "c"];

let root: string;
/** Yesterday's backup, today's folder after a crash, and the folder of another cluster. */
let older: string;
let today: string;
let other: string;

/** Publishes one more message to each topic. */
async function publish(cluster: Cluster, topics: readonly string[], text: string): Promise<void> {
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  for (const topic of topics) {
    await (await client.subscribe({ topic, subscription: "s", initialPosition: "Earliest" })).close();
    await (await client.createProducer({ topic })).send(text);
  }
}

async function received(cluster: Cluster): Promise<Record<string, string[]>> {
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, operationTimeoutMs: 5000 });
  const texts: Record<string, string[]> = {};
  for (const topic of TOPICS) {
    const reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
    texts[topic] = [];
    while (await reader.hasMessageAvailable()) texts[topic]?.push((await reader.readNext({ timeoutMs: 5000 })).text());
  }
  return texts;
}

const ALL = { a: ["old", "new", "last"], b: ["old", "new", "last"], c: ["new", "last"] };

beforeAll(async () => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-damage-"));
  [older, today, other] = ["older", "today", "other"].map((name) => join(root, name)) as [string, string, string];
  const dataDir = join(root, "data");
  {
    await using cluster = await startCluster({ dataDir });
    await publish(cluster, ["a", "b"], "old");
  }
  cpSync(dataDir, older, { recursive: true });
  {
    await using cluster = await startCluster({ dataDir });
    await publish(cluster, TOPICS, "new");
  }
  using moves = vi.spyOn(EndMark.prototype, "move");
  await using cluster = await startCluster({ dataDir });
  // The last messages have only two copies, the minimum for an acknowledgement.
  using _paused = cluster.faults.bookie(2).pause();
  await publish(cluster, TOPICS, "last");
  // End marks are written in the background. A cut behind an outdated mark looks like a write that a crash has interrupted.
  for (const mark of new Set(moves.mock.contexts as EndMark[])) await mark.close();
  cpSync(dataDir, today, { recursive: true });
  await using stranger = await startCluster({ dataDir: other });
  await publish(stranger, ["a"], "theirs");
}, 30_000);
afterAll(() => rmSync(root, { recursive: true, force: true }));

/** Kinds of files. The newest file of each kind is damaged. */
const FILES = [
  "FORMAT",
  "metadata.end",
  "metadata/CURRENT",
  "metadata/*.log",
  "metadata/MANIFEST-*",
  "metadata/*.ldb",
  "bookie-0.end",
  "bookies/0.end",
  "bookies/0/VERSION",
  "bookies/0/checkpoint",
  "bookies/0/metadata.end",
  "bookies/0/journal/*.journal",
  "bookies/0/entry-logs/*.log",
  "bookies/0/index/CURRENT",
  "bookies/0/index/*.log",
  "bookies/0/index/MANIFEST-*",
];
/** Folders that are replaced completely. */
const FOLDERS = ["metadata", "bookies/0", "bookies/0/journal", "bookies/0/entry-logs", "bookies/0/index"];

/** Returns the newest file of a kind in a data directory. */
function find(dataDir: string, pattern: string): string | undefined {
  const [start = "", end = ""] = pattern.slice(pattern.lastIndexOf("/") + 1).split("*");
  const folder = join(dataDir, dirname(pattern));
  const fits = (name: string): boolean =>
    pattern.includes("*") ? name.startsWith(start) && name.endsWith(end) : name === start;
  const name = existsSync(folder) ? readdirSync(folder).sort().filter(fits).at(-1) : undefined;
  return name && join(folder, name);
}

function replace(path: string, by: string | undefined): void {
  rmSync(path, { recursive: true, force: true });
  if (by !== undefined) cpSync(by, path, { recursive: true });
}

/** Returns the corresponding file of another bookie, which lacks the last messages, or of another cluster. */
const neighbour = (dataDir: string, pattern: string): [string, string] =>
  pattern.startsWith("bookies/0") ? [dataDir, pattern.replace("bookies/0", "bookies/2")] : [other, pattern];

const DAMAGES: Record<string, (path: string, dataDir: string, pattern: string) => void> = {
  // Ignores the zeros that a journal allocates in advance.
  "cut to half": (path) => truncateSync(path, readFileSync(path).findLastIndex((byte) => byte !== 0) >> 1),
  "cut to nothing": (path) => truncateSync(path, 0),
  lost: (path) => replace(path, undefined),
  "restored from an older copy": (path, _, pattern) => replace(path, find(older, pattern)),
  "replaced by another one's": (path, dataDir, pattern) => replace(path, find(...neighbour(dataDir, pattern))),
};

/** With `TEST_FULL_SIZE=1` all files and kinds of damage, otherwise this selection. */
const SOME = new Set([
  "FORMAT lost",
  "metadata/*.log cut to half",
  "metadata restored from an older copy",
  "metadata/MANIFEST-* lost",
  "metadata.end cut to nothing",
  "bookies/0/VERSION lost",
  "bookies/0/checkpoint cut to half",
  "bookies/0/journal/*.journal cut to half",
  "bookies/0/entry-logs/*.log replaced by another one's",
  "bookies/0 restored from an older copy",
]);

/** Damage that a bookie must report, because it may have lost entries. */
const TOLD = /^bookies\/0(\/(VERSION|checkpoint|journal|entry-logs).* (cut|lost)|\/journal.*| lost| restored.*)/;

const cases = [
  ...FILES.flatMap((file) => Object.keys(DAMAGES).map((damage) => [file, damage] as const)),
  ...FOLDERS.flatMap((folder) =>
    ["lost", "restored from an older copy", "replaced by another one's"].map((damage) => [folder, damage] as const),
  ),
].filter(([file, damage]) => isFull || SOME.has(`${file} ${damage}`));

describe("no damage to a data directory loses a message without an error", () => {
  it.each(cases)("%s %s", { timeout: 20_000 }, async (pattern, damage) => {
    const dataDir = mkdtempSync(join(root, "damaged-"));
    cpSync(today, dataDir, { recursive: true });
    const path = find(dataDir, pattern) as string;
    DAMAGES[damage]?.(path, dataDir, pattern);
    const told: string[] = [];
    // A fourth bookie replaces one that does not start.
    const bookies = /VERSION|bookies.0 replaced/.test(`${pattern} ${damage}`) ? 4 : 3;
    const settings = { gcWaitTime: 50 };
    const starting = startCluster({ dataDir, bookies, settings, onError: (error) => told.push(String(error)) });
    const cluster = await starting.catch((error: unknown) => error);
    if (cluster instanceof StorageError) {
      if (pattern === "FORMAT" && /cut|lost/.test(damage)) {
        // This file needs no backup, because a repair writes it again.
        expect(cluster.message).toContain("pulsewire check");
        await repairFolder({ path: dataDir, clock: createNodeRuntime().clock, acceptLoss: false });
      } else {
        expect(cluster.message).toMatch(/restore .*backup/i);
        // With the original folder, all messages are available again.
        replace(path, find(today, pattern));
      }
      if (pattern.startsWith("metadata/")) replace(join(dataDir, "metadata"), join(today, "metadata"));
      await using mended = await startCluster({ dataDir });
      expect(await received(mended)).toEqual(ALL);
      return;
    }
    if (cluster instanceof Error) throw cluster;
    await using running = cluster as Cluster;
    if (TOLD.test(`${pattern} ${damage}`)) expect(told.join("\n")).toMatch(/bookies\/0|bookie 127.0.0.1:3181/);
    expect(await received(running)).toEqual(ALL);
  });
});

it("each bookie reports its loss if all of them are restored from an older copy", async () => {
  const dataDir = join(root, "partly");
  cpSync(today, dataDir, { recursive: true });
  replace(join(dataDir, "bookies"), join(older, "bookies"));
  const told: string[] = [];
  await using _cluster = await startCluster({ dataDir, onError: (error) => told.push(String(error)) });
  const loss = /bookies\/(\d)\/journal\/\d+\.journal: the (journal is truncated|file is missing)/;
  expect(new Set(told.flatMap((text) => loss.exec(text)?.[1] ?? []))).toEqual(new Set(["0", "1", "2"]));
});

it("a restored bookie recognizes the index of another one", async () => {
  const backup = join(root, "backup");
  const dataDir = join(root, "restored");
  await using original = await startCluster({ dataDir: join(root, "original") });
  await publish(original, ["a"], "old");
  await original.backUp(backup);
  await restoreBackup({ ...createNodeRuntime(), from: backup, to: dataDir });
  replace(join(dataDir, "bookies/0/index"), join(dataDir, "bookies/1/index"));
  const told: string[] = [];
  await using _cluster = await startCluster({ dataDir, onError: (error) => told.push(String(error)) });
  expect(told).toEqual([expect.stringMatching(/bookies.0.index.*another bookie/)]);
});
