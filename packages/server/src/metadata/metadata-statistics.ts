import type { Clock } from "@pulsewire/runtime";
import type {
  KeyWrite,
  MetadataError,
  MetadataEvent,
  MetadataStat,
  MetadataStore,
  MetadataValue,
  PutOptions,
} from "./metadata-store.ts";

/**
 * Upper bounds of the histogram's buckets in ms, as in Pulsar. An additional last bucket counts all slower requests.
 */
export const LATENCY_BUCKETS_MS: readonly number[] = [1, 3, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000];

/** The types of requests, with Pulsar's names. */
export type MetadataOperation = "get" | "put" | "del";

/** A histogram of latencies. */
export interface LatencyHistogram {
  /** Number of requests in each bucket. The numbers are not cumulative. */
  readonly counts: number[];
  count: number;
  sumMs: number;
}

/** Time from which an answer counts as slow, in ms. */
export const SLOW_MS = 400;

/** Learns of trouble with the metadata store. */
interface MetadataObserver {
  /** Called when the requests of a session begin or cease to be slow or to find the store unavailable. */
  onChange(): void;
  onSessionExpired(nodeId: string): void;
}

/** Counters of all requests to the metadata store since the start of a cluster. */
export class MetadataStatistics {
  readonly latencies: ReadonlyMap<string, LatencyHistogram>;
  putBytes = 0;
  sessionsExpired = 0;
  observer: MetadataObserver | undefined;

  constructor() {
    const keys = (["get", "put", "del"] as const).flatMap((type) => [`${type} success`, `${type} fail`]);
    this.latencies = new Map(
      keys.map((key) => [key, { counts: new Array(LATENCY_BUCKETS_MS.length + 1).fill(0), count: 0, sumMs: 0 }]),
    );
  }

  observe(type: MetadataOperation, succeeded: boolean, tookMs: number): void {
    const histogram = this.latencies.get(`${type} ${succeeded ? "success" : "fail"}`) as LatencyHistogram;
    const above = LATENCY_BUCKETS_MS.findIndex((bound) => tookMs <= bound);
    const bucket = above < 0 ? LATENCY_BUCKETS_MS.length : above;
    histogram.counts[bucket] = (histogram.counts[bucket] ?? 0) + 1;
    histogram.count++;
    histogram.sumMs += tookMs;
  }
}

/** A metadata session that counts its requests and measures their latency. */
export class MeteredMetadata implements MetadataStore {
  readonly #session: MetadataStore;
  readonly #clock: Clock;
  readonly #statistics: MetadataStatistics;
  #state: "normal" | "slow" | "unavailable" = "normal";

  constructor(session: MetadataStore, clock: Clock, statistics: MetadataStatistics) {
    this.#session = session;
    this.#clock = clock;
    this.#statistics = statistics;
    session.onSessionExpired(() => {
      statistics.sessionsExpired++;
    });
  }

  get sessionId(): number {
    return this.#session.sessionId;
  }

  get(key: string): Promise<MetadataValue | undefined> {
    return this.#timed("get", this.#session.get(key));
  }

  exists(key: string): Promise<boolean> {
    return this.#timed("get", this.#session.exists(key));
  }

  put(key: string, value: Uint8Array, options?: PutOptions): Promise<{ key: string; stat: MetadataStat }> {
    this.#statistics.putBytes += value.length;
    return this.#timed("put", this.#session.put(key, value, options));
  }

  putAll(writes: readonly KeyWrite[]): Promise<void> {
    for (const { value } of writes) this.#statistics.putBytes += value.length;
    return this.#timed("put", this.#session.putAll(writes));
  }

  delete(key: string, expectedVersion?: number): Promise<void> {
    return this.#timed("del", this.#session.delete(key, expectedVersion));
  }

  children(key: string): Promise<string[]> {
    return this.#timed("get", this.#session.children(key));
  }

  nextSequence(key: string): Promise<number> {
    return this.#timed("put", this.#session.nextSequence(key));
  }

  watch(prefix: string, listener: (event: MetadataEvent) => void): Disposable {
    return this.#session.watch(prefix, listener);
  }

  onSessionExpired(listener: () => void): Disposable {
    return this.#session.onSessionExpired(listener);
  }

  close(): Promise<void> {
    return this.#session.close();
  }

  #timed<T>(type: MetadataOperation, request: Promise<T>): Promise<T> {
    const sinceMs = this.#clock.monotonicMs();
    const ended = (succeeded: boolean, error?: Partial<MetadataError>): void => {
      const tookMs = this.#clock.monotonicMs() - sinceMs;
      this.#statistics.observe(type, succeeded, tookMs);
      const before = this.#state;
      if (error?.code === "Unavailable") this.#state = "unavailable";
      else this.#state = tookMs > SLOW_MS ? "slow" : "normal";
      if (this.#state !== before) this.#statistics.observer?.onChange();
    };
    request.then(
      () => ended(true),
      (error) => ended(false, error),
    );
    return request;
  }
}
