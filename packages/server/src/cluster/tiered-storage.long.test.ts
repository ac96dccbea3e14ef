import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { CommandType, EARLIEST, parseEntry } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ProtocolClient } from "../broker/connection/protocol-client-fixture.ts";
import { MARK } from "../offload/stores/folder-store.ts";
import { type RunningCluster, startRunningCluster } from "./running-cluster.ts";

const runtime = createNodeRuntime();
/** A busy disk can take some seconds to sync all files. */
const PATIENT = { timeout: 15_000 };
const TOPIC = "/persistent/public/default/t";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "pulsewire-offload-"));
});
afterEach(() => rm(folder, { recursive: true }));

async function start(settings: Record<string, unknown> = {}, clusterName = "standalone"): Promise<RunningCluster> {
  return startRunningCluster({
    clusterName,
    settings: {
      managedLedgerOffloadDriver: "filesystem",
      fileSystemURI: pathToFileURL(folder).href,
      managedLedgerMaxEntriesPerLedger: 10,
      managedLedgerMinLedgerRolloverTimeMinutes: 0,
      defaultRetentionTimeInMinutes: -1,
      defaultRetentionSizeInMB: -1,
      ...settings,
    },
  });
}

async function ask(cluster: RunningCluster, method: string, path: string, body?: unknown): Promise<unknown> {
  const request = new Request(`${cluster.adminUrl}/admin/v2${path}`, {
    method,
    headers: { "content-type": "application/json" },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  const response = await runtime.network.fetch(request);
  const text = await response.text();
  if (response.status >= 300) return { status: response.status, ...JSON.parse(text) };
  return text.startsWith("{objects") || text === "" ? text : JSON.parse(text);
}

async function publish(cluster: RunningCluster, count: number): Promise<ProtocolClient> {
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  await client.producer("t", 1);
  for (let i = 0; i < count; i++) client.publish(1, i);
  for (let i = 0; i < count; i++) await client.next(CommandType.SEND_RECEIPT);
  return client;
}

/** Requests to offload all closed ledgers. */
async function offload(cluster: RunningCluster): Promise<void> {
  const { ledgers } = (await ask(cluster, "GET", `${TOPIC}/internalStats`)) as { ledgers: { ledgerId: number }[] };
  await ask(cluster, "PUT", `${TOPIC}/offload`, { ledgerId: ledgers.at(-1)?.ledgerId, entryId: 0 });
}

/** Returns the value of a metric for the topic. */
async function metric(cluster: RunningCluster, name: string): Promise<number> {
  const metrics = await (await runtime.network.fetch(new Request(`${cluster.adminUrl}/metrics/`))).text();
  const line = metrics.split("\n").find((text) => text.startsWith(`${name}{`) && text.includes("public/default/t"));
  return Number(line?.split(" ").at(-1));
}

const status = (cluster: RunningCluster): Promise<unknown> => ask(cluster, "GET", `${TOPIC}/offload`);

describe("a cluster with the driver filesystem", () => {
  it("offloads a topic by request, delivers its messages and deletes the files with the topic", async () => {
    await using cluster = await start({ managedLedgerOffloadDeletionLagMs: 0 });
    const client = await publish(cluster, 35);
    await ask(cluster, "PUT", `${TOPIC}/offload`, { ledgerId: 1_000_000, entryId: 0 });
    const invalid = { status: "ERROR", lastError: "Invalid position for offload: 1000000:0" };
    expect(await status(cluster)).toMatchObject(invalid);
    await offload(cluster);
    await expect.poll(() => status(cluster), PATIENT).toMatchObject({ status: "SUCCESS", lastError: "" });

    const internal = (await ask(cluster, "GET", `${TOPIC}/internalStats`)) as { ledgers: { offloaded: boolean }[] };
    expect(internal.ledgers.map(({ offloaded }) => offloaded)).toEqual([true, true, true, false]);
    const stats = (await ask(cluster, "GET", `${TOPIC}/stats`)) as Record<string, number>;
    expect(stats.offloadedStorageSize).toBeGreaterThan(0);
    expect(stats.lastOffloadSuccessTimeStamp).toBeGreaterThan(0);
    const scan = String(await ask(cluster, "GET", "/namespaces/public/default/scanOffloadedLedgers"));
    expect(scan).toMatch(/^\{objects:\[\n(\{.+\}){6}\]\n"total": 6,\n"errors": 0,\n"unknown": 0\n\}$/);
    await using other = await start({}, "other");
    const foreign = String(await ask(other, "GET", "/namespaces/public/default/scanOffloadedLedgers"));
    expect(foreign).toMatch(/"total": 6,\n"errors": 0,\n"unknown": 6/);
    expect(await metric(cluster, "pulsar_storage_offloaded_size")).toBeGreaterThan(0);

    await client.consumer("t", 1, { initialPosition: 1 }, 1000);
    const entryIds = [];
    for (let i = 0; i < 35; i++) entryIds.push(Number((await client.next(CommandType.MESSAGE)).messageId.entryId));
    expect(entryIds).toEqual(Array.from({ length: 35 }, (_, i) => i % 10));
    client.close();
    await ask(cluster, "DELETE", `${TOPIC}?force=true`);
    await expect.poll(() => readdir(folder), PATIENT).toEqual([MARK]);
    expect(await metric(cluster, "brk_ledgeroffloader_read_ledger_latency_count")).toBeGreaterThanOrEqual(3);
    expect(await metric(cluster, "brk_ledgeroffloader_read_bytes_total")).toBeGreaterThan(0);
    expect(await metric(cluster, "brk_ledgeroffloader_read_offload_error_total")).toBe(0);
    const deletions = () => metric(cluster, "brk_ledgeroffloader_delete_offload_ops_total");
    await expect.poll(deletions, PATIENT).toBe(3);
  });

  it("compacts a topic whose older ledgers are only in the storage", async () => {
    await using cluster = await start({ managedLedgerOffloadDeletionLagMs: 0 });
    const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    await client.producer("t", 1);
    const publishKeyed = async (from: number, to: number): Promise<void> => {
      for (let i = from; i < to; i++) client.publish(1, i, `${i}`, { partitionKey: `k${i % 7}` });
      for (let i = from; i < to; i++) await client.next(CommandType.SEND_RECEIPT);
    };
    const compact = async (): Promise<void> => {
      await ask(cluster, "PUT", `${TOPIC}/compaction`);
      await expect
        .poll(() => ask(cluster, "GET", `${TOPIC}/compaction`), PATIENT)
        .toEqual({ status: "SUCCESS", lastError: "" });
    };
    const readCompacted = async (consumerId: number, count: number): Promise<string[]> => {
      await client.consumer("t", consumerId, {
        subscription: `r${consumerId}`,
        subType: 0,
        durable: false,
        readCompacted: true,
        startMessageId: EARLIEST,
      });
      const texts: string[] = [];
      for (let i = 0; i < count; i++) {
        const { entry } = await client.nextWithEntry(CommandType.MESSAGE);
        texts.push(new TextDecoder().decode(parseEntry(entry).payload));
      }
      await client.request(CommandType.CLOSE_CONSUMER, { consumerId });
      return texts;
    };
    await publishKeyed(0, 45);
    await offload(cluster);
    await expect.poll(() => status(cluster), PATIENT).toMatchObject({ status: "SUCCESS" });
    await compact();
    expect(await readCompacted(1, 7)).toEqual(["38", "39", "40", "41", "42", "43", "44"]);
    await publishKeyed(45, 65);
    await offload(cluster);
    await expect.poll(() => status(cluster), PATIENT).toMatchObject({ status: "SUCCESS" });
    await compact();
    expect(await readCompacted(2, 7)).toEqual(["58", "59", "60", "61", "62", "63", "64"]);
    client.close();
  });

  it("offloads by the thresholds of a policy", async () => {
    await using cluster = await start({ managedLedgerOffloadDriver: "" });
    const policy = {
      managedLedgerOffloadDriver: "filesystem",
      fileSystemURI: pathToFileURL(folder).href,
      managedLedgerOffloadThresholdInBytes: 0,
      managedLedgerOffloadedReadPriority: "BOOKKEEPER_FIRST",
    };
    await ask(cluster, "PUT", TOPIC);
    await ask(cluster, "POST", `${TOPIC}/offloadPolicies`, policy);
    expect(await ask(cluster, "GET", `${TOPIC}/offloadPolicies?applied=true`)).toMatchObject(policy);
    (await publish(cluster, 25)).close();
    await expect
      .poll(async () => (await readdir(folder)).filter((name) => name.endsWith("-index")), PATIENT)
      .toHaveLength(2);
  });

  it.each([
    [{ fileSystemURI: "relative/folder" }, "supports only the URI of a folder, not relative/folder"],
    [{ fileSystemURI: "file://nas.invalid/share/cold" }, "cannot reach the host nas.invalid"],
    [{ fileSystemURI: "file:///100%" }, "Write a percent sign as %25"],
    [{ managedLedgerOffloadDriver: "azureblob", managedLedgerOffloadBucket: "../x" }, "without a scheme or a folder"],
    [{ managedLedgerOffloadDriver: "aws-s3" }, "the driver aws-s3 needs managedLedgerOffloadBucket"],
  ])("does not start with %j", async (settings, reason) => {
    await expect(start(settings)).rejects.toThrow(reason);
  });

  it("does not offload to the local disk if a policy names a folder on another host", async () => {
    await using cluster = await start();
    const fileSystemURI = pathToFileURL(folder).href.replace("file://", "file://nas.invalid");
    await ask(cluster, "PUT", TOPIC);
    await ask(cluster, "POST", `${TOPIC}/offloadPolicies`, { managedLedgerOffloadDriver: "filesystem", fileSystemURI });
    (await publish(cluster, 15)).close();
    await offload(cluster);
    const lastError = expect.stringContaining("cannot reach the host nas.invalid");
    await expect.poll(() => status(cluster)).toMatchObject({ status: "ERROR", lastError });
    expect(await readdir(folder)).toEqual([]);
  });

  it("reports a wrong folder in the status and keeps the messages", async () => {
    await using cluster = await start();
    const policy = { managedLedgerOffloadDriver: "filesystem", fileSystemURI: "hdfs://namenode/pulsar" };
    await ask(cluster, "PUT", TOPIC);
    await ask(cluster, "POST", `${TOPIC}/offloadPolicies`, policy);
    (await publish(cluster, 15)).close();
    await offload(cluster);
    await expect
      .poll(() => status(cluster))
      .toMatchObject({
        status: "ERROR",
        lastError:
          "InvalidConfiguration: the driver filesystem supports only the URI of a folder, not hdfs://namenode/pulsar, such as file:///var/lib/pulsar-offload",
      });
    expect(await ask(cluster, "GET", `${TOPIC}/stats`)).toMatchObject({ msgInCounter: 15, offloadedStorageSize: 0 });
  });
});
