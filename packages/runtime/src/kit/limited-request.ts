import type { Clock } from "../clock.ts";
import { type FetchOptions, NetworkError } from "../network.ts";
import { Timeout } from "./timeout.ts";

/** Default time limit of an HTTP request, in ms. */
export const REQUEST_TIMEOUT_MS = 30_000;

export function requestAborted(route: string): NetworkError {
  return new NetworkError("Aborted", `the request to ${route} was aborted`);
}

/**
 * Runs an HTTP exchange. Rejects with `ConnectTimeout` after its time limit, or with `Aborted` if the request's signal is
 * aborted, and then aborts the signal of `exchange`.
 *
 * Uses a timer of its own, because `AbortSignal.timeout` does not follow a virtual clock.
 * @param route Names the target in errors.
 */
export async function limitedRequest(
  request: Request,
  { timeoutMs = REQUEST_TIMEOUT_MS }: FetchOptions,
  clock: Clock,
  exchange: (signal: AbortSignal) => Promise<Response>,
  route: string = request.url,
): Promise<Response> {
  if (request.signal.aborted) throw requestAborted(route);
  const controller = new AbortController();
  const late = (): never => {
    throw new NetworkError("ConnectTimeout", `${route} did not respond within ${timeoutMs} ms`);
  };
  const timeout = new Timeout(clock, timeoutMs, late, {
    skipsStalls: true,
    onFailed: (error) => controller.abort(error),
  });
  const onAbort = (): void => timeout.fail(requestAborted(route));
  request.signal.addEventListener("abort", onAbort);
  try {
    return await timeout.run(() => exchange(controller.signal));
  } finally {
    request.signal.removeEventListener("abort", onAbort);
  }
}
