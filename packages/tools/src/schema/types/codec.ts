import { isNamed, type JsonDialect, jsonText, parseJson } from "@pulsewire/schemas";
import { avroTypeOf, type Definition, isJsonSchema, partsOf } from "@pulsewire/workbench/schemas/definition";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { loadProtobuf } from "../files/load-protobuf.ts";
import type { ProtoModels } from "../files/proto-models.ts";
import type { FileSchema } from "../files/schema-files.ts";
import type { SchemaOptions } from "../schema-options.ts";
import { avroTypes } from "./avro-types.ts";
import type { ValueTypes } from "./declarations.ts";
import { dialectOf, dialectWarnings } from "./json-dialect.ts";
import { ProtobufTypes } from "./protobuf-types.ts";

/** How the client reads and writes a schema. */
export type Codec = ValueTypes & {
  /** What to register, if that is not what the client's function registers itself. */
  readonly registered?: Definition;
} & (
    | { readonly kind: "primitive"; readonly factory: string }
    | {
        readonly kind: "AVRO" | "JSON";
        readonly definition: Definition;
        readonly dialect: JsonDialect | undefined;
        readonly logicalTypes: boolean;
      }
    | { readonly kind: "protobuf"; readonly definition: Definition }
    | { readonly kind: "untyped JSON" }
    | { readonly kind: "pair"; readonly key: Codec; readonly value: Codec; readonly isSeparated: boolean }
  );

/** The client's function and the type of its values, for each of Pulsar's primitive types. */
export const PRIMITIVES: ReadonlyMap<string, readonly [factory: string, type: string]> = new Map([
  ["NONE", ["bytesSchema", "Uint8Array"]],
  ["BYTES", ["bytesSchema", "Uint8Array"]],
  ["STRING", ["stringSchema", "string"]],
  ["BOOLEAN", ["booleanSchema", "boolean"]],
  ["INT8", ["int8Schema", "number"]],
  ["INT16", ["int16Schema", "number"]],
  ["INT32", ["int32Schema", "number"]],
  ["INT64", ["int64Schema", "bigint"]],
  ["FLOAT", ["floatSchema", "number"]],
  ["DOUBLE", ["doubleSchema", "number"]],
  ["DATE", ["dateSchema", "Date"]],
  ["TIME", ["timeSchema", "Date"]],
  ["TIMESTAMP", ["timestampSchema", "Date"]],
  ["INSTANT", ["instantSchema", "string"]],
  ["LOCAL_DATE", ["localDateSchema", "string"]],
  ["LOCAL_TIME", ["localTimeSchema", "string"]],
  ["LOCAL_DATE_TIME", ["localDateTimeSchema", "string"]],
]);

/** What the schemas of one file or topic share. */
export interface Context {
  readonly options: SchemaOptions;
  /** Set by the first Protobuf schema. */
  protobuf?: { readonly models: ProtoModels; readonly types: ProtobufTypes };
  /** Reports what the generated code cannot do. */
  warn(message: string): void;
  /** Whether the schema is a part of a KEY_VALUE schema, in which every space counts. */
  readonly isPart?: boolean;
}

/** Decides how the client handles a schema. Rejects with a `UsageError` if it cannot. */
export async function codecOf(schema: FileSchema, context: Context): Promise<Codec> {
  const { definition } = schema;
  const { type, properties } = definition;
  if (type === "PROTOBUF" || type === "PROTOBUF_NATIVE") return protobufCodec(schema, context);
  if (isJsonSchema(definition)) {
    context.warn("the definition is JSON Schema, as Pulsar 2.0 wrote it, so the values have the type unknown");
    return { kind: "untyped JSON", sent: "unknown", received: "unknown", registered: definition };
  }
  if (type === "AVRO" || type === "JSON") {
    const root = avroTypeOf(definition.schema);
    const dialect = type === "JSON" ? dialectOf(definition, root) : undefined;
    for (const warning of dialect === undefined ? [] : dialectWarnings(root, dialect)) context.warn(warning);
    const logicalTypes = type === "AVRO" && context.options.logicalTypes === true;
    const types = avroTypes(root, dialect ?? "AVRO", logicalTypes);
    const text = context.isPart ? definition.schema : jsonText(parseJson(definition.schema));
    return { kind: type, ...types, dialect, logicalTypes, definition: { ...definition, schema: text } };
  }
  if (type === "KEY_VALUE") {
    const parts = partsOf(definition);
    const key = await codecOf({ definition: parts.key }, { ...context, isPart: true });
    const value = await codecOf({ definition: parts.value }, { ...context, isPart: true });
    const isSeparated = properties["kv.encoding.type"] === "SEPARATED";
    const [sent, received] = [[key.sent, value.sent] as const, [key.received, value.received] as const];
    return { kind: "pair", key, value, isSeparated, sent: { pair: sent }, received: { pair: received } };
  }
  const [factory, value] = PRIMITIVES.get(type) ?? [];
  if (factory === undefined || value === undefined)
    throw new UsageError(`the client has no schema of the type ${type}`);
  if (type === "STRING" && !/^(utf-?8|us-ascii)$/i.test(properties.__charset ?? "utf-8")) {
    throw new UsageError(`the strings are in ${properties.__charset}, but the client has only UTF-8`);
  }
  // Python's client registers the text "null" as the definition of a string.
  const isPlain = definition.schema === "" || factory === "bytesSchema";
  return { kind: "primitive", factory, sent: value, received: value, ...(isPlain ? {} : { registered: definition }) };
}

async function protobufCodec({ definition, message }: FileSchema, context: Context): Promise<Codec> {
  const { options, warn } = context;
  const { ProtoModels, definitionOf, messageOfOlderType } = await loadProtobuf();
  context.protobuf ??= { models: new ProtoModels(), types: new ProtobufTypes() };
  const { models, types } = context.protobuf;
  if (definition.type === "PROTOBUF_NATIVE") {
    return { kind: "protobuf", ...types.of(models.of(definition.schema, message)), definition };
  }
  const found = message
    ? { message, gaps: [] }
    : messageOfOlderType(definition, options.proto ?? [], options.include ?? []);
  if (found.gaps.length > 0) {
    const advice = "Name the .proto file with --proto for complete types";
    warn(
      `PROTOBUF does not describe messages and enums, so these fields are bytes or numbers: ${found.gaps.join(", ")}. ${advice}`,
    );
  }
  const native = definitionOf(found.message, "PROTOBUF_NATIVE");
  return {
    kind: "protobuf",
    ...types.of(models.of(native.schema, found.message)),
    definition: native,
    registered: definition,
  };
}

/** Returns whether a schema is an enum or a fixed type, which other types use but no topic can have. */
export function isOnlyType(codec: Codec): boolean {
  if (codec.kind !== "AVRO" && codec.kind !== "JSON") return false;
  const type = avroTypeOf(codec.definition.schema);
  return isNamed(type) && type.kind !== "record";
}
