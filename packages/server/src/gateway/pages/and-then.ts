/** Continues at once unless the value is a promise. A message that a page sends as it closes must not wait for a turn. */
export function andThen<T, R>(value: T | Promise<T>, next: (value: T) => R | Promise<R>): R | Promise<R> {
  return value instanceof Promise ? value.then(next) : next(value);
}
