import type { Timer } from "@pulsewire/runtime";
import type { Disconnection } from "../connection/disconnection.ts";
import type { ClientContext } from "../context/client-context.ts";
import { retrying } from "../context/retry.ts";
import type { PulsarError } from "../errors/errors.ts";
import type { MessageId } from "../messages/message-id.ts";
import { keepData, type ProducerMessage } from "../messages/producer-message.ts";
import type { ProducerStatsRecorder } from "../observability/producer-stats.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import { createRouter, type Router } from "./message-router.ts";
import type { ResolvedProducerOptions } from "./options/producer-options.ts";
import { BatchTimer } from "./partition/batch-timer.ts";
import { PartitionProducer } from "./partition/partition-producer.ts";
import type { MessageTarget, ProducerPartitions } from "./producer-partitions.ts";
import { beforeClosing, SendLine } from "./send-line.ts";

/** A partition that is being opened. */
interface Opening {
  readonly opened: Promise<void>;
  /** The messages that wait until the partition is open. */
  readonly line: SendLine;
}

/** What all partitions of a producer share. */
interface Shared {
  readonly stats: ProducerStatsRecorder;
  readonly timer: BatchTimer;
  ended: PulsarError | undefined;
}

/** The partitions of a regular topic. A topic without partitions counts as one. */
export class TopicPartitions implements ProducerPartitions {
  readonly #context: ClientContext;
  readonly #options: ResolvedProducerOptions;
  readonly #shared: Shared;
  readonly #partitions: PartitionProducer[];
  readonly #router: Router;
  /** Partitions that are being opened for their first message or still have waiting messages, by number. */
  readonly #opening = new Map<number, Opening>();
  #ticker: Timer | undefined;
  #checking = false;
  #closed = false;

  private constructor(
    context: ClientContext,
    options: ResolvedProducerOptions,
    shared: Shared,
    partitions: PartitionProducer[],
  ) {
    this.#context = context;
    this.#options = options;
    this.#shared = shared;
    this.#partitions = partitions;
    this.#router = createRouter(options, context.runtime.random, (index) => partitions[index]?.hasOpenBatch ?? false);
  }

  /** Opens all partitions. If any of them fails, closes all of them and rejects with a `PulsarError`. */
  static async open(
    context: ClientContext,
    asked: ResolvedProducerOptions,
    stats: ProducerStatsRecorder,
  ): Promise<TopicPartitions> {
    const count = await retrying(context, () => context.lookup.partitionCount(asked.topic.toString(), true));
    const options = shareOf(asked, count);
    const indexes = count === 0 ? [-1] : Array.from({ length: count }, (_, index) => index);
    const timer = new BatchTimer(context.runtime.clock, options.batchingMaxPublishDelayMs);
    const shared: Shared = { stats, timer, ended: undefined };
    const partitions = indexes.map((index) => partitionProducer(context, options, index, shared));
    const atOnce = startsLazily(options) ? partitions.slice(0, 1) : partitions;
    const results = await Promise.allSettled(atOnce.map((p) => p.open()));
    const failed = results.find((r) => r.status === "rejected");
    if (failed === undefined) return new TopicPartitions(context, options, shared, partitions);
    await Promise.all(partitions.map((p) => p.close()));
    throw failed.reason;
  }

  get name(): string {
    return this.#partitions[0]?.name ?? "";
  }

  get ended(): PulsarError | undefined {
    return this.#shared.ended;
  }

  get count(): number {
    return this.#partitions.length;
  }

  get maxPendingMessages(): number {
    return this.#options.maxPendingMessages;
  }

  get lastSequenceId(): number {
    return Math.max(...this.#partitions.map((p) => p.lastSequenceId));
  }

  get pendingMessages(): number {
    return this.#partitions.reduce((sum, p) => sum + p.pendingMessages, 0);
  }

  disconnected(): Pick<Disconnection, "topic" | "error">[] {
    const down = this.#partitions.filter((p) => p.opened && !p.connected);
    return down.map(({ topic, connectionError: error }) => ({ topic, error }));
  }

  whenRoom(): Promise<void> | undefined {
    for (const partition of this.#partitions) {
      const room = partition.whenRoom();
      if (room !== undefined) return room;
    }
    return undefined;
  }

  watchRejections(): () => PulsarError | undefined {
    const before = this.#partitions.map((p) => p.lastRejection);
    return () => this.#partitions.find((p, index) => p.lastRejection !== before[index])?.lastRejection;
  }

  registerSchema(info: SchemaInfo): Promise<Uint8Array> {
    return (this.#partitions[0] as PartitionProducer).registerSchema(info);
  }

  route(message: ProducerMessage): MessageTarget {
    const partitions = this.#partitions;
    // Use the first partition for an invalid message. It is rejected later, where every message is checked.
    const one = partitions.length === 1 || message === undefined || message === null;
    const index = one ? 0 : this.#router(message, partitions.length);
    const partition = partitions[index] as PartitionProducer;
    // Return the partition itself, because this runs for every message.
    if (partition.opened && (this.#opening.size === 0 || !this.#opening.has(index))) return partition;
    return { topic: partition.topic, send: (first, waitedMs) => this.#sendLazily(index, first, waitedMs) };
  }

  follow(onChange: (count: number) => void): void {
    const everyMs = this.#options.autoUpdatePartitionsIntervalMs;
    if (everyMs === 0 || this.#partitions[0]?.topic === this.#options.topic.toString()) return;
    this.#ticker = this.#context.runtime.clock.setTicker(everyMs, () => void this.#check(onChange));
  }

  async flush(): Promise<void> {
    await this.#whenOpened();
    const results = await Promise.allSettled(this.#partitions.map((p) => p.flush()));
    for (const result of results) if (result.status === "rejected") throw result.reason;
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#ticker?.cancel();
    if (this.#opening.size > 0) await beforeClosing(this.#context.runtime.clock, this.#whenOpened());
    await Promise.all(this.#partitions.map((p) => p.close()));
  }

  #whenOpened(): Promise<unknown> {
    return Promise.allSettled([...this.#opening.values()].map(({ line }) => line.whenLeft()));
  }

  /** Opens a partition for its first message. Messages that arrive in the meantime stay in order. */
  #sendLazily(index: number, message: ProducerMessage, waitedMs: number): Promise<MessageId> {
    const partition = this.#partitions[index] as PartitionProducer;
    // Another message can have opened the partition while this one joined its transaction.
    if (partition.opened && !this.#opening.has(index)) return partition.send(message, waitedMs);
    const opening = this.#opening.get(index) ?? this.#startOpening(index, partition);
    keepData(message);
    return opening.line.enter(opening.opened, waitedMs, (totalMs) => {
      // Send later messages straight to the partition only if none waits, because they would overtake it.
      if (opening.line.isEmpty) this.#opening.delete(index);
      return partition.send(message, totalMs);
    });
  }

  #startOpening(index: number, partition: PartitionProducer): Opening {
    const opening: Opening = {
      opened: partition.open(),
      line: new SendLine(this.#context, this.#options, "their partition"),
    };
    this.#opening.set(index, opening);
    opening.opened.catch(() => {
      this.#opening.delete(index);
      // Replace the partition producer, which has ended, so that the next message can try again.
      if (!this.#closed) this.#partitions[index] = this.#partition(index);
    });
    return opening;
  }

  #partition(index: number): PartitionProducer {
    return partitionProducer(this.#context, this.#options, index, this.#shared, this.name);
  }

  /** Adds new partitions. */
  async #check(onChange: (count: number) => void): Promise<void> {
    if (this.#checking) return;
    this.#checking = true;
    const topic = this.#options.topic.toString();
    try {
      const before = this.#partitions.length;
      const count = await this.#context.lookup.partitionCount(topic, false);
      for (let index = this.#partitions.length; index < count; index++) {
        if (this.#closed) return;
        const partition = this.#partition(index);
        if (!startsLazily(this.#options)) await partition.open();
        if (this.#closed) await partition.close();
        else this.#partitions.push(partition);
      }
      if (this.#partitions.length > before) onChange(this.#partitions.length);
    } catch (error) {
      this.#context.logger.warn(`${topic}: cannot check for new partitions: ${String(error)}`);
    } finally {
      this.#checking = false;
    }
  }
}

function startsLazily(options: ResolvedProducerOptions): boolean {
  // Only Shared producers can start lazily. The other access modes need every partition from the start.
  return options.lazyStartPartitionedProducers && options.accessMode === "Shared";
}

/** Returns the options of one partition, with its share of the pending messages. */
function shareOf(options: ResolvedProducerOptions, partitions: number): ResolvedProducerOptions {
  const share = Math.max(1, Math.floor(options.maxPendingMessagesAcrossPartitions / Math.max(1, partitions)));
  return { ...options, maxPendingMessages: Math.min(options.maxPendingMessages, share) };
}

function partitionProducer(
  context: ClientContext,
  options: ResolvedProducerOptions,
  index: number,
  shared: Shared,
  name?: string,
): PartitionProducer {
  const topic = index < 0 ? options.topic.toString() : options.topic.partition(index);
  const partition = index < 0 ? options.topic.partitionIndex : index;
  const onEnded = (error: PulsarError): void => {
    shared.ended ??= error;
  };
  const { stats, timer } = shared;
  const own = { topic, partition, name: options.producerName ?? name, stats, timer, onEnded };
  return new PartitionProducer(context, options, own);
}
