import { NetworkError } from "../network.ts";
import { HostRotation } from "./host-rotation.ts";
import { isFromPulsar, isOutage } from "./rejection.ts";
import type { ServiceHost } from "./service-url.ts";

/** The response of a reverse proxy whose brokers are down. It shows that the port is the right one. */
class Outage extends Error {
  readonly serverError = "ServiceNotReady";
  readonly response: Response;

  constructor(response: Response) {
    super();
    this.response = response;
  }
}

/** The hosts of a web service, whose responses also decide which one comes next. */
export class WebHosts extends HostRotation {
  /**
   * Same as `first`, for a GET request. If the standard port of a host serves a web site, Pulsar's port is tried too.
   * A reverse proxy's report of an outage is the result only if no other host responds.
   */
  get(attempt: (host: ServiceHost) => Promise<Response>): Promise<Response> {
    const ask = async (host: ServiceHost): Promise<Response> => {
      const response = await attempt(host);
      if (isOutage(response.status) && !(await isFromPulsar(response))) throw new Outage(response);
      const other = host.guess === "standard" && isWebSite(response) ? this.otherPortOf(host) : undefined;
      if (other === undefined) return response;
      try {
        const second = await attempt(other);
        this.keepPort(other);
        return second;
      } catch (error) {
        if (isUnreachable(error)) return response;
        throw error;
      }
    };
    return this.first(ask, (error) => error instanceof Outage || isUnreachable(error)).catch((error: unknown) =>
      error instanceof Outage ? error.response : Promise.reject(error),
    );
  }
}

function isUnreachable(error: unknown): boolean {
  return error instanceof NetworkError && ["ConnectFailed", "ConnectTimeout", "TlsFailed"].includes(error.code);
}

/** Returns whether a response is a page or a "not found" that lacks the JSON of Pulsar's web service. */
function isWebSite({ status, headers }: Response): boolean {
  const type = headers.get("content-type") ?? "";
  return status === 404 ? !type.includes("json") : status === 200 && type.startsWith("text/html");
}
