import type { ClientContext } from "../../client-context.ts";
import { AlreadyClosedError, InvalidConfigurationError, type PulsarError } from "../../errors.ts";
import type { Logger } from "../../logger.ts";
import type { Message } from "../../message.ts";
import type { MessageId } from "../../message-id.ts";
import { HandlerRun, type HandlerRunParts } from "../handling/handler-run.ts";
import { MessageListening } from "../handling/message-listening.ts";
import { MessageWorkers } from "../handling/message-workers.ts";
import type { Task } from "../handling/task.ts";
import { resolveBatchPolicy } from "../options/batch-receive-policy.ts";
import type { BatchReceivePolicy, Consumer, ReceiveOptions } from "../options/consumer.ts";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import type { MessageHandler, ResolvedRunOptions } from "../options/run-options.ts";
import type { ReceivedMessage, Settlement } from "../partition/intake/received-message.ts";
import type { ConsumerAcknowledger } from "./consumer-acknowledger.ts";
import type { ConsumerHooks } from "./consumer-hooks.ts";
import { type MessageSource, ReceiveQueue } from "./receive-queue.ts";
import { SurplusMessages } from "./surplus-messages.ts";

export interface InboxParts {
  readonly consumer: Consumer<unknown>;
  readonly hooks: ConsumerHooks;
  readonly source: MessageSource;
}

/** A message that the application received but did not process, with the generation in which it was received. */
export interface Returned {
  readonly message: Message<unknown>;
  readonly generation: number;
}

/** Receives the messages of the queue: the application with `receive`, the message listener, or the handler of `run`. */
type Receiver =
  | { readonly kind: "application"; readonly workers?: undefined }
  | { readonly kind: "listener"; readonly workers: MessageWorkers }
  | { readonly kind: "run"; readonly workers: MessageWorkers; readonly run: HandlerRun };

const APPLICATION: Receiver = { kind: "application" };

/** The last step before the application: queues messages for `receive`, or passes them to the message listener. */
export class Inbox {
  readonly #hooks: ConsumerHooks;
  readonly #logger: Logger;
  readonly #batchReceivePolicy: ResolvedConsumerOptions["batchReceivePolicy"];
  readonly #queue: ReceiveQueue;
  readonly #source: MessageSource;
  #receiver: Receiver = APPLICATION;
  /** Set once the consumer drains. It takes the messages that the application no longer receives. */
  #surplus: SurplusMessages | undefined;
  readonly #removeGauge: (() => void) | undefined;
  readonly #endObservation: (() => void) | undefined;
  /** Number of `for await` loops of the application that are processing a message. */
  #busyLoops = 0;
  /** Messages in the queue that the application has returned. Created when the first message is returned. */
  #returned: WeakSet<ReceivedMessage> | undefined;

  constructor(context: ClientContext, options: ResolvedConsumerOptions, { consumer, hooks, source }: InboxParts) {
    const { telemetry, logger, receiveMemory: memory } = context;
    const { clock } = context.runtime;
    const { messageListener, subscription } = options;
    this.#hooks = hooks;
    this.#logger = logger;
    this.#batchReceivePolicy = options.batchReceivePolicy;
    this.#queue = new ReceiveQueue({ clock, memory, source, taken: (message) => this.#taken(message) });
    this.#removeGauge = telemetry?.receiveQueue({
      subscription,
      queued: () => ({ messages: this.#queue.length, bytes: this.#queue.bytes }),
    });
    this.#endObservation = context.runtime.observeWork?.(() => this.running > 0 || this.#busyLoops > 0);
    this.#source = source;
    if (messageListener === undefined) return;
    const listening = new MessageListening(messageListener, consumer, logger);
    const concurrency = options.messageListenerConcurrency;
    const workers = new MessageWorkers({
      clock,
      concurrency,
      orderedByKey: options.type === "Key_Shared" && concurrency > 1,
      queue: this.#queue,
      process: (task, running) => listening.process(task, running),
      onIdle: () => source.demand(),
    });
    this.#receiver = { kind: "listener", workers };
  }

  /** The number of messages in the queue. */
  get length(): number {
    return this.#queue.length;
  }

  /** The number of waiting receives. Each idle worker counts as a waiting receive. */
  get waiting(): number {
    return this.#receiver.workers?.idle ?? this.#queue.waiting;
  }

  /** Adds messages from a partition. */
  push(messages: readonly ReceivedMessage[]): void {
    if (this.#surplus !== undefined) {
      this.#surplus.add(messages);
      return;
    }
    this.#hooks.arrived(messages);
    this.#queue.push(messages);
    this.#receiver.workers?.wake();
  }

  /** Removes all messages for which `picked` returns true. Returns their number. */
  discard(picked: (message: ReceivedMessage) => boolean): number {
    return this.#queue.discard(picked) + (this.#receiver.workers?.discard(picked) ?? 0);
  }

  /** Returns all messages that the application has not received. */
  *queued(): Generator<ReceivedMessage> {
    yield* this.#queue.messages;
    if (this.#receiver.workers !== undefined) yield* this.#receiver.workers.unstarted;
  }

  receive(options: number | ReceiveOptions): Promise<ReceivedMessage> {
    if (this.#receiver.kind !== "application") return Promise.reject(this.#receivedElsewhere());
    return this.#queue.receive(typeof options === "number" ? { timeoutMs: options } : options);
  }

  async batchReceive(policy: BatchReceivePolicy | undefined): Promise<ReceivedMessage[]> {
    if (this.#receiver.kind !== "application") throw this.#receivedElsewhere();
    const resolved =
      policy === undefined ? this.#batchReceivePolicy : resolveBatchPolicy(policy, "the policy of batchReceive");
    return this.#queue.batchReceive(resolved);
  }

  /** Puts messages back at the front of the queue, in order. Skips messages that the broker redelivers anyway. */
  putBack(returned: readonly Returned[]): void {
    const messages: ReceivedMessage[] = [];
    for (const { message, generation } of returned as readonly { message: ReceivedMessage; generation: number }[]) {
      if (message.entry.owner.returned(message, generation)) messages.push(message);
    }
    this.#returnToQueue(messages);
  }

  /** Throws `InvalidConfigurationError` if something already receives the messages, so that `run` cannot start. */
  throwIfReceiving(): void {
    if (this.#receiver.kind !== "application") throw this.#receivedElsewhere();
    if (this.#queue.waiting === 0) return;
    throw new InvalidConfigurationError("run cannot start while a receive of this consumer is waiting for a message");
  }

  /** Processes messages with a handler. Resolves once the run has ended and all its handlers have finished. */
  async run(
    parts: Pick<HandlerRunParts, "clock" | "logger" | "acknowledger" | "consumer">,
    handler: MessageHandler<unknown>,
    options: ResolvedRunOptions,
  ): Promise<void> {
    const putBack = (tasks: readonly Task[]): void => this.#putBackTasks(tasks, parts.acknowledger);
    const run = new HandlerRun({ ...parts, queue: this.#queue, source: this.#source, putBack }, handler, options);
    this.#receiver = { kind: "run", workers: run.workers, run };
    try {
      await run.run();
    } finally {
      this.#receiver = APPLICATION;
    }
  }

  /**
   * Prepares to close: the application receives only the remaining messages of batches that it has started, because the
   * broker would redeliver these batches as a whole. All other messages return to the broker.
   */
  drain(error: PulsarError): void {
    const unstarted: ReceivedMessage[] = [];
    this.discard((message) => !message.entry.started && unstarted.push(message) > 0);
    this.#surplus = new SurplusMessages(unstarted);
    this.#receiver.workers?.abandonFailed();
    this.#queue.endWhenEmpty(error);
  }

  /** The number of messages that `receive` can return. 0 if messages go to handlers. */
  get receivable(): number {
    return this.#receiver.kind === "application" ? this.#queue.length : 0;
  }

  /** The number of running handlers. */
  get running(): number {
    return this.#receiver.workers?.running ?? 0;
  }

  /** Resolves when no handler is running. */
  whenFinished(): Promise<void> {
    return this.#receiver.workers?.whenFinished() ?? Promise.resolve();
  }

  /** Called after a seek of some partitions. */
  onMoved(owners: ReadonlySet<unknown>): void {
    this.#receiver.workers?.onMoved(owners);
  }

  /** Starts the message listener if there are messages for it. */
  wake(): void {
    this.#receiver.workers?.wake();
  }

  /** Called when the application acknowledges or negatively acknowledges a message. */
  onSettled(target: ReceivedMessage | MessageId, settlement: Settlement): void {
    this.#receiver.workers?.onSettled(target, settlement);
  }

  /** Drops all messages, and rejects all current and later receives. */
  end(error: PulsarError): void {
    if (this.#receiver.kind === "run") this.#receiver.run.end(error);
    else this.#receiver.workers?.stop();
    this.#queue.end(error);
    this.#removeGauge?.();
    this.#endObservation?.();
  }

  /** Called when a `for await` loop of the application starts or ends the processing of a message. */
  onLoop(isBusy: boolean): void {
    this.#busyLoops += isBusy ? 1 : -1;
  }

  /**
   * Resolves once the messages in progress are settled, but after `timeoutMs` at the latest. See
   * `MessageWorkers.whenSettled`.
   */
  finished(timeoutMs: number): Promise<void> | undefined {
    const what = this.#receiver.kind === "listener" ? "the message listener" : "the handler";
    return this.#receiver.workers?.whenSettled(timeoutMs, ({ message: { topic, messageId }, attempt }) => {
      this.#logger.warn(`${topic}: closing the consumer although ${what} is still processing ${messageId}`);
      attempt?.abort(new AlreadyClosedError("the consumer was closed"));
    });
  }

  /** Returns failed messages to the queue. If the queue cannot take a message back, the broker redelivers it. */
  #putBackTasks(tasks: readonly Task[], acknowledger: ConsumerAcknowledger): void {
    const returned: ReceivedMessage[] = [];
    for (const { message, generation, isHeld } of tasks) {
      const { owner } = message.entry;
      if (owner.returned(message, generation, isHeld)) returned.push(message);
      else if (owner.generation === generation) acknowledger.release(message);
      else owner.abandoned(message);
    }
    this.#returnToQueue(returned);
  }

  #returnToQueue(messages: readonly ReceivedMessage[]): void {
    this.#returned ??= new WeakSet();
    for (const message of messages) this.#returned.add(message);
    this.#queue.putBack(messages);
  }

  #taken(message: ReceivedMessage): ReceivedMessage {
    message.entry.owner.taken(message);
    // Skip the interceptors for a returned message, because they have already been called for it.
    if (this.#returned?.delete(message) === true) return message;
    return this.#hooks.consumed(message);
  }

  /** Returns the error for a call that cannot receive messages, because a handler or listener receives all of them. */
  #receivedElsewhere(): PulsarError {
    if (this.#receiver.kind === "run") {
      return new InvalidConfigurationError("this consumer is already running a handler, which receives all messages");
    }
    return new InvalidConfigurationError("this consumer has a messageListener, which receives all messages");
  }
}
