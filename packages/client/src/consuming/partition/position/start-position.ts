import { EARLIEST, LATEST, type MessageIdData } from "@pulsewire/protocol";
import { type ChunkPlace, MessageId, messageIdOf } from "../../../messages/message-id.ts";
import { AckSet } from "../entries/ack-set.ts";
import { compareEntries } from "../entries/places.ts";

/**
 * The position where reading starts. It is either a message id, inclusive or exclusive, or a publish time, which only
 * the broker can find.
 *
 * The broker stores the position of a durable subscription. The client then uses the start position only to skip the
 * first part of a batch after a seek.
 */
export type StartPosition =
  | { kind: "id"; id: MessageId; inclusive: boolean; witness?: Witness | undefined }
  | {
      kind: "time";
      timestampMs: number;
      /** The same time as a duration before the start of the reader. The broker subtracts it from its own clock. */
      rollbackMs?: number;
      witness?: Witness | undefined;
    };

/**
 * An entry at or next to a position. While the topic has this entry, it is the same topic and has all later ones. The
 * entry id is -1 for the open ledger of an empty topic.
 */
export interface Witness extends ChunkPlace {
  /** Set once the client has read the entry. */
  readonly fingerprint?: number | undefined;
  /** Without a fingerprint: the time at which the entry was the last one. */
  readonly lastAtMs?: number | undefined;
}

/** A reader's positions, by the `index` of their partitions. Other partitions are read from their start. */
export type Positions = ReadonlyMap<number, StartPosition>;

export const AT_EARLIEST: StartPosition = { kind: "id", id: MessageId.earliest, inclusive: true };

/** Returns the position at or after an id. The id of a received message is its own witness. */
export function positionAt(id: MessageId, inclusive: boolean): StartPosition {
  const { fingerprint } = id;
  if (fingerprint === undefined) return { kind: "id", id, inclusive };
  const { ledgerId, entryId } = id.chunks?.[0] ?? id;
  return { kind: "id", id, inclusive, witness: { ledgerId, entryId, fingerprint } };
}

/** Returns the start of a reader. If it continues after a message, the topic must have had that message. */
export function readerStartAt(id: MessageId, inclusive: boolean): StartPosition {
  const start = positionAt(id, inclusive);
  const { ledgerId, entryId } = id.chunks?.[0] ?? id;
  return inclusive || entryId < 0 || !isAtMessage(start) ? start : { witness: { ledgerId, entryId }, ...start };
}

export function isAtEnd(start: StartPosition | undefined): boolean {
  return start?.kind === "id" && isLatest(start.id);
}

/** Returns whether a position names a message, and so belongs to one partition. */
export function isAtMessage(start: StartPosition | undefined): boolean {
  return start?.kind === "id" && !isEarliest(start.id) && !isLatest(start.id);
}

/** Returns whether a position is directly after all messages of an entry. */
export function isAfterEntry(start: StartPosition, entry: ChunkPlace): boolean {
  if (start.kind !== "id" || start.inclusive || compareEntries(start.id, entry) !== 0) return false;
  return start.id.batchIndex < 0 || start.id.batchIndex + 1 === start.id.batchSize;
}

/** Returns the position of a subscription that is after `markDelete`, with a witness. `last` is the topic's last message. */
export function positionAfter(markDelete: ChunkPlace, last: ChunkPlace, nowMs: number): StartPosition {
  const { ledgerId, entryId } = markDelete;
  const id = messageIdOf({ ledgerId, entryId: Math.max(0, entryId) }, undefined);
  const start = { kind: "id", id, inclusive: entryId < 0 } as const;
  if (last.entryId < 0) return { ...start, witness: { ledgerId, entryId, lastAtMs: nowMs } };
  if (compareEntries(last, markDelete) > 0) return { ...start, witness: { ledgerId, entryId: id.entryId } };
  // The entries after the last message are hidden, for example by a transaction.
  return { ...start, witness: { ledgerId: last.ledgerId, entryId: last.entryId, lastAtMs: nowMs } };
}

/**
 * Returns whether a message is before the start position. Such messages arrive because the broker delivers the whole
 * entry of the start id.
 */
export function isBeforeStart(
  start: StartPosition | undefined,
  ledgerId: number,
  entryId: number,
  batchIndex: number,
): boolean {
  if (start?.kind !== "id") return false;
  const { id, inclusive } = start;
  // Skip messages between the chunks of the start message.
  if (id.chunks !== undefined && compareEntries({ ledgerId, entryId }, id) < 0)
    return compareEntries({ ledgerId, entryId }, id.chunks[0] ?? id) >= 0;
  if (id.ledgerId !== ledgerId || id.entryId !== entryId) return false;
  // Treat an id without a batch index as its whole entry.
  if (id.batchIndex < 0 || batchIndex < 0) return !inclusive;
  return inclusive ? batchIndex < id.batchIndex : batchIndex <= id.batchIndex;
}

export function isEarliest(id: MessageId): boolean {
  return id.ledgerId === MessageId.earliest.ledgerId && id.entryId === MessageId.earliest.entryId;
}

export function isLatest(id: MessageId): boolean {
  return id.ledgerId === MessageId.latest.ledgerId && id.entryId === MessageId.latest.entryId;
}

/** Returns a start position for SUBSCRIBE and SEEK. */
export function startIdData(id: MessageId): MessageIdData {
  if (isEarliest(id)) return EARLIEST;
  if (isLatest(id)) return LATEST;
  // Start at the first chunk even if the message itself is skipped, because other messages may start between its
  // chunks.
  const { ledgerId, entryId } = id.chunks?.[0] ?? id;
  const data: MessageIdData = { ledgerId, entryId };
  if (id.partition >= 0) data.partition = id.partition;
  if (id.batchIndex >= 0) data.batchIndex = id.batchIndex;
  return data;
}

/**
 * Returns a start position for SEEK. Inside a batch, marks all earlier messages as acknowledged. The broker would
 * otherwise keep them as unacknowledged.
 */
export function seekIdData(id: MessageId, inclusive: boolean): MessageIdData {
  const data = startIdData(id);
  if (id.batchIndex < 0 || id.batchSize === 0) return data;
  const set = new AckSet(id.ledgerId, id.entryId, id.batchSize);
  set.acknowledgeUpTo(inclusive ? id.batchIndex - 1 : id.batchIndex);
  return set.complete ? data : { ...data, ackSet: set.toBits() };
}

/**
 * Returns whether the topic has a message after the start position, for a consumer that has not received any message
 * yet. `last` is the last message of the topic. `markDelete` is the subscription's position at the broker. It is needed
 * because only the broker can find a publish time or the end of the topic.
 */
export function isBehindStart(
  last: MessageId,
  start: StartPosition | undefined,
  markDelete: MessageIdData | undefined,
): boolean {
  if (start?.kind === "id" && !isLatest(start.id)) {
    if (isEarliest(start.id)) return true;
    const order = last.compareTo(comparable(start.id, last));
    return order > 0 || (order === 0 && start.inclusive);
  }
  if (markDelete === undefined) return false;
  return (
    last.ledgerId - markDelete.ledgerId > 0 ||
    (last.ledgerId === markDelete.ledgerId && last.entryId > markDelete.entryId)
  );
}

/**
 * Returns the id for comparisons with `like`, in the same partition. An id of a whole entry becomes the id of the
 * entry's last message.
 */
function comparable(id: MessageId, like: MessageId): MessageId {
  const sameEntry = id.ledgerId === like.ledgerId && id.entryId === like.entryId;
  const batchIndex = id.batchIndex < 0 && sameEntry ? like.batchIndex : id.batchIndex;
  return new MessageId(id.ledgerId, id.entryId, like.partition, batchIndex, id.batchSize, id.topic);
}
