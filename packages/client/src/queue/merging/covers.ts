// A cover says that a call has succeeded, and which jobs were stored before it began. Only a cover lets a worker drop a job.
import { BoundedMap } from "@pulsewire/runtime";
import { compareEntries } from "../../consuming/partition/entries/places.ts";
import type { ReceivedMessage } from "../../consuming/partition/entries/received-message.ts";
import type { ChunkPlace } from "../../messages/message-id.ts";

/** The number of merge keys whose latest cover a worker remembers. A forgotten cover costs one further call. */
const COVERS_MAX = 50_000;

/**
 * Returns the cover for a call that begins later, as `<time> <ledger>:<entry> …`.
 *
 * @param ends The last entry of each of the worker's topics, if it is known.
 */
export function coverOf(time: number, ends: readonly (ChunkPlace | undefined)[]): string {
  return [Math.floor(time), ...ends.map((end) => (end === undefined ? "-" : `${end.ledgerId}:${end.entryId}`))].join(
    " ",
  );
}

/** The covers that one worker knows, by merge key. They stay texts, because most are never needed. */
export class Covers {
  readonly #windowMs: number;
  readonly #known = new BoundedMap<string>(COVERS_MAX);
  #forgottenAt = 0;

  constructor(windowMs: number) {
    this.#windowMs = windowMs;
  }

  add(key: string, cover: string): void {
    // The record of another worker can still be on its way when the broker takes the jobs back.
    if (Number.parseInt(cover, 10) >= this.#forgottenAt) this.#known.set(key, cover);
  }

  /** After a replay, jobs are meant to run again, and in another cluster, positions mean something else. */
  forget(time: number): void {
    this.#known.clear();
    this.#forgottenAt = Math.floor(time);
  }

  /** Returns whether a call has done the work of a job. The position protects against a wrong clock, and the time against the positions of another cluster. */
  has(key: string, message: ReceivedMessage): boolean {
    const cover = this.#known.get(key);
    if (cover === undefined) return false;
    const { owner, metadata } = message.entry;
    // The job of a transaction has its position before the commit, and can stand for changes that the call has not seen.
    if (metadata.txnidLeastBits !== undefined) return false;
    const [text, ...ends] = cover.split(" ");
    const time = Number(text);
    const [ledgerId = Number.NaN, entryId = Number.NaN] =
      ends[owner.options.topics.indexOf(owner.topic)]?.split(":").map(Number) ?? [];
    const wasStored =
      entryId >= 0 && compareEntries(message, { ledgerId, entryId }) <= 0 && message.publishTime <= time;
    // The delay of a letter only spaces out the attempts of a job that was due.
    return wasStored && (owner.isRetryTopic || (metadata.deliverAtTime ?? 0) - this.#windowMs <= time);
  }
}
