import { type MessageId, PulsarError } from "@pulsewire/client";
import { comparePositions } from "@pulsewire/workbench/topics/positions";
import type { MessageOutput } from "./message-output.ts";
import {
  after,
  EARLIEST,
  PartitionReader,
  type Reading,
  type StartId,
  sampleOf,
  type TailedMessage,
} from "./partition-reader.ts";

/** The end of what the command has read or passed over in a partition. */
export interface Bookmark {
  /** Undefined if the partition was empty. */
  readonly id: MessageId | undefined;
  /** The message with this id. Undefined if the entry has none, such as a marker. */
  readonly message: TailedMessage | undefined;
}

/** The place before all messages. */
export const EMPTY: Bookmark = { id: undefined, message: undefined };

/**
 * Writes the new messages of a partition until the output has ended.
 *
 * A reader that reconnects would skip messages in two cases. If it has received none yet, it starts at the new end. If
 * a server has restarted without its data, the id that it remembers belongs to another message. So this function
 * replaces a reader that has lost its connection.
 */
export async function followPartition(
  first: PartitionReader,
  start: Bookmark | undefined,
  output: MessageOutput,
  reading: Reading,
): Promise<void> {
  const { topic, queueSize } = first;
  const isStored = start !== undefined;
  let bookmark = start;
  for (let reader = first; !output.isEnded;) {
    const current = reader;
    const isStale = (): boolean => isStored && current.wasDisconnected;
    // Closing ends the wait for a message. The call below reports a failure.
    if (isStored) current.onDisconnected = () => void current[Symbol.asyncDispose]().catch(() => undefined);
    let last: TailedMessage | undefined;
    try {
      while (!output.isEnded && !isStale()) {
        last = await current.next();
        const writing = output.add(last);
        if (writing !== undefined) await writing;
      }
    } catch (error) {
      if (!isStale()) throw error;
    }
    if (output.isEnded) return;
    await current[Symbol.asyncDispose]();
    const known = last === undefined ? (bookmark as Bookmark) : at(last);
    reader = await persistently(async () =>
      PartitionReader.open(reading, topic, await startAfter(reading, topic, known), queueSize),
    );
    bookmark = known;
  }
}

function at(message: TailedMessage): Bookmark {
  return { id: message.messageId, message };
}

/** Resolves with the place after the stored messages of a reader, or with undefined for a non-persistent topic. */
export async function bookmarkOf(reader: PartitionReader, reading: Reading): Promise<Bookmark | undefined> {
  if (reader.topic.startsWith("non-persistent:")) return undefined;
  if (reader.last !== undefined) return at(reader.last);
  const id = await reader.startingEnd();
  if (id === undefined || id.entryId < 0) return EMPTY;
  const { first } = await sampleOf(reading, reader.topic, { id, isIncluded: true });
  const isThere = first !== undefined && comparePositions(first.messageId, id) === 0;
  return { id: after(id).id, message: isThere ? first : undefined };
}

/**
 * Resolves with the start after a bookmark, if the partition still has it. Otherwise all stored messages are new,
 * because a topic loses its oldest messages first.
 */
async function startAfter(reading: Reading, topic: string, { id, message }: Bookmark): Promise<StartId> {
  if (id === undefined) return EARLIEST;
  const { first, end } = await sampleOf(reading, topic, { id, isIncluded: true });
  if (message === undefined) return end !== undefined && comparePositions(end, id) >= 0 ? after(id) : EARLIEST;
  const isSame =
    first !== undefined &&
    comparePositions(first.messageId, id) === 0 &&
    first.publishTime === message.publishTime &&
    first.producerName === message.producerName;
  return isSame ? { id, isIncluded: false } : EARLIEST;
}

/** Repeats work for as long as the cluster is unreachable. Each attempt lasts until the client's time limit. */
async function persistently<T>(work: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof PulsarError) || !error.retryable) throw error;
    }
  }
}
