import { murmur3Hash, partitionIndexOf } from "@pulsewire/protocol";
import type { FailoverRule } from "../contracts.ts";

/**
 * Number of points per consumer on the hash ring. The same number as in Pulsar, so that both choose the same consumer.
 */
const POINTS = 100;

export interface ActiveCandidate {
  readonly options: { consumerName: string; priorityLevel: number };
}

/** Returns the consumers with the best priority, sorted by name. */
export function activeCandidates<C extends ActiveCandidate>(consumers: readonly C[]): C[] {
  const best = Math.min(...consumers.map((c) => c.options.priorityLevel));
  const candidates = consumers.filter((c) => c.options.priorityLevel === best);
  return candidates.sort((a, b) => compareText(a.options.consumerName, b.options.consumerName));
}

/**
 * Returns the active consumer of a Failover subscription, by Pulsar's rules. Only consumers with the best priority are
 * considered, sorted by name. The partitions of a topic are assigned to these consumers in turn. For a topic without
 * partitions, the hash of the topic's name selects a point on a ring of consumer names. So the choice does not depend
 * on the order in which consumers joined. `rule` can change one of the two cases.
 */
export function chooseActive<C extends ActiveCandidate>(
  consumers: readonly C[],
  topicName: string,
  rule: FailoverRule = "partitions in turn",
): C | undefined {
  const partitionIndex = partitionIndexOf(topicName);
  if (partitionIndex < 0 && rule === "oldest unless partitioned") return consumers[0];
  const candidates = activeCandidates(consumers);
  if (candidates.length < 2) return candidates[0];
  if (partitionIndex >= 0 && rule !== "always by hash") return candidates[partitionIndex % candidates.length];
  return onRing(candidates, murmur3Hash(topicName));
}

/** The points of each consumer, because each consumer that joins or leaves needs them all. */
const pointsOfConsumers = new WeakMap<ActiveCandidate, readonly number[]>();

function pointsOf(candidate: ActiveCandidate): readonly number[] {
  return pointsOfConsumers.getOrInsertComputed(candidate, () =>
    Array.from({ length: POINTS }, (_, i) => murmur3Hash(candidate.options.consumerName + i)),
  );
}

/** Returns the owner of the first point at or after a hash. */
function onRing<C extends ActiveCandidate>(candidates: readonly C[], hash: number): C | undefined {
  let next: C | undefined;
  let nextPoint = Number.POSITIVE_INFINITY;
  let first: C | undefined;
  let firstPoint = Number.POSITIVE_INFINITY;
  for (const candidate of candidates) {
    for (const point of pointsOf(candidate)) {
      if (point >= hash && point <= nextPoint) [next, nextPoint] = [candidate, point];
      if (point <= firstPoint) [first, firstPoint] = [candidate, point];
    }
  }
  return next ?? first;
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
