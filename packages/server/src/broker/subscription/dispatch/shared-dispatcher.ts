import { CommandSubscribeSubType, murmur3Hash } from "@pulsewire/protocol";
import type { Entry } from "../../../managed-ledger/index.ts";
import type { AttachedConsumer } from "../attached-consumer.ts";
import type { SubscriptionType } from "../contracts.ts";
import { QueueDispatcher } from "./queue-dispatcher.ts";
import { NO_HASH } from "./replay-queue.ts";
import { Share } from "./share.ts";

/**
 * Number of entries that a consumer receives before it is the next consumer's turn
 * (`dispatcherMaxRoundRobinBatchSize`).
 */
const ROUND_ROBIN_ENTRIES = 20;

/**
 * Dispatches the entries of a Shared subscription. Consumers with permits receive entries in turn, starting with the
 * best priority. All chunks of a message go to the same consumer. If that consumer disconnects, another one receives
 * all chunks again. The profile of Pulsar 2.10 treats chunks like other entries.
 */
export class SharedDispatcher extends QueueDispatcher {
  readonly type: SubscriptionType = CommandSubscribeSubType.Shared;
  protected readonly mayReadAhead: boolean = true;
  #turn = 0;

  keyHashRanges(): undefined {
    return undefined;
  }

  protected join(): void {
    // Accept every consumer.
  }

  protected leave(): void {
    // Do nothing. The base class returns the consumer's entries to the queue, including chunks.
  }

  protected deliverable(hash: number): boolean {
    return hash === NO_HASH || this.held.ownerOf(hash)?.available !== false;
  }

  /**
   * Returns the hash of the message's uuid for a chunk, so that all chunks go to the same consumer. If two messages
   * happen to have the same hash, they also go to the same consumer.
   */
  protected hashOf(entry: Entry): number {
    if (entry.isPlain || this.subscription.context.keepsChunksTogether === false) return NO_HASH;
    const { uuid, numChunksFromMsg = 0 } = entry.metadata;
    return uuid === undefined || numChunksFromMsg < 2 ? NO_HASH : murmur3Hash(uuid);
  }

  protected dispatch(entries: readonly Entry[]): void {
    let share: Share | undefined;
    for (const entry of entries) {
      const hash = this.hashOf(entry);
      if (hash !== NO_HASH && this.replay.hasBefore(hash, entry)) {
        this.replay.add(entry, hash);
        continue;
      }
      const owner = hash === NO_HASH ? undefined : this.held.ownerOf(hash);
      if (share === undefined || isFull(share, entry) || (owner ?? share.consumer) !== share.consumer) {
        if (share !== undefined) this.send(share);
        share = this.#shareFor(owner);
      }
      if (share === undefined) this.replay.add(entry, hash);
      else this.assign(entry, hash, share);
    }
    if (share !== undefined) this.send(share);
  }

  #shareFor(owner: AttachedConsumer | undefined): Share | undefined {
    const consumer = owner ?? this.#next();
    return consumer?.available ? new Share(consumer) : undefined;
  }

  /** Returns the next consumer in turn among the available ones with the best priority. */
  #next(): AttachedConsumer | undefined {
    const { consumers } = this;
    for (let start = 0; start < consumers.length;) {
      const end = endOfLevel(consumers, start);
      for (let k = 0; k < end - start; k++) {
        const index = (this.#turn + k) % (end - start);
        const consumer = consumers[start + index] as AttachedConsumer;
        if (!consumer.available) continue;
        this.#turn = index + 1;
        return consumer;
      }
      start = end;
    }
    return undefined;
  }
}

/** Returns the index after the last consumer that has the same priority as the one at `start`. */
function endOfLevel(sorted: readonly AttachedConsumer[], start: number): number {
  const level = sorted[start]?.options.priorityLevel;
  let low = start + 1;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]?.options.priorityLevel === level) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isFull(share: Share, next: Entry): boolean {
  return share.deliveries.length >= ROUND_ROBIN_ENTRIES || !share.hasRoomFor(next);
}
