import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { PulsarClient } from "@pulsewire/client";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readTestData } from "../../test-data-fixture.ts";
import { VERSION } from "../../version.ts";
import { type RunningCluster, startRunningCluster } from "../running-cluster.ts";
import { listing } from "./data-folder-fixture.ts";

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "pulsewire-format-"));
});
afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

/** The files that commit 2d437a6 wrote: "order 0" to "order 5", of which the subscription "billing" acknowledged two. */
function writeFormat1(): void {
  const stored = gunzipSync(readTestData("format-1.json.gz")).toString();
  for (const [path, content] of Object.entries(JSON.parse(stored) as Record<string, string>)) {
    mkdirSync(dirname(join(dataDir, path)), { recursive: true });
    writeFileSync(join(dataDir, path), content, "base64");
  }
}

const read = (path: string): unknown => JSON.parse(readFileSync(join(dataDir, path), "utf8"));

/** Opens the data directory and fails if the server reports anything. */
async function open(): Promise<RunningCluster> {
  const reports: unknown[] = [];
  const report = (what: unknown): void => void reports.push(what);
  const cluster = await startRunningCluster({ dataDir, bookies: 1, onError: report, onRecovered: report });
  expect(reports).toEqual([]);
  return cluster;
}

async function unreadOrders(cluster: RunningCluster): Promise<string[]> {
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
  const texts: string[] = [];
  while (texts.length < 4) texts.push((await consumer.receive()).text());
  return texts;
}

describe("a data directory in an older format", () => {
  it("is converted with all messages and subscriptions", async () => {
    writeFormat1();
    for (let start = 0; start < 2; start++) {
      await using cluster = await open();
      expect(await unreadOrders(cluster)).toEqual(["order 2", "order 3", "order 4", "order 5"]);
      expect(read("FORMAT")).toEqual({ format: "pulsewire-data", version: 2, cluster: "standalone", server: VERSION });
      expect(read("bookies/0/VERSION")).not.toHaveProperty("version");
    }
  });

  it("can be converted again after a crash during the conversion", async () => {
    writeFormat1();
    const format = readFileSync(join(dataDir, "FORMAT"));
    await (await open()).close();
    writeFileSync(join(dataDir, "FORMAT"), format);
    writeFileSync(join(dataDir, "FORMAT.new"), "{");
    await using cluster = await open();
    expect(await unreadOrders(cluster)).toHaveLength(4);
  });

  it("is not changed if its metadata cannot be read", async () => {
    writeFormat1();
    rmSync(join(dataDir, "metadata"), { recursive: true });
    const before = listing(dataDir);
    await expect(open()).rejects.toMatchObject({ code: "Unreadable" });
    expect(listing(dataDir)).toEqual(before);
  });
});

describe("a data directory in a newer format", () => {
  it("is rejected with the version that wrote it, and is not changed", async () => {
    writeFormat1();
    const format = { format: "pulsewire-data", version: 4, cluster: "standalone", server: "9.1.0" };
    writeFileSync(join(dataDir, "FORMAT"), JSON.stringify(format));
    const before = listing(dataDir);
    await expect(open()).rejects.toMatchObject({
      code: "Foreign",
      message:
        `Foreign: ${dataDir} was written by Pulsewire 9.1.0 in format 4. This is Pulsewire ${VERSION}, which supports ` +
        "formats up to 3. Start Pulsewire 9.1.0, or restore a backup that this version made",
    });
    expect(listing(dataDir)).toEqual(before);
  });
});
