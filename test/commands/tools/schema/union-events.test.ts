// The check of a union's events, which `apply`, `schema check` and `schema upload` share.
import { defineTopic, jsonSchema, type Schema, type SchemaInfo } from "@pulsewire/client";
import { negotiatorOf } from "@pulsewire/client/codecs";
import { startTestCluster } from "@pulsewire/server/testing";
import { type } from "arktype";
import * as v from "valibot";
import { afterAll, expect, it } from "vitest";
import { z } from "zod";
import * as rules from "../../../../packages/server/src/cli/schema-rules.ts";
import { Resource } from "../../../../packages/tools/src/admin/resource.ts";
import { Registry } from "../../../../packages/tools/src/schema/cluster/registry.ts";
import { type Admission, admitProducer, registered } from "../../../../packages/tools/src/schema/modules/admission.ts";

type AnySchema = Schema<never, unknown>;

const t = await startTestCluster({ network: "memory" });
afterAll(() => t.close());
const textAdmin = {
  async request(...args: Parameters<typeof t.admin.request>) {
    const answer = await t.admin.request(...args);
    return answer === undefined ? "" : JSON.stringify(answer);
  },
};
const registry = new Registry(new Resource(textAdmin, "/admin/v2"), { flags: {} });

let count = 0;
async function newTopic(strategy = "FULL"): Promise<string> {
  const namespace = `public/n${count++}`;
  await t.admin.request("PUT", `/admin/v2/namespaces/${namespace}`);
  await setPolicy(`${namespace}/events`, "schemaCompatibilityStrategy", strategy);
  return `persistent://${namespace}/events`;
}

async function setPolicy(topic: string, name: string, body: string | boolean): Promise<void> {
  const namespace = topic.split("/").slice(-3, -1).join("/");
  await t.admin.request(typeof body === "string" ? "PUT" : "POST", `/admin/v2/namespaces/${namespace}/${name}`, {
    body,
  });
}

/** Checks a schema, and registers what the check asks for. */
async function upload(topic: string, schema: Pick<AnySchema, "info">): Promise<Admission> {
  const subject = { registry, rules, topic, path: "topics.ts", versions: await registry.versions(topic) };
  const { latest, earlier } = registered(subject);
  const negotiator = negotiatorOf(schema);
  let fallback: { info?: SchemaInfo; error?: string } | undefined;
  try {
    fallback = latest && negotiator && { info: negotiator.fallbackFor(latest, earlier) };
  } catch (error) {
    fallback = { error: String(error) };
  }
  const admission = await admitProducer(subject, {
    producer: { info: schema.info },
    fallback,
    shape: negotiator?.shape,
  });
  if (admission.definition && admission.version === undefined) await registry.register(topic, admission.definition);
  return admission;
}

/** Registers a schema as 0.5.0 did. */
async function registerBare(topic: string, { info }: AnySchema): Promise<void> {
  await registry.register(topic, { type: "JSON", schema: new TextDecoder().decode(info?.schema), properties: {} });
}

const event = (name: string, fields: z.ZodRawShape = {}) => z.object({ type: z.literal(name), ...fields });
const placed = event("placed", { total: z.number() });
const union = (fields: z.ZodRawShape, ...others: z.ZodType[]) => z.union([placed, event("paid", fields), ...others]);
const events = (...args: Parameters<typeof union>) => jsonSchema(union(...args));
const IBAN = { iban: z.string() };
const MORE = { ...IBAN, currency: z.string() };

const EDITS: Record<string, [z.ZodRawShape, z.ZodRawShape]> = {
  "new optional field": [IBAN, { ...IBAN, note: z.string().optional() }],
  "new required field": [IBAN, MORE],
  "required field of another event": [IBAN, { ...IBAN, total: z.number() }],
  "removed field": [MORE, IBAN],
  "renamed field": [IBAN, { account: z.string() }],
  "relaxed field": [IBAN, { iban: z.string().optional() }],
  "tightened field": [{ iban: z.string().optional() }, IBAN],
  "wider number": [{ n: z.int32() }, { n: z.number() }],
};

it.each(["FULL", "BACKWARD_TRANSITIVE"])(
  "gives an event the verdict of a plain object under %s, also in a nested union",
  async (strategy) => {
    const kinds = [
      (fields: z.ZodRawShape) => event("paid", fields),
      union,
      (fields: z.ZodRawShape) => z.object({ all: z.array(union(fields)) }),
    ];
    for (const [edit, [before, after]] of Object.entries(EDITS)) {
      const verdicts: boolean[] = [];
      for (const kind of kinds) {
        const topic = await newTopic(strategy);
        await upload(topic, jsonSchema(kind(before)));
        verdicts.push((await upload(topic, jsonSchema(kind(after)))).isAccepted);
        if (verdicts.at(-1)) expect.soft((await upload(topic, jsonSchema(kind(after)))).version, edit).toBeDefined();
      }
      expect.soft(verdicts, edit).toEqual(kinds.map(() => verdicts[0]));
    }
  },
);

it.each<[string, (more: boolean) => AnySchema]>([
  ["zod", (more) => events(more ? MORE : IBAN)],
  [
    "valibot",
    (more) =>
      jsonSchema(
        v.variant("type", [
          v.object({ type: v.literal("placed") }),
          v.object({ type: v.literal("paid"), ...(more && { currency: v.string() }) }),
        ]),
      ),
  ],
  [
    "arktype",
    (more) =>
      jsonSchema(
        type({ type: "'placed'", total: "number" }).or({ type: "'paid'", ...(more && { currency: "string" }) }),
      ),
  ],
])("names the event and the field with %s, after a producer has registered the schema", async (_, schemaOf) => {
  const topic = await newTopic();
  await (await t.client.createProducer({ topic, schema: schemaOf(false) })).close();
  expect(await upload(topic, schemaOf(false))).toMatchObject({ version: 0 });
  const { lines, ...admission } = await upload(topic, schemaOf(true));
  expect(admission).toEqual({ isAccepted: false, connectsAnyway: true });
  expect(lines.join("\n")).toMatch(/event with type "paid".*version 0:\n +currency: /s);
  await (await t.client.createProducer({ topic, schema: schemaOf(true) })).close();
});

it("accepts new and removed events, and then checks an event that has brought no new field", async () => {
  const topic = await newTopic();
  for (const schema of [
    events(IBAN),
    events(IBAN, event("lost")),
    jsonSchema(z.union([placed, event("lost")])),
    events(IBAN),
  ]) {
    expect((await upload(topic, schema)).isAccepted).toBe(true);
  }
  expect((await upload(topic, events(IBAN, event("lost", IBAN)))).isAccepted).toBe(false);
  expect((await upload(topic, jsonSchema(event("paid", MORE)))).isAccepted).toBe(false);
});

it("records one changed event among unchanged ones, although the definition of the union stays the same", async () => {
  const topic = await newTopic("FORWARD");
  const required = events({ ...IBAN, total: z.number() });
  await upload(topic, events(IBAN));
  expect((await upload(topic, required)).isAccepted).toBe(true);
  const { isAccepted, lines } = await upload(topic, events({ ...IBAN, total: z.number().nullable() }));
  expect(isAccepted).toBe(false);
  expect(lines.join("\n")).toMatch(/event with type "paid".*cannot be read with version 1:\n +total: /s);
});

it("rejects a renamed discriminator, and tells events apart by two tags or by the event around them", async () => {
  const topic = await newTopic();
  const failed = (code: number, fields = {}) => event("failed", { code: z.literal(code), ...fields });
  const by = (fields: z.ZodRawShape) => ({ by: union(fields) });
  const others = [failed(1), event("refunded", by(MORE))];
  await upload(topic, events(by(IBAN), ...others));
  expect((await upload(topic, events(by(IBAN), ...others, failed(2, IBAN)))).isAccepted).toBe(true);
  expect((await upload(topic, events(by(MORE), ...others))).isAccepted).toBe(false);
  const renamed = z.union([
    z.object({ kind: z.literal("placed"), total: z.number() }),
    z.object({ kind: z.literal("new") }),
  ]);
  expect((await upload(topic, jsonSchema(renamed))).isAccepted).toBe(false);
});

it.each(["paid", "refunded", "charged", "none"])(
  "compares a merged event with each event that it replaces, of which %s lacks a field",
  async (lacking) => {
    const topic = await newTopic();
    const names = ["paid", "refunded", "charged"] as const;
    const apart = names.map((name) => event(name, name === lacking ? IBAN : MORE));
    await upload(topic, jsonSchema(z.union([placed, ...apart])));
    const merged = z.object({ type: z.enum(names), ...MORE });
    const { isAccepted, lines } = await upload(topic, jsonSchema(z.union([placed, merged])));
    expect(isAccepted, lines.join("\n")).toBe(lacking === "none");
    if (!isAccepted) expect(lines.join("\n")).toMatch(/version 0:\n +currency: /);
  },
);

it("records the events of an older version, and skips later versions without a record", async () => {
  const topic = await newTopic();
  await registerBare(topic, events(IBAN));
  await upload(topic, events(IBAN));
  expect(await upload(topic, events(IBAN))).toMatchObject({ version: 0 });
  await registerBare(topic, events({ ...IBAN, note: z.string().optional() }));
  expect((await upload(topic, events(MORE))).lines.join("\n")).toMatch(/version 1:\n +currency: /);
});

it.each([
  ["isAllowAutoUpdateSchema", false],
  ["schemaCompatibilityStrategy", "ALWAYS_INCOMPATIBLE"],
])("lets clients use an older version with %s %s, before and after an upload", async (policy, value) => {
  const topic = defineTopic(await newTopic(), { schema: events(IBAN) });
  await registerBare(topic.name, events(IBAN));
  await setPolicy(topic.name, policy, value);
  for (const subscription of ["before", "after"]) {
    await (await t.client.createProducer({ topic })).close();
    await (await t.client.subscribe({ topic, subscription })).close();
    expect((await upload(topic.name, events(IBAN))).isAccepted).toBe(true);
  }
});

it("gives a letter topic the version that producers use, and then the copy that records the events", async () => {
  const topic = await newTopic();
  await registerBare(topic, events(IBAN));
  await upload(topic, events(IBAN));
  const versions = await registry.versions(topic);
  const { latest: info } = registered({ rules, topic, versions });
  for (let pass = 0; pass < 3; pass++) await upload(`${topic}-DLQ`, { info });
  expect((await registry.versions(`${topic}-DLQ`)).map(({ schema }) => schema)).toEqual(
    versions.map(({ schema }) => schema),
  );
});

it.each(["{", "7", '[{"path":"","tags":null}]'])("ignores the record %s", async (text) => {
  const topic = await newTopic();
  const info = { ...(events(IBAN).info as SchemaInfo), properties: { "pulsewire.events": text } };
  await upload(topic, { info });
  expect((await upload(topic, events(MORE))).isAccepted).toBe(true);
});
