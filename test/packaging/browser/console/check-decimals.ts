import type { PulsarClient } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { expect } from "vitest";
import type { ConsolePage } from "./console-page.ts";

const PAYMENT = {
  type: "record",
  name: "Payment",
  fields: [
    { name: "price", type: { type: "bytes", logicalType: "decimal", precision: 32, scale: 2 } },
    { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
    { name: "day", type: { type: "int", logicalType: "date" } },
    { name: "id", type: { type: "string", logicalType: "uuid" } },
    { name: "mark", type: "bytes" },
    { name: "quantity", type: "int" },
    { name: "tags", type: { type: "array", items: "string" } },
  ],
} as const;

/** Sends, filters and edits decimals and times. */
export async function checkDecimals(view: ConsolePage, client: PulsarClient): Promise<void> {
  const { page } = view;
  const options = { topic: "public/default/decimals", schema: avroSchema(PAYMENT, { logicalTypes: true }) };
  await using consumer = await client.subscribe({ ...options, subscription: "s" });
  const send = async (fields: Record<string, string>): Promise<void> => {
    for (const [name, text] of Object.entries(fields)) await page.getByLabel(name, { exact: true }).fill(text);
    await page.getByRole("button", { name: "Send message" }).click();
  };
  await view.open(`topic/produce?topic=${options.topic}`);
  await view.shows("A number with at most 30 digits before the point and 2 after it");
  await view.isAccessible("the form for logical types");
  await send({ price: "12.505" });
  await view.shows("price must be a number");
  await send({ price: "20", mark: "0g" });
  await view.shows("mark must be of type bytes");
  await send({ mark: "ff", at: "2026-01-01T01:00:00+01:00", day: "2026-02-28" });
  const first = await consumer.receive({ timeoutMs: 30_000 });
  expect(first.value).toMatchObject({ price: "20.00", at: new Date("2026-01-01"), day: "2026-02-28" });

  await view.open(`topic/produce?topic=${options.topic}&copy=${first.messageId}`);
  await send({ price: "123456789012345678901234567890.12" });
  const second = await consumer.receive({ timeoutMs: 30_000 });
  expect(second.value).toEqual({ ...(first.value as object), price: "123456789012345678901234567890.12" });

  await view.open(`topic/messages?topic=${options.topic}&filter=${encodeURIComponent("value.price < 100")}`);
  await view.shows('{"price":"20.00","at":"2026-01-01T00:00:00Z","day":"2026-02-28"');
  expect(await page.getByText("1234567890.12").count()).toBe(0);
}
