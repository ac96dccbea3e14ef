import { PulsarError } from "@pulsewire/client";
import { AdminError } from "@pulsewire/client/admin";
import { withoutPartition } from "@pulsewire/protocol";
import { counted } from "@pulsewire/runtime/units";
import { each, exists } from "@pulsewire/workbench/admin/requests";
import { hasRetention } from "../policies/policy-values.ts";
import { entriesOf } from "./entries.ts";
import { MOVE_NAME } from "./move-state.ts";
import { ResentEntries } from "./resent-entries.ts";
import type { Sides } from "./sides.ts";
import { acknowledgedBy } from "./source-topic.ts";

/**
 * Describes the messages that a reader of a topic or partition gets twice in the target. The subscriptions have
 * acknowledged the earlier copies, but a retention keeps them, and a backlog keeps its whole ledger and all later ones.
 * @param resent Must have noted all entries of the target.
 */
export async function storedCopies(sides: Sides, topic: string, resent: ResentEntries): Promise<string[]> {
  if (resent.isEmpty) return [];
  const { cursors } = await sides.target.topics.internalStats(topic);
  const subscriptions = Object.entries(cursors).flatMap(([name, cursor]) =>
    name.startsWith(MOVE_NAME) ? [] : acknowledgedBy(cursor),
  );
  // Without subscriptions, the messages are there for readers.
  let isKept = subscriptions.length === 0 || (await hasRetention(sides.target, withoutPartition(topic)));
  let ledgerId = -1;
  let count = 0;
  const entries = entriesOf(sides, "target", { topic }, (place, { metadata }) => ({
    ...place,
    // Only the last chunk completes a message.
    messages: (metadata.chunkId ?? 0) + 1 < (metadata.numChunksFromMsg ?? 1) ? 0 : (metadata.numMessagesInBatch ?? 1),
  }));
  for await (const group of entries) {
    for (const entry of group) {
      if (!isKept && entry.position.ledgerId !== ledgerId) count = 0;
      ledgerId = entry.position.ledgerId;
      isKept ||= subscriptions.some((isAcknowledged) => !isAcknowledged(entry.position));
      if (resent.isReplaced(entry)) count += entry.messages;
    }
  }
  if (!isKept || count === 0) return [];
  return [`the target has ${counted(count, "message")} twice, so readers and new subscriptions would repeat them`];
}

/** Describes the copies in topics and partitions that cannot be compared any more, because their clients have moved. */
export async function findLateCopies(sides: Sides, topics: readonly string[]): Promise<string[]> {
  const found = await each(topics, async (topic) => {
    if (!(await exists(sides.target.topics.stats(topic)))) return [];
    const resent = new ResentEntries();
    try {
      for await (const group of entriesOf(sides, "target", { topic }, (place) => place)) {
        for (const place of group) resent.note(place);
      }
      return (await storedCopies(sides, topic, resent)).map((line) => `${topic}: ${line}`);
    } catch (error) {
      if (!(error instanceof PulsarError) || error instanceof AdminError) throw error;
      return [`${topic}: cannot look for messages that the target has twice: ${error.message}`];
    }
  });
  return found.flat();
}
