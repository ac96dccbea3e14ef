import { protobufNativeSchema } from "@pulsewire/client/protobuf";
import protobuf from "protobufjs";
import { expect, it } from "vitest";
import "../files/protobuf.ts";
import { breaksOf } from "./breaks.ts";
import { broken } from "./field-pairs.ts";

function definitionOf(name: string) {
  const { root } = protobuf.parse(`syntax = "proto3"; package shop; message ${name} { string id = 1; }`);
  const { schema } = protobufNativeSchema(root.lookupType(name)).info;
  return { type: "PROTOBUF_NATIVE", schema: new TextDecoder().decode(schema), properties: {} };
}

it("reports a Protobuf message with the same fields only if its name differs", async () => {
  const order = definitionOf("Order");
  expect(await breaksOf(order, order)).toEqual([]);
  expect(await breaksOf(order, definitionOf("Invoice"))).toEqual([
    broken("", "the message is shop.Invoice, but the reader has shop.Order"),
  ]);
});
