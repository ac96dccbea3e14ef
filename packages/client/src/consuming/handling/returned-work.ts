import { isThenable } from "@pulsewire/runtime";
import { canComplete, completion, observableOf } from "../../kit/observables.ts";

/** What the engine passes to a handler. Reading `signal` creates one. */
interface Context {
  readonly signal: AbortSignal;
}

/** Why an `Exit` has failed. Version 3 of the library Effect has one reason, and version 4 has a list. */
interface ExitCause {
  readonly reasons?: readonly ExitCause[];
  readonly error?: unknown;
  readonly defect?: unknown;
}

/** The keys by which versions 4 and 3 of the library Effect mark work that has to be run. */
const LAZY_MARKS = ["~effect/Effect", "~effect/Stream", Symbol.for("effect/Effect"), Symbol.for("effect/Stream")];
/** Version 3 also puts those marks on finished values, and on work that is running. */
const VALUE_MARKS = [Symbol.for("effect/Option"), Symbol.for("effect/Either"), Symbol.for("effect/Fiber")];

/** Returns a handler that has finished only once the work in the result of `handler` has. */
export function awaitingResults<In, C extends Context>(
  handler: (input: In, context: C) => unknown,
): (input: In, context: C) => unknown {
  return (input, context) => workIn(handler(input, context), context);
}

/**
 * Returns a promise for the end of the promises and observables in a handler's result, or `undefined` if it has none.
 * Throws for work that nothing runs, or whose end nothing can await.
 */
export function workIn(result: unknown, context: Context): Promise<unknown> | undefined {
  if (isThenable(result)) return workAfter(result, context);
  if (!isObjectOrFunction(result)) return undefined;
  if (Array.isArray(result)) return result.some(hasWork) ? allWorkIn(result.filter(hasWork), context) : undefined;
  const observable = observableOf(result);
  if (observable !== undefined) return completion(observable, context.signal);
  rejectMistake(mistakeIn(result), result);
  return undefined;
}

/** Throws for a function, an Effect that has not run and a failed `Exit`. For a result that is emitted or sent on. */
export function checkHasRun(result: unknown): void {
  if (isObjectOrFunction(result)) rejectMistake(undoneWorkIn(result), result);
}

function rejectMistake(mistake: string | undefined, result: object): void {
  if (mistake === undefined) return;
  const { cause } = result as { cause?: ExitCause };
  const reason = cause?.reasons?.[0] ?? cause;
  throw new TypeError(`the handler has returned ${mistake}`, reason && { cause: reason.error ?? reason.defect });
}

function isObjectOrFunction(value: unknown): value is object {
  return typeof value === "object" ? value !== null : typeof value === "function";
}

/** Unlike `then`, an `async` function keeps the stack that `awaitingCalls` reads, also for promises of other libraries. */
async function workAfter(result: unknown, context: Context): Promise<void> {
  const running = workIn(await result, context);
  if (running !== undefined) await running;
}

/** Rejects only once all parts have ended, so that the next attempt overlaps with none of them. */
async function allWorkIn(parts: readonly unknown[], context: Context): Promise<void> {
  const ended = await Promise.allSettled(parts.map((part) => workAfter(part, context)));
  for (const part of ended) if (part.status === "rejected") throw part.reason;
}

/** Returns whether an element of an array is more than a value. */
function hasWork(part: unknown): boolean {
  if (!isObjectOrFunction(part)) return false;
  if (Array.isArray(part)) return part.some(hasWork);
  return isThenable(part) || canComplete(part) || mistakeIn(part) !== undefined;
}

function mistakeIn(result: object): string | undefined {
  if ("unsubscribe" in result && Reflect.get(result, "closed") === false) {
    return "an open subscription, whose end the consumer cannot await; return the observable without subscribing to it";
  }
  const tag: unknown = Reflect.get(result, Symbol.toStringTag);
  if (tag !== "Generator" && tag !== "AsyncGenerator") return undoneWorkIn(result);
  return "a generator, which nothing runs; use an async function without * and yield";
}

function undoneWorkIn(result: object): string | undefined {
  if (typeof result === "function") return "a function, which nothing calls; call it, or return nothing";
  if (!LAZY_MARKS.some((mark) => mark in result) || VALUE_MARKS.some((mark) => mark in result)) return undefined;
  // An `Exit` is an Effect that has ended.
  const tag: unknown = Reflect.get(result, "_tag");
  if (tag === "Success") return undefined;
  return `${tag === "Failure" ? "a failed Exit" : "an Effect, which nothing runs"}; return Effect.runPromise(effect)`;
}
