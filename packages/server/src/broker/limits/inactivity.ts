import type { Clock } from "@pulsewire/runtime";
import type { InactiveTopicPolicies } from "../policies/delivery-policies.ts";

export interface InactivityOptions {
  clock: Pick<Clock, "monotonicMs">;
  /** Returns the current policies. */
  policies(): InactiveTopicPolicies;
  /** Returns whether producers or other topics use the topic. Consumers only count through their subscriptions. */
  hasClients(): boolean;
  hasSubscriptions(): boolean;
  /** Returns whether any subscription has unacknowledged messages. */
  hasBacklog(): boolean;
  /** Returns for how long the stored messages must be kept, in minutes. Negative means forever. Default 0. */
  retentionMinutes?(): number;
}

/** Measures for how long a topic has not been used. */
export class Inactivity {
  readonly #options: InactivityOptions;
  #lastActiveMs: number;

  constructor(options: InactivityOptions) {
    this.#options = options;
    this.#lastActiveMs = options.clock.monotonicMs();
  }

  /** For how long the topic can stay as it is before it is deleted. Undefined if it counts as active. */
  get limitMs(): number | undefined {
    return inactivityLimitMs(this.#options);
  }

  /** Sets when the topic was last used, on the monotonic clock. */
  usedAt(timeMs: number): void {
    this.#lastActiveMs = timeMs;
  }

  /** Notes a use that may end before the next call of `isOver`. */
  look(): void {
    if (this.limitMs === undefined) this.#lastActiveMs = this.#options.clock.monotonicMs();
  }

  /** Returns the wait for the topic's deletion that an expiry of its subscriptions or backlog would start, or 0. */
  waitAfterExpiryMs(): number {
    if (this.limitMs !== undefined) return 0;
    const limitMs = inactivityLimitMs({ ...this.#options, hasSubscriptions: () => false, hasBacklog: () => false });
    return limitMs === undefined || limitMs === Number.POSITIVE_INFINITY ? 0 : limitMs;
  }

  /** Returns whether the policies require that the topic is deleted now. Called regularly. */
  isOver(): boolean {
    this.look();
    const { limitMs } = this;
    return limitMs !== undefined && this.#options.clock.monotonicMs() - this.#lastActiveMs >= limitMs;
  }
}

/** Returns for how long a topic can stay as it is before it is deleted. Returns undefined if it counts as active. */
export function inactivityLimitMs(topic: Omit<InactivityOptions, "clock">): number | undefined {
  const { deleteWhileInactive, inactiveTopicDeleteMode, maxInactiveDurationSeconds } = topic.policies();
  if (!deleteWhileInactive || topic.hasClients()) return undefined;
  const keepsSubscriptions = inactiveTopicDeleteMode !== "delete_when_subscriptions_caught_up";
  if (keepsSubscriptions ? topic.hasSubscriptions() : topic.hasBacklog()) return undefined;
  const retentionMinutes = topic.retentionMinutes?.() ?? 0;
  if (retentionMinutes < 0) return Number.POSITIVE_INFINITY;
  return Math.max(maxInactiveDurationSeconds, retentionMinutes * 60) * 1000;
}
