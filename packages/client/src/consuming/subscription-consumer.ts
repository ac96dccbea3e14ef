import { deferred } from "@pulsewire/runtime";
import { checkOptions, trueOrFalse } from "../check-options.ts";
import type { ClientContext } from "../client-context.ts";
import type { Disconnection } from "../connection/disconnection.ts";
import { AlreadyClosedError, type PulsarError, toPulsarError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { MessageId } from "../message-id.ts";
import { type ConsumerStats, ConsumerStatsRecorder } from "../observability/consumer-stats.ts";
import { Draining } from "./draining.ts";
import { messagesUntilClosed } from "./handling/messages-until-closed.ts";
import { type CloseOptions, type CloseResult, type DrainOptions, resolveDrainMs } from "./options/close-options.ts";
import type {
  AcknowledgeOptions,
  BatchReceivePolicy,
  Consumer,
  ReceiveOptions,
  SeekFunction,
  SeekOptions,
  SeekPosition,
  UnsubscribeOptions,
} from "./options/consumer.ts";
import type { ResolvedConsumerOptions } from "./options/consumer-options.ts";
import type { ReconsumeOptions } from "./options/reconsume-options.ts";
import { type MessageHandler, type RunOptions, resolveRunOptions } from "./options/run-options.ts";
import type { ConsumedPartition, ConsumerSink } from "./partition/consumer-sink.ts";
import type { ReceivedMessage } from "./partition/intake/received-message.ts";
import type { PartitionConsumer } from "./partition/partition-consumer.ts";
import { ConsumerAcknowledger } from "./subscription/consumer-acknowledger.ts";
import { ConsumerHooks } from "./subscription/consumer-hooks.ts";
import { Inbox, type Returned } from "./subscription/inbox.ts";
import { sendDeadLetter } from "./subscription/letters/dead-letters.ts";
import type { LetterProducers } from "./subscription/letters/letter-producers.ts";
import { RetryLetters } from "./subscription/letters/retry-letters.ts";
import { NO_OPTIONS } from "./subscription/receive-queue.ts";
import { ConsumerPartitions, type PartitionSource } from "./subscription/topics/consumer-partitions.ts";

export interface SubscriptionConsumerParts {
  readonly source: PartitionSource;
  /** The producers of the retry and dead-letter topics. The consumer closes them when it is closed. */
  readonly letters: LetterProducers;
  onClosed(consumer: SubscriptionConsumer): void;
}

/**
 * The state of the consumer. `draining` means that the application finishes its messages first. `finishing` means that
 * the consumer is being closed, but handlers can still acknowledge their messages.
 */
type State =
  | { kind: "live" }
  | { kind: "draining"; closing: Promise<CloseResult>; draining: Draining }
  | { kind: "finishing" | "closed"; closing: Promise<CloseResult> };

/** Consumes the topics and partitions of one subscription, with one `PartitionConsumer` for each. */
export class SubscriptionConsumer implements Consumer<unknown> {
  readonly subscription: string;
  readonly #context: ClientContext;
  readonly #options: ResolvedConsumerOptions;
  readonly #parts: SubscriptionConsumerParts;
  readonly #partitions: ConsumerPartitions;
  readonly #hooks: ConsumerHooks;
  readonly #inbox: Inbox;
  readonly #acknowledger: ConsumerAcknowledger;
  readonly #stats = new ConsumerStatsRecorder();
  #state: State = { kind: "live" };
  #paused: boolean;

  constructor(context: ClientContext, options: ResolvedConsumerOptions, parts: SubscriptionConsumerParts) {
    const { retryPolicy, type, subscription } = options;
    this.subscription = subscription;
    this.#context = context;
    this.#options = options;
    this.#parts = parts;
    this.#paused = options.startPaused;
    this.#partitions = this.#createPartitions();
    this.#hooks = new ConsumerHooks(this, options, context.logger);
    this.#inbox = new Inbox(context, options, { consumer: this, hooks: this.#hooks, source: this.#partitions });
    this.#acknowledger = new ConsumerAcknowledger({
      type,
      hooks: this.#hooks,
      onSettled: (target, settlement) => this.#inbox.onSettled(target, settlement),
      letters: retryPolicy === undefined ? undefined : new RetryLetters(retryPolicy, subscription, parts.letters),
      sendDeadLetter: (message) =>
        sendDeadLetter(retryPolicy ?? options.deadLetterPolicy ?? {}, message, subscription, parts.letters),
      ownerOf: (target, call) => this.#ownerOf(target, call),
    });
    this.#stats.begin(context.runtime.clock.monotonicMs());
  }

  /** Subscribes to all topics. Called once, before the consumer is returned to the application. */
  async open(): Promise<void> {
    try {
      await this.#partitions.openFirst();
    } catch (error) {
      this.#state = { kind: "closed", closing: Promise.resolve({ drained: false }) };
      this.#inbox.end(toPulsarError(error));
      await this.#partitions.stopFollowing();
      throw error;
    }
    this.#partitions.follow();
    this.#partitions.demand();
    this.#inbox.wake();
  }

  get topics(): readonly string[] {
    return this.#partitions.topics;
  }

  get isConnected(): boolean {
    return [...this.#partitions].every((p) => p.connected);
  }

  /** Returns the topics and partitions without a connection. */
  disconnected(): Disconnection[] {
    const { subscription } = this;
    const down = [...this.#partitions].filter((p) => !p.connected);
    return down.map(({ topic, connectionError: error }) => ({ topic, subscription, error }));
  }

  get isActive(): boolean {
    return [...this.#partitions].some((p) => p.active);
  }

  stats(): ConsumerStats {
    return this.#stats.snapshot(this.#context.runtime.clock.monotonicMs(), this.#inbox.length);
  }

  get queuedMessages(): number {
    return this.#inbox.length;
  }

  get hasReachedEndOfTopic(): boolean {
    return this.#partitions.ended;
  }

  receive(options: number | ReceiveOptions = NO_OPTIONS): Promise<ReceivedMessage> {
    return this.#inbox.receive(options);
  }

  batchReceive(policy?: BatchReceivePolicy): Promise<ReceivedMessage[]> {
    return this.#inbox.batchReceive(policy);
  }

  async run(handler: MessageHandler<unknown>, options: RunOptions<unknown> = {}): Promise<void> {
    const resolved = resolveRunOptions(handler, options, this.#options);
    this.#throwIfClosed();
    const { logger, runtime } = this.#context;
    this.#inbox.throwIfReceiving();
    if (resolved.signal?.aborted === true) return;
    this.#partitions.followWorkers(resolved.concurrency);
    const parts = { clock: runtime.clock, logger, acknowledger: this.#acknowledger, consumer: this.#options };
    await this.#inbox.run(parts, handler, resolved);
    if (this.#state.kind === "live") await this.#partitions.confirmAcknowledgements();
  }

  [Symbol.asyncIterator](): AsyncGenerator<ReceivedMessage, void, undefined> {
    return messagesUntilClosed(
      () => this.receive(),
      (isBusy) => this.#inbox.onLoop(isBusy),
    );
  }

  acknowledge(
    message: Message<unknown> | MessageId | readonly (Message<unknown> | MessageId)[],
    options?: AcknowledgeOptions,
  ): Promise<void> {
    return this.#acknowledger.acknowledge(message, options);
  }

  acknowledgeCumulative(message: Message<unknown> | MessageId, options?: AcknowledgeOptions): Promise<void> {
    return this.#acknowledger.acknowledgeCumulative(message, options);
  }

  negativeAcknowledge(message: Message<unknown> | MessageId): void {
    this.#acknowledger.negativeAcknowledge(message);
  }

  async reconsumeLater(message: Message<unknown>, options: ReconsumeOptions = {}): Promise<void> {
    await this.#acknowledger.reconsumeLater(message, options, false);
  }

  async reconsumeLaterCumulative(message: Message<unknown>, options: ReconsumeOptions = {}): Promise<void> {
    await this.#acknowledger.reconsumeLater(message, options, true);
  }

  /** Returns the generation of a message that has just been received. `putBack` needs this value. */
  generationOf(message: Message<unknown>): number {
    return (message as ReceivedMessage).entry.owner.generation;
  }

  /** Returns unprocessed messages to the queue, so that they are received next. */
  putBack(returned: readonly Returned[]): void {
    if (this.#state.kind === "live") this.#inbox.putBack(returned);
  }

  redeliverUnacknowledgedMessages(): void {
    for (const partition of this.#partitions) partition.redeliverAll();
  }

  pause(): void {
    this.#paused = true;
    for (const partition of this.#partitions) partition.pause();
  }

  resume(): void {
    this.#paused = false;
    for (const partition of this.#partitions) partition.resume();
  }

  async seek(position: SeekPosition | SeekFunction, options: SeekOptions = {}): Promise<void> {
    checkOptions("seek", options, { inclusive: true });
    const inclusive = trueOrFalse("inclusive", options.inclusive, false);
    this.#throwIfClosed();
    await this.#partitions.seek(position, inclusive, (id) => this.#ownerOf(id, "seek"));
    this.#inbox.wake();
  }

  async getLastMessageIds(): Promise<MessageId[]> {
    this.#throwIfClosed();
    const ids = await Promise.all([...this.#partitions].map((p) => p.lastMessageId()));
    return ids.filter((id) => id.entryId >= 0);
  }

  async getLastMessageId(): Promise<MessageId> {
    this.#throwIfClosed();
    return this.#partitions.only().lastMessageId();
  }

  async hasMessageAvailable(): Promise<boolean> {
    this.#throwIfClosed();
    if (this.#inbox.length > 0) return true;
    const available = await this.#partitions.hasMessageAvailable();
    // Check the queue again, because a message may have arrived in the meantime.
    return this.#inbox.length > 0 || available;
  }

  async unsubscribe(options: UnsubscribeOptions = {}): Promise<void> {
    checkOptions("unsubscribe", options, { force: true });
    const force = trueOrFalse("force", options.force, false);
    this.#throwIfClosed();
    await Promise.all(this.#partitions.whole("unsubscribe").map((p) => p.unsubscribe(force)));
    await this.close();
  }

  close(options: DrainOptions): Promise<CloseResult>;
  close(options?: CloseOptions): Promise<void>;
  async close(options?: CloseOptions): Promise<unknown> {
    const { operationTimeoutMs } = this.#context;
    const drainMs = resolveDrainMs(options, operationTimeoutMs);
    const state = this.#state;
    if (state.kind === "live") {
      return drainMs === undefined ? this.#end(operationTimeoutMs, false) : this.#startDraining(drainMs);
    }
    if (state.kind === "draining" && drainMs === undefined) state.draining.stop();
    else if (state.kind === "draining") state.draining.limit(drainMs as number);
    return state.closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #startDraining(timeoutMs: number): Promise<CloseResult> {
    const partitions = this.#partitions;
    const draining = new Draining(
      {
        clock: this.#context.runtime.clock,
        whenFinished: () => this.#inbox.whenFinished(),
        isIdle: () => this.#inbox.running === 0 && [...partitions].every((p) => p.settled),
        remaining: () => this.#inbox.receivable,
        confirm: () => partitions.confirmAcknowledgements(),
        onSlow: () => this.#warnOfSlowHandlers(),
      },
      timeoutMs,
    );
    const closing = deferred<CloseResult>();
    this.#state = { kind: "draining", draining, closing: closing.promise };
    this.pause();
    for (const partition of partitions) partition.resendLostAcknowledgements();
    this.#inbox.drain(this.#closedError());
    this.#closeAfter(draining).then(closing.resolve, closing.reject);
    return closing.promise;
  }

  /** The client cannot know whether a handler awaits `close`, so it describes the symptom. */
  #warnOfSlowHandlers(): void {
    const { running } = this.#inbox;
    if (running === 0) return;
    this.#context.logger.warn(
      `${this.subscription}: close({ drain: true }) is waiting for running handlers: ${running}. A handler that awaits close waits for itself; call close without await there`,
    );
  }

  async #closeAfter(draining: Draining): Promise<CloseResult> {
    const outcome = await draining.run();
    if (outcome === "late") {
      const unsettled = [...this.#partitions].reduce((sum, partition) => sum + partition.unsettled, 0);
      this.#context.logger.warn(
        `${this.subscription}: closing the consumer although ${unsettled} messages are not finished`,
      );
    }
    return this.#end(0, outcome === "drained");
  }

  /** Ends the consumer. Waits at most `finishMs` for messages that are being processed. */
  #end(finishMs: number, drained: boolean): Promise<CloseResult> {
    this.#inbox.end(this.#closedError());
    const finished = this.#inbox.finished(finishMs);
    const closing = this.#close(finished).then(() => ({ drained }));
    this.#state = { kind: finished === undefined ? "closed" : "finishing", closing };
    return closing;
  }

  #closedError(): AlreadyClosedError {
    return new AlreadyClosedError(`the consumer of ${this.subscription} is closed`);
  }

  async #close(listener: Promise<void> | undefined): Promise<void> {
    if (listener !== undefined) await listener;
    if (this.#state.kind === "finishing") this.#state = { ...this.#state, kind: "closed" };
    await this.#partitions.stopFollowing();
    await Promise.all([...this.#partitions].map((p) => p.close()));
    await this.#parts.letters.close();
    this.#hooks.closed();
    this.#parts.onClosed(this);
  }

  #createPartitions(): ConsumerPartitions {
    const { topics: named, topicsPattern: pattern, retryPolicy } = this.#options;
    return new ConsumerPartitions({
      topics: { named, retry: retryPolicy?.retryLetterTopic, pattern },
      source: this.#parts.source,
      sink: this.#createSink(),
      subscription: this.subscription,
      logger: this.#context.logger,
      closed: () => this.#state.kind !== "live",
      onOpened: (opened) => {
        this.#hooks.opened(opened, this.topics);
        for (const partition of opened) partition.demand();
      },
      clock: this.#context.runtime.clock,
    });
  }

  #createSink(): ConsumerSink {
    return {
      stats: this.#stats,
      deliver: (messages) => {
        if (this.#partitions.accepts(messages)) this.#inbox.push(messages);
      },
      discard: (owner, picked) => this.#inbox.discard((m) => m.entry.owner === owner && picked(m)),
      queued: (owner) => [...this.#inbox.queued()].filter((m) => m.entry.owner === owner),
      onMoved: (owner) => this.#inbox.onMoved(new Set([owner])),
      waiting: () => this.#inbox.waiting,
      awaited: () => this.#inbox.length === 0 && this.#inbox.waiting > 0,
      paused: () => this.#paused,
      onActiveChange: (partition, active) => this.#hooks.activeChanged(partition, active),
      onRedelivery: (partition, due, cause) => this.#hooks.redelivering(partition, due, cause),
      onSettled: () => {
        this.#partitions.onSettled();
        if (this.#state.kind === "draining") this.#state.draining.onSettled();
      },
      onEndOfTopic: (partition) => {
        if (this.#partitions.onEnd(partition)) this.#hooks.endOfTopic(partition.topic);
      },
      onFailed: (partition, error) => {
        if (error.code === "TopicNotFound") void this.#onMissing(partition, error);
        else this.#fail(error);
      },
    };
  }

  async #onMissing(partition: ConsumedPartition, error: PulsarError): Promise<void> {
    if (!(await this.#partitions.onMissing(partition))) this.#fail(error);
  }

  /** Ends the consumer, because it can receive no more messages. */
  #fail(error: PulsarError): void {
    this.#inbox.end(error);
    void this.#partitions.stopFollowing();
  }

  #ownerOf(target: Message<unknown> | MessageId, call: string): PartitionConsumer {
    if (this.#state.kind === "closed") throw this.#closedError();
    return this.#partitions.ownerOf(target, call);
  }

  #throwIfClosed(): void {
    if (this.#state.kind !== "live") throw this.#closedError();
  }
}
