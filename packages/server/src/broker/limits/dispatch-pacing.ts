import type { Clock, Timer } from "@pulsewire/runtime";
import type { RateLimit } from "./rate-limit.ts";

/** A rate that limits the delivery of messages. */
export interface DispatchLimit {
  scope: "Subscription" | "Topic" | "Broker";
  rate: RateLimit;
}

/** How often each limit has stopped the delivery or shortened a read, with Pulsar's names. */
export interface DispatchThrottling {
  dispatchThrottledMsgEventsBySubscriptionLimit: number;
  dispatchThrottledBytesEventsBySubscriptionLimit: number;
  dispatchThrottledMsgEventsByTopicLimit: number;
  dispatchThrottledBytesEventsByTopicLimit: number;
  dispatchThrottledMsgEventsByBrokerLimit: number;
  dispatchThrottledBytesEventsByBrokerLimit: number;
}

export const NOT_THROTTLED: DispatchThrottling = {
  dispatchThrottledMsgEventsBySubscriptionLimit: 0,
  dispatchThrottledBytesEventsBySubscriptionLimit: 0,
  dispatchThrottledMsgEventsByTopicLimit: 0,
  dispatchThrottledBytesEventsByTopicLimit: 0,
  dispatchThrottledMsgEventsByBrokerLimit: 0,
  dispatchThrottledBytesEventsByBrokerLimit: 0,
};

const NO_LIMITS: readonly DispatchLimit[] = [];

export interface DispatchPacingOptions {
  clock: Clock;
  /** Returns the limits. Called before the first read, and again after `changed`. */
  limits(): readonly DispatchLimit[];
  /** Returns whether the limits apply at the moment. Default: they always apply. */
  applies?(): boolean;
  /** Returns whether a batch counts as one message (`dispatchThrottlingOnBatchMessageEnabled`). Default: false. */
  countsBatches?(): boolean;
  /** Called when the delivery can continue. */
  onReady(): void;
}

/** Limits the rate at which a subscription delivers messages. */
export class DispatchPacing {
  readonly #options: DispatchPacingOptions;
  readonly #throttled: DispatchThrottling = { ...NOT_THROTTLED };
  #limits: readonly DispatchLimit[] | undefined;
  #timer: Timer | undefined;

  constructor(options: DispatchPacingOptions) {
    this.#options = options;
  }

  get throttled(): DispatchThrottling {
    return { ...this.#throttled };
  }

  /** Returns whether the delivery has to wait. If so, `onReady` is called later. Called before each read. */
  mustWait(): boolean {
    if (this.#timer !== undefined) return true;
    const limits = this.#activeLimits();
    if (limits.length === 0) return false;
    let delayMs = 0;
    for (const { scope, rate } of limits) {
      const { messages, bytes } = rate.waitMs();
      if (messages > 0) this.#throttled[`dispatchThrottledMsgEventsBy${scope}Limit`]++;
      if (bytes > 0) this.#throttled[`dispatchThrottledBytesEventsBy${scope}Limit`]++;
      delayMs = Math.max(delayMs, messages, bytes);
    }
    if (delayMs === 0) return false;
    this.#timer = this.#options.clock.setTimer(delayMs, () => this.changed());
    return true;
  }

  /** Returns the limits of the next read. Both are at least 1. */
  readable(entriesMax: number, bytesMax: number, messagesPerEntry: number): { entries: number; bytes: number } {
    let entries = entriesMax;
    let bytes = bytesMax;
    for (const { scope, rate } of this.#activeLimits()) {
      const available = rate.available();
      const perEntry = this.#options.countsBatches?.() ? 1 : messagesPerEntry;
      if (available.messages / perEntry < entries) this.#throttled[`dispatchThrottledMsgEventsBy${scope}Limit`]++;
      if (available.bytes < bytes) this.#throttled[`dispatchThrottledBytesEventsBy${scope}Limit`]++;
      entries = Math.min(entries, Math.max(1, Math.ceil(available.messages / perEntry)));
      bytes = Math.min(bytes, Math.max(1, Math.ceil(available.bytes)));
    }
    return { entries, bytes };
  }

  delivered(entries: number, messages: number, bytes: number): void {
    for (const { rate } of this.#activeLimits()) rate.take(this.#options.countsBatches?.() ? entries : messages, bytes);
  }

  /** Called when the limits may have changed. */
  changed(): void {
    this.#limits = undefined;
    if (this.#timer === undefined) return;
    this.stop();
    this.#options.onReady();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #activeLimits(): readonly DispatchLimit[] {
    this.#limits ??= this.#options.limits();
    return this.#limits.length === 0 || this.#options.applies?.() === false ? NO_LIMITS : this.#limits;
  }
}
