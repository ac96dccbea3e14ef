// Compares the unfinished work of a disturbed run with that of the undisturbed one.
import { withoutPartition } from "@pulsewire/protocol";
import type { AdminTopic } from "../../admin/admin-context.ts";
import { TopicTransactions } from "../../broker/features/transactions/topic-transactions.ts";

/** Messages that a connected consumer has not acknowledged, or an open transaction, which hides later messages. */
export interface Leftover {
  /** The full name, without a partition. */
  readonly topic: string;
  /** Undefined for a transaction. */
  readonly subscription: string | undefined;
}

export function leftoversOf(topics: readonly AdminTopic[]): Leftover[] {
  return topics.flatMap((one) => {
    const topic = withoutPartition(one.name.toString());
    const busy = [...one.subscriptions.values()].filter(
      ({ cursor, consumers }) => cursor.durable && cursor.backlogEntries > 0 && consumers.length > 0,
    );
    const isOpen = one.features.get(TopicTransactions) !== undefined && (one.stats().transactions?.ongoing ?? 0) > 0;
    return [...busy.map(({ name }) => name), ...(isOpen ? [undefined] : [])].map((name) => ({
      topic,
      subscription: name,
    }));
  });
}

/** Returns the leftovers that are not among the usual ones. A topic whose name differs in each run stands for any. */
export function unusualLeftovers(topics: readonly AdminTopic[], usual: readonly Leftover[]): Leftover[] {
  const names = new Set(topics.map(({ name }) => withoutPartition(name.toString())));
  return leftoversOf(topics).filter(
    ({ topic, subscription }) =>
      !usual.some((one) => one.subscription === subscription && (one.topic === topic || !names.has(one.topic))),
  );
}
