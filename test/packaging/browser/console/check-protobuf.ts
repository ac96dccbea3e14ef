import type { PulsarClient } from "@pulsewire/client";
import { protobufNativeSchema } from "@pulsewire/client/protobuf-es";
import { expect } from "vitest";
import { OrderSchema } from "../../../scenario/protobuf/gen/order_pb.ts";
import type { ConsolePage } from "./console-page.ts";

/** Reads and sends Protobuf, and opens its schema. The pages forbid generated code. */
export async function checkProtobuf(view: ConsolePage, client: PulsarClient): Promise<void> {
  const options = { topic: "public/default/protobuf", schema: protobufNativeSchema(OrderSchema) };
  await using consumer = await client.subscribe({ ...options, subscription: "s" });
  await view.open(`topic/schema?topic=${options.topic}`);
  await view.shows("google.protobuf.Timestamp at = 10;");

  await view.open(`topic/produce?topic=${options.topic}`);
  const send = async (json: string): Promise<void> => {
    await view.page.getByLabel("Value", { exact: true }).fill(json);
    await view.page.getByRole("button", { name: "Send message" }).click();
  };
  await send('{"at":"yesterday"}');
  await view.shows("at must be a time such as");
  await send('{"order_id":"<b>","cents":9007199254740993,"status":1,"at":"1970-01-01T00:01:00Z"}');
  const { value } = await consumer.receive({ timeoutMs: 30_000 });
  expect(value).toMatchObject({ orderId: "<b>", cents: 9007199254740993n, at: { seconds: 60n } });

  await view.open(`topic/messages?topic=${options.topic}`);
  await view.shows('"orderId":"<b>","cents":"9007199254740993","status":"PAID"');
  await view.shows('"at":"1970-01-01T00:01:00Z"');
}
