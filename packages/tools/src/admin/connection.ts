import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Network, ServerRuntime } from "@pulsewire/runtime";
import { adminOptionsOf } from "../target/open-cluster.ts";
import type { Target } from "../target/target.ts";
import { type TargetOptions, targetOptions } from "../target/target-options.ts";
import { foreignAnswer } from "./answer.ts";
import { byDefault, flag, int, type Option, text } from "./option.ts";

/** A flag whose absence leaves the decision to a context or `client.conf`. */
function overriding(names: string, help: string): Option<boolean | undefined> {
  return { ...flag(names, help), otherwise: undefined };
}

type TargetRows = { readonly [K in keyof TargetOptions]-?: Option<TargetOptions[K]> };

/** The options before the group: those of all commands for a cluster, and two of `pulsar-admin`. */
export const GLOBAL_OPTIONS: TargetRows & { readonly timeoutSeconds: Option<number> } = {
  ...(Object.fromEntries(
    targetOptions().map((option) => [
      option.attributeName(),
      (option.required ? text : overriding)(`--${option.name()}`, option.description),
    ]),
  ) as TargetRows),
  tlsEnableHostnameVerification: overriding(
    "--tls-enable-hostname-verification",
    "check the host name in the certificate, which is the default; =false turns that off",
  ),
  timeoutSeconds: byDefault(300, int("--request-timeout", "time limit of each request in seconds")),
};

/** Returns a client whose requests resolve with the text of the answer. Throws a `UsageError` or a `PulsarError`. */
export function textClient(target: Target, runtime: ServerRuntime, timeoutSeconds: number): PulsarAdmin {
  return new PulsarAdmin({
    ...adminOptionsOf(target, runtime),
    timeoutMs: timeoutSeconds * 1000,
    runtime: { ...runtime, network: keepingText(runtime.network) },
  });
}

/** The statuses with which Pulsar declines to delete something that is missing or in use. */
const NOT_DELETED: readonly number[] = [404, 409, 412];

/**
 * Returns a network that wraps each successful answer in a JSON string. The admin client then resolves with the text,
 * in which numbers above 2^53 are still exact. A web page becomes `null`.
 */
function keepingText(network: Network): Network {
  return {
    connect: (address, options) => network.connect(address, options),
    listen: (options, onChannel) => network.listen(options, onChannel),
    listenHttp: (options, handlers) => network.listenHttp(options, handlers),
    async fetch(request, options) {
      const response = await network.fetch(request, options);
      if (response.ok) {
        const text = await response.text();
        const type = response.headers.get("content-type") ?? "";
        const isPage = text !== "" && /html/i.test(type);
        // The client needs the type to find the port of a host.
        return new Response(JSON.stringify(isPage ? null : text), { headers: { "content-type": type } });
      }
      const isDeclined = request.method === "DELETE" && NOT_DELETED.includes(response.status);
      if (!isDeclined || /^\s*\{\s*"reason"\s*:/.test(await response.clone().text())) return response;
      throw foreignAnswer(`a reason for the status ${response.status}. An older Pulsar can also lack this operation`);
    },
  };
}
