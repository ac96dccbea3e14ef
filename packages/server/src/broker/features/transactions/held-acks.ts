import { ServerError } from "@pulsewire/protocol";
import {
  type AckSet,
  comparePositions,
  formatPosition,
  type ManagedCursor,
  type Position,
} from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import { PositionMap } from "../../subscription/dispatch/position-map.ts";
import type { HeldAck, TransactionAcks } from "../../subscription/subscription-transactions.ts";
import { countAcked, firstUnacked, intersection, isComplete, isUnacked, overlap } from "./ack-bits.ts";

/** The acknowledgements that are not part of an open transaction. */
type AcknowledgedCursor = Pick<ManagedCursor, "isAcknowledged" | "ackSetOf" | "markDeleted">;

/** The held acknowledgements of one entry. */
interface HeldEntry {
  readonly acks: HeldAck[];
  /** The messages that none of them holds. Empty if one holds the whole entry. */
  left: AckSet;
}

/**
 * The acknowledgements of open transactions on one subscription. Their messages are neither acknowledged nor delivered
 * again. Two transactions cannot hold the same message.
 */
export class HeldAcks {
  readonly #label: string;
  readonly #cursor: AcknowledgedCursor;
  readonly #combinesParts: boolean;
  readonly #entries = new PositionMap<HeldEntry>();
  readonly #transactions = new Map<string, TransactionAcks>();
  #cumulative: { readonly transaction: string; readonly ack: HeldAck } | undefined;

  /**
   * @param label The topic and subscription, for the messages of errors.
   * @param combinesParts If false, the acknowledged part of a batch looks like one that an open transaction holds.
   */
  constructor(label: string, cursor: AcknowledgedCursor, combinesParts: boolean) {
    this.#combinesParts = combinesParts;
    this.#label = label;
    this.#cursor = cursor;
  }

  /** The acknowledgements of each open transaction. */
  get transactions(): ReadonlyMap<string, TransactionAcks> {
    return this.#transactions;
  }

  /** Throws `TransactionConflict` if the messages are acknowledged, or if a transaction holds one of them. */
  check(transaction: string, { position, ackSet, batchSize }: HeldAck): void {
    const set = ackSet === undefined ? "ackSet is null" : `ackSet with long[] size of ${ackSet.length}`;
    const kind = ackSet === undefined ? "message" : "batch message";
    const what = `try to ack ${kind}:${formatPosition(position)} (${set})`;
    const acked = this.#cursor.ackSetOf(position);
    const isAcked = ackSet !== undefined && acked !== undefined && overlap(ackSet, acked, batchSize);
    if ((isAcked && this.#combinesParts) || this.#cursor.isAcknowledged(position))
      throw this.#conflict(transaction, `${what} already acked before.`);
    const left = this.#entries.get(position)?.left;
    const taken = left !== undefined && (ackSet === undefined || overlap(ackSet, left, batchSize));
    if (taken || isAcked) throw this.#conflict(transaction, `${what} in pending ack status.`);
  }

  /** Holds an acknowledgement. Returns the number of messages in it. */
  hold(transaction: string, ack: HeldAck): number {
    this.#add(ack);
    this.#acksOf(transaction).individual.push(ack);
    return ack.ackSet === undefined ? ack.batchSize : countAcked(ack.ackSet, ack.batchSize);
  }

  /**
   * Throws `TransactionConflict` if another transaction holds a cumulative acknowledgement, or if the position is not
   * after the last one.
   */
  checkCumulative(transaction: string, { position, ackSet }: HeldAck): void {
    const held = this.#cumulative?.ack;
    const current = held?.position ?? this.#cursor.markDeleted;
    const isOther = this.#cumulative !== undefined && this.#cumulative.transaction !== transaction;
    const order = comparePositions(position, current);
    if (!isOther && (order > 0 || (order === 0 && firstUnacked(ackSet) > firstUnacked(held?.ackSet)))) return;
    const range = `within range of current currentPosition: ${formatPosition(current)}`;
    throw this.#conflict(transaction, `try to cumulative batch ack position: ${formatPosition(position)} ${range}`);
  }

  /** Holds a cumulative acknowledgement. */
  holdCumulative(transaction: string, ack: HeldAck): void {
    this.#cumulative = { transaction, ack };
    this.#acksOf(transaction).cumulative = ack;
  }

  /** Removes and returns the acknowledgements of a transaction. */
  take(transaction: string): TransactionAcks | undefined {
    const acks = this.#transactions.get(transaction);
    if (acks === undefined) return undefined;
    this.#transactions.delete(transaction);
    if (this.#cumulative?.transaction === transaction) this.#cumulative = undefined;
    const taken = new Set(acks.individual);
    const others = acks.individual.flatMap(({ position }) => {
      const all = this.#entries.get(position)?.acks ?? [];
      this.#entries.delete(position);
      return all.filter((ack) => !taken.has(ack));
    });
    for (const ack of others) this.#add(ack);
    return acks;
  }

  /**
   * Returns the messages of an entry that no transaction holds, or undefined for all.
   * @param ackSet The unacknowledged messages of the entry. Undefined if none is acknowledged.
   */
  unheld(position: Position, ackSet: AckSet | undefined): AckSet | undefined {
    const left = this.#entries.get(position)?.left;
    return left === undefined || ackSet === undefined ? (left ?? ackSet) : intersection(ackSet, left);
  }

  /** Returns whether transactions hold all unacknowledged messages of an entry. */
  holdsAll(position: Position, ackSet: AckSet | undefined): boolean {
    if (!this.#entries.has(position)) return false;
    const left = this.unheld(position, ackSet);
    return left !== undefined && isComplete(left);
  }

  /** Returns whether a transaction holds an entry, or one message of it. */
  holds(position: Position, batchIndex?: number): boolean {
    const left = this.#entries.get(position)?.left;
    return left !== undefined && (batchIndex === undefined || !isUnacked(left, batchIndex));
  }

  #add(ack: HeldAck): void {
    const { position, ackSet = [] } = ack;
    const entry = this.#entries.get(position);
    if (entry === undefined) {
      this.#entries.set(position, { acks: [ack], left: ackSet });
    } else {
      entry.acks.push(ack);
      entry.left = intersection(entry.left, ackSet);
    }
  }

  #acksOf(transaction: string): TransactionAcks {
    let acks = this.#transactions.get(transaction);
    if (acks === undefined) {
      acks = { individual: [], cumulative: undefined };
      this.#transactions.set(transaction, acks);
    }
    return acks;
  }

  #conflict(transaction: string, what: string): BrokerError {
    // Official clients show this text, so it is the same as Pulsar's.
    const message = `${this.#label} Transaction:${transaction} ${what}`;
    return new BrokerError(ServerError.TransactionConflict, message);
  }
}
