/** Maximum number of nested `async` functions between a worker and a call of `close`. */
const DEPTH_MAX = 200;
/** Number of microtasks that a promise needs to be adopted by the `async` function that returns it. */
const ADOPTION_TICKS = 3;

/** The settings of V8 for stack traces. */
interface StackSettings {
  stackTraceLimit?: unknown;
  prepareStackTrace?: unknown;
}

/** Returns an `async` function with a name that `awaitingCalls` reports while the function waits. */
export function named<F extends () => Promise<void>>(name: string, loop: F): F {
  return Object.defineProperty(loop, "name", { value: name });
}

/**
 * Resolves with a text that contains the names of the `async` functions that wait for the caller, directly or through
 * others. A handler that awaits `close` would otherwise wait for itself.
 *
 * The names come from the engine's asynchronous stack trace, which costs nothing until it is read. `AsyncLocalStorage`
 * is missing in browsers, and cannot tell whether a call is awaited.
 */
export async function awaitingCalls(): Promise<string> {
  for (let tick = 0; tick < ADOPTION_TICKS; tick++) await undefined;
  const settings = Error as StackSettings;
  const { stackTraceLimit, prepareStackTrace } = settings;
  // `Reflect.set` does not throw if the platform has frozen `Error`.
  Reflect.set(settings, "stackTraceLimit", DEPTH_MAX);
  Reflect.set(settings, "prepareStackTrace", undefined);
  const { stack = "" } = new Error("awaiting calls");
  Reflect.set(settings, "stackTraceLimit", stackTraceLimit);
  Reflect.set(settings, "prepareStackTrace", prepareStackTrace);
  return stack;
}
