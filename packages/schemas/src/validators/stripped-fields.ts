type Fields = Record<PropertyKey, unknown>;

/**
 * Returns a view of a stored value that throws if the application reads a field that only the given value has. A `key`
 * function would get `undefined` for such a field, and so give unrelated messages the same key.
 * @param validated The validator's result. A field that is `undefined` there is known to the validator, and only empty.
 * @param peers Returns the values at the same path in all items of arrays, which a validator can have sorted.
 */
export function rejectingStripped(
  stored: unknown,
  given: unknown,
  validated?: unknown,
  peers?: () => unknown[],
): unknown {
  if (stored === given || !hasParts(stored) || !hasParts(given)) return stored;
  const result: Fields = Object(validated);
  if (Array.isArray(stored)) {
    // After a filter, no item shows what the given ones have lost.
    if (stored.length !== given.length) return stored;
    const items = (): unknown[] => peers?.().flat() ?? stored;
    return stored.map((item, i) => rejectingStripped(item, given[i], result[i], items));
  }
  if (stored instanceof Set || stored instanceof Map) {
    const items = rejectingStripped(itemsOf(stored), itemsOf(given), itemsOf(result));
    return new (stored.constructor as SetConstructor)(items as unknown[]);
  }
  // An instance of a class can have private fields, which a proxy lacks.
  if (Object.getPrototypeOf(stored) !== Object.prototype) return stored;
  // A proxy of a frozen object must return its very fields.
  return new Proxy(Object.isFrozen(stored) ? { ...stored } : stored, {
    get(fields, name): unknown {
      const part = given[name];
      const others = peers && ((): unknown[] => peers().map((peer) => Object(peer)[name]));
      if (name in fields) return rejectingStripped(fields[name], part, result[name], others);
      const isEmptied = name in result && result[name] === undefined;
      if (part === undefined || typeof part === "function" || isEmptied) return undefined;
      if (others?.().some((other) => other !== undefined)) return undefined;
      throw new TypeError(`it reads ${String(name)}, which the schema strips; add that field to the schema`);
    },
  });
}

function hasParts(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

function itemsOf(collection: object): unknown[] {
  return Array.from(collection as Iterable<unknown>);
}
