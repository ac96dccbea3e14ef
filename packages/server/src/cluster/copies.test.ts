import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { CommandType, decodeBatch, encodeBatch, encodeEntry, parseEntry } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { createTestRuntime, ProtocolClient } from "../broker/connection/protocol-client-fixture.ts";
import { bytes, name, optional, properties, text } from "../edges-fixture.ts";
import { restoreBackup } from "./data-folder/backup/restore-backup.ts";
import { startRunningCluster } from "./running-cluster.ts";
import { parseSeed } from "./seed/read-seed.ts";

const utf8 = (content) => new TextEncoder().encode(content);

const record = (type, ...fields) => ({
  type,
  schema: JSON.stringify({
    type: "record",
    name: "R",
    fields: fields.map((field) => ({ name: field, type: ["null", "string"], default: null })),
  }),
});

/** The versions of the schema of each topic. */
const SCHEMAS = [
  [],
  [{ type: "STRING", schema: "" }],
  [{ type: "INT32", schema: "" }],
  [record("JSON", "a"), record("JSON", "a", "ab")],
  // Only the strategy ALWAYS_COMPATIBLE accepts the last version, and the copy has the default one.
  [record("AVRO", "a"), record("AVRO", "a", "ab"), record("JSON", "ab")],
];

/** Texts that a parser of JSON or YAML would change, or take for something else. */
const TEXTS = ["null", "", '""', '"null"', "false", "0", "-0", "1.0", "1e21", "1e-7", "9007199254740993", "[]", "~"];
const OBJECTS = [
  '{"a":null}',
  '{"a":"é"}',
  '{"a": "x"}',
  '{"a":1,"a":2}',
  '{"1":1,"0":0}',
  '{"__proto__":1}',
  "\ufeff{}",
];
/** `null` is a message without a value. */
const PAYLOADS = [null, ...[...TEXTS, ...OBJECTS].map(utf8)];

const messageWith = (payloads) =>
  fc.record({
    data: payloads,
    key: optional(fc.oneof(text, bytes)),
    orderingKey: optional(bytes),
    properties,
    eventTime: optional(fc.constantFrom(1, 2 ** 41)),
  });

const entryWith = (schemas, messages) =>
  fc.record({
    messages,
    isBatch: fc.boolean(),
    partition: fc.nat(1),
    /** The index of the entry's schema. A producer without a schema can use any topic. */
    schema: schemas.length === 0 ? fc.constant(undefined) : fc.option(fc.nat(schemas.length - 1), { nil: undefined }),
    publishTime: fc.constantFrom(1, 1_700_000_000_000, 2 ** 41),
    deliverAt: optional(fc.constantFrom(1, 2 ** 41)),
  });

/** A topic has each of `PAYLOADS` with its latest schema, and other entries in any order. */
const topicWith = (schemas) =>
  fc.record({
    partitions: fc.constantFrom(0, 1, 2),
    /** The versions of a schema continue after a deletion. */
    hadSchema: fc.boolean(),
    schemas: fc.tuple(...schemas.map((schema) => properties.map((own) => ({ ...schema, properties: own })))),
    subscriptions: fc.uniqueArray(name, { maxLength: 2 }),
    entries: fc
      .tuple(
        entryWith(schemas, fc.tuple(...PAYLOADS.map((data) => messageWith(fc.constant(data))))),
        fc.array(
          entryWith(
            schemas,
            fc.array(messageWith(fc.oneof(fc.constantFrom(...PAYLOADS), bytes)), { minLength: 1, maxLength: 2 }),
          ),
          { minLength: 2, maxLength: 4 },
        ),
      )
      .map(([all, others]) => [
        ...others,
        { ...all, isBatch: true, schema: schemas.length ? schemas.length - 1 : undefined },
      ]),
  });

const NAMES = ["t", "t-1", "t-partition", "shop/eu/t", "shop/eu/t é"];

async function start(options = {}) {
  const runtime = createTestRuntime();
  const cluster = await startRunningCluster({ runtime, ...options });
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime });
  return { runtime, cluster, client, admin, ids: 0, [Symbol.asyncDispose]: () => cluster.close() };
}

const partitionsOf = (topic, partitions) =>
  partitions === 0 ? [topic] : Array.from({ length: partitions }, (_, i) => `${topic}-partition-${i}`);

const messagesIn = ({ messages, isBatch }) => (isBatch ? messages : messages.slice(0, 1));

function metadataOf({ data, key, orderingKey, properties, eventTime }) {
  return {
    nullValue: data === null || undefined,
    partitionKey: typeof key === "object" ? key.toBase64() : key,
    partitionKeyB64Encoded: typeof key === "object" || undefined,
    orderingKey,
    properties: Object.entries(properties).map(([key, value]) => ({ key, value })),
    eventTime,
  };
}

/** Creates the topics with admin requests and the binary protocol. */
async function fill(target, content) {
  const { admin, client } = target;
  await admin.tenants.create("shop", { allowedClusters: ["standalone"] });
  await admin.namespaces.create("shop/eu");
  await admin.namespaces.setPolicy("shop/eu", "schemaCompatibilityStrategy", "ALWAYS_COMPATIBLE");
  for (const [i, { partitions, hadSchema, schemas, subscriptions, entries }] of content.entries()) {
    const topic = NAMES[i];
    await (partitions === 0 ? admin.topics.create(topic) : admin.topics.createPartitioned(topic, partitions));
    if (hadSchema)
      await admin.schemas.post(topic, { type: "INT64", schema: "" }).then(() => admin.schemas.delete(topic));
    const versions = [];
    for (const schema of schemas) versions.push(await admin.schemas.post(topic, schema));
    for (const subscription of subscriptions) await admin.subscriptions.create(topic, subscription);
    const producers = partitionsOf(topic, partitions).map((partition) => [partition, ++target.ids]);
    for (const producer of producers) await client.producer(...producer);
    for (const [sequenceId, entry] of entries.entries()) {
      const messages = messagesIn(entry).map((message) => {
        const payload = message.data ?? new Uint8Array(0);
        return { metadata: { ...metadataOf(message), payloadSize: payload.length }, payload };
      });
      const metadata = {
        ...{ producerName: "p", sequenceId, publishTime: entry.publishTime, deliverAtTime: entry.deliverAt },
        ...(entry.isBatch ? { numMessagesInBatch: messages.length } : messages[0].metadata),
        schemaVersion:
          entry.schema === undefined ? undefined : Uint8Array.of(0, 0, 0, 0, 0, 0, 0, versions[entry.schema]),
      };
      const [, producerId] = producers[entry.partition % producers.length];
      const stored = encodeEntry(metadata, entry.isBatch ? encodeBatch(messages) : messages[0].payload);
      client.send(CommandType.SEND, { producerId, sequenceId, numMessages: messages.length }, stored);
      await client.next(CommandType.SEND_RECEIPT);
    }
  }
}

/** Returns a message as one line, which is compared much faster than its objects. */
function lineOf(payload, own, { publishTime, deliverAtTime }, schema) {
  const { nullValue, partitionKey, partitionKeyB64Encoded, orderingKey, properties, eventTime } = own;
  return JSON.stringify({
    payload: nullValue ? null : payload.toHex(),
    key: partitionKeyB64Encoded ? { base64: partitionKey } : partitionKey,
    orderingKey: orderingKey?.toHex(),
    properties: properties.map(({ key, value }) => [key, value]),
    ...{ eventTime: eventTime || undefined, publishTime, deliverAt: deliverAtTime || undefined, schema },
  });
}

/** Expects that admin requests and a reader of the binary protocol find the content. */
async function expectContent(target, content) {
  const { admin, client } = target;
  for (const [i, { partitions, schemas, subscriptions, entries }] of content.entries()) {
    const topic = NAMES[i];
    const versions = await admin.schemas.list(topic);
    expect({
      partitions: await admin.topics.partitions(topic),
      schemas: versions.map(({ type, data, properties }) => ({ type, schema: data, properties })),
      subscriptions: (await admin.subscriptions.list(topic)).sort(),
    }).toEqual({ partitions, schemas, subscriptions: subscriptions.toSorted() });
    for (const [index, partition] of partitionsOf(topic, partitions).entries()) {
      const startMessageId = { ledgerId: -1, entryId: -1 };
      await client.consumer(partition, ++target.ids, { subType: 0, durable: false, startMessageId });
      const { entryId: last } = await admin.topics.lastMessageId(partition);
      const found = [];
      for (let entryId = 0; entryId <= last; entryId++) {
        const { metadata, payload } = parseEntry((await client.nextWithEntry(CommandType.MESSAGE)).entry);
        const { numMessagesInBatch: count, schemaVersion } = metadata;
        const schema = schemaVersion && versions.findIndex(({ version }) => version === schemaVersion.at(-1));
        const messages = count === undefined ? [{ metadata, payload }] : decodeBatch(payload, count);
        found.push(...messages.map((message) => lineOf(message.payload, message.metadata, metadata, schema)));
      }
      const sent = entries.filter((entry) => entry.partition % (partitions || 1) === index);
      expect(found, partition).toEqual(
        sent.flatMap(({ publishTime, deliverAt, schema, ...entry }) =>
          messagesIn(entry).map((one) =>
            lineOf(one.data, metadataOf(one), { publishTime, deliverAtTime: deliverAt }, schema),
          ),
        ),
      );
    }
  }
}

it("an export seeds the same topics, schemas, subscriptions and messages", async () => {
  const property = fc.property(fc.tuple(...SCHEMAS.map(topicWith)), async (content) => {
    await using source = await start();
    await fill(source, content);
    const lines = (await source.cluster.exportTopics(NAMES)).map((one) => JSON.stringify(one));
    await using copy = await start();
    await copy.cluster.seed(parseSeed(utf8(lines.join("\n")), "jsonl", "the seed").records);
    await expectContent(copy, content);
    const seeding = copy.cluster.seed([{ topic: NAMES[4], schema: { type: "STRING" } }]);
    await expect(seeding).rejects.toThrow("Incompatible schema");
  });
  await fc.assert(property, { seed: 1, numRuns: 1, endOnFailure: true });
});

it("an export seeds the messages whose times only other clients can send", async () => {
  const times = [-(2 ** 63), -1, 1, 2 ** 53 - 1, 2 ** 53, 2 ** 62];
  const topicOf = (eventTimes, others) => {
    const entries = others.map((time, i) => ({
      messages: [{ data: utf8("a"), properties: {}, eventTime: eventTimes[i] }],
      ...{ isBatch: i % 2 === 0, partition: 0, publishTime: time, deliverAt: time },
    }));
    return [{ partitions: 0, schemas: [], subscriptions: [], entries }];
  };
  await using source = await start();
  await fill(source, topicOf(times, times));
  const lines = (await source.cluster.exportTopics(["t"])).map((one) => JSON.stringify(one));
  await source.admin.topics.delete("t", { force: true });
  await source.cluster.seed(parseSeed(utf8(lines.join("\n")), "jsonl", "the seed").records);
  await expectContent(source, topicOf([0, 0, ...times.slice(2)], [0, 0, 1, ...Array(3).fill(2 ** 53 - 1)]));
});

it("a cluster starts with the same content from a restored backup", async () => {
  // Each topic costs many syncs, and the files do not depend on its schema.
  const property = fc.property(fc.tuple(topicWith(SCHEMAS[3])), async (content) => {
    const settings = {
      journalSyncData: false,
      managedLedgerDefaultEnsembleSize: 1,
      managedLedgerDefaultWriteQuorum: 1,
      managedLedgerDefaultAckQuorum: 1,
    };
    const root = await mkdtemp(join(tmpdir(), "pulsewire-copies-"));
    await using _ = { [Symbol.asyncDispose]: () => rm(root, { recursive: true }) };
    const [dataDir, from, to] = ["data", "backup", "restored"].map((folder) => join(root, folder));
    await using source = await start({ dataDir, bookies: 1, settings });
    await fill(source, content);
    await source.cluster.backUp(from);
    await restoreBackup({ from, to, ...source.runtime });
    await using copy = await start({ dataDir: to, bookies: 1, settings });
    await expectContent(copy, content);
  });
  await fc.assert(property, { seed: 1, numRuns: 1, endOnFailure: true });
});
