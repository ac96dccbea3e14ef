import type { Clock } from "@pulsewire/runtime";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import { backoffMs } from "../options/redelivery-backoff.ts";
import type { AckPlace } from "../partition/acknowledging/ack-tracker.ts";
import { DelayQueue } from "../partition/delay-queue.ts";
import type { ReceivedMessage } from "../partition/intake/received-message.ts";

/** The position of a message to redeliver, without its payload. */
export type DueMessage = AckPlace;

/** An entry that this client cannot read, so the application never acknowledges it. */
export type UndeliveredEntry = Pick<AckPlace, "ledgerId" | "entryId" | "chunks">;

export function placeKey(place: AckPlace): string {
  return `${place.ledgerId}:${place.entryId}:${place.batchIndex}`;
}

/** Ack timeout in ms if the application's backoff returns an invalid value. */
const SILENCE_MS = 60_000;

/** Time in ms until the client checks again whether the application has received a whole batch. */
const UNFINISHED_BATCH_MS = 100;

/** Maximum number of messages that are held back until they are due, unless the receiver queue is larger. */
const HELD_MAX = 1000;
/** Size of the held messages at which no more are held back. */
const HELD_BYTES_MAX = 8 * 1024 * 1024;

/** Why a message is redelivered: a negative acknowledgement, or an ack timeout. */
export type RedeliveryCause = "negative" | "timeout";

/** Tracks when each message has to be redelivered, after a negative acknowledgement or an ack timeout. */
export class RedeliveryTracker {
  readonly #options: ResolvedConsumerOptions;
  readonly #negative: DelayQueue<DueMessage>;
  readonly #silent: DelayQueue<DueMessage> | undefined;
  /** Negatively acknowledged messages that the broker has redelivered before they are due. */
  readonly #held = new Map<string, ReceivedMessage>();
  #heldBytes = 0;

  constructor(
    clock: Clock,
    options: ResolvedConsumerOptions,
    redeliver: (due: DueMessage[], cause: RedeliveryCause) => void,
  ) {
    this.#options = options;
    this.#negative = new DelayQueue(clock, (due) => redeliver(due, "negative"));
    const watches = options.ackTimeoutMs > 0 || options.ackTimeoutRedeliveryBackoff !== undefined;
    this.#silent = watches ? new DelayQueue(clock, (due) => redeliver(due, "timeout")) : undefined;
  }

  /** Starts the ack timeout of a message that the application has received. */
  onTaken(message: ReceivedMessage): void {
    if (this.#silent === undefined) return;
    this.#watch(this.#silent, dueMessage(message), message.entry.redeliveryCount);
  }

  /** Starts the ack timeout of an entry that cannot be read now. */
  onUndelivered(entry: UndeliveredEntry, redeliveryCount: number): void {
    if (this.#silent === undefined) return;
    const { ledgerId, entryId, chunks } = entry;
    const due = { ledgerId, entryId, batchIndex: -1, batchSize: 0, chunks };
    this.#watch(this.#silent, due, redeliveryCount);
  }

  #watch(silent: DelayQueue<DueMessage>, due: DueMessage, redeliveryCount: number): void {
    const { ackTimeoutMs, ackTimeoutRedeliveryBackoff } = this.#options;
    const backsOff = ackTimeoutRedeliveryBackoff !== undefined && (redeliveryCount > 0 || ackTimeoutMs === 0);
    const otherwiseMs = ackTimeoutMs > 0 ? ackTimeoutMs : SILENCE_MS;
    const delayMs = backsOff ? backoffMs(ackTimeoutRedeliveryBackoff, redeliveryCount, otherwiseMs) : ackTimeoutMs;
    silent.add(placeKey(due), delayMs, due);
  }

  /**
   * Ends the ack timeouts of messages that have been redelivered. New timeouts start only once the application receives
   * the messages. Otherwise, the first timeout of a batch would redeliver all its messages, and those still waiting in
   * the queue would be requested again.
   */
  onDelivered(messages: readonly ReceivedMessage[]): void {
    const silent = this.#silent;
    if (silent === undefined || silent.size === 0) return;
    for (const message of messages) silent.delete(placeKey(dueMessage(message)));
  }

  /**
   * Stops the ack timeout of a message that the application returns to the queue. The timeout restarts when the message
   * is received again. Returns false if the timeout has already expired and redelivery has been requested.
   */
  onReturned(message: ReceivedMessage): boolean {
    return this.#silent === undefined || this.#silent.delete(placeKey(dueMessage(message))) !== undefined;
  }

  onAcknowledged(place: AckPlace): void {
    if (this.#silent === undefined && this.#negative.size === 0) return;
    const key = placeKey(place);
    this.#silent?.delete(key);
    this.#negative.delete(key);
    this.takeHeld(place);
  }

  onAcknowledgedUpTo(place: AckPlace): void {
    const reached = (due: DueMessage): boolean => comparePlaces(due, place) <= 0;
    this.#silent?.deleteWhere(reached);
    this.#negative.deleteWhere(reached);
    for (const message of this.#held.values()) if (reached(message)) this.takeHeld(message);
  }

  onNegative(place: AckPlace, redeliveryCount: number): void {
    // Ignore a negative acknowledgement after the ack timeout has expired. Redelivery is already in progress, and
    // another request would count two redeliveries for one failure.
    if (this.#silent !== undefined && this.#silent.delete(placeKey(place)) === undefined) return;
    this.bringBack(place, redeliveryCount);
  }

  /**
   * Requests redelivery of a message that has no ack timeout, because the application has not received it or has
   * already returned it.
   */
  bringBack(place: AckPlace, redeliveryCount: number): void {
    const delayMs = negativeAckDelayMs(this.#options, redeliveryCount);
    const { ledgerId, entryId, batchIndex, batchSize, chunks } = place;
    this.#negative.add(placeKey(place), delayMs, { ledgerId, entryId, batchIndex, batchSize, chunks });
  }

  /** Keeps a message that is due, because the application is still receiving its batch. */
  postpone(due: DueMessage): void {
    this.#negative.add(placeKey(due), UNFINISHED_BATCH_MS, due);
  }

  /** Whether any negatively acknowledged message is waiting for its redelivery. */
  get hasNegative(): boolean {
    return this.#negative.size > 0;
  }

  /** Returns the tracked position of a negatively acknowledged message that is waiting for its redelivery, if any. */
  negative(message: ReceivedMessage): DueMessage | undefined {
    return this.#negative.get(placeKey(dueMessage(message)));
  }

  /** Keeps a message that was redelivered early. At the limits, discards it. The client then requests it when it is due. */
  hold(message: ReceivedMessage): void {
    this.takeHeld(message);
    const countMax = Math.max(HELD_MAX, this.#options.receiverQueueSize);
    if (this.#held.size >= countMax || this.#heldBytes >= HELD_BYTES_MAX) return;
    this.#held.set(placeKey(message), message);
    this.#heldBytes += message.data.length;
  }

  /** Removes and returns a message that `hold` has kept, if any. */
  takeHeld(due: DueMessage): ReceivedMessage | undefined {
    if (this.#held.size === 0) return undefined;
    const key = placeKey(due);
    const message = this.#held.get(key);
    this.#held.delete(key);
    this.#heldBytes -= message?.data.length ?? 0;
    return message;
  }

  clear(): void {
    this.#silent?.clear();
    this.#negative.clear();
    this.#held.clear();
    this.#heldBytes = 0;
  }
}

/** Returns the time in ms between a negative acknowledgement and the redelivery. */
export function negativeAckDelayMs(
  options: Pick<ResolvedConsumerOptions, "negativeAckRedeliveryBackoff" | "negativeAckRedeliveryDelayMs">,
  redeliveryCount: number,
): number {
  const { negativeAckRedeliveryBackoff: backoff, negativeAckRedeliveryDelayMs: delayMs } = options;
  return backoff === undefined ? delayMs : backoffMs(backoff, redeliveryCount, delayMs);
}

export function dueMessage(message: ReceivedMessage): DueMessage {
  const { ledgerId, entryId, batchSize, chunks } = message.entry;
  return { ledgerId, entryId, batchIndex: message.batchIndex, batchSize, chunks };
}

function comparePlaces(a: AckPlace, b: AckPlace): number {
  return a.ledgerId - b.ledgerId || a.entryId - b.entryId || lastIndex(a) - lastIndex(b);
}

/** Returns the last batch index of a position. A position without an index represents its whole entry. */
function lastIndex(place: AckPlace): number {
  return place.batchIndex < 0 ? Number.MAX_SAFE_INTEGER : place.batchIndex;
}
