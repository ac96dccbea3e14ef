import { Ring } from "@pulsewire/runtime";

/** A map that drops its oldest entries. */
export class RecentMap<V> {
  readonly #values = new Map<string, V>();
  readonly #order = new Ring<string>();

  readonly #sizeMax: number;

  constructor(sizeMax = 1000) {
    this.#sizeMax = sizeMax;
  }

  get size(): number {
    return this.#values.size;
  }

  get(key: string): V | undefined {
    return this.#values.get(key);
  }

  set(key: string, value: V): void {
    if (!this.#values.has(key)) this.#order.push(key);
    this.#values.set(key, value);
    if (this.#order.length > this.#sizeMax) this.#values.delete(this.#order.shift() as string);
  }
}
