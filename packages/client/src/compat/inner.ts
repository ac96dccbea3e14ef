// Applications wrap clients and messages in a `Proxy`, and write fakes with their types. A private field allows neither,
// so the objects of this API keep their state in a hidden property. It contains a function, because a proxy that wraps
// nested objects would break the private fields of the state.

const INNER = Symbol.for("pulsewire.compat.inner");

/** Gives an object its state. */
export function setInner<T>(owner: object, state: T): void {
  Object.defineProperty(owner, INNER, { value: () => state, configurable: true });
}

/** Returns the state of an object, or `undefined` if it has none. */
export function innerOf<T>(owner: unknown): T | undefined {
  return (owner as { [INNER]?: () => T } | undefined)?.[INNER]?.();
}
