// A producer writes the entries, and a consumer of the same client reads them.
import { generateKeyPairSync } from "node:crypto";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { wrapReceived } from "../compat/message.ts";
import { letterOf } from "../consuming/subscription/letters/letter.ts";
import { fixedKeys } from "../crypto/crypto-key-reader.ts";
import { take } from "../testing/consumer-fixture.ts";
import { startFixture } from "../testing/fixture.ts";

const TOPIC = "persistent://public/default/t";
const CHUNK_BYTES = 64;

const { publicKey, privateKey } = generateKeyPairSync("rsa", {
  modulusLength: 1024,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});
const cryptoKeyReader = fixedKeys({ publicKeys: { a: publicKey, ab: publicKey }, privateKeys: { ab: privateKey } });

const text = fc.constantFrom("", "a", "ab", "null", "YQ==", "ü😀", "\ufeffa", "x".repeat(127), "é".repeat(64));
const bytes = fc
  .tuple(fc.constantFrom(0, 1, ...[-1, 0, 1].flatMap((n) => [CHUNK_BYTES + n, 2 * CHUNK_BYTES + n])), fc.nat(255))
  .map(([length, first]) => Uint8Array.from({ length }, (_, i) => first + i * i));
/** The fields of a whole entry. A message with one of them leaves its batch. */
const ofEntry = fc.oneof(
  { arbitrary: fc.constant({}), weight: 4 },
  fc.record({ deliverAt: fc.constantFrom(1, 2 ** 42) }),
  fc.record({ deliverAfterMs: fc.constantFrom(1, 2 ** 32) }),
  fc.record({ replicationClusters: fc.constantFrom(["a"], ["ab", "a"]) }),
  fc.record({ disableReplication: fc.boolean() }),
);
const own = fc.record(
  {
    data: fc.oneof(text, bytes, fc.constant(null)),
    properties: fc.dictionary(fc.oneof(text, fc.constant("constructor")), text, { maxKeys: 3 }),
    key: fc.oneof(text, bytes),
    orderingKey: fc.oneof(text, bytes),
    eventTime: fc.constantFrom(0, 1, 2 ** 32, 1.8e18),
  },
  { requiredKeys: ["data"] },
);
const messages = fc.array(
  fc.tuple(own, ofEntry).map((parts) => Object.assign({}, ...parts)),
  { minLength: 3, maxLength: 6 },
);
const payloadOptions = fc.record({
  compressionType: fc.constantFrom("NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"),
  initialSequenceId: fc.constantFrom(-1, 126, 2 ** 32 - 2),
  isEncrypted: fc.boolean(),
});

const hex = (part: string | Uint8Array | undefined): string | undefined =>
  part === undefined ? undefined : Buffer.from(part).toHex();

function expectReceived(message, sent, expected): void {
  const { data, properties = {}, key, orderingKey, eventTime = 0 } = sent;
  const keyText = typeof key === "object" ? key.toBase64() : key;
  expect({
    payload: [hex(message.data), message.hasNullValue],
    key: [message.key, hex(message.keyBytes), message.hasBase64EncodedKey, hex(message.orderingKey)],
    properties: message.properties,
    origin: [message.topic, message.producerName, message.sequenceId, message.publishTime, message.eventTime],
  }).toEqual({
    payload: [hex(data ?? ""), data === null],
    key: [keyText, hex(key), typeof key === "object", hex(orderingKey)],
    properties,
    origin: [TOPIC, "p", expected.sequenceId, expected.publishTime, eventTime],
  });

  const official = wrapReceived(message, {});
  const getters = "TopicName Properties PublishTimestamp EventTimestamp PartitionKey OrderingKey ProducerName".split(
    " ",
  );
  expect([hex(official.getData()), ...getters.map((name) => official[`get${name}`]())]).toEqual([
    ...[hex(data ?? ""), TOPIC, properties, expected.publishTime, eventTime],
    ...[keyText ?? "", Buffer.from(orderingKey ?? "").toString(), "p"],
  ]);

  const letter = letterOf(message, "s");
  const id = String(message.messageId);
  expect({ ...letter, data: letter.data && hex(letter.data), orderingKey: hex(letter.orderingKey) }).toEqual({
    data: data === null ? null : hex(data),
    key,
    orderingKey: hex(orderingKey),
    eventTime: eventTime || undefined,
    properties: {
      ...properties,
      REAL_TOPIC: TOPIC,
      REAL_SUBSCRIPTION: "s",
      ORIGIN_MESSAGE_ID: id,
      ORIGIN_MESSAGE_IDY_TIME: id,
    },
  });
}

it.each([
  ["an entry each", { batchingEnabled: false }],
  ["batches", { batchingType: "Default", batchingMaxPublishDelayMs: 5, batchingMaxMessages: 3 }],
  ["chunks", { chunkingEnabled: true, chunkMaxMessageSize: CHUNK_BYTES }],
])("passes every field of messages in %s to a consumer, to the official API and to a letter", async (_, packing) => {
  const property = fc.property(messages, payloadOptions, async (sent, { isEncrypted, ...options }) => {
    const { broker, client, clock, settle } = await startFixture();
    await using _client = client;
    const encryption = isEncrypted && { encryptionKeys: ["a", "ab"], cryptoKeyReader };
    const producer = await client.createProducer({
      topic: "t",
      producerName: "p",
      ...packing,
      ...options,
      ...encryption,
    });
    const publishTime = clock.now();
    await Promise.all([...sent.map((message) => producer.send(message)), producer.flush()]);

    const consumer = await client.subscribe({ topic: "t", subscription: "s", type: "Shared", cryptoKeyReader });
    for (const [i, { entry }] of broker.sent.entries()) broker.deliverEntry(i, entry.metadata, entry.payload);
    await settle();
    expect(consumer.queuedMessages).toBe(sent.length);
    for (const [i, message] of (await take(consumer, sent.length)).entries()) {
      expectReceived(message, sent[i], { sequenceId: options.initialSequenceId + 1 + i, publishTime });
      const { deliverAt, deliverAfterMs, replicationClusters = [], disableReplication } = sent[i];
      const { deliverAtTime, replicateTo, encryptionKeys } = broker.sent[message.messageId.entryId].entry.metadata;
      expect([deliverAtTime, replicateTo, encryptionKeys.map(({ key }) => key)]).toEqual([
        deliverAfterMs ? publishTime + deliverAfterMs : deliverAt,
        disableReplication ? ["__local__"] : replicationClusters,
        isEncrypted ? ["a", "ab"] : [],
      ]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 7 });
});
