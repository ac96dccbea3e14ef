import { type Span, SpanStatusCode } from "@opentelemetry/api";
import { isThenable } from "@pulsewire/runtime";
import type { ErrorReport } from "../kit/error-report.ts";

/** Marks a span as failed, and returns the `error.type`. */
export function recordError(span: Span | undefined, error: ErrorReport): string {
  const type = error.type ?? "_OTHER";
  const message = error.message;
  span?.recordException({ name: type, message, stack: String(error) });
  span?.setAttribute("error.type", type);
  span?.setStatus({ code: SpanStatusCode.ERROR, message });
  return type;
}

type OnEnded = (failure?: { readonly error: unknown }) => void;

/** Returns the result of a call, which can be asynchronous, and reports its end. */
export function observeCall<R>(call: () => R, onEnded: OnEnded): R {
  let result: R;
  try {
    result = call();
  } catch (error) {
    onEnded({ error });
    throw error;
  }
  if (isThenable(result)) return awaitResult(result, onEnded) as R;
  onEnded();
  return result;
}

/** A second reaction to the result would run a lazy query twice, and would cut the async stack that `close` reads. */
async function awaitResult(result: PromiseLike<unknown>, onEnded: OnEnded): Promise<unknown> {
  let failure: Parameters<OnEnded>[0];
  try {
    return await result;
  } catch (error) {
    failure = { error };
    throw error;
  } finally {
    onEnded(failure);
  }
}
