/** A worker's request for the turn of a merge key, as its record holds it: `<key> <time> <duration in ms>`. */
export function bidOf(key: string, time: number, turnMs: number): string {
  return `${key} ${Math.floor(time)} ${turnMs}`;
}

/** The open bids of all workers. The first bid of a merge key has the turn. Bids are hints: a wrong one loses no job. */
export class Bids {
  /** The time at which each bid expires, by merge key and then by record, in the order of the topic. */
  readonly #byKey = new Map<string, Map<string, number>>();
  readonly #keys = new Map<string, string>();

  has(record: string): boolean {
    return this.#keys.has(record);
  }

  /** A bidder whose clock is ahead gets no longer turn. */
  add(record: string, bid: string, now: number): void {
    const [key = "", time, turnMs] = bid.split(" ");
    if (this.#keys.get(record) !== key) this.delete(record);
    this.#keys.set(record, key);
    this.#byKey.getOrInsertComputed(key, () => new Map()).set(record, Math.min(Number(time), now) + Number(turnMs));
  }

  /** Returns the merge key of the bid, if it was open. */
  delete(record: string): string | undefined {
    const key = this.#keys.get(record);
    if (key === undefined) return undefined;
    const bids = this.#byKey.get(key) as Map<string, number>;
    this.#keys.delete(record);
    bids.delete(record);
    if (bids.size === 0) this.#byKey.delete(key);
    return key;
  }

  /** Returns the record of the first bid for a merge key that has not expired. */
  holderOf(key: string, now: number): string | undefined {
    for (const [record, until] of this.#byKey.get(key) ?? []) if (until > now) return record;
    return undefined;
  }

  /** Returns the records of the expired bids. */
  expired(now: number): string[] {
    return [...this.#byKey.values()].flatMap((bids) =>
      [...bids].flatMap(([record, until]) => (until > now ? [] : record)),
    );
  }
}
