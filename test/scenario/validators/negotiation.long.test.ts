// One table of schemas and topics. It checks the verdicts of `negotiate`, and what a broker makes of them.
import { jsonSchema, PulsarClient, type Schema, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { negotiate, type Role } from "@pulsewire/schemas";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { negotiatorOf } from "../../../packages/client/src/schema/negotiator.ts";
import { versionOf } from "../../../packages/client/src/schema/validator-negotiator.ts";
import { forSuite } from "../../support/suite-options.ts";
import { newTopic, startBroker } from "./trial.ts";

type AnySchema = Schema<never, unknown>;

const broker = forSuite(startBroker);
const client = forSuite(async () => new PulsarClient({ serviceUrl: broker().serviceUrl }));
const admin = (): PulsarAdmin => new PulsarAdmin({ serviceUrl: broker().adminUrl });

const id = z.string();
const n = z.int32();
const plain = (fields: z.ZodRawShape) => jsonSchema(z.object(fields));
const java = (fields: z.ZodRawShape) => jsonSchema(z.object(fields), { dialect: "java" });
const python = (fields: z.ZodRawShape) => jsonSchema(z.object(fields), { dialect: "python" });
const events = (...types: string[]) =>
  jsonSchema(z.union(types.map((type) => z.object({ type: z.literal(type), [type]: id }))));
const TEXT = ["null", "string"];
function defined(types: Record<string, unknown>, properties = {}): AnySchema {
  const fields = Object.entries(types).map(([name, type]) => ({ name, type, ...(type === TEXT && { default: null }) }));
  return jsonSchema({ definition: { type: "record", name: "Order", fields }, properties });
}
const CLASS = defined({ id: TEXT, n: "int" }, { __alwaysAllowNull: "true", __jsr310ConversionEnabled: "false" });
/** What 0.2.0 registers with a dialect. */
const RELEASED = defined({ id: TEXT, n: "int" }, { __alwaysAllowNull: "true" });

/**
 * The versions, oldest first; the schema; the offers of a producer, of its fallback and of a consumer; and who connects.
 * An offer is the client's `own` schema, its `strict` form, a version of the `topic`, or `none`. `!` marks a problem, and
 * `?` a warning.
 */
const TABLE: Record<string, [AnySchema[], AnySchema, string, "both" | "producer" | "consumer" | "neither"]> = {
  "a new topic": [[], plain({ id }), "own own none", "both"],
  "the same record": [[plain({ id })], plain({ id }), "own topic none", "both"],
  "a new optional field": [[plain({ id })], plain({ id, n: n.optional() }), "own topic none", "both"],
  "a wider number": [[plain({ n })], plain({ n: z.number() }), "own topic none", "both"],
  "a new event": [[events("a", "b")], events("a", "b", "c"), "own topic none", "both"],
  "a new required field": [[plain({ id })], plain({ id, n }), "own none! own!", "neither"],
  "a missing field": [[plain({ id, n })], plain({ n }), "own none! none", "consumer"],
  "a field made optional": [[plain({ id })], plain({ id: id.optional() }), "own none! none", "consumer"],
  "a field made nullable": [[plain({ id })], plain({ id: id.nullable() }), "own none! none", "consumer"],
  "another type": [[plain({ id })], plain({ id: n }), "own none! own!", "neither"],
  "unrelated events": [[plain({ id })], events("a", "b"), "own none! none!", "neither"],
  "a topic of strings": [[stringSchema()], plain({ id }), "own none! own", "neither"],
  "a field of an earlier version": [
    [plain({ id, n: n.optional() }), plain({ id })],
    plain({ id, n }),
    "own topic topic",
    "both",
  ],
  "a Java class": [[CLASS], plain({ id, n }), "topic topic none", "both"],
  "a Java class that can rename a field": [[CLASS], java({ key: id, n }), "own none! none", "both"],
  "an unrelated Java class": [[CLASS], java({ sku: id }), "strict! none! strict!", "neither"],
  "a Java class after a dialect": [[java({ id, n })], CLASS, "own own own", "both"],
  "a missing field after Java has joined": [[java({ id, n }), CLASS], java({ n }), "topic? topic none", "both"],
  "a renamed field after Java has joined": [
    [java({ id, n }), CLASS],
    java({ key: id, n }),
    "strict! none! none",
    "consumer",
  ],
  "a definition after Java has joined": [
    [java({ id, n }), CLASS],
    defined({ id: "string", n: "int" }),
    "own topic topic",
    "both",
  ],
  "a renamed field on a topic of 0.2.0": [[RELEASED], java({ key: id, n }), "strict! none! none", "consumer"],
  "a missing field on a topic of 0.2.0": [[RELEASED], java({ n }), "topic topic none", "both"],
};
for (const [name, of] of Object.entries({ java, python })) {
  const first = [of({ id, n })];
  const rows: typeof TABLE = {
    "the same record": [first, of({ id, n }), "own topic none", "both"],
    "a new optional field": [first, of({ id, n, note: id.optional() }), "topic topic none", "both"],
    "a removed optional field": [[of({ id: id.optional(), n })], of({ n }), "topic topic none", "both"],
    "a field made optional": [first, of({ id: id.optional(), n }), "own topic none", "both"],
    "a renamed field": [first, of({ key: id, n }), "strict! none! strict!", "neither"],
    "an unrelated record": [[of({ id })], of({ sku: id }), "strict! none! strict!", "neither"],
    "a missing field": [first, of({ n }), "topic? topic none", "both"],
    "a missing field, without the option": [first, plain({ n }), "topic topic none", "both"],
    "a missing field of an item": [
      [of({ a: z.array(z.object({ id, n })) })],
      of({ a: z.array(z.object({ n })) }),
      "topic? topic none",
      "both",
    ],
    "the same record as a definition": [first, defined({ n: "int", id: "string" }), "own topic topic", "both"],
    "a definition with a name that adapts": [
      [of({ orderId: id })],
      defined({ orderId: "string" }),
      "own topic topic",
      "both",
    ],
    "a definition with another field": [first, defined({ key: "string", n: "int" }), "own own own", "neither"],
    "a definition that requires an optional field": [
      [of({ id: id.optional() })],
      defined({ id: "string" }),
      "own own own",
      "neither",
    ],
  };
  for (const [edit, row] of Object.entries(rows)) TABLE[`${name}: ${edit}`] = row;
}

async function connects(opening: Promise<{ close(): Promise<void> }>): Promise<boolean> {
  try {
    await (await opening).close();
    return true;
  } catch (error) {
    expect(error).toMatchObject({ code: "IncompatibleSchema" });
    return false;
  }
}

describe.each(Object.entries(TABLE))("%s", (_, [versions, schema, offers, connecting]) => {
  it(`offers ${offers}`, () => {
    const own = versionOf(schema.info!);
    const known = versions.map(({ info }) => versionOf(info!)).reverse();
    const offerOf = (role: Role): string => {
      const { offer, problem, forReaders } = negotiate(role, own, negotiatorOf(schema)?.shape, known);
      return (
        (!offer ? "none" : offer === own ? "own" : offer === own.strict ? "strict" : "topic") +
        (problem ? "!" : forReaders ? "?" : "")
      );
    };
    expect((["producer", "fallback", "consumer"] as const).map(offerOf).join(" ")).toBe(offers);
  });

  it(`connects ${connecting}`, async () => {
    const topic = newTopic();
    for (const schema of versions) await (await client().createProducer({ topic, schema })).close();
    const reads = await connects(client().subscribe({ topic, schema, subscription: "s" }));
    const writes = await connects(client().createProducer({ topic, schema }));
    expect(reads ? (writes ? "both" : "consumer") : writes ? "producer" : "neither").toBe(connecting);
  });
});

async function newNamespace(): Promise<{ topic: string; path: string }> {
  const name = `public/${newTopic()}`;
  await admin().namespaces.create(name);
  return { topic: `persistent://${name}/orders`, path: `/admin/v2/namespaces/${name}` };
}

it.each([
  ["optional", id.optional(), { n: 2 }],
  ["nullable", id.nullable(), { id: null, n: 2 }],
])("makes a field %s under BACKWARD, with workers first", async (_, relaxed, value) => {
  const { topic, path } = await newNamespace();
  const before = { topic, schema: plain({ id, n }) };
  const after = { topic, schema: plain({ id: relaxed, n }) };
  const old = await client().createProducer(before);
  const oldWorker = await client().subscribe({ ...before, subscription: "s" });
  await old.send({ value: { id: "a", n: 1 } });
  await expect(client().createProducer(after)).rejects.toThrow(/BACKWARD and deploy consumers first/);

  await admin().request("PUT", `${path}/schemaCompatibilityStrategy`, { body: "BACKWARD" });
  await oldWorker.close();
  const worker = await client().subscribe({ ...after, subscription: "s" });
  await expect.poll(() => connects(client().createProducer(after))).toBe(true);
  await (await client().createProducer(after)).send({ value });
  await (await client().createProducer(before)).send({ value: { id: "b", n: 3 } });
  for (const expected of [{ id: "a", n: 1 }, value, { id: "b", n: 3 }])
    expect((await worker.receive(30_000)).value).toEqual(expected);
});

it.each(["java", "python"] as const)(
  "accepts a producer of only the event that a topic of %s has gained",
  async (dialect) => {
    const topic = newTopic();
    const x = z.object({ type: z.literal("x"), a: id });
    const y = z.object({ type: z.literal("y"), b: id });
    for (const validator of [x, z.union([x, y]), y] as z.ZodType[])
      expect(await connects(client().createProducer({ topic, schema: jsonSchema(validator, { dialect }) }))).toBe(true);
  },
);

it("lets unrelated records of a dialect share a topic under ALWAYS_COMPATIBLE", async () => {
  const { topic, path } = await newNamespace();
  await admin().request("PUT", `${path}/schemaCompatibilityStrategy`, { body: "ALWAYS_COMPATIBLE" });
  for (const fields of [{ id }, { sku: id }, { id }, { sku: id }] as z.ZodRawShape[])
    expect(await connects(client().createProducer({ topic, schema: java(fields) }))).toBe(true);
});

it("warns once if a producer with a dialect lacks a field that the topic's consumers require", async () => {
  const warnings = [];
  const logger = { debug: vi.fn(), info: vi.fn(), error: vi.fn(), warn: (text) => warnings.push(text) };
  await using own = new PulsarClient({ serviceUrl: broker().serviceUrl, logger });
  const topic = newTopic();
  for (const fields of [{ id, n }, { id, n, note: id.optional() }, { id, n }, { n }, { n }])
    await own.createProducer({ topic, schema: java(fields) });
  expect(warnings).toEqual([expect.stringMatching(/: id is required .* consumers that require it will fail$/)]);
});

it("protects a topic by an upload, before its consumer starts", async () => {
  const { topic, path } = await newNamespace();
  const schema = plain({ id });
  await admin().request("POST", `${path}/schemaValidationEnforced`, { body: true });
  await admin().schemas.post(topic, { type: "JSON", schema: new TextDecoder().decode(schema.info?.schema) });
  await client().subscribe({ topic, schema, subscription: "s" });
  expect(await connects(client().createProducer({ topic, schema: stringSchema() }))).toBe(false);
  expect(await connects(client().createProducer({ topic }))).toBe(false);
  expect(await connects(client().createProducer({ topic, schema }))).toBe(true);
});
