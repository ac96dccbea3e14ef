import type { StandardValidator } from "@pulsewire/schemas";
import {
  type AvroType,
  exactNumber,
  ForeignJson,
  inLayoutOf,
  isObject,
  JsonConversion,
  type JsonDialect,
  jsonTypeOf,
  parseValue,
  plainJson,
  typesAt,
  valueText,
} from "@pulsewire/schemas";
import { InvalidConfigurationError, reasonOf } from "../errors/errors.ts";
import {
  checkOptions,
  describe,
  oneOf,
  optionalFunction,
  optionalText,
  trueOrFalse,
} from "../options/check-options.ts";
import { encoder, textDecoder } from "./codec-functions.ts";
import { definedType, definitionText, jsonInfo, typeOf } from "./definition.ts";
import { adapting, dialectOf, withDialect } from "./json-dialect.ts";
import { withAbilities } from "./negotiator.ts";
import { plainJsonSchema } from "./plain-json.ts";
import type { Schema, SchemaReader } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";
import { offersFor } from "./validator-negotiator.ts";
import { validatorSchema } from "./validator-schema.ts";

/** Options of `jsonSchema` with a validator. */
export interface JsonSchemaOptions {
  /**
   * The schema to register with the topic: an Avro definition as an object, because Pulsar stores JSON schemas in this
   * form. `false` registers no schema. Default: derived from the validator.
   */
  definition?: object | false;
  /** The name of the record in a derived definition. Default: the title of the JSON Schema, or `Value`. */
  name?: string;
  /**
   * Whether to validate received values too, so that the validator's defaults and transformations apply. Default true.
   */
  validateReceived?: boolean;
  /** The function that parses JSON text. By default, integers beyond 2^53 are `bigint` values. */
  parse?: (text: string) => unknown;
  /**
   * The fields that may be stored as the input of a transform, such as `query`, `user.tags[]` or `""` for the whole value.
   * `send` rejects such an input in other fields, because it can be a secret that the transform hides. A conversion to a
   * `Date`, an equal number or a `URL` that keeps all of its input needs no entry. Default: none.
   */
  storeInput?: readonly string[];
  /** Whose forms of times, bytes and names the JSON has. Default: those of the client that registered the schema. */
  dialect?: "java" | "python" | "plain";
}

/** Options of `jsonSchema` without a validator. */
export interface JsonDefinitionOptions {
  /** The Avro definition that describes the values and is registered with the topic, as an object or as JSON text. */
  definition: object | string;
  /** The type of received 64-bit numbers. `number` rejects those beyond 2^53. Default `bigint`. */
  longs?: "bigint" | "number";
  /** Metadata to store in the registry with the schema. */
  properties?: Readonly<Record<string, string>>;
  /** Whose forms of times, bytes and names the JSON has. Default: those of the client that registered the schema. */
  dialect?: "java" | "python" | "plain";
}

const JSON_SCHEMA_OPTIONS: Readonly<Record<keyof JsonSchemaOptions, true>> = {
  definition: true,
  name: true,
  validateReceived: true,
  parse: true,
  storeInput: true,
  dialect: true,
};

/**
 * Sends values as plain JSON. The type is your own claim, a `Date` arrives as a string, and the topic gets no schema. An
 * integer from 2^53 to 2^64 arrives as a `bigint`, with either sign. `send` rejects what JSON would empty or turn into
 * `null`, such as a `Set` or `NaN`. To check types, pass a validator.
 *
 * @example
 * const orders = defineTopic("orders", { schema: jsonSchema<Order>() });
 */
export function jsonSchema<T = unknown>(): Schema<T>;
/**
 * Sends values as JSON. A Standard Schema validator, such as one from zod, valibot or arktype, checks sent and received
 * values. Dates, bigints, bytes, sets and maps arrive as they were sent. Throws `InvalidConfigurationError` for an
 * invalid option.
 *
 * @example
 * const order = jsonSchema(z.object({ id: z.string(), amount: z.number() }), { name: "Order" });
 * const producer = await client.createProducer({ topic: "orders", schema: order });
 * await producer.send({ value: { id: "a", amount: 3 } });
 */
export function jsonSchema<Input, Output>(
  validator: StandardValidator<Input, Output>,
  options?: JsonSchemaOptions,
): Schema<Input, Output>;
/**
 * Sends values as JSON, and checks and converts them by an Avro definition. Throws `InvalidConfigurationError` if the
 * definition is invalid.
 *
 * @example
 * const definition = { type: "record", name: "Order", fields: [{ name: "id", type: "long" }] };
 * const order = jsonSchema<{ id: bigint }>({ definition });
 */
export function jsonSchema<T, R = T>(options: JsonDefinitionOptions): Schema<T, R>;
export function jsonSchema(...given: [source?: unknown, options?: JsonSchemaOptions]): Schema<unknown> {
  // An argument that is `undefined` is a mistake, such as a validator from a circular import.
  if (given.length === 0) return plainJsonSchema();
  const [source, options] = given;
  if (isValidator(source)) return withValidator(source, options);
  if (isObject(source) && "definition" in source && options === undefined) return withDefinition(source as never);
  throw new InvalidConfigurationError(
    `jsonSchema needs a Standard Schema validator, { definition } or no argument, not ${describe(source)}; use at least zod 3.24, valibot 1.0, arktype 2.0, or Effect 3.13 with Schema.standardSchemaV1 (toStandardSchemaV1 in Effect 4)`,
  );
}

function withValidator(validator: StandardValidator, options: JsonSchemaOptions = {}): Schema<unknown> {
  checkOptions("jsonSchema", options, JSON_SCHEMA_OPTIONS);
  optionalText("jsonSchema's name", options.name);
  trueOrFalse("validateReceived", options.validateReceived, true);
  optionalFunction("parse", options.parse);
  const { storeInput = [] } = options;
  if (!Array.isArray(storeInput) || storeInput.some((field) => typeof field !== "string"))
    throw new InvalidConfigurationError(`storeInput must be an array of field names, not ${describe(storeInput)}`);
  return validatorSchema(validator, { ...options, dialect: dialectOption(options) });
}

function withDefinition(options: JsonDefinitionOptions): Schema<unknown> {
  checkOptions("jsonSchema", options, { definition: true, longs: true, properties: true, dialect: true });
  const longs = oneOf("longs", options.longs, ["bigint", "number"] as const, "bigint");
  const chosen = dialectOption(options);
  const { definition, properties = {} } = options;
  try {
    const text = definitionText(definition);
    const defined = definedType(text);
    const info = jsonInfo(text, properties);
    const make = (dialect: JsonDialect | undefined, writer?: AvroType): Schema<unknown> => {
      const type = jsonTypeOf(defined, dialect);
      const foreign = new ForeignJson(type, dialect, writer && jsonTypeOf(writer, dialect));
      const toPlain = plainJson(type, "send", longs, dialect);
      const fromPlain = plainJson(type, "receive", longs, dialect);
      return {
        info: withDialect(info, dialect),
        encode: encoder((value) => {
          const plain = toPlain(value, 0);
          const json =
            plain === undefined
              ? valueText(new JsonConversion("send", longs, dialect).whole(type, value))
              : JSON.stringify(plain);
          return inLayoutOf(dialect, json);
        }),
        decode: textDecoder((payload) => {
          const plain = foreign.isLiteral(payload) ? fromPlain(JSON.parse(payload), 0) : undefined;
          if (plain !== undefined) return plain;
          const { json } = foreign.read(payload, { values: true, names: "defined" });
          return new JsonConversion("receive", longs, foreign.dialectOf(payload)).whole(type, json);
        }),
      };
    };
    const own = chosen ?? dialectOf(info);
    const schema: Schema<unknown> = {
      ...adapting(make, own, defined),
      // Other clients can share the version that Python has registered, so its payloads are told by their layout.
      readerFor: (writer) => make(chosen ?? (dialectOf(writer) === "java" ? "java" : own), writer && typeOf(writer)),
    };
    return withAbilities(schema, { offers: offersFor(schema.info as SchemaInfo) });
  } catch (error) {
    throw new InvalidConfigurationError(`jsonSchema: ${reasonOf(error)}`, { cause: error });
  }
}

function dialectOption({ dialect }: { dialect?: JsonDialect }): JsonDialect | undefined {
  return dialect === undefined ? undefined : oneOf("dialect", dialect, ["java", "python", "plain"] as const, "plain");
}

/**
 * Returns a reader for a registered JSON schema. It returns values as they are written, with a `bigint` for an integer
 * beyond 2^53. With `check`, it rejects values that do not fit the definition.
 */
export function jsonReader(info: SchemaInfo, check: boolean): SchemaReader<unknown> {
  const [defined, dialect] = [typeOf(info), dialectOf(info)];
  const type = defined && jsonTypeOf(defined, dialect);
  const withDoubles = (value: unknown, path: string[]): unknown => {
    if (typeof value === "bigint") {
      const kinds = typesAt(type, path).map(({ kind }) => kind);
      const isDouble = !kinds.includes("long") && (kinds.includes("double") || kinds.includes("float"));
      return isDouble ? (exactNumber(value) ?? value) : value;
    }
    if (typeof value !== "object" || value === null) return value;
    const parts = value as Record<string, unknown>;
    for (const key of Object.keys(parts)) parts[key] = withDoubles(parts[key], [...path, key]);
    return parts;
  };
  return {
    decode: textDecoder((text) => {
      // Python's bare NaN can be read, but is not JSON, so a relay must not store it.
      if (check && /NaN|Infinity/.test(text)) JSON.parse(text);
      const value = parseValue(text);
      if (check && type !== undefined) new JsonConversion("relay", "bigint", dialect).whole(type, value);
      return /\d{16}/.test(text) ? withDoubles(value, []) : value;
    }),
  };
}

function isValidator(value: unknown): value is StandardValidator {
  const candidate = (typeof value === "object" && value !== null) || typeof value === "function" ? value : undefined;
  const standard = (candidate as Partial<StandardValidator> | undefined)?.["~standard"];
  return typeof standard?.validate === "function";
}
