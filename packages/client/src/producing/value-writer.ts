import { isBytes } from "@pulsewire/runtime";
import { InvalidConfigurationError, PulsarError, reasonOf, SchemaError } from "../errors/errors.ts";
import type { ProducerMessage } from "../messages/producer-message.ts";
import type { Schema } from "../schema/schema.ts";

/** Encodes the values of messages. */
export class ValueWriter {
  readonly #schema: Schema<never, unknown> | undefined;
  readonly #topic: string;

  constructor(schema: Schema<never, unknown> | undefined, topic: string) {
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
    if (type === undefined && this.#schema === undefined) return { data: value };
    if (typeof value === "string" && type !== undefined && type !== "STRING") {
      const detail = `${this.#topic}: the producer has a schema of type ${type}; send({ value }), or { data } for raw bytes`;
      throw new InvalidConfigurationError(detail);
    }
    // Let the schema reject half of a surrogate pair, which UTF-8 cannot store.
    if (type === "STRING" && (typeof value !== "string" || !/\p{Surrogate}/u.test(value))) return { data: value };
    return this.write({ value });
  }

  #encode(schema: Schema<never, unknown>, value: unknown): Uint8Array | null {
    try {
      return schema.encode(value as never);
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
