import type { AckSet } from "../../../managed-ledger/index.ts";

/** Returns the messages that are unacknowledged in both sets. */
export function intersection(a: AckSet, b: AckSet): AckSet {
  return a.map(({ low, high }, i) => ({ low: (low & (b[i]?.low ?? 0)) >>> 0, high: (high & (b[i]?.high ?? 0)) >>> 0 }));
}

/** Returns the messages that are unacknowledged in `left`, and those that `ackSet` acknowledges. */
export function release(left: AckSet, ackSet: AckSet, batchSize: number): AckSet {
  const half = (first: number): number =>
    (halfOf(left, first) | (first < batchSize ? ackedBits(ackSet, first, batchSize) : 0)) >>> 0;
  const length = Math.max(left.length, Math.ceil(batchSize / 64));
  return Array.from({ length }, (_, i) => ({ low: half(i * 64), high: half(i * 64 + 32) }));
}

/** Returns the number of words up to the last one with an unacknowledged message. */
export function wordsInUse(ackSet: AckSet): number {
  return ackSet.findLastIndex(({ low, high }) => low !== 0 || high !== 0) + 1;
}

/** Returns whether all messages are acknowledged. */
export function isComplete(ackSet: AckSet): boolean {
  return ackSet.every(({ low, high }) => low === 0 && high === 0);
}

/** Returns whether both sets acknowledge the same message of a batch. */
export function overlap(a: AckSet, b: AckSet, batchSize: number): boolean {
  for (let first = 0; first < batchSize; first += 32) {
    if ((ackedBits(a, first, batchSize) & ackedBits(b, first, batchSize)) !== 0) return true;
  }
  return false;
}

/** Returns the number of messages of a batch that a set acknowledges. */
export function countAcked(ackSet: AckSet, batchSize: number): number {
  let count = 0;
  for (let first = 0; first < batchSize; first += 32) {
    for (let bits = ackedBits(ackSet, first, batchSize); bits !== 0; bits &= bits - 1) count++;
  }
  return count;
}

/** Returns whether a message of a batch is unacknowledged. */
export function isUnacked(ackSet: AckSet, index: number): boolean {
  return ((halfOf(ackSet, index) >>> (index & 31)) & 1) === 1;
}

/** Returns one bit for each of the 32 messages from `first` on that is acknowledged. */
function ackedBits(ackSet: AckSet, first: number, batchSize: number): number {
  return ~halfOf(ackSet, first) & (-1 >>> Math.max(0, first + 32 - batchSize));
}

/** Returns the 32 bits that include the bit of a message. */
function halfOf(ackSet: AckSet, index: number): number {
  // Missing words count as 0, because Java omits them at the end.
  const word = ackSet[index >>> 6];
  return ((index & 32) === 0 ? word?.low : word?.high) ?? 0;
}

/** Returns the index of the first unacknowledged message of a batch, or infinity if all are acknowledged. */
export function firstUnacked(ackSet: AckSet = []): number {
  for (let index = 0; index < ackSet.length * 64; index++) if (isUnacked(ackSet, index)) return index;
  return Number.POSITIVE_INFINITY;
}
