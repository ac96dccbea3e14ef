import { type Clock, TimeLimit } from "@pulsewire/runtime";

/**
 * Returns the time limit for the messages of one stage. A message's limit starts at its call, so each stage tells the
 * next one how long the message has waited.
 */
export function sendLimit(clock: Clock, sendTimeoutMs: number, onExpired: () => void): TimeLimit {
  return new TimeLimit(clock, sendTimeoutMs || Number.POSITIVE_INFINITY, onExpired);
}
