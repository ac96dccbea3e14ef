import type { Decoded, MessageMetadata } from "@pulsewire/protocol";

/**
 * Returns 30 bits that tell an entry from another one with the same id. All chunks of a message have the same bits, and
 * compaction keeps them. Stored positions contain them, so the calculation must never change.
 */
export function fingerprintOf({
  publishTime,
  sequenceId,
  producerName,
  replicatedFrom,
}: Decoded<MessageMetadata>): number {
  let hash = mix(mix(replicatedFrom === undefined ? 1 : 2, publishTime), Number(sequenceId));
  for (let at = 0; at < producerName.length; at++) hash = mix(hash, producerName.charCodeAt(at));
  return hash >>> 2;
}

function mix(hash: number, value: number): number {
  const product = Math.imul(hash ^ value, 0x5bd1e995);
  return product ^ (product >>> 15);
}
