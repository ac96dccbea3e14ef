import type { Consumer as CoreConsumer } from "../consuming/options/consumer.ts";
import { Message } from "./message.ts";
import { MessageId } from "./message-id.ts";
import { done, settled } from "./result.ts";

/** The official client's `Consumer`. */
export class Consumer {
  readonly #consumer: CoreConsumer;

  /** @internal Use `client.subscribe`. */
  constructor(consumer: CoreConsumer) {
    this.#consumer = consumer;
  }

  /**
   * Resolves with the next message. `timeout` is in ms. If it is above 0 and no message arrives in time, rejects with
   * `Failed to receive message: TimeOut`.
   */
  async receive(timeout?: number): Promise<Message> {
    const waitMs = Number(timeout ?? 0);
    const receiving = waitMs > 0 ? this.#consumer.receive({ timeoutMs: waitMs }) : this.#consumer.receive();
    return Message.of(await settled("Failed to receive message", receiving));
  }

  /** Resolves with several messages at once, limited by `batchReceivePolicy`. */
  async batchReceive(): Promise<Message[]> {
    const messages = await settled("Failed to batch receive message", this.#consumer.batchReceive());
    return messages.map((message) => Message.of(message));
  }

  /** Acknowledges a message. */
  acknowledge(message: Message): Promise<null> {
    return done("Failed to acknowledge", this.#consumer.acknowledge(Message.core(message)));
  }

  /** Acknowledges a message by its id. */
  acknowledgeId(messageId: MessageId): Promise<null> {
    return done("Failed to acknowledge id", this.#consumer.acknowledge(MessageId.core(messageId)));
  }

  /** Requests redelivery of a message. */
  negativeAcknowledge(message: Message): void {
    this.#consumer.negativeAcknowledge(Message.core(message));
  }

  /** Requests redelivery of a message by its id. */
  negativeAcknowledgeId(messageId: MessageId): void {
    this.#consumer.negativeAcknowledge(MessageId.core(messageId));
  }

  /** Acknowledges a message and all earlier ones of its partition. */
  acknowledgeCumulative(message: Message): Promise<null> {
    return done("Failed to acknowledge cumulatively", this.#consumer.acknowledgeCumulative(Message.core(message)));
  }

  /** Acknowledges the message with this id and all earlier ones of its partition. */
  acknowledgeCumulativeId(messageId: MessageId): Promise<null> {
    const acknowledging = this.#consumer.acknowledgeCumulative(MessageId.core(messageId));
    return done("Failed to acknowledge cumulatively by id", acknowledging);
  }

  /** Moves the subscription to a message. */
  seek(messageId: MessageId): Promise<null> {
    return done("Failed to seek message by id", this.#consumer.seek(MessageId.core(messageId)));
  }

  /** Moves the subscription to the first message published at or after a time in ms since 1970. */
  seekTimestamp(timestamp: number): Promise<null> {
    return done("Failed to seek message by timestamp", this.#consumer.seek(timestamp));
  }

  /** Returns whether every topic and partition is connected to its broker. */
  isConnected(): boolean {
    return this.#consumer.isConnected;
  }

  /** Closes the consumer. */
  close(): Promise<null> {
    return done("Failed to close consumer", this.#consumer.close());
  }

  /** Deletes the subscription and closes the consumer. */
  unsubscribe(): Promise<null> {
    return done("Failed to unsubscribe consumer", this.#consumer.unsubscribe());
  }
}
