import type { Logger, PulsarClientOptions } from "@pulsewire/client";
import { DELAYED_SUFFIX } from "@pulsewire/protocol/queues";
import { type Network, NetworkError, type ServerRuntime } from "@pulsewire/runtime";
import { line, noAnswer } from "./remedies.ts";
import type { Target } from "./target.ts";
import { areAmong } from "./urls.ts";

/** What the client logs when its first requests get no answer. */
const NO_FIRST_ANSWER = /^(?:no Pulsar cluster answers at \S+|\S+ refuses the client) \((.*)\);/s;
/** The number of failed connections to a broker after which a command gives up. They take about 1.5 s. */
const FAILURES_MAX = 5;

/**
 * Returns options of a client that report a cluster that has never been reachable, where the client itself would go on
 * until its time limit. Once a producer or a consumer has connected, the client rides out failures as usual.
 * @param giveUp Called with a line that has the remedy.
 */
export function watchFirstConnection(
  target: Target,
  runtime: ServerRuntime,
  giveUp: (explanation: string) => void,
): Pick<PulsarClientOptions, "logger" | "runtime" | "onConnectionChange"> {
  let hasConnected = false;
  const failures = new Map<string, number>();
  const { network: real } = runtime;
  const network: Network = {
    fetch: (request, options) => real.fetch(request, options),
    listen: (options, onChannel) => real.listen(options, onChannel),
    listenHttp: (options, handlers) => real.listenHttp(options, handlers),
    async connect(address, options) {
      try {
        return await real.connect(address, options);
      } catch (error) {
        if (hasConnected || !(error instanceof NetworkError) || !("host" in address)) throw error;
        if (error.code === "Aborted") throw error;
        const url = `${address.transport === "tls" ? "pulsar+ssl" : "pulsar"}://${address.host}:${address.port}`;
        const count = (failures.get(url) ?? 0) + 1;
        failures.set(url, count);
        if (count < FAILURES_MAX && error.code !== "ConnectTimeout") throw error;
        if (target.proxy !== undefined && address.transport === "tls")
          giveUp(noAnswer(target, target.proxy, error.detail));
        else if (!areAmong([url], [target.url.value])) {
          const advice =
            "Make this address reachable, or correct advertisedAddress in the broker's settings. If the cluster has a proxy, name it with --url";
          giveUp(
            line(target, `The cluster sends clients to a broker that does not answer: ${error.detail}. ${advice}`),
          );
        }
        throw error;
      }
    },
  };
  const ignore = (): void => undefined;
  const logger: Logger = {
    ...{ debug: ignore, info: ignore },
    warn(message) {
      // The send succeeds, so nothing else tells the user.
      if (message.includes(DELAYED_SUFFIX)) console.error(line(target, message));
    },
    error(message) {
      const cause = NO_FIRST_ANSWER.exec(message)?.[1];
      if (cause !== undefined) giveUp(noAnswer(target, target.url, cause));
      // Until then, the call that fails reports the same cause.
      else if (hasConnected) console.error(line(target, message));
    },
  };
  return {
    logger,
    runtime: { ...runtime, network },
    onConnectionChange({ state }) {
      hasConnected ||= state === "connected";
    },
  };
}
