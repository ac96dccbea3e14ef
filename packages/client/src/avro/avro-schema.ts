import { avroDecoder, avroEncoder, namesOf, ProgramNotation, typesIn } from "@pulsewire/schemas";
import { borrowing } from "../kit/text-codec.ts";
import { checkOptions, oneOf, trueOrFalse } from "../options/check-options.ts";
import { encoder } from "../schema/codec-functions.ts";
import { definedType, definitionText } from "../schema/definition.ts";
import type { Schema, SchemaReader } from "../schema/schema.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";
import { type AvscOptions, fromAvscOptions } from "./avsc-options.ts";

/** The type of 64-bit numbers: `bigint` is always exact, and `number` rejects those beyond 2^53. */
export type AvroLongs = "bigint" | "number";

/** Options of `avroSchema`. */
export interface AvroSchemaOptions {
  /**
   * The type of received 64-bit numbers. Sent values can have either type. Default: `bigint`, but a long with attributes,
   * such as a logical type, is a `number` while it is a safe integer.
   */
  longs?: AvroLongs;
  /**
   * Whether values have the meaning of their logical type. A `timestamp-millis` is then a `Date`. Decimals, UUIDs, dates
   * and other times are exact strings, such as `"12.50"`. Default false: the values of the underlying types.
   */
  logicalTypes?: boolean;
  /** Options as for `Type.forSchema` of the library avsc, such as its `logicalTypes`, `typeHook` and `wrapUnions`. */
  avsc?: object;
  /** Metadata to store in the registry with the schema. */
  properties?: Readonly<Record<string, string>>;
}

/**
 * Sends records in Avro's binary format. Messages that were written with another version of the schema are converted to
 * this version by Avro's rules. Throws for an invalid definition, and `InvalidConfigurationError` for an invalid option.
 *
 * @example
 * const order = avroSchema<Order>({ type: "record", name: "Order", fields: [{ name: "id", type: "string" }] });
 */
export function avroSchema<T>(definition: object | string, options: AvroSchemaOptions = {}): Schema<T> {
  const values = valueOptions("avroSchema", options);
  const { properties = {} } = options;
  const avsc: AvscOptions = options.avsc ?? {};
  const text = definitionText(definition);
  const type = definedType(text, avsc.namespace);
  const custom = fromAvscOptions(avsc);
  const notation = new ProgramNotation({ ...values, ...custom });
  // Report a type that the options reject now, and not at the first value that has it.
  for (const part of typesIn(type)) {
    notation.conversion(part);
    if (part.kind === "union" && custom.wrapsUnions === false && notation.isAmbiguous(part)) {
      throw new TypeError(`the union of ${namesOf(part)} is ambiguous, so avsc.wrapUnions must allow wrapping it`);
    }
  }
  const own = { decode: borrowing(avroDecoder(type, notation)) } as SchemaReader<T>;
  return {
    info: { name: "", type: "AVRO", schema: new TextEncoder().encode(text), properties },
    encode: encoder(avroEncoder(type, notation)),
    decode: own.decode,
    readerFor(writer: SchemaInfo | undefined): SchemaReader<T> {
      if (writer === undefined || writer.type === "BYTES" || new TextDecoder().decode(writer.schema) === text)
        return own;
      if (writer.type !== "AVRO") throw new TypeError(`the message was written as ${writer.type}, not as AVRO`);
      const decode = avroDecoder(type, notation, definedType(writer.schema, avsc.namespace));
      return { decode: borrowing(decode) } as SchemaReader<T>;
    },
  };
}

/** Returns the checked options that decide the types of values. A schema and a format can share one object of options. */
export function valueOptions(
  what: string,
  options: AvroSchemaOptions,
): {
  longs: AvroLongs | undefined;
  logicalTypes: boolean;
} {
  checkOptions(what, options, { longs: true, logicalTypes: true, avsc: true, properties: true });
  const { longs, logicalTypes } = options;
  return {
    longs: longs === undefined ? undefined : oneOf("longs", longs, ["bigint", "number"] as const, "bigint"),
    logicalTypes: trueOrFalse("logicalTypes", logicalTypes, false),
  };
}
