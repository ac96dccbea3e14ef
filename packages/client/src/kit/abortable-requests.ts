import { type ClientRuntime, type FetchOptions, NetworkError } from "@pulsewire/runtime";
import type { Waits } from "./waits.ts";

/** Returns a runtime whose HTTP requests are aborted when `waits` ends. They then reject with the code `Aborted`. */
export function withAbortableRequests(runtime: ClientRuntime, waits: Waits): ClientRuntime {
  const { network } = runtime;
  const fetch = async (request: Request, options?: FetchOptions): Promise<Response> => {
    // Use one controller per request. Node warns if many listeners share a signal, and `AbortSignal.any` keeps each listener.
    const controller = new AbortController();
    const aborted = Promise.withResolvers<never>();
    const abort = (): void => {
      aborted.reject(new NetworkError("Aborted", `the request to ${request.url} was aborted`));
      controller.abort();
    };
    if (waits.ended !== undefined || request.signal.aborted) {
      abort();
      return aborted.promise;
    }
    const forget = waits.onEnd(abort);
    request.signal.addEventListener("abort", abort);
    try {
      const sent = new Request(request, { signal: controller.signal });
      // A network within the process ignores the signal.
      return await Promise.race([aborted.promise, network.fetch(sent, options)]);
    } finally {
      forget();
      request.signal.removeEventListener("abort", abort);
    }
  };
  return withFetch(runtime, fetch);
}

/** Returns a runtime that sends its HTTP requests through `fetch`. */
export function withFetch(runtime: ClientRuntime, fetch: ClientRuntime["network"]["fetch"]): ClientRuntime {
  const { network } = runtime;
  return {
    ...runtime,
    // The network can be an instance of a class, whose methods a spread would drop.
    network: {
      fetch,
      connect: (...all) => network.connect(...all),
      listen: (...all) => network.listen(...all),
      listenHttp: (...all) => network.listenHttp(...all),
    },
  };
}
