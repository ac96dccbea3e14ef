import type { Disk } from "@pulsewire/runtime";
import { JOURNAL_FOLDER } from "../../bookkeeper/bookie/journal/journal-file.ts";

/** Returns whether a path in a bookie's folder belongs to the journal. */
export function isInJournal(path: string): boolean {
  return path === JOURNAL_FOLDER || path.startsWith(`${JOURNAL_FOLDER}/`);
}

/** Returns the disk of a bookie whose journal is on another disk. Its usage is that of the fuller disk. */
export function splitDisk({ ledgers, journal }: Readonly<Record<"ledgers" | "journal", Disk>>): Disk {
  const of = (path: string): Disk => (isInJournal(path) ? journal : ledgers);
  return {
    open: (path) => of(path).open(path),
    rename: (from, to) => of(from).rename(from, to),
    remove: (path) => of(path).remove(path),
    list: (path) => of(path).list(path),
    syncFolder: (path) => of(path).syncFolder(path),
    usage: async () => {
      const [a, b] = await Promise.all([ledgers.usage(), journal.usage()]);
      // Some file systems report no size.
      return (b.usedBytes / b.totalBytes || 0) > (a.usedBytes / a.totalBytes || 0) ? b : a;
    },
  };
}
