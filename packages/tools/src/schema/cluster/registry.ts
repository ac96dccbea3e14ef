import { AdminError, type StoredSchema } from "@pulsewire/client/admin";
import type { ServerRuntime } from "@pulsewire/runtime";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import type { Definition, Version } from "@pulsewire/workbench/schemas/definition";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { foreignAnswer, namesIn, objectIn, parsed } from "../../admin/answer.ts";
import { textClient } from "../../admin/connection.ts";
import { Resource } from "../../admin/resource.ts";
import { namespacePath, topicOf, topicPath } from "../../admin/row.ts";
import { explainFailure } from "../../target/open-cluster.ts";
import { shortReason } from "../../target/remedies.ts";
import { resolveTarget, type Target } from "../../target/target.ts";
import type { TargetOptions } from "../../target/target-options.ts";

const REQUEST_SECONDS = 30;

/** What a cluster says about a new schema. */
export interface Verdict {
  readonly isCompatible: boolean;
  /** Undefined if the cluster does not tell. */
  readonly strategy: string | undefined;
  /** The cluster's own words for a rejection. */
  readonly reason?: string;
}

/** A subscription, with the names of its connected consumers. */
export interface Subscription {
  readonly name: string;
  readonly backlog: number;
  readonly consumers: readonly string[];
}

interface TopicStats {
  storageSize: number;
  publishers: unknown[];
  subscriptions: Record<string, { msgBacklog?: number; consumers?: { consumerName?: string }[] }>;
}

/** A request that the cluster has rejected. */
class Rejection extends UsageError {
  readonly code: AdminError["code"];
  readonly status: number;
  readonly reason: string;
  readonly topic: string | undefined;
  /** Whether the cause is an incompatible schema. Pulsar answers a compatibility test with the status 500 then. */
  readonly isIncompatible: boolean;

  constructor(error: AdminError, target: Target) {
    const { status, reason, code } = error;
    super(explainFailure(target, error));
    this.code = code;
    this.status = status;
    this.reason = shortReason(reason);
    this.topic = error.topic;
    this.isIncompatible = status === 409 || (status === 500 && INCOMPATIBLE.test(reason));
  }
}

const INCOMPATIBLE = /IncompatibleSchemaException|Incompatible schema|schema compatibility check/;

/** Rejects with a `UsageError`. */
export async function connectRegistry(options: TargetOptions, runtime: ServerRuntime): Promise<Registry> {
  return registryOf(await resolveTarget(options, process.env), runtime);
}

/** Throws a `UsageError`. */
export function registryOf(target: Target, runtime: ServerRuntime): Registry {
  return new Registry(new Resource(textClient(target, runtime, REQUEST_SECONDS), "/admin/v2"), target);
}

/** The schemas of a cluster. All methods reject with a `UsageError`. */
export class Registry {
  readonly #root: Resource;
  readonly target: Target;

  constructor(root: Resource, target: Target) {
    this.#root = root;
    this.target = target;
  }

  /** Returns a version of a topic's schema, by default the latest. */
  async schema(topic: string, version?: number): Promise<Version> {
    const found = await this.find(topic, version);
    if (found !== undefined) return found;
    const known = (await this.versions(topic)).map((other) => other.version);
    if (known.length === 0) throw new UsageError(`${topicOf(topic)} has no schema, or does not exist`);
    throw new UsageError(`${topicOf(topic)} has no schema version ${version}. Its versions are ${known.join(", ")}`);
  }

  /** Returns a schema as `schema` does, and whether its text is the one that is registered. */
  async exactSchema(topic: string, version?: number): Promise<{ definition: Version; isExact: boolean }> {
    const definition = await this.schema(topic, version);
    // The REST API writes the parts of a KEY_VALUE schema again, without their spaces.
    const isExact = definition.type !== "KEY_VALUE" || (await this.versionOf(topic, definition)) !== undefined;
    return { definition, isExact };
  }

  /** Returns a version of a topic's schema, or `undefined` if it is missing. */
  async find(topic: string, version?: number): Promise<Version | undefined> {
    const answer = await ifExists(this.#get(schemaPath(topic, version === undefined ? "schema" : `schema/${version}`)));
    return answer === undefined ? undefined : versionIn(parsed(answer));
  }

  /** Returns all versions, oldest first. */
  async versions(topic: string): Promise<Version[]> {
    const answer = objectIn<{ getSchemaResponses: unknown }>(
      await this.#get(schemaPath(topic, "schemas")),
      "getSchemaResponses",
    );
    if (!Array.isArray(answer.getSchemaResponses)) throw foreignAnswer("a list of schemas");
    return answer.getSchemaResponses.map(versionIn).sort((a, b) => a.version - b.version);
  }

  /** Returns the registered version that equals a schema, if there is one. */
  async versionOf(topic: string, definition: Definition): Promise<number | undefined> {
    // The cluster fails for an invalid definition. The next request reports that with a better reason.
    const answer = await unless([404, 422, 500], this.#post(schemaPath(topic, "version"), definition));
    const version = answer === undefined ? -1 : numberIn(answer);
    return version < 0 ? undefined : version;
  }

  /** Asks whether a schema could be registered. */
  async test(topic: string, definition: Definition): Promise<Verdict> {
    try {
      const answer = objectIn<Record<string, unknown>>(
        await this.#post(schemaPath(topic, "compatibility"), definition),
        "compatibility",
        "isCompatibility",
      );
      const { compatibility, isCompatibility, schemaCompatibilityStrategy: strategy } = answer;
      return {
        isCompatible: (compatibility ?? isCompatibility) === true,
        strategy: typeof strategy === "string" ? strategy : undefined,
      };
    } catch (error) {
      const verdict = await this.#rejected(topic, error);
      // Pulsar 2.10 fails the test of a first schema, but registers it.
      const isFirst = verdict.reason?.includes("Do not have existing schema");
      return isFirst ? { isCompatible: true, strategy: verdict.strategy } : verdict;
    }
  }

  /** Returns the strategy of a topic, if the cluster tells it. Only the test of a schema shows the broker's default. */
  async strategy(topic: string, definition: Definition): Promise<string | undefined> {
    const verdict = await optional(this.test(topic, definition));
    return verdict === undefined ? this.#appliedStrategy(topic) : verdict.strategy;
  }

  /** Registers a schema. Returns its version, or the verdict if it is incompatible. */
  async register(topic: string, definition: Definition): Promise<number | Verdict> {
    try {
      return numberIn(await this.#post(schemaPath(topic, "schema"), definition));
    } catch (error) {
      return this.#rejected(topic, error);
    }
  }

  /** Returns the sorted topics of a namespace, with partitioned topics in place of their partitions. */
  async topics(namespace: string): Promise<string[]> {
    const path = namespacePath(namespace);
    const lists = [`namespaces/${path}/topics`, `persistent/${path}/partitioned`, `non-persistent/${path}/partitioned`];
    const answers = await Promise.all(lists.map((list, index) => this.#get(list, index === 0 ? { mode: "ALL" } : {})));
    return [...new Set(answers.flatMap(namesIn).map((name) => topicOf(name).partitionedTopicName))].sort();
  }

  /** Returns whether the cluster reports that a topic does not exist. */
  async lacksTopic(topic: string): Promise<boolean> {
    return (await this.#isMissing(topic)) === true;
  }

  /** Returns whether the cluster reports that a topic exists. */
  async hasTopic(topic: string): Promise<boolean> {
    return (await this.#isMissing(topic)) === false;
  }

  #isMissing(topic: string): Promise<boolean | undefined> {
    const path = topicPath(topic);
    const asking = async (): Promise<boolean> => {
      const answer = await ifExists(this.#get(`${path}/partitions`));
      if (answer === undefined) return true;
      // Older brokers report 0 partitions for a missing topic too.
      const { partitions } = objectIn<{ partitions: number }>(answer, "partitions");
      return partitions === 0 && (await ifExists(this.#get(`${path}/stats`))) === undefined;
    };
    return optional(asking());
  }

  /** Returns the subscriptions of a topic, or none if the cluster does not tell them. */
  async subscriptions(topic: string): Promise<Subscription[]> {
    const { subscriptions = {} } = await this.#stats(topic);
    return Object.entries(subscriptions).map(([name, { msgBacklog = 0, consumers = [] }]) => ({
      name,
      backlog: msgBacklog,
      consumers: [...new Set(consumers.map(({ consumerName }) => consumerName || "unnamed"))],
    }));
  }

  /** Returns whether a topic has messages or clients, so that a consumer cannot register its first schema. */
  async isInUse(topic: string): Promise<boolean> {
    const { storageSize = 0, publishers = [], subscriptions = {} } = await this.#stats(topic);
    return (
      storageSize > 0 || publishers.length > 0 || Object.values(subscriptions).some((own) => own.consumers?.length)
    );
  }

  /** Returns whether clients can register schemas. */
  async allowsUpdates(topic: string): Promise<boolean> {
    const path = `namespaces/${namespacePath(topicOf(topic).namespace)}/isAllowAutoUpdateSchema`;
    return (await this.#get(path)) !== "false";
  }

  /** Returns whether a topic that has a schema rejects producers without one. */
  async requiresSchema(topic: string): Promise<boolean> {
    const ask = (path: string): Promise<string> => this.#get(`${path}/schemaValidationEnforced`, { applied: true });
    const ofTopic = await optional(ask(topicPath(topic)));
    return (ofTopic ?? (await ask(`namespaces/${namespacePath(topicOf(topic).namespace)}`))) === "true";
  }

  async #stats(topic: string): Promise<Partial<TopicStats>> {
    const path = topicPath(topicOf(topic).partitionedTopicName);
    const answer =
      (await optional(this.#get(`${path}/partitioned-stats`))) ?? (await optional(this.#get(`${path}/stats`)));
    return objectIn<Partial<TopicStats>>(answer ?? "");
  }

  async #rejected(topic: string, error: unknown): Promise<Verdict> {
    if (!(error instanceof Rejection && error.isIncompatible)) throw error;
    const strategy = /with strategy ([A-Z_]+)/.exec(error.reason)?.[1] ?? (await this.#appliedStrategy(topic));
    return { isCompatible: false, strategy, reason: error.reason };
  }

  async #appliedStrategy(topic: string): Promise<string | undefined> {
    const { partitionedTopicName, namespace } = topicOf(topic);
    // A schema can exist before its topic.
    const answer =
      (await optional(
        this.#get(`${topicPath(partitionedTopicName)}/schemaCompatibilityStrategy`, { applied: true }),
      )) ?? (await optional(this.#get(`namespaces/${namespacePath(namespace)}/schemaCompatibilityStrategy`)));
    return /^"?(?!UNDEFINED)([A-Z_]+)"?$/.exec(answer ?? "")?.[1];
  }

  #get(path: string, query?: Parameters<Resource["get"]>[0]): Promise<string> {
    return reported(this.#root.at(path).get(query), this.target);
  }

  #post(path: string, { type, schema, properties }: Definition): Promise<string> {
    return reported(this.#root.at(path).send("POST", { type, schema, properties }), this.target);
  }
}

function schemaPath(topic: string, operation: string): string {
  return `${topicPath(topic).replace(/^[^/]+/, "schemas")}/${operation}`;
}

function versionIn(value: unknown): Version {
  const { version, type, timestamp = 0, data = "", properties } = (value ?? {}) as Partial<StoredSchema>;
  if (typeof version !== "number" || typeof type !== "string" || typeof data !== "string") {
    throw foreignAnswer("a schema");
  }
  return { version, type, timestamp, schema: data, properties: properties ?? {} };
}

/** Returns the number in `{version: n}` or `{version: {version: n}}`. */
function numberIn(answer: string): number {
  const { version } = objectIn<{ version: number | { version?: number } | null }>(answer, "version");
  const number = typeof version === "number" ? version : version?.version;
  if (typeof number !== "number") throw foreignAnswer("the number of a version");
  return number;
}

/** Turns the errors of the client into a `UsageError`. */
async function reported<T>(request: Promise<T>, target: Target): Promise<T> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof AdminError) throw new Rejection(error, target);
    const explanation = error instanceof UsageError ? undefined : explainFailure(target, error);
    throw explanation === undefined ? error : new UsageError(explanation, { cause: error });
  }
}

async function unless(statuses: readonly number[], request: Promise<string>): Promise<string | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof Rejection && statuses.includes(error.status)) return undefined;
    throw error;
  }
}

/** Returns the answer to a request that only adds details, so that its failure cannot hide a verdict. */
async function optional<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
