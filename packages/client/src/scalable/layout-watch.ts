import type { CommandScalableTopicUpdate, TopicName } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import { TimeLimit, type Timer } from "@pulsewire/runtime";
import type { Connection } from "../connection/connection.ts";
import type { WatchHandler, WatchUpdate } from "../connection/handlers.ts";
import type { ClientContext } from "../context/client-context.ts";
import { RetryTimer } from "../context/retry-timer.ts";
import {
  ConnectionError,
  PulsarError,
  type PulsarErrorCode,
  ServerResponseError,
  TimeoutError,
  toPulsarError,
} from "../errors/errors.ts";
import { checkPartitions } from "../lookup/partition-limit.ts";
import { checkDistinct, isRecreated, layoutOf, type TopicLayout } from "./layout.ts";

/** Errors that end a watch. After other errors, it asks again. */
const FINAL: ReadonlySet<PulsarErrorCode> = new Set<PulsarErrorCode>(["AlreadyClosed", "TopicNotFound"]);

export interface LayoutWatchOptions {
  readonly context: ClientContext;
  readonly topic: TopicName;
  /** Whether the broker can create the topic if it is missing. Default true. */
  readonly mayCreate?: boolean;
  /** Called with each layout, also with the first one. Not called with outdated layouts. */
  onLayout(layout: TopicLayout): void;
  /** Called with the error of each attempt to read the layout. */
  onAttemptFailed?(error: PulsarError): void;
  /** Called if the topic has been deleted. The watch has ended then. */
  onLost(error: PulsarError): void;
}

type State =
  | { kind: "connecting" }
  | { kind: "asking"; connection: Connection; timer: Timer }
  | { kind: "watching"; connection: Connection }
  | { kind: "waiting"; timer: Timer }
  | { kind: "ended" };

/**
 * Receives the layout of a scalable topic from the broker whenever it changes. Asks again after the connection has been
 * lost, until the watch is closed.
 */
export class LayoutWatch implements WatchHandler {
  readonly #options: LayoutWatchOptions;
  readonly #sessionId: number;
  readonly #backoff: RetryTimer;
  readonly #first: PromiseWithResolvers<TopicLayout> = Promise.withResolvers();
  readonly #firstLimit: TimeLimit;
  /** Resolves with true after the next layout, or with false at the end of the watch. */
  #next: PromiseWithResolvers<boolean> = Promise.withResolvers();
  #stopListening: () => void = () => undefined;
  #layout: TopicLayout | undefined;
  /** Layouts with a lower epoch are outdated. -1 while any layout is accepted. */
  #epoch = -1;
  #state: State = { kind: "connecting" };

  constructor(options: LayoutWatchOptions) {
    const { runtime, nextId, operationTimeoutMs } = options.context;
    this.#options = options;
    this.#sessionId = nextId();
    this.#backoff = new RetryTimer(options.context, true);
    this.#firstLimit = new TimeLimit(runtime.clock, operationTimeoutMs);
  }

  /** Resolves with the first layout. Creates the topic if it is missing and the broker allows it. Can be called once. */
  open(): Promise<TopicLayout> {
    this.#stopListening = this.#options.context.waits.onEnd((error) => this.#end(error));
    this.#firstLimit.start();
    void this.#ask();
    return this.#first.promise.finally(() => this.#firstLimit.cancel());
  }

  /** Whether a broker would report the next layout. */
  get isConnected(): boolean {
    return this.#state.kind === "watching";
  }

  /** Whether the layout has been read since the last call of `refresh`. */
  get isCurrent(): boolean {
    return this.#epoch >= 0;
  }

  /**
   * Asks for the layout again, because a segment does not exist. Accepts any layout then, because the topic may be a new
   * one. Resolves with whether the topic exists.
   */
  refresh(): Promise<boolean> {
    this.#epoch = -1;
    if (this.#state.kind === "watching") {
      this.#withdraw(this.#state.connection);
      void this.#ask();
    }
    return this.#next.promise;
  }

  /** Ends the watch. */
  close(): void {
    const connection = this.#connection;
    this.#end(new ConnectionError("ConnectionClosed", `${this.#options.topic}: the watch of the layout was closed`));
    if (connection !== undefined) this.#withdraw(connection);
  }

  onUpdate({ type, body }: WatchUpdate): void {
    if (type !== CommandType.SCALABLE_TOPIC_UPDATE) return;
    const state = this.#state;
    if (state.kind !== "asking" && state.kind !== "watching") return;
    if (state.kind === "asking") state.timer.cancel();
    if (body.dag === undefined) {
      state.connection.detachWatch(this.#sessionId);
      this.#onFailed(explained(this.#options.topic, body));
      return;
    }
    const { topic, context } = this.#options;
    let layout: TopicLayout;
    try {
      checkPartitions(String(topic), body.dag.segments?.length ?? 0, context.maxPartitions);
      layout = layoutOf(topic, body.dag);
      checkDistinct(
        topic,
        layout.segments.map((segment) => segment.topic),
      );
    } catch (error) {
      this.#withdraw(state.connection);
      this.#onFailed(toPulsarError(error));
      return;
    }
    this.#state = { kind: "watching", connection: state.connection };
    this.#backoff.reset();
    // Ignore an outdated layout from another broker.
    if (layout.epoch < this.#epoch && (this.#layout === undefined || !isRecreated(layout, this.#layout))) return;
    this.#epoch = layout.epoch;
    this.#layout = layout;
    this.#options.onLayout(layout);
    this.#first.resolve(layout);
    this.#next.resolve(true);
    this.#next = Promise.withResolvers();
  }

  onDetached(): void {
    if (this.#state.kind === "asking") this.#state.timer.cancel();
    if (this.#state.kind === "asking" || this.#state.kind === "watching") this.#wait();
  }

  async #ask(): Promise<void> {
    const { context, topic, mayCreate = true } = this.#options;
    const connecting: State = { kind: "connecting" };
    this.#state = connecting;
    try {
      const connection = await context.lookup.serviceConnection();
      if (this.#state !== connecting) return;
      if (connection.handshake?.featureFlags?.supportsScalableTopics !== true) {
        throw new PulsarError(
          "Unsupported",
          `${topic}: the broker does not support scalable topics, which need Pulsar 5`,
        );
      }
      const { operationTimeoutMs: timeoutMs, runtime } = context;
      const late = (): void => {
        connection.onTimeout();
        this.#withdraw(connection);
        this.#onFailed(new TimeoutError(`the layout of ${topic}: no response within ${timeoutMs} ms`));
      };
      this.#state = { kind: "asking", connection, timer: new TimeLimit(runtime.clock, timeoutMs, late).start() };
      connection.attachWatch(this.#sessionId, this);
      const createIfMissing = mayCreate && this.#layout === undefined;
      const body = { sessionId: this.#sessionId, topic: String(topic), createIfMissing };
      connection.send({ type: CommandType.SCALABLE_TOPIC_LOOKUP, body });
      if (connection.closed) this.onDetached();
    } catch (error) {
      if (this.#state === connecting) this.#onFailed(toPulsarError(error));
    }
  }

  #onFailed(error: PulsarError): void {
    const { context, topic } = this.#options;
    this.#options.onAttemptFailed?.(error);
    const isFirst = this.#layout === undefined;
    const isLate = this.#firstLimit.remainingMs === 0;
    if (isFirst ? !error.retryable || isLate : FINAL.has(error.code)) {
      this.#end(error);
      if (!isFirst) this.#options.onLost(error);
      return;
    }
    context.logger[this.#backoff.logLevel](`${topic}: cannot read the layout, retrying: ${error.message}`);
    this.#wait(error);
  }

  #wait(error?: PulsarError): void {
    // Keep the process alive, because messages may be waiting for the next layout.
    const timer = this.#backoff.setTimer(this.#backoff.nextMs(true, error), () => void this.#ask(), {
      keepAlive: true,
    });
    this.#state = { kind: "waiting", timer };
  }

  #end(error: PulsarError): void {
    this.#stopListening();
    if (this.#state.kind === "waiting" || this.#state.kind === "asking") this.#state.timer.cancel();
    this.#state = { kind: "ended" };
    this.#first.reject(error);
    this.#next.resolve(false);
  }

  get #connection(): Connection | undefined {
    const state = this.#state;
    return state.kind === "asking" || state.kind === "watching" ? state.connection : undefined;
  }

  #withdraw(connection: Connection): void {
    connection.detachWatch(this.#sessionId);
    if (connection.open) {
      connection.send({ type: CommandType.SCALABLE_TOPIC_CLOSE, body: { sessionId: this.#sessionId } });
    }
  }
}

/** Resolves with the current layout of a scalable topic. Rejects with a `PulsarError`. */
export async function readLayout(context: ClientContext, topic: TopicName): Promise<TopicLayout> {
  const ignore = (): void => undefined;
  const watch = new LayoutWatch({ context, topic, mayCreate: false, onLayout: ignore, onLost: ignore });
  const layout = await watch.open();
  watch.close();
  return layout;
}

/** Returns the broker's error. If the topic is missing, adds how to use a regular topic of the same name. */
function explained(
  topic: TopicName,
  { error = 0, message = "no reason given" }: CommandScalableTopicUpdate,
): PulsarError {
  const reason = new ServerResponseError(error, message);
  if (reason.code !== "TopicNotFound") return reason;
  const name = `${topic.namespace}/${topic.localName}`;
  const advice = `If ${topic.localName} is a regular topic, use persistent://${name}, or make it scalable with POST /admin/v2/scalable/${name}/migrate`;
  return new ServerResponseError(error, `${message}. ${advice}`);
}
