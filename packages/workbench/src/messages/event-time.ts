/**
 * Returns whether a producer accepts an event time. Some applications store nanoseconds, and other clients can also send
 * a negative time, which a copy of the message then lacks.
 */
export function isSendableEventTime(time: unknown): time is number {
  return Number.isInteger(time) && (time as number) >= 0 && (time as number) < 2 ** 63;
}
