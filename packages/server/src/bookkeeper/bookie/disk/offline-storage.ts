import { appendId, type EntryRange, type EntryRanges, unionOf, without } from "../../wire/entry-ranges.ts";
import type { LedgerCopy } from "../../wire/ledger-copy.ts";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { salvageLog } from "../entry-log/compaction.ts";
import { entryLogPath } from "../entry-log/entry-log.ts";
import { decodedRuns } from "../entry-log/location-index.ts";
import type { Run } from "../entry-log/run.ts";
import { RecordKind } from "../records/entry-record.ts";
import { parseBookieSettings } from "../storage-settings.ts";
import type { DiskLedgerStorageOptions } from "./disk-storage-options.ts";
import type { StorageParts } from "./storage-parts.ts";
import { recoverStorage } from "./storage-recovery.ts";

export interface StoredCopy extends LedgerCopy {
  /** The damaged entries in existing files, by the path of the file. */
  readonly damagedIn: ReadonlyMap<string, EntryRanges>;
}

interface Findings {
  readonly intact: EntryRange[];
  readonly unreadableByLog: Map<number, EntryRange[]>;
}

/** The number of runs that are read at the same time. */
const READS_AHEAD = 8;

/** The storage of a stopped bookie, for a check or a repair. It opens as in a start, and does nothing in the background. */
export class OfflineStorage implements AsyncDisposable {
  readonly #parts: StorageParts;

  private constructor(parts: StorageParts) {
    this.#parts = parts;
  }

  static async open(options: DiskLedgerStorageOptions): Promise<OfflineStorage> {
    return new OfflineStorage(await recoverStorage(options, parseBookieSettings({ ...options.settings })));
  }

  /**
   * Reads every entry, and returns the copies by ledger id.
   * @param onProgress Called with the fraction that has been read.
   */
  async readAll(onProgress: (fraction: number) => void): Promise<Map<number, StoredCopy>> {
    const { table, index, logs, checkpointer } = this.#parts;
    const found = new Map<number, Findings>();
    for (const ledgerId of table.ids()) {
      const intact: EntryRange[] = [];
      for (const { entryId } of checkpointer.cachedEntries(ledgerId)) appendId(intact, entryId);
      found.set(ledgerId, { intact, unreadableByLog: new Map() });
    }
    const runs = decodedRuns(index.records());
    const { fileBytes } = logs;
    let readBytes = 0;
    const readRuns = async (): Promise<void> => {
      for await (const run of runs) {
        const findings = found.get(run.ledgerId);
        if (findings !== undefined) await this.#readRun(run, findings);
        readBytes += run.lengthBytes;
        onProgress(Math.min(1, readBytes / fileBytes));
      }
    };
    await Promise.all(Array.from({ length: READS_AHEAD }, readRuns));
    const logIds = new Set(Array.from(logs.all(), ({ logId }) => logId));
    return new Map(Array.from(found, ([id, findings]) => [id, this.#copyOf(id, findings, logIds)]));
  }

  async #readRun(run: Run, { intact, unreadableByLog }: Findings): Promise<void> {
    const block = await this.#parts.logs.read(run);
    for (let i = 0; i < run.count; i++) {
      let ids = intact;
      if (block?.entries[i] === undefined) {
        ids = unreadableByLog.get(run.logId) ?? [];
        unreadableByLog.set(run.logId, ids);
      }
      appendId(ids, run.firstEntryId + i);
    }
  }

  #copyOf(ledgerId: number, findings: Findings, logIds: ReadonlySet<number>): StoredCopy {
    const { table } = this.#parts;
    const intact = unionOf(findings.intact);
    // A crash leaves runs that cannot be read, but their entries are elsewhere too.
    const byLog = Array.from(findings.unreadableByLog, ([logId, ids]) => ({
      logId,
      ids: without(unionOf(ids), intact),
    }));
    return {
      intact,
      damaged: unionOf(byLog.flatMap(({ ids }) => ids)),
      damagedIn: new Map(
        byLog.filter(({ logId }) => logIds.has(logId)).map(({ logId, ids }) => [entryLogPath(logId), ids]),
      ),
      isInLimbo: table.isInLimbo(ledgerId),
      lac: table.get(ledgerId)?.lac ?? -1,
    };
  }

  /** Returns `undefined` if the storage has no intact copy. */
  async read(ledgerId: number, entryId: number): Promise<LedgerEntry | undefined> {
    const found = await this.#parts.reader.read(ledgerId, entryId);
    return typeof found === "string" ? undefined : found;
  }

  /** Stores an entry of another bookie. It is durable after `flush`. */
  async add(entry: LedgerEntry): Promise<void> {
    const { table, journal, checkpointer } = this.#parts;
    if (table.admit(entry, true) !== "Ok") return;
    // The payload is a view of a whole run, which the cache would otherwise keep in memory.
    const own = { ...entry, payload: entry.payload.slice() };
    journal.appendEntry(own, true);
    table.added(own, checkpointer.put(own), true);
    if (checkpointer.due) await this.flush();
  }

  /** Ends the limbo of all ledgers but some. The others must be closed or deleted. Durable after `flush`. */
  endLimbosExcept(kept: ReadonlySet<number>): void {
    const { table, journal } = this.#parts;
    for (const ledgerId of table.limboIds()) {
      if (kept.has(ledgerId)) continue;
      table.fence(ledgerId);
      table.endLimbo(ledgerId);
      for (const kind of [RecordKind.Fence, RecordKind.EndOfLimbo]) journal.appendRecord(kind, ledgerId);
    }
  }

  /** Replaces the entry logs among some paths with copies of their intact entries. */
  async replaceLogs(paths: readonly string[]): Promise<void> {
    const { logs, checkpointer } = this.#parts;
    const damaged = [...logs.all()].filter(({ logId }) => paths.includes(entryLogPath(logId)));
    for (const log of damaged) logs.retire(log);
    for (const log of damaged) await checkpointer.replace(log, salvageLog);
  }

  flush(): Promise<void> {
    return this.#parts.checkpointer.checkpoint();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { journal, checkpointer } = this.#parts;
    await journal.close().finally(() => checkpointer.close());
  }
}
