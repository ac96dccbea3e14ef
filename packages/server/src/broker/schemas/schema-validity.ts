import { SchemaType } from "@pulsewire/protocol";
import { type AvroRules, shortened } from "@pulsewire/schemas";
import { type PulsarVersion, profileOf } from "../settings/profiles.ts";
import { protobufRootMessage } from "./protobuf/root-message.ts";
import { avroDefinition, definitionText, keyValueParts, legacyJsonDefinition } from "./schema-definition.ts";
import { BYTES_TYPE, type SchemaInfo, schemaTypeName } from "./schema-info.ts";

/** The settings of a broker that change its decisions about schemas. */
export interface SchemaSettings {
  readonly schemaJsonAllowLegacyJacksonFormat?: boolean;
  readonly pulsarVersion?: PulsarVersion;
}

export function avroRulesOf({ pulsarVersion = "none" }: SchemaSettings): AvroRules {
  return profileOf({ pulsarVersion }).avroRules;
}

/** Maximum number of KEY_VALUE schemas that contain each other. */
export const PAIR_DEPTH_MAX = 8;

/** Returns why Pulsar rejects the definition of a schema, or undefined if it is valid. */
export function whyInvalid(schema: SchemaInfo, settings: SchemaSettings = {}, depth = 0): string | undefined {
  const { type, data } = schema;
  switch (type) {
    case SchemaType.Avro:
    case SchemaType.Json:
    case SchemaType.Protobuf:
      return whyInvalidAvro(schema, settings);
    case SchemaType.ProtobufNative: {
      const root = protobufRootMessage(data);
      return root instanceof Error ? `deserialize ProtobufNative Schema failed: ${root.message}` : undefined;
    }
    case SchemaType.KeyValue:
      return whyInvalidPair(schema, settings, depth);
    case SchemaType.String: {
      // Python's client sends the text "null".
      const text = definitionText(schema);
      if (text === "" || text === "null") return undefined;
      return `Invalid schema definition data for string schema : '${shortened(text)}'`;
    }
    case SchemaType.AutoConsume:
      return "Schema AUTO_CONSUME is a client-side schema type";
    case SchemaType.None:
    case SchemaType.External:
    case BYTES_TYPE:
      return undefined;
    default:
      if (data.length === 0) return undefined;
      return `Invalid schema definition data for primitive schemas :length of schema data should be zero, but ${data.length} bytes is found`;
  }
}

function whyInvalidAvro(schema: SchemaInfo, settings: SchemaSettings): string | undefined {
  const definition = avroDefinition(schema, avroRulesOf(settings));
  if (!(definition instanceof Error)) {
    const isUnion = schema.type === SchemaType.Avro && definition.kind === "union";
    return isUnion ? "Avro schema typed [UNION] is not supported" : undefined;
  }
  const mayBeLegacy = schema.type === SchemaType.Json && settings.schemaJsonAllowLegacyJacksonFormat === true;
  return mayBeLegacy && legacyJsonDefinition(schema) !== undefined ? undefined : invalidData(schema, definition);
}

function whyInvalidPair(schema: SchemaInfo, settings: SchemaSettings, depth: number): string | undefined {
  try {
    if (depth >= PAIR_DEPTH_MAX) throw new RangeError(`it is nested more than ${PAIR_DEPTH_MAX} levels deep`);
    const { key, value } = keyValueParts(schema);
    return whyInvalid(key, settings, depth + 1) ?? whyInvalid(value, settings, depth + 1);
  } catch (error) {
    return invalidData(schema, error as Error);
  }
}

export function invalidData({ type }: Pick<SchemaInfo, "type">, cause: Error): string {
  return `Invalid schema definition data for ${schemaTypeName(type)} schema: ${cause.message}`;
}
