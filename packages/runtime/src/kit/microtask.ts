/** Whether a test framework has replaced a global function with a fake, as `vi.useFakeTimers()` does. */
export function isFake(given: object): boolean {
  return "clock" in given || "_isMockFunction" in given;
}

/** Whether a function comes from `mock.timers` of `node:test`. Those are bound private methods, without another mark. */
export function isNodeMock(given: { readonly name: string }): boolean {
  return given.name.startsWith("bound #");
}

/** Whether a test has replaced the global timers at the moment. */
export function hasFakeTimers(): boolean {
  return [globalThis.setTimeout, globalThis.setInterval].some((timer) => isFake(timer) || isNodeMock(timer));
}

/**
 * Calls back once the current code and the promises before it are done. Equal to the global `queueMicrotask`, but keeps
 * working after a test framework has replaced that function with a fake.
 */
export const microtask: (callback: () => void) => void = isFake(queueMicrotask)
  ? (callback) => void Promise.resolve().then(callback)
  : queueMicrotask;
