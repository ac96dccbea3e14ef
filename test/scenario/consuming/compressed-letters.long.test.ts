import { generateKeyPairSync, randomBytes } from "node:crypto";
import { fixedKeys, PulsarClient } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";

const CODECS = ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"];
const RETRY = "pay-s-RETRY";
const DEAD = "pay-s-DLQ";

const { publicKey, privateKey } = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});
const cryptoKeyReader = fixedKeys({ publicKeys: { payroll: publicKey }, privateKeys: { payroll: privateKey } });
const ENCRYPTION = { encryptionKeys: ["payroll"], cryptoKeyReader };
const logger = { debug: String, info: String, warn: String, error: String };

/** Starts a consumer that fails each message twice, and one that reads its dead letters. */
async function start(options = {}, withCodec = (codec) => codec) {
  const settings = { maxMessageSize: 100_000 };
  const t = await startTestCluster({ clock: "virtual", network: "memory", settings });
  const { runtime } = t.clientOptions;
  const own = runtime.forClient?.() ?? runtime;
  const client = new PulsarClient({
    ...t.clientOptions,
    logger,
    runtime: { ...own, forClient: undefined, codec: withCodec(own.codec) },
  });
  onTestFinished(() => client.close().then(() => t.close()));
  const retries = { retryEnable: true, negativeAckRedeliveryDelayMs: 1000, deadLetterPolicy: { maxRedeliverCount: 1 } };
  const consumer = await client.subscribe({ topic: "pay", subscription: "s", type: "Shared", ...retries, ...options });
  await t.admin.subscriptions.create(DEAD, "audit");
  await t.admin.subscriptions.create(RETRY, "audit");
  const seen = [];
  void consumer.run((message) => {
    seen.push(message);
    throw new Error("no");
  });
  return {
    t,
    client,
    seen,
    async dead(count) {
      for (let i = 0; i < 3; i++) await t.time.advance(1500);
      const reader = await t.client.subscribe({ topic: DEAD, subscription: "audit", cryptoKeyReader });
      const letters = [];
      while (letters.length < count) letters.push(await reader.receive());
      return letters;
    },
    /** Returns the codec of each entry of a topic. */
    async codecs(topic) {
      const { ledgers, entriesAddedCounter } = await t.admin.topics.internalStats(topic);
      const codecs = [];
      for (let entry = 0; entry < entriesAddedCounter; entry++) {
        const url = `${t.adminUrl}/admin/v2/persistent/public/default/${topic}/ledger/${ledgers[0].ledgerId}/entry/${entry}`;
        const { headers } = await runtime.network.fetch(new Request(url));
        codecs.push(headers.get("x-pulsar-compression") ?? "NONE");
      }
      return codecs;
    },
  };
}

const textsOf = (messages) => messages.map((message) => message.text()).sort();

it.each([
  ["plain messages", {}, {}],
  ["messages that the consumer decrypts", ENCRYPTION, { cryptoKeyReader }],
  ["messages that the consumer cannot decrypt", ENCRYPTION, { cryptoFailureAction: "CONSUME" }],
])("keeps the codec and the content of %s, in batches and alone", async (_, ofProducer, ofConsumer) => {
  const { t, dead, codecs } = await start(ofConsumer);
  const sent = [];
  for (const compressionType of CODECS) {
    for (const batchingEnabled of [true, false]) {
      const producer = await t.client.createProducer({ topic: "pay", compressionType, batchingEnabled, ...ofProducer });
      const texts = [0, 1, 500].map((times) => `${compressionType} ${batchingEnabled},`.repeat(times));
      await Promise.all(texts.map((text) => producer.send(text)));
      sent.push(...texts);
    }
  }
  expect(textsOf(await dead(sent.length))).toEqual(sent.sort());
  const ofRetries = await codecs(RETRY);
  expect((await codecs(DEAD)).sort()).toEqual(ofRetries.sort());
  const counts = CODECS.slice(1).map((codec) => ofRetries.filter((one) => one === codec).length);
  // Only an encrypted entry is compressed below 1 KiB, and a batch that stays encrypted is one letter.
  const count = ofConsumer.cryptoKeyReader ? 5 : ofConsumer.cryptoFailureAction ? 3 : 2;
  expect(counts).toEqual([count, count, count, count]);
});

it.each([
  ["plain", {}],
  ["encrypted", ENCRYPTION],
])("splits a large %s letter of an ordinary subscription after its compression", async (_, ofProducer) => {
  const { t, dead, codecs } = await start({ cryptoKeyReader });
  const chunking = { compressionType: "ZLIB", chunkingEnabled: true };
  const text = randomBytes(150_000).toHex();
  await (await t.client.createProducer({ topic: "pay", ...chunking, ...ofProducer })).send(text);
  expect((await dead(1))[0].text() === text).toBe(true);
  expect([await codecs(RETRY), await codecs(DEAD)]).toEqual([
    ["ZLIB", "ZLIB"],
    ["ZLIB", "ZLIB"],
  ]);
});

it("stores letters with ZLIB where it can only read ZSTD, but rejects the application's own sends", async () => {
  const { t, client, dead, codecs } = await start({}, (codec) => ({
    compressions: codec.compressions,
    decompress: (...given) => codec.decompress(...given),
    compress: (type, bytes) =>
      type === "ZSTD" ? Promise.reject(new Error("no WebAssembly")) : codec.compress(type, bytes),
  }));
  const options = { topic: "pay", compressionType: "ZSTD", batchingEnabled: false };
  const text = "row,1,2,3\n".repeat(500);
  await expect((await client.createProducer(options)).send(text)).rejects.toThrow("no WebAssembly");
  await (await t.client.createProducer(options)).send(text);
  expect([textsOf(await dead(1)), await codecs(RETRY), await codecs(DEAD)]).toEqual([[text], ["ZLIB"], ["ZLIB"]]);
});
