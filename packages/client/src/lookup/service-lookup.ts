import type { CommandGetTopicsOfNamespace, CommandGetTopicsOfNamespaceResponse } from "@pulsewire/protocol";
import type { ClientRuntime, Clock } from "@pulsewire/runtime";
import type { Connection } from "../connection/connection.ts";
import type { ConnectionPool } from "../connection/connection-pool.ts";
import type { CurrentService } from "../connection/current-service.ts";
import type { Target } from "../connection/open-connection.ts";
import { isHttp, parseServiceUrl, type ServiceUrl } from "../connection/service-url.ts";
import type { LookupType, Telemetry } from "../observability/telemetry.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import type { FirstContact } from "./first-contact.ts";
import { HttpLookup } from "./http-lookup.ts";
import type { Lookup, OnVersion } from "./lookup.ts";
import { LookupService } from "./lookup-service.ts";
import { PacedFetch } from "./paced-fetch.ts";
import { checkPartitions } from "./partition-limit.ts";

type LookupRuntime = Pick<ClientRuntime, "network" | "load">;

export interface ServiceLookupOptions {
  readonly maxLookupRedirects: number;
  readonly maxPartitions: number;
  readonly listenerName: string | undefined;
  readonly operationTimeoutMs: number;
  readonly authenticateRedirects: boolean;
  readonly telemetry: Telemetry | undefined;
  readonly clock: Clock;
  readonly firstContact?: FirstContact;
}

/** Sends requests to the client's current cluster, over the binary protocol or over HTTP, depending on its URL. */
export class ServiceLookup implements Lookup {
  readonly #pool: ConnectionPool;
  readonly #http: PacedFetch;
  readonly #service: CurrentService;
  readonly #options: ServiceLookupOptions;
  #made: { readonly url: ServiceUrl; readonly lookup: Lookup } | undefined;

  constructor(pool: ConnectionPool, runtime: LookupRuntime, service: CurrentService, options: ServiceLookupOptions) {
    this.#pool = pool;
    this.#http = new PacedFetch(runtime.network, options.clock, pool);
    this.#service = service;
    this.#options = options;
  }

  findBroker(topic: string, startUrl?: string): Promise<Target> {
    return this.#measured("topic", this.#from(startUrl).findBroker(topic));
  }

  assignedBroker(url: string): Promise<Target> {
    return this.#now.assignedBroker(url);
  }

  async partitionCount(topic: string, autoCreate: boolean): Promise<number> {
    const count = await this.#measured("metadata", this.#now.partitionCount(topic, autoCreate));
    checkPartitions(topic, count, this.#options.maxPartitions);
    return count;
  }

  getSchema(
    topic: string,
    version: Uint8Array | undefined,
    onVersion?: OnVersion,
    startUrl?: string,
  ): Promise<SchemaInfo | undefined> {
    return this.#measured("schema", this.#from(startUrl).getSchema(topic, version, onVersion));
  }

  serviceConnection(): Promise<Connection> {
    const connecting = this.#now.serviceConnection();
    this.#options.firstContact?.observe(connecting);
    return connecting;
  }

  topicsOfNamespace(
    query: Omit<CommandGetTopicsOfNamespace, "requestId">,
  ): Promise<CommandGetTopicsOfNamespaceResponse> {
    return this.#measured("list-topics", this.#now.topicsOfNamespace(query));
  }

  /** Reports the outcome of a lookup, and its duration to the telemetry, if any. */
  #measured<R>(type: LookupType, answer: Promise<R>): Promise<R> {
    const { telemetry, clock, firstContact } = this.#options;
    firstContact?.observe(answer);
    if (telemetry === undefined) return answer;
    const startMs = clock.monotonicMs();
    const transport = isHttp(this.#service.serviceUrl) ? "http" : "binary";
    const report = (succeeded: boolean): void => {
      telemetry.lookup(type, transport, (clock.monotonicMs() - startMs) / 1000, succeeded);
    };
    answer.then(
      () => report(true),
      () => report(false),
    );
    return answer;
  }

  #from(startUrl: string | undefined): Lookup {
    return startUrl === undefined ? this.#now : this.#lookupAt(parseServiceUrl(startUrl));
  }

  get #now(): Lookup {
    const { serviceUrl } = this.#service;
    if (this.#made?.url !== serviceUrl) this.#made = { url: serviceUrl, lookup: this.#lookupAt(serviceUrl) };
    return this.#made.lookup;
  }

  #lookupAt(serviceUrl: ServiceUrl): Lookup {
    const { tls, authentication } = this.#service;
    const options = { ...this.#options, serviceUrl, tls };
    if (!isHttp(serviceUrl)) return new LookupService(this.#pool, options);
    return new HttpLookup({ ...options, network: this.#http, authentication });
  }
}
