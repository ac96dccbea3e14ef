import type { Clock, Timer, TimerOptions } from "../clock.ts";
import { inCurrentZone, withoutZone } from "../kit/frameworks.ts";
import { DELAY_MAX_MS, longTicker, longTimer } from "../kit/long-timer.ts";
import { soonTimer } from "../kit/soon-timer.ts";

// Keep the original functions, because test frameworks replace the global ones, for example with `vi.useFakeTimers()`.
const setTimeout = withoutZone("setTimeout");
const clearTimeout = withoutZone("clearTimeout");
const setInterval = withoutZone("setInterval");
const clearInterval = withoutZone("clearInterval");
const { performance } = globalThis;
const { now } = Date;

/** A hidden tab delays its timers by at least this time. */
const HIDDEN_DELAY_MS = 1000;

function setTimer(delayMs: number, callback: () => void, options?: TimerOptions): Timer {
  if (options?.ratherEarly && delayMs < HIDDEN_DELAY_MS && Reflect.get(globalThis, "document")?.hidden) {
    return soonTimer(webClock, callback);
  }
  if (delayMs > DELAY_MAX_MS) return longTimer(delayMs, callback, setTimer);
  const handle = setTimeout(inCurrentZone(callback), delayMs);
  return { cancel: () => clearTimeout(handle) };
}

/** The clock of a browser page or worker. */
export const webClock: Clock = {
  now: () => now(),
  monotonicMs: () => performance.now(),
  setTimer,
  setTicker(periodMs: number, callback: () => void): Timer {
    if (periodMs > DELAY_MAX_MS) return longTicker(periodMs, callback, setTimer);
    const handle = setInterval(inCurrentZone(callback), periodMs);
    return { cancel: () => clearInterval(handle) };
  },
  soon(callback: () => void): void {
    try {
      // Use a message to start a new task, because browsers delay nested timers by at least 4 ms.
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        callback();
      };
      port2.postMessage(undefined);
    } catch {
      // workerd lacks the class before the compatibility date August 2025, and in the Edge runtime of Next.js it throws.
      setTimeout(callback, 0);
    }
  },
};
