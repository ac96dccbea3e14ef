import { appendId, type EntryRange, type EntryRanges, unionOf, without } from "../../wire/entry-ranges.ts";
import type { EntryLogs } from "../entry-log/entry-logs.ts";
import { decodedRuns } from "../entry-log/location-index.ts";
import type { Run } from "../entry-log/run.ts";
import type { StorageParts } from "./storage-parts.ts";

/** The entries that a bookie has of one ledger. */
export interface StoredEntries {
  readonly intact: EntryRanges;
  /** The entries that the index lists and that have no intact copy, by the id of their log. */
  readonly unreadableByLog: ReadonlyMap<number, EntryRanges>;
}

interface Findings {
  readonly intact: EntryRange[];
  readonly unreadableByLog: Map<number, EntryRange[]>;
}

/** The number of runs that are read at the same time. */
const READS_AHEAD = 8;

/**
 * Reads every entry of the write cache and the index, and returns the result by ledger id.
 * @param onProgress Called with the fraction that has been read.
 */
export async function readStoredEntries(
  { table, index, logs, checkpointer }: Pick<StorageParts, "table" | "index" | "logs" | "checkpointer">,
  onProgress?: (fraction: number) => void,
): Promise<Map<number, StoredEntries>> {
  const found = new Map<number, Findings>();
  for (const ledgerId of table.ids()) {
    const intact: EntryRange[] = [];
    for (const { entryId } of checkpointer.cachedEntries(ledgerId)) appendId(intact, entryId);
    found.set(ledgerId, { intact, unreadableByLog: new Map() });
  }
  const runs = decodedRuns(index.records());
  const { fileBytes } = logs;
  const lengths = new Map(Array.from(logs.all(), ({ logId, lengthBytes }) => [logId, lengthBytes]));
  let readBytes = 0;
  const readRuns = async (): Promise<void> => {
    for await (const run of runs) {
      const findings = found.get(run.ledgerId);
      // The end of a log that no checkpoint covers is about to be deleted, so its entries do not count.
      const lengthBytes = Math.max(0, Math.min(run.lengthBytes, (lengths.get(run.logId) ?? 0) - run.offset));
      if (findings !== undefined) await readRun(logs, { ...run, lengthBytes }, findings);
      readBytes += run.lengthBytes;
      onProgress?.(Math.min(1, readBytes / fileBytes));
    }
  };
  await Promise.all(Array.from({ length: READS_AHEAD }, readRuns));
  return new Map(Array.from(found, ([ledgerId, findings]) => [ledgerId, summaryOf(findings)]));
}

export function unreadableOf({ unreadableByLog }: StoredEntries): EntryRanges {
  return unionOf([...unreadableByLog.values()].flat());
}

async function readRun(logs: EntryLogs, run: Run, { intact, unreadableByLog }: Findings): Promise<void> {
  const block = await logs.read(run);
  for (let i = 0; i < run.count; i++) {
    let ids = intact;
    if (block?.entries[i] === undefined) {
      ids = unreadableByLog.getOrInsert(run.logId, []);
    }
    appendId(ids, run.firstEntryId + i);
  }
}

function summaryOf(findings: Findings): StoredEntries {
  const intact = unionOf(findings.intact);
  // A crash leaves runs that cannot be read, but their entries are elsewhere too.
  const byLog = Array.from(findings.unreadableByLog, ([logId, ids]) => [logId, without(unionOf(ids), intact)] as const);
  return { intact, unreadableByLog: new Map(byLog) };
}
