import { isThenable } from "@pulsewire/runtime";
import type { Warnings } from "../../options/warnings.ts";

/** An observable of RxJS, or of another library with its protocol. */
interface Subscribable {
  subscribe(observer: { next(): void; error(error: unknown): void; complete(): void }): { unsubscribe(): void };
}

/** What the engine passes to a handler. Reading `signal` creates one. */
interface Context {
  readonly signal: AbortSignal;
}

/** Returns a handler that has finished only once an observable from `handler` has completed, also one from its promise. */
export function awaitingObservables<In, C extends Context>(
  handler: (input: In, context: C) => unknown,
  warnings: Warnings,
): (input: In, context: C) => unknown {
  const warn = (what: string, advice: string): void =>
    warnings.once(`a handler has returned ${what}, whose work the consumer does not wait for; return ${advice}`);
  const rest = (result: unknown, context: C): Promise<void> | undefined => {
    if (typeof result !== "object" || result === null) return undefined;
    const observable = observableOf(result);
    if (observable !== undefined) return completion(observable, context.signal);
    if ("unsubscribe" in result && Reflect.get(result, "closed") === false) warn("a subscription", "the observable");
    if (Array.isArray(result) && (isThenable(result[0]) || observableOf(result[0])))
      warn("an array", "Promise.all or forkJoin of it");
    if (String(Reflect.get(result, Symbol.toStringTag)).endsWith("Generator")) warn("a generator", "a promise");
    return undefined;
  };
  // Unlike `then`, an `async` function keeps the stack that `awaitingCalls` reads, also for promises of other libraries.
  const later = async (result: PromiseLike<unknown>, context: C): Promise<void> => {
    const running = rest(await result, context);
    if (running !== undefined) await running;
  };
  return (input, context) => {
    const result = handler(input, context);
    return isThenable(result) ? later(result, context) : rest(result, context);
  };
}

/** A method `subscribe` proves nothing, because stores and the clients of brokers have one too. */
function observableOf(value: unknown): Subscribable | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const name = "@@observable" in value ? "@@observable" : (Reflect.get(Symbol, "observable") as symbol | undefined);
  const method: unknown = name && Reflect.get(value, name);
  return typeof method === "function" ? method.call(value) : undefined;
}

/** Resolves when an observable completes. Unsubscribes and rejects when the signal is aborted. */
function completion(observable: Subscribable, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const subscription = observable.subscribe({ next: () => undefined, error: reject, complete: resolve });
    const onAbort = (): void => {
      reject(signal.reason);
      subscription.unsubscribe();
    };
    signal.addEventListener("abort", onAbort);
  });
}
