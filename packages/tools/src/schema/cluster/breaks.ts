import { avroTypeOf, type Definition, isJsonSchema, partsOf } from "@pulsewire/workbench/schemas/definition";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { avroBreaks } from "./avro-breaks.ts";
import { type Break, broken, joined, misread } from "./field-pairs.ts";
import { protobufBreaks } from "./protobuf-breaks.ts";

/** The primitive types whose values have the same number of bytes. */
const SAME_SIZE = [/^(BOOLEAN|INT8)$/, /^(INT32|FLOAT)$/, /^(INT64|DOUBLE|TIMESTAMP|(LOCAL_)?(DATE|TIME))$/];

/**
 * Returns why a reader cannot read a writer's messages, also the reasons that Pulsar does not look for. Finds nothing in a
 * definition that it cannot parse.
 */
export async function breaksOf(reader: Definition, writer: Definition): Promise<Break[]> {
  if (reader.type !== writer.type) {
    return takesBytesOf(reader.type, writer.type)
      ? [misread("", `${writer.type} is read as ${reader.type}`)]
      : [broken("", `${writer.type} cannot be read as ${reader.type}`)];
  }
  try {
    if (reader.type === "KEY_VALUE") return await pairBreaks(reader, writer);
    if (reader.type === "PROTOBUF_NATIVE") return await protobufBreaks(reader, writer);
    // The definition of PROTOBUF lacks the numbers of the fields, on which its readers depend.
    if (!["AVRO", "JSON"].includes(reader.type) || isJsonSchema(reader) || isJsonSchema(writer)) return [];
    return avroBreaks(avroTypeOf(reader.schema), avroTypeOf(writer.schema), reader.type);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** Returns whether a reader decodes the messages of another type to other values, without an error. */
function takesBytesOf(reader: string, writer: string): boolean {
  if (reader === "STRING") return !["JSON", "BYTES", "NONE"].includes(writer);
  return SAME_SIZE.some((types) => types.test(reader) && types.test(writer));
}

async function pairBreaks(reader: Definition, writer: Definition): Promise<Break[]> {
  const [read, written] = [partsOf(reader), partsOf(writer)];
  const breaks: Break[] = [];
  for (const part of ["key", "value"] as const) {
    for (const own of await breaksOf(read[part], written[part])) breaks.push({ ...own, path: joined(part, own.path) });
  }
  const [expected, actual] = [reader, writer].map(({ properties }) => properties["kv.encoding.type"] ?? "INLINE");
  if (expected === actual) return breaks;
  return [...breaks, misread("", `the encoding is ${actual}, but the reader has ${expected}`)];
}
