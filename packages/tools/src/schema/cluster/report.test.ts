import { protobufNativeSchema } from "@pulsewire/client/protobuf";
import type { Definition } from "@pulsewire/workbench/schemas/definition";
import protobuf from "protobufjs";
import { expect, it } from "vitest";
import { wrongValues } from "./report.ts";

function proto(body: string, syntax = "proto3"): Definition {
  const { info } = protobufNativeSchema(
    protobuf.parse(`syntax = "${syntax}"; message M { ${body} }`).root.lookupType("M"),
  );
  return { type: "PROTOBUF_NATIVE", schema: new TextDecoder().decode(info?.schema), properties: {} };
}
const proto2 = (body: string): Definition => proto(body, "proto2");
const primitive = (type: string): Definition => ({ type, schema: "", properties: {} });
function avro(type: unknown): Definition {
  const schema = JSON.stringify({ type: "record", name: "R", fields: [{ name: "f", type }] });
  return { type: "AVRO", schema, properties: {} };
}
const time = (unit: string): Definition => avro({ type: "long", logicalType: `timestamp-${unit}` });
const symbols = (...symbols: string[]): Definition => avro({ type: "enum", name: "E", symbols });

/** Returns whether the last definition gives wrong values on a topic that has the others. */
async function misreads(definitions: Definition[]): Promise<boolean> {
  const versions = definitions.slice(0, -1).map((own, version) => ({ ...own, version, timestamp: 0 }));
  return (await wrongValues({ definition: definitions.at(-1) as Definition, versions })).length > 0;
}

it.each(
  Object.entries({
    "swapped numbers": [proto("string a = 1; string b = 2;"), proto("string a = 2; string b = 1;")],
    "a number that an earlier version has used": [proto("string a = 1;"), proto(""), proto("string b = 1;")],
    "another encoding of a varint": [proto("int32 a = 1;"), proto("sint32 a = 1;")],
    "another wire type, which readers skip": [proto("string a = 1;"), proto("int64 a = 1;")],
    "a nested change": [proto("message N { float a = 1; } N n = 1;"), proto("message N { fixed32 a = 1; } N n = 1;")],
    "fields that move into a oneof": [proto("bool a = 1; bool b = 2;"), proto("oneof o { bool a = 1; bool b = 2; }")],
    "another default": [proto2("optional int32 a = 1 [default = 1];"), proto2("optional int32 a = 1 [default = 2];")],
    "another unit of time": [time("millis"), time("micros")],
    "a primitive type of the same size": [primitive("INT64"), primitive("DOUBLE")],
  }),
)("finds wrong values for %s", async (_, definitions) => {
  expect(await misreads(definitions)).toBe(true);
});

it.each(
  Object.entries({
    "added and removed fields": [proto("string a = 1;"), proto("string b = 2;")],
    "a new field of a oneof": [proto("bool a = 1;"), proto("oneof o { bool a = 1; bool b = 2; }")],
    "a missing required field": [proto2("required int32 a = 1;"), proto2("")],
    "a change that the topic already has": [
      proto("bool a = 1;"),
      proto("bool b = 1;"),
      proto("bool b = 1; bool c = 2;"),
    ],
    "an unknown enum symbol": [symbols("A"), symbols("B", "A")],
    "a logical type for a plain value": [avro("string"), avro({ type: "string", logicalType: "uuid" })],
    "a primitive type of another size": [primitive("INT32"), primitive("INT64")],
  }),
)("finds no wrong values for %s", async (_, definitions) => {
  expect(await misreads(definitions)).toBe(false);
});
