import type { MemoryLimit, MemoryWaiter } from "../../../context/memory-limit.ts";
import type { ConsumerSink } from "../wire/partition-scope.ts";

/**
 * Decides when the next compressed payload of a partition may be uncompressed. A few kilobytes can expand to hundreds
 * of megabytes, so payloads stay compressed while the client's receiver queues are full. If the application is waiting
 * at an empty queue, the payload is uncompressed anyway.
 */
export class UncompressGate implements MemoryWaiter {
  readonly #memory: MemoryLimit;
  readonly #sink: Pick<ConsumerSink, "awaited">;
  #waiting: { readonly bytes: number; readonly entered: PromiseWithResolvers<void> } | undefined;

  /** `memory` counts the bytes in the receiver queues. */
  constructor(memory: MemoryLimit, sink: Pick<ConsumerSink, "awaited">) {
    this.#memory = memory;
    this.#sink = sink;
  }

  /** Whether a payload is waiting. */
  get waits(): boolean {
    return this.#waiting !== undefined;
  }

  /** Resolves when a payload of this size may be uncompressed. Returns `undefined` if that is possible immediately. */
  enter(bytes: number): Promise<void> | undefined {
    if (this.#isOpenFor(bytes)) return undefined;
    const entered = Promise.withResolvers<void>();
    this.#waiting = { bytes, entered };
    this.#memory.notify(this);
    return entered.promise;
  }

  /**
   * Checks again whether the payload may be uncompressed. Called when messages have left a queue or the application has
   * started to wait.
   */
  onMemoryFreed(): void {
    const waiting = this.#waiting;
    if (waiting === undefined) return;
    if (!this.#isOpenFor(waiting.bytes)) {
      this.#memory.notify(this);
      return;
    }
    this.clear();
    waiting.entered.resolve();
  }

  /** Drops the waiting payload. */
  clear(): void {
    this.#waiting = undefined;
    this.#memory.forget(this);
  }

  #isOpenFor(bytes: number): boolean {
    return this.#memory.hasRoomFor(bytes) || this.#sink.awaited();
  }
}
