import type { Clock, Timer } from "../clock.ts";

/** Calls back like `clock.soon`, unless the returned timer is cancelled. */
export function soonTimer(clock: Clock, callback: () => void): Timer {
  let isWanted = true;
  clock.soon(() => isWanted && callback());
  return {
    cancel() {
      isWanted = false;
    },
  };
}
