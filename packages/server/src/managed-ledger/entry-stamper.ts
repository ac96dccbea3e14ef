import { withBrokerEntryMetadata } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { EntryStamps } from "./managed-ledger.ts";
import type { PendingAppend } from "./pending-append.ts";
import { Entry } from "./position.ts";

/** Adds broker entry metadata to the entries of a log. The indexes of stored messages have no gaps. */
export class EntryStamper {
  readonly #stamps: EntryStamps;
  readonly #clock: Clock;
  /** The index of the last message that was passed to a writer. */
  #sentIndex = -1;

  constructor(stamps: EntryStamps, clock: Clock) {
    this.#stamps = stamps;
    this.#clock = clock;
  }

  /** Gives the next message the index after this one. Called when no write is pending, so failed ones leave no gap. */
  continueAfter(lastIndex: number): void {
    this.#sentIndex = lastIndex;
  }

  /** Replaces the data of an append. Called again if the append moves to another ledger. */
  stamp(append: PendingAppend): void {
    const { timestamp, index } = this.#stamps;
    if (index) this.#sentIndex += new Entry(-1, -1, append.data, append.messageCountIfPlain).messageCount;
    append.data = withBrokerEntryMetadata(append.data, {
      brokerTimestamp: timestamp ? Math.floor(this.#clock.now()) : undefined,
      index: index ? this.#sentIndex : undefined,
    });
  }
}
