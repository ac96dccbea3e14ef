import { PassThrough, Readable } from "node:stream";
import { gzipSync } from "node:zlib";
import { avroSchema } from "@pulsewire/client/avro";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it, vi } from "vitest";
import { runSend } from "../../../../packages/tools/src/messages/run-send.ts";
import { Terminal } from "./messages-fixture.ts";

const terminal = new Terminal();

it("sends arguments with a key, properties and a count", async () => {
  const topic = await terminal.topic();
  expect(await terminal.send(topic, ["a", ""], { key: "k", property: ["x=1=2", "__proto__="], count: "2" })).toBe(0);
  const stored = await terminal.stored(topic);
  expect(stored.map((message) => message.text())).toEqual(["a", "a", "", ""]);
  expect([stored[3]?.key, Object.entries(stored[3]?.properties ?? {})]).toEqual([
    "k",
    [
      ["x", "1=2"],
      ["__proto__", ""],
    ],
  ]);
  expect(terminal.errors).toEqual([`Sent 4 messages to ${topic}.`]);
});

it("sends the lines of a Windows file, and refuses its UTF-16 with --whole", async () => {
  const topic = await terminal.topic();
  const file = Buffer.from("\ufeffa ü\r\n\r\n b", "utf16le");
  expect([await terminal.send(topic, file), await terminal.send(topic, file, { whole: true })]).toEqual([0, 1]);
  expect(terminal.errors.at(-1)).toContain("Standard input is UTF-16 text, which consumers cannot read; save the file");
  expect((await terminal.stored(topic)).map((message) => message.text())).toEqual(["a ü", " b"]);
});

it.each([
  ["a gzip file", gzipSync("a\nb\n")],
  ["binary data that starts like UTF-16", Buffer.of(0xff, 0xfe, 0, 0, 10, 0, 1)],
])("refuses the lines of %s, and sends its bytes with --whole", async (_, file) => {
  const topic = await terminal.topic();
  expect([await terminal.send(topic, file), await terminal.send(topic, file, { whole: true })]).toEqual([1, 0]);
  expect(terminal.errors[0]).toMatch(/^Standard input, line 1 is not UTF-8 text; .* add --whole\. 0 messages/);
  expect((await terminal.stored(topic)).map(({ data }) => Buffer.from(data))).toEqual([file]);
});

it("does not advise --whole for JSON lines in Latin-1", async () => {
  expect(await terminal.send(await terminal.topic(), Buffer.from('{"value":"é"}', "latin1"), { json: true })).toBe(1);
  expect(terminal.errors[0]).toMatch(/save the file as UTF-8\. 0 messages/);
});

it("keeps the order, and ends a batch when the key changes", async () => {
  const topic = await terminal.topic();
  const keys = ["a", "a", "b", "a", undefined, "b", "b"];
  await terminal.send(topic, keys.map((key, value) => JSON.stringify({ key, value })).join("\n"), { json: true });
  const stored = await terminal.stored(topic);
  expect(stored.map((message) => [message.key, Number(message.text())])).toEqual(
    keys.map((key, value) => [key, value]),
  );
  const entries = stored.map(({ messageId }) => `${messageId.ledgerId}:${messageId.entryId}`);
  expect(entries.map((entry) => entries.indexOf(entry))).toEqual([0, 0, 2, 3, 4, 5, 5]);
});

it("stops at a bad line, and reports how many messages it has sent", async () => {
  const topic = await terminal.topic();
  await terminal.produce(
    { topic, schema: avroSchema({ type: "record", name: "R", fields: [{ name: "n", type: "int" }] }) },
    [],
  );
  expect(await terminal.send(topic, '{"n":1}\n\n{"n":2}\n{"n":"\\u001b"}\n{"n":4}')).toBe(1);
  expect(terminal.errors).toEqual([
    `Line 4: The value does not fit the topic's AVRO schema: n must be of type int, not "\\u001b". 2 messages were sent before it.`,
  ]);
  expect(await terminal.tail(topic)).toEqual(['{"n":1}', '{"n":2}']);
});

it("fails without waiting for more input if the broker rejects a message", async () => {
  const topic = await terminal.topic();
  const input = new PassThrough();
  const sending = terminal.send(topic, input);
  input.write("a\n");
  await vi.waitFor(async () => expect(await terminal.stored(topic)).toHaveLength(1));
  await terminal.admin.topics.terminate(topic);
  input.write("b\n");
  expect(await sending).toBe(1);
  expect(terminal.errors.at(-1)).toMatch(/^Line 2: .*terminated.*1 message was sent\.$/i);
});

it("delays messages for a Shared subscription", async () => {
  const topic = await terminal.topic();
  await using consumer = await terminal.client.subscribe({ topic, subscription: "s", type: "Shared" });
  await terminal.send(topic, ["late"], { delay: "1h" });
  await terminal.send(topic, ["now"]);
  expect((await consumer.receive()).text()).toBe("now");
});

it("says when it creates a topic, and rejects invalid options before that", async () => {
  await expect(terminal.send("fresh", ["a"], { delay: "5" })).rejects.toThrow(
    '--delay must be a duration such as 500ms, 30s or 10m, not "5"',
  );
  await expect(terminal.send("fresh", ["a"], { rate: "0" })).rejects.toThrow("--rate must be");
  await expect(terminal.send("fresh", [], { file: "missing.txt" })).rejects.toThrow("--file: cannot read missing.txt");
  await terminal.send("fresh", ["a"]);
  expect(terminal.errors[0]).toBe("Created the topic persistent://public/default/fresh, which did not exist.");
});

const EXPORTED = '{"topic":"persistent://public/default/a","id":"1:0:-1","publishTime":1,"producer":"p","value":"a"}';

it.each([
  ['{\n  "id": 1\n}\n', "Line 1: This JSON has several lines. Add --whole"],
  ['\r\n\r\n  {"a": "}\\"", "b": [1.5e3, null],\r\n"c": 2}', "Line 3: This JSON has several lines"],
  ['[\n  {"id": 1}\n]', "This is a JSON array"],
  ['[{"id":1},\n{"id":2}]', "This is a JSON array"],
  ['[{"id":1},{"id":2}]\n\n', "This is a JSON array"],
  [`${EXPORTED}\n${EXPORTED}\n`, "This is an export. Add --json"],
  ['{"topic":"persistent://public/default/a","partitions":2}\n', "This is an export"],
])("gives a hint before it sends %j, unless --lines is set", async (input, hint) => {
  const topic = await terminal.topic();
  const byteByByte = Readable.from([...Buffer.from(input)].map((byte) => Buffer.of(byte)));
  expect([await terminal.send(topic, input), await terminal.send(topic, byteByByte)]).toEqual([1, 1]);
  expect(terminal.errors).toEqual([expect.stringContaining(hint), expect.stringContaining(hint)]);
  expect(await terminal.stored(topic)).toEqual([]);
  expect(await terminal.send(topic, input, { lines: true })).toBe(0);
  expect((await terminal.stored(topic)).map((message) => message.text())).toEqual(input.split(/\r?\n/).filter(Boolean));
});

it.each(['[\n  {"value": 1}\n]', '[{"value":1},\n{"value":2}]', '[{"value":1},{"value":2}]'])(
  "names the jq command for the array %j with --json",
  async (input) => {
    expect(await terminal.send(await terminal.topic(), input, { json: true })).toBe(1);
    expect(terminal.errors).toEqual([expect.stringMatching(/^Line 1: This is a JSON array\. .*jq -c '\.\[\]'/)]);
  },
);

it.each([
  "[INFO] started\n[2026-01-02 10:00] ready",
  "{not json\n{",
  "[1,2]",
  '[{"id":1},{"id":2}]\n[{"id":3},{"id":4}]',
  '{"topic":"sports","publishTime":1,"value":2}',
])("sends the lines %j without a hint", async (input) => {
  const topic = await terminal.topic();
  expect(await terminal.send(topic, input)).toBe(0);
  expect((await terminal.stored(topic)).map((message) => message.text())).toEqual(input.split("\n"));
});

it("sends a list of objects as one message if the schema describes it", async () => {
  const topic = await terminal.topic();
  await terminal.produce({ topic, schema: avroSchema({ type: "array", items: { type: "map", values: "int" } }) }, []);
  expect(await terminal.send(topic, '[{"a":1},{"a":2}]')).toBe(0);
  expect(await terminal.tail(topic)).toEqual(['[{"a":1},{"a":2}]']);
});

it("reads standard input for a lone dash", async () => {
  const topic = await terminal.topic();
  const send = (texts: string[]) =>
    runSend(topic, texts, { url: terminal.cluster.serviceUrl }, createNodeRuntime(), () =>
      Readable.from([Buffer.from("a\n-\n")]),
    );
  await send(["-"]);
  await send(["-", "b"]);
  expect((await terminal.stored(topic)).map((message) => message.text())).toEqual(["a", "-", "-", "b"]);
});
