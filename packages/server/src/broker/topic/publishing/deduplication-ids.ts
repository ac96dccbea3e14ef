import type { Decoded, Int64, MessageMetadata } from "@pulsewire/protocol";
import type { Publication } from "./producer.ts";
import { sourceClusterOf, sourcePositionOf } from "./remote-producer.ts";

/** Number of entry ids in the order of positions, which is larger than any ledger can have. */
const ENTRIES = 2n ** 64n;
const LEDGER = "_LID";
const ENTRY = "_EID";

/** Returns a number that orders replicated messages by their position in their own cluster. */
export function orderOf(ledgerId: Int64, entryId: Int64): bigint {
  return BigInt(ledgerId) * ENTRIES + BigInt(entryId);
}

/** Returns the order of a replicated message, or undefined if it does not contain its position. */
export function sourceOrderOf(metadata: Decoded<MessageMetadata>): bigint | undefined {
  const position = sourcePositionOf(metadata);
  return position && orderOf(position.ledgerId, position.entryId);
}

/**
 * Returns the id that deduplication remembers for an entry: its last sequence id, or the order of a replicated message.
 * Returns undefined for entries that are not deduplicated: chunks before the last one, markers, and messages that old
 * versions of Pulsar replicate without their position.
 * @param checksEachChunk Also returns the id for chunks before the last one.
 */
export function deduplicationIdOf(
  { producer, sequenceId, highestSequenceId, metadata }: Publication,
  checksEachChunk: boolean,
): Int64 | undefined {
  if (producer.remoteCluster !== undefined)
    return metadata.markerType === undefined ? sourceOrderOf(metadata) : undefined;
  return checksEachChunk || isLastChunk(metadata) ? larger(highestSequenceId, sequenceId) : undefined;
}

/** Returns the properties that store the last sequence ids. A replicator has two: its last ledger and entry. */
export function propertiesOf(sequenceIds: ReadonlyMap<string, Int64>): Record<string, string> {
  const properties: [string, string][] = [];
  for (const [name, value] of sequenceIds) {
    if (sourceClusterOf(name) === undefined) properties.push([name, String(value)]);
    else {
      const order = BigInt(value);
      properties.push([name + LEDGER, String(order / ENTRIES)], [name + ENTRY, String(order % ENTRIES)]);
    }
  }
  return Object.fromEntries(properties);
}

/** Returns the last sequence ids that `propertiesOf` has stored. */
export function sequenceIdsOf(properties: Readonly<Record<string, string>>): Map<string, Int64> {
  const sequenceIds = new Map<string, Int64>();
  for (const [key, value] of Object.entries(properties)) {
    if (sourceClusterOf(key) === undefined) sequenceIds.set(key, parseInt64(value));
    else if (key.endsWith(LEDGER)) {
      const name = key.slice(0, -LEDGER.length);
      sequenceIds.set(name, orderOf(parseInt64(value), parseInt64(properties[name + ENTRY] ?? "0")));
    }
  }
  return sequenceIds;
}

function parseInt64(text: string): Int64 {
  const number = Number(text);
  return Number.isSafeInteger(number) ? number : BigInt(text);
}

/** Returns the larger of two sequence ids. Each can be a number or a bigint. */
export function larger(a: Int64, b: Int64): Int64 {
  return a > b ? a : b;
}

/** Returns whether an entry completes its message. Only the last chunk does. */
export function isLastChunk(metadata: Decoded<MessageMetadata>): boolean {
  if (metadata.chunkId === undefined) return true;
  return metadata.chunkId === (metadata.numChunksFromMsg ?? 1) - 1;
}
