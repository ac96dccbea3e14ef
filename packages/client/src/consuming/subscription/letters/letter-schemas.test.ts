import { expect, it, vi } from "vitest";
import { PulsarError, TimeoutError } from "../../../errors/errors.ts";
import { memoryRuntime } from "../../../testing/fixture.ts";
import { LetterSchemas } from "./letter-schemas.ts";

const ORIGIN = { topic: "t", version: Uint8Array.of(3), text: "3@t" };
const WRITTEN = { name: "written", type: "JSON" };
const LETTER = { data: Uint8Array.of(1), properties: { mine: "kept" } };

/** `store` resolves with the schema and the properties of the stored letter. The topic accepts no other `types`. */
function start({ own, types = ["JSON", "STRING", "BYTES"], code = "IncompatibleSchema" } = {}) {
  const getSchema = vi.fn(async () => WRITTEN);
  const pool = { waitMsAfter: () => undefined };
  const context = { runtime: memoryRuntime().runtime, operationTimeoutMs: 1, lookup: { getSchema }, pool };
  const schemas = new LetterSchemas({ ...context, logger: { warn: vi.fn() } }, own);
  const owner = {};
  async function store(origin, generation = 0) {
    const stored = {};
    await schemas.store(LETTER, { owner, generation }, origin, async (letter, schema) => {
      if (!types.includes(schema.info.type)) throw new PulsarError(code, "refused");
      expect([letter.schema, schema.decode(schema.encode(letter.value)), letter.data]).toEqual([
        schema,
        LETTER.data,
        undefined,
      ]);
      Object.assign(stored, { schema, type: schema.info.type, properties: letter.properties });
    });
    return stored;
  }
  return { store, getSchema };
}

it.each([
  ["the schema of its message", { own: { type: "STRING" } }, ORIGIN, "JSON", {}],
  ["the consumer's schema if its message has none", { own: { type: "STRING" } }, undefined, "STRING", {}],
  ["no schema if there is none", {}, undefined, "BYTES", {}],
  ["the name of a schema that its topic rejects", { types: ["BYTES"] }, ORIGIN, "BYTES", { REAL_SCHEMA: "3@t" }],
])("a letter has %s", async (_, options, origin, type, added) => {
  const stored = await start(options).store(origin);
  expect([stored.type, stored.properties]).toEqual([type, { mine: "kept", ...added }]);
});

it("a letter fails with its topic or the registry, if another try can keep its schema", async () => {
  await expect(start({ types: ["BYTES"], code: "Timeout" }).store(ORIGIN)).rejects.toThrow("refused");
  const { store, getSchema } = start();
  getSchema.mockRejectedValueOnce(new TimeoutError("later"));
  await expect(store(ORIGIN)).rejects.toThrow("later");
  expect((await store(ORIGIN)).type).toBe("JSON");
});

it("letters share a schema until their consumer reconnects", async () => {
  const { store, getSchema } = start();
  const letters = [
    ...(await Promise.all([store(ORIGIN, 1), store(ORIGIN, 1)])),
    await store(ORIGIN, 1),
    await store(ORIGIN, 0),
  ];
  expect([new Set(letters.map(({ schema }) => schema)).size, getSchema.mock.calls.length]).toEqual([1, 2]);
  expect((await store(ORIGIN, 2)).schema).not.toBe(letters[0].schema);
});

it("the producer of letters connects with the topic's schema, if it has one", async () => {
  const { schema } = await start().store(ORIGIN);
  const registered = { type: "STRING" };
  expect([schema.bind(registered).info, schema.bind(undefined).info]).toEqual([registered, WRITTEN]);
});
