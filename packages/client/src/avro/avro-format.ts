import { avroDecoder, ProgramNotation } from "@pulsewire/schemas";
import type { SchemaFormat } from "../schema/auto-schemas.ts";
import { definedType } from "../schema/definition.ts";
import { type AvroLongs, valueOptions } from "./avro-schema.ts";

/** Enables `autoConsumeSchema` and `autoProduceSchema` to read AVRO. */
export function avroFormat(
  options: {
    /** The type of received 64-bit numbers, as in `avroSchema`. */
    longs?: AvroLongs;
    /** Whether values have the meaning of their logical type, as in `avroSchema`. Default false. */
    logicalTypes?: boolean;
  } = {},
): SchemaFormat {
  const notation = new ProgramNotation(valueOptions("avroFormat", options));
  return {
    types: ["AVRO"],
    reader: (info) => ({ decode: avroDecoder(definedType(info.schema), notation) }),
  };
}
