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

  /** Sets when the topic was last used, on the monotonic clock. */
  usedAt(timeMs: number): void {
    this.#lastActiveMs = timeMs;
  }

  /** Returns whether the policies require that the topic is deleted now. Called regularly. */
  isOver(): boolean {
    const { clock, policies, hasClients, hasSubscriptions, hasBacklog } = this.#options;
    const { deleteWhileInactive, inactiveTopicDeleteMode, maxInactiveDurationSeconds } = policies();
    const nowMs = clock.monotonicMs();
    const keepsSubscriptions = inactiveTopicDeleteMode !== "delete_when_subscriptions_caught_up";
    if (!deleteWhileInactive || hasClients() || (keepsSubscriptions ? hasSubscriptions() : hasBacklog())) {
      this.#lastActiveMs = nowMs;
      return false;
    }
    const retentionMinutes = this.#options.retentionMinutes?.() ?? 0;
    if (retentionMinutes < 0) return false;
    return nowMs - this.#lastActiveMs >= Math.max(maxInactiveDurationSeconds, retentionMinutes * 60) * 1000;
  }
}
