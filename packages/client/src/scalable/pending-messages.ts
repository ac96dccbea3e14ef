import type { MemoryLimit } from "../context/memory-limit.ts";
import { refusalError } from "../producing/partition/send-admission.ts";

export interface PendingMessagesOptions {
  readonly topic: string;
  readonly memoryLimit: MemoryLimit;
  /** Whether messages beyond the limits wait instead of being rejected. */
  readonly blockIfQueueFull: boolean;
  /** Returns the maximum number of pending messages. */
  max(): number;
}

/**
 * Counts the messages that a producer of a scalable topic has accepted and that are not stored yet, including those that
 * wait for a new layout.
 */
export class PendingMessages {
  readonly #options: PendingMessagesOptions;
  #count = 0;
  #roomAwaited: (() => void)[] = [];

  constructor(options: PendingMessagesOptions) {
    this.#options = options;
  }

  get count(): number {
    return this.#count;
  }

  /** Counts a message. Throws a `PulsarError` if there is no room for it. */
  enter(): void {
    const { topic, memoryLimit, blockIfQueueFull, max } = this.#options;
    if (!blockIfQueueFull) {
      if (this.#count >= max()) throw refusalError("ProducerQueueIsFull", topic, max());
      if (memoryLimit.isFull) throw refusalError("MemoryBufferIsFull", topic, max());
    }
    this.#count++;
  }

  /** Called when a message has been stored or rejected. */
  leave(): void {
    this.#count--;
    for (const resolve of this.#roomAwaited.splice(0)) resolve();
  }

  /** Resolves when a send may have room. Returns `undefined` if it has room now, or if sends wait for room. */
  whenRoom(): Promise<void> | undefined {
    const { memoryLimit, blockIfQueueFull, max } = this.#options;
    if (blockIfQueueFull || (this.#count < max() && !memoryLimit.isFull)) return undefined;
    return new Promise<void>((resolve) => {
      this.#roomAwaited.push(resolve);
      memoryLimit.notify({ onMemoryFreed: resolve });
    });
  }
}
