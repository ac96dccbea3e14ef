/** Why a subscription receives no messages. `Delivering`, `CaughtUp` and `AllSlotsBusy` mean that nothing is wrong. */
export type Reason =
  | "NoConsumers"
  | "TooManyUnacknowledged"
  | "NoPermits"
  | "AllSlotsBusy"
  | "Paused"
  | "DrainingKeys"
  | "UnassignedKeys"
  | "Delayed"
  | "OpenTransaction"
  | "RateLimited"
  | "Unreadable"
  | "Unacknowledged"
  | "Redelivered"
  | "CaughtUp"
  | "Delivering"
  | "Unknown";

/** The consumer that is responsible. */
export interface Client {
  readonly name: string;
  readonly address: string;
}

/** Why a subscription receives no messages, and what to do. */
export interface Explanation {
  readonly reason: Reason;
  /** What happens, in one or two sentences. */
  readonly summary: string;
  /** What to do. Empty if nothing is wrong. */
  readonly remedy: string;
  /** The consumer that is responsible, if there is one. */
  readonly client?: Client;
  /** The statistics that show the reason, by their names in Pulsar. */
  readonly evidence: Readonly<Record<string, string | number | boolean>>;
  /** The topic, or the partition that this explanation is about. */
  readonly topic: string;
  /**
   * The reasons of the partitions. At most 50 of those with a backlog are examined. Missing for a topic without
   * partitions.
   */
  readonly partitions?: Readonly<Record<string, Reason>>;
}

/** Whether messages are delivered in spite of this reason. */
export function isHarmless(reason: Reason): boolean {
  return reason === "CaughtUp" || reason === "Delivering" || reason === "AllSlotsBusy";
}
