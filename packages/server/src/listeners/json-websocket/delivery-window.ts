import type { MessageId } from "@pulsewire/client";
import type { Clock, Timer } from "@pulsewire/runtime";

/** Lets the consumer request a message again before a later one takes its place. */
const GRACE_MS = 100;

/** Counts the messages that the peer has received but not acknowledged. It only limits how many more are sent. */
export class DeliveryWindow {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #onTimeout: () => void;
  readonly #places = new Map<string, { id: MessageId; timer: Timer | undefined }>();

  /** @param timeoutMs The acknowledgement timeout, or 0. A message stops counting then, also if it never returns. */
  constructor(clock: Clock, timeoutMs: number, onTimeout: () => void) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    this.#onTimeout = onTimeout;
  }

  get size(): number {
    return this.#places.size;
  }

  add(id: MessageId): void {
    this.hold(id, this.#timeoutMs || undefined);
  }

  /** Counts a message until it is due again in `dueMs`, if that is given. */
  hold(id: MessageId, dueMs: number | undefined): void {
    this.remove(id);
    const timer = dueMs === undefined ? undefined : this.#clock.setTimer(dueMs + GRACE_MS, () => this.expire([id]));
    this.#places.set(id.toString(), { id, timer });
  }

  /** Frees the places of messages that are due again. */
  expire(ids: readonly MessageId[]): void {
    for (const id of ids) this.remove(id);
    this.#clock.soon(this.#onTimeout);
  }

  /** Returns the id as it was added, with its topic and chunks, or undefined if the message does not count. */
  remove(id: MessageId): MessageId | undefined {
    const key = id.toString();
    const place = this.#places.get(key);
    place?.timer?.cancel();
    this.#places.delete(key);
    return place?.id;
  }

  /** Frees the place of the message that has counted for the longest time. */
  removeOldest(): void {
    const [oldest] = this.#places.values();
    if (oldest !== undefined) this.remove(oldest.id);
  }

  /** Removes the messages of a topic or partition. Default: all. */
  clear(topic?: string): void {
    for (const { id } of this.#places.values()) if (topic === undefined || id.topic === topic) this.remove(id);
  }
}
