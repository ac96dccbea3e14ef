/**
 * Reads single entries through the admin API, by their numbers. Never ask by position: Pulsar does not answer that for a
 * compressed chunk, and keeps the request for good. After `maxConcurrentHttpRequests` of them, its admin API is down.
 */
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { keyOf, type LedgerSize, type Position, positionAt } from "./positions.ts";

/** Time after which an entry counts as unknown, in ms. */
export const ENTRY_MS = 3000;

/** Number of reads in a row without an answer after which the other entries of a partition are unknown too. */
const UNANSWERED_MAX = 10;

/** Resolves with `undefined` for an unknown entry. `index` counts the entries of `sizes` from 0. */
export type EntryReads<T> = (name: string, sizes: readonly LedgerSize[], index: number) => Promise<T | undefined>;

/**
 * Returns a function that reads each entry once.
 * @param read Rejects after `ENTRY_MS`. If the broker has deleted a ledger since, it gets another entry than `at`.
 */
export function entryReads<T>(
  read: (name: string, index: number, at: Position) => Promise<T | undefined>,
): EntryReads<T> {
  const entries = new Map<string, Promise<T | undefined>>();
  const unanswered = new Map<string, number>();
  return (name, sizes, index) => {
    const at = positionAt(sizes, index) as Position;
    return entries.getOrInsertComputed(`${name} ${keyOf(at)}`, async () => {
      if ((unanswered.get(name) ?? 0) >= UNANSWERED_MAX) return undefined;
      try {
        const entry = await read(name, index, at);
        unanswered.delete(name);
        return entry;
      } catch (error) {
        if ((error as { status?: number }).status === undefined) unanswered.set(name, (unanswered.get(name) ?? 0) + 1);
        return undefined;
      }
    });
  };
}

/** Resolves with a time in ms since 1970. A marker of the broker is no message, and has no time. */
export type PublishTimes = EntryReads<number | "marker">;

export function publishTimes({ subscriptions }: PulsarAdmin): PublishTimes {
  return entryReads<number | "marker">(async (name, index, at) => {
    const [message] = await subscriptions.examine(name, "earliest", index + 1, { timeoutMs: ENTRY_MS });
    if (message === undefined) return "marker";
    return keyOf(message.messageId) === keyOf(at) ? message.publishTime : undefined;
  });
}
