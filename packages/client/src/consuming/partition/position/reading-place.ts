import type { MessageIdData } from "@pulsewire/protocol";
import { type ChunkPlace, MessageId, messageIdOf } from "../../../messages/message-id.ts";
import { compareEntries } from "../entries/places.ts";
import type { ReceivedMessage } from "../entries/received-message.ts";
import {
  AT_EARLIEST,
  isAtMessage,
  isBeforeStart,
  isBehindStart,
  isEarliest,
  isLatest,
  positionAfter,
  positionAt,
  type StartPosition,
  startIdData,
  type Witness,
} from "./start-position.ts";
import type { SubscribeArguments } from "./subscribe-command.ts";

/**
 * Whether the reader's subscription is at its start time.
 *
 * The broker deletes a non-durable subscription when its connection ends or its topic is unloaded. SUBSCRIBE can create
 * it again only at an id, so the reader then has to seek to the time again.
 *
 * - `moved`: the seek succeeded, and the broker is about to detach the reader because of it.
 * - `kept`: the broker has detached the reader, and the client assumes that the subscription still exists. The client
 *   cannot know, because it is not attached when the subscription is deleted:
 *
 *     client                                broker
 *     SEEK to the time                 -->
 *                                      <--  CLOSE_CONSUMER, SUCCESS; the subscription is at the time
 *                                           the topic is unloaded, or the connection ends: the subscription is deleted
 *     SUBSCRIBE, at the earliest       -->  creates a subscription at the earliest message; an old one stays at the time
 *
 * The CLOSE_CONSUMER of an unload looks like that of a seek, so the client checks the first entry. If that entry is
 * from before the start time, the subscription is new.
 */
type AtTime = "no" | "moved" | "kept" | "yes";

/**
 * Maximum number of consecutive seeks caused by an entry from before the start time. The next such entry is accepted,
 * because publish times do not always increase.
 */
const MOVES_AGAIN_MAX = 3;

type StartFields = Pick<SubscribeArguments, "startMessageId" | "startMessageRollbackDurationSec" | "initialPosition">;

/** Tracks the start position of a partition's consumer and how far the application has read. */
export class ReadingPlace {
  readonly #durable: boolean;
  #start: StartPosition | undefined;
  #lastTaken: ReceivedMessage | undefined;
  /** The last result of `current`. It stays the same object until the reader moves, so that its text can be kept. */
  #afterTaken: StartPosition | undefined;
  /** The first message that the application has returned since it last received one. */
  #returned: ReceivedMessage | undefined;
  /** The last entry that has arrived, with or without a message for the application. */
  #passed: { ledgerId: number; entryId: number } | undefined;
  #atTime: AtTime = "no";
  #movesAgain = 0;
  /** Set if the last message exists only in the compacted topic, where it cannot be a witness. */
  #compacted: { readonly last: MessageId; readonly after: StartPosition } | undefined;
  /** Whether a reader has moved to a broker that may know its position. */
  isMigrating = false;

  constructor(durable: boolean, start: StartPosition | undefined) {
    this.#durable = durable;
    this.#start = start;
  }

  /** The position after everything that the application has received. */
  get current(): StartPosition {
    const next = this.#returned ?? this.#lastTaken;
    const compacted = this.#returned === undefined ? this.#compacted : undefined;
    if (next && compacted && compareEntries(next, compacted.last) === 0 && next.batchIndex >= compacted.last.batchIndex)
      return compacted.after;
    if (next === undefined) return this.#start ?? AT_EARLIEST;
    if (this.#returned !== undefined) return positionAt(next.messageId, true);
    if (this.#afterTaken?.kind !== "id" || this.#afterTaken.id !== next.messageId)
      this.#afterTaken = positionAt(next.messageId, false);
    return this.#afterTaken;
  }

  /** Records a message that the application has received. After an overtaken one, a reconnection must not repeat the later ones. */
  onTaken(message: ReceivedMessage, isOvertaken: boolean): void {
    if (!isOvertaken) this.#lastTaken = message;
    this.#returned = undefined;
  }

  /** Records a message that the application has returned. The application will receive it again. */
  onReturned(message: ReceivedMessage): void {
    const returned = this.#returned ?? this.#lastTaken;
    if (returned !== undefined && message.messageId.compareTo(returned.messageId) > 0) return;
    this.#returned = message;
  }

  /** Records messages that the application has yet to receive, although it may have received later ones. */
  onDropped(messages: Iterable<ReceivedMessage>): void {
    if (this.#lastTaken !== undefined) for (const message of messages) this.onReturned(message);
  }

  /** The last entry that has arrived. */
  get passed(): ChunkPlace | undefined {
    return this.#passed;
  }

  /**
   * Moves the start back if the broker begins before it. Otherwise, the start would hide a message among the others:
   *
   * 1. The application seeks to an id that the topic has yet to reach, such as one of a topic that has lost its data.
   * 2. The broker puts the subscription at the end of the topic, and delivers each new entry.
   * 3. One of them gets the id of the start.
   */
  onFirstEntry(entry: ChunkPlace): void {
    const start = this.#start;
    if (start?.kind === "id" && isAtMessage(start) && compareEntries(entry, start.id.chunks?.[0] ?? start.id) < 0)
      this.#start = { ...start, id: messageIdOf(entry, undefined), inclusive: true };
  }

  /** Records an entry that has arrived, or that the broker skips. */
  onPassed(ledgerId: number, entryId: number): void {
    const passed = this.#passed;
    if (passed === undefined || ledgerId > passed.ledgerId) this.#passed = { ledgerId, entryId };
    else if (ledgerId === passed.ledgerId && entryId > passed.entryId) passed.entryId = entryId;
  }

  /**
   * Forgets the last entry after all received messages have been dropped. These entries arrive again
   * or are no longer needed.
   */
  onForgotten(): void {
    this.#passed = undefined;
  }

  /**
   * Moves the start of a non-durable subscription to the position after the last message that the application has
   * received.
   */
  onAttaching(): void {
    if (this.#durable) return;
    this.#start = this.current;
    this.#returned = undefined;
    this.#lastTaken = undefined;
  }

  /**
   * Records a successful seek. `detached` tells whether the broker has already detached the consumer because of the
   * seek.
   */
  onSought(position: StartPosition, detached: boolean): void {
    this.#start = position;
    this.#lastTaken = undefined;
    this.#returned = undefined;
    this.#movesAgain = 0;
    this.#onMoved(detached);
  }

  /** Starts again, because the ids that have been received have lost their meaning. */
  restart(start: StartPosition, isMigrating: boolean): void {
    this.#start = this.#durable ? undefined : start;
    this.isMigrating = isMigrating;
    this.#compacted = undefined;
    this.#lastTaken = undefined;
    this.#returned = undefined;
    this.#passed = undefined;
    this.#atTime = "no";
    this.#movesAgain = 0;
  }

  /** Makes the start concrete. `markDelete` is where the broker has put the subscription, and `last` its last message. */
  onLocated(markDelete: ChunkPlace, last: MessageId, nowMs: number): void {
    const start = this.#start ?? AT_EARLIEST;
    const found = positionAfter(markDelete, last, nowMs);
    const isAtHead = markDelete.entryId < 0;
    const witness =
      isAtHead && last.ledgerId < markDelete.ledgerId ? { ledgerId: markDelete.ledgerId, entryId: -1 } : found.witness;
    if (
      isAtHead &&
      last.entryId >= 0 &&
      last.ledgerId < markDelete.ledgerId &&
      start.kind === "id" &&
      isEarliest(start.id)
    ) {
      this.#compacted = { last, after: { ...found, witness } };
    }
    // A subscription at the head may have lost its time. `earliest` stays, because compacted entries can have lower ids.
    if (start.kind === "time")
      this.#start = isAtHead && this.#atTime === "kept" && last.entryId >= 0 ? { ...start, witness } : found;
    else if (isEarliest(start.id)) this.#start = this.isMigrating && !isAtHead ? found : { ...start, witness };
    else if (isLatest(start.id) || isBeyondEnd(start.id, markDelete, last)) this.#start = found;
    else this.#start = { ...start, witness };
    this.isMigrating = false;
  }

  /** Replaces the witness of the start. */
  onWitness(witness: Witness | undefined): void {
    if (this.#start !== undefined) this.#start = { ...this.#start, witness };
  }

  onDetached(): void {
    // Drop the start position of a durable subscription. The broker stores the current position, which may have changed
    // since the seek.
    if (this.#durable && this.#atTime !== "moved") this.#start = undefined;
    this.#atTime = this.#atTime === "moved" ? "kept" : "no";
  }

  /**
   * Checks the time of an entry. `timeMs` is the broker's timestamp if the broker adds one, because it seeks by this
   * timestamp. Otherwise it is the producer's publish time. Returns false if the entry is from before the start time.
   * The consumer then has to subscribe and seek again.
   */
  onEntry(timeMs: number): boolean {
    if (this.#atTime !== "kept") return true;
    const start = this.#durable ? undefined : this.#start;
    if (start?.kind === "time" && timeMs < start.timestampMs && this.#movesAgain < MOVES_AGAIN_MAX) {
      this.#movesAgain++;
      this.#atTime = "no";
      return false;
    }
    this.#movesAgain = 0;
    this.#atTime = "yes";
    return true;
  }

  /** Returns the start position for the SUBSCRIBE of a non-durable subscription. */
  subscribeFields(): StartFields {
    const start = this.#start;
    const id = start?.kind === "id" ? start.id : MessageId.earliest;
    // Pulsar applies `initialPosition` to an id beyond the end, also to `latest`.
    const fields: StartFields = {
      startMessageId: startIdData(id),
      initialPosition: isEarliest(id) ? "Earliest" : "Latest",
    };
    if (start?.kind !== "time" || start.rollbackMs === undefined) return fields;
    return { ...fields, startMessageRollbackDurationSec: Math.ceil(start.rollbackMs / 1000) };
  }

  /** Returns the time to seek to after subscribing, because SUBSCRIBE cannot contain a time. */
  timeToMoveTo(): StartPosition | undefined {
    const start = this.#start;
    if (this.#durable || start?.kind !== "time") return undefined;
    if (start.rollbackMs !== undefined) {
      // Use the absolute time from now on. The broker has already applied the duration with its own clock.
      this.#start = { kind: "time", timestampMs: start.timestampMs };
      this.#atTime = "yes";
    }
    return this.#atTime === "no" ? start : undefined;
  }

  /** Records that the broker has moved the subscription to the start time. */
  onMovedToTime(detached: boolean): void {
    this.#onMoved(detached);
  }

  /** Returns whether a message is before the start. */
  skips(ledgerId: number, entryId: number, batchIndex: number): boolean {
    return isBeforeStart(this.#start, ledgerId, entryId, batchIndex);
  }

  /**
   * Returns whether the topic has an entry that has not arrived yet. `last` is the last message of the
   * topic.
   */
  hasMore(last: MessageId, markDelete: MessageIdData | undefined): boolean {
    if (last.entryId < 0 || this.isPassed(last)) return false;
    const taken = this.#lastTaken;
    return taken === undefined ? isBehindStart(last, this.#start, markDelete) : last.compareTo(taken.messageId) > 0;
  }

  isPassed(place: ChunkPlace): boolean {
    return this.#passed !== undefined && compareEntries(place, this.#passed) <= 0;
  }

  #onMoved(detached: boolean): void {
    this.#atTime = detached ? "kept" : "moved";
  }
}

/** Returns whether the broker has put a subscription at the end, because the topic has yet to reach its start id. */
function isBeyondEnd(id: MessageId, markDelete: ChunkPlace, last: ChunkPlace): boolean {
  const { ledgerId, entryId } = id.chunks?.[0] ?? id;
  return compareEntries(last, markDelete) <= 0 && compareEntries(markDelete, { ledgerId, entryId: entryId - 1 }) < 0;
}
