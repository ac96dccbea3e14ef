/** A map that drops its oldest entry when it is full. Setting a key again does not make it younger. */
export class BoundedMap<V> extends Map<string, V> {
  readonly #sizeMax: number;
  /**
   * Stands before the oldest key. A new iterator would have to pass all the dropped ones, until V8 rebuilds the table. An
   * iterator that does not move keeps each rebuilt table alive, so `delete` and `clear` discard it.
   */
  #oldest: Iterator<string> | undefined;

  constructor(sizeMax = 1000) {
    super();
    this.#sizeMax = sizeMax;
  }

  override set(key: string, value: V): this {
    super.set(key, value);
    if (this.size <= this.#sizeMax) return this;
    this.#oldest ??= this.keys();
    super.delete(this.#oldest.next().value);
    return this;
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
