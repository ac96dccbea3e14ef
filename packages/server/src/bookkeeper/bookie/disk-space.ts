import type { Disk } from "@pulsewire/runtime";
import { StorageError } from "./storage-error.ts";
import type { BookieSettings } from "./storage-settings.ts";

const MEGABYTE = 1024 * 1024;

export type DiskUsage = Awaited<ReturnType<Disk["usage"]>>;

/** The space of a storage on a disk that can become full. */
export interface DiskSpace {
  /** Maximum size of a journal file, of an entry log, and of the entries of one checkpoint. */
  readonly fileBytesMax: number;
  /** Sets space aside until the result is disposed. Returns undefined if the disk has too little. */
  claim(bytes: number): Promise<Disposable | undefined>;
  /** Called after each checkpoint, because the used space has changed. */
  onChanged(): void;
}

/** Thrown instead of starting a checkpoint that would fill the disk. */
export class NoSpaceError extends StorageError {
  constructor(bytes: number) {
    super("Failed", `the disk has no space for ${bytes} bytes`);
  }
}

/**
 * Limits the sizes of files and of the write cache. A bookie frees space by copying the live entries of a file before it
 * deletes the file, so a file must fit into the space that remains on a nearly full disk.
 */
export function settingsWithin(settings: BookieSettings, { fileBytesMax }: DiskSpace): BookieSettings {
  const megabytes = fileBytesMax / MEGABYTE;
  return {
    ...settings,
    journalMaxSizeMB: Math.min(settings.journalMaxSizeMB, megabytes),
    journalPreAllocSizeMB: Math.min(settings.journalPreAllocSizeMB, megabytes / 4),
    logSizeLimit: Math.min(settings.logSizeLimit, fileBytesMax),
    dbStorage_writeCacheMaxSizeMb: Math.min(settings.dbStorage_writeCacheMaxSizeMb, 2 * megabytes),
  };
}
