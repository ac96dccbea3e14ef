import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import { outputOf } from "../support/process.ts";
import { fetchPackages, project } from "./kit.ts";

/**
 * Jest runs tests in a realm of their own: `Error`, `Promise` and `Date` are other classes than those of Node's modules.
 */
const TEST = `const { readFile } = require("node:fs/promises");
const { generateKeyPairSync } = require("node:crypto");
const { PulsarClient, PulsarError, dateSchema, fixedKeys, tokenAuthentication } = require("@pulsewire/client");
const { Client, MessageId } = require("@pulsewire/client/compat");
const { startTestCluster } = require("@pulsewire/server/testing");

let t;
beforeAll(async () => void (t = await startTestCluster()));
afterAll(() => t.close());

async function roundTrip(message, options = {}) {
  const topic = t.topic("realm");
  const consumer = await t.client.subscribe({ topic, subscription: "s", ...options });
  const producer = await t.client.createProducer({ topic, ...options });
  await producer.send(message);
  return consumer.receive();
}

test.each([
  ["Buffer", Buffer.from("abc")],
  ["Uint8Array", Uint8Array.of(97, 98, 99)],
  ["TextEncoder", new TextEncoder().encode("abc")],
])("bytes: %s", async (_, data) => {
  const { data: received } = await roundTrip({ data, key: data });
  expect(received).toBeInstanceOf(Uint8Array);
  expect(received).toEqual(Uint8Array.of(97, 98, 99));
});

test.each(["LZ4", "ZLIB", "ZSTD", "SNAPPY"])("compression: %s", async (compressionType) => {
  const text = "abc".repeat(1000);
  const topic = t.topic("compressed");
  const consumer = await t.client.subscribe({ topic, subscription: "s" });
  await (await t.client.createProducer({ topic, compressionType })).send(Buffer.from(text));
  expect((await consumer.receive()).text()).toBe(text);
});

test("dates and promises", async () => {
  const { value } = await roundTrip({ value: new Date(5000) }, { schema: dateSchema() });
  expect(value).toEqual(new Date(5000));
  // The promise belongs to Node's realm.
  const authentication = tokenAuthentication(() => readFile(__filename, "utf8").then(() => "token"));
  const client = new PulsarClient({ serviceUrl: t.serviceUrl, authentication });
  await (await client.createProducer({ topic: t.topic("token") })).send("x");
  await client.close();
});

test("errors", async () => {
  const error = await t.admin.tenants.get("unknown").catch((reason) => reason);
  expect(error).toBeInstanceOf(PulsarError);
  expect(error).toBeInstanceOf(Error);
  const client = new PulsarClient({ serviceUrl: "pulsar://127.0.0.1:1", operationTimeoutMs: 100 });
  await expect(client.createProducer({ topic: "t" })).rejects.toThrow("ConnectFailed: cannot connect");
  await client.close();
  expect(() => new PulsarClient({ serviceUrl: 5 })).toThrow(PulsarError);
});

test("encryption and the official API", async () => {
  const pem = (type) => ({ type, format: "pem" });
  const keys = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: pem("spki"),
    privateKeyEncoding: pem("pkcs8"),
  });
  const cryptoKeyReader = fixedKeys({ publicKeys: { k: keys.publicKey }, privateKeys: { k: keys.privateKey } });
  const topic = t.topic("secret");
  const consumer = await t.client.subscribe({ topic, subscription: "s", cryptoKeyReader });
  await (await t.client.createProducer({ topic, cryptoKeyReader, encryptionKeys: ["k"] })).send("abc");
  expect((await consumer.receive()).text()).toBe("abc");
  const official = new Client({ serviceUrl: t.serviceUrl });
  const plain = t.topic("plain");
  await (await official.createProducer({ topic: plain })).send({ data: Buffer.from("abc") });
  const reader = await official.createReader({ topic: plain, startMessageId: MessageId.earliest() });
  expect((await reader.readNext()).getData()).toEqual(Buffer.from("abc"));
  await official.close();
});
`;

export function testJest(): void {
  it("Jest: bytes, dates, promises and errors of different realms", async () => {
    await fetchPackages(["jest@30"]);
    writeFileSync(join(project, "realms.test.cjs"), TEST);
    const jest = join(project, "node_modules", "jest", "bin", "jest.js");
    const match = ["--rootDir", project, "--testMatch", "**/realms.test.cjs"];
    await outputOf(process.execPath, [jest, ...match, "--testTimeout=30000"], project);
  });
}
