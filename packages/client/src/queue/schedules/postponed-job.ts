import { POSTPONED_KEY_PREFIX } from "@pulsewire/protocol/queues";
import type { QueueRecords } from "../queue-records.ts";
import { parseRecord } from "./parse-record.ts";

/** Time in ms after its delay for which a schedule still waits for a job. A tool can have skipped it. */
const GRACE_MS = 60_000;

interface PostponedRecord {
  readonly tick: number;
  readonly until: number;
}

/** Tells all workers that a job of a schedule is postponed. That job has started, but further ones would pile up behind it. */
export class PostponedJob {
  readonly key: string;
  readonly #records: QueueRecords;
  #record: PostponedRecord | undefined;

  constructor(records: QueueRecords, name: string) {
    this.key = POSTPONED_KEY_PREFIX + name;
    this.#records = records;
  }

  /** The time in ms since 1970 until which the schedule stores no job, or 0. */
  get until(): number {
    return this.#record?.until ?? 0;
  }

  onRecord(value: string | undefined): void {
    this.#record = parseRecord<PostponedRecord>(value, ["tick", "until"]);
  }

  onPostponed(tick: number, dueAt: number): void {
    this.#record = { tick, until: dueAt + GRACE_MS };
    void this.#records.write(this.key, JSON.stringify(this.#record));
  }

  onDecided(tick: number): void {
    if (this.#record?.tick !== tick) return;
    this.#record = undefined;
    void this.#records.write(this.key, null);
  }
}
