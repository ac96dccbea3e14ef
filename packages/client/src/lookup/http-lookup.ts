import {
  type CommandGetTopicsOfNamespace,
  CommandGetTopicsOfNamespaceMode,
  type CommandGetTopicsOfNamespaceResponse,
  joinLengthPrefixed,
  TopicName,
} from "@pulsewire/protocol";
import { encodeTopic, encodeTopicWithoutDomain } from "@pulsewire/protocol/rest-paths";
import type { Connection } from "../connection/connection.ts";
import type { Target } from "../connection/open-connection.ts";
import { addressOf, isTls, parseServiceUrl } from "../connection/service-url.ts";
import { PulsarError, toPulsarError } from "../errors/errors.ts";
import { isSchemaTypeName, type SchemaInfo } from "../schema/schema-info.ts";
import { HttpRequests, type HttpRequestsOptions } from "./http-requests.ts";
import type { Lookup } from "./lookup.ts";

// Loaded on demand together with this module.
export { requestStatus } from "./http-requests.ts";
export { PacedFetch } from "./paced-fetch.ts";

export interface HttpLookupOptions extends HttpRequestsOptions {
  readonly listenerName: string | undefined;
}

/** Sends lookups to the brokers' web service. */
export class HttpLookup implements Lookup {
  readonly #requests: HttpRequests;
  readonly #options: HttpLookupOptions;

  constructor(options: HttpLookupOptions) {
    this.#requests = new HttpRequests(options);
    this.#options = options;
  }

  async findBroker(topic: string): Promise<Target> {
    const { listenerName, serviceUrl } = this.#options;
    const query = listenerName === undefined ? "" : `?listenerName=${encodeURIComponent(listenerName)}`;
    const what = `the lookup of ${topic}`;
    const answer = await this.#requests.get(`/lookup/v2/topic/${restPath(topic)}${query}`, what);
    const url = isTls(serviceUrl) ? (answer.brokerUrlTls ?? answer.brokerUrlSsl) : answer.brokerUrl;
    if (typeof url === "string" && url !== "") return this.assignedBroker(url);
    const kind = isTls(serviceUrl) ? "an address for TLS" : "an address";
    throw new PulsarError("ProtocolViolation", `${what} returned no broker with ${kind}`);
  }

  async assignedBroker(url: string): Promise<Target> {
    const broker = parseServiceUrl(url);
    return { address: addressOf(broker, broker.hosts[0], this.#options.tls) };
  }

  async partitionCount(topic: string, autoCreate: boolean): Promise<number> {
    const path = `/admin/v2/${restPath(topic)}/partitions?checkAllowAutoCreation=${autoCreate}`;
    const { partitions } = await this.#requests.get(path, `the partitions of ${topic}`);
    return Number.isInteger(partitions) ? Math.max(0, partitions as number) : 0;
  }

  async getSchema(topic: string, version: Uint8Array | undefined): Promise<SchemaInfo | undefined> {
    const at = encodeTopicWithoutDomain(TopicName.parse(topic).partitionedTopicName);
    const which = version === undefined ? "" : `/${versionNumber(version)}`;
    try {
      return schemaOf(await this.#requests.get(`/admin/v2/schemas/${at}/schema${which}`, `the schema of ${topic}`));
    } catch (error) {
      if (toPulsarError(error).code === "TopicNotFound") return undefined;
      throw error;
    }
  }

  serviceConnection(): Promise<Connection> {
    const detail = `${this.#options.serviceUrl.text} supports only HTTP requests; use a pulsar:// URL for this feature`;
    return Promise.reject(new PulsarError("Unsupported", detail));
  }

  async topicsOfNamespace(
    query: Omit<CommandGetTopicsOfNamespace, "requestId">,
  ): Promise<CommandGetTopicsOfNamespaceResponse> {
    const { namespace, mode } = query;
    const names = Object.entries(CommandGetTopicsOfNamespaceMode);
    const modeName = names.find(([, value]) => value === mode)?.[0] ?? "PERSISTENT";
    const path = `/admin/v2/namespaces/${namespace}/topics?mode=${modeName}`;
    const topics: unknown = await this.#requests.get(path, `the topics of ${namespace}`);
    if (!Array.isArray(topics))
      throw new PulsarError("ProtocolViolation", `the response for the topics of ${namespace} is not an array`);
    return { requestId: 0, topics: topics.map(String), filtered: false, changed: true };
  }
}

function restPath(topic: string): string {
  return encodeTopic(TopicName.parse(topic).toString());
}

/** Converts a schema version from the eight bytes of the binary protocol to decimal text. */
function versionNumber(version: Uint8Array): string {
  if (version.length !== 8) return "-1";
  return new DataView(version.buffer, version.byteOffset, 8).getBigInt64(0).toString();
}

function schemaOf(answer: Record<string, unknown>): SchemaInfo {
  const { type, data, properties } = answer as { type?: string; data?: string; properties?: Record<string, string> };
  if (type === undefined || !isSchemaTypeName(type)) {
    throw new PulsarError("Unsupported", `a schema has the unknown type ${String(type)}`);
  }
  const text = data ?? "";
  const schema = type === "KEY_VALUE" ? keyValueSchemaBytes(text) : new TextEncoder().encode(text);
  return { name: "", type, schema, properties: properties ?? {} };
}

/**
 * Converts the definition of a KEY_VALUE schema from the JSON of the REST API to the form of the protocol. The JSON
 * contains the definitions of both parts, each as an object or a string.
 */
function keyValueSchemaBytes(json: string): Uint8Array {
  const { key, value } = (json === "" ? {} : JSON.parse(json)) as { key?: unknown; value?: unknown };
  return joinLengthPrefixed([definitionBytes(key), definitionBytes(value)]);
}

function definitionBytes(part: unknown): Uint8Array {
  const text = typeof part === "string" ? part : part === undefined ? "" : JSON.stringify(part);
  return new TextEncoder().encode(text);
}
