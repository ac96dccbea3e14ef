import type { Segment } from "../../resources/scalable-topics.ts";
import { byRange } from "../layout-changes.ts";

/** A segment that a consumer reads. */
export interface AssignedSegment {
  readonly segment: Segment;
  /** Whether several consumers read the segment. Its broker then distributes the entry buckets among them. */
  readonly isShared: boolean;
}

/**
 * Returns the segments whose messages a subscription can read now. A segment follows its ancestors, so that the messages
 * of each key stay in order.
 * @param drained The ids of the sealed segments that the subscription has completely acknowledged.
 */
export function readableSegments(segments: Readonly<Record<string, Segment>>, drained: ReadonlySet<number>): Segment[] {
  const readable: Segment[] = [];
  const released = new Set<number>();
  // Parents have lower ids than their children.
  for (const segment of Object.values(segments).sort((a, b) => a.segmentId - b.segmentId)) {
    const { segmentId, parentIds } = segment;
    const isReleased = parentIds.every((id) => segments[id] === undefined || released.has(id));
    if (isReleased && drained.has(segmentId)) released.add(segmentId);
    else if (isReleased) readable.push(segment);
  }
  return readable;
}

/**
 * Distributes segments among consumers. The result only depends on the names of the consumers, so a consumer that returns
 * gets the same segments again.
 * @param sharesBuckets Whether several consumers can read one segment. Each then gets some of its entry buckets.
 */
export function assignSegments(
  consumers: readonly string[],
  segments: readonly Segment[],
  sharesBuckets: boolean,
): Map<string, AssignedSegment[]> {
  const names = [...consumers].sort();
  const sorted = [...segments].sort(byRange);
  const assigned = new Map<string, AssignedSegment[]>(names.map((name) => [name, []]));
  const assign = (name: string | undefined, segment: Segment, isShared: boolean): void => {
    if (name !== undefined) assigned.get(name)?.push({ segment, isShared });
  };
  if (names.length <= sorted.length || !sharesBuckets) {
    for (const [i, segment] of sorted.entries()) assign(names[i % names.length], segment, false);
    return assigned;
  }
  const counts = consumersOf(sorted, names.length);
  let next = 0;
  for (const [i, segment] of sorted.entries()) {
    const count = counts[i] as number;
    for (let n = 0; n < count; n++) assign(names[next++], segment, count > 1);
  }
  return assigned;
}

/** Returns the number of consumers of each segment. A segment has at most one for each of its buckets. */
function consumersOf(segments: readonly Segment[], consumers: number): number[] {
  const counts = segments.map(() => 1);
  let left = consumers - segments.length;
  for (let added = -1; left > 0 && added !== 0;) {
    added = 0;
    for (const [i, { entryBucketSplits }] of segments.entries()) {
      if (left === 0 || (counts[i] as number) > entryBucketSplits.length) continue;
      (counts[i] as number)++;
      added++;
      left--;
    }
  }
  return counts;
}
