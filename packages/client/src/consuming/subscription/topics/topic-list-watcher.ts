import * as CommandType from "@pulsewire/protocol/command-types";
import type { Timer } from "@pulsewire/runtime";
import type { Connection } from "../../../connection/connection.ts";
import type { WatchHandler, WatchUpdate } from "../../../connection/handlers.ts";
import type { ClientContext } from "../../../context/client-context.ts";
import { RetryTimer } from "../../../context/retry-timer.ts";
import { type PulsarError, toPulsarError } from "../../../errors/errors.ts";
import type { TopicsPattern } from "../../options/topics-pattern.ts";

export interface TopicListWatcherOptions {
  readonly context: ClientContext;
  readonly pattern: TopicsPattern;
  /** Called with all current topics after each successful start of the watch. */
  onTopics(topics: readonly string[]): void;
  onChange(added: readonly string[], deleted: readonly string[]): void;
  /** Called if the broker or its proxy has no watches. */
  onUnsupported(): void;
}

/**
 * The state of the watch.
 *
 * - `opening`: the watch is being started. `missed` contains changes that arrived right after the broker's response,
 *   before the client processed the response.
 * - `unsupported`: the broker does not support watches, so only regular checks detect changes.
 */
type State =
  | { kind: "watching"; connection: Connection }
  | { kind: "opening"; missed: { added: readonly string[]; deleted: readonly string[] }[] }
  | { kind: "waiting"; timer: Timer }
  | { kind: "unsupported" }
  | { kind: "ended" };

/**
 * Receives notifications about new and deleted topics from the broker. Restarts the watch whenever the connection ends.
 */
export class TopicListWatcher implements WatchHandler {
  readonly #options: TopicListWatcherOptions;
  readonly #watcherId: number;
  readonly #backoff: RetryTimer;
  #state: State = { kind: "opening", missed: [] };

  constructor(options: TopicListWatcherOptions) {
    this.#options = options;
    this.#watcherId = options.context.nextId();
    this.#backoff = new RetryTimer(options.context);
  }

  start(): void {
    void this.#open();
  }

  onUpdate({ type, body }: WatchUpdate): void {
    if (type !== CommandType.WATCH_TOPIC_UPDATE) return;
    const { newTopics: added = [], deletedTopics: deleted = [] } = body;
    if (this.#state.kind === "watching") this.#options.onChange(added, deleted);
    else if (this.#state.kind === "opening") this.#state.missed.push({ added, deleted });
  }

  onDetached(): void {
    if (this.#state.kind === "watching") this.#wait();
  }

  /** Stops the watch. */
  async close(): Promise<void> {
    const before = this.#state;
    this.#state = { kind: "ended" };
    if (before.kind === "waiting") before.timer.cancel();
    if (before.kind === "watching") await this.#withdraw(before.connection);
  }

  async #open(): Promise<void> {
    const { context, pattern } = this.#options;
    const opening: State & { kind: "opening" } = { kind: "opening", missed: [] };
    this.#state = opening;
    try {
      const connection = await context.lookup.serviceConnection(pattern.namespace);
      if (this.#ended) return;
      if (connection.handshake?.featureFlags?.supportsTopicWatchers !== true) {
        this.#state = { kind: "unsupported" };
        this.#options.onUnsupported();
        return;
      }
      connection.attachWatch(this.#watcherId, this);
      const answer = await connection.request(`watching the topics of ${pattern.namespace}`, (requestId) => ({
        type: CommandType.WATCH_TOPIC_LIST,
        body: {
          requestId,
          watcherId: this.#watcherId,
          namespace: pattern.namespace,
          topicsPattern: pattern.forBroker,
        },
      }));
      // Close the broker's watcher too if this one was closed during the request.
      if (this.#ended) {
        await this.#withdraw(connection);
        return;
      }
      if (!connection.open || answer.type !== CommandType.WATCH_TOPIC_LIST_SUCCESS) return this.#wait();
      this.#state = { kind: "watching", connection };
      this.#backoff.reset();
      this.#options.onTopics(answer.body.topic ?? []);
      for (const { added, deleted } of opening.missed) this.#options.onChange(added, deleted);
    } catch (error) {
      this.#onFailed(error);
    }
  }

  get #ended(): boolean {
    return this.#state.kind === "ended";
  }

  #onFailed(error: unknown): void {
    if (this.#ended) return;
    const failure = toPulsarError(error);
    const { context, pattern } = this.#options;
    context.logger[this.#backoff.logLevel](`cannot watch the topics of ${pattern.namespace}: ${failure.message}`);
    if (failure.retryable || failure.code === "AuthenticationError") this.#wait(failure);
    else this.#state = { kind: "unsupported" };
  }

  #wait(error?: PulsarError): void {
    const timer = this.#backoff.setTimer(this.#backoff.nextMs(true, error), () => void this.#open());
    this.#state = { kind: "waiting", timer };
  }

  async #withdraw(connection: Connection): Promise<void> {
    connection.detachWatch(this.#watcherId);
    const { context, pattern } = this.#options;
    try {
      await connection.request(`stopping to watch ${pattern.namespace}`, (requestId) => ({
        type: CommandType.WATCH_TOPIC_LIST_CLOSE,
        body: { requestId, watcherId: this.#watcherId },
      }));
    } catch (error) {
      context.logger.debug(`cannot stop watching ${pattern.namespace}: ${String(error)}`);
    }
  }
}
