import type { Disk } from "@pulsewire/runtime";
import { appendId, type EntryRange, type EntryRanges, includesId, unionOf, without } from "../../wire/entry-ranges.ts";
import type { LedgerCopy } from "../../wire/ledger-copy.ts";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { salvageLog } from "../entry-log/compaction.ts";
import { entryLogPath } from "../entry-log/entry-log.ts";
import { decodedRuns } from "../entry-log/location-index.ts";
import type { Run } from "../entry-log/run.ts";
import { JOURNAL_HEADER_BYTES, listJournalFiles } from "../journal/journal-file.ts";
import { replayPart } from "../journal/journal-replay.ts";
import { entryOf, isEntry, type RecordHead, RecordKind } from "../records/entry-record.ts";
import { parseBookieSettings } from "../storage-settings.ts";
import type { DiskLedgerStorageOptions } from "./disk-storage-options.ts";
import type { StorageParts } from "./storage-parts.ts";
import { recoverStorage } from "./storage-recovery.ts";

export interface StoredCopy extends LedgerCopy {
  /** The damaged entries in existing files, by the path of the file. */
  readonly damagedIn: ReadonlyMap<string, EntryRanges>;
  /** The entries that only the journal has, from before the checkpoint. They count as intact, but a start ignores them. */
  readonly onlyInJournal: EntryRanges;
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
  readonly #disk: Disk;

  private constructor(parts: StorageParts, disk: Disk) {
    this.#parts = parts;
    this.#disk = disk;
  }

  static async open(options: DiskLedgerStorageOptions): Promise<OfflineStorage> {
    return new OfflineStorage(
      await recoverStorage(options, parseBookieSettings({ ...options.settings })),
      options.disk,
    );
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
    return this.#withJournal(new Map(Array.from(found, ([id, findings]) => [id, this.#copyOf(id, findings, logIds)])));
  }

  /** Adds the entries that damaged copies lack and the journal still has. */
  async #withJournal(copies: Map<number, StoredCopy>): Promise<Map<number, StoredCopy>> {
    const found = new Map<number, { copy: StoredCopy; ids: EntryRange[] }>();
    for (const [id, copy] of copies) if (copy.isInLimbo || copy.damaged.length > 0) found.set(id, { copy, ids: [] });
    if (found.size === 0) return copies;
    await this.#readJournal(({ ledgerId, entryId }) => {
      const ids = found.get(ledgerId)?.ids;
      if (ids !== undefined) appendId(ids, entryId);
    });
    for (const [id, { copy, ids }] of found) {
      const onlyInJournal = without(unionOf(ids), copy.intact);
      copies.set(id, { ...copy, intact: unionOf([...copy.intact, ...onlyInJournal]), onlyInJournal });
    }
    return copies;
  }

  /** Reads the intact entries of all journal files that existed before this storage was opened. */
  async #readJournal(onEntry: (entry: LedgerEntry) => void): Promise<void> {
    const onRecord = (head: RecordHead, payload: Uint8Array): void => {
      if (isEntry(head)) onEntry(entryOf(head, payload));
    };
    for (const fileId of await listJournalFiles(this.#disk)) {
      if (fileId >= this.#parts.journal.position.fileId) break;
      const whole = { fileId, offset: JOURNAL_HEADER_BYTES, durableEnd: JOURNAL_HEADER_BYTES, mayBeTorn: false };
      await replayPart(this.#disk, whole, { onRecord, onDamage: () => undefined });
    }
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
      onlyInJournal: [],
      isInLimbo: table.isInLimbo(ledgerId),
      lac: table.get(ledgerId)?.lac ?? -1,
    };
  }

  /** Returns `undefined` if the storage has no intact copy. */
  async read(ledgerId: number, entryId: number): Promise<LedgerEntry | undefined> {
    const found = await this.#parts.reader.read(ledgerId, entryId);
    return typeof found === "string" ? undefined : found;
  }

  /** Stores the entries that only the journal has. Call it before any `flush`, which deletes the old journal files. */
  async restoreFromJournal(copies: ReadonlyMap<number, StoredCopy>): Promise<void> {
    if ([...copies.values()].every(({ onlyInJournal }) => onlyInJournal.length === 0)) return;
    await this.#readJournal((entry) => {
      if (includesId(copies.get(entry.ledgerId)?.onlyInJournal ?? [], entry.entryId)) this.#put(entry);
    });
    await this.flush();
  }

  /** Stores an entry of another bookie. It is durable after `flush`. */
  async add(entry: LedgerEntry): Promise<void> {
    this.#put(entry);
    if (this.#parts.checkpointer.due) await this.flush();
  }

  #put(entry: LedgerEntry): void {
    const { table, journal, checkpointer } = this.#parts;
    if (table.admit(entry, true) !== "Ok") return;
    // The payload is a view of a larger block, which the cache would otherwise keep in memory.
    const own = { ...entry, payload: entry.payload.slice() };
    journal.appendEntry(own, true);
    table.added(own, checkpointer.put(own), true);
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
