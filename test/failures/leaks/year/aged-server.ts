import { cpSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createMemoryMessenger, createMemoryNetwork } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import type { RunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";
import { ClusterTime } from "../../../../packages/server/src/control/cluster-time.ts";
import { openTestCluster, type TestCluster } from "../../../../packages/server/src/testing/test-cluster.ts";
import { folderBytes } from "../../../support/folder-size.ts";

/** The sizes are small, so that a few days fill several files. */
const SETTINGS = {
  brokerDeduplicationEnabled: true,
  brokerDeleteInactiveTopicsEnabled: true,
  defaultRetentionTimeInMinutes: 24 * 60,
  defaultRetentionSizeInMB: -1,
  journalMaxSizeMB: 1,
  logSizeLimit: 1024 * 1024,
};

/** How often a move of the clock stops for periodic work. */
const STOPS = 4;

/** Returns the bytes that this process has read and written. Needs Linux. */
export function transferredBytes(): { read: number; written: number } {
  const [read = 0, written = 0] = readFileSync("/proc/self/io", "utf8").match(/\d+/g)?.map(Number) ?? [];
  return { read, written };
}

/** A cluster whose virtual time continues across restarts. It has no ports. */
export class AgedServer {
  t!: TestCluster;
  readonly #dataDir: string | undefined;
  #time: ClusterTime | undefined;
  #startBytes = 0;

  constructor(dataDir: string | undefined) {
    this.#dataDir = dataDir;
  }

  async start(): Promise<void> {
    const platform = { ...createNodeRuntime(), messenger: createMemoryMessenger(), network: createMemoryNetwork() };
    this.#time = new ClusterTime(platform, { isVirtual: true, traffic: undefined, startMs: this.#time?.clock.now() });
    this.#time.clock.stopsMax = STOPS;
    const ignore = (): void => undefined;
    const logger = { debug: ignore, info: ignore, warn: ignore, error: console.error };
    const place = this.#dataDir === undefined ? {} : { dataDir: this.#dataDir };
    const options = { ...place, brokers: 2, settings: SETTINGS, logger, pitfalls: false };
    const before = transferredBytes().read;
    this.t = await openTestCluster(platform, this.#time, options, "memory");
    this.#startBytes = transferredBytes().read - before;
  }

  async restart(): Promise<void> {
    await this.t.close();
    await this.start();
  }

  /** Starts again with the files as they are now, without anything that a regular stop writes. */
  async crash(): Promise<void> {
    const dataDir = this.#dataDir as string;
    const copy = `${dataDir}-crashed`;
    await this.t.settle();
    // LevelDB's own thread can replace files during the copy.
    const listing = (): string => `${readdirSync(dataDir, { recursive: true })} ${folderBytes(dataDir)}`;
    for (let before = ""; before !== listing();) {
      before = listing();
      rmSync(copy, { recursive: true, force: true });
      try {
        cpSync(dataDir, copy, { recursive: true, filter: (path) => !path.endsWith("reserve") });
      } catch (error) {
        if (before === listing()) throw error;
      }
    }
    await this.t.close();
    rmSync(dataDir, { recursive: true });
    renameSync(copy, dataDir);
    await this.start();
  }

  /** Replaces all nodes, as a reset to a snapshot does. */
  async reset(): Promise<void> {
    await this.t.cluster.restore(await this.t.snapshot());
  }

  /** Whether each bookie's list of deleted ledgers has been full. Until then, the list makes each checkpoint longer. */
  get hasForgottenLedgers(): boolean {
    const firstIds = Array.from({ length: 100 }, (_, id) => id);
    const { bookies } = this.t.cluster as RunningCluster;
    return bookies.every(({ bookie }) => firstIds.some((id) => bookie.storage.mayBeForgotten(id)));
  }

  /** Returns what the cluster holds. */
  measure(): Record<string, number> {
    const { metadata, bookies } = this.t.cluster as RunningCluster;
    const keys = [...metadata.image().tree.entries()];
    const dataDir = this.#dataDir;
    return {
      timers: this.#time?.clock.pendingTimers ?? 0,
      metadataBytes: keys.reduce((sum, [key, { value }]) => sum + key.length + value.length, 0),
      storedBytes: bookies.reduce((sum, { bookie }) => sum + bookie.storage.storedBytes, 0),
      ...(dataDir !== undefined && {
        bookieFileBytes: folderBytes(join(dataDir, "bookies")),
        metadataFileBytes: folderBytes(join(dataDir, "metadata")),
        files: readdirSync(dataDir, { recursive: true }).length,
        openFiles: readdirSync("/proc/self/fd").length,
        startBytes: this.#startBytes,
      }),
    };
  }
}
