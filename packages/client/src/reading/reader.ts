import type { ReceiveOptions, SeekFunction, SeekOptions, SeekPosition } from "../consuming/options/consumer.ts";
import type { Message } from "../messages/message.ts";
import type { MessageId } from "../messages/message-id.ts";

/**
 * Reads a topic from any position. Its subscription is temporary and ends with the reader. Created by
 * `client.createReader`.
 *
 * @typeParam T - the type of `message.value`, from the reader's schema
 * @example
 * await using reader = await client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
 * while (await reader.hasMessageAvailable()) console.log((await reader.readNext()).text());
 */
export interface Reader<T = Uint8Array> extends AsyncDisposable, AsyncIterable<Message<T>> {
  /** The full name of the topic. */
  readonly topic: string;
  /**
   * The position after all messages that the application has received, in all partitions. Store this text, and pass it as
   * `startPosition` to continue there. It stays available after `close`.
   */
  readonly position: string;
  /** Whether every partition is connected to its broker. */
  readonly isConnected: boolean;
  /** The number of messages in the receiver queue. */
  readonly queuedMessages: number;
  /** Whether the topic is terminated and the reader has reached its end. */
  readonly hasReachedEndOfTopic: boolean;
  /**
   * Resolves with the next message, and waits for it if necessary. If `options` is a number, it is a timeout in ms.
   * Rejects with code `Timeout`, `Aborted` or `AlreadyClosed`.
   */
  readNext(options?: number | ReceiveOptions): Promise<Message<T>>;
  /** Resolves with true if the topic has a message for this reader that has not been read yet. */
  hasMessageAvailable(): Promise<boolean>;
  /** Moves the reader to another position. See `Consumer.seek`. */
  seek(position: SeekPosition | SeekFunction, options?: SeekOptions): Promise<void>;
  /** Resolves with the id of the last message of each partition that has messages. */
  getLastMessageIds(): Promise<MessageId[]>;
  /** Iterates over the messages until the reader is closed. */
  [Symbol.asyncIterator](): AsyncGenerator<Message<T>, void, undefined>;
  /** Closes the reader. Can be called more than once. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
