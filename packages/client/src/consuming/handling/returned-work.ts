import { isThenable } from "@pulsewire/runtime";
import { completion, observableOf } from "../../kit/observables.ts";
import type { Warnings } from "../../options/warnings.ts";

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
  const rest = (result: unknown, context: C): Promise<unknown> | undefined => {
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
