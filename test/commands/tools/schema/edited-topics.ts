// A module for `pulsewire schema check`, with a topic for each edit of a schema under each policy.

import {
  autoProduceSchema,
  defineTopic,
  jsonSchema,
  keyValueSchema,
  type Schema,
  stringSchema,
} from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { protobufNativeSchema } from "@pulsewire/client/protobuf";
import protobuf from "protobufjs";
import { z } from "zod";

type AnySchema = Schema<never, unknown> | undefined;

const json = (fields: z.ZodRawShape = {}) => jsonSchema(z.object({ id: z.string(), ...fields }));
const java = (...names: string[]) =>
  jsonSchema(z.object(Object.fromEntries(names.map((name) => [name, z.string()]))), { dialect: "java" });
const record = (...fields: object[]) => ({
  type: "record",
  name: "Order",
  fields: [{ name: "id", type: "string" }, ...fields],
});
const avro = (...fields: object[]) => avroSchema(record(...fields));
const pair = <T, R>(value: Schema<T, R>) => keyValueSchema(stringSchema(), value);
const proto = (name: string, fields: string) =>
  protobufNativeSchema(protobuf.parse(`syntax = "proto3"; message ${name} { ${fields} }`).root.lookupType(name));
const spaced = pair(avroSchema(JSON.stringify(record(), undefined, 2)));
const placed = z.object({ type: z.literal("placed"), amount: z.number() });
const paid = z.object({ type: z.literal("paid"), at: z.date() });
const lost = z.object({ type: z.literal("lost"), reason: z.enum(["fire", "theft"]), details: z.unknown() });
const COUNT = { name: "count", type: "int" };

/** The schema of an earlier producer, or `unused` for a topic without one, and the schema of the definition. */
const EDITS: Record<string, [before: AnySchema | "unused", after: AnySchema]> = {
  first: ["unused", json()],
  untyped: [undefined, json()],
  same: [json(), json()],
  optional: [json(), json({ note: z.string().optional() })],
  required: [json(), json({ count: z.number() })],
  tightened: [json({ count: z.number().optional() }), json({ count: z.number() })],
  dropped: [json({ count: z.number() }), json()],
  relaxed: [json(), json({ id: z.string().optional() })],
  "dialect-renamed": [java("id"), java("key")],
  "dialect-dropped": [java("id", "key"), java("id")],
  "dialect-defined": [java("id"), jsonSchema({ definition: record() })],
  retyped: [json({ count: z.number() }), json({ count: z.string() })],
  widened: [json({ count: z.int32() }), json({ count: z.int() })],
  member: [jsonSchema(z.union([placed, paid])), jsonSchema(z.union([placed, paid, lost]))],
  "member-required": [
    jsonSchema(z.union([placed, paid])),
    jsonSchema(z.union([placed, paid.extend({ iban: z.string() })])),
  ],
  untagged: ["unused", jsonSchema(z.union([z.object({ a: z.string() }), z.object({ b: z.string() })]))],
  nested: [json({ event: z.union([placed, paid]) }), json({ event: z.union([lost, paid, placed]) })],
  foreign: [jsonSchema({ definition: record(), dialect: "python" }), json()],
  "json-on-avro": [avro(), json()],
  "avro-first": ["unused", avro()],
  "avro-untyped": [undefined, avro()],
  "avro-same": [avro(), avro()],
  "avro-optional": [avro(), avro({ ...COUNT, default: 0 })],
  "avro-required": [avro(), avro(COUNT)],
  "avro-dropped": [avro(COUNT), avro()],
  "proto-same": [proto("Order", "string id = 1;"), proto("Order", "string id = 1;")],
  "proto-field": [proto("Order", "string id = 1;"), proto("Order", "int32 id = 1;")],
  "proto-root": [proto("Order", "string id = 1;"), proto("Bill", "string id = 1;")],
  "pair-same": [pair(json({ note: z.string().optional() })), pair(json({ note: z.string().optional() }))],
  "pair-widened": [pair(json({ count: z.int32() })), pair(json({ count: z.int() }))],
  "pair-required": [pair(avro()), pair(avro(COUNT))],
  "pair-spaces": [spaced, spaced],
  "pair-new-spaces": [pair(avro()), spaced],
  string: [stringSchema(), stringSchema()],
  bytes: [json(), undefined],
  auto: [json(), autoProduceSchema()],
};

/** Each is also the name of a namespace. `locked` has no automatic updates, and requires schemas. */
export const POLICIES = [
  "FULL",
  "BACKWARD",
  "FORWARD",
  "FULL_TRANSITIVE",
  "ALWAYS_COMPATIBLE",
  "ALWAYS_INCOMPATIBLE",
  "locked",
];

export const edits = POLICIES.flatMap((policy) =>
  Object.entries(EDITS).map(([name, [before, schema]]) => ({
    before,
    topic: defineTopic(`persistent://public/${policy}/${name}`, schema === undefined ? {} : { schema }),
  })),
);
