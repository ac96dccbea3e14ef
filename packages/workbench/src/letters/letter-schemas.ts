import type { StoredSchema } from "@pulsewire/client/admin";
import type { Cluster } from "../cluster.ts";
import type { OutgoingMessage } from "../messages/outgoing.ts";
import { readMessage } from "../messages/read-message.ts";
import type { SeenMessage } from "../messages/seen-message.ts";
import { schemasOf } from "../topics/schemas.ts";
import type { TopicRef } from "../topics/topic-name.ts";
import { originOf } from "./find-letter.ts";

/** Types whose bytes mean something else with another version of the schema. */
const POSITIONAL: readonly string[] = ["AVRO", "KEY_VALUE"];

/** Finds the schemas of dead letters that have lost theirs, as those of a consumer without a schema do. */
export class LetterSchemas {
  readonly #cluster: Cluster;
  readonly #versions = new Map<string, Promise<StoredSchema[]>>();
  /** The schemas of original messages by topic and version, so that equal ones are the same object. */
  readonly #schemas = new Map<string, OutgoingMessage["schema"]>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Resolves with the schema to return a letter with. Rejects if any choice could change its value. */
  async of(letter: SeenMessage, source: TopicRef): Promise<OutgoingMessage["schema"]> {
    const loading = this.#versions.get(source.name) ?? schemasOf(this.#cluster, source);
    this.#versions.set(source.name, loading);
    const versions = await loading;
    if (versions.length < 2 || !versions.some(({ type }) => POSITIONAL.includes(type))) return undefined;
    // All messages of a batch have the same schema, so the id of the entry is enough.
    const entry = (originOf(letter) ?? "").split(":").slice(0, 3).join(":");
    const original = await readMessage(this.#cluster, source, entry);
    if (original === undefined || (original.schemaVersion !== undefined && original.schema === undefined)) {
      throw new TypeError(
        `Message ${letter.id} has no schema, and its original is deleted. The console cannot tell with which of the ` +
          `${versions.length} versions of the schema of ${source.localName} it was written. Send it with a client.`,
      );
    }
    const key = `${source.name} ${original.schemaVersion}`;
    if (!this.#schemas.has(key)) this.#schemas.set(key, original.schema ?? null);
    return this.#schemas.get(key);
  }
}
