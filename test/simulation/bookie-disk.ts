import type { Clock } from "@pulsewire/runtime";
import type { Simulation } from "@pulsewire/simulator";
import { DiskLedgerStorage } from "../../packages/server/src/bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { copyOfIndex, openMemoryIndex } from "../../packages/server/src/bookkeeper/bookie/disk/storage-fixture.ts";
import type { IndexLevel } from "../../packages/server/src/bookkeeper/bookie/entry-log/location-index.ts";
import type { LostLedgers } from "../../packages/server/src/bookkeeper/bookie/ledgers/deleted-ledgers.ts";
import type { Damage } from "../../packages/server/src/bookkeeper/bookie/storage-error.ts";
import {
  type BookieSettings,
  parseBookieSettings,
} from "../../packages/server/src/bookkeeper/bookie/storage-settings.ts";

/** Small values, so that even a short run includes checkpoints, new files, clean-ups, replays and full disks. */
export const BOOKIE_SETTINGS: BookieSettings = parseBookieSettings({
  flushInterval: 700,
  journalMaxSizeMB: 1,
  logSizeLimit: 20_000,
  dbStorage_writeCacheMaxSizeMb: 1,
  minorCompactionInterval: 3,
  majorCompactionInterval: 20,
  diskCheckInterval: 500,
});

/** Closes the index of a process that failed before it served requests. */
async function leftOf(index: IndexLevel): Promise<IndexLevel> {
  if (index.status !== "open") await index.open();
  return copyOfIndex(index);
}

export interface BookieDiskOptions {
  /** Name of the bookie and of its node. */
  id: string;
  simulation: Simulation;
  onDamage: (damage: Damage) => void;
  onError: (error: unknown) => void;
}

export interface BookieDiskOpening {
  /** Clock of the process that opens the disk. */
  clock: Clock;
  /** Whether the index survived the crash. A lost index is rebuilt from the entry logs. */
  index: "kept" | "lost";
  lostLedgers?: () => Promise<LostLedgers>;
  /** Called when the storage fails or recovers. */
  onHealthChange?: () => void;
}

/** The simulated disk of a bookie. Each process of the bookie opens it and ends with a crash of its node. */
export class BookieDisk {
  readonly #options: BookieDiskOptions;
  #index: IndexLevel | undefined;
  #storage: DiskLedgerStorage | undefined;

  constructor(options: BookieDiskOptions) {
    this.#options = options;
  }

  /** Whether the current process cannot write. */
  get failed(): boolean {
    return this.#storage?.failure !== undefined;
  }

  /** Opens what the previous process left on the disk. If this fails, the index is lost too. */
  async open({ clock, index, lostLedgers, onHealthChange }: BookieDiskOpening): Promise<DiskLedgerStorage> {
    const { id, simulation, onDamage, onError } = this.#options;
    const before = index === "kept" ? this.#index : undefined;
    this.#index = undefined;
    const level = before === undefined ? await openMemoryIndex() : await leftOf(before);
    this.#storage = undefined;
    const storage = await DiskLedgerStorage.open({
      disk: simulation.diskOf(id),
      clock,
      index: level,
      owner: id,
      logOwner: id,
      settings: BOOKIE_SETTINGS,
      ...(lostLedgers === undefined ? {} : { lostLedgers }),
      onDamage,
      ...(onHealthChange === undefined ? {} : { onHealthChange }),
      onError,
    });
    this.#index = level;
    this.#storage = storage;
    return storage;
  }

  /** Empties the disk. */
  wipe(): void {
    this.#options.simulation.diskOf(this.#options.id).wipe();
    this.#index = undefined;
  }

  /** Deletes the index, so that the next process rebuilds it. */
  loseIndex(): void {
    this.#index = undefined;
  }
}
