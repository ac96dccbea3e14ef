import { create } from "@bufbuild/protobuf";
import * as withProtobufjs from "@pulsewire/client/protobuf";
import { describeProtobuf, protobufFormat, protobufNativeSchema, protobufSchema } from "@pulsewire/client/protobuf-es";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { OrderSchema, Status } from "./gen/order_pb.ts";

const VALUE = {
  orderId: "é",
  cents: 2n ** 60n,
  status: Status.PAID,
  parts: [{ note: "" }],
  prices: { 1: 1.5 },
  pay: { case: "coins", value: 0 },
  at: { seconds: 1n },
  limit: 5n,
  extra: { a: [null] },
};
const schema = protobufNativeSchema(OrderSchema);

it.each([protobufNativeSchema, protobufSchema, withProtobufjs.protobufNativeSchema, withProtobufjs.protobufSchema])(
  "sends and receives a generated message (%#)",
  async (schemaOf) => {
    await using t = await startTestCluster({ network: "memory" });
    const options = { topic: "orders", schema: schemaOf(OrderSchema) };
    const consumer = await t.client.subscribe({ ...options, subscription: "s" });
    const producer = await t.client.createProducer(options);
    for (const value of [VALUE, create(OrderSchema, VALUE)]) {
      await producer.send({ value });
      expect((await consumer.receive()).value).toEqual(create(OrderSchema, VALUE));
    }
  },
);

it("registers a definition that is enough to read a generated message", () => {
  const plain = protobufFormat().reader(schema.info).decode(schema.encode(VALUE));
  expect(plain).toMatchObject({
    orderId: "é",
    status: "PAID",
    coins: 0,
    limit: { value: 5n },
    parts: [{ remark: "" }],
  });
});

it.each([
  [{ order_id: "a" }, "order_id is not a field of Order"],
  [{ parts: [{ orderId: 5 }] }, "parts.0.orderId must be a string"],
  [{ cents: 2 ** 60 }, "cents must be a whole number"],
  [{ hash: "AA==" }, "hash must be a Uint8Array"],
  [{ prices: { x: 1 } }, "a key of prices must be a whole number"],
  [{ pay: { card: "c" } }, "pay must be { case, value }"],
  [{ pay: { case: "cash", value: 1 } }, "pay.cash is not a field"],
  [{ at: new Date(0) }, "at must be an object, not Date"],
  [{ at: create(OrderSchema) }, "at must be a google.protobuf.Timestamp, not a shop.Order"],
  [{ extra: { a: [1n] } }, "extra.a.0 must be JSON"],
])("rejects a generated message that would change (%#)", (value, reason) => {
  expect(() => schema.encode(value)).toThrow(reason);
});

it("says what a schema needs if it gets a message in place of its descriptor", () => {
  expect(() => protobufNativeSchema(create(OrderSchema))).toThrow("such as OrderSchema");
});

it("describes a definition in the notation of .proto files", () => {
  const text = describeProtobuf(new TextDecoder().decode(schema.info.schema));
  expect(text).toContain("message shop.Order {\n  string order_id = 1;");
  expect(text).toContain(
    "map<int32, double> prices = 6;\n  oneof pay {\n    string card = 7;\n    uint32 coins = 8;\n  }\n  optional string note = 9;",
  );
  expect(text).toContain("enum shop.Status {\n  OPEN = 0;");
});
