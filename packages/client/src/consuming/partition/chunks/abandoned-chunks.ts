import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { isShared } from "../../options/subscription-type.ts";
import { DelayQueue } from "../acknowledging/delay-queue.ts";
import { compareEntries, isAmong } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { type ChunkOrigin, isSentAlone, succeeds } from "./chunk-role.ts";
import { isGivenUp } from "./stored-chunks.ts";

/** Maximum number of messages to remember. */
const MESSAGES_MAX = 1000;
/** Time in ms before the check of a message that does not expire. */
const CHECK_MS = 60_000;

/** A message whose last chunk has not arrived. */
interface Unfinished {
  readonly origin: ChunkOrigin;
  readonly places: ChunkPlace[];
  /** Whether a later message of the same producer has arrived. */
  isOvertaken: boolean;
  /** Whether the broker may have left out an entry since the first of these chunks. */
  hasGap: boolean;
  isOverdue: boolean;
  isChecking: boolean;
}

/**
 * Finds the chunks that their producers have abandoned, for example after a timeout, or sent again after a reconnection.
 * Nothing else would acknowledge them, so the broker would keep all later messages too.
 *
 * The sign is a later message of the same producer. This client's producers send one message after the other, so it is
 * a proof if the consumer has seen all entries in between. Other producers can mix the chunks of their messages, so these
 * also have to be overdue.
 */
export class AbandonedChunks {
  readonly #scope: PartitionScope;
  readonly #wire: ConsumerWire;
  readonly #onAbandoned: (uuid: string, places: readonly ChunkPlace[]) => void;
  /** By uuid. */
  readonly #unfinished = new Map<string, Unfinished>();
  readonly #overdue: DelayQueue<string, Unfinished>;
  /** The position of the latest entry. */
  #ledgerId = -1;
  #entryId = -1;

  constructor(
    scope: PartitionScope,
    wire: ConsumerWire,
    onAbandoned: (uuid: string, places: readonly ChunkPlace[]) => void,
  ) {
    this.#scope = scope;
    this.#wire = wire;
    this.#onAbandoned = onAbandoned;
    this.#overdue = new DelayQueue(scope.context.runtime.clock, (due) => {
      for (const message of due) {
        message.isOverdue = true;
        if (message.isOvertaken || isShared(scope.options.type)) void this.#check(message);
      }
    });
  }

  /** Records a chunk that does not complete its message. */
  add({ uuid = "", producerName, sequenceId }: Decoded<MessageMetadata>, place: ChunkPlace): void {
    const origin = { uuid, producerName, sequenceId };
    const fresh = { origin, places: [], isOvertaken: false, hasGap: false, isOverdue: false, isChecking: false };
    const message = this.#unfinished.getOrInsert(uuid, fresh);
    if (!isAmong(place, message.places)) message.places.push(place);
    message.isOverdue = false;
    this.#overdue.add(uuid, this.#scope.options.expireTimeOfIncompleteChunkedMessageMs || CHECK_MS, message);
    const [oldest] = this.#unfinished.keys();
    if (this.#unfinished.size > MESSAGES_MAX && oldest !== undefined) this.delete(oldest);
  }

  /** Forgets a message that is complete or acknowledged. */
  delete(uuid: string): void {
    this.#unfinished.delete(uuid);
    this.#overdue.delete(uuid);
  }

  /** Checks whether an entry shows that its producer has abandoned an earlier message. */
  onEntry(metadata: Decoded<MessageMetadata>, place: ChunkPlace): void {
    const isNext = place.ledgerId === this.#ledgerId && place.entryId === this.#entryId + 1;
    this.#ledgerId = place.ledgerId;
    this.#entryId = place.entryId;
    if (this.#unfinished.size === 0) return;
    for (const message of this.#unfinished.values()) {
      const { origin, places } = message;
      message.hasGap ||= !isNext;
      if (message.isOvertaken || !succeeds(metadata, origin)) continue;
      if (places.some((chunk) => compareEntries(chunk, place) > 0)) continue;
      message.isOvertaken = true;
      // The broker leaves out chunks that went to another consumer, or that an open transaction has acknowledged. In
      // these cases, only the topic itself is a proof.
      if (isSentAlone(origin) && !message.hasGap && !isShared(this.#scope.options.type)) this.#abandon(message);
      else if (isSentAlone(origin) || message.isOverdue) void this.#check(message);
    }
  }

  clear(): void {
    this.#unfinished.clear();
    this.#overdue.clear();
  }

  async #check(message: Unfinished): Promise<void> {
    const { context, topic } = this.#scope;
    const { connection } = this.#wire;
    if (connection === undefined || message.isChecking) return;
    const { origin, places } = message;
    message.isChecking = true;
    try {
      const { last: until } = await this.#wire.lastMessageId();
      const from = places.toSorted(compareEntries).at(-1) as ChunkPlace;
      const isOver = await isGivenUp(this.#scope, connection, { origin, from, until });
      if (isOver && this.#unfinished.get(origin.uuid) === message) this.#abandon(message);
    } catch (error) {
      context.logger.debug(`${topic}: cannot look for the other chunks of message ${origin.uuid}: ${String(error)}`);
    }
    message.isChecking = false;
  }

  #abandon({ origin: { uuid }, places }: Unfinished): void {
    const { context, topic } = this.#scope;
    this.delete(uuid);
    context.logger.info(`${topic}: acknowledging ${places.length} chunks of ${uuid}, which its producer has abandoned`);
    this.#onAbandoned(uuid, places);
  }
}
