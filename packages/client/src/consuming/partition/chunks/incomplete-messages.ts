import { BoundedMap } from "@pulsewire/runtime";
import type { MemoryLimit } from "../../../context/memory-limit.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";

/** A chunked message with missing chunks. */
export interface IncompleteMessage {
  readonly uuid: string;
  readonly places: ChunkPlace[];
  readonly parts: Uint8Array[];
  bytes: number;
}

/** Details of a message that was dropped while incomplete. */
interface Dropped {
  /** The number of failed attempts to complete the message. */
  readonly attempts: number;
  /** Whether the message's first chunk has arrived since the last request for redelivery. */
  readonly begun: boolean;
  /** The position of the first chunk. */
  readonly first: ChunkPlace | undefined;
}

/** Maximum number of dropped messages to remember. */
const REMEMBERED_MAX = 1000;

/**
 * The incomplete messages of one partition, oldest first. Also decides which message to drop first: the one with the
 * most failed attempts to complete it, and otherwise the newest. Each redelivery from the start of the subscription
 * then completes some messages, even if others can never be completed. Two examples:
 *
 * - 13 messages are sent at once, but only 10 can be incomplete. The first 10 are completed immediately, and the other
 *   3 after a redelivery.
 * - 10 producers stopped in the middle of a message. After one redelivery, their messages are dropped first, which
 *   makes room for complete ones.
 */
export class IncompleteMessages {
  readonly #memory: MemoryLimit;
  readonly #messages = new Map<string, IncompleteMessage>();
  readonly #dropped = new BoundedMap<Dropped>(REMEMBERED_MAX);

  constructor(memory: MemoryLimit) {
    this.#memory = memory;
  }

  get size(): number {
    return this.#messages.size;
  }

  get(uuid: string): IncompleteMessage | undefined {
    return this.#messages.get(uuid);
  }

  wasDropped(uuid: string): boolean {
    return this.#dropped.has(uuid);
  }

  /** Returns the position of the first chunk of an incomplete or dropped message, if it is known. */
  firstOf(uuid: string): ChunkPlace | undefined {
    return this.#messages.get(uuid)?.places[0] ?? this.#dropped.get(uuid)?.first;
  }

  begin(uuid: string): IncompleteMessage {
    const message: IncompleteMessage = { uuid, places: [], parts: [], bytes: 0 };
    this.#messages.set(uuid, message);
    return message;
  }

  append(message: IncompleteMessage, place: ChunkPlace, part: Uint8Array): void {
    message.places.push(place);
    message.parts.push(part);
    message.bytes += part.length;
    this.#memory.add(part.length);
  }

  /** Removes a message that is complete or no longer needed. */
  remove(message: IncompleteMessage): void {
    this.#release(message);
    this.#dropped.delete(message.uuid);
  }

  /**
   * Drops a message that a redelivery can complete. `futile` counts this as a failed attempt to complete the message.
   */
  drop(message: IncompleteMessage, futile: boolean): void {
    this.#release(message);
    this.#remember(message.uuid, {
      attempts: this.attempts(message) + (futile ? 1 : 0),
      begun: true,
      first: message.places[0],
    });
  }

  /** Drops all messages, because the broker redelivers them. */
  clear(): void {
    for (const message of [...this.#messages.values()]) this.drop(message, true);
  }

  /**
   * Returns whether a redelivery is needed to complete a message. Returns true only once each time the message's first
   * chunk has arrived.
   */
  claimRedelivery(uuid: string): boolean {
    const dropped = this.#dropped.get(uuid);
    if (dropped?.begun !== true) return false;
    this.#remember(uuid, { ...dropped, begun: false });
    return true;
  }

  get oldest(): IncompleteMessage | undefined {
    const [oldest] = this.#messages.values();
    return oldest;
  }

  /** The message that should be dropped first. */
  get leastPromising(): IncompleteMessage | undefined {
    let found: IncompleteMessage | undefined;
    for (const message of this.#messages.values()) {
      if (found === undefined || this.attempts(message) >= this.attempts(found)) found = message;
    }
    return found;
  }

  /** Returns the number of failed attempts to complete a message. */
  attempts({ uuid }: IncompleteMessage): number {
    return this.#dropped.get(uuid)?.attempts ?? 0;
  }

  #release(message: IncompleteMessage): void {
    this.#messages.delete(message.uuid);
    this.#memory.release(message.bytes);
  }

  #remember(uuid: string, dropped: Dropped): void {
    this.#dropped.delete(uuid);
    this.#dropped.set(uuid, dropped);
  }
}
