import { ProtocolError, TopicName } from "@pulsewire/protocol";

/** Rejects the upgrade to a WebSocket with an HTTP status. */
export class UpgradeError extends Error {
  readonly status: number;

  constructor(status: number, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "UpgradeError";
    this.status = status;
  }
}

/** What a client wants to do, from the URL `/ws/v2/<kind>/<domain>/<tenant>/<namespace>/<topic>[/<subscription>]`. */
export interface JsonRequest {
  readonly kind: "producer" | "consumer" | "reader";
  readonly topic: TopicName;
  /** Empty unless `kind` is `consumer`. */
  readonly subscription: string;
  readonly query: QueryOptions;
}

const PATH = /^\/ws\/v2\/(producer|consumer|reader)\/(.+)$/;

/** Parses the URL of an upgrade. Returns undefined for other paths. Throws an `UpgradeError` if it is invalid. */
export function parseJsonRequest(url: URL): JsonRequest | undefined {
  const [, kind, rest = ""] = PATH.exec(url.pathname) ?? [];
  if (kind === undefined) return undefined;
  const parts = rest.split("/").map(decodeURIComponent);
  const subscription = kind === "consumer" ? parts.splice(4).join("/") : "";
  const [domain = "", tenant = "", namespace = "", ...topic] = parts;
  if (domain !== "persistent" && domain !== "non-persistent") {
    throw new UpgradeError(500, `Invalid domain: ${domain}. Expected persistent or non-persistent`);
  }
  if (topic.join("/") === "") throw new UpgradeError(500, "Invalid topic name format");
  if (kind === "consumer" && subscription === "") {
    throw new UpgradeError(400, "Invalid query params: the path needs a subscription");
  }
  return {
    kind: kind as JsonRequest["kind"],
    topic: topicOf(`${domain}://${tenant}/${namespace}/${topic.join("/")}`),
    subscription,
    query: new QueryOptions(url.searchParams),
  };
}

/** Throws an `UpgradeError` for the parameters that this server could serve, but that Pulsar rejects. */
export function checkAsPulsar({ kind, query }: JsonRequest): void {
  const invalid = (reason: string): UpgradeError => new UpgradeError(400, `Invalid query params: ${reason}`);
  if (kind === "producer" && query.text("producerName") === "") throw invalid("producerName must not be empty");
  if (kind !== "consumer") return;
  const ackTimeoutMs = query.integer("ackTimeoutMillis", 0);
  if (ackTimeoutMs > 0 && ackTimeoutMs < 1000) throw invalid("ackTimeoutMillis must be 0 or at least 1000");
  if (query.text("deadLetterTopic") !== undefined && query.integer("maxRedeliverCount", 0) === 0) {
    throw invalid("deadLetterTopic needs a maxRedeliverCount of at least 1");
  }
}

function topicOf(text: string): TopicName {
  try {
    return TopicName.parse(text);
  } catch (cause) {
    if (!(cause instanceof ProtocolError)) throw cause;
    throw new UpgradeError(500, `Invalid topic name: ${cause.message}`, { cause });
  }
}

/** The query of an upgrade. Methods throw an `UpgradeError` with status 400 for an invalid value. */
export class QueryOptions {
  readonly #query: URLSearchParams;

  constructor(query: URLSearchParams) {
    this.#query = query;
  }

  text(name: string): string | undefined {
    return this.#query.get(name) ?? undefined;
  }

  flag(name: string): boolean {
    return this.#query.get(name) === "true";
  }

  integer(name: string, byDefault: number, min = 0): number {
    const text = this.#query.get(name);
    if (text === null) return byDefault;
    const value = Number(text);
    if (text.trim() !== "" && Number.isSafeInteger(value) && value >= min) return value;
    throw new UpgradeError(400, `Invalid query params: ${name} must be an integer of at least ${min}, not ${text}`);
  }

  /** Returns one of several values. The first one is the default. */
  choice<const T extends string>(name: string, values: readonly [T, ...T[]]): T {
    const text = this.#query.get(name) ?? values[0];
    if (values.includes(text as T)) return text as T;
    throw new UpgradeError(400, `Invalid query params: Invalid ${name} ${text}`);
  }
}
