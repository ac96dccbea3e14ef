import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import type { ChunkPlace } from "../../../message-id.ts";
import { isSegment } from "../../../parse-topic.ts";
import { isShared } from "../../options/subscription-type.ts";
import { DelayQueue } from "../delay-queue.ts";
import { type ReceivedEntry, UNCOMPRESSED_BYTES_MAX } from "../intake/entry-reader.ts";
import type { PartitionScope } from "../partition-scope.ts";
import type { Redelivery } from "../redelivery.ts";
import type { Seeker } from "../seeker.ts";
import { chunkRole } from "./chunk-role.ts";
import { EarlyChunks } from "./early-chunks.ts";
import { type IncompleteMessage, IncompleteMessages } from "./incomplete-messages.ts";
import { isAmong, PendingChunks, type PendingChunksParts } from "./pending-chunks.ts";

export interface ChunkAssemblerParts extends PendingChunksParts {
  readonly redelivery: Redelivery;
  readonly seeker: Seeker;
}

/** A reassembled message: the entry of its last chunk, and the whole payload. */
export interface Assembled {
  readonly entry: ReceivedEntry;
  readonly payload: Uint8Array;
}

/**
 * Reassembles the chunked messages of one partition. The chunks of a message arrive in order, but mixed with messages
 * of other producers. A chunk can arrive twice, because the producer has resent it or the broker has redelivered it.
 * `chunkRole` has the rules. A repeated chunk at the same position is ignored. At a different position, it is a copy and
 * is acknowledged.
 *
 * The chunks of a dropped message stay unacknowledged, unless `autoAckOldestChunkedMessageOnQueueFull` is set. The
 * missing chunks may still arrive at this consumer or, on Key_Shared subscriptions, at another one.
 */
export class ChunkAssembler {
  readonly #scope: PartitionScope;
  readonly #parts: ChunkAssemblerParts;
  readonly #incomplete: IncompleteMessages;
  readonly #expiring: DelayQueue<IncompleteMessage>;
  readonly #early = new EarlyChunks();
  /** Set if the partition is a segment of a scalable topic, which can be sealed in the middle of a message. */
  readonly #pending: PendingChunks | undefined;
  /**
   * Whether the broker can redeliver single chunks. Otherwise it redelivers everything after the first unacknowledged
   * entry.
   */
  readonly #redeliversSingly: boolean;

  constructor(scope: PartitionScope, parts: ChunkAssemblerParts) {
    this.#scope = scope;
    this.#parts = parts;
    const { context, options } = scope;
    this.#redeliversSingly = isShared(options.type);
    this.#incomplete = new IncompleteMessages(context.chunkMemory);
    if (isSegment(scope.base)) this.#pending = new PendingChunks(scope, parts, (uuid) => this.#forget(uuid));
    this.#expiring = new DelayQueue(context.runtime.clock, (due) => {
      for (const message of due) this.#expire(message);
    });
  }

  /** Adds a chunk. Returns the message once it is complete. */
  add(entry: ReceivedEntry, payload: Uint8Array): Assembled | undefined {
    const assembled = this.#add(entry, payload);
    if (this.#pending !== undefined) {
      const { uuid = "" } = entry.parsed.metadata;
      const { ledgerId, entryId } = entry.command.messageId;
      if (assembled === undefined) this.#pending.add(uuid, { ledgerId, entryId });
      else this.#pending.delete(uuid);
    }
    return assembled;
  }

  /** See `PendingChunks.check`. */
  async check(place: ChunkPlace): Promise<void> {
    await this.#pending?.check(place);
  }

  #add(entry: ReceivedEntry, payload: Uint8Array): Assembled | undefined {
    const { metadata } = entry.parsed;
    const { uuid = "", chunkId = 0, totalChunkMsgSize = 0 } = metadata;
    const place = { ledgerId: entry.command.messageId.ledgerId, entryId: entry.command.messageId.entryId };
    const begun = this.#incomplete.get(uuid);
    const role = chunkRole(metadata, begun?.places.length ?? 0);
    const message = role === "first" ? this.#begin(uuid, place) : begun;
    if (message === undefined) {
      if (!this.#parts.seeker.backToStartOf(place, chunkId)) this.#orphan(metadata, place);
      return undefined;
    }
    if (role === "repeated") {
      if (!isAmong(place, message.places)) this.#acknowledge([place]);
      return undefined;
    }
    const bytes = message.bytes + payload.length;
    if (role === "afterGap" || bytes > Math.min(totalChunkMsgSize, UNCOMPRESSED_BYTES_MAX)) {
      this.#remove(message);
      this.#abandon(
        message,
        [...message.places, place],
        `a chunk before chunk ${chunkId} is missing, or the message exceeds its announced size`,
      );
      return undefined;
    }
    this.#incomplete.append(message, place, payload);
    if (role !== "last") {
      const early = this.#early.takeFrom(uuid, message.places.length);
      if (early.length > 0) this.#parts.redelivery.chunks(early, "now");
      this.#makeRoom();
      return undefined;
    }
    this.#remove(message);
    return { entry: { ...entry, chunks: message.places }, payload: joined(message) };
  }

  /** Drops all chunks. Called when the broker redelivers them or the consumer has moved to another position. */
  clear(): void {
    this.#incomplete.clear();
    this.#expiring.clear();
    this.#early.clear();
    this.#pending?.clear();
  }

  /** Drops a message that can never be completed. */
  #forget(uuid: string): void {
    const message = this.#incomplete.get(uuid);
    if (message !== undefined) this.#remove(message);
  }

  #begin(uuid: string, place: ChunkPlace): IncompleteMessage {
    const before = this.#incomplete.get(uuid);
    if (before !== undefined) {
      this.#remove(before);
      if (!isAmong(place, before.places)) this.#acknowledge(before.places);
    }
    const message = this.#incomplete.begin(uuid);
    const expireMs = this.#scope.options.expireTimeOfIncompleteChunkedMessageMs;
    if (expireMs > 0) this.#expiring.add(uuid, expireMs, message);
    return message;
  }

  #remove(message: IncompleteMessage): void {
    this.#incomplete.remove(message);
    this.#expiring.delete(message.uuid);
  }

  /** Drops incomplete messages beyond the limits. Always keeps at least one message, however large it is. */
  #makeRoom(): void {
    const { context, options } = this.#scope;
    const { maxPendingChunkedMessage: countMax, autoAckOldestChunkedMessageOnQueueFull: acknowledges } = options;
    while (this.#incomplete.size > 1) {
      const tooMany = countMax > 0 && this.#incomplete.size > countMax;
      if (!tooMany && context.chunkMemory.hasRoomFor(0)) return;
      const message = acknowledges ? this.#incomplete.oldest : this.#incomplete.leastPromising;
      if (message === undefined) return;
      this.#incomplete.drop(message, false);
      this.#expiring.delete(message.uuid);
      const limit = tooMany ? "maxPendingChunkedMessage" : "memoryLimitBytes";
      this.#abandon(message, message.places, `the limit ${limit} is reached`);
    }
  }

  #expire(message: IncompleteMessage): void {
    this.#incomplete.drop(message, true);
    this.#abandon(message, message.places, "the other chunks did not arrive in time", "now");
  }

  /**
   * Requests redelivery of the chunks of a dropped message. If the broker cannot redeliver single chunks, `#orphan`
   * requests the redelivery once the last chunk has arrived.
   */
  #abandon(
    { uuid }: IncompleteMessage,
    places: readonly ChunkPlace[],
    reason: string,
    when: "now" | "later" = "later",
  ): void {
    this.#warn(`dropping ${places.length} chunks of message ${uuid}: ${reason}`);
    if (this.#scope.options.autoAckOldestChunkedMessageOnQueueFull) this.#acknowledge(places);
    else if (this.#redeliversSingly) this.#parts.redelivery.chunks(places, when);
  }

  /**
   * Handles a chunk whose earlier chunks are missing. If the broker cannot redeliver single chunks, requests a
   * redelivery only once the last chunk of a dropped message has arrived. The topic then contains the whole message.
   */
  #orphan(metadata: Decoded<MessageMetadata>, place: ChunkPlace): void {
    const { context, options } = this.#scope;
    const { uuid = "", chunkId = 0, numChunksFromMsg = 0, publishTime } = metadata;
    this.#warn(`chunk ${chunkId} of message ${uuid} arrived without the chunks before it`);
    const expireMs = options.expireTimeOfIncompleteChunkedMessageMs;
    const late = expireMs > 0 && publishTime + expireMs < context.runtime.clock.now();
    const singly = this.#redeliversSingly;
    if (options.autoAckOldestChunkedMessageOnQueueFull && (late || !singly)) this.#acknowledge([place]);
    else if (singly) {
      this.#early.add(uuid, chunkId, place);
      this.#parts.redelivery.chunks([place], "later");
    } else if (chunkId === numChunksFromMsg - 1 && this.#incomplete.claimRedelivery(uuid)) {
      this.#parts.redelivery.chunks([place], "later");
    }
  }

  #acknowledge(places: readonly ChunkPlace[]): void {
    for (const place of places) void this.#parts.acks.acknowledge({ ...place, batchIndex: -1, batchSize: 0 });
  }

  #warn(text: string): void {
    this.#scope.context.logger.warn(`${this.#scope.topic}: ${text}`);
  }
}

function joined(message: IncompleteMessage): Uint8Array {
  const whole = new Uint8Array(message.bytes);
  let at = 0;
  for (const part of message.parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
