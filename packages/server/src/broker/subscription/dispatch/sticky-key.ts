import { asciiKeyOf, type Decoded, type MessageMetadata, murmur3Hash } from "@pulsewire/protocol";
import type { Entry } from "../../../managed-ledger/index.ts";

/** Key hashes are in [1, 65535]. 0 stands for "none", as in Pulsar. */
export const HASH_RANGE_SIZE: number = 65536;

/** Hashes the key of an entry. The selectors map this hash to their own ranges. */
export function keyHash(metadata: Decoded<MessageMetadata>): number {
  return murmur3Hash(keyBytes(metadata));
}

/** Returns `keyHash` for a stored entry. Avoids decoding the metadata, because a cached entry would keep it in memory. */
export function storedKeyHash(entry: Entry): number {
  return murmur3Hash(asciiKeyOf(entry.data) ?? keyBytes(entry.metadata));
}

/**
 * Returns the key to hash: the ordering key if present, otherwise the partition key, otherwise a value that is unique
 * to the entry.
 */
function keyBytes(metadata: Decoded<MessageMetadata>): Uint8Array | string {
  if (metadata.orderingKey !== undefined) return metadata.orderingKey;
  if (metadata.partitionKey !== undefined) {
    return metadata.partitionKeyB64Encoded === true ? decodedKey(metadata.partitionKey) : metadata.partitionKey;
  }
  // Give each message without a key its own key.
  return `${metadata.producerName}-${metadata.sequenceId}`;
}

/** Returns the hash that determines the entry bucket. All messages of an entry are in the same bucket. */
export function entryHash(metadata: Decoded<MessageMetadata>): number {
  return metadata.entryHashMin ?? keyHash(metadata);
}

function decodedKey(text: string): Uint8Array {
  try {
    return Uint8Array.fromBase64(text);
  } catch {
    // Use the text itself as the key if it is not valid base64, so that all messages with this key still go to one
    // consumer.
    return new TextEncoder().encode(text);
  }
}

/** Maps a key's hash for consumers that choose their own ranges: readers, and Key_Shared in sticky mode. */
export function stickyHash(hash: number): number {
  return hash % HASH_RANGE_SIZE || 1;
}

/** Returns an array that has 1 at each hash in the ranges, which may overlap or exceed the possible hashes. */
export function hashesIn(ranges: readonly { start: number; end: number }[]): Uint8Array {
  const changes = new Int32Array(HASH_RANGE_SIZE + 1);
  for (const { start, end } of ranges) {
    if (start > end || start >= HASH_RANGE_SIZE || end < 0) continue;
    (changes[Math.max(start, 0)] as number)++;
    (changes[Math.min(end + 1, HASH_RANGE_SIZE)] as number)--;
  }
  let open = 0;
  return Uint8Array.from({ length: HASH_RANGE_SIZE }, (_, hash) => {
    open += changes[hash] as number;
    return open > 0 ? 1 : 0;
  });
}

/** Maps a key's hash for Key_Shared in auto-split mode. As in Pulsar, the modulus differs from sticky mode. */
export function autoSplitHash(hash: number): number {
  return (hash % (HASH_RANGE_SIZE - 1)) + 1;
}
