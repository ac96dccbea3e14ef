import { Backoff, BoundedMap, type Timer } from "@pulsewire/runtime";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { AckTracker } from "../acknowledging/ack-tracker.ts";
import type { OpenChunks } from "../acknowledging/open-chunks.ts";
import { compareEntries, isAmong, wholeEntry } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";

/** Delays in ms between checks whether the missing chunks can still arrive. */
const CHECK = { initialMs: 1000, maxMs: 10_000 };
/** Time in ms without another chunk before a check. */
const QUIET_MS_MIN = 500;
/** Maximum number of messages to remember. */
const MESSAGES_MAX = 1000;

export interface PendingChunksParts {
  readonly wire: ConsumerWire;
  readonly acks: AckTracker;
  readonly openChunks: OpenChunks;
}

/**
 * The received chunks of incomplete messages in a segment of a scalable topic. If the segment was sealed in the middle of a
 * message, the producer has sent the whole message again to the next segment. The chunks at the end of this one would stay
 * unacknowledged forever, and the consumer could not continue. They are therefore acknowledged here.
 */
export class PendingChunks {
  readonly #scope: PartitionScope;
  readonly #parts: PendingChunksParts;
  /** Called for a message that can never be completed. */
  readonly #onUnfinished: (uuid: string) => void;
  readonly #backoff: Backoff;
  /** By the uuid of the message. */
  readonly #received = new BoundedMap<ChunkPlace[]>(MESSAGES_MAX);
  #lastMs = 0;
  #timer: Timer | undefined;
  #checking: Promise<void> | undefined;

  constructor(scope: PartitionScope, parts: PendingChunksParts, onUnfinished: (uuid: string) => void) {
    this.#scope = scope;
    this.#parts = parts;
    this.#onUnfinished = onUnfinished;
    this.#backoff = new Backoff(scope.context.runtime.random, CHECK);
  }

  /** Records a chunk that does not complete its message. */
  add(uuid: string, place: ChunkPlace): void {
    const places = this.#received.getOrInsertComputed(uuid, () => []);
    if (!isAmong(place, places)) places.push(place);
    this.#lastMs = this.#scope.context.runtime.clock.monotonicMs();
    this.#checkLater();
  }

  /** Called when a message is complete. */
  delete(uuid: string): void {
    this.#received.delete(uuid);
    this.#backoff.reset();
    if (this.#received.size === 0) this.#cancel();
  }

  /** Drops all chunks, because the broker redelivers them. */
  clear(): void {
    this.#received.clear();
    this.#cancel();
  }

  #checkLater(): void {
    const { clock } = this.#scope.context.runtime;
    this.#timer ??= clock.setTimer(this.#backoff.nextMs(), () => {
      this.#timer = undefined;
      // Chunks usually arrive quickly, one after the other.
      if (clock.monotonicMs() - this.#lastMs < QUIET_MS_MIN) this.#checkLater();
      else void this.#check();
    });
  }

  #cancel(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #check(): Promise<void> {
    this.#checking ??= this.#acknowledgeUnfinished()
      .catch((error) => {
        this.#scope.context.logger.debug(`${this.#scope.topic}: cannot check for missing chunks: ${String(error)}`);
      })
      .finally(() => {
        this.#checking = undefined;
        if (this.#received.size > 0) this.#checkLater();
      });
    return this.#checking;
  }

  async #acknowledgeUnfinished(): Promise<void> {
    const { context, topic, base, unfinishedChunks } = this.#scope;
    const { wire, acks, openChunks } = this.#parts;
    const { connection } = wire;
    if (connection === undefined) return;
    const { markDelete } = await wire.lastMessageId();
    const unfinished = await unfinishedChunks(context, { topic, base, connection, after: this.#beforeAll(markDelete) });
    for (const [uuid, places] of unfinished === undefined ? [] : [...this.#received]) {
      // Other consumers of a Shared subscription acknowledge the chunks that they have received.
      const [own, others] = split(places, (place) => isAmong(place, unfinished as readonly ChunkPlace[]));
      for (const place of own) void acks.acknowledge(wholeEntry(place));
      openChunks.close(own);
      this.#received.set(uuid, others);
      if (others.length > 0) continue;
      this.#received.delete(uuid);
      this.#onUnfinished(uuid);
      context.logger.info(`${topic}: the segment was sealed in the middle of message ${uuid}, which is skipped here`);
    }
  }

  /**
   * Returns a position before all chunks that matter. Other consumers of the subscription can have earlier chunks of the
   * same messages, which are unacknowledged. A cumulative acknowledgement can already include chunks of this consumer.
   */
  #beforeAll(markDelete: ChunkPlace | undefined): ChunkPlace | undefined {
    if (markDelete === undefined || markDelete.ledgerId < 0) return undefined;
    let before = markDelete;
    for (const [first] of this.#received.values()) {
      if (first && compareEntries(first, before) <= 0) before = { ...first, entryId: first.entryId - 1 };
    }
    return before;
  }
}

function split<T>(items: readonly T[], isFirst: (item: T) => boolean): [T[], T[]] {
  return [items.filter(isFirst), items.filter((item) => !isFirst(item))];
}
