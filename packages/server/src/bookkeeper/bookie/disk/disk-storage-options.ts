import type { Clock, Disk } from "@pulsewire/runtime";
import type { DiskSpace, DiskUsage } from "../disk-space.ts";
import type { IndexLevel } from "../entry-log/location-index.ts";
import type { JournalEnd } from "../journal/journal-end.ts";
import type { LostLedgers } from "../ledgers/deleted-ledgers.ts";
import type { Damage, StorageError } from "../storage-error.ts";
import type { BookieSettings } from "../storage-settings.ts";

/** Sizes that a storage cannot measure itself. */
export interface DiskGauges {
  /** Returns the size of the files that hold the records of the index. */
  indexBytes(): Promise<number>;
  /** Returns the usage of the disk at its last check, if there was one. */
  usage(): DiskUsage | undefined;
}

export interface DiskLedgerStorageOptions {
  disk: Disk;
  clock: Clock;
  /** The open index. The storage owns the index and closes it. A missing index is rebuilt from the entry logs. */
  index: IndexLevel;
  /** Identifies the bookie and its cluster. Files of another owner are not used. Default: no such check. */
  owner?: string;
  /** The same for entry logs. It outlives a restore, because a backup has copies of them. */
  logOwner?: string;
  /** Settings that differ from the defaults. */
  settings?: Partial<BookieSettings>;
  /**
   * Returns the ledgers that this bookie may have stored before it lost data. Called only if the disk is empty or
   * damaged. The returned ledgers are then in limbo. Default: no ledgers for an empty disk, all ledgers for a damaged
   * one.
   */
  lostLedgers?: () => Promise<LostLedgers>;
  /** The free space of the disk. Default: the storage writes until the disk fails. */
  space?: DiskSpace;
  /** Default: the sizes are reported as 0, and the index is never compacted. */
  gauges?: DiskGauges;
  /** Stores the end of the journal outside this disk, so that a truncated journal can be detected. */
  end?: JournalEnd;
  /** Called for each damaged part of a file that is found when the storage is opened. */
  onDamage?: (damage: Damage) => void;
  /** Called with the reason when the storage cannot write, and with `undefined` when it can write again. */
  onHealthChange?: (failure: StorageError | undefined) => void;
  /** Called when a background task fails. The storage retries the task. */
  onError?: (error: unknown) => void;
}
