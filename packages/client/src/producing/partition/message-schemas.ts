import * as CommandType from "@pulsewire/protocol/command-types";
import type { Connection } from "../../connection/connection.ts";
import { PulsarError } from "../../errors/errors.ts";
import type { ProducerMessage } from "../../messages/producer-message.ts";
import type { Schema } from "../../schema/schema.ts";
import { type SchemaInfo, schemaMessage } from "../../schema/schema-info.ts";

/** The schema of a message that has its own. */
export type OwnSchema = Schema<never, unknown> & { readonly info: SchemaInfo };

export function ownSchema(message: ProducerMessage | undefined): OwnSchema | undefined {
  return message?.schema?.info === undefined ? undefined : (message.schema as OwnSchema);
}

/**
 * Registers the schemas of messages in the order of their first use. Their versions belong to one attachment of a
 * partition, so `ProducerWire` keeps them.
 */
export class MessageSchemas {
  readonly #register: (schema: OwnSchema) => Promise<void>;
  readonly #registered = new WeakSet<OwnSchema>();
  /** The latest registration. They take turns, because each version is compared with the one before. Never rejects. */
  #latest: Promise<unknown> = Promise.resolve();

  constructor(register: (schema: OwnSchema) => Promise<void>) {
    this.#register = register;
  }

  /**
   * Registers the schema of a message once `after` has resolved, or returns `undefined` if that is not necessary. Rejects
   * with the registry's error, such as `IncompatibleSchema`.
   */
  register(message: ProducerMessage, after: Promise<void> | undefined): Promise<void> | undefined {
    const schema = ownSchema(message);
    if (schema === undefined || this.#registered.has(schema)) return undefined;
    const registered = this.#latest.then(async () => {
      await after;
      if (!this.#registered.has(schema)) await this.#register(schema);
      this.#registered.add(schema);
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
