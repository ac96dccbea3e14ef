import { listOf } from "@pulsewire/protocol";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { type AckPlace, compareEntries } from "../../partition/entries/places.ts";
import type { Loan } from "./loan.ts";

/** Number of entries to remember. An application that never acknowledges its messages must not fill the memory. */
const ENTRIES_MAX = 100_000;

/**
 * The open messages of an entry, by their batch index. A message without a batch has the index 0. It has no literals, so
 * that it stays in V8's young generation. See `listOf`.
 */
class Row implements ChunkPlace {
  declare readonly ledgerId: number;
  declare readonly entryId: number;
  /** The rows of the same ledger, by entry. */
  declare readonly ledger: Map<number, Row>;
  batchSize = 0;
  readonly loans = listOf<Loan | undefined>(undefined);
  /** One bit for each unsettled message, 16 in each number. */
  readonly bits = listOf(0);
  /** The number of loans and set bits. */
  size = 0;

  constructor({ ledgerId, entryId }: ChunkPlace, ledger: Map<number, Row>) {
    this.ledgerId = ledgerId;
    this.entryId = entryId;
    this.ledger = ledger;
  }
}

/**
 * The open messages of one partition by position: their loans, and whether they are unsettled, which means that the
 * application has received them but not acknowledged or returned them.
 */
export class LoanTable {
  /** False on non-persistent topics, whose messages all have the same position. */
  readonly #hasPlaces: boolean;
  readonly #ledgers = new Map<number, Map<number, Row>>();
  /** The loans without a position of their own. */
  readonly #others = new Set<Loan>();
  /** The row of the latest message. It stays when it is empty, because the next message often needs it. */
  #last: Row | undefined;
  #rowCount = 0;
  #unsettled = 0;

  constructor(hasPlaces: boolean) {
    this.#hasPlaces = hasPlaces;
  }

  get unsettled(): number {
    return this.#unsettled;
  }

  get(place: AckPlace): Loan | undefined {
    return this.#find(place)?.loans[indexOf(place)];
  }

  /** Returns the loans of an entry. Default: all loans. */
  all(entry?: ChunkPlace): Loan[] {
    const loans: Loan[] = [];
    for (const row of this.#rows(entry)) for (const loan of row.loans) if (loan !== undefined) loans.push(loan);
    if (entry === undefined) for (const loan of this.#others) loans.push(loan);
    return loans;
  }

  add(loan: Loan): void {
    const row = this.#open(loan.place);
    const index = indexOf(loan.place);
    if (this.#hasPlaces && row.loans[index] === undefined) {
      row.loans[index] = loan;
      row.size++;
    } else this.#others.add(loan);
  }

  delete(loan: Loan): void {
    if (this.#others.size > 0 && this.#others.delete(loan)) return;
    const row = this.#find(loan.place) as Row;
    row.loans[indexOf(loan.place)] = undefined;
    row.size--;
    this.#closeIfEmpty(row);
  }

  /** Makes a message unsettled. A message that is delivered again counts only once. */
  receive(place: AckPlace): void {
    const row = this.#rowCount < ENTRIES_MAX ? this.#open(place) : this.#find(place);
    if (row !== undefined) this.#mark(row, indexOf(place), true);
  }

  isUnsettled(place: AckPlace): boolean {
    const row = this.#find(place);
    return row !== undefined && isMarked(row, indexOf(place));
  }

  /** Returns the unsettled messages of an entry. Default: those of all entries. */
  unsettledPlaces(entry?: ChunkPlace): AckPlace[] {
    const places: AckPlace[] = [];
    for (const row of this.#rows(entry)) {
      const { ledgerId, entryId, batchSize } = row;
      for (let index = 0; index < 16 * row.bits.length; index++) {
        if (row.bits[index >> 4] === 0) index += 15;
        else if (isMarked(row, index))
          places.push({ ledgerId, entryId, batchIndex: batchSize ? index : -1, batchSize });
      }
    }
    return places;
  }

  /** Settles a message. A position without a batch index settles its whole entry. */
  settle(place: AckPlace): void {
    const row = this.#find(place);
    if (row !== undefined) this.#settle(row, indexOf(place), place.batchIndex);
  }

  /** Settles a message and all earlier ones. Default: all messages. */
  settleUpTo(place?: AckPlace): void {
    for (const row of this.#rows()) {
      const order = place === undefined ? -1 : compareEntries(row, place);
      if (order <= 0) this.#settle(row, 0, order < 0 ? -1 : (place as AckPlace).batchIndex);
    }
  }

  /** `last` is -1 for the end of the entry. */
  #settle(row: Row, first: number, last: number): void {
    const end = last < 0 ? Math.max(1, row.batchSize) : last + 1;
    for (let index = first; index < end; index++) this.#mark(row, index, false);
    this.#closeIfEmpty(row);
  }

  #mark(row: Row, index: number, isUnsettled: boolean): void {
    if (isMarked(row, index) === isUnsettled) return;
    row.bits[index >> 4] = (row.bits[index >> 4] ?? 0) ^ (1 << (index & 15));
    row.size += isUnsettled ? 1 : -1;
    this.#unsettled += isUnsettled ? 1 : -1;
  }

  #rows(entry?: ChunkPlace): Row[] {
    if (entry !== undefined) return [this.#find(entry) ?? []].flat();
    const all: Row[] = [];
    for (const rows of this.#ledgers.values()) for (const row of rows.values()) all.push(row);
    return all;
  }

  #find({ ledgerId, entryId }: ChunkPlace): Row | undefined {
    const last = this.#last;
    if (last?.ledgerId !== ledgerId) return this.#ledgers.get(ledgerId)?.get(entryId);
    return last.entryId === entryId ? last : last.ledger.get(entryId);
  }

  #open(place: AckPlace): Row {
    const last = this.#last;
    let row = this.#find(place);
    if (row === undefined) {
      const { ledgerId, entryId } = place;
      const ledger = this.#ledgers.get(ledgerId) ?? new Map<number, Row>();
      if (ledger.size === 0) this.#ledgers.set(ledgerId, ledger);
      row = new Row(place, ledger);
      ledger.set(entryId, row);
      this.#rowCount++;
    }
    // An empty row can be that of another cluster's entry.
    if (row.size === 0) row.batchSize = place.batchSize;
    this.#last = row;
    if (last !== undefined) this.#closeIfEmpty(last);
    return row;
  }

  #closeIfEmpty(row: Row): void {
    if (row.size > 0 || row === this.#last) return;
    row.ledger.delete(row.entryId);
    if (row.ledger.size === 0) this.#ledgers.delete(row.ledgerId);
    this.#rowCount--;
  }
}

function indexOf({ batchIndex }: AckPlace): number {
  return batchIndex < 0 ? 0 : batchIndex;
}

function isMarked({ bits }: Row, index: number): boolean {
  return ((bits[index >> 4] ?? 0) & (1 << (index & 15))) !== 0;
}
