import { existsSync, readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { realPulsarHome, startRealBroker } from "../support/real-broker.ts";
import type { Context } from "./context.ts";
import { FROM_SOURCES, serve } from "./program.ts";

const root = join(import.meta.dirname, "../..");
const cli = join(root, "packages/server/src/cli.ts");

export interface BenchServer {
  serviceUrl: string;
  adminUrl: string;
  pid: number;
  /** Time from the start of the process until it is ready, in ms. */
  readyMs: number;
  stop(): Promise<void>;
}

/** Returns the flags of our command line for settings of the form `key=value`. */
export function flagsOf(settings: readonly string[]): string[] {
  return settings.flatMap((setting) => ["--set", setting]);
}

/** Starts our server from a bundle of its command line, or from its sources. */
export async function startOurs(bundle: string | undefined, flags: readonly string[] = []): Promise<BenchServer> {
  const program = bundle === undefined ? [...FROM_SOURCES, cli] : [bundle];
  const args = [...program, "--port", "0", "--http-port", "0", "--json", ...flags];
  const { pid, readyMs, firstLine, stop } = await serve(process.execPath, args, root);
  const { serviceUrl, adminUrl } = JSON.parse(firstLine) as { serviceUrl: string; adminUrl: string };
  return { pid, readyMs, serviceUrl, adminUrl, stop };
}

/** Starts our server with a data directory, which is deleted when the server ends. */
export async function startDurable(bundle: string, flags: readonly string[] = []): Promise<BenchServer> {
  const folder = await mkdtemp(join(root, ".cache/bench-data-"));
  const server = await startOurs(bundle, ["--data-dir", folder, ...flags]);
  const stop = async (): Promise<void> => {
    await server.stop();
    await rm(folder, { recursive: true });
  };
  return { ...server, stop };
}

/** The name of the real broker in the tables. */
export const REAL = "Apache Pulsar";

/** Returns whether the real broker is installed, and reports it as skipped otherwise. Few suites also need its tools. */
export function hasReal({ skip }: Pick<Context, "skip">, { needsTools = false } = {}): boolean {
  const parts = { broker: "lib", ...(needsTools && { tools: "lib-tools" }) };
  const [missing] =
    Object.entries(parts).find(([, folder]) => !existsSync(join(realPulsarHome, folder, ".done"))) ?? [];
  if (missing === undefined) return true;
  skip(REAL, `${realPulsarHome} has no ${missing}; run its setup.sh, or set REAL_PULSAR_HOME`);
  return false;
}

/** Starts a real broker without data. */
export async function startReal(settings: readonly string[] = []): Promise<BenchServer> {
  const { serviceUrl, adminUrl, readyMs, stop } = await startRealBroker(settings);
  const name = `interop-${new URL(serviceUrl).port}`;
  const pid = Number(readFileSync(join(realPulsarHome, "run", name, "pid"), "utf8"));
  const lines = readFileSync(join(realPulsarHome, "run", name, "standalone.conf"), "utf8").split("\n");
  // A bookie reads the first value of a key.
  const ignored = settings.find((wanted) => lines.find((line) => keyOf(line) === keyOf(wanted)) !== wanted);
  if (ignored !== undefined) {
    await stop();
    throw new Error(`Apache Pulsar can ignore ${ignored}; copy test/interop/real-pulsar to ${realPulsarHome} again`);
  }
  return { serviceUrl, adminUrl, pid, readyMs, stop };
}

const keyOf = (setting: string): string | undefined => setting.split("=")[0];

/** Sizes that both servers get when their storage is compared. */
export const STORAGE_SIZES: readonly string[] = [
  "journalMaxSizeMB=256",
  "dbStorage_writeCacheMaxSizeMb=128",
  "dbStorage_readAheadCacheMaxSizeMb=64",
  "managedLedgerCacheSizeMB=128",
];

const BOOKIE_TUNING = [
  // Our defaults. Without the first one, each write would wait a millisecond for others.
  "journalFlushWhenQueueEmpty=true",
  "flushInterval=60000",
  // Values for production. The tests use smaller buffers, and flush an entry log only as a whole.
  "journalPreAllocSizeMB=16",
  "flushEntrylogBytes=33554432",
  "readBufferSizeBytes=4096",
  "dbStorage_readAheadCacheBatchSize=1000",
];

/** Starts a real broker whose storage is compared with ours. */
export function startTunedReal(settings: readonly string[] = []): Promise<BenchServer> {
  return startReal([...BOOKIE_TUNING, ...settings]);
}

/** Creates a subscription at the start of a topic, so that the topic retains its messages. */
export async function subscribe({ adminUrl }: BenchServer, topic: string, subscription: string): Promise<void> {
  const path = `${adminUrl}/admin/v2/persistent/${topic.replace("persistent://", "")}`;
  const made = await fetch(path, { method: "PUT" });
  if (!made.ok && made.status !== 409) throw new Error(`cannot create ${topic}: ${made.status} ${await made.text()}`);
  const subscribed = await fetch(`${path}/subscription/${subscription}`, {
    method: "PUT",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ ledgerId: -1, entryId: -1, partitionIndex: -1 }),
  });
  if (!subscribed.ok) throw new Error(`cannot subscribe to ${topic}: ${subscribed.status} ${await subscribed.text()}`);
}

export async function createPartitionedTopic(
  { adminUrl }: BenchServer,
  topic: string,
  partitions: number,
): Promise<void> {
  const made = await fetch(`${adminUrl}/admin/v2/${topic.replace("://", "/")}/partitions`, {
    method: "PUT",
    headers: { "content-type": "application/json" },
    body: `${partitions}`,
  });
  if (!made.ok) throw new Error(`cannot create ${topic}: ${made.status} ${await made.text()}`);
}

/** Deletes a topic with its data and clients, so that it does not affect later measurements. */
export async function deleteTopic({ adminUrl }: BenchServer, topic: string, isPartitioned = false): Promise<void> {
  const path = `${adminUrl}/admin/v2/${topic.replace("://", "/")}${isPartitioned ? "/partitions" : ""}?force=true`;
  const deleted = await fetch(path, { method: "DELETE" });
  if (!deleted.ok) throw new Error(`cannot delete ${topic}: ${deleted.status} ${await deleted.text()}`);
}
