import { type Schema, SchemaType, type TopicName } from "@pulsewire/protocol";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { Schemas } from "../resources/schemas.ts";
import { SchemaRefusal } from "../schemas/schema-admission.ts";
import { encodeSchemaVersion, type SchemaInfo, schemaInfoOf, schemaTypeName } from "../schemas/schema-info.ts";
import type { ConsumerOptions } from "../subscription/contracts.ts";

const NO_VERSION: Uint8Array = new Uint8Array(0);

/** The exceptions that Pulsar names in its errors for producers. Programs look for these names. */
const EXCEPTIONS = {
  invalid: "org.apache.pulsar.broker.service.schema.exceptions.InvalidSchemaDataException",
  incompatible: "org.apache.pulsar.broker.service.schema.exceptions.IncompatibleSchemaException",
  failure: "org.apache.avro.AvroTypeException",
} as const;

/**
 * Checks the schema of a new producer and registers it. Returns the schema's version, or an empty version if the
 * producer has no schema.
 */
export async function admitProducerSchema(
  schemas: Schemas,
  topic: TopicName,
  schema: Schema | undefined,
  policies: EffectivePolicies,
): Promise<Uint8Array> {
  try {
    if (schema !== undefined)
      return encodeSchemaVersion(await register(schemas, topic, schemaInfoOf(schema), policies));
    if (!policies.schemaValidationEnforced || (await schemas.get(topic)) === undefined) return NO_VERSION;
    throw incompatible(
      "Producers cannot connect or send message without a schema to topics with a schema when SchemaValidationEnforced is enabled",
    );
  } catch (error) {
    if (!(error instanceof SchemaRefusal)) throw error;
    throw new SchemaRefusal(error.kind, `${EXCEPTIONS[error.kind]}: ${error.message}`);
  }
}

/** Returns the version of a client's schema. Adds the schema if it is new and the policies allow it. */
async function register(
  schemas: Schemas,
  topic: TopicName,
  info: SchemaInfo,
  policies: EffectivePolicies,
): Promise<number> {
  if (policies.autoUpdateSchema) return schemas.add(topic, info, policies.schemaCompatibility);
  const version = await schemas.versionOf(topic, info);
  if (version === undefined) throw incompatible("Schema not found and schema auto updating is disabled.");
  return version;
}

/**
 * Checks the schema of a new consumer against the topic's schema. If the topic is unused, registers the consumer's
 * schema if it is valid.
 */
export async function admitConsumerSchema(
  schemas: Schemas,
  topic: TopicName,
  schema: Schema | undefined,
  policies: EffectivePolicies,
  idle: boolean,
): Promise<void> {
  if (schema === undefined || schema.type === SchemaType.AutoConsume) return;
  const info = schemaInfoOf(schema);
  if ((await schemas.get(topic)) !== undefined) await schemas.checkReader(topic, info, policies.schemaCompatibility);
  else if (idle) {
    await register(schemas, topic, info, policies).catch((error: unknown) => {
      // Pulsar lets the consumer subscribe, and the topic stays without a schema.
      if (!(error instanceof SchemaRefusal && error.kind === "invalid")) throw error;
    });
  } else if (policies.schemaCompatibility !== "ALWAYS_COMPATIBLE") {
    const type = schemaTypeName(info.type);
    throw incompatible(`Failed to add schema to an active topic with empty(BYTES) schema: new schema type ${type}`);
  }
}

/** Returns whether a consumer relies on the topic's schema as it is. One with `AUTO_CONSUME` reads any schema. */
export function expectsSchema({ options }: { readonly options: Pick<ConsumerOptions, "schema"> }): boolean {
  return options.schema?.type !== SchemaType.AutoConsume;
}

function incompatible(message: string): SchemaRefusal {
  return new SchemaRefusal("incompatible", message);
}
