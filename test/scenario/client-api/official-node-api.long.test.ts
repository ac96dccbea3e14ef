import { generateKeyPairSync } from "node:crypto";
import Pulsar from "@pulsewire/client/compat";
import { type Cluster, startCluster } from "@pulsewire/server";
import protobuf from "protobufjs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

let cluster: Cluster;
let client: Pulsar.Client;
let topics = 0;
const newTopic = (): string => `persistent://public/default/official-${topics++}`;

beforeAll(async () => {
  cluster = await startCluster();
  client = new Pulsar.Client({ serviceUrl: cluster.serviceUrl, operationTimeoutSeconds: 30 });
});

afterAll(async () => {
  await client.close();
  await cluster.close();
});

async function createPartitions(topic: string, count: number): Promise<void> {
  const url = `${cluster.adminUrl}/admin/v2/${topic.replace("://", "/")}/partitions`;
  const answer = await fetch(url, { method: "PUT", body: String(count), headers: { "content-type": "text/plain" } });
  expect(answer.status).toBe(204);
}

/** Rejects unknown names with `null`, as the examples of the official client do. */
class Keys extends Pulsar.CryptoKeyReader {
  readonly #pair = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });

  override getPublicKey(name: string): Pulsar.EncryptionKeyInfo {
    return this.#of(name, this.#pair.publicKey);
  }

  override getPrivateKey(name: string): Pulsar.EncryptionKeyInfo {
    return this.#of(name, this.#pair.privateKey);
  }

  #of(name: string, key: string): Pulsar.EncryptionKeyInfo {
    return (name === "my-key" ? { key: Buffer.from(key) } : null) as Pulsar.EncryptionKeyInfo;
  }
}

describe("errors of the official Node API", () => {
  const message = (promise: Promise<unknown>): Promise<string> =>
    promise.then(
      () => "resolved",
      (error: Error) => error.message,
    );

  it("names the reason if a topic, a tenant or a namespace does not exist", async () => {
    const missing = "persistent://no-tenant/namespace/topic";
    expect(await message(client.subscribe({ topic: missing, subscription: "s" }))).toBe(
      "Failed to create consumer: TopicNotFound",
    );
    expect(await message(client.createProducer({ topic: missing }))).toBe("Failed to create producer: TopicNotFound");
    for (const name of ["", undefined as unknown as string, "persistent://public"]) {
      expect(await message(client.getPartitionsForTopic(name))).toBe(
        "Failed to GetPartitionsForTopic: InvalidTopicName",
      );
    }
  });

  it("reports that another producer has taken the topic over", async () => {
    const topic = newTopic();
    const first = await client.createProducer({ topic, accessMode: "Exclusive" });
    const second = client.createProducer({ topic, accessMode: "Exclusive" });
    expect(await message(second)).toBe("Failed to create producer: ResultProducerFenced");
    await client.createProducer({ topic, accessMode: "ExclusiveWithFencing" });
    const sending = first.send({ data: Buffer.from("late") });
    expect(await message(sending)).toBe("Failed to send message: ResultProducerFenced");
  });

  it("reports an exception in a message router, and a partition that does not exist", async () => {
    const topic = newTopic();
    await createPartitions(topic, 2);
    const thrown = (): number => {
      throw new Error("on purpose");
    };
    for (const messageRouter of [thrown, () => 2, () => -1]) {
      const producer = await client.createProducer({ topic, messageRoutingMode: "CustomPartition", messageRouter });
      const sending = producer.send({ data: Buffer.from("nowhere") });
      expect(await message(sending)).toBe("Failed to send message: UnknownError");
    }
  });

  it("closes producers, consumers and readers more than once without an error", async () => {
    const topic = newTopic();
    const opened = [
      await client.createProducer({ topic }),
      await client.subscribe({ topic, subscription: "s", listener: () => undefined }),
      await client.createReader({ topic, startMessageId: Pulsar.MessageId.earliest() }),
    ];
    for (const one of [...opened, ...opened]) expect(await one.close()).toBeNull();
  });
});

describe("the encryption context of the official Node API", () => {
  const keys = new Keys();
  const encrypted: Partial<Pulsar.ProducerConfig> = {
    encryptionKeys: ["my-key"],
    cryptoKeyReader: keys,
    cryptoFailureAction: "FAIL",
  };

  it.each([true, false])("has a batch size of 1 for a single message, with batching %s", async (batchingEnabled) => {
    const topic = newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s", cryptoKeyReader: keys });
    const producer = await client.createProducer({ topic, ...encrypted, batchingEnabled });
    await producer.send({ data: Buffer.from("secret") });
    const message = await consumer.receive();
    expect(message.getData().toString()).toBe("secret");
    const context = message.getEncryptionContext();
    expect(context).toMatchObject({
      algorithm: "",
      compressionType: "None",
      uncompressedMessageSize: 0,
      batchSize: 1,
      isDecryptionFailed: false,
    });
    expect([context?.keys[0]?.key, Buffer.isBuffer(context?.keys[0]?.value)]).toEqual(["my-key", true]);
    expect(Buffer.isBuffer(context?.param)).toBe(true);
  });

  it("has the size of a compressed batch", async () => {
    const topic = newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s", cryptoKeyReader: keys });
    const producer = await client.createProducer({
      topic,
      ...encrypted,
      compressionType: "Zlib",
      batchingMaxMessages: 10,
      batchingMaxPublishDelayMs: 10_000,
    });
    await Promise.all(Array.from({ length: 10 }, (_, i) => producer.send({ data: Buffer.from(`message-${i}`) })));
    const context = (await consumer.receive()).getEncryptionContext();
    expect(context).toMatchObject({ compressionType: "Zlib", batchSize: 10 });
    expect(context?.uncompressedMessageSize).toBeGreaterThan(0);
  });

  it("reports messages that could not be decrypted", async () => {
    const topic = newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s", cryptoFailureAction: "CONSUME" });
    const producer = await client.createProducer({ topic, ...encrypted });
    await producer.send({ data: Buffer.from("secret") });
    const message = await consumer.receive();
    expect(message.getData().toString()).not.toBe("secret");
    expect(message.getEncryptionContext()?.isDecryptionFailed).toBe(true);
  });

  it("rejects a send if the key reader has no key", async () => {
    const producer = client.createProducer({ topic: newTopic(), ...encrypted, encryptionKeys: ["unknown"] });
    const sending = producer.then((opened) => opened.send({ data: Buffer.from("secret") }));
    await expect(sending).rejects.toThrow(/: CryptoError$/);
  });
});

describe("listeners of the official Node API", () => {
  it("are called only after the application has received the consumer or reader", async () => {
    const topic = newTopic();
    const producer = await client.createProducer({ topic });
    await producer.send({ data: Buffer.from("early") });
    const calls: string[] = [];
    const both = new Promise<void>((resolve) => {
      const called = (name: string): void => {
        if (calls.push(name) === 2) resolve();
      };
      void (async () => {
        // A listener that uses the variable fails if it is called too early.
        const consumer: Pulsar.Consumer = await client.subscribe({
          topic,
          subscription: "s",
          subscriptionInitialPosition: "Earliest",
          listener: (message, by) => {
            called(`consumer ${by === consumer}`);
            void consumer.acknowledge(message);
          },
        });
        const reader: Pulsar.Reader = await client.createReader({
          topic,
          startMessageId: Pulsar.MessageId.earliest(),
          listener: (_message, by) => called(`reader ${by === reader}`),
        });
      })();
    });
    await both;
    expect(calls.sort()).toEqual(["consumer true", "reader true"]);
  });
});

describe("ProtobufNativeSchema of the official Node API", () => {
  const json = {
    nested: {
      example: {
        nested: { UserEvent: { fields: { id: { type: "int32", id: 1 }, name: { type: "string", id: 2 } } } },
      },
    },
  };

  it("creates a schema from a JSON descriptor, which the broker registers", async () => {
    const root = Pulsar.ProtobufNativeSchema.createRootFromJson(json);
    const schema = Pulsar.ProtobufNativeSchema.createSchemaInfoFromRoot({
      root,
      rootMessageTypeName: "example.UserEvent",
      rootFileDescriptorName: "user_event.proto",
    });
    expect(schema).toMatchObject({ schemaType: "ProtobufNative", name: "example.UserEvent", properties: {} });
    expect(JSON.parse(schema.schema ?? "")).toMatchObject({
      rootMessageTypeName: "example.UserEvent",
      rootFileDescriptorName: "user_event.proto",
    });
    const topic = newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s", schema });
    const producer = await client.createProducer({ topic, schema });
    const type = root.lookupType("example.UserEvent") as protobuf.Type;
    await producer.send({ data: Buffer.from(type.encode({ id: 7, name: "a" }).finish()) });
    expect(type.decode((await consumer.receive()).getData())).toMatchObject({ id: 7, name: "a" });
  });

  it.each(["root", "rootMessageTypeName", "rootFileDescriptorName"])("requires %s", (name) => {
    const options = { root: new protobuf.Root(), rootMessageTypeName: "A", rootFileDescriptorName: "a.proto" };
    const wrong = { ...options, [name]: undefined } as unknown as typeof options;
    expect(() => Pulsar.ProtobufNativeSchema.createSchemaInfoFromRoot(wrong)).toThrow(`${name} is required`);
  });
});
