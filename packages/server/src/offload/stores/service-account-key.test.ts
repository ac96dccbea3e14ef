import { expect, it } from "vitest";
import { serviceAccountKey } from "./service-account-fixture.ts";
import { readServiceAccountKey } from "./service-account-key.ts";

const key = serviceAccountKey();
const pem = key.private_key as string;
const text = (fields = {}): string => JSON.stringify({ ...key, ...fields }, undefined, 2);
const read = (content: string | Buffer) => readServiceAccountKey("/key.json", async () => Buffer.from(content));

it.each([
  ["a byte order mark and CRLF", `\ufeff${text().replaceAll("\n", "\r\n")}`],
  ["UTF-16", Buffer.from(`\ufeff${text()}`, "utf16le")],
  ["line breaks that are escaped twice", text({ private_key: pem.replaceAll("\n", "\\n") })],
])("reads a key file with %s", async (_, content) => {
  const expected = { client_email: "offloader@test.invalid", private_key: pem.trim(), private_key_id: "0123abcd" };
  expect(await read(content)).toEqual(expected);
});

it.each([
  ["is empty", ""],
  ["is not valid JSON", text().slice(0, 500)],
  ['does not have the type "service_account"', text({ type: "external_account" })],
  ["has no client_email", "null"],
  ["has no valid private_key", text({ private_key: pem.slice(0, 900) })],
])("rejects a key file that %s, without showing its content", async (problem, content) => {
  const advice = "Use the key of a service account in JSON format, as Google Cloud creates it";
  const message = `InvalidConfiguration: gcsManagedLedgerOffloadServiceAccountKeyFile: /key.json ${problem}. ${advice}`;
  await expect(read(content)).rejects.toMatchObject({ message });
});
