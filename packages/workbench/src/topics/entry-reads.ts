/** Reads single entries through the admin API. Pulsar cannot show some, and never answers for a compressed chunk. */
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { keyOf, type Position } from "./positions.ts";

/** Time after which an entry counts as unknown, in ms. */
export const ENTRY_MS = 3000;

/** Number of reads without an answer after which the other entries of a partition are unknown too. */
export const UNANSWERED_MAX = 10;

/** Resolves with `undefined` for an unknown entry of a topic or partition. */
export type EntryReads<T> = (name: string, at: Position) => Promise<T | undefined>;

/** Returns a function that reads each entry once. `read` has to reject after `ENTRY_MS`. */
export function entryReads<T>(read: (name: string, at: Position) => Promise<T>): EntryReads<T> {
  const entries = new Map<string, Promise<T | undefined>>();
  const unanswered = new Map<string, number>();
  const readOne: EntryReads<T> = async (name, at) => {
    if ((unanswered.get(name) ?? 0) >= UNANSWERED_MAX) return undefined;
    return read(name, at).catch(({ status }: { status?: number }) => {
      if (status === undefined) unanswered.set(name, (unanswered.get(name) ?? 0) + 1);
      return undefined;
    });
  };
  return (name, at) => entries.getOrInsertComputed(`${name} ${keyOf(at)}`, () => readOne(name, at));
}

/** Resolves with a time in ms since 1970. A marker of the broker is no message, and has no time. */
export type PublishTimes = EntryReads<number | "marker">;

export function publishTimes({ subscriptions }: PulsarAdmin): PublishTimes {
  return entryReads(async (name, { ledgerId, entryId }) => {
    const [message] = await subscriptions.messagesAt(name, ledgerId, entryId, { timeoutMs: ENTRY_MS });
    return message?.publishTime ?? "marker";
  });
}
