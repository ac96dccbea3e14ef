import type { ChunkPlace } from "../../../messages/message-id.ts";
import { compareEntries, comparePlaces, entryKey } from "../../partition/entries/places.ts";
import { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { Loans } from "../loans/loans.ts";
import type { Standings } from "../loans/standings.ts";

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
  readonly #standings: Standings;
  /** The entries whose acknowledgements were unsent, and the keys that other messages have started again since. */
  #unsent: { readonly entries: Set<string>; readonly keys: Set<string | undefined>; deliveries: number } | undefined;
  /** The last entry whose acknowledgement waits, until the broker has delivered that far again. */
  #lastWaiting: ChunkPlace | undefined;
  /** The monotonic time at which the broker last started again. */
  #startedMs = 0;

  constructor(loans: Loans) {
    this.#loans = loans;
    this.#standings = loans.standings;
  }

  /** Whether the broker lacks the acknowledgement of a finished call, so that the next consumer would repeat it. */
  get isWaiting(): boolean {
    const { connected, exhausted } = this.#loans.partition;
    const hadChance = connected && !exhausted && this.#nowMs() - this.#startedMs >= REPEATS_MS;
    return this.#lastWaiting !== undefined && !hadChance;
  }

  onRedelivering(): void {
    this.#startedMs = this.#nowMs();
  }

  /** Called when another consumer has become the active one. That is no rewind, which would end the attachment. */
  onInactive(): void {
    this.#lastWaiting = undefined;
    if (this.#loans.partition.acks.dropAfterLoss(true)) this.#dropAll();
  }

  /** Called when the attachment has ended. */
  onDetached(isOrderly: boolean): void {
    const { partition, table } = this.#loans;
    const { acks } = partition;
    const unsent = acks.unsentEntries;
    this.#standings.undecided.clear();
    this.#unsent = undefined;
    if (acks.dropAfterLoss(isOrderly && unsent !== undefined) || unsent === undefined) {
      this.#dropAll();
      return;
    }
    if (unsent.length > 0) {
      this.#unsent = { entries: new Set(unsent.map(entryKey)), keys: new Set(), deliveries: 0 };
      for (const entry of unsent) this.onDeferred(entry);
      acks.dropAfterLoss(false);
    }
    for (const { attempt, place } of table.all()) {
      if (attempt === undefined || !(place instanceof ReceivedMessage)) continue;
      const key = laneKeyOf(place);
      if (key === undefined) continue;
      this.#standings.undecided.getOrInsert(key, []).push(place);
    }
  }

  /** Called after a seek of this consumer, which needs no further proof of a rewind. */
  onMoved(): void {
    for (const messages of this.#standings.undecided.values()) this.#onRewound(messages);
    this.#standings.undecided.clear();
    this.#unsent = this.#lastWaiting = undefined;
  }

  onDelivered(messages: readonly ReceivedMessage[]): void {
    if (this.#lastWaiting && compareEntries(messages[0] as ReceivedMessage, this.#lastWaiting) >= 0)
      this.#lastWaiting = undefined;
    if (this.#standings.undecided.size === 0 && this.#unsent === undefined) return;
    for (const message of messages) {
      if (this.#isFinished(message)) {
        this.#loans.history.onAcknowledged(message);
        continue;
      }
      const key = laneKeyOf(message) as string;
      const waiting = this.#standings.undecided.get(key);
      this.#standings.undecided.delete(key);
      if (waiting?.every((one) => comparePlaces(message, one) < 0) === true) this.#onRewound(waiting);
    }
  }

  /** Records an acknowledgement that waits for the next delivery of its message. */
  onDeferred({ ledgerId, entryId }: ChunkPlace): void {
    const entry = { ledgerId, entryId };
    if (compareEntries(entry, this.#lastWaiting ?? entry) >= 0) this.#lastWaiting = entry;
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

  #nowMs(): number {
    return this.#loans.parts.context.runtime.clock.monotonicMs();
  }

  #dropAll(): void {
    this.#unsent = undefined;
    this.#standings.outOfOrder = new WeakMap();
    this.#standings.before.outOfOrder = this.#loans.partition.generation;
  }

  #onRewound(messages: readonly ReceivedMessage[]): void {
    for (const message of messages) {
      this.#standings.outOfOrder.set(message, true);
      this.#loans.history.forgetAcknowledgement(message);
    }
  }
}
