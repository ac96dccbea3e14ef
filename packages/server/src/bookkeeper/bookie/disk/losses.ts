import type { AwaitedFiles, Checkpoint, EntriesByLedger } from "../checkpoint/checkpoint.ts";
import type { EntryLogSnapshot } from "../entry-log/entry-log.ts";
import type { JournalPart } from "../journal/journal-replay.ts";
import type { LedgerTable } from "../ledgers/ledger-table.ts";
import type { Damage } from "../storage-error.ts";

/** Puts ledgers in limbo for the damage that a start finds, and ends the limbo once the intact files are back. */
export class Losses {
  /** The files that are still missing or damaged. */
  journals: readonly JournalPart[];
  logs: readonly EntryLogSnapshot[];
  #isAll: boolean;
  /** The entries that a log has lost, by its id, if a complete index has listed them. */
  readonly #lostEntries: Map<number, EntriesByLedger>;
  readonly #table: LedgerTable;
  readonly #nextJournal: number;
  readonly #onDamage: ((damage: Damage) => void) | undefined;

  /** @param nextJournal An id above those of all existing journal files. */
  constructor(table: LedgerTable, { awaited }: Checkpoint, nextJournal: number, onDamage?: (damage: Damage) => void) {
    this.journals = awaited?.journals ?? [];
    this.logs = awaited?.logs ?? [];
    this.#isAll = awaited?.isAll ?? !table.hasLimbo;
    this.#lostEntries = new Map(awaited?.lostEntries);
    this.#table = table;
    this.#nextJournal = nextJournal;
    this.#onDamage = onDamage;
  }

  /** Returns what a checkpoint stores. Without a limbo, no file is needed any more. */
  awaited(): AwaitedFiles | undefined {
    const { journals, logs } = this;
    if (!this.#table.hasLimbo) return undefined;
    const lost = this.#lostEntries.size > 0 && { lostEntries: [...this.#lostEntries] };
    return { journals, logs, isAll: this.#isAll, ...lost };
  }

  ofJournal(damage: Damage, part: JournalPart): void {
    const earlier = this.journals.find(({ fileId }) => fileId === part.fileId) ?? part;
    const offset = Math.min(earlier.offset, part.offset);
    const joined = { ...earlier, offset, durableEnd: Math.max(earlier.durableEnd, part.durableEnd) };
    this.journals = [...this.journals.filter((other) => other !== earlier), joined];
    this.#record(damage);
  }

  /** @param entries The lost entries, or `undefined` if the index cannot tell. */
  ofLog(damage: Damage, log: EntryLogSnapshot, entries: EntriesByLedger | undefined): void {
    // After an earlier loss, the index can have been rebuilt without the entries of that log.
    if (!this.logs.some(({ logId }) => logId === log.logId)) {
      this.logs = [...this.logs, log];
      if (entries !== undefined) this.#lostEntries.set(log.logId, entries);
    }
    const ledgerIds = (entries ?? log.ledgers)?.map(([id]) => id);
    this.#record(
      damage,
      ledgerIds?.filter((id) => this.#table.get(id) !== undefined),
    );
  }

  /** Records damage whose end a later start cannot recognize. */
  ofUnknownPart(damage: Damage): void {
    this.#isAll = false;
    this.#record(damage);
  }

  journalReturned(part: JournalPart): void {
    this.journals = this.journals.filter((other) => other !== part);
  }

  logsReturned(logs: readonly EntryLogSnapshot[]): void {
    this.logs = this.logs.filter((log) => !logs.includes(log));
  }

  /** Stops waiting for the logs whose lost entries can all be read after a complete salvage. */
  salvaged(isReplaced: (logId: number, lost: EntriesByLedger) => boolean): void {
    this.logs = this.logs.filter(({ logId }) => {
      const lost = this.#lostEntries.get(logId);
      return lost === undefined || !isReplaced(logId, lost);
    });
    this.#lostEntries.clear();
  }

  endLimboIfAllReturned(): void {
    if (!this.#isAll || this.journals.length + this.logs.length > 0) return;
    this.#table.endAllLimbos();
    // A limbo that begins while the bookie runs has another cause.
    this.#isAll = false;
  }

  #record(damage: Damage, ledgerIds: readonly (number | undefined)[] = [damage.ledgerId]): void {
    for (const ledgerId of ledgerIds) this.#table.entriesLost(ledgerId);
    this.#table.limboEndsFrom = this.#nextJournal;
    this.#onDamage?.(damage);
  }
}
