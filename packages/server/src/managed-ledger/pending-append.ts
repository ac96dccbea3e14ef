import type { BookKeeperError } from "../bookkeeper/client/bookkeeper-error.ts";
import type { LedgerAppendListener } from "../bookkeeper/client/pending-add.ts";
import type { AppendListener } from "./managed-ledger.ts";

/** Receives the results of appends, in the order of the appends. */
export interface AppendOwner {
  onAcknowledged(append: PendingAppend, entryId: number): void;
  onFailed(append: PendingAppend): void;
}

/** An append that is not acknowledged yet. If a ledger's writer fails, the append moves to the next ledger. */
export class PendingAppend implements LedgerAppendListener {
  data: Uint8Array;
  readonly listener: AppendListener;
  readonly messageCountIfPlain: number | undefined;
  readonly #owner: AppendOwner;

  constructor(owner: AppendOwner, data: Uint8Array, listener: AppendListener, messageCountIfPlain: number | undefined) {
    this.#owner = owner;
    this.data = data;
    this.listener = listener;
    this.messageCountIfPlain = messageCountIfPlain;
  }

  onAcknowledged(entryId: number): void {
    this.#owner.onAcknowledged(this, entryId);
  }

  // Do nothing here. The writer reports its error to the owner once for all appends.
  onFailed(_error: BookKeeperError): void {
    this.#owner.onFailed(this);
  }
}
