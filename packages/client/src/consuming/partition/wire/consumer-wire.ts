import {
  type ClientCommand,
  type Command,
  CommandAckAckType,
  type CommandSubscribe,
  type MessageIdData,
} from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Logger } from "@pulsewire/runtime";
import type { Connection } from "../../../connection/connection.ts";
import type { ConsumerHandler } from "../../../connection/handlers.ts";
import { connectionLost, PulsarError, toPulsarError } from "../../../errors/errors.ts";
import { type MessageId, messageIdOf } from "../../../messages/message-id.ts";
import { bits, type TransactionId } from "../../../transactions/transaction-id.ts";

interface WireScope {
  readonly topic: string;
  readonly partition: number;
  readonly subscription: string;
  readonly consumerId: number;
  readonly logger?: Logger;
}

/** The last message of a topic, and the position of the subscription. */
export interface LastMessage {
  readonly last: MessageId;
  readonly markDelete: MessageIdData | undefined;
}

/** Sends the commands of one partition's consumer over its current connection. */
export class ConsumerWire {
  readonly #scope: WireScope;
  #connection: Connection | undefined;

  constructor(scope: WireScope) {
    this.#scope = scope;
  }

  /** The connection the consumer is subscribed over, or `undefined` while it is detached. */
  get connection(): Connection | undefined {
    return this.#connection;
  }

  /**
   * Subscribes over a connection. Other commands use this connection only after a call of `use`. If subscribing fails,
   * removes the consumer from the connection and rejects with a `PulsarError`.
   */
  async subscribe(connection: Connection, handler: ConsumerHandler, command: Subscribing): Promise<void> {
    const { topic, subscription, consumerId } = this.#scope;
    connection.attachConsumer(consumerId, handler);
    try {
      await connection.request(`subscribing to ${topic} as ${subscription}`, (requestId) => ({
        type: CommandType.SUBSCRIBE,
        body: command(requestId),
      }));
    } catch (error) {
      connection.detachConsumer(consumerId);
      // The request can time out here and succeed at the broker afterwards. The broker would then reject the next attempt,
      // because it already has this consumer, so the client closes it.
      if (toPulsarError(error).code === "Timeout") void this.close(connection);
      throw error;
    }
  }

  /** Throws a retryable `PulsarError` if the broker has closed the consumer since its response to SUBSCRIBE. */
  throwIfClosedMeanwhile(connection: Connection): void {
    if (connection.hasConsumer(this.#scope.consumerId)) return;
    throw connectionLost(`${this.#scope.topic}: the broker closed the consumer right after it subscribed`);
  }

  use(connection: Connection): void {
    this.#connection = connection;
  }

  /** Stops using the connection after it has ended or the broker has closed the consumer. */
  detach(): void {
    this.#connection = undefined;
  }

  /** Stops receiving commands from the broker. */
  release(): void {
    this.#connection?.detachConsumer(this.#scope.consumerId);
    this.#connection = undefined;
  }

  flow(messagePermits: number): void {
    const { consumerId } = this.#scope;
    this.#connection?.send({ type: CommandType.FLOW, body: { consumerId, messagePermits } });
  }

  /** Sends a request. `what` describes it in error messages. Rejects if the consumer is detached. */
  request(what: string, make: (requestId: number) => ClientCommand): Promise<Command> {
    const { topic } = this.#scope;
    if (this.#connection === undefined) return Promise.reject(connectionLost(`${topic}: not connected`));
    return this.#connection.request(`${what} ${topic}`, make);
  }

  /**
   * Resolves with the id of the topic's last message and the position of the subscription. The entry id is -1 if the
   * topic is empty.
   */
  async lastMessageId(): Promise<LastMessage> {
    const { consumerId, topic, partition } = this.#scope;
    const answer = await this.request("the last message id of", (requestId) => ({
      type: CommandType.GET_LAST_MESSAGE_ID,
      body: { consumerId, requestId },
    }));
    if (answer.type !== CommandType.GET_LAST_MESSAGE_ID_RESPONSE) {
      throw new PulsarError("ProtocolViolation", `the response to GET_LAST_MESSAGE_ID has the type ${answer.type}`);
    }
    const { lastMessageId, consumerMarkDeletePosition } = answer.body;
    const { ledgerId, entryId, batchIndex = -1 } = lastMessageId;
    // Calculate the batch size, which brokers omit. The last message of the topic is also the last one of its batch.
    const batchSize = batchIndex + 1;
    const last = messageIdOf({ ledgerId, entryId, batchIndex, batchSize, partition }, topic);
    return { last, markDelete: consumerMarkDeletePosition };
  }

  /** Resolves with whether the consumer has reached the broker's limit of unacknowledged messages. */
  async isBlocked(): Promise<boolean> {
    const { consumerId } = this.#scope;
    const answer = await this.request("the consumer's statistics of", (requestId) => ({
      type: CommandType.CONSUMER_STATS,
      body: { consumerId, requestId },
    }));
    return answer.type === CommandType.CONSUMER_STATS_RESPONSE && answer.body.blockedConsumerOnUnackedMsgs === true;
  }

  async unsubscribe(force: boolean): Promise<void> {
    const { consumerId } = this.#scope;
    await this.request("unsubscribing from", (requestId) => ({
      type: CommandType.UNSUBSCRIBE,
      body: { consumerId, requestId, force },
    }));
  }

  /** Acknowledges messages as part of a transaction. Rejects with the broker's error, such as `TransactionConflict`. */
  async acknowledgeIn(id: TransactionId, messageId: MessageIdData[], cumulative: boolean): Promise<void> {
    const { consumerId } = this.#scope;
    const ackType = cumulative ? CommandAckAckType.Cumulative : CommandAckAckType.Individual;
    await this.request(`acknowledging in transaction ${id} on`, (requestId) => ({
      type: CommandType.ACK,
      body: { consumerId, ackType, messageId, requestId, ...bits(id) },
    }));
  }

  /** Closes the broker's consumer. Resolves with false if that fails. The consumer then ends with the connection. */
  async close(connection: Connection): Promise<boolean> {
    const { consumerId, topic, logger } = this.#scope;
    connection.detachConsumer(consumerId);
    if (!connection.open) return false;
    try {
      await connection.request(`closing a consumer of ${topic}`, (requestId) => ({
        type: CommandType.CLOSE_CONSUMER,
        body: { consumerId, requestId },
      }));
      return true;
    } catch (error) {
      logger?.debug(`${topic}: cannot close the broker's consumer: ${String(error)}`);
      return false;
    }
  }
}

/** Creates the SUBSCRIBE command of a request. */
type Subscribing = (requestId: number) => CommandSubscribe;
