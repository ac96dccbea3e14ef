import type { Clock, Timer } from "@pulsewire/runtime";
import { READ_BATCH_ENTRIES } from "./dispatch/dispatcher.ts";

/**
 * Delay before the first retry of a failed read, in ms. While reads keep failing, the delay doubles up to the maximum.
 */
const RETRY_MS = 100;
const RETRY_MS_MAX = 5_000;

export interface ReadPacingOptions {
  clock: Clock;
  /** Called when it is time to read again. */
  onRetry(): void;
  /** Called when reads fail, but only once for each cause. */
  onFailing(error: unknown): void;
}

/**
 * Limits reads after failures. After a failed read, the subscription reads one entry at a time, as in Pulsar. Once
 * reads succeed, the batches grow again. So an unreadable entry does not block the readable entries before it.
 */
export class ReadPacing {
  /**
   * Whether a read is in progress. A cursor allows only one. The read can outlive its dispatcher: the last consumer
   * leaves, and one of another type subscribes before the bookies answer.
   */
  running = false;
  readonly #options: ReadPacingOptions;
  #entriesMax = READ_BATCH_ENTRIES;
  #retryMs = RETRY_MS;
  #timer: Timer | undefined;
  #reported: string | undefined;
  #failures = 0;
  #lastError: unknown;

  constructor(options: ReadPacingOptions) {
    this.#options = options;
  }

  /** Maximum number of entries for the next read. */
  get entriesMax(): number {
    return this.#entriesMax;
  }

  /** Whether the next read has to wait after a failure. */
  get paused(): boolean {
    return this.#timer !== undefined;
  }

  /** Whether the last read failed. */
  get failing(): boolean {
    return this.#entriesMax === 1;
  }

  /** The error of the last read, or `undefined` if that read succeeded. */
  get failure(): unknown {
    return this.failing ? this.#lastError : undefined;
  }

  /** Number of failed reads. */
  get failures(): number {
    return this.#failures;
  }

  succeeded(): void {
    if (this.#entriesMax === READ_BATCH_ENTRIES) return;
    this.#retryMs = RETRY_MS;
    this.#entriesMax = Math.min(READ_BATCH_ENTRIES, 2 * this.#entriesMax);
    if (this.#entriesMax === READ_BATCH_ENTRIES) this.#reported = undefined;
  }

  failed(error: unknown): void {
    this.#failures++;
    this.#lastError = error;
    this.#report(error);
    if (this.#entriesMax === 1) this.#retryMs = Math.min(RETRY_MS_MAX, 2 * this.#retryMs);
    this.#entriesMax = 1;
    this.#timer?.cancel();
    this.#timer = this.#options.clock.setTimer(this.#retryMs, () => {
      this.#timer = undefined;
      this.#options.onRetry();
    });
  }

  /** Called when the read position has moved. The next read then starts without a delay. */
  moved(): void {
    this.stop();
    this.#retryMs = RETRY_MS;
    this.#lastError = undefined;
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /**
   * Reports an error unless its cause was already reported. Compares only the causes, because the error messages of
   * batch reads and single reads name different entries.
   */
  #report(error: unknown): void {
    const { cause = error } = error instanceof Error ? error : {};
    const text = String(cause);
    if (text === this.#reported) return;
    this.#reported = text;
    this.#options.onFailing(error);
  }
}
