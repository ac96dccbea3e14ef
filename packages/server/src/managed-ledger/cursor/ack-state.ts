import type { LedgerList } from "../ledger-list.ts";
import type { AcknowledgeOutcome, AckSet, BatchAcks, PositionRange } from "../managed-ledger.ts";
import { comparePositions, type Position } from "../position.ts";
import { AckedEntries } from "./acked-entries.ts";
import type { CursorRecord } from "./cursor-record.ts";
import { PartialAcks } from "./partial-acks.ts";

const NOTHING: AcknowledgeOutcome = Object.freeze({ completed: false, messages: 0 });

/**
 * The acknowledgements of one cursor: all entries up to `markDeleted`, and individual entries and messages after that
 * position.
 */
export class AckState {
  readonly #list: LedgerList;
  readonly #acked = new AckedEntries();
  readonly #partial = new PartialAcks();
  /** Those of the partial acknowledgements that are stored although `batchAcks` says otherwise. */
  readonly #kept = new PartialAcks();
  readonly #batchAcks: BatchAcks;
  readonly #combines: boolean;
  #markDeleted: Position;

  constructor(list: LedgerList, markDeleted: Position, settings: { batchAcks: BatchAcks; combinesBatchAcks: boolean }) {
    this.#batchAcks = settings.batchAcks;
    this.#combines = settings.combinesBatchAcks;
    this.#list = list;
    this.#markDeleted = markDeleted;
  }

  get markDeleted(): Position {
    return this.#markDeleted;
  }

  /** Number of unacknowledged entries. */
  get backlogEntries(): number {
    return Math.max(0, this.#list.count(this.#markDeleted, this.#list.lastEntry()) - this.#acked.count);
  }

  hasMoreRangesThan(max: number): boolean {
    return this.#acked.hasMoreRunsThan(max);
  }

  get ranges(): PositionRange[] {
    return this.#acked.ranges();
  }

  has(ledgerId: number, entryId: number): boolean {
    const mark = this.#markDeleted;
    if (ledgerId < mark.ledgerId || (ledgerId === mark.ledgerId && entryId <= mark.entryId)) return true;
    return this.#acked.has(ledgerId, entryId);
  }

  /** Returns the first unacknowledged entry id of a ledger that is at least `entryId`. */
  nextUnacked(ledgerId: number, entryId: number): number {
    const mark = this.#markDeleted;
    const from = ledgerId === mark.ledgerId && entryId <= mark.entryId ? mark.entryId + 1 : entryId;
    return this.#acked.nextAbsent(ledgerId, from);
  }

  hasAllParts(position: Position): boolean {
    return this.#partial.left(position) === 0;
  }

  ackSetOf(position: Position): AckSet | undefined {
    return this.#partial.get(position);
  }

  acknowledge(
    position: Position,
    ackSet?: AckSet,
    batchSize?: number,
    kept: BatchAcks = "ignored",
  ): AcknowledgeOutcome {
    const { ledgerId, entryId } = position;
    if (this.has(ledgerId, entryId) || !this.#list.has(position)) return NOTHING;
    let messages = this.#partial.left(position) ?? batchSize ?? 1;
    if (ackSet !== undefined && ackSet.length > 0) {
      if (this.#batchAcks === "ignored" && kept === "ignored") return NOTHING;
      if (this.#batchAcks !== "stored" && kept === "stored") this.#kept.acknowledge(position, ackSet, batchSize);
      const outcome = this.#partial.acknowledge(position, ackSet, batchSize);
      if (outcome.left > 0 || !this.#combines) return { completed: false, messages: outcome.messages };
      messages = outcome.messages;
    }
    this.#partial.delete(position);
    this.#kept.delete(position);
    this.#complete(ledgerId, entryId);
    return { completed: true, messages };
  }

  /**
   * Acknowledges all entries up to and including a position. If an ack set is given, only some messages of the last
   * entry are acknowledged. Ignores a position after the last entry, because it can only belong to another topic.
   */
  acknowledgeUpTo(position: Position, ackSet?: AckSet, batchSize?: number): void {
    if (comparePositions(position, this.#list.lastEntry()) > 0) return;
    const target = this.#clamp(position);
    if (ackSet === undefined || ackSet.length === 0) {
      this.#moveTo(target);
      return;
    }
    this.#moveTo(this.#list.previous(target));
    this.acknowledge(target, ackSet, batchSize);
  }

  /** Moves `markDeleted` to a position and discards all later acknowledgements. */
  reset(markDeleted: Position): void {
    this.#markDeleted = markDeleted;
    this.#acked.clear();
    this.#partial.clear();
    this.#kept.clear();
  }

  /** Moves `markDeleted` forward if its ledger has been deleted. */
  leaveDeletedLedgers(): void {
    const first = this.#list.slots[0];
    if (first === undefined || this.#markDeleted.ledgerId >= first.ledgerId) return;
    this.#moveTo({ ledgerId: first.ledgerId, entryId: -1 });
  }

  record(runsMax: number, byLedger = false): Pick<CursorRecord, "markDeleted" | "acked" | "partial"> {
    const acked = byLedger ? this.#acked.runsOfWholeLedgers(runsMax) : this.#acked.runs(runsMax);
    const partial = (this.#batchAcks === "stored" ? this.#partial : this.#kept).records(runsMax);
    return { markDeleted: this.#markDeleted, acked, partial };
  }

  restore({ acked, partial }: Pick<CursorRecord, "acked" | "partial">): void {
    for (const { ledgerId, runs } of acked) {
      // A ledger that was cut short ends before entries that were acknowledged. They must not count against the backlog.
      const isClosed = ledgerId < (this.#list.last?.ledgerId ?? -1);
      const end = isClosed ? (this.#list.get(ledgerId)?.entries ?? 0) : Number.POSITIVE_INFINITY;
      for (let i = 0; i < runs.length && (runs[i] as number) < end; i += 2) {
        this.#acked.addRun(ledgerId, runs[i] as number, Math.min(runs[i + 1] as number, end - 1));
      }
    }
    for (const record of partial) this.#partial.restore(record);
    if (this.#batchAcks !== "stored") for (const record of partial) this.#kept.restore(record);
    this.#acked.dropUpTo(this.#markDeleted);
    this.#partial.dropUpTo(this.#markDeleted);
    this.#absorb();
    // The record can be from a time when the parts were not combined.
    if (this.#combines) for (const record of partial) if (this.hasAllParts(record)) this.acknowledge(record);
  }

  #complete(ledgerId: number, entryId: number): void {
    const mark = this.#markDeleted;
    if (this.#acked.count === 0 && mark.ledgerId === ledgerId && mark.entryId + 1 === entryId) {
      this.#markDeleted = { ledgerId, entryId };
      return;
    }
    this.#acked.add(ledgerId, entryId);
    const next = this.#list.next(mark);
    if (next.ledgerId === ledgerId && next.entryId === entryId) this.#absorb();
  }

  #moveTo(position: Position): void {
    if (comparePositions(position, this.#markDeleted) <= 0) return;
    this.#markDeleted = position;
    this.#acked.dropUpTo(position);
    this.#partial.dropUpTo(position);
    this.#kept.dropUpTo(position);
    this.#absorb();
  }

  /** Moves `markDeleted` forward to the last entry before the first unacknowledged one. */
  #absorb(): void {
    let moved = false;
    while (this.#acked.count > 0) {
      const { ledgerId, entryId } = this.#list.next(this.#markDeleted);
      const end = this.#acked.nextAbsent(ledgerId, entryId);
      if (end === entryId) break;
      this.#markDeleted = { ledgerId, entryId: end - 1 };
      this.#acked.dropUpTo(this.#markDeleted);
      moved = true;
    }
    if (moved) this.#partial.dropUpTo(this.#markDeleted);
  }

  #clamp(position: Position): Position {
    const slot = this.#list.get(position.ledgerId);
    if (slot === undefined || position.entryId < slot.entries) return position;
    return { ledgerId: slot.ledgerId, entryId: slot.entries - 1 };
  }
}
