import type { Decoded, MessageMetadata, ParsedEntry } from "@pulsewire/protocol";
import { joined } from "@pulsewire/runtime";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { isSegment } from "../../../messages/parse-topic.ts";
import { isShared } from "../../options/subscription-type.ts";
import { DelayQueue } from "../acknowledging/delay-queue.ts";
import type { Redelivery } from "../acknowledging/redelivery.ts";
import { type ReceivedEntry, UNCOMPRESSED_BYTES_MAX } from "../entries/entry-reader.ts";
import { isAmong, wholeEntry } from "../entries/places.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { AbandonedChunks } from "./abandoned-chunks.ts";
import { chunkRole } from "./chunk-role.ts";
import { EarlyChunks } from "./early-chunks.ts";
import { type IncompleteMessage, IncompleteMessages } from "./incomplete-messages.ts";
import { PendingChunks, type PendingChunksParts } from "./pending-chunks.ts";
import { earlierChunks, type StoredChunk } from "./stored-chunks.ts";

export interface ChunkAssemblerParts extends PendingChunksParts {
  readonly redelivery: Redelivery;
}

/** Time in ms without another chunk after which a message's key may have moved. It grows with each redelivery. */
const QUIET_MS = 2000;

/** Returns the payload of a chunk without its encryption. */
type Decrypt = (chunk: ParsedEntry) => Uint8Array | Promise<Uint8Array>;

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
 *
 * If a last chunk arrives without the others, they are read from the topic. They are missing after a limit was reached,
 * after a seek or a reconnection between the chunks, or if another consumer has them. A redelivery is only the fallback,
 * because it changes the order and can reach the same limit again.
 */
export class ChunkAssembler {
  readonly #scope: PartitionScope;
  readonly #parts: ChunkAssemblerParts;
  readonly #incomplete: IncompleteMessages;
  readonly #expiring: DelayQueue<string, IncompleteMessage>;
  readonly #early = new EarlyChunks();
  readonly #abandoned: AbandonedChunks;
  readonly #decrypt: Decrypt;
  /** Set if the partition is a segment of a scalable topic, which can be sealed in the middle of a message. */
  readonly #pending: PendingChunks | undefined;
  /**
   * Whether the broker can redeliver single chunks. Otherwise it redelivers everything after the first unacknowledged
   * entry.
   */
  readonly #redeliversSingly: boolean;
  /** Whether the next entry is the first unacknowledged one. */
  #isRestarting = false;

  constructor(scope: PartitionScope, parts: ChunkAssemblerParts, decrypt: Decrypt) {
    this.#decrypt = decrypt;
    this.#scope = scope;
    this.#parts = parts;
    const { context, options } = scope;
    this.#redeliversSingly = isShared(options.type);
    this.#incomplete = new IncompleteMessages(context.chunkMemory);
    if (isSegment(scope.base)) this.#pending = new PendingChunks(scope, parts, (uuid) => this.#forget(uuid));
    this.#abandoned = new AbandonedChunks(scope, parts.wire, (uuid, places) => {
      this.#forget(uuid);
      this.#acknowledge(places);
    });
    this.#expiring = new DelayQueue(context.runtime.clock, (due) => {
      for (const message of due) this.#expire(message);
    });
  }

  /** Called for each entry before it is opened. */
  onEntry({ parsed, command }: ReceivedEntry): void {
    if (this.#isRestarting) this.#parts.openChunks.closeBefore(command.messageId);
    this.#isRestarting = false;
    this.#abandoned.onEntry(parsed.metadata, command.messageId);
  }

  /** Adds a chunk. Returns the message once it is complete. Never rejects. */
  add(entry: ReceivedEntry, payload: Uint8Array): Assembled | undefined | Promise<Assembled | undefined> {
    const { metadata } = entry.parsed;
    const { uuid = "", chunkId = 0, numChunksFromMsg } = metadata;
    const place = { ledgerId: entry.command.messageId.ledgerId, entryId: entry.command.messageId.entryId };
    const isLast = chunkId + 1 === numChunksFromMsg;
    this.#parts.redelivery.onDelivered(place);
    this.#pending?.add(uuid, place);
    if (!isLast) this.#abandoned.add(metadata, place);
    const role = chunkRole(metadata, this.#incomplete.get(uuid)?.places.length ?? 0);
    if (!isLast || role === "last") return this.#add(entry, payload, place);
    const { generation } = this.#scope.consumer;
    return this.#readEarlier({ place, entry: entry.parsed }).then((earlier) => {
      if (generation !== this.#scope.consumer.generation) return undefined;
      if (earlier === undefined) return this.#add(entry, payload, place);
      this.#forget(uuid);
      if (earlier !== "copy") return this.#complete(entry, [...earlier.places, place], [...earlier.parts, payload]);
      this.#pending?.delete(uuid);
      this.#acknowledge([place]);
      return undefined;
    });
  }

  /** Reads the chunks before a last chunk from the topic. See `earlierChunks`. */
  async #readEarlier(last: StoredChunk): Promise<Pick<IncompleteMessage, "places" | "parts"> | "copy" | undefined> {
    const { options } = this.#scope;
    const { connection } = this.#parts.wire;
    const { uuid = "", totalChunkMsgSize = 0 } = last.entry.metadata;
    const isDiscarded = options.autoAckOldestChunkedMessageOnQueueFull && this.#incomplete.wasDropped(uuid);
    if (connection === undefined || isDiscarded || !this.#parts.redelivery.isPossible) return undefined;
    try {
      const first = this.#incomplete.firstOf(uuid);
      const chunks = await earlierChunks(this.#scope, connection, last, first);
      if (chunks === undefined || chunks === "copy") return chunks;
      const parts = await Promise.all(chunks.map(({ entry }) => this.#decrypt(entry)));
      const bytes = parts.reduce((sum, part) => sum + part.length, 0);
      return bytes < totalChunkMsgSize ? { places: chunks.map(({ place }) => place), parts } : undefined;
    } catch (error) {
      this.#warn(`cannot read the earlier chunks of message ${uuid}: ${String(error)}`);
      return undefined;
    }
  }

  #complete(entry: ReceivedEntry, chunks: readonly ChunkPlace[], parts: readonly Uint8Array[]): Assembled {
    const { uuid = "" } = entry.parsed.metadata;
    this.#pending?.delete(uuid);
    this.#abandoned.delete(uuid);
    if (!this.#redeliversSingly) this.#parts.openChunks.complete(chunks);
    return { entry: { ...entry, chunks }, payload: joined(parts) };
  }

  #add(entry: ReceivedEntry, payload: Uint8Array, place: ChunkPlace): Assembled | undefined {
    const { metadata } = entry.parsed;
    const { uuid = "", chunkId = 0, totalChunkMsgSize = 0 } = metadata;
    const begun = this.#incomplete.get(uuid);
    const role = chunkRole(metadata, begun?.places.length ?? 0);
    const message = role === "first" ? this.#begin(uuid, place) : begun;
    if (message === undefined) {
      this.#orphan(metadata, place);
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
      this.#expireIfQuiet(message);
      this.#makeRoom();
      return undefined;
    }
    this.#remove(message);
    return this.#complete(entry, message.places, message.parts);
  }

  /** Drops all chunks. Called when the broker redelivers them or the consumer has moved to another position. */
  clear(): void {
    this.#incomplete.clear();
    this.#expiring.clear();
    this.#early.clear();
    this.#abandoned.clear();
    this.#isRestarting = true;
    this.#pending?.clear();
  }

  /** Drops the chunks of a message that are no longer needed. */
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
    if (!this.#redeliversSingly) this.#parts.openChunks.open(place);
    const expireMs = this.#scope.options.expireTimeOfIncompleteChunkedMessageMs;
    if (expireMs > 0) this.#expiring.add(uuid, expireMs, message);
    return message;
  }

  /** A Key_Shared broker holds back a key that has moved until its previous consumer has returned the chunks. */
  #expireIfQuiet(message: IncompleteMessage): void {
    const { type, autoAckOldestChunkedMessageOnQueueFull, expireTimeOfIncompleteChunkedMessageMs } =
      this.#scope.options;
    if (type !== "Key_Shared" || autoAckOldestChunkedMessageOnQueueFull || !this.#parts.redelivery.isPossible) return;
    const quietMs = QUIET_MS * 4 ** this.#incomplete.attempts(message);
    if (quietMs < expireTimeOfIncompleteChunkedMessageMs) this.#expiring.add(message.uuid, quietMs, message);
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
    const { context, options, topic } = this.#scope;
    const isLost = options.autoAckOldestChunkedMessageOnQueueFull;
    context.logger[isLost ? "warn" : "info"](
      `${topic}: dropping ${places.length} chunks of message ${uuid}: ${reason}`,
    );
    if (isLost) this.#acknowledge(places);
    else if (this.#redeliversSingly) this.#parts.redelivery.chunks(places, when);
  }

  /**
   * Handles a chunk whose earlier chunks are missing. If the broker cannot redeliver single chunks, requests a
   * redelivery only once the last chunk of a dropped message has arrived. The topic then contains the whole message.
   */
  #orphan(metadata: Decoded<MessageMetadata>, place: ChunkPlace): void {
    const { context, options } = this.#scope;
    const { uuid = "", chunkId = 0, numChunksFromMsg = 0, publishTime } = metadata;
    const isLast = chunkId === numChunksFromMsg - 1;
    context.logger[isLast ? "warn" : "debug"](
      `${this.#scope.topic}: chunk ${chunkId} of message ${uuid} arrived without the chunks before it`,
    );
    const expireMs = options.expireTimeOfIncompleteChunkedMessageMs;
    const late = expireMs > 0 && publishTime + expireMs < context.runtime.clock.now();
    const singly = this.#redeliversSingly;
    if (options.autoAckOldestChunkedMessageOnQueueFull && (late || !singly)) this.#acknowledge([place]);
    else if (singly) {
      this.#early.add(uuid, chunkId, place);
      this.#parts.redelivery.chunks([place], "later");
    } else if (isLast && this.#incomplete.claimRedelivery(uuid)) {
      this.#parts.redelivery.chunks([place], "later");
    }
  }

  #acknowledge(places: readonly ChunkPlace[]): void {
    const { acks, openChunks, redelivery } = this.#parts;
    openChunks.close(places);
    redelivery.cancel(places);
    for (const place of places) void acks.acknowledge(wholeEntry(place));
  }

  #warn(text: string): void {
    this.#scope.context.logger.warn(`${this.#scope.topic}: ${text}`);
  }
}
