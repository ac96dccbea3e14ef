import { CommandType, ProtocolVersion, type Schema, SchemaType, ServerError } from "@pulsewire/protocol";
import { SchemaRefusal, sameVersion } from "../../broker/schemas/schema-admission.ts";
import {
  decodeSchemaVersion,
  encodeSchemaVersion,
  isIdentical,
  schemaInfoOf,
} from "../../broker/schemas/schema-info.ts";
import type { OwnRequests } from "./own-requests.ts";
import type { PageRules } from "./page-rules.ts";
import { forbidden, Refusal } from "./refusal.ts";

/** Number of a topic's newest versions that a page can send with. */
const VERSIONS_MAX = 100;
const SEEN_MAX = 256;
const AUTO_CONSUME: Schema = { name: "", type: SchemaType.AutoConsume, schemaData: new Uint8Array(0) };

interface Registered {
  readonly schema: Schema;
  readonly version: number;
}

/** Decides which schema the broker gets in place of a page's. All methods reject with a `Refusal`. */
export class PageSchemas {
  readonly #requests: OwnRequests;
  readonly #rules: PageRules;
  /** Unlike a consumer without a schema, one with `AUTO_CONSUME` lets a service's consumer register the first schema. */
  readonly #neutral: Schema | undefined;
  /** The versions that the registry has shown, as `version@topic`. */
  readonly #seen = new Set<string>();

  constructor(requests: OwnRequests, rules: PageRules, protocolVersion: number) {
    this.#requests = requests;
    this.#rules = rules;
    this.#neutral = protocolVersion >= ProtocolVersion.v21 ? AUTO_CONSUME : undefined;
  }

  /** A broker only checks a consumer's schema if the topic has one. Otherwise, it would register it. */
  forConsumer(topic: string, schema: Schema | undefined): Schema | undefined | Promise<Schema | undefined> {
    if (schema === undefined || schema.type === SchemaType.AutoConsume) return this.#neutral;
    return this.#load(topic).then((latest) => (latest === undefined ? this.#neutral : schema));
  }

  /** Resolves with the registered form of a schema, or with the schema itself if the page may register it. */
  async forProducer(topic: string, schema: Schema): Promise<Schema> {
    if (this.#rules.allowsSchemaUpdates) return schema;
    let next = await this.#load(topic);
    if (next === undefined) return schema;
    const versions: Registered[] = [];
    while (next !== undefined && versions.length < VERSIONS_MAX) {
      if (isIdentical(schemaInfoOf(next.schema), schemaInfoOf(schema))) return next.schema;
      versions.push(next);
      next = next.version > 0 ? await this.#load(topic, next.version - 1) : undefined;
    }
    const same = equivalent(versions, schema);
    if (same !== undefined) return same;
    const remedy = "register the schema first, or add --allow-schema-updates";
    throw forbidden(`a page to change the schema of ${topic}; ${remedy}`, ServerError.IncompatibleSchema);
  }

  /** Like `forProducer`. A producer registers a new schema, because brokers always check the rights of producers. */
  async forMessages(topic: string, schema: Schema): Promise<Schema> {
    const admitted = await this.forProducer(topic, schema);
    if (admitted !== schema) return admitted;
    const producerId = this.#requests.newId();
    // A topic can require encryption.
    const producer = { topic, producerId, schema, encrypted: true };
    try {
      const { type, body } = await this.#requests.ask((requestId) => ({
        type: CommandType.PRODUCER,
        body: { requestId, ...producer },
      }));
      if (type === CommandType.ERROR) throw new Refusal(body.message, body.error);
      return schema;
    } finally {
      this.#requests.tell((requestId) => ({ type: CommandType.CLOSE_PRODUCER, body: { producerId, requestId } }));
    }
  }

  /** Checks that a version exists, because consumers wait for the schema that a message names. */
  requireVersion(topic: string, version: number | undefined): Promise<void> | undefined {
    if (this.#seen.has(`${version}@${topic}`)) return undefined;
    const loading = Number.isSafeInteger(version) ? this.#load(topic, version) : Promise.resolve(undefined);
    const what = `a schema version that it cannot find in ${topic}`;
    return loading.then(
      (found) => (found === undefined ? Promise.reject(forbidden(what)) : undefined),
      // After any other code, the client would send the message again, behind later ones.
      (error: Refusal) => Promise.reject(forbidden(`${what}: ${error.message}`)),
    );
  }

  /** Loads a version, by default the latest. Resolves with `undefined` if the topic lacks it. */
  async #load(topic: string, wanted?: number): Promise<Registered | undefined> {
    const schemaVersion = wanted === undefined ? undefined : encodeSchemaVersion(wanted);
    const { type, body } = await this.#requests.ask((requestId) => ({
      type: CommandType.GET_SCHEMA,
      body: { requestId, topic, schemaVersion },
    }));
    if (type === CommandType.ERROR) throw new Refusal(body.message, body.error);
    if (type !== CommandType.GET_SCHEMA_RESPONSE) throw new Refusal(`the broker has not sent the schema of ${topic}`);
    if (body.errorCode === ServerError.TopicNotFound) return undefined;
    if (body.schema === undefined) throw new Refusal(body.errorMessage ?? "no reason given", body.errorCode);
    const version = wanted ?? (body.schemaVersion && decodeSchemaVersion(body.schemaVersion)) ?? 0;
    if (this.#seen.size >= SEEN_MAX) this.#seen.clear();
    this.#seen.add(`${version}@${topic}`);
    return { schema: body.schema, version };
  }
}

/** Returns the version that differs from a schema only in its spelling. */
function equivalent(versions: readonly Registered[], schema: Schema): Schema | undefined {
  try {
    const infos = versions.map((one) => ({ version: one.version, ...schemaInfoOf(one.schema) }));
    const same = sameVersion(infos, schemaInfoOf(schema));
    return versions.find(({ version }) => version === same)?.schema;
  } catch (error) {
    if (error instanceof SchemaRefusal) return undefined;
    throw error;
  }
}
