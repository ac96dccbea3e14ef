import { wholeNumber } from "../../options/check-options.ts";
import { AdminError } from "../http/admin-error.ts";
import { type AdminHttp, flagged, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { topicPathWithoutDomain } from "../http/paths.ts";

/** Pulsar answers the test of an incompatible schema with status 500 and one of these reasons. */
const INCOMPATIBLE = /IncompatibleSchemaException|Incompatible schema|schema compatibility check/;

/** A schema to register. */
export interface SchemaPayload {
  /** Pulsar's name of the type, such as `AVRO`, `JSON` or `STRING`. */
  type: string;
  /** The definition. Empty for primitive types. */
  schema: string;
  /** Metadata of the schema. */
  properties?: Readonly<Record<string, string>>;
}

/** A registered schema. */
export interface StoredSchema {
  /** The number of the version, from 0. */
  readonly version: number;
  /** Pulsar's name of the type, such as `AVRO`, `JSON` or `STRING`. */
  readonly type: string;
  /** Time at which the version was registered, in ms since 1970. */
  readonly timestamp: number;
  /** The definition. Empty for primitive types. */
  readonly data: string;
  /** Metadata of the schema. */
  readonly properties: Readonly<Record<string, string>>;
}

/** Options of `schemas.delete`. */
export interface DeleteSchemaOptions extends RequestOptions {
  /** Whether to delete all versions from storage, instead of only marking the schema as deleted. Default false. */
  force?: boolean;
}

/** Schemas of topics: `/admin/v2/schemas`. */
export class Schemas {
  readonly #http: AdminHttp;

  /** @internal */
  constructor(http: AdminHttp) {
    this.#http = http;
  }

  /** Resolves with a version of a topic's schema. Default: the latest version. */
  async get(topic: string, version?: number, options?: RequestOptions): Promise<StoredSchema> {
    const which = version === undefined ? "" : `/${wholeNumber("version", version, 0)}`;
    return this.#http.json("GET", `${pathOf(topic)}/schema${which}`, options);
  }

  /** Resolves with all versions of a topic's schema, oldest first. */
  async list(topic: string, options?: RequestOptions): Promise<StoredSchema[]> {
    const path = `${pathOf(topic)}/schemas`;
    return (await this.#http.json<{ getSchemaResponses: StoredSchema[] }>("GET", path, options)).getSchemaResponses;
  }

  /**
   * Registers a schema. Resolves with its version number. If an equal schema is already registered, resolves with the
   * number of that version.
   */
  async post(topic: string, schema: SchemaPayload, options?: RequestOptions): Promise<number> {
    const body = { properties: {}, ...schema };
    const answer = await this.#http.json<unknown>("POST", `${pathOf(topic)}/schema`, { ...optionsOf(options), body });
    return versionIn(answer);
  }

  /** Resolves with whether a schema could be registered. */
  async isCompatible(topic: string, schema: SchemaPayload, options?: RequestOptions): Promise<boolean> {
    const body = { properties: {}, ...schema };
    const path = `${pathOf(topic)}/compatibility`;
    try {
      const answer = await this.#http.json<Record<string, unknown>>("POST", path, { ...optionsOf(options), body });
      return answer.compatibility === true || answer.isCompatibility === true;
    } catch (error) {
      if (error instanceof AdminError && error.status === 500 && INCOMPATIBLE.test(error.reason)) return false;
      throw error;
    }
  }

  /** Deletes the schema of a topic. */
  async delete(topic: string, options?: DeleteSchemaOptions): Promise<void> {
    return this.#http.done("DELETE", `${pathOf(topic)}/schema`, flagged("delete", options, { force: undefined }));
  }
}

function pathOf(topic: string): string {
  return `/admin/v2/schemas/${topicPathWithoutDomain(topic)}`;
}

/** Returns the version number in a response, which is either `{version: {version: n}}` or `{version: n}`. */
function versionIn(answer: unknown): number {
  const version = (answer as { version?: unknown } | undefined)?.version;
  return typeof version === "object" ? versionIn(version) : Number(version ?? -1);
}
