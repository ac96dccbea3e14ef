import type { Decoded, MessageMetadata } from "@pulsewire/protocol";

/**
 * What a chunk means for its message:
 *
 * - `first` begins the message, and replaces any earlier chunks of it.
 * - `next` continues the message.
 * - `last` completes the message.
 * - `repeated` has arrived before, and leaves the message unchanged.
 * - `afterGap` follows a missing chunk, so the message is dropped.
 * - `orphan` belongs to a message that has not begun, was dropped, or is already complete.
 */
export type ChunkRole = "first" | "next" | "last" | "repeated" | "afterGap" | "orphan";

/** Returns whether an entry is one of several chunks of a message. */
export function isChunk(metadata: Decoded<MessageMetadata>): boolean {
  return metadata.numChunksFromMsg !== undefined && metadata.numChunksFromMsg > 1 && metadata.uuid !== undefined;
}

/** Returns the role of a chunk. `collected` is the number of chunks that its incomplete message has so far. */
export function chunkRole(
  { chunkId = 0, numChunksFromMsg = 0 }: Decoded<MessageMetadata>,
  collected: number,
): ChunkRole {
  if (chunkId === 0) return "first";
  if (collected === 0) return "orphan";
  if (chunkId < collected) return "repeated";
  if (chunkId > collected) return "afterGap";
  return chunkId + 1 < numChunksFromMsg ? "next" : "last";
}

/** The producer and the message of a chunk. */
export interface ChunkOrigin extends Pick<Decoded<MessageMetadata>, "producerName" | "sequenceId"> {
  readonly uuid: string;
}

/** Returns whether an entry is another message of the producer that has sent a chunk. */
export function succeeds(metadata: Decoded<MessageMetadata>, origin: ChunkOrigin): boolean {
  return metadata.producerName === origin.producerName && metadata.uuid !== origin.uuid;
}

/**
 * Returns whether the producer sends nothing else between the chunks of a message. This client's producers never do. Their
 * uuids end with the number of the attempt, while those of the official clients end with the sequence id.
 */
export function isSentAlone({ uuid, producerName, sequenceId }: ChunkOrigin): boolean {
  const official = `${producerName}-${sequenceId}`;
  return uuid.startsWith(official) && /^(\.\d+)?-\d+$/.test(uuid.slice(official.length));
}
