import { SCHEDULE_KEY_PREFIX } from "@pulsewire/protocol/queues";
import type { QueueRecords } from "../queue-records.ts";
import { parseRecord } from "./parse-record.ts";
import type { Rule } from "./schedule-options.ts";

/** What the workers share of a schedule. Times are in ms since 1970. */
interface ScheduleRecord {
  /** The latest tick with a job, or 0. */
  readonly tick: number;
  /** The time at which that job was sent. */
  readonly sentAt: number;
  readonly rule: string;
  /** The time from which the rule applies. */
  readonly since: number;
  /** The worker that has written the record. */
  readonly by: string;
}

/** What one worker knows of a schedule. It never goes back, although a late or lost record can. */
export class ScheduleMemory {
  readonly key: string;
  readonly #records: QueueRecords;
  readonly #rule: Rule;
  #record: ScheduleRecord | undefined;
  #latest = { tick: 0, sentAt: 0 };
  /** The time at which the worker first tried to join the schedule. */
  #startedAt: number | undefined;
  /** Missing until the worker has joined the schedule. */
  #since: number | undefined;
  /** Ticks are computed once, because a cron expression is slow. */
  #due: { readonly after: number; readonly time: number } | undefined;

  constructor(records: QueueRecords, name: string, rule: Rule) {
    this.key = SCHEDULE_KEY_PREFIX + name;
    this.#records = records;
    this.#rule = rule;
  }

  /** The latest tick with a job, and the time at which that job was sent. Both are 0 before the first job. */
  get latest(): { readonly tick: number; readonly sentAt: number } {
    return this.#latest;
  }

  /** The time up to which no tick needs a job. */
  get coveredUntil(): number {
    return Math.max(this.#latest.tick, this.#since ?? 0);
  }

  /** The first tick that needs a job, or `Infinity`. */
  get due(): number {
    const after = this.coveredUntil;
    if (this.#due?.after !== after) this.#due = { after, time: this.#rule.next(after) };
    return this.#due.time;
  }

  /** Whether the worker has joined, and the record has all that it knows. */
  get isShared(): boolean {
    return this.#since !== undefined && this.#record?.tick === this.#latest.tick;
  }

  get isLatestWriter(): boolean {
    return this.#record?.by === this.#records.worker;
  }

  onRecord(value: string | undefined): void {
    this.#record = parseRecord<ScheduleRecord>(value, ["tick", "sentAt", "since"]);
    if (this.#record !== undefined) this.onStored(this.#record.tick, this.#record.sentAt);
  }

  onStored(tick: number, sentAt: number): void {
    if (tick > this.#latest.tick) this.#latest = { tick, sentAt };
  }

  /** Joins the schedule if its record has the same rule. */
  tryToJoin(now: number): void {
    this.#startedAt ??= now;
    if (this.#record?.rule === this.#rule.text) this.#since ??= this.#record.since;
  }

  /**
   * Joins the schedule. A new or changed rule starts from the worker's first try, and takes the record over. Only a
   * worker that joins does that, so that old and new workers do not keep rewriting it. Rejects with a `PulsarError`.
   */
  async join(now: number): Promise<void> {
    this.tryToJoin(now);
    if (this.#since !== undefined) return;
    const since = this.#startedAt ?? now;
    await this.#write(since);
    this.#since = since;
  }

  /** Writes the record if it lags behind. Rejects with a `PulsarError`. */
  async share(): Promise<void> {
    if (this.#since !== undefined && !this.isShared) await this.#write(this.#since);
  }

  async #write(since: number): Promise<void> {
    const record = { ...this.#latest, rule: this.#rule.text, since, by: this.#records.worker };
    if (!(await this.#records.write(this.key, JSON.stringify(record)))) throw this.#records.failure;
    this.#record = record;
  }
}
