import type { AwaitedFiles, Checkpoint } from "../checkpoint/checkpoint.ts";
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
  readonly #table: LedgerTable;
  readonly #nextJournal: number;
  readonly #onDamage: ((damage: Damage) => void) | undefined;

  /** @param nextJournal An id above those of all existing journal files. */
  constructor(table: LedgerTable, { awaited }: Checkpoint, nextJournal: number, onDamage?: (damage: Damage) => void) {
    this.journals = awaited?.journals ?? [];
    this.logs = awaited?.logs ?? [];
    this.#isAll = awaited?.isAll ?? !table.hasLimbo;
    this.#table = table;
    this.#nextJournal = nextJournal;
    this.#onDamage = onDamage;
  }

  /** Returns what a checkpoint stores. Without a limbo, no file is needed any more. */
  awaited(): AwaitedFiles | undefined {
    const { journals, logs } = this;
    return this.#table.hasLimbo ? { journals, logs, isAll: this.#isAll } : undefined;
  }

  ofJournal(damage: Damage, part: JournalPart): void {
    const earlier = this.journals.find(({ fileId }) => fileId === part.fileId) ?? part;
    const offset = Math.min(earlier.offset, part.offset);
    const joined = { ...earlier, offset, durableEnd: Math.max(earlier.durableEnd, part.durableEnd) };
    this.journals = [...this.journals.filter((other) => other !== earlier), joined];
    this.#record(damage);
  }

  /** @param ledgerIds The ledgers that have lost entries, or `undefined` if they are unknown. */
  ofLog(damage: Damage, log: EntryLogSnapshot, ledgerIds: readonly number[] | undefined): void {
    if (!this.logs.some(({ logId }) => logId === log.logId)) this.logs = [...this.logs, log];
    this.#record(damage, ledgerIds);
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
