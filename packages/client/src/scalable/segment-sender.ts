import { type Deferred, deferred, type Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../context/client-context.ts";
import { type PulsarError, type PulsarErrorCode, TimeoutError, toPulsarError } from "../errors/errors.ts";
import type { MessageId } from "../messages/message-id.ts";
import type { ProducerMessage } from "../messages/producer-message.ts";
import type { ProducerStatsRecorder } from "../observability/producer-stats.ts";
import type { ResolvedProducerOptions } from "../producing/options/producer-options.ts";
import type { BatchTimer } from "../producing/partition/batch-timer.ts";
import {
  PartitionProducer,
  type StoredEntries,
  type StoredEntriesQuery,
} from "../producing/partition/partition-producer.ts";
import type { Segment } from "./layout.ts";
import { storedEntries } from "./stored-entries.ts";

/** The segment accepts no more messages. Those without a receipt may be stored. */
const SEALED: ReadonlySet<PulsarErrorCode> = new Set<PulsarErrorCode>(["TopicNotFound", "TopicTerminatedError"]);

/** A message that waits for the successors of its segment. */
interface HeldMessage {
  /** The number of the message among those of the segment. */
  readonly order: number;
  readonly message: ProducerMessage;
  readonly id: Deferred<MessageId>;
  /** The monotonic time at which the message is rejected. */
  readonly expiresMs: number;
}

export interface SegmentSenderOptions {
  readonly context: ClientContext;
  readonly options: ResolvedProducerOptions;
  readonly stats: ProducerStatsRecorder;
  readonly timer: BatchTimer;
  /** Called when the broker has reported that the segment accepts no more messages. */
  onSealed(error: PulsarError): void;
  /** Called when the segment is sealed and the outcome of every message is known. */
  onSettled(sender: SegmentSender): void;
  /** Sends a message to the segment that is now responsible for it. */
  sendAgain(message: ProducerMessage): Promise<MessageId>;
}

/**
 * Sends the messages of one segment. Once the segment is sealed, holds the messages that were not stored, and all later
 * ones, until `release` sends them to its successors in their original order.
 */
export class SegmentSender {
  readonly segment: Segment;
  /** The broker's error if the segment does not exist. */
  missing: PulsarError | undefined;
  readonly #options: SegmentSenderOptions;
  #producer: PartitionProducer;
  #opening: Promise<void> | undefined;
  /** The number of messages that wait until the producer is open. */
  #waiting = 0;
  #next = 0;
  /** The number of messages that have a place and are neither settled nor held. */
  #unsettled = 0;
  /** The messages that were held first expire first. */
  readonly #held: HeldMessage[] = [];
  #timer: Timer | undefined;
  #state: "open" | "sealed" | "released" | "closed" = "open";

  constructor(segment: Segment, options: SegmentSenderOptions) {
    this.segment = segment;
    this.#options = options;
    this.#producer = this.#newProducer();
  }

  get producer(): PartitionProducer {
    return this.#producer;
  }

  get acceptsNoMore(): boolean {
    return this.#state !== "open";
  }

  /** Whether the outcome of every message that was sent to the segment is known. Also false while a place is reserved. */
  get settled(): boolean {
    return this.#unsettled === 0;
  }

  /** Connects to the segment. Rejects with a `PulsarError`. */
  open(): Promise<void> {
    if (this.#opening === undefined) {
      this.#opening = this.#producer.open();
      this.#opening.catch((error) => this.#onOpenFailed(toPulsarError(error)));
    }
    return this.#opening;
  }

  /**
   * Returns the next place in the order of the messages. Either `send` or `cancel` must follow. Until then, no later
   * message can continue in the successors of the segment.
   */
  reserve(): number {
    this.#unsettled++;
    return this.#next++;
  }

  /** Gives up a reserved place. */
  cancel(): void {
    this.#onSettled();
  }

  /** Sends a message, at its reserved place or after all others. */
  send(message: ProducerMessage, reserved?: number): Promise<MessageId> {
    if (this.#state === "released") return this.#options.sendAgain(message);
    const order = reserved ?? this.reserve();
    if (this.#state === "sealed") {
      const id = this.#hold(order, message);
      this.#onSettled();
      return id;
    }
    return this.#pass(message).then(
      (id) => {
        this.#onSettled();
        return id;
      },
      (error) => this.#onRejected(order, message, error),
    );
  }

  /** Sends the open batches. */
  flush(): void {
    const flush = (): Promise<void> => this.#producer.flush();
    (this.#isReady ? flush() : (this.#opening?.then(flush) ?? Promise.resolve())).catch(ignoreFailure);
  }

  /** Called when the layout shows that the segment is sealed. */
  seal(): void {
    if (this.#state !== "open") return;
    this.#state = "sealed";
    // While connected, the producer waits for the broker's last receipts. It then rejects all other messages.
    void this.#producer.terminated();
  }

  /** Sends the held messages again. */
  release(): void {
    this.#state = "released";
    for (const { message, id } of this.#take()) this.#options.sendAgain(message).then(id.resolve, id.reject);
  }

  /** Rejects the held messages. */
  reject(error: PulsarError): void {
    for (const { id } of this.#take()) id.reject(error);
  }

  async close(error: PulsarError): Promise<void> {
    this.#state = "closed";
    this.reject(error);
    await this.#producer.close();
    // The producer of a sealed segment can still be checking which messages were stored.
    this.#producer.rejectPending(error);
  }

  /** Whether the producer is open and has received all messages that waited for it. */
  get #isReady(): boolean {
    return this.#producer.opened && this.#waiting === 0;
  }

  /** Passes a message to the producer, and connects it for its first message. */
  #pass(message: ProducerMessage): Promise<MessageId> {
    if (this.#isReady) return this.#producer.send(message);
    this.#waiting++;
    const passed = (): void => void this.#waiting--;
    return this.open().then(
      () => {
        passed();
        return this.#producer.send(message);
      },
      (error) => {
        passed();
        throw error;
      },
    );
  }

  #newProducer(): PartitionProducer {
    const { context, options, stats, timer } = this.#options;
    const { topic, id: partition, bucketSplits } = this.segment;
    const { producerName } = options;
    const name = producerName === undefined ? undefined : `${producerName}-seg-${partition}`;
    // Let the messages wait for room, because they have already been accepted.
    const findStored = (query: StoredEntriesQuery): Promise<StoredEntries> => storedEntries(context, topic, query);
    const own = { topic, partition, name, stats, timer, bucketSplits, findStored };
    return new PartitionProducer(context, { ...options, blockIfQueueFull: true }, own);
  }

  #onOpenFailed(error: PulsarError): void {
    if (SEALED.has(error.code)) this.#onSealed(error);
    if (this.#state !== "open") return;
    // Replace the producer, which has ended, so that the next message can try again.
    this.#producer = this.#newProducer();
    this.#opening = undefined;
  }

  #onSealed(error: PulsarError): void {
    if (this.#state !== "open") return;
    this.#state = "sealed";
    if (error.code === "TopicNotFound") this.missing = error;
    this.#options.onSealed(error);
  }

  #onRejected(order: number, message: ProducerMessage, reason: unknown): Promise<MessageId> {
    const error = toPulsarError(reason);
    const isSealed = SEALED.has(error.code) || (this.#state === "sealed" && error.code === "AlreadyClosed");
    if (!isSealed || this.#state === "closed") {
      this.#onSettled();
      return this.#options.context.pace.reject(reason);
    }
    const id = this.#hold(order, message);
    this.#onSealed(error);
    this.#onSettled();
    return id;
  }

  #onSettled(): void {
    this.#unsettled--;
    if (this.#unsettled === 0 && this.#state === "sealed") this.#options.onSettled(this);
  }

  #hold(order: number, message: ProducerMessage): Promise<MessageId> {
    const id = deferred<MessageId>();
    const { context, options } = this.#options;
    const expiresMs = context.runtime.clock.monotonicMs() + options.sendTimeoutMs;
    this.#held.push({ order, message, id, expiresMs });
    if (options.sendTimeoutMs > 0 && this.#timer === undefined) this.#expireLater();
    return id.promise;
  }

  /** Rejects each held message when its own time is over. */
  #expireLater(): void {
    const { clock } = this.#options.context.runtime;
    const [next] = this.#held;
    if (next === undefined) return;
    const expire = (): void => {
      this.#timer = undefined;
      const nowMs = clock.monotonicMs();
      const expired = this.#held.filter(({ expiresMs }) => expiresMs <= nowMs);
      for (const { id } of this.#held.splice(0, expired.length)) id.reject(this.#lateError());
      this.#expireLater();
    };
    this.#timer = clock.setTimer(Math.max(0, next.expiresMs - clock.monotonicMs()), expire, { keepAlive: true });
  }

  #lateError(): PulsarError {
    const { topic, sendTimeoutMs } = this.#options.options;
    return new TimeoutError(`the successors of a sealed segment of ${topic} were not known within ${sendTimeoutMs} ms`);
  }

  #take(): HeldMessage[] {
    this.#timer?.cancel();
    this.#timer = undefined;
    return this.#held.splice(0).sort((a, b) => a.order - b.order);
  }
}

function ignoreFailure(): void {
  // Ignore the failure here. Each send's own promise reports it.
}
