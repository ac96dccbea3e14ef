import { type Network, pause, type ServerRuntime } from "@pulsewire/runtime";

/** Brokers limit the requests of each second. */
const PAUSE_MS = 1000;
const ATTEMPTS_MAX = 10;

/** Returns a network that sends a request again if a rate limit has rejected it, which means that it had no effect. */
export function withinRateLimit({ network, clock }: Pick<ServerRuntime, "network" | "clock">): Network {
  const fetch: Network["fetch"] = async (request, options) => {
    for (let attempt = 1; ; attempt++) {
      const response = await network.fetch(request.clone(), options);
      if (response.status !== 429 || attempt === ATTEMPTS_MAX) return response;
      await response.body?.cancel();
      await pause(clock, PAUSE_MS);
    }
  };
  return { ...network, fetch };
}
