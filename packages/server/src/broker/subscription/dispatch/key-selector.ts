import { type KeySharedMeta, KeySharedMode, murmur3Hash, ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../../broker-error.ts";
import type { HashRange } from "../contracts.ts";
import { HeldError, type Holder } from "../held-error.ts";
import { BucketSelector } from "./bucket-selector.ts";
import { autoSplitHash, HASH_RANGE_SIZE, stickyHash } from "./sticky-key.ts";

/** Assigns key hashes to consumers. */
export interface KeySelector<C extends Holder> {
  readonly mode: KeySharedMode;
  /**
   * Adds a consumer. Throws a `ConsumerAssignError` if its hash ranges are invalid, or if another consumer has them.
   */
  add(consumer: C): void;
  remove(consumer: C): void;
  /** Maps the result of `keyHash` or `entryHash` to this selector's ranges. */
  hashOf(keyHash: number): number;
  select(hash: number): C | undefined;
  /** Returns the consumer's ranges, for statistics. */
  rangesOf(consumer: C): readonly HashRange[];
}

/** The setting `subscriptionKeySharedConsistentHashingReplicaPoints`. */
export const POINTS_PER_CONSUMER: number = 100;
const DIGIT_0 = "0".charCodeAt(0);

/** The place of a consumer on the ring. */
interface RingShare {
  /** Distinguishes consumers with the same name. The number of a consumer that has left is reused. */
  readonly nameIndex: number;
  readonly points: Uint16Array;
}

/** Returns the points of a consumer: the hashes of its name, its index, and the numbers from 0 to 99. */
function pointsOf(consumerName: string, nameIndex: number): Uint16Array {
  // Encode the name once. With one string per point, several hundred new consumers would block the broker.
  const bytes = new TextEncoder().encode(`${consumerName}\0${nameIndex}\0--`);
  const end = bytes.length;
  return Uint16Array.from({ length: POINTS_PER_CONSUMER }, (_, i) => {
    const isShort = i < 10;
    bytes[end - 2] = DIGIT_0 + (isShort ? i : Math.floor(i / 10));
    bytes[end - 1] = DIGIT_0 + (i % 10);
    return autoSplitHash(murmur3Hash(isShort ? bytes.subarray(0, end - 1) : bytes));
  });
}

/** Numbers the consumers that have the same name. */
export class NameIndexes {
  /** For each name, whether each number is in use. The last one is. */
  readonly #taken = new Map<string, boolean[]>();

  /** Returns the lowest number that no other consumer with this name has. */
  take({ options: { consumerName } }: Holder): number {
    const taken = this.#taken.getOrInsertComputed(consumerName, () => []);
    const free = taken.indexOf(false);
    const index = free < 0 ? taken.length : free;
    taken[index] = true;
    return index;
  }

  release({ options: { consumerName } }: Holder, index: number): void {
    const taken = this.#taken.get(consumerName) ?? [];
    taken[index] = false;
    while (taken.at(-1) === false) taken.pop();
    if (taken.length === 0) this.#taken.delete(consumerName);
  }
}

/** Returns the index of the first of the sorted points that is not below a hash, or their number if there is none. */
export function firstAtOrAbove(points: ArrayLike<number>, hash: number): number {
  let low = 0;
  let high = points.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((points[middle] as number) < hash) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Consumers with the same point on the ring. The first consumer owns the point. When it leaves, the next one becomes
 * the owner.
 */
type PointConsumers<C> = [C, ...C[]];

/**
 * Distributes hashes with a consistent-hash ring. So a consumer that joins or leaves only changes the assignment of its
 * own share. The points are the same as in Pulsar, so a consumer receives the same keys as a consumer of that name in
 * Pulsar.
 */
class AutoSplitSelector<C extends Holder> implements KeySelector<C> {
  readonly mode: KeySharedMode = KeySharedMode.AUTO_SPLIT;
  readonly #points = new Map<number, PointConsumers<C>>();
  /** 1 for each hash that is a point. Gives the points in order, so that no change requires sorting them. */
  readonly #isPoint = new Uint8Array(HASH_RANGE_SIZE);
  /**
   * The hashes of all points, sorted. Computed when they are first needed, because often several consumers join or
   * leave together.
   */
  #ring: Uint16Array | undefined;
  readonly #shares = new Map<C, RingShare>();
  readonly #names = new NameIndexes();
  /** The ranges of each consumer. Computed when statistics are requested. */
  #ranges: Map<C, HashRange[]> | undefined;

  add(consumer: C): void {
    const { consumerName } = consumer.options;
    const nameIndex = this.#names.take(consumer);
    const points = pointsOf(consumerName, nameIndex);
    this.#shares.set(consumer, { nameIndex, points });
    for (const hash of points) {
      this.#isPoint[hash] = 1;
      const taken = this.#points.get(hash);
      if (taken === undefined) this.#points.set(hash, [consumer]);
      else if (!taken.includes(consumer)) taken.push(consumer);
    }
    this.#moved();
  }

  #moved(): void {
    this.#ring = undefined;
    this.#ranges = undefined;
  }

  get #hashes(): Uint16Array {
    if (this.#ring !== undefined) return this.#ring;
    const ring = new Uint16Array(this.#points.size);
    let count = 0;
    for (let hash = 0; hash < HASH_RANGE_SIZE; hash++) if (this.#isPoint[hash] === 1) ring[count++] = hash;
    this.#ring = ring;
    return ring;
  }

  remove(consumer: C): void {
    const share = this.#shares.get(consumer);
    if (share === undefined) return;
    this.#shares.delete(consumer);
    this.#names.release(consumer, share.nameIndex);
    for (const hash of share.points) {
      const taken = this.#points.get(hash);
      // A consumer can have the same point twice.
      if (taken?.includes(consumer) !== true) continue;
      if (taken.length > 1) taken.splice(taken.indexOf(consumer), 1);
      else {
        this.#points.delete(hash);
        this.#isPoint[hash] = 0;
      }
    }
    this.#moved();
  }

  hashOf(keyHash: number): number {
    return autoSplitHash(keyHash);
  }

  select(hash: number): C | undefined {
    const hashes = this.#hashes;
    const point = hashes[firstAtOrAbove(hashes, hash)] ?? hashes[0];
    return point === undefined ? undefined : this.#points.get(point)?.[0];
  }

  rangesOf(consumer: C): readonly HashRange[] {
    this.#ranges ??= this.#rangesOfAll();
    return this.#ranges.get(consumer) ?? [];
  }

  #rangesOfAll(): Map<C, HashRange[]> {
    const all = new Map<C, HashRange[]>();
    const [first] = this.#hashes;
    if (first === undefined) return all;
    const owners = Array.from(this.#hashes, (hash) => ({ hash, consumer: this.#points.get(hash)?.[0] }));
    // Assign the hashes above the last point to the consumer of the first point.
    const points = [...owners, { hash: HASH_RANGE_SIZE - 1, consumer: this.#points.get(first)?.[0] }];
    let start = 1;
    for (const [i, { hash, consumer }] of points.entries()) {
      if (consumer === undefined || points[i + 1]?.consumer === consumer) continue;
      const ranges = all.get(consumer);
      if (ranges === undefined) all.set(consumer, [[start, hash]]);
      else if (start <= hash) ranges.push([start, hash]);
      start = hash + 1;
    }
    return all;
  }
}

interface StickyRange<C> {
  start: number;
  end: number;
  consumer: C;
}

/** Assigns each consumer the hash ranges that its client requested. */
class StickySelector<C extends Holder> implements KeySelector<C> {
  readonly mode: KeySharedMode = KeySharedMode.STICKY;
  #ranges: StickyRange<C>[] = [];

  add(consumer: C): void {
    const asked = consumer.options.keySharedMeta?.hashRanges ?? [];
    if (asked.length === 0) throw assignError("A consumer in sticky mode must name its hash ranges");
    for (const { start, end } of asked) {
      if (start < 0 || end >= HASH_RANGE_SIZE || start > end) {
        throw assignError(`The hash range ${start}-${end} is not within 0-${HASH_RANGE_SIZE - 1}`);
      }
    }
    const ranges = [...this.#ranges, ...asked.map(({ start, end }) => ({ start, end, consumer }))];
    ranges.sort((a, b) => a.start - b.start);
    for (const [i, range] of ranges.entries()) {
      const before = ranges[i - 1];
      if (before !== undefined && before.end >= range.start) throw overlap(consumer, range, before);
    }
    this.#ranges = ranges;
  }

  remove(consumer: C): void {
    this.#ranges = this.#ranges.filter((r) => r.consumer !== consumer);
  }

  hashOf(keyHash: number): number {
    return stickyHash(keyHash);
  }

  select(hash: number): C | undefined {
    let low = 0;
    let high = this.#ranges.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#ranges[middle] as StickyRange<C>).end < hash) low = middle + 1;
      else high = middle;
    }
    const range = this.#ranges[low];
    return range !== undefined && range.start <= hash ? range.consumer : undefined;
  }

  rangesOf(consumer: C): readonly HashRange[] {
    return this.#ranges.filter((r) => r.consumer === consumer).map((r) => [r.start, r.end] as const);
  }
}

/** Returns an error that names both overlapping ranges and the existing consumer. */
function overlap<C extends Holder>(consumer: C, one: StickyRange<C>, other: StickyRange<C>): BrokerError {
  const [own, rival] = one.consumer === consumer ? [one, other] : [other, one];
  const owner = rival.consumer.options.consumerName;
  const detail = `The hash range ${own.start}-${own.end} overlaps ${rival.start}-${rival.end} of consumer ${owner}`;
  if (rival.consumer === consumer) return assignError(detail);
  return new HeldError(ServerError.ConsumerAssignError, detail, rival.consumer);
}

function assignError(detail: string): BrokerError {
  return new BrokerError(ServerError.ConsumerAssignError, detail);
}

/** Returns whether two consumers can share a subscription. Pulsar requires the same mode and the same order. */
export function isSameKeySharing(one: KeySharedMeta | undefined, other: KeySharedMeta | undefined): boolean {
  const orderOf = (meta: KeySharedMeta | undefined): boolean => meta?.allowOutOfOrderDelivery === true;
  return modeOf(one) === modeOf(other) && orderOf(one) === orderOf(other) && isByBucket(one) === isByBucket(other);
}

function modeOf(meta: KeySharedMeta | undefined): KeySharedMode {
  return meta?.keySharedMode ?? KeySharedMode.AUTO_SPLIT;
}

/** Returns whether consumers share a segment of a scalable topic by its entry buckets. */
export function isByBucket(meta: KeySharedMeta | undefined): boolean {
  return meta?.entryBucketDispatch === true;
}

/** Creates the selector for the mode that the first consumer requested. */
export function createKeySelector<C extends Holder>(meta: KeySharedMeta | undefined): KeySelector<C> {
  if (isByBucket(meta)) return new BucketSelector();
  return modeOf(meta) === KeySharedMode.STICKY ? new StickySelector() : new AutoSplitSelector();
}
