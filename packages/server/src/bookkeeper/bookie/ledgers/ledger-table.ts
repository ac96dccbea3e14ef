import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { ResultCode } from "../../wire/result-code.ts";
import { DeletedLedgers, type LostLedgers } from "./deleted-ledgers.ts";

/** The state of a ledger on a bookie. */
export interface LedgerState {
  readonly ledgerId: number;
  /** Whether the ledger is fenced. `durable` means that the fence is in the journal. */
  fenced: "no" | "pending" | "durable";
  /**
   * Whether the bookie may have lost entries of the ledger. The bookie then reports a failure for a missing entry. If
   * it reported "no such entry" instead, a recovery would conclude that the entry was never written.
   */
  limbo: boolean;
  empty: boolean;
  lac: number;
  /** Total size of the stored payloads. */
  bytes: number;
}

/** A ledger as stored in a checkpoint. */
export type LedgerSnapshot = readonly [ledgerId: number, flags: number, lac: number, bytes: number];

const FENCED = 1;
const LIMBO = 2;
const EMPTY = 4;
/** Flag of a deleted ledger. */
const DELETED = 8;
/**
 * Flag of a snapshot that does not describe a ledger. It means that unknown ledgers up to this id may have been
 * deleted.
 */
const FORGOTTEN = 16;

/** Returns the snapshot of a ledger that has lost all its entries. */
export function lostLedger(ledgerId: number): LedgerSnapshot {
  return [ledgerId, LIMBO | EMPTY, -1, 0];
}

/** Returns the snapshot that marks unknown ledgers up to an id as possibly deleted. */
export function forgottenUpTo(ledgerId: number): LedgerSnapshot[] {
  return ledgerId < 0 ? [] : [[ledgerId, FORGOTTEN, -1, 0]];
}

/** Returns the snapshot of a ledger that may have lost some of its entries. */
export function limboLedger(ledgerId: number, lac: number, bytes: number): LedgerSnapshot {
  return [ledgerId, LIMBO, lac, bytes];
}

/** The ledgers of a bookie. */
export class LedgerTable {
  /**
   * Whether ledgers that are missing from this table are in limbo. True if entries of unknown ledgers have been lost.
   */
  limboByDefault = false;
  /**
   * The id of the first journal file written after the last loss. `EndOfLimbo` records in earlier files are ignored.
   */
  limboEndsFrom = 0;
  readonly #ledgers = new Map<number, LedgerState>();
  readonly #deleted = new DeletedLedgers();
  #last: LedgerState | undefined;
  #bytes = 0;
  #losses = 0;

  get size(): number {
    return this.#ledgers.size;
  }

  ids(): Iterable<number> {
    return this.#ledgers.keys();
  }

  get bytes(): number {
    return this.#bytes;
  }

  get(ledgerId: number): LedgerState | undefined {
    if (this.#last?.ledgerId === ledgerId) return this.#last;
    return this.#ledgers.get(ledgerId);
  }

  /** Returns `Ok` if an entry can be stored, and the reason otherwise. */
  admit(entry: LedgerEntry, recovery: boolean): ResultCode {
    const { ledgerId } = entry;
    if (this.#deleted.has(ledgerId)) return "NoSuchLedger";
    const ledger = this.get(ledgerId);
    if (recovery) return "Ok";
    if (ledger !== undefined && ledger.fenced !== "no") return "LedgerFenced";
    // Reject the writer of a ledger in limbo, because the ledger's fence may have been lost too. Only a recovery can
    // add entries.
    if (ledger?.limbo ?? (this.limboByDefault && entry.entryId !== 0)) return "StorageFailed";
    return "Ok";
  }

  /**
   * Records a stored entry.
   * @param growthBytes By how many bytes the stored payloads have grown.
   * @param recovery Whether the entry was sent by a recovery, not by the ledger's writer.
   */
  added(entry: LedgerEntry, growthBytes: number, recovery: boolean): void {
    // Put an unknown ledger in limbo, unless its writer starts with entry 0. In that case, the ledger was created after
    // the loss.
    const isHit = this.limboByDefault && (recovery || entry.entryId !== 0);
    const ledger = this.get(entry.ledgerId) ?? this.#create(entry.ledgerId, isHit);
    ledger.empty = false;
    if (entry.lac > ledger.lac) ledger.lac = entry.lac;
    ledger.bytes += growthBytes;
    this.#bytes += growthBytes;
  }

  /** Fences a ledger, even if it is unknown. */
  fence(ledgerId: number): LedgerState {
    const ledger = this.get(ledgerId) ?? this.#create(ledgerId, this.limboByDefault);
    if (ledger.fenced === "no") ledger.fenced = "pending";
    return ledger;
  }

  isDeleted(ledgerId: number): boolean {
    return this.#deleted.has(ledgerId);
  }

  mayBeForgotten(ledgerId: number): boolean {
    if (ledgerId > this.#deleted.forgottenUpTo) return false;
    return this.get(ledgerId) === undefined && !this.#deleted.has(ledgerId);
  }

  delete(ledgerId: number): void {
    this.#bytes -= this.#ledgers.get(ledgerId)?.bytes ?? 0;
    this.#ledgers.delete(ledgerId);
    if (this.#last?.ledgerId === ledgerId) this.#last = undefined;
    this.#deleted.add(ledgerId);
  }

  /** How many times lost entries have been detected since the start. */
  get losses(): number {
    return this.#losses;
  }

  /**
   * Puts a ledger in limbo. If `ledgerId` is undefined, puts all ledgers in limbo, because any of them may have lost
   * entries.
   */
  entriesLost(ledgerId: number | undefined): void {
    this.#losses++;
    if (ledgerId === undefined) {
      this.limboByDefault = true;
      for (const ledger of this.#ledgers.values()) ledger.limbo = true;
    } else (this.#ledgers.get(ledgerId) ?? this.#create(ledgerId, true)).limbo = true;
  }

  /** Returns whether the bookie may have lost entries of a ledger. */
  isInLimbo(ledgerId: number): boolean {
    return this.get(ledgerId)?.limbo ?? this.limboByDefault;
  }

  *limboIds(): Iterable<number> {
    for (const { ledgerId, limbo } of this.#ledgers.values()) if (limbo) yield ledgerId;
  }

  get hasLimbo(): boolean {
    for (const _ of this.limboIds()) return true;
    return this.limboByDefault;
  }

  /** Ends the limbo of all ledgers, because nothing is lost any more. */
  endAllLimbos(): void {
    this.limboByDefault = false;
    for (const ledger of this.#ledgers.values()) ledger.limbo = false;
  }

  /** Restricts the limbo to the ledgers that this bookie stores according to the metadata. */
  limitLimbo({ ids, lastId }: LostLedgers): void {
    this.limboByDefault = false;
    this.#deleted.forgetUpTo(lastId);
    for (const ledgerId of ids) if (!this.#ledgers.has(ledgerId)) this.#create(ledgerId, true);
  }

  /** Ends the limbo of a ledger, because its entries have been restored. */
  endLimbo(ledgerId: number): void {
    const ledger = this.get(ledgerId);
    if (ledger !== undefined) ledger.limbo = false;
  }

  snapshot(): LedgerSnapshot[] {
    const deleted = Array.from(this.#deleted.ids(), (ledgerId): LedgerSnapshot => [ledgerId, DELETED, -1, 0]);
    const ledgers = Array.from(this.#ledgers.values(), (ledger): LedgerSnapshot => {
      const { ledgerId, fenced, limbo, empty, lac, bytes } = ledger;
      const flags = (fenced === "no" ? 0 : FENCED) | (limbo ? LIMBO : 0) | (empty ? EMPTY : 0);
      return [ledgerId, flags, lac, bytes];
    });
    return [...forgottenUpTo(this.#deleted.forgottenUpTo), ...deleted, ...ledgers];
  }

  /** Returns an earlier snapshot with the current limbo added. */
  withLimbo(snapshot: readonly LedgerSnapshot[]): { ledgers: LedgerSnapshot[]; limboByDefault: boolean } {
    const earlier = new LedgerTable();
    earlier.restore(snapshot);
    for (const ledgerId of this.limboIds()) earlier.entriesLost(ledgerId);
    return { ledgers: earlier.snapshot(), limboByDefault: this.limboByDefault };
  }

  restore(snapshot: readonly LedgerSnapshot[]): void {
    for (const [ledgerId, flags, lac, bytes] of snapshot) {
      if ((flags & (DELETED | FORGOTTEN)) !== 0) {
        if ((flags & DELETED) !== 0) this.#deleted.add(ledgerId);
        else this.#deleted.forgetUpTo(ledgerId);
        continue;
      }
      const fenced = (flags & FENCED) === 0 ? "no" : "durable";
      const limbo = (flags & LIMBO) !== 0;
      this.#ledgers.set(ledgerId, { ledgerId, fenced, limbo, empty: (flags & EMPTY) !== 0, lac, bytes });
      this.#bytes += bytes;
    }
  }

  #create(ledgerId: number, limbo: boolean): LedgerState {
    const ledger: LedgerState = { ledgerId, fenced: "no", limbo, empty: true, lac: -1, bytes: 0 };
    this.#ledgers.set(ledgerId, ledger);
    this.#last = ledger;
    return ledger;
  }
}
