import type { Clock, Disk } from "@pulsewire/runtime";
import type { JournalEnd } from "../../bookkeeper/bookie/journal/journal-end.ts";
import { isBefore, type JournalMark } from "../../bookkeeper/bookie/journal/journal-file.ts";
import { EndMark, type Place } from "./end-mark.ts";

const placeOf = ({ fileId, offset }: JournalMark): Place => [fileId, offset];

const pathsOf = (bookie: number): string[] => [`bookies/${bookie}.end`, `bookie-${bookie}.end`];

/** Returns the later of the two stored ends of a bookie's journal. */
export async function readJournalEnd(disk: Disk, bookie: number): Promise<JournalMark | undefined> {
  let end: JournalMark | undefined;
  for (const path of pathsOf(bookie)) {
    const place = await EndMark.read(disk, path);
    const stored = place && { fileId: place[0], offset: place[1] };
    if (stored !== undefined && (end === undefined || isBefore(end, stored))) end = stored;
  }
  return end;
}

/**
 * Stores the end of each bookie's journal in a file outside the bookie's folder. The file shows whether the journal was
 * truncated, or the folder restored from an old backup. Otherwise the bookie would report that lost entries had never
 * been stored. A second file beside the metadata shows whether all of `bookies` was restored.
 */
export class JournalEnds {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #marks = new Map<string, EndMark>();

  constructor(disk: Disk, clock: Clock) {
    this.#disk = disk;
    this.#clock = clock;
  }

  /** Returns the stored end of a bookie's journal. Called when the bookie's storage is opened. */
  async of(bookie: number): Promise<JournalEnd> {
    const marks: EndMark[] = [];
    for (const path of pathsOf(bookie)) {
      await this.#marks.get(path)?.close();
      const mark = new EndMark({ disk: this.#disk, path, clock: this.#clock });
      this.#marks.set(path, mark);
      marks.push(mark);
    }
    let end = await readJournalEnd(this.#disk, bookie);
    const move = (next: JournalMark): void => {
      end = next;
      for (const mark of marks) mark.move(placeOf(next));
    };
    return {
      last: end,
      reached: (reached) => {
        if (end === undefined || !isBefore(reached, end)) move(reached);
      },
      reset: move,
    };
  }

  async close(): Promise<void> {
    for (const mark of this.#marks.values()) await mark.close();
  }
}
