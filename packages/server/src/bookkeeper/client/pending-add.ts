import type { NodeId } from "@pulsewire/runtime";
import type { LedgerEntry } from "../wire/ledger-entry.ts";
import type { ResultCode } from "../wire/result-code.ts";
import type { BookKeeperError } from "./bookkeeper-error.ts";

/** Receives the result of an append to a ledger. An object avoids creating closures for every entry. */
export interface LedgerAppendListener {
  /** Called when the ack quorum has stored the entry and all earlier entries have been acknowledged. */
  onAcknowledged(entryId: number): void;
  onFailed(error: BookKeeperError): void;
}

/** The writer that sent an entry. Receives the response of each bookie. */
export interface AddOwner {
  /** Whether the adds belong to a ledger recovery. Bookies accept such adds even if the ledger is fenced. */
  readonly recovery: boolean;
  onAddResult(add: PendingAdd, link: { readonly bookie: NodeId }, code: ResultCode): void;
  /** Called when a bookie is slow or lost and can be replaced. */
  suspect(bookie: NodeId): void;
}

/** An entry that is being stored on its write quorum. */
export class PendingAdd {
  readonly entry: LedgerEntry;
  readonly owner: AddOwner;
  readonly listener: LedgerAppendListener;
  /** Number of bookies in the write quorum that have stored the entry. */
  copies = 0;
  /** Bit i is set if the bookie at place i of the write quorum has stored the entry. */
  #stored = 0;

  constructor(entry: LedgerEntry, owner: AddOwner, listener: LedgerAppendListener) {
    this.entry = entry;
    this.owner = owner;
    this.listener = listener;
  }

  addCopy(place: number): void {
    const bit = 1 << place;
    if ((this.#stored & bit) !== 0) return;
    this.#stored |= bit;
    this.copies++;
  }

  removeCopy(place: number): void {
    const bit = 1 << place;
    if ((this.#stored & bit) === 0) return;
    this.#stored &= ~bit;
    this.copies--;
  }
}
