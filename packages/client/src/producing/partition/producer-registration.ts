import {
  type CommandProducer,
  type CommandProducerSuccess,
  CommandType,
  ProducerAccessMode,
} from "@pulsewire/protocol";
import { canFence } from "../../connection/broker-abilities.ts";
import type { Connection } from "../../connection/connection.ts";
import type { ProducerHandler } from "../../connection/handlers.ts";
import { connectionLost, PulsarError, type PulsarErrorCode, toPulsarError } from "../../errors/errors.ts";
import type { Logger } from "../../kit/logger.ts";
import { schemaMessage } from "../../schema/schema-info.ts";
import type { ResolvedProducerOptions } from "../options/producer-options.ts";

/** Errors that a retry cannot resolve. */
export const FINAL_FOR_PRODUCER: ReadonlySet<PulsarErrorCode> = new Set<PulsarErrorCode>([
  "AuthorizationError",
  "IncompatibleSchema",
  "InvalidTopicName",
  "NotAllowedError",
  "ProducerFenced",
  "TopicNotFound",
  "TopicTerminatedError",
  "Unsupported",
  "UnsupportedVersionError",
]);

/**
 * Registers a producer with brokers. Each attempt has a higher epoch than the one before, so that it replaces an
 * earlier registration that the broker still knows.
 */
export class ProducerRegistration {
  readonly producerId: number;
  readonly #logger: Logger;
  readonly #options: ResolvedProducerOptions;
  readonly #topic: string;
  #epoch = 0;
  #topicEpoch: number | undefined;

  constructor(logger: Logger, options: ResolvedProducerOptions, topic: string, producerId: number) {
    this.#logger = logger;
    this.#options = options;
    this.#topic = topic;
    this.producerId = producerId;
  }

  /** Forgets the topic's epoch, because the topic was migrated to another cluster with its own epochs. */
  onMigrated(): void {
    this.#topicEpoch = undefined;
  }

  /** Registers the producer. An empty `name` lets the broker assign one. Rejects with a `PulsarError`. */
  async register(connection: Connection, handler: ProducerHandler, name: string): Promise<CommandProducerSuccess> {
    if (this.#options.accessMode === "ExclusiveWithFencing" && !canFence(connection)) {
      const detail = `${this.#topic}: the access mode ExclusiveWithFencing needs Pulsar 2.11 or later`;
      throw new PulsarError("Unsupported", `${detail}; use Exclusive or WaitForExclusive`);
    }
    connection.attachProducer(this.producerId, handler);
    try {
      const answer = await connection.request(
        `creating a producer on ${this.#topic}`,
        (requestId) => ({
          type: CommandType.PRODUCER,
          body: this.#command(requestId, name),
        }),
        undefined,
        () => handler.onQueued?.(),
      );
      if (answer.type !== CommandType.PRODUCER_SUCCESS) {
        throw new PulsarError(
          "ProtocolViolation",
          `the broker responded to PRODUCER with a command of type ${answer.type}`,
        );
      }
      if (!connection.hasProducer(this.producerId)) {
        const detail = `${this.#topic}: the broker closed the producer right after it was created`;
        throw connectionLost(detail);
      }
      this.#topicEpoch = answer.body.topicEpoch;
      return answer.body;
    } catch (error) {
      connection.detachProducer(this.producerId);
      // Close the producer that the broker may have created. It would block the next attempt.
      if (toPulsarError(error).code === "Timeout" && connection.open) void this.withdraw(connection);
      throw error;
    }
  }

  /** Closes the broker's producer. Never rejects: if the request fails, the producer ends with the connection. */
  async withdraw(connection: Connection): Promise<void> {
    connection.detachProducer(this.producerId);
    try {
      await connection.request(`closing a producer on ${this.#topic}`, (requestId) => ({
        type: CommandType.CLOSE_PRODUCER,
        body: { producerId: this.producerId, requestId },
      }));
    } catch (error) {
      this.#logger.debug(`${this.#topic}: cannot close the broker's producer: ${String(error)}`);
    }
  }

  #command(requestId: number, name: string): CommandProducer {
    const { producerName, properties, accessMode, initialSubscriptionName, schema } = this.#options;
    return {
      topic: this.#topic,
      producerId: this.producerId,
      requestId,
      producerName: name === "" ? undefined : name,
      userProvidedProducerName: producerName !== undefined,
      metadata: Object.entries(properties ?? {}).map(([key, value]) => ({ key, value })),
      encrypted: this.#options.encryptionKeys.length > 0 ? true : undefined,
      epoch: this.#epoch++,
      topicEpoch: this.#topicEpoch,
      producerAccessMode: ProducerAccessMode[accessMode],
      // Any producer can send in a transaction later. Without this flag, Pulsar 2.10 to 3.2 do not prepare the topic's
      // transaction buffer, and deliver aborted messages. Brokers without transactions ignore it.
      txnEnabled: true,
      initialSubscriptionName,
      schema: schemaMessage(schema?.info),
    };
  }
}
