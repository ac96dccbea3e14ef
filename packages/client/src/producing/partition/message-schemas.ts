import { CommandType } from "@pulsewire/protocol";
import type { Connection } from "../../connection/connection.ts";
import { PulsarError } from "../../errors/errors.ts";
import type { Schema } from "../../schema/schema.ts";
import { type SchemaInfo, schemaMessage } from "../../schema/schema-info.ts";

/** Registers a schema with the topic if necessary. Resolves with its version. */
export type RegisterSchema = (info: SchemaInfo) => Promise<Uint8Array>;

/** Registers the schemas of messages with their own schema. */
export class MessageSchemas {
  readonly #register: RegisterSchema;
  readonly #versions = new WeakMap<Schema<never, unknown>, Uint8Array>();
  /** The latest registration. They take turns, because each version is compared with the one before. Never rejects. */
  #latest: Promise<unknown> = Promise.resolve();

  constructor(register: RegisterSchema) {
    this.#register = register;
  }

  /** Returns the version of a registered schema. */
  versionOf(schema: Schema<never, unknown>): Uint8Array | undefined {
    return this.#versions.get(schema);
  }

  /**
   * Registers a schema, or returns `undefined` if that is not necessary. Rejects with the registry's error, such as
   * `IncompatibleSchema`.
   */
  register(schema: Schema<never, unknown> | undefined): Promise<void> | undefined {
    if (schema?.info === undefined || this.#versions.has(schema)) return undefined;
    const { info } = schema;
    const registered = this.#latest.then(async () => {
      if (!this.#versions.has(schema)) this.#versions.set(schema, await this.#register(info));
    });
    this.#latest = Promise.allSettled([registered]);
    return registered;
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
