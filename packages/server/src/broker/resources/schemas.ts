import { SchemaType, type TopicName } from "@pulsewire/protocol";
import { type Clock, fromAnyBase64 } from "@pulsewire/runtime";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import { admitReader, admitSchema, sameVersion } from "../schemas/schema-admission.ts";
import { storedDefinition } from "../schemas/schema-definition.ts";
import { BYTES_TYPE, type SchemaInfo, type SchemaVersion } from "../schemas/schema-info.ts";
import type { SchemaSettings } from "../schemas/schema-validity.ts";
import type { SchemaCompatibilityStrategy } from "../settings/policy-settings.ts";
import { JsonResource } from "./json-resource.ts";
import { paths } from "./names.ts";

interface StoredVersion {
  version: number;
  type: number;
  /** The bytes of the schema as Latin-1 text, in base64. */
  data: string;
  properties: Record<string, string>;
  timestamp: number;
  deleted: boolean;
  /** Missing in the versions of releases that accepted more schemas than Pulsar does. */
  checked?: true;
}

/**
 * The schema registry, stored in `/schemas/…`. Partitions and segments share the schema of their topic. Methods reject with
 * a `SchemaRefusal` or a `ResourceError`.
 */
export class Schemas {
  readonly #json: JsonResource<StoredVersion[]>;
  readonly #clock: Clock;
  readonly #settings: SchemaSettings;

  constructor(store: MetadataStore, clock: Clock, settings: SchemaSettings) {
    this.#settings = settings;
    this.#json = new JsonResource(store);
    this.#clock = clock;
  }

  /** Returns the versions since the last deletion. */
  async versions(topic: TopicName): Promise<SchemaVersion[]> {
    const stored = (await this.#json.get(pathOf(topic))) ?? [];
    return live(stored).map(decodeStored);
  }

  /**
   * Returns a version of the topic's schema, by default the latest one. Returns undefined if the version does not
   * exist.
   */
  async get(topic: TopicName, version?: number): Promise<SchemaVersion | undefined> {
    const versions = live((await this.#json.get(pathOf(topic))) ?? []);
    const found = version === undefined ? versions.at(-1) : versions.find((v) => v.version === version);
    return found && decodeStored(found);
  }

  /** Returns the number of the version that is the same as a schema, or undefined if there is none. */
  async versionOf(topic: TopicName, schema: SchemaInfo): Promise<number | undefined> {
    return sameVersion(await this.versions(topic), schema, this.#settings);
  }

  /** Adds a schema if the topic does not have it yet. Returns the schema's version. */
  async add(topic: TopicName, schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): Promise<number> {
    // Decide before an update, because most clients use a known schema and nothing has to be written.
    const before = await this.versions(topic);
    const found = admitSchema(before, schema, strategy, this.#settings);
    if (found !== undefined) return found;
    let added = -1;
    await this.#json.update(
      pathOf(topic),
      (stored) => {
        const versions = live(stored).map(decodeStored);
        // The decision holds for the first schema of a topic, unless another client was faster.
        const isFirst = before.length === 0 && versions.length === 0;
        const same = isFirst ? undefined : admitSchema(versions, schema, strategy, this.#settings);
        added = same ?? nextVersion(stored);
        return same === undefined ? [...stored, this.#encode(added, schema)] : stored;
      },
      [],
    );
    return added;
  }

  /** Rejects unless a consumer with the schema may read the topic. */
  async checkReader(topic: TopicName, schema: SchemaInfo, strategy: SchemaCompatibilityStrategy): Promise<void> {
    admitReader(await this.versions(topic), schema, strategy, this.#settings);
  }

  /**
   * Marks the topic's schema as deleted, even if it has none. Later versions continue the numbering. Returns the version
   * number of the deletion.
   */
  async delete(topic: TopicName): Promise<number> {
    let version = 0;
    await this.#json.update(
      pathOf(topic),
      (stored) => {
        version = nextVersion(stored);
        const mark = this.#encode(version, { type: SchemaType.None, data: new Uint8Array(0), properties: {} });
        return [...stored, { ...mark, deleted: true }];
      },
      [],
    );
    return version;
  }

  /** Deletes all versions, so that the numbering starts again. */
  async purge(topic: TopicName): Promise<void> {
    const path = pathOf(topic);
    if (await this.#json.exists(path)) await this.#json.delete(path);
  }

  #encode(version: number, schema: SchemaInfo): StoredVersion {
    return {
      version,
      type: schema.type === BYTES_TYPE ? SchemaType.None : schema.type,
      data: schema.data.toBase64(),
      properties: { ...schema.properties },
      timestamp: this.#clock.now(),
      deleted: false,
      checked: true,
    };
  }
}

function pathOf(topic: TopicName): string {
  return paths.schema(topic.whole);
}

function nextVersion(stored: readonly StoredVersion[]): number {
  return (stored.at(-1)?.version ?? -1) + 1;
}

function live(stored: readonly StoredVersion[]): readonly StoredVersion[] {
  return stored.slice(stored.findLastIndex((s) => s.deleted) + 1);
}

function decodeStored(stored: StoredVersion): SchemaVersion {
  const { version, type, properties, deleted } = stored;
  const data = storedDefinition(type, fromAnyBase64(stored.data));
  return {
    version,
    type,
    properties,
    deleted,
    data,
    timestampMs: stored.timestamp,
    unchecked: stored.checked !== true,
  };
}
