/** A map that drops its oldest entry when it is full. Setting a key again does not make it younger. */
export class BoundedMap<V> extends Map<string, V> {
  readonly #sizeMax: number;
  readonly #onDropped: ((value: V, key: string) => void) | undefined;
  /**
   * Stands before the oldest entry. A new iterator would have to pass all the dropped ones, until V8 rebuilds the table. An
   * iterator that does not move keeps each rebuilt table alive, so `delete` and `clear` discard it.
   */
  #oldest: Iterator<[string, V]> | undefined;

  constructor(sizeMax = 1000, onDropped?: (value: V, key: string) => void) {
    super();
    this.#sizeMax = sizeMax;
    this.#onDropped = onDropped;
  }

  override set(key: string, value: V): this {
    super.set(key, value);
    if (this.size <= this.#sizeMax) return this;
    this.#oldest ??= this.entries();
    const [oldest, dropped] = this.#oldest.next().value;
    super.delete(oldest);
    this.#onDropped?.(dropped, oldest);
    return this;
  }

  /** The method of `Map` would not call `set`, and so ignore the limit. */
  override getOrInsertComputed(key: string, compute: (key: string) => V): V {
    if (this.has(key)) return this.get(key) as V;
    const value = compute(key);
    this.set(key, value);
    return value;
  }

  override getOrInsert(key: string, value: V): V {
    return this.getOrInsertComputed(key, () => value);
  }

  /** Sets a key, and makes it the youngest. This is slow if the map is large and full. */
  renew(key: string, value: V): void {
    if (this.has(key)) this.delete(key);
    this.set(key, value);
  }

  override delete(key: string): boolean {
    this.#oldest = undefined;
    return super.delete(key);
  }

  override clear(): void {
    this.#oldest = undefined;
    super.clear();
  }
}
