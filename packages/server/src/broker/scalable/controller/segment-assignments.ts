import { type ScalableConsumerAssignment, segmentName, type TopicName } from "@pulsewire/protocol";
import { bucketRanges } from "../hash-ranges.ts";
import type { AssignedSegment } from "./assignment.ts";

type Assigned = NonNullable<ScalableConsumerAssignment["segments"]>[number];

/**
 * Creates the assignments that clients receive. Consumers of the same segment share one object, because a segment can have
 * many buckets.
 */
export class SegmentAssignments {
  readonly #topic: TopicName;
  readonly #segments = new Map<string, Assigned>();
  #epoch = -1;

  constructor(topic: TopicName) {
    this.#topic = topic;
  }

  /**
   * Returns the assignment of a consumer.
   * @param known The assignment that the client knows. Returned again if nothing has changed.
   */
  next(
    epoch: number,
    assigned: readonly AssignedSegment[],
    known: ScalableConsumerAssignment | undefined,
  ): ScalableConsumerAssignment {
    if (epoch !== this.#epoch) this.#segments.clear();
    this.#epoch = epoch;
    const segments = assigned.map((one) => this.#segment(one));
    const isKnown =
      known?.layoutEpoch === epoch &&
      known.segments?.length === segments.length &&
      segments.every((segment, i) => segment === known.segments?.[i]);
    return isKnown ? known : { layoutEpoch: epoch, segments };
  }

  #segment({ segment, isShared }: AssignedSegment): Assigned {
    const { segmentId, hashRange, entryBucketSplits } = segment;
    const key = `${segmentId} ${isShared}`;
    return this.#segments.getOrInsertComputed(key, () => ({
      segmentId,
      hashStart: hashRange.start,
      hashEnd: hashRange.end,
      segmentTopic: segmentName(this.#topic, segment),
      bucketRanges: isShared ? bucketRanges(entryBucketSplits) : [],
    }));
  }
}
