import type { Clock, Disk } from "@pulsewire/runtime";
import type { JournalEnd } from "../../bookkeeper/bookie/journal/journal-end.ts";
import { isBefore, type JournalMark } from "../../bookkeeper/bookie/journal/journal-file.ts";
import { EndMark, type Place } from "./end-mark.ts";

const placeOf = ({ fileId, offset }: JournalMark): Place => [fileId, offset];

/**
 * Stores the end of each bookie's journal in a file outside the bookie's folder. The file shows whether the journal was
 * truncated, or the folder restored from an old backup. Otherwise the bookie would report that lost entries had never
 * been stored.
 */
export class JournalEnds {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #marks = new Map<number, EndMark>();

  constructor(disk: Disk, clock: Clock) {
    this.#disk = disk;
    this.#clock = clock;
  }

  /** Returns the stored end of a bookie's journal. Called when the bookie's storage is opened. */
  async of(bookie: number): Promise<JournalEnd> {
    const path = `bookies/${bookie}.end`;
    await this.#marks.get(bookie)?.close();
    const last = await EndMark.read(this.#disk, path);
    const mark = new EndMark({ disk: this.#disk, path, clock: this.#clock });
    this.#marks.set(bookie, mark);
    let end: JournalMark | undefined = last && { fileId: last[0], offset: last[1] };
    return {
      last: end,
      reached: (reached) => {
        if (end !== undefined && isBefore(reached, end)) return;
        end = reached;
        mark.move(placeOf(end));
      },
      reset: (remaining) => {
        end = remaining;
        mark.move(placeOf(end));
      },
    };
  }

  async close(): Promise<void> {
    for (const mark of this.#marks.values()) await mark.close();
  }
}
