import { REAL_SCHEMA } from "@pulsewire/protocol/letters";
import type { ClientContext } from "../../../context/client-context.ts";
import { fetchSchema } from "../../../context/retry.ts";
import { toPulsarError } from "../../../errors/errors.ts";
import type { ProducerMessage } from "../../../messages/producer-message.ts";
import type { Schema } from "../../../schema/schema.ts";
import type { SchemaInfo } from "../../../schema/schema-info.ts";
import type { EntryContext, MessageOwner } from "../../partition/entries/received-message.ts";
import type { SchemaOrigin } from "../../partition/entries/schema-origin.ts";

/** A schema for bytes that are already encoded. */
export type LetterSchema = Schema<Uint8Array, unknown>;

/** Sends a letter. If there is no producer yet, opens it with the given schema. */
export type SendLetter = (letter: ProducerMessage, schema?: LetterSchema) => Promise<void>;

/** Stores letters with the schema that they were written with, so that readers of their topics can decode them. */
export class LetterSchemas {
  readonly #context: ClientContext;
  /** The consumer's schema, which it also assumes for messages without one. */
  readonly #own: LetterSchema | undefined;
  readonly #none = letterSchema({ name: "", type: "BYTES", schema: new Uint8Array(0), properties: {} });
  /** The schemas of each partition. They are reused, because a producer recognizes a registered schema by its identity. */
  readonly #known = new WeakMap<MessageOwner, { generation: number; byOrigin: Map<string, LetterSchema> }>();

  constructor(context: ClientContext, own: SchemaInfo | undefined) {
    this.#context = context;
    this.#own = own && letterSchema(own);
  }

  /**
   * Stores a letter with its schema. If its topic rejects the schema, the letter names the original one in a property
   * instead. Otherwise the message would be redelivered forever.
   */
  async store(
    { data, ...rest }: ProducerMessage,
    entry: EntryContext,
    origin: SchemaOrigin | undefined,
    send: SendLetter,
  ): Promise<void> {
    // Pass the data as `value`. A message without a value then stays one, because `value` can be `null`.
    const letter = { ...rest, value: data as Uint8Array };
    const schema = origin === undefined ? this.#own : await this.#load(entry, origin);
    try {
      if (schema !== undefined) return await send({ ...letter, schema }, schema);
    } catch (error) {
      if (toPulsarError(error).code !== "IncompatibleSchema") throw error;
      this.#context.logger.warn(`storing a letter without its schema: ${String(error)}`);
    }
    const named = origin === undefined ? {} : { properties: { ...letter.properties, [REAL_SCHEMA]: origin.text } };
    await send({ ...letter, ...named, schema: this.#none }, this.#none);
  }

  /** Starts anew after a reconnection, because another cluster or a new topic can use a version for another schema. */
  #knownFor({ owner, generation }: EntryContext): Map<string, LetterSchema> {
    const known = this.#known.get(owner);
    if (known !== undefined && known.generation >= generation) return known.byOrigin;
    const byOrigin = new Map<string, LetterSchema>();
    this.#known.set(owner, { generation, byOrigin });
    return byOrigin;
  }

  /** Resolves with `undefined` if the registry no longer has the schema, or does not show it to this client. */
  async #load(entry: EntryContext, { topic, version, text }: SchemaOrigin): Promise<LetterSchema | undefined> {
    const known = this.#knownFor(entry);
    if (known.has(text)) return known.get(text);
    const info = await fetchSchema(this.#context, topic, version, entry.owner.migratedToUrl).catch((error: unknown) => {
      if (toPulsarError(error).retryable) throw error;
      this.#context.logger.warn(`cannot load the schema ${text} for a letter: ${String(error)}`);
    });
    // A concurrent call may have added the schema in the meantime.
    if (info !== undefined && !known.has(text)) known.set(text, letterSchema(info));
    return known.get(text);
  }
}

function letterSchema(info: SchemaInfo): LetterSchema {
  const plain = { info, encode: (data: Uint8Array) => data, decode: (data: Uint8Array) => data };
  // A producer with the topic's current schema can always connect, also with `schemaValidationEnforced`.
  return { ...plain, bind: (registered) => ({ ...plain, info: registered ?? info }) };
}
