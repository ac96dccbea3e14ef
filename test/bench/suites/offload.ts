import { cpus } from "node:os";
import { join } from "node:path";
import {
  AZURE_ACCOUNT,
  BUCKET,
  type ObjectStoreServer,
  type ServerName,
  startObjectStore,
} from "../../interop/object-stores/servers.ts";
import { offloadDriverMissing, realOffloadSettings } from "../../interop/real-offloader.ts";
import { root } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import { settleDisk } from "../disk.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import type { Measured, Memory, OffloadRun } from "../programs/offload.ts";
import { mediansOf, orderOf } from "../rounds.ts";
import { type BenchServer, flagsOf, realMissing, STORAGE_SIZES, startDurable, startTunedReal } from "../servers.ts";

const REAL = "Apache Pulsar";
const STORE = "bare MinIO";
/** Minimum share of the rate of the object store alone. */
const SHARE = 0.5;
/** Buffers for the uploaded parts and for reads, and garbage. */
const ADDITIONAL_MEMORY_MB = 300;

/** Settings of both servers. */
const COMMON = [
  ...STORAGE_SIZES,
  // Messages are read from the object store only when the bookies have deleted their copies.
  "managedLedgerOffloadDeletionLagMs=0",
  "managedLedgerMaxSizePerLedgerMbytes=500",
  "managedLedgerMinLedgerRolloverTimeMinutes=0",
];

/** Memory that offloading one ledger of 1 GB may add. */
const LEDGER_MEMORY_MB = 200;
const ONE_LEDGER = ["managedLedgerMaxSizePerLedgerMbytes=2000", "managedLedgerMaxEntriesPerLedger=1000000"];
const SERVICES: Readonly<Record<string, ServerName>> = { S3: "minio", Azure: "azurite", Google: "fakestorage" };

function startOurs({ bundles }: Context, store: ObjectStoreServer, settings: readonly string[]): Promise<BenchServer> {
  // The driver of Azure reads the account from the environment.
  Object.assign(process.env, AZURE_ACCOUNT);
  const own = Object.entries(store.settings).map(([name, value]) => `${name}=${value}`);
  return startDurable(bundles.cli, ["--bookies", "1", ...flagsOf([...own, ...settings])]);
}

async function ledgerMemory(context: Context, service: string, name: ServerName): Promise<Figure> {
  await using store = await startObjectStore(name, join(root, ".cache"));
  const { serviceUrl, adminUrl, pid, stop } = await startOurs(context, store, ONE_LEDGER);
  try {
    context.progress(`${OURS}: offload of one ledger to ${name}`);
    const command = [process.execPath, context.bundles.offload, serviceUrl, adminUrl, String(pid), "1000"] as const;
    const { lines } = await output(command, {}, 1_800_000);
    const { memoryBeforeMb, memoryPeakMb } = JSON.parse(lines.at(-1) as string) as Memory;
    const what = `added memory, ledger of 1 GB to ${service}`;
    return { what, who: OURS, value: memoryPeakMb - memoryBeforeMb, unit: "MB", more: false, target: LEDGER_MEMORY_MB };
  } finally {
    await stop();
  }
}

async function measure(
  { bundles, quick, progress }: Context,
  who: string,
  start: (store: ObjectStoreServer) => Promise<BenchServer>,
): Promise<OffloadRun> {
  await using store = await startObjectStore("minio", join(root, ".cache"));
  const server = await start(store);
  try {
    const megabytes = quick ? 1000 : 10_000;
    progress(`${who}: offload of ${megabytes} MB`);
    const { serviceUrl, adminUrl, pid } = server;
    const args = [serviceUrl, adminUrl, String(pid), String(megabytes), store.endpoint, String(store.pid), BUCKET];
    const { lines } = await output([process.execPath, bundles.offload, ...args], {}, 1_800_000);
    return JSON.parse(lines.at(-1) as string) as OffloadRun;
  } finally {
    await server.stop();
  }
}

function figuresOf(who: string, run: OffloadRun): Figure[] {
  const { offload, read, bookies, storeWrite, storeRead, memoryBeforeMb, memoryPeakMb } = run;
  const rate = (what: string, measured: Measured, alone?: Measured): Figure[] => {
    const figure = { what, who, value: measured.mbPerSecond, unit: "MB/s" };
    if (alone === undefined || who !== OURS) return [figure];
    const limit = alone.mbPerSecond;
    return [
      { ...figure, target: SHARE * limit },
      { ...figure, who: STORE, value: limit },
    ];
  };
  const memory = { what: "highest memory during the offload and the reads", unit: "MB", more: false };
  return [
    ...rate("offloaded", offload, storeWrite),
    ...rate("read from tiered storage", read, storeRead),
    ...rate("read from the bookies before", bookies),
    { what: "server's CPU reading tiered storage", who, value: read.cpuMsPerMb.server, unit: "ms/MB", more: false },
    { what: "memory before the offload", who, value: memoryBeforeMb, unit: "MB", more: false },
    {
      ...{ ...memory, who, value: memoryPeakMb },
      ...(who === OURS ? { target: memoryBeforeMb + ADDITIONAL_MEMORY_MB } : {}),
    },
  ];
}

/** Describes the CPU time of a transfer, and the rate at which it would use all processors. */
function costOf(what: string, { cpuMsPerMb }: Measured): string {
  const { client, server, store } = cpuMsPerMb;
  const limit = (1000 * cpus().length) / (client + server + store);
  const [a, b, c] = [client, server, store].map((ms) => ms.toFixed(1));
  return `${what}: ${a} ms of CPU time per MB in the client, ${b} in the server and ${c} in MinIO, so at most ${limit.toFixed(0)} MB/s.`;
}

async function run(context: Context): Promise<Findings> {
  const missing = realMissing() ?? offloadDriverMissing();
  const start = (who: string, store: ObjectStoreServer): Promise<BenchServer> =>
    who === OURS
      ? startOurs(context, store, COMMON)
      : startTunedReal([...realOffloadSettings(store.endpoint), ...COMMON]);
  const figures: Figure[] = [];
  const notes = [`All processes share ${cpus().length} processors.`];
  for (let round = 0; round < (context.quick ? 1 : 2); round++) {
    for (const who of orderOf(missing === undefined ? [OURS, REAL] : [OURS], round)) {
      settleDisk();
      const measured = await measure(context, who, (store) => start(who, store));
      figures.push(...figuresOf(who, measured));
      notes.push(
        costOf(`Offload by ${who}, round ${round + 1}`, measured.offload),
        costOf(`Read from tiered storage of ${who}, round ${round + 1}`, measured.read),
      );
      if (who === OURS) notes.push(costOf(`Read from MinIO alone, round ${round + 1}`, measured.storeRead));
    }
  }
  if (missing !== undefined) notes.push(`${REAL} skipped: ${missing}`);
  return { figures: mediansOf(figures), notes };
}

async function measureMemory(context: Context): Promise<Findings> {
  const figures: Figure[] = [];
  for (const [service, name] of Object.entries(SERVICES)) figures.push(await ledgerMemory(context, service, name));
  return { figures, notes: [] };
}

/** Offloads one large ledger to a stand-in for each cloud service. */
export const offloadMemory: Suite = { name: "offload-memory", title: "Memory of an offload", run: measureMemory };

/** Offloads a topic to an S3-compatible object store on this machine, and reads it there. */
export const offload: Suite = { name: "offload", title: "Tiered storage", run };
