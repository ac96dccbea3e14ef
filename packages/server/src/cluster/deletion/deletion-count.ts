import type { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import type { StoredLog } from "../../managed-ledger/stored-log.ts";

/**
 * Returns a function that describes what a topic has lost since this call.
 * @param stored The topic before it was loaded, which can already delete ledgers.
 * @param isUnused Returns false once a client can have acknowledged messages itself.
 */
export function countDeletions(
  { ledger, subscriptions }: PersistentTopic,
  stored: StoredLog,
  isUnused: () => boolean,
): () => string[] {
  const ledgers = new Map(
    [...stored.list.slots, ...ledger.ledgers].map(({ ledgerId, entries }) => [ledgerId, entries]),
  );
  const backlogs = [...subscriptions].map(([name, { cursor }]) => ({ name, before: cursor.backlogEntries }));
  return () => {
    for (const { ledgerId } of ledger.ledgers) ledgers.delete(ledgerId);
    const entries = [...ledgers.values()].reduce((sum, count) => sum + count, 0);
    const losses = entries > 0 ? [`${entries} entries beyond the retention`] : [];
    for (const { name, before } of isUnused() ? backlogs : []) {
      const after = subscriptions.get(name)?.cursor.backlogEntries;
      if (after === undefined) losses.push(`the expired subscription ${name}`);
      else if (after < before) losses.push(`${before - after} entries of the backlog of ${name}`);
    }
    return losses;
  };
}
