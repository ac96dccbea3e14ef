import type { Clock } from "@pulsewire/runtime";

/** Period of the rates, in ms, as in Pulsar. */
const PERIOD_MS = 60_000;
/** Number of latencies from which the quantiles are calculated. */
const LATENCIES_MAX = 500;

/** The number and the sum of all latencies, and the most recent ones, in microseconds. */
export class Latencies {
  count = 0;
  sumUs = 0;
  readonly #recent: number[] = [];

  add(latencyMs: number): void {
    const latencyUs = Math.round(latencyMs * 1000);
    this.#recent[this.count % LATENCIES_MAX] = latencyUs;
    this.count++;
    this.sumUs += latencyUs;
  }

  /** Returns the value that a share of the recent latencies does not exceed, or `NaN` without any. */
  quantile(share: number): number {
    const sorted = [...this.#recent].sort((a, b) => a - b);
    return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
  }
}

/** Counts bytes, and returns the rate of the last complete minute. */
export class ByteRate {
  readonly #clock: Clock;
  total = 0;
  #period = 0;
  #inPeriod = 0;
  #inLastPeriod = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(bytes: number): void {
    this.#advance();
    this.total += bytes;
    this.#inPeriod += bytes;
  }

  get bytesPerSecond(): number {
    this.#advance();
    return (1000 * this.#inLastPeriod) / PERIOD_MS;
  }

  #advance(): void {
    const period = Math.floor(this.#clock.monotonicMs() / PERIOD_MS);
    if (period === this.#period) return;
    this.#inLastPeriod = period === this.#period + 1 ? this.#inPeriod : 0;
    this.#inPeriod = 0;
    this.#period = period;
  }
}

/** What happened to the offloaded ledgers of a topic since the cluster started. */
export class TopicOffloadStatistics {
  readonly offloaded: ByteRate;
  readonly read: ByteRate;
  /** Reads of the ledger on the bookies, of the index, and of the data in tiered storage. */
  readonly ledgerReads: Latencies = new Latencies();
  readonly indexReads: Latencies = new Latencies();
  readonly dataReads: Latencies = new Latencies();
  offloadErrors = 0;
  readErrors = 0;
  writeErrors = 0;
  deletions = 0;
  failedDeletions = 0;
  usedMs = 0;

  constructor(clock: Clock) {
    this.offloaded = new ByteRate(clock);
    this.read = new ByteRate(clock);
  }
}

/** The statistics of all topics with offloaded ledgers, by the names of their managed ledgers. */
export class OffloadStatistics {
  readonly clock: Clock;
  readonly #topics = new Map<string, TopicOffloadStatistics>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Returns the statistics of a topic, which are about to change. */
  of(ledgerName: string): TopicOffloadStatistics {
    let topic = this.#topics.get(ledgerName);
    if (topic === undefined) {
      // Forget old topics also if no one reads the metrics.
      this.recent();
      topic = new TopicOffloadStatistics(this.clock);
      this.#topics.set(ledgerName, topic);
    }
    topic.usedMs = this.clock.monotonicMs();
    return topic;
  }

  /** Removes the topics that have not used tiered storage for two minutes, as in Pulsar, and returns the others. */
  recent(): ReadonlyMap<string, TopicOffloadStatistics> {
    const oldestMs = this.clock.monotonicMs() - 2 * PERIOD_MS;
    for (const [ledgerName, { usedMs }] of this.#topics) if (usedMs < oldestMs) this.#topics.delete(ledgerName);
    return this.#topics;
  }
}
