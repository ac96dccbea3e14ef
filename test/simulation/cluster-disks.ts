import type { Random } from "@pulsewire/runtime";
import type { DiskFaults, Simulation } from "@pulsewire/simulator";
import type { DiskLedgerStorage } from "../../packages/server/src/bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { DiskUsageMonitor } from "../../packages/server/src/bookkeeper/bookie/disk/disk-usage-monitor.ts";
import type { InternalClusterOptions } from "../../packages/server/src/cluster/options/resolved-options.ts";
import { BOOKIE_SETTINGS, BookieDisk } from "./bookie-disk.ts";

type StorageFor = NonNullable<InternalClusterOptions["storageFor"]>;

/** Probability that a crash destroys the index, which is then rebuilt. */
const INDEX_LOST_PROBABILITY = 0.3;

/** The simulated disks of a cluster's bookies. Each process of a bookie opens what the previous one left. */
export class ClusterDisks {
  /** Unreadable parts of files, one line each. */
  readonly damage: { bookie: string; what: string }[] = [];
  readonly #simulation: Simulation;
  readonly #random: Random;
  readonly #disks = new Map<string, BookieDisk>();
  readonly #running = new Map<string, { storage: DiskLedgerStorage; crashed: PromiseWithResolvers<void> }>();
  readonly #calm: Partial<DiskFaults>;

  /** @param calm Faults that are always active: the duration of operations, and what a crash removes. */
  constructor(simulation: Simulation, random: Random, calm: Partial<DiskFaults>) {
    this.#simulation = simulation;
    this.#random = random;
    this.#calm = calm;
  }

  /** The option `storageFor` of the cluster. */
  readonly storageFor: StorageFor = async (id, { clock, lostLedgers, wipe }) => {
    const disk = this.#diskOf(id);
    if (wipe) disk.wipe();
    let monitor: DiskUsageMonitor | undefined;
    const damagesBefore = this.damage.length;
    const index = this.#random.float() < INDEX_LOST_PROBABILITY ? "lost" : "kept";
    const onHealthChange = (): void => monitor?.update();
    const storage = await disk.open({ clock, index, lostLedgers, onHealthChange });
    this.#running.set(id, { storage, crashed: Promise.withResolvers() });
    const damage = this.damage.slice(damagesBefore).filter(({ bookie }) => bookie === id);
    return {
      storage,
      damagedFiles: damage.map(({ what }) => what),
      watch: (bookie) => {
        const settings = BOOKIE_SETTINGS;
        const onError = this.#noting(id);
        monitor = new DiskUsageMonitor({
          clock,
          disk: this.#simulation.diskOf(id),
          bookie,
          settings,
          onError,
          onRecovered: () => undefined,
        });
        monitor.update();
        monitor.check();
        return monitor;
      },
    };
  };

  /** Ends the node of a killed bookie, and with it all pending operations. */
  crash(id: string): void {
    this.#simulation.crash(id);
    this.#running.get(id)?.crashed.resolve();
    this.#running.delete(id);
  }

  /** Returns the storage of a bookie's process, and a way to wait for its work. Throws if the bookie is down. */
  processOf(id: string): { storage: DiskLedgerStorage; unlessCrashed<T>(work: Promise<T>): Promise<T> } {
    const running = this.#running.get(id);
    if (running === undefined) throw new Error(`${id} is down`);
    const fail = (): Promise<never> => Promise.reject(new Error(`${id} has crashed`));
    return {
      storage: running.storage,
      unlessCrashed: (work) => Promise.race([work, running.crashed.promise.then(fail)]),
    };
  }

  /** Starts the node for the bookie's next process. */
  restart(id: string): void {
    if (this.#simulation.stateOf(id) === "crashed") this.#simulation.restart(id);
  }

  /** Bookies that cannot write to their disk. */
  get failed(): string[] {
    return [...this.#disks].filter(([, disk]) => disk.failed).map(([id]) => id);
  }

  /** The faults of a bookie's disk, which the caller can change. */
  faultsOf(id: string): DiskFaults {
    return this.#simulation.diskOf(id).faults;
  }

  /** Resets a fault of a disk. */
  calm(id: string, what: keyof DiskFaults): void {
    this.faultsOf(id)[what] = this.#calm[what] ?? 0;
  }

  /** Number of faults that occurred in crashes, by kind. */
  get losses(): Record<string, number> {
    const all = [...this.#disks.keys()].map((id) => this.#simulation.diskOf(id).losses);
    const sum = (what: "files" | "torn" | "names"): number => all.reduce((so, losses) => so + losses[what], 0);
    return { unsyncedBytesLost: sum("files"), writeTorn: sum("torn"), unsyncedNameLost: sum("names") };
  }

  #diskOf(id: string): BookieDisk {
    return this.#disks.getOrInsertComputed(
      id,
      () =>
        new BookieDisk({
          id,
          simulation: this.#simulation,
          onDamage: ({ file, fromOffset, toOffset, detail }) => {
            this.damage.push({ bookie: id, what: `${id}: ${file} ${fromOffset}-${toOffset}: ${detail}` });
            this.#simulation.trace.note(id, `damage: ${file} ${fromOffset}-${toOffset}: ${detail}`);
          },
          onError: this.#noting(id),
        }),
    );
  }

  #noting(id: string): (error: unknown) => void {
    return (error) => this.#simulation.trace.note(id, `housekeeping: ${String(error)}`);
  }
}
