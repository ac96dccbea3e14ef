// Sends messages from our client to an official one and back: compressed, chunked and encrypted, and with all schemas.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fixedKeys, type ProducerOptions, PulsarClient } from "@pulsewire/client";
import { afterAll, beforeAll, describe, it } from "vitest";
import { run, type ServerAddress } from "../../support/process.ts";
import { selectedBeside } from "../official-client.ts";
import { java, javaLibraries, python, pythonCommand } from "../programs.ts";
import { exchangeValues, JAVA_SCHEMAS, PYTHON_SCHEMAS, type SchemaWay } from "./schemas.ts";

interface Way {
  name: string;
  compression: "NONE" | "LZ4" | "ZLIB" | "ZSTD" | "SNAPPY";
  form: "BATCHED" | "CHUNKED" | "SINGLE";
  /** File with the private key, if payloads are encrypted. */
  key?: string;
}

const WAYS: readonly Way[] = [
  { name: "lz4_batched", compression: "LZ4", form: "BATCHED" },
  { name: "zlib_batched", compression: "ZLIB", form: "BATCHED" },
  { name: "zlib_single", compression: "ZLIB", form: "SINGLE" },
  { name: "zstd_batched", compression: "ZSTD", form: "BATCHED" },
  { name: "zstd_single", compression: "ZSTD", form: "SINGLE" },
  { name: "snappy_batched", compression: "SNAPPY", form: "BATCHED" },
  { name: "snappy_single", compression: "SNAPPY", form: "SINGLE" },
  { name: "chunked", compression: "NONE", form: "CHUNKED" },
  { name: "chunked_zstd", compression: "ZSTD", form: "CHUNKED" },
  { name: "encrypted_single", compression: "NONE", form: "SINGLE", key: "priv.pem" },
  { name: "encrypted_batched_zstd", compression: "ZSTD", form: "BATCHED", key: "priv_pkcs1.pem" },
  { name: "encrypted_chunked_snappy", compression: "SNAPPY", form: "CHUNKED", key: "priv.pem" },
];

const here = import.meta.dirname;
const KEYS = join(here, "..", "keys");
const RUN = (Date.now() % 1_000_000_000).toString();

/** Returns payloads that compress well and badly. With chunks, one of them exceeds the broker's limit. */
function payloads(way: Way): Uint8Array[] {
  const sizes =
    way.form === "CHUNKED" ? [10, 6_000_000, 11_000_000, 0, 70_000] : [0, 1, 10, 100, 1000, 70_000, 200_000];
  return sizes.map((size, i) => {
    const bytes = new Uint8Array(size);
    let seed = i + 1;
    for (let k = 0; k < size; k++) {
      seed = (Math.imul(seed, 1_103_515_245) + 12_345) | 0;
      bytes[k] = k % 3 === 0 && way.form !== "CHUNKED" ? k % 7 : seed >>> 24;
    }
    return bytes;
  });
}

function optionsOf(way: Way): Partial<ProducerOptions> {
  const encryption = way.key === undefined ? {} : { encryptionKeys: ["k"], cryptoKeyReader: keyReader(way.key) };
  return {
    compressionType: way.compression,
    batchingEnabled: way.form === "BATCHED",
    batchingMaxPublishDelayMs: 20,
    batchingMaxBytes: 4 << 20,
    chunkingEnabled: way.form === "CHUNKED",
    ...encryption,
  };
}

function keyReader(file: string): ReturnType<typeof fixedKeys> {
  const text = (name: string): string => readFileSync(join(KEYS, name), "utf8");
  return fixedKeys({ publicKeys: { k: text("pub.pem") }, privateKeys: { k: text(file) } });
}

async function exchangePayloads(
  client: PulsarClient,
  way: Way,
  topics: [string, string],
  mirrored: Promise<void>,
): Promise<void> {
  const reader = way.key === undefined ? {} : { cryptoKeyReader: keyReader(way.key) };
  const consumer = await client.subscribe({ topic: topics[1], subscription: "back", ...reader });
  const producer = await client.createProducer({ topic: topics[0], ...optionsOf(way) });
  const sent = payloads(way);
  await Promise.all(sent.map((data, i) => producer.send({ data, key: `k${i}`, properties: { i: String(i) } })));
  await mirrored;
  for (const [i, data] of sent.entries()) {
    const message = await consumer.receive(20_000);
    const same = message.data.length === data.length && message.data.every((byte, k) => byte === data[k]);
    if (!same) throw new Error(`message ${i} came back with ${message.data.length} bytes, ${data.length} were sent`);
    if (message.properties.i !== String(i) || message.key !== `k${i}`)
      throw new Error(`message ${i}: properties or key`);
    if ((message.encryptionContext !== undefined) !== (way.key !== undefined))
      throw new Error(`message ${i}: encryption`);
    await consumer.acknowledge(message);
  }
  await Promise.all([consumer.close(), producer.close()]);
}

/** A program that receives the messages of each case with an official client, and sends them back. */
interface Mirror<W> {
  language: string;
  command: readonly [string, ...string[]];
  ways: readonly W[];
  /** What the program needs to know about a case, after its name and its topics. */
  details?(way: W): unknown[];
  /** @param mirrored Resolves when the program reports that it has sent the messages back. */
  exchange(client: PulsarClient, way: W, topics: [string, string], mirrored: Promise<void>): Promise<void>;
}

/** Declares a test for each case. One process of the other client serves all selected cases. */
function testMirror<W extends { name: string }>(server: () => ServerAddress, kind: string, mirror: Mirror<W>): void {
  const {
    language,
    command: [command, ...args],
    ways,
  } = mirror;
  const topicsOf = ({ name }: W): [string, string] => {
    const topic = `exchange-${language}-${kind}-${name}-${RUN}`;
    return [topic, `${topic}-back`];
  };
  const cases = ways.map((way) => ({ way, mirrored: Promise.withResolvers<void>() }));
  // Failures are reported when the case is awaited.
  for (const { mirrored } of cases) mirrored.promise.catch(() => undefined);

  async function runMirror(selected: readonly string[]): Promise<void> {
    const lines = ways
      .filter(({ name }) => selected.includes(name))
      .map((way) => [way.name, ...topicsOf(way), ...(mirror.details?.(way) ?? [])].join(","));
    const onLine = (line: string): void => {
      const name = /^mirrored (\S+)/.exec(line)?.[1];
      if (name === undefined) console.log(line);
      else cases.find(({ way }) => way.name === name)?.mirrored.resolve();
    };
    const env = { PULSAR_URL: server().serviceUrl, CONF_KEYS: KEYS };
    const code = await run(command, [...args, ...lines], { env, onLine, timeoutMs: 240_000 }).catch(String);
    for (const { mirrored } of cases) mirrored.reject(new Error(`the mirror ended with ${code}`));
  }

  describe(`${language} ${kind}`, () => {
    let running: Promise<void> | undefined;
    beforeAll(() => (language === "java" ? java : python).prepare());
    afterAll(() => running);
    for (const { way, mirrored } of cases) {
      it(way.name, async ({ task }) => {
        running ??= runMirror(selectedBeside(task));
        await using client = new PulsarClient({ serviceUrl: server().serviceUrl });
        await mirror.exchange(client, way, topicsOf(way), mirrored.promise);
      });
    }
  });
}

const inPython = (file: string): [string, string] => [pythonCommand, join(here, file)];

function inJava(file: string): [string, ...string[]] {
  return ["java", "-Xmx1g", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-cp", javaLibraries, join(here, file)];
}

/** Declares the exchanges with the official Python and Java clients as tests on a server. */
export function testExchange(server: () => ServerAddress): void {
  const details = (way: Way): unknown[] => [payloads(way).length, way.compression, way.form, way.key ?? "-"];
  const bytes = { ways: WAYS, details, exchange: exchangePayloads };
  testMirror(server, "payload", { ...bytes, language: "python", command: inPython("mirror.py") });
  testMirror(server, "payload", { ...bytes, language: "java", command: inJava("Mirror.java") });
  const values = { details: (way: SchemaWay): unknown[] => [way.values.length], exchange: exchangeValues };
  testMirror(server, "schema", {
    language: "python",
    command: inPython("schema_mirror.py"),
    ways: PYTHON_SCHEMAS,
    ...values,
  });
  testMirror(server, "schema", {
    language: "java",
    command: inJava("SchemaMirror.java"),
    ways: JAVA_SCHEMAS,
    ...values,
  });
}
