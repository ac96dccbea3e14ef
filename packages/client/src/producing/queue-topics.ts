import { TopicName } from "@pulsewire/protocol";
import { DELAYED_SUFFIX, LONG_DELAY_MS } from "@pulsewire/protocol/queues";
import type { Disconnection } from "../connection/disconnection.ts";
import type { ClientContext } from "../context/client-context.ts";
import { STALLED_MS, within } from "../context/deadline.ts";
import { AlreadyClosedError, type PulsarError, toPulsarError } from "../errors/errors.ts";
import { jobIdAt } from "../messages/job-id.ts";
import type { MessageId } from "../messages/message-id.ts";
import { keepData, type ProducerMessage } from "../messages/producer-message.ts";
import type { ProducerStatsRecorder } from "../observability/producer-stats.ts";
import type { OnId, ResolvedProducerOptions } from "./options/producer-options.ts";
import { leavesIdsToClient } from "./options/setup-rules.ts";
import type { OwnSchema } from "./partition/message-schemas.ts";
import type { PartitionSends, ProducerPartitions } from "./producer-partitions.ts";
import { SendLine } from "./send-line.ts";
import { TopicPartitions } from "./topic-partitions.ts";

/** Time in ms after which a sender tries again to use a topic that was refused. */
const AGAIN_MS = 60_000;

/**
 * The two topics to which the producer of a queue sends. A job that stays unacknowledged for long makes Pulsar forget the
 * acknowledgements of later ones, so a job with a long delay goes to a topic of its own, which opens for the first such job.
 */
export class QueueTopics implements ProducerPartitions {
  readonly #context: ClientContext;
  readonly #options: ResolvedProducerOptions;
  readonly #stats: ProducerStatsRecorder;
  readonly #own: TopicPartitions;
  /** The jobs that wait for the topic of long delays to open. */
  readonly #line: SendLine;
  #delayed: TopicPartitions | undefined;
  #opening: Promise<void> | undefined;
  #refusedMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;

  private constructor(
    context: ClientContext,
    options: ResolvedProducerOptions,
    stats: ProducerStatsRecorder,
    own: TopicPartitions,
  ) {
    const topic = TopicName.parse(options.topic.toString() + DELAYED_SUFFIX);
    this.#context = context;
    this.#options = { ...options, topic, initialSubscriptionName: undefined };
    this.#stats = stats;
    this.#own = own;
    this.#line = new SendLine(context, this.#options, "their producer");
  }

  /** Opens the queue's own topic. Rejects with a `PulsarError`. */
  static async open(
    context: ClientContext,
    asked: ResolvedProducerOptions,
    stats: ProducerStatsRecorder,
    counted?: number,
  ): Promise<ProducerPartitions> {
    const options = { ...asked, onId: addJobId };
    return new QueueTopics(context, options, stats, await TopicPartitions.open(context, options, stats, counted));
  }

  get name(): string {
    return this.#own.name;
  }

  get count(): number {
    return this.#own.count;
  }

  get maxPendingMessages(): number {
    return this.#own.maxPendingMessages;
  }

  get lastSequenceId(): number {
    return this.#own.lastSequenceId;
  }

  get pendingMessages(): number {
    return this.#own.pendingMessages + (this.#delayed?.pendingMessages ?? 0) + this.#line.length;
  }

  get ended(): PulsarError | undefined {
    return this.#own.ended;
  }

  get sends(): readonly PartitionSends[] {
    return [...this.#own.sends, ...(this.#delayed?.sends ?? [])];
  }

  get isResting(): boolean {
    return this.#own.isResting;
  }

  disconnected(): Pick<Disconnection, "topic" | "error">[] {
    const delayed = this.#delayed?.ended === undefined ? (this.#delayed?.disconnected() ?? []) : [];
    return [...this.#own.disconnected(), ...delayed.filter(({ error }) => !isRefusal(error))];
  }

  send(given: ProducerMessage, waitedMs: number): Promise<MessageId> {
    const { jobWindowMs } = this.#options;
    const message = jobWindowMs && given && !hasDelay(given) ? { ...given, deliverAfterMs: jobWindowMs } : given;
    if (!this.#hasLongDelay(message) || this.ended !== undefined) return this.#own.send(message, waitedMs);
    keepData(message);
    return this.#line.enter(this.#whenOpen(), waitedMs, (totalMs) => this.#sendDelayed(message, totalMs));
  }

  whenCurrent(): Promise<void> | undefined {
    return this.#own.whenCurrent();
  }

  whenRoom(): Promise<void> | undefined {
    return this.#own.whenRoom() ?? (this.#line.isEmpty ? this.#delayed?.whenRoom() : this.#line.whenLeft());
  }

  watchRejections(): () => PulsarError | undefined {
    return this.#own.watchRejections();
  }

  registerSchema(schema: OwnSchema): Promise<void> {
    return this.#own.registerSchema(schema);
  }

  follow(onChange: (count: number) => void): void {
    this.#own.follow(onChange);
  }

  async flush(): Promise<void> {
    if (!this.#line.isEmpty) await this.#line.whenLeft();
    await Promise.all([this.#own.flush(), this.#delayed?.flush()]);
  }

  async close(): Promise<void> {
    if (!this.#line.isEmpty) await within(this.#context.runtime.clock, STALLED_MS, this.#line.whenLeft());
    this.#isClosed = true;
    this.#line.rejectAll(new AlreadyClosedError(`the producer of ${this.#options.topic} is closed`));
    await Promise.all([this.#own.close(), this.#delayed?.close()]);
  }

  /** A job with a `sequenceId` stays, because each topic deduplicates alone. An invalid message fails in the queue's topic. */
  #hasLongDelay(message: ProducerMessage | undefined): boolean {
    if (!message || !hasDelay(message) || needsOneTopic(this.#options)) return false;
    const { deliverAt, deliverAfterMs = 0, sequenceId } = message;
    const delayMs = deliverAt === undefined ? deliverAfterMs : deliverAt - this.#context.runtime.clock.now();
    return delayMs >= LONG_DELAY_MS && sequenceId === undefined;
  }

  /** Returns what a job with a long delay has to wait for, if anything. */
  #whenOpen(): Promise<void> | undefined {
    const ended = this.#delayed?.ended;
    if (ended !== undefined) {
      void this.#delayed?.close();
      this.#delayed = undefined;
    }
    if (this.#delayed !== undefined) return this.#delayed.whenCurrent();
    if (this.#context.runtime.clock.monotonicMs() - this.#refusedMs < AGAIN_MS) return undefined;
    this.#opening ??= this.#open().finally(() => {
      this.#opening = undefined;
    });
    return this.#opening;
  }

  async #open(): Promise<void> {
    try {
      // The `setup` keeps the broker from creating a topic that no worker would read.
      const options = { ...this.#options, setup: this.#options.setup ?? {} };
      const delayed = await TopicPartitions.open(this.#context, options, this.#stats);
      if (this.#isClosed) await delayed.close();
      else this.#delayed = delayed;
    } catch (thrown) {
      const error = toPulsarError(thrown);
      if (!isRefusal(error)) throw error;
      this.#onRefused(error);
    }
  }

  #sendDelayed(message: ProducerMessage, waitedMs: number): Promise<MessageId> {
    const delayed = this.#delayed;
    const refusal = delayed?.disconnected().find(({ error }) => isRefusal(error))?.error;
    if (refusal !== undefined) this.#onRefused(refusal);
    if (delayed === undefined || refusal !== undefined) return this.#own.send(message, waitedMs);
    return delayed.send(message, waitedMs).catch((error: PulsarError) => {
      // After any other error, the job can be stored, and a second copy would run too.
      if (!error.notStored || !isRefusal(error)) throw error;
      this.#onRefused(error);
      return this.#own.send(message, waitedMs);
    });
  }

  #onRefused({ code }: PulsarError): void {
    const { runtime, warnings } = this.#context;
    const remedy = code === "TopicNotFound" ? "is missing; run pulsewire apply" : "is forbidden; grant produce on it";
    this.#refusedMs = runtime.clock.monotonicMs();
    warnings.once(`jobs with a long delay stay in their queue's topic, because ${this.#options.topic} ${remedy}`);
  }
}

function hasDelay({ deliverAt, deliverAfterMs }: ProducerMessage): boolean {
  return deliverAt !== undefined || deliverAfterMs !== undefined;
}

function isRefusal(error: PulsarError | undefined): boolean {
  return error?.code === "TopicNotFound" || error?.code === "AuthorizationError";
}

/** Exclusive access covers one topic. So does deduplication, on which a producer relies if a restart repeats its ids. */
function needsOneTopic({ accessMode, producerName, setup }: ResolvedProducerOptions): boolean {
  if (accessMode !== "Shared") return true;
  return producerName !== undefined && !leavesIdsToClient(setup) && setup?.policies?.deduplicationEnabled !== false;
}

const addJobId: OnId = (id, producerName, { sequenceId, publishTimeMs }) => {
  id.markAsJob(() => jobIdAt(id, { producerName, sequenceId, publishTime: publishTimeMs }));
};
