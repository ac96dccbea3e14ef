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

/** What a client wants to do, from the URL of its upgrade. */
export interface JsonRequest {
  readonly kind: "producer" | "consumer" | "reader";
  /** The only topic, the first one of a list, or a pattern. The default dead-letter topic is named after it. */
  readonly topic: TopicName;
  /** The topics of a consumer at `/ws/v3`: a list, or those that match `topic`. */
  readonly topics?: readonly TopicName[] | "matching";
  /** Empty unless `kind` is `consumer`. */
  readonly subscription: string;
  readonly query: QueryOptions;
}

/** `/ws/v2/<kind>/<domain>/<tenant>/<namespace>/<topic>[/<subscription>]` */
const PATH = /^\/ws\/v2\/(producer|consumer|reader)\/(.+)$/;
/** `/ws/v3/consumer/<subscription>` */
const SEVERAL_PATH = /^\/ws\/v3\/consumer\/([^/]*)/;

/** Parses the URL of an upgrade. Returns undefined for other paths. Throws an `UpgradeError` if it is invalid. */
export function parseJsonRequest(url: URL): JsonRequest | undefined {
  const query = new QueryOptions(url.searchParams);
  const name = SEVERAL_PATH.exec(url.pathname)?.[1];
  if (name !== undefined) {
    return { kind: "consumer", ...severalTopicsOf(query), subscription: required(decodeURIComponent(name)), query };
  }
  const [, kind, rest = ""] = PATH.exec(url.pathname) ?? [];
  if (kind === undefined) return undefined;
  const [domain = "", tenant = "", namespace = "", topic = "", ...after] = rest.split("/").map(decodeURIComponent);
  checkDomain(domain);
  if (topic === "") throw new UpgradeError(500, "Invalid topic name format");
  return {
    kind: kind as JsonRequest["kind"],
    subscription: kind === "consumer" ? required(after.join("/")) : "",
    topic: topicOf(`${domain}://${tenant}/${namespace}/${topic}`),
    query,
  };
}

function severalTopicsOf(query: QueryOptions): Pick<JsonRequest, "topic" | "topics"> {
  const list = query.text("topics");
  const pattern = query.text("topicsPattern");
  if (pattern !== undefined && list === undefined) return { topic: topicOf(pattern), topics: "matching" };
  if (pattern !== undefined || !list) throw new UpgradeError(500, "Set exactly one of topics and topicsPattern");
  const names = list.split(",").map((name) => name.trim());
  if (names.includes("")) throw new UpgradeError(400, "Invalid query params: topics contains an empty name");
  const topics = names.map(topicOf);
  for (const { domain } of topics) checkDomain(domain);
  return { topic: topics[0] as TopicName, topics };
}

function checkDomain(domain: string): void {
  if (domain === "persistent" || domain === "non-persistent") return;
  throw new UpgradeError(500, `Invalid domain: ${domain}. Expected persistent or non-persistent`);
}

function required(subscription: string): string {
  if (subscription !== "") return subscription;
  throw new UpgradeError(400, "Invalid query params: the path needs a subscription");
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

  /** Returns undefined also if the value is blank. */
  filled(name: string): string | undefined {
    const text = this.text(name);
    return text?.trim() ? text : undefined;
  }

  /** Returns 0 if the parameter is missing or not a positive integer. */
  positive(name: string): number {
    const value = Number(this.text(name));
    return Number.isSafeInteger(value) && value > 0 ? value : 0;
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
