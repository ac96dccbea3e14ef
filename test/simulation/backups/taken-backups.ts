import { createMemoryDisk, type Disk, type Random } from "@pulsewire/runtime";
import { copySnapshot } from "../../../packages/server/src/bookkeeper/bookie/disk/copy-snapshot.ts";
import type { DiskLedgerStorage } from "../../../packages/server/src/bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { openMemoryIndex } from "../../../packages/server/src/bookkeeper/bookie/disk/storage-fixture.ts";
import { takeSnapshots } from "../../../packages/server/src/bookkeeper/bookie/disk/take-snapshots.ts";
import type { IndexLevel } from "../../../packages/server/src/bookkeeper/bookie/entry-log/location-index.ts";
import { ledgerKey } from "../../../packages/server/src/bookkeeper/wire/ledger-key.ts";
import type { MetadataImage } from "../../../packages/server/src/metadata/index.ts";
import type { ClusterDisks } from "../cluster-disks.ts";
import type { History } from "../history.ts";
import { sleep } from "../producing.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";

/** Number of backups of a run. */
const BACKUPS = 2;
/** Maximum time between two attempts, in ms. */
const RETRY_MS_MAX = 500;

export interface Backup {
  /** Virtual time since the start of the run, and the date, in ms. */
  readonly atMs: number;
  readonly dateMs: number;
  /** What the clients had observed when the backup began. */
  readonly history: History;
  readonly metadata: MetadataImage;
  readonly bookies: ReadonlyMap<string, { disk: Disk; index: IndexLevel }>;
}

/** Takes backups at random moments. Repeats one that a crash or a faulty disk ends, as an operator would. */
export async function takeBackups(
  simulated: SimulatedCluster,
  history: History,
  random: Random,
  durationMs: number,
): Promise<Backup[]> {
  const { simulation } = simulated;
  const moments = Array.from({ length: BACKUPS }, () => simulation.elapsedMs + random.float() * durationMs);
  const backups: Backup[] = [];
  for (const [i, atMs] of moments.sort((a, b) => a - b).entries()) {
    await sleep(simulation.clock, Math.max(0, atMs - simulation.elapsedMs));
    while (backups.length === i) {
      try {
        backups.push(await takeBackup(simulated, history));
      } catch (error) {
        simulation.trace.note("backup", String(error));
        await sleep(simulation.clock, random.float() * RETRY_MS_MAX);
      }
    }
  }
  return backups;
}

async function takeBackup({ simulation, cluster, disks }: SimulatedCluster, history: History): Promise<Backup> {
  const processes = cluster.bookies.map(({ id }) => ({ id, ...(disks as ClusterDisks).processOf(id) }));
  simulation.trace.note("backup", "begins");
  const moment = { atMs: simulation.elapsedMs, dateMs: simulation.clock.now(), history: history.copy() };
  // The bookies of a real backup share a process. Here, one of them can crash and never answer.
  const storages = processes.map(({ storage, unlessCrashed }) => ({
    postponeDeletions: () => storage.postponeDeletions(),
    snapshot: async () => {
      const snapshot = await unlessCrashed(storage.snapshot());
      return { ...snapshot, release: () => unlessCrashed(snapshot.release()).catch(() => undefined) };
    },
  }));
  const taken = await takeSnapshots(storages as DiskLedgerStorage[], () => ({
    image: cluster.metadata.image(),
    close: () => undefined,
  }));
  const metadata = taken.metadata.image;
  const exists = (ledgerId: number): boolean => metadata.tree.get(ledgerKey(ledgerId)) !== undefined;
  const copying = processes.map(async ({ id, unlessCrashed }, i) => {
    const copy = { disk: createMemoryDisk(), index: await openMemoryIndex() };
    await unlessCrashed(
      copySnapshot(taken.bookies[i], { from: simulation.diskOf(id), to: copy.disk, index: copy.index, exists }),
    );
    return [id, copy] as const;
  });
  await Promise.allSettled(copying);
  for (const { release } of taken.bookies) await release();
  return { ...moment, metadata, bookies: new Map(await Promise.all(copying)) };
}
