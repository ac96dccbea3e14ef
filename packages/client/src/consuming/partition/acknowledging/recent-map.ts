import { Ring } from "@pulsewire/runtime";

/** Maximum number of entries to remember. */
const REMEMBERED_MAX = 1000;

/** A map that drops its oldest entries. */
export class RecentMap<V> {
  readonly #values = new Map<string, V>();
  readonly #order = new Ring<string>();

  get size(): number {
    return this.#values.size;
  }

  get(key: string): V | undefined {
    return this.#values.get(key);
  }

  set(key: string, value: V): void {
    if (!this.#values.has(key)) this.#order.push(key);
    this.#values.set(key, value);
    if (this.#order.length > REMEMBERED_MAX) this.#values.delete(this.#order.shift() as string);
  }
}
