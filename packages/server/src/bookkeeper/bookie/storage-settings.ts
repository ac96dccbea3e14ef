import {
  count,
  flag,
  list,
  megabytes,
  parseSettingsOf,
  positive,
  type SettingTable,
  share,
  text,
} from "../../setting-table.ts";

/** Settings of a bookie's storage, with BookKeeper's names. */
export interface BookieSettings {
  /**
   * Folder for the journals of all bookies, usually on a disk of its own. Needs a data directory. The path of the data
   * directory moves the journals back into it. Default: none.
   */
  journalDirectory: string;
  /** The same as `journalDirectory`, and takes precedence. Only the first folder is used. Default: none. */
  journalDirectories: readonly string[];
  /** Timeout of a bookie's metadata session in milliseconds. 0 stands for the timeout of the brokers. Default: 0. */
  zkTimeout: number;
  /**
   * Whether to sync entries to disk before they are acknowledged. If false, acknowledged entries survive a crash of the
   * process but not of the machine. Default: true.
   */
  journalSyncData: boolean;
  /** Maximum milliseconds that an entry waits for other entries, so that they are synced together. Default: 2. */
  journalMaxGroupWaitMSec: number;
  /** Size in bytes at which a group of entries is written without further waiting. Default: 524,288. */
  journalBufferedWritesThreshold: number;
  /**
   * Whether to write entries as soon as the disk is idle, instead of waiting `journalMaxGroupWaitMSec`. Entries that
   * arrive during a sync are still grouped. Default: true (BookKeeper: false).
   */
  journalFlushWhenQueueEmpty: boolean;
  /**
   * Megabytes to allocate in advance for a journal file, because syncing a file takes longer if it grows. 0 disables
   * the allocation. Default: 0.25 (BookKeeper: 16).
   */
  journalPreAllocSizeMB: number;
  /** Size in megabytes at which a new journal file is created. Default: 512 (BookKeeper: 2048). */
  journalMaxSizeMB: number;
  /**
   * Size of the write cache in megabytes. The cache contains entries that are not in entry logs yet. One half is filled
   * while the other half is written to disk. Default: 64.
   */
  dbStorage_writeCacheMaxSizeMb: number;
  /** Size in megabytes of the cache for entries read from entry logs. Default: 16. */
  dbStorage_readAheadCacheMaxSizeMb: number;
  /**
   * Maximum number of entries to read at once. A change affects only entries that are written afterwards. Default: 100.
   */
  dbStorage_readAheadCacheBatchSize: number;
  /**
   * Maximum milliseconds that an entry waits for space in the write cache. Afterwards the entry is rejected. Default:
   * 10,000.
   */
  dbStorage_maxThrottleTimeMs: number;
  /** Maximum milliseconds between checkpoints, and between searches for space to free. Default: 60,000. */
  flushInterval: number;
  /** Size in bytes at which a new entry log is created. Default: 128 MiB (BookKeeper: 1 GiB). */
  logSizeLimit: number;
  /**
   * Fraction of live entries below which a minor compaction rewrites an entry log. 0 disables minor compactions.
   * Default: 0.2.
   */
  minorCompactionThreshold: number;
  /** Maximum seconds between minor compactions. 0 disables them. Default: 3600. */
  minorCompactionInterval: number;
  /**
   * Fraction of live entries below which a major compaction rewrites an entry log. 0 disables major compactions.
   * Default: 0.8.
   */
  majorCompactionThreshold: number;
  /** Maximum seconds between major compactions. 0 disables them. Default: 86,400. */
  majorCompactionInterval: number;
  /**
   * Milliseconds between garbage collections, which delete the entries of deleted ledgers. 0 disables them. Default:
   * 900,000.
   */
  gcWaitTime: number;
  /** Fraction of used disk space at which a bookie becomes read-only. Default: 0.95. */
  diskUsageThreshold: number;
  /** Fraction of used disk space below which a read-only bookie becomes writable again. Default: 0.90. */
  diskUsageLwmThreshold: number;
  /** Milliseconds between checks of the disk usage. Default: 10,000. */
  diskCheckInterval: number;
  /**
   * Megabytes that a data directory sets aside, and frees when its disk is full. At most a twentieth of the disk is used.
   * 0 disables the reserve. Pulsewire only. Default: 16.
   */
  diskReserveMb: number;
}

export const BOOKIE_SETTINGS: SettingTable<BookieSettings> = {
  journalDirectory: [text, ""],
  journalDirectories: [list, []],
  zkTimeout: [count, 0],
  journalSyncData: [flag, true],
  journalMaxGroupWaitMSec: [count, 2],
  journalBufferedWritesThreshold: [positive, 512 * 1024],
  journalFlushWhenQueueEmpty: [flag, true],
  journalPreAllocSizeMB: [{ kind: "number", min: 0, max: 64 }, 0.25],
  journalMaxSizeMB: [megabytes, 512],
  dbStorage_writeCacheMaxSizeMb: [megabytes, 64],
  dbStorage_readAheadCacheMaxSizeMb: [megabytes, 16],
  dbStorage_readAheadCacheBatchSize: [{ kind: "integer", min: 1, max: 1000 }, 100],
  dbStorage_maxThrottleTimeMs: [count, 10_000],
  flushInterval: [positive, 60_000],
  logSizeLimit: [{ kind: "integer", min: 1024, max: 2 ** 31 - 1 }, 128 * 1024 ** 2],
  minorCompactionThreshold: [share, 0.2],
  minorCompactionInterval: [count, 3600],
  majorCompactionThreshold: [share, 0.8],
  majorCompactionInterval: [count, 86_400],
  gcWaitTime: [count, 900_000],
  diskUsageThreshold: [share, 0.95],
  diskUsageLwmThreshold: [share, 0.9],
  diskCheckInterval: [positive, 10_000],
  diskReserveMb: [count, 16],
};

/** Returns how much garbage is not worth freeing, in each of the journal, the entry logs and the index. */
export function slackBytesOf({ logSizeLimit }: BookieSettings): number {
  return Math.min(256 * 1024, logSizeLimit / 8);
}

export function bookieSettingNames(): readonly string[] {
  return Object.keys(BOOKIE_SETTINGS);
}

/**
 * Validates settings and fills in defaults.
 * @throws TypeError for an unknown setting or an invalid value.
 */
export function parseBookieSettings(given: Readonly<Record<string, unknown>> = {}): BookieSettings {
  return parseSettingsOf(BOOKIE_SETTINGS, given);
}
