import { performance } from "node:perf_hooks";
import timers from "node:timers";
import { isFake, isNodeMock } from "../kit/microtask.ts";

/** The timers and the time of the system. */
interface SystemTimers {
  readonly setTimeout: (callback: () => void, delayMs: number) => NodeJS.Timeout;
  readonly clearTimeout: (timer: NodeJS.Timeout) => void;
  readonly setInterval: (callback: () => void, periodMs: number) => NodeJS.Timeout;
  readonly clearInterval: (timer: NodeJS.Timeout) => void;
  readonly setImmediate: (callback: () => void) => unknown;
  readonly nextTick: (callback: () => void) => unknown;
  readonly now: () => number;
  readonly monotonicMs: () => number;
}

/** Whether `Date` is the one of the platform. Some fakes look like a native function, and some have no mark. */
const hasSystemDate = !isFake(Date) && /\[native code\]/.test(Function.prototype.toString.call(Date));

/** A fake of vitest or Sinon, whose clock remembers what it has replaced in `node:timers`. */
interface Fake<T> {
  readonly clock?: { readonly timersModuleMethods?: readonly { methodName: string; original: T }[] };
}

/** Returns a function of `node:timers`, also if a set-up file has replaced it before this module was loaded. */
function original<N extends keyof typeof timers>(name: N): (typeof timers)[N] {
  const replaced = (timers[name] as Fake<(typeof timers)[N]>).clock?.timersModuleMethods;
  return replaced?.find(({ methodName }) => methodName === name)?.original ?? timers[name];
}

/**
 * Test frameworks replace the global functions, for example with `vi.useFakeTimers()`. Connections would then wait
 * forever, so this object keeps the original functions.
 */
export const system: SystemTimers = {
  setTimeout: original("setTimeout"),
  clearTimeout: original("clearTimeout"),
  setInterval: original("setInterval"),
  clearInterval: original("clearInterval"),
  setImmediate: original("setImmediate"),
  nextTick: isFake(process.nextTick) ? original("setImmediate") : process.nextTick,
  now: hasSystemDate ? Date.now : () => Math.floor(performance.timeOrigin + performance.now()),
  monotonicMs: performance.now.bind(performance),
};

/** Throws a `TypeError` if the timers are mocks of `node:test`, which gives no access to the original functions. */
export function checkSystemTimers(): void {
  if (!isNodeMock(system.setTimeout) && !isNodeMock(system.setImmediate)) return;
  throw new TypeError(
    "Pulsewire was loaded while node:test mocked the timers, so its connections would wait forever. " +
      "Import it before you call mock.timers.enable()",
  );
}
