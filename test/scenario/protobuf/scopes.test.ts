import { readFileSync } from "node:fs";
import { join } from "node:path";
import { protobufNativeSchema, protobufSchema } from "@pulsewire/client/protobuf";
import protobuf, { type Type } from "protobufjs";
import { describe, expect, it } from "vitest";
import type { MessageType } from "../../../packages/client/src/protobuf/message-type.ts";
import { protobufjsType } from "../../../packages/client/src/protobuf/protobufjs-type.ts";
import { registeredType } from "../../../packages/client/src/protobuf/registered-type.ts";
import type { ProtoMessage } from "../../../packages/tools/src/schema/files/proto-model.ts";
import { definitionOf, ProtoModels, readProtoFile } from "../../../packages/tools/src/schema/files/protobuf.ts";

const path = join(import.meta.dirname, "scopes.proto");
const text = readFileSync(path, "utf8");
const OF_PROTOC = Array.from(text.matchAll(/(\w+) = \d+.*; \/\/ (.+)/g), ([, name, type]) => `${name} ${type}`).sort();

const typesIn = ({ fields }: MessageType): string[] =>
  [...(fields?.values() ?? [])].flatMap(({ name, type }) => [
    `${name} ${(type as MessageType).fullName}`,
    ...typesIn(type as MessageType),
  ]);
const modelsIn = ({ fields = [] }: ProtoMessage): string[] =>
  fields.flatMap(({ name, type }) => {
    const model = type as ProtoMessage;
    return [`${name} ${model.package}.${model.names.join(".")}`, ...modelsIn(model)];
  });

describe.each([
  ["a parsed text", () => protobuf.parse(text).root],
  ["a file that protobufjs has resolved", () => protobuf.loadSync(path).resolveAll()],
  ["a file of the command line", () => readProtoFile(path, []).root],
])("the names of %s", (_, read) => {
  const order = (): Type => read().lookupType("acme.shop.Order");

  it("have the types of protoc in values", () => {
    expect(typesIn(protobufjsType(order())).sort()).toEqual([".acme.shop.Order.extra acme.shop.Status", ...OF_PROTOC]);
    for (const schema of [protobufNativeSchema(order()), protobufSchema(order())]) {
      expect(schema.decode(Uint8Array.of(8, 2, 18, 1, 0))).toMatchObject({ status: "CANCELLED", sizes: ["SMALL"] });
    }
  });

  it("have the types of protoc in the definition and in generated types", () => {
    const { schema } = definitionOf(order(), "PROTOBUF_NATIVE");
    expect(typesIn(registeredType(schema)).sort()).toEqual(OF_PROTOC);
    expect(modelsIn(new ProtoModels().of(schema)).sort()).toEqual(OF_PROTOC);
  });
});

it("prefers a type of the package to one of a file without a package", () => {
  const { root } = protobuf.parse('syntax = "proto3"; enum Status { OUTER = 0; }');
  protobuf.parse('syntax = "proto3"; package a; enum Status { OWN = 0; } message M { Status s = 1; }', root);
  expect(protobufNativeSchema(root.lookupType("a.M")).decode(new Uint8Array(0))).toEqual({ s: "OWN" });
});
