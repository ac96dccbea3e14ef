import { isBytes } from "@pulsewire/runtime";
import { InvalidConfigurationError, PulsarError, reasonOf, SchemaError, textOf } from "../errors/errors.ts";
import { textWriterOf } from "../kit/text-codec.ts";
import { type ProducerMessage, payloadOf } from "../messages/producer-message.ts";
import { describe } from "../options/check-options.ts";
import type { Schema } from "../schema/schema.ts";
import type { KeyOf } from "./options/producer-options.ts";
import { isSameOption } from "./options/topic-definition.ts";
import type { SharedTexts } from "./shared-texts.ts";

/** Encodes the values of messages, and adds their keys. */
export class ValueWriter {
  readonly #schema: Schema<never, unknown> | undefined;
  readonly #topic: string;
  readonly #key: KeyOf | undefined;
  readonly #texts: SharedTexts | undefined;

  constructor(schema: Schema<never, unknown> | undefined, topic: string, key?: KeyOf, texts?: SharedTexts) {
    this.#texts = texts;
    this.#key = key;
    this.#schema = schema;
    this.#topic = topic;
  }

  /**
   * Returns the message with its encoded value. Throws a `SchemaError` if the value does not match the schema, and
   * another `PulsarError` for an invalid message.
   */
  write(message: ProducerMessage<unknown>): ProducerMessage {
    const { value, ...rest } = message;
    if (value === undefined) return rest;
    const schema = this.#schema;
    if (rest.data !== undefined)
      throw new PulsarError("InvalidMessage", "a message can have either value or data, not both");
    // With `{ ...rest, data }`, Node 20 creates a hidden class for each message, which triples the cost of a send.
    rest.data = schema === undefined ? plainBytes(value, this.#topic) : this.#encode(schema, value);
    if (this.#key !== undefined) {
      rest.key = this.#keyOf(value, rest.key);
      return rest;
    }
    const key = schema?.keyOf?.(value as never);
    if (key === undefined) return rest;
    if (rest.key !== undefined) {
      throw new PulsarError(
        "InvalidMessage",
        `${this.#topic}: the schema sets the key of the message; remove key from the message`,
      );
    }
    rest.key = key;
    return rest;
  }

  /**
   * Returns the message for a string or bytes that were passed directly to `send`. They become the value if the schema
   * accepts their type, and otherwise the payload.
   */
  writeBare(value: string | Uint8Array): ProducerMessage {
    const type = this.#schema?.info?.type;
    if (this.#key !== undefined && (type === "STRING" ? typeof value === "string" : this.#schema === undefined)) {
      return this.write({ value: type === "STRING" ? value : payloadOf({ data: value }) });
    }
    if (type === undefined && this.#schema === undefined) return { data: value };
    if (typeof value === "string" && type !== undefined && type !== "STRING") {
      const detail = `${this.#topic}: the producer has a schema of type ${type}; send({ value }), or { data } for raw bytes`;
      throw new InvalidConfigurationError(detail);
    }
    // Let the schema reject half of a surrogate pair, which UTF-8 cannot store.
    if (type === "STRING" && (typeof value !== "string" || !/\p{Surrogate}/u.test(value)))
      return this.writeRaw({ data: value });
    return this.write({ value });
  }

  /** Returns a message without a value unchanged. Throws a `PulsarError` if it lacks the key that the topic needs. */
  writeRaw(message: ProducerMessage): ProducerMessage {
    if (this.#key === undefined || message?.data === undefined || message.key !== undefined) return message;
    throw new PulsarError(
      "InvalidMessage",
      `${this.#topic}: the definition has a key; send { value }, or { data, key }`,
    );
  }

  #keyOf(value: unknown, given: string | Uint8Array | undefined): string | Uint8Array {
    let key: unknown;
    try {
      key = this.#key?.(value as never);
    } catch (error) {
      throw new PulsarError("InvalidMessage", `${this.#topic}: the key function failed: ${textOf(error)}`, {
        cause: error,
      });
    }
    if (typeof key !== "string" && !isBytes(key)) {
      const detail = `${this.#topic}: the key function must return a string or a Uint8Array, not ${describe(key)}`;
      throw new PulsarError("InvalidMessage", detail);
    }
    if (given === undefined || isSameOption(given, key)) return key;
    throw new PulsarError("InvalidMessage", `${this.#topic}: the message's key contradicts the definition; remove it`);
  }

  #encode(schema: Schema<never, unknown>, value: unknown): Uint8Array | null {
    try {
      const write = textWriterOf(schema.encode);
      return write && this.#texts ? this.#texts.encode(write(value as never)) : schema.encode(value as never);
    } catch (error) {
      if (error instanceof SchemaError) throw error;
      const type = schema.info?.type ?? "BYTES";
      const detail = `${this.#topic}: the value does not match the ${type} schema: ${reasonOf(error)}`;
      throw new SchemaError("SchemaEncoding", detail, { cause: error });
    }
  }
}

function plainBytes(value: unknown, topic: string): Uint8Array {
  if (isBytes(value)) return value;
  throw new SchemaError("SchemaEncoding", `${topic}: without a schema, the value must be a Uint8Array`);
}
