import type { Clock, Timer } from "@pulsewire/runtime";

/** Time between two looks at the date, in ms. */
const LOOK_MS = 10_000;

/**
 * Calls back at a time in ms since 1970, or soon if that time has passed. An ordinary timer stands still while the
 * machine sleeps, and ignores a correction of the date.
 */
export function setDateTimer(clock: Clock, dueMs: number, callback: () => void): Timer {
  const delayMs = Math.max(0, dueMs - clock.now());
  if (delayMs <= LOOK_MS) return clock.setTimer(delayMs, callback);
  const cancel = (): void => {
    timer.cancel();
    look.cancel();
  };
  const expire = (): void => {
    cancel();
    callback();
  };
  const timer = clock.setTimer(delayMs, expire);
  // This is no ticker, because a test's clock runs the skipped ticks first. One of them can expire a delayed message.
  const lookLater = (): Timer => clock.setTimer(LOOK_MS, onLook, { recurring: true });
  const onLook = (): void => {
    if (clock.now() >= dueMs) expire();
    else look = lookLater();
  };
  let look = lookLater();
  return { cancel };
}
