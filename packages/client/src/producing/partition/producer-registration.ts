import {
  type Command,
  type CommandProducer,
  type CommandProducerSuccess,
  ProducerAccessMode,
} from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Logger, Timer } from "@pulsewire/runtime";
import { canFence, isPulsar2 } from "../../connection/broker-abilities.ts";
import type { Connection } from "../../connection/connection.ts";
import type { ProducerHandler } from "../../connection/handlers.ts";
import type { ClientContext } from "../../context/client-context.ts";
import { offerToWrite } from "../../context/schema-offers.ts";
import { connectionLost, PulsarError, type PulsarErrorCode, toPulsarError } from "../../errors/errors.ts";
import { type SchemaInfo, schemaMessage } from "../../schema/schema-info.ts";
import type { ResolvedProducerOptions } from "../options/producer-options.ts";
import { watchQueue } from "./queue-watch.ts";

/** Errors that end a producer even if it has been attached, besides those of a missing topic. */
export const FINAL_FOR_PRODUCER: ReadonlySet<PulsarErrorCode> = new Set<PulsarErrorCode>([
  "IncompatibleSchema",
  "InvalidTopicName",
  "ProducerFenced",
  "TopicTerminatedError",
  "Unsupported",
  "UnsupportedVersionError",
]);

/** Time in ms in which a broker notices that the holder of a name is gone. Pulsar 2 only does so with its keep-alive. */
const STALE_HOLDER_MS = { current: 10_000, pulsar2: 90_000 };

/**
 * Registers a producer with brokers. Each attempt has a higher epoch than the one before, so that it replaces an
 * earlier registration that the broker still knows.
 */
export class ProducerRegistration {
  readonly producerId: number;
  readonly #logger: Logger;
  readonly #options: ResolvedProducerOptions;
  readonly #topic: string;
  readonly #context: ClientContext;
  /** `undefined` lets the broker assign a name. */
  #name: string | undefined;
  #nameTakenSinceMs: number | undefined;
  /** Set while the producer waits for exclusive access. */
  #leaveQueue: (() => void) | undefined;
  /** What the topic has accepted. Pulsar accepts it again, whatever versions follow. */
  #definition: SchemaInfo | undefined;
  #epoch = 0;
  #topicEpoch: number | undefined;

  constructor(
    context: ClientContext,
    options: ResolvedProducerOptions,
    topic: string,
    producerId: number,
    name: string | undefined,
  ) {
    this.#context = context;
    this.#name = name;
    this.#logger = context.logger;
    this.#options = options;
    this.#topic = topic;
    this.producerId = producerId;
  }

  /** Forgets the topic's epoch and an assigned name. Another cluster gives the same ones to other producers. */
  onOtherCluster(): void {
    this.#topicEpoch = undefined;
    this.#definition = undefined;
    this.forgetName();
  }

  /** Asks for a new name next time, unless the application has chosen one. Returns whether that changes anything. */
  forgetName(): boolean {
    const before = this.#name;
    this.#name = this.#options.producerName === undefined ? undefined : before;
    this.#nameTakenSinceMs = undefined;
    return this.#name !== before;
  }

  /**
   * Registers the producer. Rejects with a `PulsarError`.
   *
   * A cluster that has lost its data can have assigned the name again, so a name that is taken is given up. But the holder
   * can also be this producer's previous connection, and entries in limbo are only deduplicated under their old name.
   */
  async register(connection: Connection, handler: ProducerHandler, inLimbo: boolean): Promise<CommandProducerSuccess> {
    try {
      return await this.#request(connection, handler);
    } catch (error) {
      const { code, message } = toPulsarError(error);
      if (code !== "ProducerBusy" || !message.includes("already connected")) throw error;
      const nowMs = this.#context.runtime.clock.monotonicMs();
      this.#nameTakenSinceMs ??= nowMs;
      const mayBeOwn = nowMs - this.#nameTakenSinceMs < STALE_HOLDER_MS[isPulsar2(connection) ? "pulsar2" : "current"];
      if ((inLimbo && mayBeOwn) || !this.forgetName()) throw error;
      return this.#request(connection, handler);
    }
  }

  async #request(connection: Connection, handler: ProducerHandler): Promise<CommandProducerSuccess> {
    if (this.#options.accessMode === "ExclusiveWithFencing" && !canFence(connection)) {
      const detail = `${this.#topic}: the access mode ExclusiveWithFencing needs Pulsar 2.11 or later`;
      throw new PulsarError("Unsupported", `${detail}; use Exclusive or WaitForExclusive`);
    }
    connection.attachProducer(this.producerId, handler);
    try {
      const { migratedToUrl } = handler;
      const offered = { topic: this.#topic, schema: this.#options.schema, accepted: this.#definition, migratedToUrl };
      const answer = await offerToWrite(this.#context, offered, (info) => this.#ask(connection, handler, info));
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
      this.#name = answer.body.producerName;
      this.#nameTakenSinceMs = undefined;
      return answer.body;
    } catch (error) {
      connection.detachProducer(this.producerId);
      // Close the producer that the broker may have created. It would block the next attempt.
      if (toPulsarError(error).code === "Timeout" && connection.open) void this.withdraw(connection);
      throw error;
    }
  }

  /** Sends PRODUCER, and waits in the broker's queue if necessary. */
  async #ask(connection: Connection, handler: ProducerHandler, info: SchemaInfo | undefined): Promise<Command> {
    const topic = this.#topic;
    const body = this.#command(info);
    const left = Promise.withResolvers<never>();
    const leave = (): void => {
      if (this.#leaveQueue !== leave) return;
      void this.withdraw(connection);
      left.reject(connectionLost(`${topic}: the producer is no longer in the broker's queue`));
    };
    const { stalls } = this.#context;
    const { queued } = this.#options;
    let watch: Timer | undefined;
    const onQueued = (): void => {
      this.#leaveQueue = leave;
      queued.add(this);
      // A standby is healthy, so its wait deserves no warning.
      stalls.report(this, { kind: "producer", level: "info", topic, reason: "a producer waits for exclusive access" });
      watch ??= watchQueue(this.#context, connection, { topic, schema: body.schema, encrypted: body.encrypted }, leave);
      handler.onQueued?.();
    };
    const answer = connection.request(
      `creating a producer on ${topic}`,
      (requestId) => ({ type: CommandType.PRODUCER, body: { requestId, ...body } }),
      undefined,
      onQueued,
    );
    try {
      const success = await Promise.race([answer, left.promise]);
      this.#definition = info;
      stalls.resolve(this);
      return success;
    } finally {
      queued.delete(this);
      stalls.forget(this);
      this.#leaveQueue = undefined;
      watch?.cancel();
    }
  }

  /** Ends a wait for exclusive access, if any. */
  leaveQueue(): void {
    this.#leaveQueue?.();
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

  #command(info: SchemaInfo | undefined): Omit<CommandProducer, "requestId"> {
    const { producerName, properties, accessMode, initialSubscriptionName } = this.#options;
    return {
      topic: this.#topic,
      producerId: this.producerId,
      producerName: this.#name,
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
      schema: schemaMessage(info),
    };
  }
}
