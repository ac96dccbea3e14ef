/** Consecutive entry ids of one ledger. Both ends are inclusive. */
export type EntryRange = readonly [first: number, last: number];

/** Ranges in ascending order that neither overlap nor touch. */
export type EntryRanges = readonly EntryRange[];

/** Appends an id to a list, and extends the last range if the id follows it. */
export function appendId(ranges: EntryRange[], id: number): void {
  const last = ranges.at(-1);
  if (last?.[1] === id - 1) ranges[ranges.length - 1] = [last[0], id];
  else ranges.push([id, id]);
}

/** Sorts and joins ranges, and drops empty ones. */
export function unionOf(ranges: readonly EntryRange[]): EntryRanges {
  const joined: [number, number][] = [];
  for (const [first, last] of [...ranges].sort((a, b) => a[0] - b[0])) {
    const before = joined.at(-1);
    if (before !== undefined && first <= before[1] + 1) before[1] = Math.max(before[1], last);
    else if (first <= last) joined.push([first, last]);
  }
  return joined;
}

/** Returns the ids of `ranges` that are not in `others`. */
export function without(ranges: EntryRanges, others: EntryRanges): EntryRanges {
  const left: EntryRange[] = [];
  for (const [first, last] of ranges) {
    let next = first;
    for (let i = indexAtOrAfter(others, first); next <= last; i++) {
      const [from, to] = others[i] ?? [last + 1, last];
      if (from > next) left.push([next, Math.min(last, from - 1)]);
      next = to + 1;
    }
  }
  return left;
}

/** Returns the ids of `ranges` that are in `others` too. */
export function within(ranges: EntryRanges, others: EntryRanges): EntryRanges {
  return without(ranges, without(ranges, others));
}

export function includesId(ranges: EntryRanges, id: number): boolean {
  const range = ranges[indexAtOrAfter(ranges, id)];
  return range !== undefined && range[0] <= id;
}

export function countOf(ranges: EntryRanges): number {
  return ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0);
}

export function* idsOf(ranges: EntryRanges): Generator<number> {
  for (const [first, last] of ranges) for (let id = first; id <= last; id++) yield id;
}

/** Returns the index of the first range that ends at or after an id. */
function indexAtOrAfter(ranges: EntryRanges, id: number): number {
  let low = 0;
  for (let high = ranges.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((ranges[middle] as EntryRange)[1] < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
