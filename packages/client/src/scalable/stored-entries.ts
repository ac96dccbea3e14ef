import type { ClientContext } from "../context/client-context.ts";
import { toPulsarError } from "../errors/errors.ts";
import { MessageId } from "../messages/message-id.ts";
import type { StoredEntries, StoredEntriesQuery } from "../producing/partition/partition-producer.ts";
import { openReader } from "../reading/topic-reader.ts";
import { SEGMENT_SUPPORT } from "./segment-support.ts";

/** Maximum difference between the clocks of the clients that publish to a topic, in ms. */
const CLOCK_DIFFERENCE_MS_MAX = 600_000;
/** Maximum time to wait for a message that the segment contains, in ms. */
const RECEIVE_MS_MAX = 10_000;

/**
 * Reads the end of a sealed segment, and returns the entries that a producer has stored there since its last receipt.
 * Retries until the segment can be read. Returns no entries if that is not allowed.
 */
export async function storedEntries(
  context: ClientContext,
  topic: string,
  query: StoredEntriesQuery,
): Promise<StoredEntries> {
  while (query.isNeeded()) {
    try {
      return await readEntries(context, topic, query);
    } catch (reason) {
      const error = toPulsarError(reason);
      context.logger.warn(`${topic}: cannot check which messages were stored: ${error.message}`);
      if (!error.retryable) break;
    }
  }
  return new Map();
}

async function readEntries(
  context: ClientContext,
  topic: string,
  { producerName, after, sinceMs }: StoredEntriesQuery,
): Promise<StoredEntries> {
  const rollbackMs = Math.max(0, context.runtime.clock.now() - sinceMs) + CLOCK_DIFFERENCE_MS_MAX;
  const start =
    after === undefined
      ? { startMessageFromRollbackDurationMs: rollbackMs }
      : { startMessageId: MessageId.of({ ...after, topic }) };
  const found = new Map<number, { ledgerId: number; entryId: number }>();
  const options = { topic, cryptoFailureAction: "CONSUME", ...start } as const;
  // Do not use `await using`, because bundlers put its helpers into the code that a page loads at once.
  const reader = await openReader(context, options, { segments: SEGMENT_SUPPORT, onClosed: () => undefined });
  try {
    while (await reader.hasMessageAvailable()) {
      const message = await reader.readNext(RECEIVE_MS_MAX);
      // An earlier producer with the same name can have used the same sequence ids.
      if (message.producerName !== producerName || message.publishTime < sinceMs) continue;
      const { ledgerId, entryId } = message.messageId;
      found.set(message.sequenceId, { ledgerId, entryId });
    }
  } finally {
    await reader.close();
  }
  return found;
}
