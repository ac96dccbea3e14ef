import type { BookKeeperError } from "./bookkeeper-error.ts";
import type { LedgerAppendListener } from "./pending-add.ts";

/** Records the results of appends, in order. */
export class Recorder implements LedgerAppendListener {
  readonly added: number[] = [];
  readonly errors: string[] = [];

  onAcknowledged(entryId: number): void {
    this.added.push(entryId);
  }

  onFailed(error: BookKeeperError): void {
    this.errors.push(error.code);
  }
}
