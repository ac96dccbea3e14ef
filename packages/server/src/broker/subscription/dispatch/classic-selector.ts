import { KeySharedMode, murmur3Hash } from "@pulsewire/protocol";
import type { RingPoints } from "../../settings/profiles.ts";
import type { HashRange } from "../contracts.ts";
import type { Holder } from "../held-error.ts";
import { firstAtOrAbove, type KeySelector, NameIndexes, POINTS_PER_CONSUMER } from "./key-selector.ts";

const HASH_MAX = 2 ** 31 - 2;

/** What stands between the name of a consumer and the number of a point. */
const INFIX: Readonly<Record<RingPoints, (nameIndex: number) => string>> = {
  "name and point": () => "",
  "name, separator and point": () => "\0",
  "name, number of the name and point": (nameIndex) => `\0${nameIndex}\0`,
};

interface Ring<C> {
  readonly points: readonly number[];
  /** The consumers that have each point. They divide its hashes among them. */
  readonly owners: ReadonlyMap<number, readonly C[]>;
}

/** Distributes hashes with the ring of classic Key_Shared subscriptions, whose points have 31 bits instead of 16. */
export class ClassicSelector<C extends Holder> implements KeySelector<C> {
  readonly mode: KeySharedMode = KeySharedMode.AUTO_SPLIT;
  readonly #kind: RingPoints;
  readonly #shares = new Map<C, { readonly nameIndex: number; readonly points: readonly number[] }>();
  readonly #names = new NameIndexes();
  /** Both are computed when they are first needed, because often several consumers join or leave together. */
  #ring: Ring<C> | undefined;
  #ranges: Map<C, HashRange[]> | undefined;

  constructor(kind: RingPoints) {
    this.#kind = kind;
  }

  add(consumer: C): void {
    const nameIndex = this.#names.take(consumer);
    const prefix = consumer.options.consumerName + INFIX[this.#kind](nameIndex);
    const points = Array.from({ length: POINTS_PER_CONSUMER }, (_, point) => murmur3Hash(prefix + point));
    this.#shares.set(consumer, { nameIndex, points });
    this.#moved();
  }

  remove(consumer: C): void {
    const share = this.#shares.get(consumer);
    if (share !== undefined) this.#names.release(consumer, share.nameIndex);
    this.#shares.delete(consumer);
    this.#moved();
  }

  hashOf(keyHash: number): number {
    return keyHash;
  }

  select(hash: number): C | undefined {
    const { points, owners } = this.#currentRing();
    const consumers = owners.get(points[firstAtOrAbove(points, hash)] ?? (points[0] as number));
    return consumers?.[hash % consumers.length];
  }

  rangesOf(consumer: C): readonly HashRange[] {
    this.#ranges ??= this.#rangesOfAll();
    return this.#ranges.get(consumer) ?? [];
  }

  #moved(): void {
    this.#ring = undefined;
    this.#ranges = undefined;
  }

  #currentRing(): Ring<C> {
    if (this.#ring !== undefined) return this.#ring;
    const owners = new Map<number, C[]>();
    for (const [consumer, { points }] of this.#shares) {
      for (const point of points) {
        const others = owners.get(point);
        if (others === undefined) owners.set(point, [consumer]);
        else others.push(consumer);
      }
    }
    this.#ring = { points: [...owners.keys()].sort((a, b) => a - b), owners };
    return this.#ring;
  }

  #rangesOfAll(): Map<C, HashRange[]> {
    const { points, owners } = this.#currentRing();
    const all = new Map<C, HashRange[]>([...this.#shares.keys()].map((consumer) => [consumer, []]));
    let start = 0;
    for (const point of points) {
      for (const consumer of owners.get(point) ?? []) all.get(consumer)?.push([start, point]);
      start = point + 1;
    }
    // The first point also has the hashes above the last one. Only brokers that number the names report this.
    const first = this.#kind === "name, number of the name and point" ? this.select(0) : undefined;
    if (first !== undefined && start <= HASH_MAX) all.get(first)?.push([start, HASH_MAX]);
    return all;
  }
}
