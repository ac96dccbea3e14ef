import { type ScalableConsumerAssignment, ScalableConsumerType, type TopicName } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Timer } from "@pulsewire/runtime";
import type { Connection } from "../connection/connection.ts";
import type { WatchHandler, WatchUpdate } from "../connection/handlers.ts";
import { isTls } from "../connection/service-url.ts";
import type { ClientContext } from "../context/client-context.ts";
import { retrying } from "../context/retry.ts";
import { RetryTimer } from "../context/retry-timer.ts";
import { AlreadyClosedError, connectionLost, type PulsarError, toPulsarError } from "../errors/errors.ts";
import { checkPartitions } from "../lookup/partition-limit.ts";
import { checkDistinct, isRecreated, type TopicLayout } from "./layout.ts";
import { LayoutWatch, readLayout } from "./layout-watch.ts";

export interface StreamRegistrationOptions {
  readonly context: ClientContext;
  readonly topic: TopicName;
  readonly subscription: string;
  /** The controller recognizes a consumer by its name, also on a new connection. */
  readonly consumerName: string;
  onAssigned(assignment: ScalableConsumerAssignment): void;
}

type State =
  | { kind: "registering" }
  | { kind: "registered"; connection: Connection }
  | { kind: "waiting"; timer: Timer }
  /** The controller has reported that the topic does not exist. */
  | { kind: "missing" }
  | { kind: "closed" };

/**
 * Registers a stream consumer with the controller of its topic, which assigns segments to it. Registers again if the
 * connection is lost or another broker becomes the controller.
 */
export class StreamRegistration implements WatchHandler {
  readonly #options: StreamRegistrationOptions;
  readonly #consumerId: number;
  readonly #backoff: RetryTimer;
  #state: State = { kind: "registering" };
  #epoch = -1;
  /** The number of assignments so far. */
  #updates = 0;
  /** Follows the layout, because the controller does not report that the topic was deleted and created again. */
  #watch: LayoutWatch | undefined;

  constructor(options: StreamRegistrationOptions) {
    this.#options = options;
    this.#consumerId = options.context.nextId();
    this.#backoff = new RetryTimer(options.context);
  }

  /** Registers for the first time. Creates the topic if it is missing. Rejects with a `PulsarError`. */
  open(): Promise<void> {
    return retrying(this.#options.context, () => this.#register());
  }

  /**
   * Registers again, because a segment does not exist. Accepts any assignment then, because the topic may be a new one.
   * Resolves with whether the topic exists.
   */
  async renew(): Promise<boolean> {
    if (!(await this.#exists()) || this.#closed) return false;
    this.#registerAgain();
    return true;
  }

  #registerAgain(): void {
    const before = this.#state;
    this.#epoch = -1;
    if (before.kind === "registered") before.connection.detachWatch(this.#consumerId);
    if (before.kind === "registered" || before.kind === "missing") this.#wait();
  }

  /** Leaves the subscription, so that other consumers get the segments immediately. */
  async close(): Promise<void> {
    const before = this.#state;
    this.#state = { kind: "closed" };
    this.#watch?.close();
    if (before.kind === "waiting") before.timer.cancel();
    if (before.kind === "registered") await this.#leave(before.connection);
  }

  onUpdate({ type, body }: WatchUpdate): void {
    if (type === CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE) this.#assign(body.assignment);
  }

  onDetached(): void {
    if (this.#state.kind === "registered") this.#wait();
  }

  async #register(): Promise<void> {
    const { context, topic, subscription, consumerName } = this.#options;
    const connection = await this.#controller();
    this.#throwIfClosed();
    const consumerId = this.#consumerId;
    connection.attachWatch(consumerId, this);
    try {
      const before = this.#updates;
      const answer = await connection.request(`registering a consumer of ${topic}`, (requestId) => ({
        type: CommandType.SCALABLE_TOPIC_SUBSCRIBE,
        body: {
          requestId,
          topic: String(topic),
          subscription,
          consumerName,
          consumerId,
          consumerType: ScalableConsumerType.STREAM,
        },
      }));
      if (this.#closed) await this.#leave(connection);
      this.#throwIfClosed();
      if (!connection.open) throw connectionLost(`${topic}: disconnected`);
      this.#state = { kind: "registered", connection };
      this.#backoff.reset();
      // Skip the assignment in the response if a later one has already arrived.
      const isLatest = this.#updates === before;
      if (answer.type === CommandType.SCALABLE_TOPIC_SUBSCRIBE_RESPONSE && isLatest)
        this.#assign(answer.body.assignment);
    } catch (error) {
      connection.detachWatch(consumerId);
      context.logger.debug(`${topic}: cannot register the consumer ${consumerName}: ${String(error)}`);
      throw error;
    }
  }

  /** Connects to the controller. Any broker can become the controller if the topic has none. */
  async #controller(): Promise<Connection> {
    const { context } = this.#options;
    const { controllerUrl, controllerUrlTls } = await this.#follow(this.#updates === 0);
    const url = isTls(context.service.serviceUrl) ? controllerUrlTls : controllerUrl;
    if (url === undefined || url === "") return context.lookup.serviceConnection();
    return context.pool.get(await context.lookup.assignedBroker(url), 0);
  }

  /** Reads the layout, and registers again when another topic has replaced this one. */
  #follow(mayCreate: boolean): Promise<TopicLayout> {
    const { context, topic } = this.#options;
    let known: TopicLayout | undefined;
    const onLayout = (layout: TopicLayout): void => {
      const wasReplaced = known !== undefined && isRecreated(layout, known);
      known = layout;
      if (wasReplaced) this.#registerAgain();
    };
    this.#watch?.close();
    this.#watch = new LayoutWatch({ context, topic, mayCreate, onLayout, onLost: () => undefined });
    return this.#watch.open();
  }

  /** Resolves with whether the topic exists. Assumes so if no broker answers. */
  async #exists(): Promise<boolean> {
    try {
      await readLayout(this.#options.context, this.#options.topic);
      return true;
    } catch (error) {
      return toPulsarError(error).code !== "TopicNotFound";
    }
  }

  #assign(assignment: ScalableConsumerAssignment | undefined): void {
    // Ignore an outdated assignment. Several assignments can have the same epoch.
    if (assignment === undefined || this.#closed || assignment.layoutEpoch < this.#epoch) return;
    const { context, topic } = this.#options;
    const names = (assignment.segments ?? []).map(({ segmentTopic }) => segmentTopic);
    try {
      checkPartitions(String(topic), names.length, context.maxPartitions);
      checkDistinct(topic, names);
    } catch (error) {
      context.logger.warn(`ignoring an invalid assignment of segments: ${toPulsarError(error).message}`);
      return;
    }
    this.#epoch = assignment.layoutEpoch;
    this.#updates++;
    this.#options.onAssigned(assignment);
  }

  #wait(error?: PulsarError): void {
    const again = (): void => {
      this.#state = { kind: "registering" };
      this.#register().catch((error) => this.#onFailed(error));
    };
    const timer = this.#backoff.setTimer(this.#backoff.nextMs(true, error), again);
    this.#state = { kind: "waiting", timer };
  }

  #onFailed(reason: unknown): void {
    if (this.#closed) return;
    const { context, topic } = this.#options;
    const error = toPulsarError(reason);
    // The consumers of the segments report that the topic has been deleted, or that the client is closed.
    if (error.code === "AlreadyClosed") return;
    if (error.code === "TopicNotFound") {
      this.#state = { kind: "missing" };
      return;
    }
    context.logger[this.#backoff.logLevel](`${topic}: cannot reach the controller, retrying: ${error.message}`);
    this.#wait(error);
  }

  get #closed(): boolean {
    return this.#state.kind === "closed";
  }

  #throwIfClosed(): void {
    if (this.#closed) throw new AlreadyClosedError(`the consumer of ${this.#options.topic} is closed`);
  }

  async #leave(connection: Connection): Promise<void> {
    connection.detachWatch(this.#consumerId);
    const { context, topic } = this.#options;
    try {
      await connection.request(`leaving ${topic}`, (requestId) => ({
        type: CommandType.SCALABLE_TOPIC_UNSUBSCRIBE,
        body: { requestId, consumerId: this.#consumerId },
      }));
    } catch (error) {
      context.logger.debug(`${topic}: cannot remove the consumer from its subscription: ${String(error)}`);
    }
  }
}
