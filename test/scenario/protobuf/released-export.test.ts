// `tail --json` of the release 05adf8c wrote these lines. The last payload has a field that its schema lacks.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { Terminal } from "../../commands/tools/messages/messages-fixture.ts";

const terminal = new Terminal();
const text = readFileSync(new URL("released-export.jsonl", import.meta.url), "utf8");
const lines = text
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));
const payloads = lines.map(({ base64 }) => base64);

async function imported(input: string): Promise<string[]> {
  const topic = await terminal.topic();
  expect(await terminal.send(topic, input, { json: true }), terminal.errors.join()).toBe(0);
  return (await terminal.stored(topic)).map(({ data }) => Buffer.from(data).toString("base64"));
}

it("imports the export of a release with the same bytes", async () => {
  expect(await imported(text)).toEqual(payloads);
});

it("encodes the values of that export to the same bytes", async () => {
  const values = lines.slice(0, -1).map((line) => JSON.stringify({ ...line, base64: undefined }));
  expect(await imported(values.join("\n"))).toEqual(payloads.slice(0, -1));
});
