import type { Disk } from "@pulsewire/runtime";
import { writeCheckpoint } from "../checkpoint/checkpoint.ts";
import type { StorageSnapshot } from "../checkpoint/checkpointer.ts";
import { copyBytes } from "../copy-bytes.ts";
import {
  ENTRY_LOG_FOLDER,
  type EntryLog,
  entryLogPath,
  garbageBytesOf,
  isForeignLog,
  listEntryLogs,
} from "../entry-log/entry-log.ts";
import { EntryLogs } from "../entry-log/entry-logs.ts";
import { copyLiveEntries } from "../entry-log/live-entries.ts";
import { decodedRuns, type IndexLevel, LocationIndex } from "../entry-log/location-index.ts";
import type { Run } from "../entry-log/run.ts";
import type { JournalMark } from "../journal/journal-file.ts";
import { LedgerTable } from "../ledgers/ledger-table.ts";

export interface SnapshotCopyOptions {
  /** The disk of the bookie. */
  readonly from: Disk;
  /** An empty disk. */
  readonly to: Disk;
  /** An open, empty index, which the caller closes. */
  readonly index: IndexLevel;
  /** Returns whether the metadata of the same instant has a ledger. Default: it has all ledgers of the bookie. */
  readonly exists?: (ledgerId: number) => boolean;
  /** Ends the copy with the reason of the signal. */
  readonly signal?: AbortSignal;
}

/** The number of runs to write to the index at once. */
const BATCH_RUNS = 10_000;

/**
 * Writes a storage that has the entries of a snapshot's existing ledgers. Logs without garbage are copied as they are, and
 * so are damaged ones, so that the copy shows the same damage. Returns the position
 * at which the journal of the copy begins.
 */
export async function copySnapshot(snapshot: StorageSnapshot, options: SnapshotCopyOptions): Promise<JournalMark> {
  const { from, to, exists = () => true, signal } = options;
  const { checkpoint } = snapshot;
  const { sequence, limboByDefault } = checkpoint;
  const table = new LedgerTable();
  table.restore(checkpoint.ledgers);
  for (const ledgerId of table.ids()) if (!exists(ledgerId)) table.delete(ledgerId);
  const isLiving = (ledgerId: number): boolean => table.get(ledgerId) !== undefined;
  const index = new LocationIndex(options.index);
  const lastLogId = checkpoint.logs.reduce((last, { logId }) => Math.max(last, logId), 0);
  const rewritten = new EntryLogs(to, snapshot.settings, lastLogId + 1, snapshot.logOwner);
  const rewrite = (log: EntryLog): Promise<number | undefined> =>
    copyLiveEntries(log, {
      write: async (entries) => {
        signal?.throwIfAborted();
        await index.write(await rewritten.write(entries), [], sequence);
      },
    });
  try {
    const wholeIds = new Set<number>();
    const presentIds = new Set(await listEntryLogs(from));
    for (const listed of snapshot.logs) {
      const ledgers = new Map([...listed.ledgers].filter(([ledgerId]) => isLiving(ledgerId)));
      if (ledgers.size === 0) continue;
      wholeIds.add(listed.logId);
      if (!presentIds.has(listed.logId)) continue;
      const log: EntryLog = { ...listed, ledgers, file: await from.open(entryLogPath(listed.logId)) };
      try {
        const isComplete = log.file.sizeBytes >= log.lengthBytes && !(await isForeignLog(log.file, snapshot.logOwner));
        if (isComplete && garbageBytesOf(log) > 0 && (await rewrite(log)) === undefined) wholeIds.delete(log.logId);
        else await copyWhole(log, options);
      } finally {
        await log.file.close();
      }
    }
    const runs: Run[] = [];
    for await (const run of decodedRuns(snapshot.index)) {
      signal?.throwIfAborted();
      if (wholeIds.has(run.logId) && isLiving(run.ledgerId)) runs.push(run);
      if (runs.length === BATCH_RUNS) await index.write(runs.splice(0), [], sequence);
    }
    await index.write(runs, [], sequence);
    const logs = [...checkpoint.logs.filter(({ logId }) => wholeIds.has(logId)), ...rewritten.snapshot()];
    // The entry logs contain all entries of the checkpoint, so the journal continues with an empty file.
    const mark = { fileId: checkpoint.mark.fileId + 1, offset: 0 };
    await writeCheckpoint(to, { sequence, mark, logs, ledgers: table.snapshot(), limboByDefault });
    return mark;
  } finally {
    await rewritten.close();
  }
}

async function copyWhole(log: EntryLog, { to, signal }: SnapshotCopyOptions): Promise<void> {
  const copy = await to.open(entryLogPath(log.logId));
  try {
    await copyBytes(log.file, Math.min(log.lengthBytes, log.file.sizeBytes), copy, signal);
    await copy.sync();
  } finally {
    await copy.close();
  }
  await to.syncFolder(ENTRY_LOG_FOLDER);
}
