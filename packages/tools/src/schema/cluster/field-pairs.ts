/** A reason why consumers with one schema cannot read messages with another. */
export interface Break {
  /** The field. Empty for the whole message. */
  readonly path: string;
  readonly message: string;
  /** Whether the reader gets a wrong value in place of an error. */
  readonly isSilent?: boolean;
}

/** Maximum number of pairs of types in which to look for what Pulsar does not check. */
const PAIRS_MAX = 100_000;

export const broken = (path: string, message: string): Break => ({ path, message });
export const misread = (path: string, message: string): Break => ({ path, message, isSilent: true });
export const joined = (path: string, name: string): string => [path, name].filter(Boolean).join(".");

/** Calls `visit` once for each pair that it adds, without recursion. */
export function eachPair<T>(
  reader: T,
  writer: T,
  visit: (reader: T, writer: T, path: string, add: (reader: T, writer: T, path: string) => void) => void,
): void {
  const seen = new Map<T, Set<T>>();
  const pairs: [T, T, string][] = [];
  const add = (read: T, written: T, path: string): void => {
    const known = seen.get(read) ?? new Set();
    if (known.has(written) || pairs.length === PAIRS_MAX) return;
    seen.set(read, known.add(written));
    pairs.push([read, written, path]);
  };
  add(reader, writer, "");
  for (const pair of pairs) visit(...pair, add);
}
