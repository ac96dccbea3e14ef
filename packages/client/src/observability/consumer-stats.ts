import { RateMeter } from "./rate-meter.ts";

/**
 * Statistics of a consumer over all its partitions. Totals start at the consumer's creation, rates at the previous call
 * of `stats`.
 */
export interface ConsumerStats {
  /** Messages that have arrived from brokers. */
  readonly messagesReceived: number;
  /** Payload size in bytes of the messages in `messagesReceived`, after decompression. */
  readonly bytesReceived: number;
  /** Acknowledgements by the application. A cumulative acknowledgement counts once. */
  readonly acknowledged: number;
  /** Negative acknowledgements by the application. */
  readonly negativelyAcknowledged: number;
  /** Attempts that have ended with an error, a negative acknowledgement or a timeout. An outage uses no attempts. */
  readonly failedAttempts: number;
  /** Messages stored in the retry topic. They also count as `acknowledged`. */
  readonly retryLetters: number;
  /** Messages stored in the dead-letter topic. They also count as `acknowledged`. */
  readonly deadLetters: number;
  /** Messages in the receiver queue. */
  readonly queuedMessages: number;
  /** Messages received per second. */
  readonly messagesPerSecond: number;
  /** Bytes received per second. */
  readonly bytesPerSecond: number;
}

/** Counts received entries and acknowledgements. */
export class ConsumerStatsRecorder {
  #meter: RateMeter = new RateMeter(0, 2);
  #messages = 0;
  #bytes = 0;
  acknowledged = 0;
  negativelyAcknowledged = 0;
  failedAttempts = 0;
  retryLetters = 0;
  deadLetters = 0;

  /** Starts measuring rates. */
  begin(nowMs: number): void {
    this.#meter = new RateMeter(nowMs, 2);
  }

  onReceived(messages: number, bytes: number): void {
    this.#messages += messages;
    this.#bytes += bytes;
  }

  snapshot(nowMs: number, queuedMessages: number): ConsumerStats {
    const [messagesPerSecond = 0, bytesPerSecond = 0] = this.#meter.ratesOf(nowMs, [this.#messages, this.#bytes]);
    return {
      messagesReceived: this.#messages,
      bytesReceived: this.#bytes,
      acknowledged: this.acknowledged,
      negativelyAcknowledged: this.negativelyAcknowledged,
      failedAttempts: this.failedAttempts,
      retryLetters: this.retryLetters,
      deadLetters: this.deadLetters,
      queuedMessages,
      messagesPerSecond,
      bytesPerSecond,
    };
  }
}
