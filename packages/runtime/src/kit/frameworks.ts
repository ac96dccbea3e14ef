// What the client must do to work inside the frameworks of pages.

/** Keeps Vue from wrapping the instances of a class in a proxy, which could not reach their private fields. */
export function keepUnwrapped(type: { readonly prototype: object }): void {
  Object.defineProperty(type.prototype, "__v_skip", { value: true, writable: true, configurable: true });
}

interface Zones {
  readonly current?: { run?(callback: (...args: never[]) => void, self: undefined, args: unknown[]): void };
}

/** Returns a function that runs in the current zone of zone.js, if there is one. Angular renders only after such calls. */
export function inCurrentZone<A extends unknown[]>(callback: (...args: A) => void): (...args: A) => void {
  const zone = (globalThis as { Zone?: Zones }).Zone?.current;
  return zone?.run === undefined ? callback : (...args) => zone.run?.(callback as () => void, undefined, args);
}

/** Returns a timer function as it was before zone.js. Angular is never stable while a timer of its zone is pending. */
export function withoutZone<N extends "setTimeout" | "clearTimeout" | "setInterval" | "clearInterval">(
  name: N,
): (typeof globalThis)[N] {
  return Reflect.get(globalThis, `__zone_symbol__${name}`) ?? globalThis[name];
}
