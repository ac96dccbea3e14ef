import type { ChunkPlace } from "../../../messages/message-id.ts";
import { compareEntries, comparePlaces, entryKey, placeKey } from "../../partition/entries/places.ts";
import { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { Loans } from "../loans/loans.ts";

/** Maximum number of deliveries to look through for the entries of unsent acknowledgements. Later ones are repeated. */
const DELIVERIES_MAX = 10_000;
/** Time in ms after subscribing within which a broker repeats a message, unless it gives that to another consumer. */
const REPEATS_MS = 2000;

/**
 * Decides about the acknowledgements of calls that have outlived their attachment, for a consumer that keeps the order of keys.
 * Such an acknowledgement can leave a key with an old value:
 *
 * 1. The handler has finished v1, and processes v2.
 * 2. The acknowledgement of v1 is lost with the connection, or an operator rewinds the subscription.
 * 3. The client acknowledges v2 in the next attachment.
 * 4. The broker redelivers only v1, which overwrites v2.
 *
 * If acknowledgements may have been lost, the broker has to redeliver v2 too. Otherwise, a rewind looks like an unload,
 * until the key's next delivery: an unload repeats v2, and a rewind starts earlier. The same holds for a call that has
 * ended so shortly before that its acknowledgement is unsent.
 */
export class OldCalls {
  readonly #loans: Loans;
  /** The entries whose acknowledgements were unsent, and the keys that other messages have started again since. */
  #unsent: { readonly entries: Set<string>; readonly keys: Set<string | undefined>; deliveries: number } | undefined;
  /** The keys of the messages and entries whose acknowledgements wait for their next delivery, and the last of them. */
  owed: { readonly places: Set<string>; last: ChunkPlace } | undefined;
  /** The monotonic time at which the broker last started again. */
  #startedMs = 0;

  constructor(loans: Loans) {
    this.#loans = loans;
  }

  /** Called before a drain. If the broker has had its chance to repeat a message, another consumer has got that. */
  onDraining(): void {
    const { connected, exhausted } = this.#loans.partition;
    const waitedMs = this.#loans.parts.context.runtime.clock.monotonicMs() - this.#startedMs;
    if (connected && !exhausted && waitedMs >= REPEATS_MS) this.owed = undefined;
  }

  onRedelivering(): void {
    this.#startedMs = this.#loans.parts.context.runtime.clock.monotonicMs();
  }

  /** Called when another consumer has become the active one. That is no rewind, which would end the attachment. */
  onInactive(): void {
    this.#giveUp();
    if (this.#loans.partition.acks.dropAfterLoss(true)) this.#dropAll();
  }

  /** Called when the attachment has ended. */
  onDetached(isOrderly: boolean): void {
    const { partition, table } = this.#loans;
    const { acks } = partition;
    const unsent = acks.unsentEntries;
    this.#loans.standings.undecided.clear();
    this.#unsent = undefined;
    if (acks.dropAfterLoss(isOrderly && unsent !== undefined) || unsent === undefined) {
      this.#dropAll();
      return;
    }
    if (unsent.length > 0) {
      this.#unsent = { entries: new Set(unsent.map(entryKey)), keys: new Set(), deliveries: 0 };
      for (const entry of acks.needsUnsent ? unsent : []) this.onDeferred(entry, entryKey(entry));
      acks.removeUnsent();
    }
    for (const { attempt, place } of table.all()) {
      if (attempt === undefined || !(place instanceof ReceivedMessage)) continue;
      const key = laneKeyOf(place);
      if (key === undefined) continue;
      this.#loans.standings.undecided.getOrInsert(key, []).push(place);
    }
  }

  /** Called after a seek of this consumer, which needs no further proof of a rewind. */
  onMoved(): void {
    for (const messages of this.#loans.standings.undecided.values()) this.#onRewound(messages);
    this.#loans.standings.undecided.clear();
    this.#unsent = undefined;
    this.#giveUp();
  }

  onDelivered(messages: readonly ReceivedMessage[]): void {
    const { undecided } = this.#loans.standings;
    for (const message of undecided.size > 0 || this.#unsent !== undefined ? messages : []) {
      if (this.#isFinished(message)) {
        this.#loans.history.onAcknowledged(message);
        continue;
      }
      const key = laneKeyOf(message) as string;
      const waiting = undecided.get(key);
      undecided.delete(key);
      if (waiting?.every((one) => comparePlaces(message, one) < 0) === true) this.#onRewound(waiting);
    }
    if (this.owed !== undefined) this.#settleOwed(messages, this.owed.places, this.owed.last);
  }

  /** Records an acknowledgement that waits for the next delivery of the message or entry with the key `place`. */
  onDeferred({ ledgerId, entryId }: ChunkPlace, place: string): void {
    const entry = { ledgerId, entryId };
    this.owed ??= { places: new Set(), last: entry };
    this.owed.places.add(place);
    if (compareEntries(entry, this.owed.last) > 0) this.owed.last = entry;
  }

  /** Acknowledges the owed messages of an entry during a drain. Otherwise, the consumer does that when it admits them. */
  #settleOwed(messages: readonly ReceivedMessage[], places: Set<string>, last: ChunkPlace): void {
    const { partition, history, isDraining, isShared, parts } = this.#loans;
    const first = messages[0] as ReceivedMessage;
    const isWhole = (first.chunks ?? [first]).filter((entry) => places.delete(entryKey(entry))).length > 0;
    const owed = messages.filter((message) => places.delete(placeKey(message)) || isWhole);
    const finished = isDraining ? owed.filter((message) => history.isAcknowledged(message)) : owed;
    if (isDraining) for (const message of finished) partition.acknowledger.repeat(message);
    const isPart = owed.length > 0 && owed.length < messages.length && partition.repeatsBatches;
    if (isPart || finished.length < owed.length) void partition.acks.drop();
    if (places.size === 0) this.owed = undefined;
    // A Key_Shared broker can still deliver a message behind later ones of other keys.
    else if (compareEntries(first, last) >= 0 && !(isDraining && isShared)) this.#giveUp();
    if (isDraining) parts.changes.notify();
  }

  /** Stops waiting for the owed messages. A drain then reports that it has not finished. */
  #giveUp(): void {
    if (this.owed !== undefined) void this.#loans.partition.acks.drop();
    this.owed = undefined;
  }

  /** Returns whether a delivery only lacks its unsent acknowledgement, and follows no other message of its key. */
  #isFinished(message: ReceivedMessage): boolean {
    if (this.#unsent === undefined) return false;
    const { entries, keys } = this.#unsent;
    if (++this.#unsent.deliveries > DELIVERIES_MAX) this.#unsent = undefined;
    const key = laneKeyOf(message);
    if (entries.has(entryKey(message)) && !keys.has(key)) return true;
    if (key !== undefined) keys.add(key);
    return false;
  }

  #dropAll(): void {
    this.#unsent = undefined;
    this.#loans.standings.outOfOrder = new WeakMap();
    this.#loans.standings.before.outOfOrder = this.#loans.partition.generation;
  }

  #onRewound(messages: readonly ReceivedMessage[]): void {
    for (const message of messages) {
      this.#loans.standings.outOfOrder.set(message, true);
      if (this.owed?.places.has(placeKey(message))) void this.#loans.partition.acks.drop();
      this.#loans.history.forgetAcknowledgement(message);
    }
  }
}
