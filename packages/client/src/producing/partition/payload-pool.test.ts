import { expect, it } from "vitest";
import { jsonSchema } from "../../schema/json-schema.ts";
import { start } from "../../testing/producer-fixture.ts";
import { PayloadPool } from "./payload-pool.ts";

it.each(["a", "é", "€", "😀", "\ud800"])("texts of %j stay whole across the ends of buffers", (unit) => {
  const pool = new PayloadPool();
  const texts = [...Array(300).keys(), 4094, 4095, 4096, 9000].map((count) => `${unit.repeat(count)}.`);
  const encoded = texts.map((data) => pool.payloadOf({ data }));
  expect(encoded.map((bytes) => Buffer.from(bytes).toString("hex"))).toEqual(
    texts.map((text) => Buffer.from(text).toString("hex")),
  );
});

it("a schema gives the application bytes with a buffer of their own, also after a producer has used it", async () => {
  const schema = jsonSchema({ definition: { type: "record", name: "R", fields: [{ name: "a", type: "int" }] } });
  const { producer, broker } = await start({ schema });
  await Promise.all([1, 2].map((a) => producer.send({ value: { a } })));
  expect(broker.sent[0].texts).toEqual(['{"a":1}', '{"a":2}']);
  expect(schema.encode({ a: 3 }).buffer.byteLength).toBe(7);
});
