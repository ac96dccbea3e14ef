import { type Decoded, decodeBatch, type MessageMetadata, parseEntry, type TopicName } from "@pulsewire/protocol";
import type { AdminContext, AdminTopic } from "../admin/admin-context.ts";
import { AdminError } from "../admin/admin-error.ts";
import { partitionsOf } from "../admin/targets/existing-topic.ts";
import { uncompressed } from "../admin/topics/message-response.ts";
import type { Entry, ManagedLedger } from "../managed-ledger/index.ts";
import { ChunkJoiner } from "./chunk-joiner.ts";
import { type MessagePlace, type StoredMessage, storedMessage } from "./stored-message.ts";

/** Number of entries to read at once. */
const READ_ENTRIES = 256;

/** An entry that contains a message or a batch. The chunks of a large message are joined. */
interface WholeEntry {
  place: MessagePlace;
  metadata: Decoded<MessageMetadata>;
  payload: Uint8Array;
}

/**
 * Returns the messages that a topic stores, without consuming them and without connecting a client. Reads the messages
 * that have been acknowledged to their producers when the function is called, including delayed ones. Omits messages of
 * transactions that are open or aborted. The partitions of
 * a partitioned topic, and the segments of a scalable topic with this name, follow one another.
 * Yields nothing if the topic does not exist. Throws an `AdminError` with status
 * 422 when it reaches a message that is damaged or too large.
 */
export async function* topicMessages(admin: AdminContext, name: TopicName): AsyncGenerator<StoredMessage> {
  for await (const entry of wholeEntries(admin, name)) yield* await messagesOf(admin, entry);
}

/** Returns the number of messages that a topic stores. Also counts messages that are damaged or too large to read. */
export async function countMessages(admin: AdminContext, name: TopicName): Promise<number> {
  let count = 0;
  for await (const entry of wholeEntries(admin, name)) count += await countOf(admin, entry);
  return count;
}

async function countOf(admin: AdminContext, entry: WholeEntry): Promise<number> {
  const { numMessagesInBatch, encryptionKeys } = entry.metadata;
  if (numMessagesInBatch === undefined || encryptionKeys.length > 0) return 1;
  try {
    // Compaction can remove messages from a batch, and only the payload shows which ones.
    return (await messagesOf(admin, entry)).length;
  } catch (error) {
    if (error instanceof AdminError) return numMessagesInBatch;
    throw error;
  }
}

/** Returns the segments of a scalable topic, each after its parents, or the partitions of a regular topic. */
export async function partsOf(admin: AdminContext, name: TopicName): Promise<(AdminTopic | undefined)[]> {
  const scalable = name.domain === "persistent" ? await admin.resources.scalableTopics.get(name) : undefined;
  if (scalable !== undefined)
    return [...(await admin.scalable.segments.all(name, Object.values(scalable.segments))).values()];
  const partitions = await partitionsOf(admin, name);
  return Promise.all(partitions.map((partition) => admin.topic(partition, false)));
}

async function* wholeEntries(admin: AdminContext, name: TopicName): AsyncGenerator<WholeEntry> {
  const logs = (await partsOf(admin, name)).flatMap((topic) => {
    const ledger = topic?.ledger;
    if (topic === undefined || ledger === undefined) return [];
    return [{ topic, ledger, last: topic.maxReadPosition }];
  });
  for (const { topic, ledger, last } of logs) {
    const chunks = new ChunkJoiner();
    for await (const entry of entriesUpTo(ledger, last)) {
      const { ledgerId, entryId, data } = entry;
      const { metadata, payload } = parseEntry(data);
      // Skip entries that brokers write for their own use, and messages that no consumer receives.
      const hidden = metadata.markerType !== undefined || topic.isAborted(entry);
      const whole = hidden ? undefined : chunks.add(metadata, payload);
      const place = { topic: topic.name.toString(), partition: topic.name.partitionIndex, ledgerId, entryId };
      if (whole !== undefined) yield { place, metadata, payload: whole };
    }
  }
}

async function* entriesUpTo(ledger: ManagedLedger, last: ManagedLedger["lastConfirmed"]): AsyncGenerator<Entry> {
  let left = ledger.countEntries(ledger.previousPosition(ledger.firstPosition), last);
  let next = ledger.firstPosition;
  while (left > 0) {
    const reads: Promise<Entry | undefined>[] = [];
    for (; left > 0 && reads.length < READ_ENTRIES; left--) {
      reads.push(ledger.readEntry(next));
      next = ledger.nextPosition(next);
    }
    // Skip entries that are deleted in the meantime.
    for (const entry of await Promise.all(reads)) if (entry !== undefined) yield entry;
  }
}

/** Returns the messages of an entry. Rejects with an `AdminError` that names the entry if it cannot be read. */
async function messagesOf(admin: AdminContext, { place, metadata, payload }: WholeEntry): Promise<StoredMessage[]> {
  // An encrypted payload can be decompressed and split into messages only after it has been decrypted.
  if (metadata.encryptionKeys.length > 0) return [storedMessage(place, metadata, payload)];
  try {
    const data = await uncompressed(admin, metadata, payload);
    if (metadata.numMessagesInBatch === undefined) return [storedMessage(place, metadata, data)];
    return decodeBatch(data, metadata.numMessagesInBatch).flatMap(({ metadata: own, payload: part }, index) =>
      own.compactedOut === true ? [] : [storedMessage(place, metadata, part, { index, metadata: own })],
    );
  } catch (cause) {
    const { topic, ledgerId, entryId } = place;
    const reason = (cause as Error).message;
    throw new AdminError(422, `Message ${ledgerId}:${entryId} of ${topic} cannot be read: ${reason}`, { cause });
  }
}
