import type { Clock } from "../clock.ts";
import { type FetchOptions, NetworkError } from "../network.ts";
import { deferred } from "./deferred.ts";
import { TimeLimit } from "./time-limit.ts";

/** Default time limit of an HTTP request, in ms. */
export const REQUEST_TIMEOUT_MS = 30_000;

/**
 * Runs an HTTP exchange. Rejects with `ConnectTimeout` after its time limit, or with `Aborted` if the request's signal is
 * aborted, and then aborts the signal of `exchange`.
 *
 * Uses a timer of its own, because Node 20 collects an `AbortSignal.timeout` that only `AbortSignal.any` refers to.
 * @param route Names the target in errors.
 */
export async function limitedRequest(
  request: Request,
  { timeoutMs = REQUEST_TIMEOUT_MS }: FetchOptions,
  clock: Clock,
  exchange: (signal: AbortSignal) => Promise<Response>,
  route: string = request.url,
): Promise<Response> {
  const controller = new AbortController();
  const ended = deferred<never>();
  const end = (error: NetworkError): void => {
    ended.reject(error);
    controller.abort(error);
  };
  const onAbort = (): void => end(new NetworkError("Aborted", `the request to ${route} was aborted`));
  if (request.signal.aborted) {
    onAbort();
    return ended.promise;
  }
  request.signal.addEventListener("abort", onAbort);
  const timer = new TimeLimit(clock, timeoutMs, () =>
    end(new NetworkError("ConnectTimeout", `${route} did not respond within ${timeoutMs} ms`)),
  ).start();
  try {
    return await Promise.race([ended.promise, exchange(controller.signal)]);
  } finally {
    timer.cancel();
    request.signal.removeEventListener("abort", onAbort);
  }
}
