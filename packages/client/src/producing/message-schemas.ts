import { CommandType } from "@pulsewire/protocol";
import type { Connection } from "../connection/connection.ts";
import { PulsarError } from "../errors.ts";
import type { Schema } from "../schema/schema.ts";
import { type SchemaInfo, schemaMessage } from "../schema/schema-info.ts";
import { SendOrder } from "./send-order.ts";

/** Registers a schema with the topic if necessary. Resolves with its version. */
export type RegisterSchema = (info: SchemaInfo) => Promise<Uint8Array>;

/**
 * Registers the schemas of messages with their own schema. Later messages wait while a schema is being registered, so
 * that messages stay in order.
 */
export class MessageSchemas {
  readonly #register: RegisterSchema;
  readonly #versions = new Map<Schema<never, unknown>, Uint8Array>();
  readonly #order = new SendOrder();

  constructor(register: RegisterSchema) {
    this.#register = register;
  }

  /**
   * Resolves once all waiting messages have been sent or rejected. `undefined` if no message is waiting. Never rejects.
   */
  get waiting(): Promise<void> | undefined {
    return this.#order.waiting;
  }

  /** Returns the version of a registered schema. */
  versionOf(schema: Schema<never, unknown>): Uint8Array | undefined {
    return this.#versions.get(schema);
  }

  /**
   * Waits for earlier messages, registers the schema if necessary, and sends the message. Rejects with the registry's
   * error, such as `IncompatibleSchema`. A failure does not affect later messages.
   */
  send<R>(schema: Schema<never, unknown> | undefined, send: () => Promise<R>): Promise<R> {
    return this.#order.send(() => this.#registerIfNew(schema), send);
  }

  #registerIfNew(schema: Schema<never, unknown> | undefined): Promise<void> | undefined {
    if (schema?.info === undefined || this.#versions.has(schema)) return undefined;
    return this.#register(schema.info).then((version) => void this.#versions.set(schema, version));
  }
}

/** Registers a schema with a topic if necessary, and resolves with its version. Rejects with a `PulsarError`. */
export async function registerSchema(connection: Connection, topic: string, info: SchemaInfo): Promise<Uint8Array> {
  const schema = schemaMessage(info);
  if (schema === undefined) return new Uint8Array(0);
  const answer = await connection.request(`registering a schema of ${topic}`, (requestId) => ({
    type: CommandType.GET_OR_CREATE_SCHEMA,
    body: { requestId, topic, schema },
  }));
  if (answer.type === CommandType.GET_OR_CREATE_SCHEMA_RESPONSE && answer.body.schemaVersion !== undefined) {
    return answer.body.schemaVersion;
  }
  throw new PulsarError("ProtocolViolation", `the broker registered a schema of ${topic} without a version`);
}
