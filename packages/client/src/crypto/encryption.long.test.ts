import { generateKeyPairSync, webcrypto } from "node:crypto";
import { CommandType, encodeEntry, type MessageMetadata } from "@pulsewire/protocol";
import { createWebEncryption } from "@pulsewire/runtime/web";
import { describe, expect, it } from "vitest";
import type { ConsumerOptions } from "../consuming/options/consumer-options.ts";
import type { Producer } from "../producing/options/producer.ts";
import type { ProducerOptions } from "../producing/options/producer-options.ts";
import { take } from "../testing/consumer-fixture.ts";
import type { Sent } from "../testing/fake-broker.ts";
import { type Fixture, outcome, startFixture } from "../testing/fixture.ts";
import { type CryptoKeyReader, type EncryptionKeyInfo, fixedKeys } from "./crypto-key-reader.ts";

function pair(): { publicKey: string; privateKey: string } {
  const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return {
    publicKey: publicKey.export({ type: "spki", format: "pem" }).toString(),
    privateKey: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
  };
}

const [a, b] = [pair(), pair()];
const readerOf = (...names: ("a" | "b")[]): CryptoKeyReader => {
  const keys = { a, b };
  return fixedKeys({
    publicKeys: Object.fromEntries(names.map((n) => [n, keys[n].publicKey])),
    privateKeys: Object.fromEntries(names.map((n) => [n, keys[n].privateKey])),
  });
};

/** A producer and a consumer. The broker delivers the producer's messages to the consumer. */
interface Loop extends Fixture {
  producer: Producer;
  /** Delivers all sent messages that have not been delivered yet, and returns their texts. */
  texts(): Promise<string[]>;
  subscribe(options: Partial<ConsumerOptions>): ReturnType<Fixture["client"]["subscribe"]>;
  deliverSent(): Promise<void>;
}

async function start(options: Partial<ProducerOptions>): Promise<Loop> {
  const fixture = await startFixture();
  const { broker, client, settle } = fixture;
  const producer = await client.createProducer({
    topic: "t",
    encryptionKeys: ["a"],
    cryptoKeyReader: readerOf("a"),
    ...options,
  });
  let delivered = 0;
  let consumer: Awaited<ReturnType<typeof client.subscribe>> | undefined;
  const deliverSent = async (): Promise<void> => {
    for (; delivered < broker.sent.length; delivered++) {
      const { payload, metadata } = (broker.sent[delivered] as (typeof broker.sent)[0]).entry;
      broker.deliverEntry(delivered, metadata as MessageMetadata, payload);
    }
    await settle();
    await settle();
  };
  return {
    ...fixture,
    producer,
    deliverSent,
    async subscribe(consumerOptions) {
      consumer = await client.subscribe({
        topic: "t",
        subscription: "s",
        type: "Shared",
        acknowledgmentGroupTimeMs: 0,
        ...consumerOptions,
      });
      await settle();
      return consumer;
    },
    async texts() {
      await deliverSent();
      const texts: string[] = [];
      while (consumer !== undefined && consumer.queuedMessages > 0) texts.push((await consumer.receive()).text());
      return texts;
    },
  };
}

const sealed = ({ broker }: Fixture, text: string): boolean =>
  broker.sent.every((s) => s.entry.metadata.encryptionKeys.length > 0 && !s.texts.join("").includes(text));

describe("an encrypted message", () => {
  it.each([
    ["without batching", { batchingEnabled: false }],
    ["in a batch", { batchingMaxPublishDelayMs: 5 }],
    ["compressed", { batchingMaxPublishDelayMs: 5, compressionType: "LZ4" }],
    ["in chunks", { chunkingEnabled: true, chunkMaxMessageSize: 7 }],
    ["compressed and in chunks", { chunkingEnabled: true, chunkMaxMessageSize: 7, compressionType: "SNAPPY" }],
  ] as const)("can be read with the private key: %s", async (_how, options) => {
    const loop = await start(options);
    await loop.subscribe({ cryptoKeyReader: readerOf("a") });
    const texts = ["secret words", "secret deeds", "secret thoughts and more"];
    const sending = Promise.all(texts.map((t) => loop.producer.send({ data: t, key: "k" })));
    await loop.producer.flush();
    await sending;
    expect(sealed(loop, "secret")).toBe(true);
    expect(await loop.texts()).toEqual(texts);
  });

  it("is compressed however small it is, unless it is empty", async () => {
    const { producer, broker } = await start({ compressionType: "ZLIB", batchingEnabled: false });
    await Promise.all([producer.send(""), producer.send("a")]);
    expect(broker.sent.map(({ entry }) => Boolean(entry.metadata.compression))).toEqual([false, true]);
  });

  it("can be read with an EC key that is protected by a passphrase", async () => {
    const ec = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const cipher = { cipher: "aes-256-cbc", passphrase: "open sesame" } as const;
    const cryptoKeyReader = fixedKeys({
      publicKeys: { a: ec.publicKey.export({ type: "spki", format: "pem" }).toString() },
      privateKeys: { a: ec.privateKey.export({ type: "pkcs8", format: "pem", ...cipher }).toString() },
      passphrase: "open sesame",
    });
    const loop = await start({ batchingEnabled: false, cryptoKeyReader });
    const consumer = await loop.subscribe({ cryptoKeyReader });
    await loop.producer.send("secret");
    expect(sealed(loop, "secret")).toBe(true);
    await loop.deliverSent();
    expect((await consumer.receive()).text()).toBe("secret");
  });

  it("does not open if the code for keys cannot be loaded, whatever the failure action is", async () => {
    const { client, runtime } = await startFixture();
    const load = (): Promise<void> => Promise.reject(new Error("offline"));
    Object.assign(runtime.codec, { encryption: { ...runtime.codec.encryption, load } });
    const options = { topic: "t", cryptoKeyReader: readerOf("a") };
    const producer = client.createProducer({ ...options, encryptionKeys: ["a"], cryptoFailureAction: "SEND" });
    await expect(producer).rejects.toThrow("offline");
    const consumer = client.subscribe({ ...options, subscription: "s", cryptoFailureAction: "DISCARD" });
    await expect(consumer).rejects.toThrow("offline");
  });

  it("keeps its order if encryption is asynchronous", async () => {
    const loop = await start({ batchingEnabled: false });
    const web = createWebEncryption(webcrypto.subtle as SubtleCrypto);
    Object.assign(loop.runtime.codec, { encryption: web });
    const producer = await loop.client.createProducer({
      topic: "t",
      encryptionKeys: ["a"],
      cryptoKeyReader: readerOf("a"),
      batchingEnabled: false,
    });
    await loop.subscribe({ cryptoKeyReader: readerOf("a") });
    const texts = Array.from({ length: 20 }, (_, i) => `secret ${i}`);
    await Promise.all(texts.map((t) => producer.send(t)));
    expect(loop.broker.sent.map((s) => Number(s.body.sequenceId))).toEqual(texts.map((_, i) => i));
    const got: string[] = [];
    await loop.deliverSent();
    const consumer = await loop.subscribe({ subscription: "second", cryptoKeyReader: readerOf("a") });
    for (const [index, { entry }] of loop.broker.sent.entries()) {
      loop.broker.deliverEntry(index, entry.metadata as MessageMetadata, entry.payload);
    }
    for (const _ of texts) got.push((await consumer.receive()).text());
    expect(got).toEqual(texts);
  });

  it("can be read with any of several keys, whose metadata is passed to the key reader", async () => {
    const asked: unknown[] = [];
    const publicReader: CryptoKeyReader = {
      getPublicKey: (name) => ({ key: name === "a" ? a.publicKey : b.publicKey, metadata: { version: `${name}1` } }),
    };
    const loop = await start({ encryptionKeys: ["a", "b"], cryptoKeyReader: publicReader });
    const privateReader: CryptoKeyReader = {
      async getPrivateKey(name, metadata) {
        asked.push([name, metadata]);
        if (name === "a") throw new Error("not mine");
        return { key: new TextEncoder().encode(b.privateKey) };
      },
    };
    await loop.subscribe({ cryptoKeyReader: privateReader });
    await Promise.all([loop.producer.send("secret 1"), loop.producer.flush()]);
    await Promise.all([loop.producer.send("secret 2"), loop.producer.flush()]);
    expect(await loop.texts()).toEqual(["secret 1", "secret 2"]);
    // The second message uses the same data key, which the consumer has cached.
    expect(asked).toEqual([
      ["a", { version: "a1" }],
      ["b", { version: "b1" }],
    ]);
  });

  it("describes its encryption in `encryptionContext`", async () => {
    const loop = await start({ batchingEnabled: false });
    const consumer = await loop.subscribe({ cryptoKeyReader: readerOf("a") });
    await loop.producer.send("secret");
    await loop.deliverSent();
    const context = (await consumer.receive()).encryptionContext;
    expect(context).toMatchObject({ isEncrypted: false, algorithm: "", compressionType: "NONE" });
    expect(context?.keys.a?.value.length).toBe(256);
    expect(context?.param.length).toBe(12);
  });

  it("is encrypted with a new data key every four hours", async () => {
    const loop = await start({ batchingEnabled: false, sendTimeoutMs: 0 });
    const wrapped = (): string[] => loop.broker.sent.map((s) => s.entry.metadata.encryptionKeys[0]?.value.join() ?? "");
    await loop.producer.send("1");
    await loop.clock.advance(4 * 60 * 60 * 1000 - 1);
    await loop.producer.send("2");
    await loop.clock.advance(1);
    await loop.producer.send("3");
    await loop.settle();
    await loop.producer.send("4");
    const [first, second, third, fourth] = wrapped();
    expect([second, third]).toEqual([first, first]);
    expect(fourth).not.toBe(first);
    expect(new Set(loop.broker.sent.map((s) => s.entry.metadata.encryptionParam?.join())).size).toBe(4);
  });

  it("is encrypted with the old data key if replacing it fails, until a retry after a minute", async () => {
    let asked = 0;
    let answer: () => EncryptionKeyInfo | Promise<EncryptionKeyInfo> = () => ({ key: a.publicKey });
    const getPublicKey = (): EncryptionKeyInfo | Promise<EncryptionKeyInfo> => {
      asked++;
      return answer();
    };
    const loop = await start({ batchingEnabled: false, sendTimeoutMs: 0, cryptoKeyReader: { getPublicKey } });
    const keys = (): number =>
      new Set(loop.broker.sent.map((s) => s.entry.metadata.encryptionKeys[0]?.value.join())).size;
    const send = async (times: number): Promise<void> => {
      for (let i = 0; i < times; i++) await loop.producer.send("x");
      await loop.settle();
    };
    await send(1);
    await loop.clock.advance(4 * 60 * 60 * 1000);
    answer = () => Promise.reject(new Error("the key store is down"));
    await send(3);
    expect([asked, keys()]).toEqual([2, 1]);
    await loop.clock.advance(60_000);
    answer = () => new Promise(() => undefined);
    await send(3);
    expect([asked, keys()]).toEqual([3, 1]);
    // The pending request times out after operationTimeoutMs.
    await loop.clock.advance(30_000 + 60_000);
    answer = () => ({ key: a.publicKey });
    await send(3);
    expect(asked).toBe(4);
    await send(1);
    expect(keys()).toBe(2);
  });

  it("requires a producer that registers as encrypted", async () => {
    const { broker } = await start({});
    expect(broker.of(CommandType.PRODUCER)[0]?.encrypted).toBe(true);
  });
});

describe("a producer with unavailable keys", () => {
  const bad: [string, CryptoKeyReader][] = [
    [
      "the reader throws",
      {
        getPublicKey: () => {
          throw new Error("the vault is sealed");
        },
      },
    ],
    ["the reader rejects", { getPublicKey: () => Promise.reject(new Error("the vault is sealed")) }],
    ["the reader has no getPublicKey", {}],
    [
      "the key is invalid",
      { getPublicKey: () => ({ key: "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----" }) },
    ],
    ["the key is a private key", { getPublicKey: () => ({ key: a.privateKey }) }],
    ["the reader returns undefined", { getPublicKey: () => undefined as never }],
  ];

  it.each(bad)("is rejected with CryptoError: %s", async (_why, cryptoKeyReader) => {
    const { client, broker } = await startFixture();
    const opening = client.createProducer({ topic: "t", encryptionKeys: ["a"], cryptoKeyReader });
    await expect(opening).rejects.toMatchObject({ code: "CryptoError", message: expect.stringContaining('"a"') });
    expect(broker.of(CommandType.PRODUCER)).toEqual([]);
  });

  it("sends unencrypted messages if configured", async () => {
    const { client, broker } = await startFixture();
    const cryptoKeyReader: CryptoKeyReader = {};
    const cryptoFailureAction = "SEND";
    const producer = await client.createProducer({
      topic: "t",
      encryptionKeys: ["a"],
      cryptoKeyReader,
      cryptoFailureAction,
    });
    await Promise.all([producer.send("open"), producer.flush()]);
    expect(broker.sent[0]?.texts).toEqual(["open"]);
    expect(broker.sent[0]?.entry.metadata.encryptionKeys).toEqual([]);
  });

  it.each(["FAIL", "SEND"] as const)("applies cryptoFailureAction if encryption fails later: %s", async (action) => {
    const loop = await start({ batchingEnabled: false, cryptoFailureAction: action });
    const { encryption } = loop.runtime.codec;
    const broken = {
      ...encryption,
      dataKey: () => ({
        encrypt: () => Promise.reject(new Error("no")),
        decrypt: () => {
          throw new Error("no");
        },
      }),
    };
    Object.assign(loop.runtime.codec, { encryption: broken });
    const options = {
      topic: "t",
      encryptionKeys: ["a"],
      cryptoKeyReader: readerOf("a"),
      cryptoFailureAction: action,
      batchingEnabled: false,
    };
    const producer = await loop.client.createProducer(options);
    expect(await outcome(producer.send("x"))).toBe(action === "FAIL" ? "CryptoError" : "resolved");
    expect(loop.client.pendingBytes).toBe(0);
  });
});

describe("a message that cannot be decrypted", () => {
  const readers: [string, CryptoKeyReader | undefined][] = [
    ["without a key reader", undefined],
    ["with another key", fixedKeys({ privateKeys: { a: b.privateKey } })],
    [
      "with a reader that throws",
      {
        getPrivateKey: () => {
          throw new Error("no");
        },
      },
    ],
  ];

  describe.each(readers)("%s", (_why, cryptoKeyReader) => {
    const reader = cryptoKeyReader === undefined ? {} : { cryptoKeyReader };

    it.each([false, true])(
      "is delivered once, still encrypted, with CONSUME, batched and compressed: %s",
      async (batched) => {
        const loop = await start(
          batched ? { compressionType: "ZLIB", batchingMaxPublishDelayMs: 5 } : { batchingEnabled: false },
        );
        const consumer = await loop.subscribe({ ...reader, cryptoFailureAction: "CONSUME", receiverQueueSize: 10 });
        const count = batched ? 3 : 1;
        const sends = Promise.all(Array.from({ length: count }, (_, i) => loop.producer.send(`secret ${i}`)));
        await loop.producer.flush();
        await sends;
        await loop.deliverSent();
        expect(consumer.queuedMessages).toBe(1);
        const message = await consumer.receive();
        expect(message.data).toEqual(loop.broker.sent[0]?.entry.payload);
        expect(message.encryptionContext).toMatchObject({
          isEncrypted: true,
          compressionType: batched ? "ZLIB" : "NONE",
          batchSize: batched ? 3 : undefined,
        });
        if (batched) expect(message.encryptionContext?.uncompressedMessageSize).toBeGreaterThan(20);
        await consumer.acknowledge(message);
        await loop.settle();
        expect(loop.broker.of(CommandType.ACK).map((x) => x.messageId)).toMatchObject([[{ entryId: 0 }]]);
        expect(loop.broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES)).toEqual([]);
      },
    );

    it("is acknowledged with the reason and dropped with DISCARD", async () => {
      const loop = await start({ batchingEnabled: false });
      const consumer = await loop.subscribe({ ...reader, cryptoFailureAction: "DISCARD", receiverQueueSize: 1 });
      await loop.producer.send("secret");
      await loop.deliverSent();
      loop.broker.deliver({ entryId: 5, texts: ["open"] });
      expect((await consumer.receive()).text()).toBe("open");
      expect(loop.broker.of(CommandType.ACK)).toMatchObject([{ validationError: 4, messageId: [{ entryId: 0 }] }]);
    });

    it("stays unacknowledged with FAIL, but does not block the next message", async () => {
      const loop = await start({ batchingEnabled: false });
      const consumer = await loop.subscribe({ ...reader, receiverQueueSize: 1 });
      await loop.producer.send("secret");
      await loop.deliverSent();
      loop.broker.deliver({ entryId: 5, texts: ["open"] });
      expect((await consumer.receive()).text()).toBe("open");
      expect(loop.broker.of(CommandType.ACK)).toEqual([]);
    });
  });

  it.each([
    ["Shared", "throws"],
    ["Exclusive", "throws"],
  ] as const)("is redelivered after the ack timeout and can then be read: %s, a reader that %s", async (type, _how) => {
    const loop = await start({ batchingEnabled: false });
    let asked = 0;
    const getPrivateKey: CryptoKeyReader["getPrivateKey"] = (name, metadata) => {
      if (asked++ > 0) return readerOf("a").getPrivateKey?.(name, metadata) as Promise<EncryptionKeyInfo>;
      throw new Error("the vault is sealed");
    };
    const consumer = await loop.subscribe({ type, cryptoKeyReader: { getPrivateKey }, ackTimeoutMs: 1000 });
    await loop.producer.send("secret");
    await loop.deliverSent();
    const asks = (): number => loop.broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES).length;
    expect([consumer.queuedMessages, asks()]).toEqual([0, 0]);
    await loop.clock.advance(1100);
    expect(asks()).toBe(1);
    const { payload, metadata } = (loop.broker.sent[0] as (typeof loop.broker.sent)[0]).entry;
    loop.broker.deliverEntry(0, metadata as MessageMetadata, payload);
    const message = await consumer.receive();
    expect(message.text()).toBe("secret");
    await consumer.acknowledge(message);
    await loop.clock.advance(5000);
    expect(asks()).toBe(1);
  });

  it("is not delivered if it was modified", async () => {
    const loop = await start({ batchingEnabled: false });
    const consumer = await loop.subscribe({ cryptoKeyReader: readerOf("a") });
    await loop.producer.send("secret");
    const { entry } = loop.broker.sent[0] as (typeof loop.broker.sent)[0];
    const changed = entry.payload.slice();
    changed[0] = (changed[0] as number) ^ 1;
    loop.broker.deliverEntry(0, entry.metadata as MessageMetadata, changed);
    await loop.settle();
    expect(consumer.queuedMessages).toBe(0);
  });
});

describe("the letter of an encrypted batch", () => {
  it.each([
    ["has the keys", { cryptoKeyReader: readerOf("a") }, ["one"]],
    ["lacks the keys", { cryptoFailureAction: "CONSUME" }, ["one", "two"]],
  ] as const)("is readable only with the keys if its consumer %s", async (_, options, texts) => {
    const { broker, clock, producer, subscribe, deliverSent } = await start({ compressionType: "LZ4" });
    const failing = await subscribe({ ...options, retryEnable: true });
    const consumerId = broker.of(CommandType.SUBSCRIBE)[0]?.consumerId ?? 0;
    const properties = { card: "secret" };
    await Promise.all([...["one", "two"].map((data) => producer.send({ data, properties })), producer.flush()]);
    const { metadata, payload } = (broker.sent.splice(0)[0] as Sent).entry;
    const body = { consumerId, messageId: { ledgerId: 1, entryId: 0 } };
    broker.connection.send({ type: CommandType.MESSAGE, body }, encodeEntry(metadata as MessageMetadata, payload));
    await failing.reconsumeLater(await failing.receive(), { delayMs: 0 });
    await clock.advance(100);
    const letter = (broker.sent[0] as Sent).entry;
    expect(JSON.stringify(letter.metadata.properties) + Buffer.from(letter.payload)).not.toContain("secret");
    const reader = await subscribe({ subscription: "other", cryptoKeyReader: readerOf("a") });
    await deliverSent();
    const messages = await take(reader, texts.length);
    expect(messages.map((m) => [m.text(), m.properties.card])).toEqual(texts.map((text) => [text, "secret"]));
    expect(reader.queuedMessages).toBe(0);
  });
});
