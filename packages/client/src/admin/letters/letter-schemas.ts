import { LETTER, REAL_SCHEMA } from "@pulsewire/protocol/letters";
import { DELAYED_SUFFIX, QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import type { SchemaInfo } from "../../schema/schema-info.ts";
import type { OutgoingMessage } from "../inspection/outgoing.ts";
import type { ReadMessage } from "../inspection/read-message.ts";
import { ifAllowed, ifExists } from "../inspection/requests.ts";
import { schemaHash, schemaInfoOf, schemasOf } from "../inspection/schemas.ts";
import { parseTopic, partitionName, type TopicRef, wholeName } from "../inspection/topic-name.ts";
import { UsageError } from "../inspection/usage-error.ts";
import type { StoredSchema } from "../resources/schemas.ts";
import { type AddressedMessage, type Letter, originalIdOf } from "./letter.ts";
import type { LetterAccess } from "./letter-access.ts";
import { lettersIn, wholeStretch } from "./stretches.ts";

/** Types whose bytes mean something else with another version of the schema. */
const POSITIONAL: readonly string[] = ["AVRO", "KEY_VALUE"];

/**
 * Returns a letter with the schema that it names in a property, because its dead-letter topic has rejected that schema.
 * Returns any other letter as it is.
 * @param versions The schemas of the topic that the letter came from.
 */
export function withNamedSchema<L extends AddressedMessage>(letter: L, versions: readonly StoredSchema[]): L {
  const [, number, topic = ""] = /^(\d+)@(.+)/.exec(letter.properties[REAL_SCHEMA] ?? "") ?? [];
  if (letter.schemaVersion !== undefined || wholeName(topic) !== wholeName(letter.source.name)) return letter;
  const stored = versions.find(({ version }) => version === Number(number));
  return stored === undefined ? letter : { ...letter, schemaVersion: stored.version, schema: schemaInfoOf(stored) };
}

/** Finds the schemas of dead letters that have lost theirs, as those of a consumer without a schema do. */
export class LetterSchemas {
  readonly #cluster: LetterAccess;
  readonly #versions = new Map<string, Promise<StoredSchema[]>>();
  readonly #delayedLedgers = new Map<string, Promise<number[]>>();
  /** The schemas of original messages by topic and version, so that equal ones are the same object. */
  readonly #schemas = new Map<string, SchemaInfo | null>();

  constructor(cluster: LetterAccess) {
    this.#cluster = cluster;
  }

  /**
   * Resolves with the schema to return a letter with, or with `undefined` for the latest one of its source. Rejects if
   * any choice could change its value.
   */
  async of(letter: Letter): Promise<OutgoingMessage["schema"]> {
    const source = await this.#storingTopicOf(letter);
    const versions = await this.#versionsOf(source);
    const { schemaVersion: named, schema } = withNamedSchema({ ...letter, source }, versions);
    if (schema !== undefined && schema.type !== "KEY_VALUE") return this.#shared(source, named, schema);
    if (versions.length < 2 || !versions.some(({ type }) => POSITIONAL.includes(type))) return undefined;
    const original = await this.#originalOf(letter, source);
    if (original === undefined || (original.schemaVersion !== undefined && original.schema === undefined)) {
      throw new UsageError(
        `Message ${letter.id} has no schema, and its original is deleted. It is unknown with which of the ` +
          `${versions.length} versions of the schema of ${source.localName} it was written. Send it with a client.`,
      );
    }
    return this.#shared(source, original.schemaVersion, original.schema ?? null);
  }

  /** Resolves with the latest schema of a letter's source, or with `null` if the admin API cannot provide one. */
  async latestOf({ source }: Letter): Promise<SchemaInfo | null> {
    const latest = (await this.#versionsOf(source)).at(-1);
    if (latest === undefined || latest.type === "KEY_VALUE") return null;
    return this.#shared(source, latest.version, schemaInfoOf(latest));
  }

  /**
   * Resolves with a copy that only names its schema in a property, as a consumer's letter does if its topic rejects the
   * schema. Resolves with `undefined` if no topic is known to have the schema.
   */
  async withNameOnly(copy: OutgoingMessage, letter: Letter): Promise<OutgoingMessage | undefined> {
    const { source, schema, schemaVersion, topic } = letter;
    const hash = copy.schema && schemaHash(copy.schema);
    const stored = (await this.#versionsOf(source)).findLast((version) => schemaHash(schemaInfoOf(version)) === hash);
    const inLetterTopic = copy.schema === schema ? `${schemaVersion}@${topic}` : letter.properties[REAL_SCHEMA];
    const name = stored === undefined ? inLetterTopic : `${stored.version}@${source.name}`;
    if (name === undefined) return undefined;
    return { ...copy, schema: null, properties: { ...copy.properties, [REAL_SCHEMA]: name } };
  }

  #versionsOf(source: TopicRef): Promise<StoredSchema[]> {
    return this.#versions.getOrInsertComputed(source.name, () => schemasOf(this.#cluster, source));
  }

  #shared(source: TopicRef, version: number | undefined, schema: SchemaInfo | null): SchemaInfo | null {
    const key = `${wholeName(source.name)} ${version}`;
    return this.#schemas.getOrInsert(key, schema) ?? null;
  }

  /** Reads the first message of the original's entry, because all messages of a batch have the same schema. */
  async #originalOf(letter: Letter, source: TopicRef): Promise<ReadMessage | undefined> {
    const id = originalIdOf(letter);
    if (id === undefined) return undefined;
    const { ledgerId, entryId, partition = -1 } = id;
    const partitions = await this.#cluster.admin.topics.partitions(source.name);
    if (partitions > 0 && (partition < 0 || partition >= partitions)) return undefined;
    const at = { ledgerId, entryId };
    const stretch = wholeStretch(partitions === 0 ? source.name : partitionName(source.name, partition), at, at);
    for await (const original of lettersIn(this.#cluster, [stretch], () => source)) return original;
    return undefined;
  }

  /** The letter of a job names its queue, even if the topic of long delays has stored the job and its schema. */
  async #storingTopicOf(letter: Letter): Promise<TopicRef> {
    const { source, properties } = letter;
    const delayed = parseTopic(source.name + DELAYED_SUFFIX);
    if (delayed === undefined || properties[LETTER.subscription] !== QUEUE_SUBSCRIPTION) return source;
    const named = properties[REAL_SCHEMA];
    if (named !== undefined) return named.endsWith(`@${delayed.name}`) ? delayed : source;
    const ledgers = await this.#delayedLedgers.getOrInsertComputed(delayed.name, async (name) => {
      const log = await ifAllowed(ifExists(this.#cluster.admin.topics.internalStats(name)));
      return log?.ledgers.map(({ ledgerId }) => ledgerId) ?? [];
    });
    return ledgers.includes(originalIdOf(letter)?.ledgerId ?? -1) ? delayed : source;
  }
}
