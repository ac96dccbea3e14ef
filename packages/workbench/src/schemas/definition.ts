import { type AvroType, isJsonObject, type Json, type ParseOptions, parseAvro } from "@pulsewire/schemas";
import { UsageError } from "../usage-error.ts";
import { asText, jsonIn, member, textMember } from "./json.ts";

/** A schema in the form of the admin REST API. */
export interface Definition {
  /** Pulsar's name of the type, such as `AVRO`. */
  readonly type: string;
  /** The text of the definition. Empty for primitive types. */
  readonly schema: string;
  readonly properties: Readonly<Record<string, string>>;
}

/** A registered schema. */
export interface Version extends Definition {
  readonly version: number;
  /** Time of the registration, in ms since 1970. */
  readonly timestamp: number;
}

/** All types of schemas that a cluster stores. */
export const SCHEMA_TYPES: readonly string[] = [
  ...["AVRO", "JSON", "PROTOBUF", "PROTOBUF_NATIVE", "KEY_VALUE", "STRING", "BYTES", "NONE", "BOOLEAN"],
  ...["INT8", "INT16", "INT32", "INT64", "FLOAT", "DOUBLE"],
  ...["DATE", "TIME", "TIMESTAMP", "INSTANT", "LOCAL_DATE", "LOCAL_TIME", "LOCAL_DATE_TIME"],
];

/** The types whose definition is written in Avro's notation. */
export const AVRO_NOTATION: readonly string[] = ["AVRO", "JSON", "PROTOBUF"];

/** Parses a definition in Avro's notation. Throws a `UsageError`. */
export function avroTypeOf(schema: string, options: ParseOptions = { lenient: true }): AvroType {
  if (schema === "") throw new UsageError('the Avro definition in "schema" is missing');
  try {
    return parseAvro(schema, options);
  } catch (error) {
    throw new UsageError(`invalid Avro definition: ${(error as Error).message}`, { cause: error });
  }
}

/** Returns which default of a definition in Avro's notation does not fit its field, if there is one. */
export function unfitDefault({ type, schema }: Definition): string | undefined {
  if (!AVRO_NOTATION.includes(type)) return undefined;
  try {
    parseAvro(schema, { checkDefaults: true });
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    return message.startsWith("Invalid default") ? message.replace("I", "i") : undefined;
  }
}

/** Returns whether a JSON schema has the form of Pulsar 2.0, which is JSON Schema and not Avro. */
export function isJsonSchema({ type, schema }: Definition): boolean {
  return type === "JSON" && textMember(jsonIn(schema), "type") === "object";
}

/** Returns the parts of a KEY_VALUE schema. Throws a `UsageError` if it is invalid. */
export function partsOf({ schema, properties }: Definition): { key: Definition; value: Definition } {
  const both = jsonIn(schema || "{}");
  if (!isJsonObject(both)) throw new UsageError('a KEY_VALUE definition must be an object with "key" and "value"');
  const texts = memberTexts(schema);
  const part = (name: string): Definition => {
    const own = member(both, name) ?? "";
    const type = properties[`${name}.schema.type`] ?? "BYTES";
    if (type === "KEY_VALUE") throw new UsageError(`the ${name} of a KEY_VALUE schema cannot be a KEY_VALUE schema`);
    return {
      type,
      schema: typeof own === "string" ? own : (texts.get(name) ?? asText(own)),
      properties: propertiesIn(jsonIn(properties[`${name}.schema.properties`] ?? "{}")),
    };
  };
  return { key: part("key"), value: part("value") };
}

/** Returns the members of a JSON object as they are written, because Pulsar compares KEY_VALUE schemas byte by byte. */
function memberTexts(object: string): Map<string, string> {
  const texts = new Map<string, string>();
  let [depth, start, name] = [0, 0, ""];
  for (const { 0: token, index } of object.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]/g)) {
    if (token.startsWith('"')) name = depth === 1 ? token.slice(1, -1) : name;
    else if (token === "{" || token === "[") start = ++depth === 2 ? index : start;
    else if (--depth === 1) texts.set(name, object.slice(start, index + 1));
  }
  return texts;
}

/** Returns the members of a JSON object as texts. */
export function propertiesIn(json: Json | undefined): Record<string, string> {
  return Object.fromEntries(
    Object.entries(isJsonObject(json) ? json : {}).map(([name, value]) => [name, asText(value)]),
  );
}

/** Returns properties in the order of their names, because a broker returns them in any order. */
export function sorted(properties: Definition["properties"]): Record<string, string> {
  return Object.fromEntries(Object.entries(properties).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns the full name of a schema's record or message, if it has one. */
export function rootNameOf({ schema }: Pick<Definition, "schema">): string | undefined {
  const json = jsonIn(schema);
  const [message, name, namespace] = ["rootMessageTypeName", "name", "namespace"].map((key) => textMember(json, key));
  return message ?? (name !== undefined && namespace && !name.includes(".") ? `${namespace}.${name}` : name);
}

/** Returns a name without its namespace. */
export function shortName(fullName: string): string {
  return fullName.slice(fullName.lastIndexOf(".") + 1);
}

/** Runs a step, and puts the name of a file or topic before the message of its `UsageError`. */
export async function about<T>(source: string, step: () => T | Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${source}: ${error.message}`, { cause: error }) : error;
  }
}
