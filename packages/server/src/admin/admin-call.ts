import { TopicName } from "@pulsewire/protocol";
import type { Context } from "hono";
import type { Authorizer } from "../broker/auth/authorizer.ts";
import type { BrokerLoad } from "../broker/ownership/balancing/broker-load.ts";
import type { RateSampler } from "../metrics/rate-sampler.ts";
import type { AdminContext } from "./admin-context.ts";
import { AdminError } from "./admin-error.ts";
import type { DamageReport } from "./damage-report.ts";
import type { RequestBindings } from "./request-bindings.ts";
import { jsonBody } from "./request-body.ts";

/** The parts of the server that operations use. */
export interface AdminServer {
  readonly context: AdminContext;
  readonly authorizer: Authorizer;
  readonly rates: RateSampler;
  /** Returns the load of each broker at the last check. Empty without a load manager. */
  loads(): readonly BrokerLoad[];
  /** Returns the memory that the brokers' caches or the bookies use for messages. */
  memoryBytes(user: "ml-cache" | "default"): number;
  /** Starts to close a broker. Without an id, closes the first one. */
  shutDownBroker(brokerId: string | undefined): void;
  /** Returns the damaged topics, if there are any. */
  damage(): Promise<DamageReport | undefined>;
  /** Returns the problems that currently prevent a broker from storing and reading messages. */
  problems(brokerId: string | undefined): Promise<readonly string[]>;
}

/** A request to the admin REST API. */
export class AdminCall {
  readonly c: Context<RequestBindings>;
  readonly server: AdminServer;

  constructor(c: Context<RequestBindings>, server: AdminServer) {
    this.c = c;
    this.server = server;
  }

  get context(): AdminContext {
    return this.server.context;
  }

  /** Returns a parameter of the path. */
  param(name: string): string {
    return this.c.req.param(name) ?? "";
  }

  /**
   * The subscription in the path. Pulsar decodes the name twice in operations of topics, and `pulsar-admin` encodes it
   * twice. Throws status 400 if it is not encoded correctly.
   */
  get subscription(): string {
    const name = this.param("subscription");
    const isOfTopic = this.c.req.param("topic") !== undefined && !this.c.req.path.startsWith("/admin/v3/");
    if (!isOfTopic) return name;
    try {
      return decodeURIComponent(name.replaceAll("+", " "));
    } catch {
      throw new AdminError(400, `The subscription ${name} is not encoded correctly. Encode its name twice`);
    }
  }

  /** Returns an integer in the path. Throws status 404 for other text, as Pulsar does. */
  integerParam(name: string): number {
    const text = this.param(name);
    if (!/^-?\d+$/.test(text)) throw new AdminError(404, `${name} must be an integer, not ${text}`);
    return Number(text);
  }

  query(name: string): string | undefined {
    return this.c.req.query(name);
  }

  /** Returns an integer in the query, or undefined if it is missing. Throws status 404 for other text. */
  integerQuery(name: string): number | undefined {
    const text = this.query(name) ?? "";
    if (text === "") return undefined;
    if (!/^-?\d+$/.test(text)) throw new AdminError(404, `${name} must be an integer, not ${text}`);
    return Number(text);
  }

  /** Returns whether a parameter in the query is `true`. */
  flag(name: string): boolean {
    return this.query(name)?.toLowerCase() === "true";
  }

  /** The namespace in the path, such as `public/default`. */
  get namespace(): string {
    const [tenant, namespace] = [this.param("tenant"), this.param("namespace")];
    // An encoded slash would name a resource of another kind, for which the client may lack the permission.
    if (`${tenant}${namespace}`.includes("/")) throw new AdminError(412, "The name of the namespace is not valid");
    return `${tenant}/${namespace}`;
  }

  /** The domain of the topics in the path. */
  get domain(): "persistent" | "non-persistent" {
    // Only look at the beginning of the path, because a namespace can also have the name `non-persistent`.
    const isOther = /^\/(admin\/v2|lookup\/v2\/topic|topics)\/non-persistent\//.test(this.c.req.path);
    return isOther ? "non-persistent" : "persistent";
  }

  /** The topic in the path. Throws a `ProtocolError` for an invalid name. */
  get topic(): TopicName {
    return TopicName.parse(`${this.domain}://${this.namespace}/${this.param("topic")}`);
  }

  /** Parses the body. Returns undefined if it is empty. */
  json(): Promise<unknown> {
    return jsonBody(this.c);
  }

  /** Returns status 200 without a body. Pulsar answers a missing value like this. */
  empty(): Response {
    return this.c.body(null, 200);
  }
}
