import { EARLIEST, LATEST, type MessageIdData } from "@pulsewire/protocol";
import { type ChunkPlace, MessageId } from "../../message-id.ts";
import { AckSet } from "./acknowledging/ack-set.ts";

/**
 * The position where reading starts. It is either a message id, inclusive or exclusive, or a publish time, which only
 * the broker can find.
 *
 * The broker stores the position of a durable subscription. The client then uses the start position only to skip the
 * first part of a batch after a seek.
 */
export type StartPosition =
  | { kind: "id"; id: MessageId; inclusive: boolean }
  | {
      kind: "time";
      timestampMs: number;
      /** The same time as a duration before the start of the reader. The broker subtracts it from its own clock. */
      rollbackMs?: number;
    };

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
  if (id.chunks !== undefined && (ledgerId < id.ledgerId || (ledgerId === id.ledgerId && entryId < id.entryId)))
    return true;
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

/**
 * Returns an earlier start position for a consumer that started inside a chunked message, at chunk `chunkId`, and
 * therefore lacks the first chunks. The position of the first chunk is unknown, because entries of other producers may
 * be in between. Each call goes back twice as far as the previous one, and finally to the start of the topic. Returns
 * `undefined` if the consumer did not start at this chunk, or if the topic has no earlier entries.
 */
export function startBeforeChunk(
  start: StartPosition | undefined,
  chunk: ChunkPlace,
  chunkId: number,
): StartPosition | undefined {
  if (start?.kind !== "id" || !start.inclusive) return undefined;
  const { ledgerId, entryId, partition, topic, chunks } = start.id;
  if (chunk.ledgerId !== ledgerId || chunk.entryId !== entryId) return undefined;
  const before = chunks?.[0];
  if (before !== undefined && before.entryId < 0) return undefined;
  const sameLedger = before === undefined || before.ledgerId === ledgerId;
  const back = Math.max(chunkId, sameLedger && before !== undefined ? 2 * (entryId - before.entryId) : 0);
  // Start at the beginning of the topic if the first chunk may be in an earlier ledger, whose id is unknown.
  const atLedgerStart = entryId === 0 || before?.entryId === 0 || !sameLedger;
  const first = atLedgerStart ? EARLIEST : { ledgerId, entryId: Math.max(0, entryId - back) };
  const places = [{ ledgerId: first.ledgerId, entryId: first.entryId }, chunk];
  return { ...start, id: new MessageId(ledgerId, entryId, partition, -1, 0, topic, places) };
}
