import type { Timer } from "@pulsewire/runtime";
import type { CompactionRequest } from "../checkpoint/checkpointer.ts";
import { isRemnant } from "../entry-log/compaction.ts";
import { type EntryLog, garbageBytesOf, isSparse, liveBytesOf } from "../entry-log/entry-log.ts";
import { slackBytesOf } from "../storage-settings.ts";
import type { StorageParts } from "./storage-parts.ts";

/** Milliseconds between a deletion and its clean-up. Ledgers are often deleted together. */
const DELAY_MS = 100;
/** The garbage that even an empty ledger leaves in the journal and the index. */
const DELETION_BYTES = 128;
/** Limits what a compaction of tiny entries rewrites to 19 times the space that it frees. */
const THRESHOLD_MAX = 0.95;
/** A threshold that only logs without live entries are below. */
const ONLY_DEAD: number = Number.EPSILON;

export interface CleanUpHost {
  /** Writes a checkpoint. Resolves with whether it succeeded, and reports a failure. */
  checkpoint(): Promise<boolean>;
  /** Called after each step that adds may have waited for. */
  onStep(): void;
}

/**
 * Shrinks the journal, the entry logs and the index to what is alive. Runs with each periodic checkpoint, after a start,
 * and after large deletions. A busy bookie, whose write cache fills up between periodic checkpoints, does only the cheap
 * part: it leaves its current files alone, and compacts logs at the minor threshold.
 */
export class CleanUp {
  readonly #parts: StorageParts;
  readonly #host: CleanUpHost;
  readonly #slackBytes: number;
  #busyUntilMs: number = Number.NEGATIVE_INFINITY;
  #deletedBytes = 0;
  /** The size of the index, and the number of its changes when it was measured. */
  #measured: { bytes: number; changes: number } = { bytes: 0, changes: -1 };
  #timer: Timer | undefined;
  #running: Promise<void> | undefined;
  #isWanted = false;
  #isStopped = false;

  constructor(parts: StorageParts, host: CleanUpHost) {
    this.#parts = parts;
    this.#host = host;
    this.#slackBytes = slackBytesOf(parts.settings);
  }

  /** Size of the index's files at the last clean-up. */
  get indexBytes(): number {
    return this.#measured.bytes;
  }

  onCacheFull(): void {
    this.#busyUntilMs = this.#parts.clock.monotonicMs() + this.#parts.settings.flushInterval;
  }

  onDeleted(bytes: number): void {
    this.#deletedBytes += bytes + DELETION_BYTES;
    if (this.#deletedBytes > this.#slackBytes && !this.#isBusy) this.runSoon();
  }

  runSoon(): void {
    if (!this.#isStopped) this.#timer ??= this.#parts.clock.setTimer(DELAY_MS, () => void this.run());
  }

  /** Cleans up now, or after the clean-up that is running. Reports failures, and never rejects. */
  run(): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#isWanted = true;
    this.#running ??= this.#runWhileWanted();
    return this.#running;
  }

  /**
   * Compacts one log after the other. If a log is damaged, compacts the others and then rejects.
   * @param next Returns the arguments for the next log, or `undefined` to end.
   */
  async compact(next: () => CompactionRequest | undefined): Promise<void> {
    const { checkpointer, logs } = this.#parts;
    const handledLogs = (): number => checkpointer.compactions + [...logs.all()].filter((log) => log.isDamaged).length;
    const errors: unknown[] = [];
    for (let request = next(); request !== undefined && !this.#isStopped; request = next()) {
      const before = handledLogs();
      await checkpointer.compact(request.threshold, request.alsoCurrent).catch((error: unknown) => errors.push(error));
      this.#host.onStep();
      if (handledLogs() === before) break;
    }
    if (errors.length > 0) throw errors[0];
  }

  /** Ends the clean-up after its current step, and lets the last checkpoint free the journal. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    await this.#running;
    this.#rollJournal();
  }

  get #isBusy(): boolean {
    return this.#parts.clock.monotonicMs() < this.#busyUntilMs;
  }

  async #runWhileWanted(): Promise<void> {
    const { logs, onError } = this.#parts;
    try {
      while (this.#isWanted && !this.#isStopped) {
        this.#isWanted = false;
        this.#deletedBytes = 0;
        if (!this.#isBusy) this.#rollJournal();
        if (!(await this.#host.checkpoint())) continue;
        await logs.retryDeletions();
        await this.compact(() => this.#dueCompaction()).catch(onError);
        await this.#shrinkIndex().catch(onError);
      }
    } finally {
      this.#running = undefined;
    }
  }

  #rollJournal(): void {
    const { journal } = this.#parts;
    if (journal.position.offset > this.#slackBytes) journal.rollWithNextGroup();
  }

  #dueCompaction(): CompactionRequest | undefined {
    const { logs, settings } = this.#parts;
    const alsoCurrent = !this.#isBusy;
    const minor = settings.minorCompactionInterval > 0 ? settings.minorCompactionThreshold : 0;
    const threshold = Math.max(ONLY_DEAD, minor, alsoCurrent ? this.#majorThreshold() : 0);
    const usable = [...logs.all()].filter((log) => log.isDamaged !== true && (alsoCurrent || !logs.isCurrent(log)));
    const sparse = usable.filter((log) => isSparse(log, threshold));
    const isDue = sumOf(sparse, garbageBytesOf) > this.#slackBytes || usable.some((log) => isRemnant(log, this.#parts));
    return isDue ? { threshold, alsoCurrent } : undefined;
  }

  /**
   * Returns the threshold that brings the live payloads to `majorCompactionThreshold` of all logs together, or 0 if they
   * have that share. The smaller the entries are, the more their headers take, and the less is left for garbage.
   */
  #majorThreshold(): number {
    const { logs, table, checkpointer, settings } = this.#parts;
    const wanted = settings.majorCompactionInterval > 0 ? settings.majorCompactionThreshold : 0;
    const recordBytes = sumOf(logs.all(), liveBytesOf);
    const payloadBytes = Math.max(1, table.bytes - checkpointer.cachedBytes);
    const threshold = Math.max(wanted, Math.min(THRESHOLD_MAX, (wanted * recordBytes) / payloadBytes));
    return recordBytes < threshold * (recordBytes + sumOf(logs.all(), garbageBytesOf)) ? threshold : 0;
  }

  async #shrinkIndex(): Promise<void> {
    const { index, checkpointer } = this.#parts;
    if (index.changes !== this.#measured.changes) await this.#measureIndex();
    if (this.#isStopped || this.#isBusy || this.indexBytes <= index.neededBytes + this.#slackBytes) return;
    await checkpointer.compactIndex().finally(() => this.#host.onStep());
    await this.#measureIndex();
  }

  async #measureIndex(): Promise<void> {
    const { changes } = this.#parts.index;
    this.#measured = { bytes: (await this.#parts.gauges?.indexBytes()) ?? 0, changes };
  }
}

function sumOf(logs: Iterable<EntryLog>, bytesOf: (log: EntryLog) => number): number {
  let sum = 0;
  for (const log of logs) sum += bytesOf(log);
  return sum;
}
