import { autoConsumeSchema, int32Schema, keyValueSchema, stringSchema } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

const start = (): Promise<TestCluster> => startTestCluster({ network: "memory", clock: "virtual" });
const id = { name: "id", type: "int" };
const name = { name: "name", type: "string", default: "Tom" };
const person = (...fields: object[]): object => ({ type: "record", name: "Person", namespace: "a", fields });

test("without automatic updates, a producer gets the version of its own schema or is rejected", async () => {
  await using t = await start();
  for (const definition of [person(id), person(id, name)]) {
    await t.admin.schemas.post("t", { type: "AVRO", schema: JSON.stringify(definition, undefined, 2) });
  }
  await t.admin.request("POST", "/admin/v2/namespaces/public/default/isAllowAutoUpdateSchema", { body: false });
  const schema = avroSchema({ doc: "The same.", fields: [id, name], name: "a.Person", type: "record" });
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", schema });
  await (await t.client.createProducer({ topic: "t", schema })).send({ value: { id: 1, name: "Lucy" } });
  expect((await consumer.receive()).value).toEqual({ id: 1, name: "Lucy" });
  const unknown = avroSchema(person(id, { ...name, default: "Ann" }));
  await expect(t.client.createProducer({ topic: "t", schema: unknown })).rejects.toThrow("auto updating is disabled");
  const subscribing = t.client.subscribe({ topic: "new", subscription: "s", schema });
  await expect(subscribing).rejects.toThrow("auto updating is disabled");
});

test("a KEY_VALUE schema is the same over REST and over the protocol", async () => {
  await using t = await start();
  const schema = keyValueSchema(stringSchema(), int32Schema());
  const upload = { type: "KEY_VALUE", schema: '{"key":"","value":""}', properties: schema.info?.properties ?? {} };
  await t.admin.schemas.post("t", upload);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", schema: autoConsumeSchema() });
  await (await t.client.createProducer({ topic: "t", schema })).send({ value: { key: "a", value: 1 } });
  expect((await consumer.receive()).value.nativeValue).toEqual({ key: "a", value: 1 });
  expect((await t.admin.schemas.list("t")).map(({ data }) => data)).toEqual([upload.schema]);
  await t.client.createProducer({ topic: "u", schema: keyValueSchema(stringSchema(), avroSchema(person(id))) });
  expect(JSON.parse((await t.admin.schemas.get("u")).data)).toMatchObject({ key: "", value: { fields: [id] } });
  await expect(t.admin.schemas.post("v", { ...upload, schema: "[" })).rejects.toMatchObject({ status: 422 });
});

test("a typed consumer decodes the messages of a producer without a schema", async () => {
  await using t = await start();
  const schema = avroSchema(person(id));
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", schema });
  await (await t.client.createProducer({ topic: "t" })).send(schema.encode({ id: 7 }) as Uint8Array);
  const { value, schemaVersion } = await consumer.receive();
  expect({ value, schemaVersion }).toEqual({ value: { id: 7 }, schemaVersion: undefined });
});

test("a topic that is in use without a schema accepts a typed consumer only with ALWAYS_COMPATIBLE", async () => {
  await using t = await start();
  await t.client.createProducer({ topic: "t" });
  const subscribe = (): Promise<unknown> =>
    t.client.subscribe({ topic: "t", subscription: "s", schema: stringSchema() });
  await expect(subscribe()).rejects.toThrow("Failed to add schema to an active topic with empty(BYTES) schema");
  const path = "/admin/v2/namespaces/public/default/schemaCompatibilityStrategy";
  await t.admin.request("PUT", path, { body: "ALWAYS_COMPATIBLE" });
  await subscribe();
  expect(await t.admin.schemas.list("t")).toEqual([]);
});

test("the REST API stores BYTES as NONE, and a forced deletion starts the versions again", async () => {
  await using t = await start();
  await t.admin.schemas.delete("t");
  expect(await t.admin.schemas.post("t", { type: "BYTES", schema: "" })).toBe(1);
  expect((await t.admin.schemas.get("t")).type).toBe("NONE");
  await t.admin.schemas.delete("t", { force: true });
  expect(await t.admin.schemas.post("t", { type: "INT8", schema: "" })).toBe(0);
  await expect(t.admin.schemas.post("public/none/t", { type: "INT8", schema: "" })).rejects.toMatchObject({
    status: 404,
  });
});

test("the broker's isSchemaValidationEnforced applies even if the namespace turns it off", async () => {
  await using t = await startTestCluster({
    network: "memory",
    clock: "virtual",
    settings: { isSchemaValidationEnforced: true },
  });
  const path = "/admin/v2/namespaces/public/default/schemaValidationEnforced";
  await t.admin.request("POST", path, { body: false });
  expect(await t.admin.request("GET", path)).toBe(false);
  expect(await t.admin.request("GET", `${path}?applied=true`)).toBe(true);
  await t.client.createProducer({ topic: "t", schema: stringSchema() });
  await expect(t.client.createProducer({ topic: "t" })).rejects.toThrow("IncompatibleSchemaException");
});

test("a message that is published over HTTP with a key schema arrives as a pair", async () => {
  await using t = await start();
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", schema: autoConsumeSchema() });
  const [keySchema, valueSchema] = ["INT32", "STRING"].map((type) => JSON.stringify({ type, schema: "" }));
  for (const schemas of [{ keySchema, valueSchema }, { schemaVersion: 0 }]) {
    const body = { ...schemas, messages: [{ key: "7", payload: "a" }] };
    await t.admin.request("POST", "/topics/persistent/public/default/t", { body });
    expect((await consumer.receive()).value.nativeValue).toEqual({ key: 7, value: "a" });
  }
});
