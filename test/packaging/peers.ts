import { readFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "vitest";
import { S3Server } from "../../packages/server/src/offload/stores/s3-server-fixture.ts";
import { AZURE_ACCOUNT, startObjectStore } from "../interop/object-stores/servers.ts";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { runsAll } from "../support/suite-options.ts";
import { install, newProject, tarballs } from "./kit.ts";
import { compileIn } from "./types.ts";

const program = (imports: string, body: string, options = "{}"): string => `import assert from "node:assert/strict";
import { autoConsumeSchema, PulsarClient } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
${imports}
const t = await startTestCluster(${options});
/** Sends a value, and returns what consumers receive with the same schema and with the registered one. */
async function roundTrip(schema, format, value) {
  const topic = t.topic("values");
  const producer = await t.client.createProducer({ topic, schema });
  const schemas = [schema, autoConsumeSchema(format)];
  const consumers = await Promise.all(schemas.map((schema, i) => t.client.subscribe({ topic, subscription: "s" + i, schema })));
  await producer.send({ value });
  const [own, record] = await Promise.all(consumers.map(async (consumer) => (await consumer.receive()).value));
  return [own, Object.fromEntries(record.fields.map((name) => [name, record.getField(name)]))];
}
${body}
await t.close();
`;

const OFFLOADING = program(
  `import { setTimeout } from "node:timers/promises";
import { MessageId } from "@pulsewire/client";`,
  `await t.client.subscribe({ topic: "t", subscription: "keeps-the-messages" });
const producer = await t.client.createProducer({ topic: "t" });
await producer.send("cold");
await t.admin.topics.unload("t");
await t.admin.topics.offload("t", await producer.send("hot"));
const isRunning = async () => (await t.admin.topics.offloadStatus("t")).status === "RUNNING";
for (let seconds = 0; seconds < 90 && (await isRunning()); seconds++) await setTimeout(1000);
assert.equal((await t.admin.topics.offloadStatus("t")).status, "SUCCESS");
await t.admin.topics.unload("t");
const reader = await t.client.createReader({ topic: "t", startMessageId: MessageId.earliest });
assert.equal((await reader.readNext()).text(), "cold");`,
  "{ settings: JSON.parse(process.argv[2]) }",
);

/** A program for each peer dependency, which uses it through our packages. */
const PROGRAMS: Readonly<Record<string, string>> = {
  rxjs: program(
    `import { acknowledging, messages$, sendTo } from "@pulsewire/client/rxjs";
import { from, lastValueFrom, take, toArray } from "rxjs";`,
    `const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
await lastValueFrom(from(["a", "b"]).pipe(sendTo(await t.client.createProducer({ topic: "t" }))));
const texts = messages$(consumer).pipe(acknowledging(async (message) => message.text()), take(2), toArray());
assert.deepEqual(await lastValueFrom(texts), ["a", "b"]);`,
  ),
  avsc: program(
    'import { avroFormat, avroSchema } from "@pulsewire/client/avro"; import avro from "avsc";',
    `const fields = [{ name: "id", type: "string" }, { name: "note", type: ["null", "string"] }];
const value = { id: "ä", note: "x" };
for (const read of await roundTrip(avroSchema({ type: "record", name: "R", fields }), avroFormat(), value)) {
  assert.deepEqual(read, value);
}
class Time extends avro.types.LogicalType {
  _fromValue(ms) { return new Date(ms); }
  _toValue(date) { return date.getTime(); }
}
const time = avroSchema({ type: "long", logicalType: "time" }, { avsc: { logicalTypes: { time: Time } } });
assert.deepEqual(time.decode(time.encode(new Date(5))), new Date(5));`,
  ),
  protobufjs: program(
    `import { protobufFormat, protobufNativeSchema, protobufSchema } from "@pulsewire/client/protobuf";
import Pulsar from "@pulsewire/client/compat";
import protobuf from "protobufjs";`,
    `const { root } = protobuf.parse(\`syntax = "proto3"; package shop; enum Kind { S = 0; L = 1; }
message Line { int64 count = 1; repeated uint64 ids = 2; }
message Order { Kind kind = 1; repeated Line lines = 2; map<string, Line> named = 3; map<int64, sint64> big = 4; }\`);
const line = { count: -(2n ** 60n) - 1n, ids: [2n ** 64n - 1n] };
const value = { kind: "L", lines: [line], named: { n: line }, big: { "-9007199254740993": 2n ** 62n, 12345678: 0n } };
const order = root.lookupType("shop.Order");
assert.deepEqual(await roundTrip(protobufNativeSchema(order), protobufFormat(), value), [value, value]);
const older = protobufSchema(root.lookupType("shop.Line"));
assert.deepEqual(older.decode(older.encode(line)), line);
const again = Pulsar.ProtobufNativeSchema.createRootFromJson(root.toJSON());
assert.equal(typeof again.toDescriptor, "function");`,
  ),
  "@opentelemetry/api": program(
    `import { openTelemetry } from "@pulsewire/client/opentelemetry";
import { trace } from "@opentelemetry/api";`,
    `const spans = [];
const context = { traceId: "1".repeat(32), spanId: "2".repeat(16), traceFlags: 1 };
trace.setGlobalTracerProvider({ getTracer: () => ({ startSpan: (name) => (spans.push(name), trace.wrapSpanContext(context)) }) });
const client = new PulsarClient({ serviceUrl: t.serviceUrl, telemetry: openTelemetry() });
const consumer = await client.subscribe({ topic: "t", subscription: "s" });
await (await client.createProducer({ topic: "t" })).send("x");
await consumer.acknowledge(await consumer.receive());
await client.close();
assert.ok(spans.length >= 2, spans.join());`,
  ),
  msw: program(
    `import { PulsarAdmin } from "@pulsewire/client/admin";
import { pageRuntime, pulsarHandlers } from "@pulsewire/server/msw";
import { setupServer } from "msw/node";`,
    `const urls = { webSocketUrl: "ws://127.0.0.1:1/ws/binary", adminUrl: "http://127.0.0.1:1" };
const server = setupServer(...pulsarHandlers(t, urls));
// msw 3 has renamed the option.
server.listen({ onUnhandledRequest: "error", onUnhandledFrame: "error" });
const client = new PulsarClient({ serviceUrl: urls.webSocketUrl, runtime: pageRuntime() });
const consumer = await client.subscribe({ topic: "t", subscription: "s" });
await (await client.createProducer({ topic: "t" })).send("x");
assert.equal((await consumer.receive()).text(), "x");
await client.close();
assert.deepEqual(await new PulsarAdmin({ serviceUrl: urls.adminUrl }).topics.list("public/default"), ["persistent://public/default/t"]);
server.resetHandlers();
const later = "ws://127.0.0.1:2/ws/binary";
server.use(...pulsarHandlers(t, { webSocketUrl: later }));
const plain = new PulsarClient({ serviceUrl: later });
const unchanged = await plain.subscribe({ topic: "u", subscription: "s" });
await plain.send("u", "x");
await unchanged.receive();
await assert.rejects(t.settle({ untilAcknowledged: true, timeoutMs: 0 }), /not acknowledged/);
await plain.close();
server.close();`,
    '{ network: "memory" }',
  ),
  vitest: `import { test } from "@pulsewire/server/vitest";
test("the fixture is a cluster", async ({ pulsar, expect }) => {
  expect((await (await pulsar.client.createProducer({ topic: "t" })).send("x")).entryId).toBe(0);
});
const withTopic = test.extend({ topic: async ({ pulsar }, use) => use(await pulsar.client.createProducer({ topic: "t" })) });
const virtual = withTopic.extend({ pulsarOptions: { clock: "virtual" } });
virtual("the options reach the cluster of all fixtures", async ({ pulsar, topic, expect }) => {
  await pulsar.time.advance(1000);
  expect(await pulsar.admin.topics.list("public/default")).toEqual([topic.topic]);
});
virtual.extend({ failOnPitfalls: true }).fails("a pitfall fails the test", async ({ pulsar }) => {
  await pulsar.client.send("prices", "old");
  await pulsar.client.subscribe({ topic: "prices", subscription: "s", initialPosition: "Latest" });
  await pulsar.settle();
});`,
  "@aws-sdk/client-s3": OFFLOADING,
  "@azure/storage-blob": OFFLOADING,
  "@google-cloud/storage": OFFLOADING,
};

/** The peers whose oldest versions are checked for every change. */
const SAMPLE = ["rxjs", "avsc", "protobufjs", "@opentelemetry/api"];

/** Returns the oldest and the newest version of each major version that the packages accept, by peer. */
function versionsOfPeers(): Map<string, string[]> {
  const { peerDependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  // nestjs.ts tests the packages of Nest, which only work together.
  const peers = Object.entries<string>(peerDependencies).filter(([name]) => !/^@(pulsewire|nestjs)\//.test(name));
  return new Map(
    peers.map(([name, range]) => {
      if (!/^\^[\d.]+( \|\| \^[\d.]+)*$/.test(range)) throw new Error(`write the range of ${name} as ^1.2.3 || ^2.0.0`);
      return [name, range.split(" || ").flatMap((major) => [major.slice(1), major])];
    }),
  );
}

async function runProgram(peer: string, folder: string): Promise<void> {
  const node = process.execPath;
  const file = fileOf(peer);
  if (peer === "vitest") await outputOf(node, ["node_modules/vitest/vitest.mjs", "run", file], folder);
  else if (peer === "@aws-sdk/client-s3") {
    await using storage = await S3Server.start();
    storage.unanswered = 1;
    const settings = {
      managedLedgerOffloadDriver: "S3",
      s3ManagedLedgerOffloadBucket: "cold",
      s3ManagedLedgerOffloadServiceEndpoint: storage.url,
      s3ManagedLedgerOffloadCredentialId: "id",
      s3ManagedLedgerOffloadCredentialSecret: "secret",
    };
    await outputOf(node, [file, JSON.stringify(settings)], folder);
    if (storage.objects.size === 0) throw new Error("nothing was offloaded");
    if (storage.reads === 0) throw new Error("nothing was read from the storage");
  } else if (PROGRAMS[peer] === OFFLOADING) {
    await using storage = await startObjectStore(peer.includes("azure") ? "azurite" : "gcp-storage-emulator", folder);
    await outputOf(node, [file, JSON.stringify(storage.settings)], folder, AZURE_ACCOUNT);
  } else await outputOf(node, [file], folder);
}

const fileOf = (peer: string): string => `${peer.replaceAll(/\W/g, "")}.test.mjs`;

/** Installs the first version of each peer in a project, then the second in another one, and so on. */
export function testPeers(): void {
  const peers = [...versionsOfPeers()].filter(([name]) => runsAll || SAMPLE.includes(name));
  const files = Object.fromEntries(Object.entries(PROGRAMS).map(([peer, code]) => [fileOf(peer), code]));
  const rounds = runsAll ? Math.max(...peers.map(([, versions]) => versions.length)) : 1;
  for (let round = 0; round < rounds; round++) {
    const specifiers = peers.map(([name, versions]) => `${name}@${versions[round] ?? versions.at(-1)}`);
    let installed: Promise<string> | undefined;
    const create = async (): Promise<string> => {
      const folder = newProject(files);
      await install([...tarballs(), ...specifiers], folder);
      return folder;
    };
    const prepare = (): Promise<string> => (installed ??= create());
    for (const [name, versions] of peers.filter(([, { length }]) => round < length)) {
      it(`peer: ${name} ${versions[round]}`, async () => runProgram(name, await prepare()));
    }
    if (!runsAll || (round > 0 && round < rounds - 1)) continue;
    it(`peer: the types compile with ${specifiers.join(" ")}`, async () => {
      const folder = await prepare();
      // The `exports` of the oldest rxjs lack its types.
      compileIn(folder, "@pulsewire/", [round === 0 ? "node10" : "bundler"]);
    });
  }
}
