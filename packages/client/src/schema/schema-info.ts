import { type Schema as SchemaMessage, SchemaType as WireType } from "@pulsewire/protocol";
import { PulsarError } from "../errors/errors.ts";

/** The names of Pulsar's schema types, as in Pulsar's own tools. */
export type SchemaTypeName =
  | "AVRO"
  | "BOOLEAN"
  | "BYTES"
  | "DATE"
  | "DOUBLE"
  | "FLOAT"
  | "INSTANT"
  | "INT16"
  | "INT32"
  | "INT64"
  | "INT8"
  | "JSON"
  | "KEY_VALUE"
  | "LOCAL_DATE"
  | "LOCAL_DATE_TIME"
  | "LOCAL_TIME"
  | "NONE"
  | "PROTOBUF"
  | "PROTOBUF_NATIVE"
  | "STRING"
  | "TIME"
  | "TIMESTAMP";

/** A schema as stored in the schema registry. */
export interface SchemaInfo {
  /** The name of the schema. Often empty. */
  readonly name: string;
  /** The type of the schema. */
  readonly type: SchemaTypeName;
  /** The definition. For AVRO and JSON it is an Avro definition in JSON, and for primitive types it is empty. */
  readonly schema: Uint8Array;
  /** Metadata of the schema. */
  readonly properties: Readonly<Record<string, string>>;
}

/** The registry writes the protocol's names in capitals, such as `KEY_VALUE` for `KeyValue`. */
const NAMES: ReadonlyMap<number, SchemaTypeName> = new Map(
  Object.entries(WireType)
    .filter(([, type]) => type < WireType.AutoConsume)
    .map(([name, type]) => [
      type,
      (name === "Bool" ? "BOOLEAN" : name.replace(/\B[A-Z]/g, "_$&").toUpperCase()) as SchemaTypeName,
    ]),
);

const WIRE_TYPES = Object.fromEntries([...NAMES].map(([type, name]) => [name, type]));

export function isSchemaTypeName(name: string): name is SchemaTypeName {
  return name === "BYTES" || Object.hasOwn(WIRE_TYPES, name);
}

/** Converts a schema for the protocol. Returns `undefined` if no schema has to be registered. */
export function schemaMessage(info: SchemaInfo | undefined): SchemaMessage | undefined {
  if (info === undefined || info.type === "BYTES" || info.type === "NONE") return undefined;
  return {
    name: info.name,
    schemaData: info.schema,
    type: WIRE_TYPES[info.type] as WireType,
    properties: Object.entries(info.properties).map(([key, value]) => ({ key, value })),
  };
}

/** Converts a schema from the broker. Throws a `PulsarError` for an unknown type. */
export function schemaInfoOf(message: SchemaMessage): SchemaInfo {
  const type = NAMES.get(message.type);
  if (type === undefined) {
    throw new PulsarError("Unsupported", `the schema "${message.name}" has the unknown type ${message.type}`);
  }
  const properties = Object.fromEntries((message.properties ?? []).map((p) => [p.key, p.value]));
  return { name: message.name, type, schema: message.schemaData, properties };
}
