/** Returns the result of the first call for a key. */
export function once<T>(results: Map<string, T>, key: string, compute: () => T): T {
  if (!results.has(key)) results.set(key, compute());
  return results.get(key) as T;
}
