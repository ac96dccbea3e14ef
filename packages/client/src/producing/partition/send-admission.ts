import { type Clock, Ring, type TimeLimit } from "@pulsewire/runtime";
import type { FailurePace } from "../../context/failure-pace.ts";
import type { MemoryLimit, MemoryWaiter } from "../../context/memory-limit.ts";
import type { UnsettledMessages } from "../../context/unsettled-messages.ts";
import { failure } from "../../errors/caller-errors.ts";
import { PulsarError } from "../../errors/errors.ts";
import { notStored } from "../../errors/not-stored.ts";
import { asLateSend } from "../../errors/outage.ts";
import type { MessageId } from "../../messages/message-id.ts";
import type { ProducerMessage } from "../../messages/producer-message.ts";
import type { Amount } from "../../observability/telemetry.ts";
import type { Batcher } from "./batcher.ts";
import { BurstWatch, type BurstWatchOptions } from "./burst-watch.ts";
import type { PayloadPool } from "./payload-pool.ts";

/** A send that waits for room or for its partition, or a flush that waits for earlier sends. */
type Waiting =
  | {
      kind: "send";
      message: ProducerMessage;
      payload: Uint8Array;
      id: PromiseWithResolvers<MessageId>;
      sinceMs: number;
    }
  | { kind: "flush"; admitted: PromiseWithResolvers<void> };

type Refusal = "ProducerQueueIsFull" | "MemoryBufferIsFull";

export interface SendAdmissionOptions {
  readonly topic: string;
  readonly clock: Clock;
  readonly memoryLimit: MemoryLimit;
  readonly pace: FailurePace;
  readonly maxPendingMessages: number;
  /** Whether a send without room waits or rejects. */
  readonly blockIfQueueFull: boolean;
  readonly queueFullGraceMs: number;
  readonly isExcused: BurstWatchOptions["isExcused"];
  readonly limit: TimeLimit;
  readonly payloads: PayloadPool;
  readonly counted: UnsettledMessages | undefined;
  /** The next stage. */
  readonly batcher: Batcher;
}

/**
 * Accepts messages while the limits for pending messages and memory allow it. Waiting messages are accepted in order.
 * Accepted messages stay here until the partition is open, because their sequence ids and sizes depend on the broker.
 */
export class SendAdmission implements MemoryWaiter {
  readonly #options: SendAdmissionOptions;
  readonly #waiting = new Ring<Waiting>();
  /** The accepted sends, and the flushes behind them. `undefined` once the partition is open. */
  #early: Ring<Waiting> | undefined = new Ring();
  /** Set if sends without room wait only during a burst. */
  readonly #burst: BurstWatch | undefined;
  /** Resolves the promises of `whenRoom`. */
  #roomAwaited: (() => void)[] = [];
  #pendingMessages = 0;
  #pendingBytes = 0;
  /**
   * When a stored entry last made room. With `blockIfQueueFull`, the time limits of waiting sends start again then, because
   * the application has asked to be slowed down.
   */
  #movedMs = Number.NEGATIVE_INFINITY;
  #storedEntries = 0;

  constructor(options: SendAdmissionOptions) {
    this.#options = options;
    const { clock, blockIfQueueFull, queueFullGraceMs: graceMs, isExcused } = options;
    if (blockIfQueueFull || graceMs === 0) return;
    this.#burst = new BurstWatch({ clock, graceMs, isExcused, onStalled: () => this.#refuseWaiting() });
  }

  /** The messages and bytes that have been accepted but not released. */
  get pending(): Amount {
    return { messages: this.#pendingMessages, bytes: this.#pendingBytes };
  }

  /** The start of the first waiting send's time limit, or `Infinity`. */
  get oldestMs(): number {
    for (const early of this.#early ?? []) if (early.kind === "send") return early.sinceMs;
    for (const waiting of this.#waiting) if (waiting.kind === "send") return Math.max(waiting.sinceMs, this.#movedMs);
    return Number.POSITIVE_INFINITY;
  }

  /**
   * Accepts a message and resolves with its id. If there is no room, the message waits if `blockIfQueueFull` is set or
   * during a burst, and otherwise rejects with code `ProducerQueueIsFull` or `MemoryBufferIsFull`.
   */
  admit(message: ProducerMessage, payload: Uint8Array, waitedMs: number): Promise<MessageId> {
    if (this.#waiting.length > 0) return this.#wait(message, payload, waitedMs);
    let refusal = this.#reserve(payload.length);
    if (refusal !== undefined) {
      this.#options.batcher.flush();
      // Try again after the open batches have been sent. A batch that fails immediately makes room.
      refusal = this.#reserve(payload.length);
    }
    if (refusal === undefined) {
      if (this.#early === undefined) return this.#options.batcher.add(message, payload, false, waitedMs);
      return this.#keep(this.#early, message, payload, waitedMs);
    }
    if (this.#options.blockIfQueueFull || this.#burst?.isStalled === false)
      return this.#wait(message, payload, waitedMs);
    const { topic, maxPendingMessages } = this.#options;
    return this.#options.pace.reject(notStored(refusalError(refusal, topic, maxPendingMessages)));
  }

  /** Passes the accepted messages on, because the partition has opened. */
  open(): void {
    const nowMs = this.#options.limit.nowMs();
    // A message that fails here makes room, and the next one must line up behind the others.
    for (let next = this.#early?.shift(); next !== undefined; next = this.#early?.shift()) this.#pass(next, nowMs);
    this.#early = undefined;
    this.#admitWaiting();
  }

  /** Releases the reservation of messages. */
  release(messages: number, bytes: number): void {
    this.#pendingMessages -= messages;
    this.#pendingBytes -= bytes;
    this.#burst?.onProgress();
    this.#options.memoryLimit.release(bytes);
    if (this.#waiting.length > 0) this.#admitWaiting();
    if (this.#roomAwaited.length > 0) this.#reportRoom();
  }

  onMemoryFreed(): void {
    this.#admitWaiting();
    this.#reportRoom();
  }

  /**
   * Resolves when a send may have room. Returns `undefined` if there is room now, or if `blockIfQueueFull` makes sends
   * wait.
   */
  whenRoom(): Promise<void> | undefined {
    const { blockIfQueueFull, memoryLimit } = this.#options;
    if (blockIfQueueFull || !this.#full) return undefined;
    memoryLimit.notify(this);
    return new Promise<void>((resolve) => this.#roomAwaited.push(resolve));
  }

  /** Resolves once all waiting sends have left. Returns `undefined` if no send is waiting. */
  whenAdmitted(): Promise<void> | undefined {
    const last = this.#waiting.length > 0 ? this.#waiting : this.#early;
    if (last === undefined || last.length === 0) return undefined;
    const admitted = Promise.withResolvers<void>();
    last.push({ kind: "flush", admitted });
    return admitted.promise;
  }

  /**
   * Removes the waiting sends. Returns a function that rejects them. Call it after all earlier sends have been
   * rejected.
   */
  withdraw(error: PulsarError): () => void {
    this.#options.memoryLimit.forget(this);
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    this.#burst?.stop();
    this.#rejectEarly(error, () => true);
    this.#reportRoom();
    // These sends waited only because the outage was not known yet.
    const ofSends = this.#burst !== undefined && error.code === "Timeout" ? asLateSend(this.#refusalError()) : error;
    return () => {
      for (const w of waiting) {
        if (w.kind === "send") refuse(w.id, ofSends);
        else w.admitted.resolve();
      }
    };
  }

  /** Rejects the waiting sends that are part of a transaction. */
  rejectTransactions(error: PulsarError): void {
    const all = [...this.#waiting];
    this.#waiting.clear();
    for (const waiting of all) {
      if (waiting.kind === "send" && waiting.message.transaction !== undefined) refuse(waiting.id, error);
      else this.#waiting.push(waiting);
    }
    this.#rejectEarly(error, (early) => early.kind === "send" && early.message.transaction !== undefined);
    this.#admitWaiting();
  }

  #rejectEarly(error: PulsarError, isAffected: (early: Waiting) => boolean): void {
    const all = [...(this.#early ?? [])];
    this.#early?.clear();
    for (const early of all) if (!isAffected(early)) this.#early?.push(early);
    for (const early of all.filter(isAffected)) {
      if (early.kind === "flush") early.admitted.resolve();
      else {
        refuse(early.id, error);
        this.release(1, early.payload.length);
      }
    }
  }

  get #full(): boolean {
    return this.#pendingMessages >= this.#options.maxPendingMessages || this.#options.memoryLimit.isFull;
  }

  #reportRoom(): void {
    for (const resolve of this.#roomAwaited.splice(0)) resolve();
  }

  #reserve(bytes: number): Refusal | undefined {
    if (this.#pendingMessages >= this.#options.maxPendingMessages) return "ProducerQueueIsFull";
    if (!this.#options.memoryLimit.tryReserve(bytes)) return "MemoryBufferIsFull";
    this.#pendingMessages++;
    this.#pendingBytes += bytes;
    return undefined;
  }

  #wait(message: ProducerMessage, payload: Uint8Array, waitedMs: number): Promise<MessageId> {
    if (this.#waiting.length === 0) this.#storedEntries = this.#options.memoryLimit.storedEntries;
    const id = this.#keep(this.#waiting, message, payload, waitedMs);
    this.#burst?.onWait();
    this.#options.memoryLimit.notify(this);
    return id;
  }

  #keep(line: Ring<Waiting>, message: ProducerMessage, given: Uint8Array, waitedMs: number): Promise<MessageId> {
    const { payloads, limit, counted } = this.#options;
    const id = Promise.withResolvers<MessageId>();
    line.push({ kind: "send", message, payload: payloads.keep(message, given), id, sinceMs: limit.add(waitedMs) });
    return counted?.track(id.promise) ?? id.promise;
  }

  /** Moves an accepted send, or a flush, to its next place. */
  #accept(next: Waiting, nowMs: number): void {
    if (this.#early === undefined) this.#pass(next, nowMs);
    else this.#early.push(next);
  }

  #pass(next: Waiting, nowMs: number): void {
    const { batcher } = this.#options;
    if (next.kind === "flush") next.admitted.resolve();
    else batcher.add(next.message, next.payload, true, nowMs - next.sinceMs).then(next.id.resolve, next.id.reject);
  }

  #refuseWaiting(): void {
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      if (next.kind === "flush") this.#accept(next, this.#options.limit.nowMs());
      else refuse(next.id, this.#refusalError());
    }
  }

  #refusalError(): PulsarError {
    const { topic, maxPendingMessages } = this.#options;
    const refusal = this.#pendingMessages >= maxPendingMessages ? "ProducerQueueIsFull" : "MemoryBufferIsFull";
    return refusalError(refusal, topic, maxPendingMessages);
  }

  #admitWaiting(): void {
    const { limit, memoryLimit, blockIfQueueFull } = this.#options;
    const nowMs = limit.nowMs();
    if (blockIfQueueFull && memoryLimit.storedEntries !== this.#storedEntries) this.#movedMs = nowMs;
    this.#storedEntries = memoryLimit.storedEntries;
    for (;;) {
      const next = this.#waiting.at(0);
      if (next === undefined) {
        this.#burst?.stop();
        return;
      }
      if (next.kind === "send" && this.#reserve(next.payload.length) !== undefined) {
        this.#options.memoryLimit.notify(this);
        // Send the open batches now. Only their receipts make room, so waiting for more messages is pointless.
        this.#options.batcher.flush();
        return;
      }
      this.#waiting.shift();
      if (next.kind === "send") next.sinceMs = Math.max(next.sinceMs, this.#movedMs);
      this.#accept(next, nowMs);
    }
  }
}

function refuse(id: PromiseWithResolvers<MessageId>, error: PulsarError): void {
  id.resolve(failure(notStored(error)));
}

/** Returns the error for a message that exceeds a limit. */
export function refusalError(refusal: Refusal, topic: string, maxPendingMessages: number): PulsarError {
  const detail =
    refusal === "ProducerQueueIsFull"
      ? `${maxPendingMessages} messages to ${topic} are not stored yet; await sends, or set blockIfQueueFull`
      : `messages that are not stored yet use all of the client's memoryLimitBytes; await sends, or set blockIfQueueFull`;
  return new PulsarError(refusal, detail, { retryable: true });
}
