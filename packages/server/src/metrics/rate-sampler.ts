import type { Clock, Timer } from "@pulsewire/runtime";
import { TimeSlices } from "../broker/turns/time-slices.ts";

/**
 * The counters of a topic, or of one of its clients or subscriptions. They do not decrease while the topic is loaded,
 * except those of disconnected clients.
 */
export interface TopicCounters {
  /** When the topic was loaded, in ms since 1970. All counters were 0 then. Default: unknown. */
  startedAtMs?: number;
  msgIn: number;
  bytesIn: number;
  msgOut: number;
  bytesOut: number;
  /** Redelivered messages. Default: 0. */
  redelivered?: number;
  /** Acknowledged messages. Default: 0. */
  acknowledged?: number;
  /** Messages that were too old to be delivered or replicated. Default: 0. */
  expired?: number;
  /** Messages of a non-persistent topic that no consumer had permits for. Default: 0. */
  dropped?: number;
  /** Entries read from ledgers. Default: 0. */
  entriesRead?: number | undefined;
  /** The entries of a persistent topic. Default: none. */
  entries?: { readonly sizes: Distribution; readonly latencies: Distribution } | undefined;
}

/** The number of values in each bucket, the number of all values, and their sum. */
export interface Distribution {
  readonly counts: readonly number[];
  readonly count: number;
  readonly sum: number;
}

export interface TopicRates {
  msgRateIn: number;
  msgThroughputIn: number;
  msgRateOut: number;
  msgThroughputOut: number;
  msgRateRedeliver: number;
  messageAckRate: number;
  msgRateExpired: number;
  /** The messages that expired in the last period. */
  msgExpired: number;
  msgDropRate: number;
  entryReadRate: number;
  entryRateIn: number;
  /** The sizes of the entries of the last period, and the time in ms that it took to store them. */
  sizes: Distribution;
  latencies: Distribution;
}

/** Returns the key of a topic's subscription, producer or consumer. The names can contain any character. */
export function partOf(topic: string, ...names: readonly (string | number)[]): string {
  return [topic, ...names].join("\0");
}

const NO_VALUES: Distribution = Object.freeze({ counts: [], count: 0, sum: 0 });

const NO_RATES: TopicRates = Object.freeze({
  msgRateIn: 0,
  msgThroughputIn: 0,
  msgRateOut: 0,
  msgThroughputOut: 0,
  msgRateRedeliver: 0,
  messageAckRate: 0,
  msgRateExpired: 0,
  msgExpired: 0,
  msgDropRate: 0,
  entryReadRate: 0,
  entryRateIn: 0,
  sizes: NO_VALUES,
  latencies: NO_VALUES,
});

const NO_COUNTERS: TopicCounters = Object.freeze({ msgIn: 0, bytesIn: 0, msgOut: 0, bytesOut: 0 });
const NO_ENTRIES: NonNullable<TopicCounters["entries"]> = Object.freeze({ sizes: NO_VALUES, latencies: NO_VALUES });

interface Period {
  readonly earlier: TopicRates;
  readonly seconds: number;
}

/**
 * Computes rates per second from counters that are read once per period (`statsUpdateFrequencyInSecs`). A new topic has
 * no rates until the second reading.
 */
export class RateSampler implements Disposable {
  readonly #clock: Clock;
  readonly #read: () => Iterable<readonly [string, TopicCounters]>;
  readonly #ticker: Timer;
  #counters = new Map<string, TopicCounters>();
  #rates = new Map<string, TopicRates>();
  #sampledAtMs: number;
  /** The time of the last reading in ms since 1970. */
  #sampledNowMs: number;
  #sampling = false;

  /** `onError` is called if a periodic reading fails. The earlier rates then remain until the next one. */
  constructor(
    clock: Clock,
    periodMs: number,
    read: () => Iterable<readonly [string, TopicCounters]>,
    onError: (error: unknown) => void,
  ) {
    this.#clock = clock;
    this.#read = read;
    this.#sampledAtMs = clock.monotonicMs();
    this.#sampledNowMs = clock.now();
    this.#ticker = clock.setTicker(periodMs, () => void this.sample().catch(onError));
  }

  /** Returns the rates of a topic, or of a part of it (see `partOf`). */
  ratesOf(topic: string): TopicRates {
    return this.#rates.get(topic) ?? NO_RATES;
  }

  /** Reads all counters now. Pauses regularly, so that clients are served in between. */
  async sample(): Promise<void> {
    const now = this.#clock.monotonicMs();
    const nowMs = this.#clock.now();
    const seconds = (now - this.#sampledAtMs) / 1000;
    if (seconds <= 0 || this.#sampling) return;
    this.#sampling = true;
    try {
      await this.#sample(seconds);
      this.#sampledAtMs = now;
      this.#sampledNowMs = nowMs;
    } finally {
      this.#sampling = false;
    }
  }

  async #sample(seconds: number): Promise<void> {
    const slices = new TimeSlices(this.#clock);
    const counters = new Map<string, TopicCounters>();
    const rates = new Map<string, TopicRates>();
    for (const [topic, current] of this.#read()) {
      if (slices.over) await slices.pause();
      const before = this.#counters.get(topic);
      counters.set(topic, frozen(current, before));
      if (before === undefined) continue;
      rates.set(topic, this.#ratesSince(before, current, { earlier: this.ratesOf(topic), seconds }));
    }
    this.#counters = counters;
    this.#rates = rates;
  }

  /**
   * Returns the rates since the last reading. The counters restart at 0 when a topic is loaded again, for example by
   * another broker. For the time before that, assumes the earlier rates.
   */
  #ratesSince(before: TopicCounters, current: TopicCounters, { earlier, seconds }: Period): TopicRates {
    const { startedAtMs } = current;
    const restarted = startedAtMs !== undefined && startedAtMs !== before.startedAtMs;
    const base = restarted ? NO_COUNTERS : before;
    const missedSeconds = restarted ? Math.min(seconds, Math.max(0, (startedAtMs - this.#sampledNowMs) / 1000)) : 0;
    // Return 0 instead of a negative rate. Some counters decrease when a client disconnects.
    const rate = (a = 0, b = 0, assumed = 0): number => (Math.max(0, a - b) + assumed * missedSeconds) / seconds;
    return {
      msgRateIn: rate(current.msgIn, base.msgIn, earlier.msgRateIn),
      msgThroughputIn: rate(current.bytesIn, base.bytesIn, earlier.msgThroughputIn),
      msgRateOut: rate(current.msgOut, base.msgOut, earlier.msgRateOut),
      msgThroughputOut: rate(current.bytesOut, base.bytesOut, earlier.msgThroughputOut),
      msgRateRedeliver: rate(current.redelivered, base.redelivered),
      messageAckRate: rate(current.acknowledged, base.acknowledged, earlier.messageAckRate),
      msgRateExpired: rate(current.expired, base.expired),
      msgExpired: Math.max(0, (current.expired ?? 0) - (base.expired ?? 0)),
      msgDropRate: rate(current.dropped, base.dropped),
      entryReadRate: rate(current.entriesRead, base.entriesRead),
      ...entryRates(current.entries, restarted ? NO_ENTRIES : before.entries, seconds),
    };
  }

  [Symbol.dispose](): void {
    this.#ticker.cancel();
  }
}

/** Copies the distributions, because they continue to change. Reuses the earlier copy of an unused topic. */
function frozen(current: TopicCounters, before: TopicCounters | undefined): TopicCounters {
  const { entries } = current;
  if (entries === undefined) return current;
  const earlier = before?.startedAtMs === current.startedAtMs ? before?.entries : undefined;
  if (earlier !== undefined && earlier.sizes.count === entries.sizes.count) return { ...current, entries: earlier };
  return { ...current, entries: { sizes: copyOf(entries.sizes), latencies: copyOf(entries.latencies) } };
}

function copyOf({ counts, count, sum }: Distribution): Distribution {
  return { counts: [...counts], count, sum };
}

type EntryRates = Pick<TopicRates, "entryRateIn" | "sizes" | "latencies">;

function entryRates(now: TopicCounters["entries"], before: TopicCounters["entries"], seconds: number): EntryRates {
  if (now === undefined || before === undefined || now.sizes.count <= before.sizes.count) {
    return { entryRateIn: 0, sizes: NO_VALUES, latencies: NO_VALUES };
  }
  const sizes = difference(now.sizes, before.sizes);
  return { entryRateIn: sizes.count / seconds, sizes, latencies: difference(now.latencies, before.latencies) };
}

function difference(now: Distribution, before: Distribution): Distribution {
  const counts = now.counts.map((count, i) => count - (before.counts[i] ?? 0));
  return { counts, count: now.count - before.count, sum: now.sum - before.sum };
}
