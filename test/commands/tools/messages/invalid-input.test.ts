import { writeFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jsonSchema } from "@pulsewire/client";
import { checkLines, fromJsonLines, importLines } from "@pulsewire/workbench/messages/import-lines";
import { readMessage } from "@pulsewire/workbench/messages/read-message";
import { expect, it } from "vitest";
import { z } from "zod";
import { topicNamed } from "../../../../packages/tools/src/target/find-topic.ts";
import { Terminal } from "./messages-fixture.ts";

const terminal = new Terminal();
const cluster = () => ({ admin: terminal.admin, client: async () => terminal.client });
const record = (...fields) => JSON.stringify({ type: "record", name: "Order", fields });
const N = { name: "n", type: "int" };
const FIRST = { type: "JSON", definition: record(N) };
const SECOND = { type: "JSON", definition: record(N, { name: "note", type: ["null", "string"], default: null }) };
const textOf = (lines) => lines.map((line) => JSON.stringify(line)).join("\n");
const linesOf = (lines) => fromJsonLines(Buffer.from(textOf(lines)), "a.jsonl");
const line = (schema, n) => ({ schema, value: { n } });

async function topicWith(...schemas) {
  const topic = await terminal.topic();
  for (const { type, definition } of schemas) await terminal.admin.schemas.post(topic, { type, schema: definition });
  return topic;
}

const stateOf = async (topic) => ({
  schemas: (await terminal.admin.schemas.list(topic).catch(() => [])).length,
  messages: (await terminal.stored(topic)).length,
});

it.each([
  ["no schema", [], [line(FIRST, 1), line(FIRST, 2), line(FIRST, "many")], 3],
  ["no schema, in the first line", [], [line(FIRST, "many")], 1],
  ["an older version", [FIRST], [line(FIRST, 1), line(SECOND, 2), line(FIRST, "many")], 3],
])("changes nothing in a topic with %s if a line of a file is invalid", async (_, schemas, lines, number) => {
  const topic = await topicWith(...schemas);
  await expect(importLines(cluster(), topicNamed(topic), linesOf(lines))).rejects.toThrow(`Line ${number}: `);
  await using folder = await mkdtempDisposable(join(tmpdir(), "import-"));
  const file = join(folder.path, "a.jsonl");
  writeFileSync(file, textOf(lines));
  expect(await terminal.send(topic, [], { json: true, file })).toBe(1);
  expect(terminal.errors.join()).toMatch(new RegExp(`Line ${number}: .* 0 messages were sent`));
  expect(await stateOf(topic)).toEqual({ schemas: schemas.length, messages: 0 });
});

it.each(["", " \t", "\x1a"])("skips and counts the blank line %j in a file with a new schema", async (blank) => {
  const topic = await topicWith();
  await using folder = await mkdtempDisposable(join(tmpdir(), "import-"));
  const file = join(folder.path, "a.jsonl");
  const sendEndingWith = (n) => {
    writeFileSync(file, [blank, textOf([line(FIRST, 1)]), blank, textOf([line(FIRST, n)]), blank].join("\r\n"));
    return terminal.send(topic, [], { json: true, file });
  };
  expect(await sendEndingWith("many")).toBe(1);
  expect(terminal.errors.join()).toMatch(/Line 4: .* 0 messages were sent/);
  expect(await sendEndingWith(2)).toBe(0);
  expect(await stateOf(topic)).toEqual({ schemas: 1, messages: 2 });
});

it("registers no schema for an invalid line of a pipe", async () => {
  const topic = await topicWith();
  expect(await terminal.send(topic, textOf([line(FIRST, "many")]), { json: true })).toBe(1);
  expect(await stateOf(topic)).toEqual({ schemas: 0, messages: 0 });
});

it.each([
  [[], FIRST, /^The import registers the JSON schema/],
  [[FIRST], SECOND, /^The import registers the JSON schema/],
  [[FIRST, SECOND], FIRST, /^$/],
  [[{ ...FIRST, type: "AVRO" }], FIRST, /^The topic does not accept the JSON schema/],
])("says in advance what an import does with its schema (%#)", async (schemas, schema, notice) => {
  const topic = await topicWith(...schemas);
  expect((await checkLines(cluster(), topicNamed(topic), linesOf([line(schema, 1)]))).join()).toMatch(notice);
  expect(await stateOf(topic)).toEqual({ schemas: schemas.length, messages: 0 });
});

const SENDERS = {
  import: (topic, lines) =>
    importLines(cluster(), topicNamed(topic), linesOf(lines)).then(({ notices }) => notices.join(), String),
  send: (topic, lines) => terminal.send(topic, textOf(lines), { json: true }).then(() => terminal.errors.join()),
};
const copied = async (topic) =>
  (await terminal.tail(topic, { json: true }))
    .map((text) => JSON.parse(text))
    .map(({ schema, value }) => [schema?.type, value]);

it.each(["import", "send"])("%s converts lines into the schema that it has just registered", async (way) => {
  const topic = await topicWith();
  const avro = { ...FIRST, type: "AVRO" };
  const said = await SENDERS[way](topic, [line(avro, 1), line(FIRST, 2), line(avro, 3), line(FIRST, 4)]);
  expect(await copied(topic)).toEqual([1, 2, 3, 4].map((n) => ["AVRO", { n }]));
  expect(said).toContain("sent with the topic's AVRO schema");
});

it.each([
  ["import", { schema: { type: "STRING" }, value: "two" }, []],
  ["send", { schema: { type: "STRING" }, value: "two" }, [["AVRO", { n: 1 }]]],
  ["import", { schema: { type: "AVRO", hash: "0123" }, base64: "BA==" }, []],
])("%s stops at a line that does not fit the schema that it has just registered (%#)", async (way, other, stored) => {
  const topic = await topicWith();
  const said = await SENDERS[way](topic, [line({ ...FIRST, type: "AVRO" }, 1), other]);
  expect(await copied(topic)).toEqual(stored);
  expect(said).toMatch(/Line 2: .* does not fit the topic's AVRO schema/);
});

it("takes no line with bytes for the first schema of a topic", async () => {
  const topic = await topicWith();
  const lines = [
    { schema: { type: "BYTES" }, value: "raw" },
    line(FIRST, 1),
    { schema: { type: "STRING" }, value: "z" },
  ];
  expect(await SENDERS.send(topic, lines)).toMatch(/Line 3: .* does not fit the topic's JSON schema/);
});

it("says what it has stored and registered if the broker rejects a later message", async () => {
  const topic = await topicWith();
  const lines = linesOf(Array.from({ length: 501 }, (_, n) => line(FIRST, n)));
  const huge = { ...line(FIRST, 1), properties: { note: "x".repeat(6e6) } };
  const importing = importLines(cluster(), topicNamed(topic), [
    ...lines.slice(0, 500),
    { ...linesOf([huge])[0], number: 501 },
  ]);
  await expect(importing).rejects.toThrow(/^Line 501: .* Sent messages: 500\. Registered the JSON schema/);
});

it("refuses an event of a union without its required field", async () => {
  const topic = await topicWith();
  const events = z.discriminatedUnion("type", [
    z.object({ type: z.literal("paid"), amount: z.number(), at: z.date(), note: z.string().default("") }),
    z.object({ type: z.literal("lost") }),
  ]);
  await terminal.produce({ topic, schema: jsonSchema(events) }, [
    { value: { type: "paid", amount: 1, at: new Date() } },
  ]);
  expect(await terminal.send(topic, (await terminal.tail(topic, { json: true })).join(), { json: true })).toBe(0);
  expect(await terminal.send(topic, ['{"type":"lost"}', '{"type":"paid"}'])).toBe(1);
  expect(terminal.errors.at(-1)).toMatch(/Message 2: .*amount is missing/);
  expect(await terminal.send(topic, '{"value":{"type":"paid"}}', { json: true })).toBe(1);
  // A copy keeps a bad event, and a test can seed one.
  const [exported] = await terminal.tail(topic, { json: true });
  const copy = { schema: JSON.parse(exported).schema, value: { type: "paid" } };
  expect(await terminal.send(topic, JSON.stringify(copy), { json: true })).toBe(0);
  await terminal.cluster.seed([{ topic, messages: [{ value: { type: "paid" } }] }]);
  const values = (await terminal.tail(topic, { json: true })).map((text) => JSON.parse(text).value);
  expect(values.slice(-2)).toEqual([{ type: "paid" }, { type: "paid" }]);
});

it.each([0, 3])("reads a message by each form of its id, with %i partitions", async (partitions) => {
  const topic = topicNamed(await terminal.topic(partitions));
  const messages = ["a", "b"].map((data) => ({ data, key: "c" }));
  const [{ ledgerId, entryId, partition }] = await terminal.produce({ topic: topic.name }, messages);
  const read = async (end) => (await readMessage(cluster(), topic, `${ledgerId}:${entryId}${end}`))?.batchIndex;
  expect([await read(""), await read(`:${partition}`), await read(`:${partition}:1`)]).toEqual([0, 0, 1]);
  expect(await read(`:${partition}:2`)).toBeUndefined();
  await expect(read(":7:0")).rejects.toThrow("The topic has no partition 7");
  await expect(read("x")).rejects.toThrow("is not the id of a message");
});

it("finds a message in each partition by an id that names none", async () => {
  const topic = topicNamed(await terminal.topic(3));
  const ids = [];
  for (const n of [0, 1, 2]) ids.push(await terminal.client.send(`${topic.name}-partition-${n}`, "a"));
  const read = async ({ ledgerId, entryId }, end = "") =>
    (await readMessage(cluster(), topic, `${ledgerId}:${entryId}${end}`))?.partition;
  expect(await Promise.all(ids.map((id) => read(id)))).toEqual([0, 1, 2]);
  expect(await read(ids[1], ":2"), "the id of another partition").toBeUndefined();
});
