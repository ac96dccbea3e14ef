import type { Message } from "../../messages/message.ts";
import type { MessageId } from "../../messages/message-id.ts";
import type { ConsumerStats } from "../../observability/consumer-stats.ts";
import type { Transaction } from "../../transactions/transaction.ts";
import type { CloseOptions, CloseResult, DrainOptions } from "./close-options.ts";
import type { ReconsumeOptions } from "./reconsume-options.ts";
import type {
  BatchContext,
  BatchHandler,
  HandlerContext,
  MessageHandler,
  RunBatchesOptions,
  RunOptions,
  TransactionalOptions,
  TransactionContext,
} from "./run-options.ts";

/** Options of `consumer.receive` and `reader.readNext`. */
export interface ReceiveOptions {
  /** Time in ms after which the call rejects with code `Timeout`. Default: waits forever. */
  timeoutMs?: number;
  /** Rejects the call with code `Aborted` when the signal is aborted. */
  signal?: AbortSignal;
}

/** Limits of `consumer.batchReceive`, which resolves as soon as one of them is reached. */
export interface BatchReceivePolicy {
  /** Maximum number of messages. Enlarges a smaller receiver queue. Default: no limit except the receiver queue. */
  maxNumMessages?: number;
  /** Maximum number of payload bytes. Default 10,485,760 (10 MiB). */
  maxNumBytes?: number;
  /**
   * Maximum time to wait, in ms. 0 requires one of the other limits, and waits until that is reached, or until the call
   * has a whole receiver queue and the topic has no more messages. Default 100.
   */
  timeoutMs?: number;
}

/** Options of `consumer.acknowledge` and `consumer.acknowledgeCumulative`. */
export interface AcknowledgeOptions {
  /**
   * The transaction that the acknowledgement belongs to. The acknowledgement takes effect when the transaction is
   * committed. If the transaction is aborted, the message is delivered again. The call rejects with
   * `TransactionConflict` if the broker has taken the message back, as after a lost connection.
   */
  transaction?: Transaction;
}

/** A position in a topic: a message id, or a publish time as a `Date` or in ms since 1970. */
export type SeekPosition = MessageId | Date | number;

/** Returns the position for a topic or partition, or `undefined` to keep its current position. */
export type SeekFunction = (topic: string) => SeekPosition | undefined;

/** Options of `seek`. */
export interface SeekOptions {
  /** Also receives the message at the position. Default false. */
  inclusive?: boolean;
}

/** Options of `consumer.pause`. */
export interface PauseOptions {
  /**
   * Also starts no more messages in `run`, `runBatches`, a message listener or `acknowledging`. Running handlers finish.
   * Default: true for a queue, and otherwise false. During `run` and `runBatches`, the client warns once unless you choose a value.
   */
  handlers?: boolean;
}

/** Options of `consumer.unsubscribe`. */
export interface UnsubscribeOptions {
  /** Deletes the subscription even if other consumers are connected. Default false. */
  force?: boolean;
}

/**
 * Receives the messages of a subscription. Created by `client.subscribe`.
 *
 * @typeParam T - the type of `message.value`, from the consumer's schema
 * @example
 * const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
 * for await (const message of consumer) {
 *   await handle(message);
 *   await consumer.acknowledge(message);
 * }
 */
export interface Consumer<T = Uint8Array> extends AsyncDisposable, AsyncIterable<Message<T>> {
  /** The name of the subscription. */
  readonly subscription: string;
  /** The full names of the topics and partitions this consumer is subscribed to. */
  readonly topics: readonly string[];
  /** Whether every topic and partition is connected to its broker. */
  readonly isConnected: boolean;
  /** Whether this consumer is active for at least one partition. Changes only on Failover subscriptions. */
  readonly isActive: boolean;
  /** The number of messages in the receiver queue. */
  readonly queuedMessages: number;
  /** Whether all topics are terminated and the consumer has reached their ends. */
  readonly hasReachedEndOfTopic: boolean;
  /** Returns totals since the consumer was created, and rates since the previous call. */
  stats(): ConsumerStats;

  /**
   * Resolves with the next message, and waits for it if necessary. If `options` is a number, it is a timeout in ms.
   * Rejects with code `Timeout`, `Aborted` or `AlreadyClosed`.
   */
  receive(options?: number | ReceiveOptions): Promise<Message<T>>;
  /**
   * Resolves with several messages at once, limited by `policy` or the consumer's `batchReceivePolicy`. Resolves with
   * an empty array if no message arrives in time. Rejects with code `AlreadyClosed`.
   */
  batchReceive(policy?: BatchReceivePolicy): Promise<Message<T>[]>;
  /** Iterates over the messages until the consumer is closed. */
  [Symbol.asyncIterator](): AsyncGenerator<Message<T>, void, undefined>;

  /**
   * Same as `run` without a transaction, but calls the handler in one. What it sends and the acknowledgement of its
   * message take effect together or not at all. Rejects at the start if the cluster has no transactions.
   *
   * @example
   * await consumer.run((message, { transaction }) => client.send(invoices, invoiceOf(message.value), { transaction }), {
   *   transaction: true,
   * });
   */
  run(
    handler: (message: Message<T>, context: HandlerContext & TransactionContext) => unknown,
    options: RunOptions<T> & TransactionalOptions,
  ): Promise<void>;
  /**
   * Processes messages with a handler, up to `concurrency` at the same time. Acknowledges each message whose handler
   * succeeds: it returns, its promise resolves, or its observable completes. If a handler fails, the message is processed
   * again later, or as `onError` decides.
   *
   * Resolves when `signal` is aborted or the consumer is closed, after the running handlers have finished and their
   * messages are acknowledged. Messages that have not been started stay in the receiver queue. Rejects with the broker's
   * error if the consumer fails, and with code `InvalidConfiguration` if the consumer already has a running handler, a
   * waiting `receive` or a `messageListener`.
   *
   * On Shared subscriptions, the client fetches only as many messages ahead as the handler processes in about a second.
   * The other messages stay available to other consumers. The partitions divide `receiverQueueSize` among them, unless
   * the handler has to wait for messages.
   *
   * @example
   * const stopping = new AbortController();
   * for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stopping.abort());
   * await consumer.run((message) => store(message.value), { concurrency: 10, signal: stopping.signal });
   */
  run(handler: MessageHandler<T>, options?: RunOptions<T>): Promise<void>;
  /**
   * Same as `runBatches` without a transaction, but calls the handler in one. If the handler fails a message, the
   * transaction is aborted, and the other messages are processed again without counting an attempt.
   */
  runBatches(
    handler: (messages: Message<T>[], context: BatchContext & TransactionContext) => unknown,
    options: RunBatchesOptions<T> & TransactionalOptions,
  ): Promise<void>;
  /**
   * Same as `run`, but calls the handler with several messages. The messages of a key are in order, and with
   * `orderedByKey` never in two running batches.
   *
   * If the handler throws, it is called again with each half of the batch, and so on. Only a message that also fails
   * alone counts as failed. The handler must therefore be able to repeat a message, or take effect as a whole.
   *
   * @example
   * await consumer.runBatches((messages) => database.insert(messages.map((message) => message.value)), {
   *   maxMessages: 500,
   *   maxWaitMs: 200,
   * });
   */
  runBatches(handler: BatchHandler<T>, options?: RunBatchesOptions<T>): Promise<void>;

  /**
   * Acknowledges one or more messages, so that they are not delivered again. Acknowledgements are sent in groups, and the
   * promise resolves without waiting for the broker unless `ackReceiptEnabled` is set.
   */
  acknowledge(
    message: Message<unknown> | MessageId | readonly (Message<unknown> | MessageId)[],
    options?: AcknowledgeOptions,
  ): Promise<void>;
  /**
   * Acknowledges a message and all earlier ones of its partition, except delayed ones that it has overtaken. Rejects with code
   * `CumulativeAcknowledgementNotAllowed` on Shared and Key_Shared subscriptions.
   */
  acknowledgeCumulative(message: Message<unknown> | MessageId, options?: AcknowledgeOptions): Promise<void>;
  /**
   * Requests redelivery of a message, after `negativeAckRedeliveryDelayMs` or `negativeAckRedeliveryBackoff`. On Exclusive
   * and Failover subscriptions, all other unacknowledged messages of the partition are delivered again too. On the other
   * types, the failed messages of a batch return together, when the last one is due. On a non-durable subscription, only
   * the failed message returns, to this consumer.
   */
  negativeAcknowledge(message: Message<unknown> | MessageId): void;
  /**
   * Retries a message later. Stores a copy in the retry topic, which this consumer also reads, and acknowledges the
   * original. After `deadLetterPolicy.maxRedeliverCount` retries, the message moves to the dead-letter topic. Needs
   * `retryEnable`. If the message cannot be stored, the call rejects and the original is delivered again. Stores at most one
   * copy of a delivery, and none after a seek or once the next attempt has begun.
   */
  reconsumeLater(message: Message<unknown>, options?: ReconsumeOptions): Promise<void>;
  /**
   * Same as `reconsumeLater`, and acknowledges all earlier messages of the partition. Rejects with code
   * `CumulativeAcknowledgementNotAllowed` on Shared and Key_Shared subscriptions.
   */
  reconsumeLaterCumulative(message: Message<unknown>, options?: ReconsumeOptions): Promise<void>;
  /** Requests redelivery of all messages that were received but not acknowledged. */
  redeliverUnacknowledgedMessages(): void;

  /**
   * Stops fetching messages. Those that the client has already requested are still received or processed, unless
   * `handlers` is set.
   *
   * @example
   * consumer.pause({ handlers: true });
   */
  pause(options?: PauseOptions): void;
  /** Starts fetching and processing messages again. */
  resume(): void;
  /**
   * Moves the subscription to a position: just after a message id, to the message itself with `inclusive`, or to the
   * first message published at or after a time. Once the promise resolves, the application receives no more messages
   * from before the seek.
   *
   * Unsent acknowledgements of the partitions that move wait for the seek, because they could undo it. If it succeeds,
   * they are dropped and their promises resolve: the messages before the position count as acknowledged, and the others
   * are delivered again. If it fails, they are sent.
   *
   * An id moves only its own partition, except for `MessageId.earliest` and `MessageId.latest`. To move topics or
   * partitions to different positions, pass a function.
   */
  seek(position: SeekPosition | SeekFunction, options?: SeekOptions): Promise<void>;
  /** Resolves with the id of the last message of each partition that has messages. */
  getLastMessageIds(): Promise<MessageId[]>;
  /**
   * Resolves with the id of the last message of the topic. Its `entryId` is -1 if the topic is empty. Rejects if the
   * consumer has several topics or partitions.
   */
  getLastMessageId(): Promise<MessageId>;
  /** Resolves with true if the topic has a message that has not been received yet. That can be a delayed one that is not due. */
  hasMessageAvailable(): Promise<boolean>;

  /**
   * Deletes the subscription and closes the consumer. Rejects if other consumers are connected, unless `force` is set.
   * Aborts the `signal` of each running handler that has not acknowledged its message, and then waits for the handlers
   * as `close` does. Also deletes the subscription on the retry topic.
   */
  unsubscribe(options?: UnsubscribeOptions): Promise<void>;
  /**
   * Finishes all messages in progress, and then closes the consumer. First waits until your application has settled all
   * received messages. `receive`, `run` and `for await` loops get no more messages, except for the rest of a started batch
   * if `batchIndexAckEnabled` is false or the broker is Pulsar 4.0 or older. The others return to the broker. A second call without `drain` closes immediately.
   *
   * The call does not wait for a handler or listener that awaits it.
   */
  close(options: DrainOptions): Promise<CloseResult>;
  /**
   * Sends pending acknowledgements, rejects pending receives and closes the consumer. Can be called more than once.
   *
   * If a message listener is running, `close` waits until it returns or acknowledges its message, for at most the
   * client's `operationTimeoutMs`. The same applies to the handler of `run`, and to `acknowledging`. The call does not
   * wait for a listener or handler that awaits it, whose message is delivered again unless it has been acknowledged.
   * If the subscription or topic of a handler's message is gone, `close` first aborts the `signal` of that handler.
   *
   * To finish the messages in progress, set `drain: true`.
   */
  close(options?: CloseOptions): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
