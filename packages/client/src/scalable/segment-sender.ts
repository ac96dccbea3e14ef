import type { TimeLimit } from "@pulsewire/runtime";
import type { ClientContext } from "../context/client-context.ts";
import { type PulsarError, type PulsarErrorCode, TimeoutError, toPulsarError } from "../errors/errors.ts";
import { mayBeStored, notStored } from "../errors/not-stored.ts";
import { asLateSend } from "../errors/outage.ts";
import type { MessageId } from "../messages/message-id.ts";
import { isSegment } from "../messages/parse-topic.ts";
import type { ProducerMessage } from "../messages/producer-message.ts";
import type { ProducerStatsRecorder } from "../observability/producer-stats.ts";
import type { ResolvedProducerOptions } from "../producing/options/producer-options.ts";
import type { BatchTimer } from "../producing/partition/batch-timer.ts";
import type { ExclusiveAccess } from "../producing/partition/exclusive-access.ts";
import {
  PartitionProducer,
  type StoredEntries,
  type StoredEntriesQuery,
} from "../producing/partition/partition-producer.ts";
import { sendLimit } from "../producing/partition/send-limit.ts";
import { SendLine } from "../producing/send-line.ts";
import type { Segment } from "./layout.ts";
import { storedEntries } from "./stored-entries.ts";

/** The segment accepts no more messages. Those without a receipt may be stored. */
const SEALED: ReadonlySet<PulsarErrorCode> = new Set<PulsarErrorCode>(["TopicNotFound", "TopicTerminatedError"]);

/** A message that waits for the successors of its segment. */
interface HeldMessage {
  /** The number of the message among those of the segment. */
  readonly order: number;
  readonly message: ProducerMessage;
  readonly id: PromiseWithResolvers<MessageId>;
  /** The start of the message's time limit. */
  readonly sinceMs: number;
}

export interface SegmentSenderOptions {
  readonly context: ClientContext;
  readonly options: ResolvedProducerOptions;
  readonly stats: ProducerStatsRecorder;
  readonly timer: BatchTimer;
  readonly access: ExclusiveAccess;
  /** Called when the broker has reported that the segment accepts no more messages. */
  onSealed(error: PulsarError): void;
  /** Called when the segment is sealed and the outcome of every message is known. */
  onSettled(sender: SegmentSender): void;
  /** Sends a message to the segment that is now responsible for it. */
  sendAgain(message: ProducerMessage, waitedMs: number): Promise<MessageId>;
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
  /** The messages that wait until the producer is open. */
  readonly #line: SendLine;
  #next = 0;
  /** The number of messages that are neither settled nor held. */
  #unsettled = 0;
  readonly #held: HeldMessage[] = [];
  readonly #limit: TimeLimit;
  #state: "open" | "sealed" | "released" | "closed" = "open";

  constructor(segment: Segment, options: SegmentSenderOptions) {
    this.segment = segment;
    this.#options = options;
    // The line counts no messages, because one that this segment rejects can continue in a successor.
    const { topic, sendTimeoutMs } = options.options;
    this.#line = new SendLine(options.context, { topic, sendTimeoutMs }, "their segment");
    this.#limit = sendLimit(options.context.runtime.clock, options.options.sendTimeoutMs, () => this.#expire());
    this.#producer = this.#newProducer();
  }

  get producer(): PartitionProducer {
    return this.#producer;
  }

  get acceptsNoMore(): boolean {
    return this.#state !== "open";
  }

  /** Whether the outcome of every message that was sent to the segment is known. */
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

  /** Sends a message after all others. */
  send(message: ProducerMessage, waitedMs: number): Promise<MessageId> {
    const order = this.#next++;
    this.#unsettled++;
    if (this.#state === "sealed") {
      const id = this.#hold(order, message, waitedMs);
      this.#onSettled();
      return id;
    }
    const sinceMs = this.#limit.add(waitedMs);
    return this.#pass(message, waitedMs).then(
      (id) => {
        this.#onSettled();
        return id;
      },
      (error) => this.#onRejected(order, message, sinceMs, error),
    );
  }

  /** Sends the open batches. */
  flush(): void {
    const flush = (): Promise<void> => this.#producer.flush();
    void (this.isReady ? flush() : this.#line.whenLeft().then(flush));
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
    for (const { message, id, sinceMs } of this.#take()) {
      this.#options.sendAgain(message, this.#limit.nowMs() - sinceMs).then(id.resolve, id.reject);
    }
  }

  /** Rejects the held messages. */
  reject(error: PulsarError): void {
    for (const { id } of this.#take()) id.reject(notStored(error));
  }

  async close(error: PulsarError): Promise<void> {
    this.#state = "closed";
    this.reject(error);
    await this.#producer.close();
    // The producer of a sealed segment can still be checking which messages were stored.
    this.#producer.rejectPending(error);
  }

  /** Whether the producer is open and has received all messages that waited for it. */
  get isReady(): boolean {
    return this.#producer.opened && this.#line.isEmpty;
  }

  /** Passes a message to the producer, and connects it for its first message. */
  #pass(message: ProducerMessage, waitedMs: number): Promise<MessageId> {
    if (this.isReady) return this.#producer.send(message, waitedMs);
    return this.#line.enter(this.open(), waitedMs, (totalMs) => this.#producer.send(message, totalMs));
  }

  #newProducer(): PartitionProducer {
    const { context, options, stats, timer, access } = this.#options;
    const { topic, id: partition, bucketSplits } = this.segment;
    const { producerName } = options;
    const name = producerName === undefined ? undefined : `${producerName}-seg-${partition}`;
    const findStored = (query: StoredEntriesQuery): Promise<StoredEntries> => storedEntries(context, topic, query);
    const own = { topic, partition, name, stats, timer, access, bucketSplits, findStored };
    // Brokers distribute a segment by its buckets, so a batch can mix the keys of one. A regular topic has no buckets.
    const batchingType = options.batchingType ?? (isSegment(topic) ? "Default" : undefined);
    return new PartitionProducer(context, { ...options, batchingType }, { ...own, waitsForRoom: true });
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

  #onRejected(order: number, message: ProducerMessage, sinceMs: number, reason: unknown): Promise<MessageId> {
    const error = toPulsarError(reason);
    const isSealed = SEALED.has(error.code) || (this.#state === "sealed" && error.code === "AlreadyClosed");
    if (!isSealed || this.#state === "closed") {
      this.#onSettled();
      return this.#options.context.pace.reject(reason);
    }
    // The producer has already judged the wait for room, which does not count while the queue moves.
    const id = this.#hold(order, message, this.#options.options.blockIfQueueFull ? 0 : this.#limit.nowMs() - sinceMs);
    this.#onSealed(error);
    this.#onSettled();
    // Only this segment knows that the message has been written.
    return error.notStored ? id : id.catch((later: unknown) => Promise.reject(mayBeStored(later)));
  }

  #onSettled(): void {
    this.#unsettled--;
    if (this.#unsettled === 0 && this.#state === "sealed") this.#options.onSettled(this);
  }

  #hold(order: number, message: ProducerMessage, waitedMs: number): Promise<MessageId> {
    const id = Promise.withResolvers<MessageId>();
    this.#held.push({ order, message, id, sinceMs: this.#limit.add(waitedMs) });
    return id.promise;
  }

  /** Rejects each held message when its own time is over. */
  #expire(): void {
    const held = this.#held.sort((a, b) => a.sinceMs - b.sinceMs);
    const firstLeft = held.findIndex(({ sinceMs }) => !this.#limit.endsWaitOf(sinceMs));
    for (const { id } of held.splice(0, firstLeft < 0 ? held.length : firstLeft))
      id.reject(notStored(this.#lateError()));
  }

  #lateError(): PulsarError {
    const { topic, sendTimeoutMs } = this.#options.options;
    return asLateSend(
      new TimeoutError(`the successors of a sealed segment of ${topic} were not known within ${sendTimeoutMs} ms`),
    );
  }

  #take(): HeldMessage[] {
    this.#limit.cancel();
    return this.#held.splice(0).sort((a, b) => a.order - b.order);
  }
}
