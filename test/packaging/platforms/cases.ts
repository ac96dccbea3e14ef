// The rows of the table in docs/reference/platforms.md. This file runs on each platform, with the packed packages.
import { create } from "@bufbuild/protobuf";
import * as pulsar from "@pulsewire/client";
import { AdminError, PulsarAdmin } from "@pulsewire/client/admin";
import { avroFormat, avroSchema } from "@pulsewire/client/avro";
import { protobufFormat, protobufNativeSchema, protobufSchema } from "@pulsewire/client/protobuf";
import * as protobufEs from "@pulsewire/client/protobuf-es";
import { acknowledging, messages$, sendTo } from "@pulsewire/client/rxjs";
import protobuf from "protobufjs";
import { from, lastValueFrom, take, toArray } from "rxjs";
import { z } from "zod";
import { OrderSchema } from "../../scenario/protobuf/gen/order_pb.ts";
import { type Cases, type Scene, same, TIMEOUT_MS, ZSTD } from "./scene.ts";

const { autoConsumeSchema, autoProduceSchema, jsonSchema, MessageId, PulsarClient } = pulsar;

/** Sends a value to a new topic, and checks that it arrives. Returns the topic. */
async function trip<T>({ client, newTopic }: Scene, schema: pulsar.Schema<T, unknown>, value: T): Promise<string> {
  const topic = newTopic();
  const consumer = await client.subscribe({ topic, subscription: "s", schema });
  await (await client.createProducer({ topic, schema })).send({ value });
  same((await consumer.receive(TIMEOUT_MS)).value, value);
  return topic;
}

/** Also reads the value, and sends it again, with the schema from the registry alone. */
async function registeredTrip<T>(
  scene: Scene,
  schema: pulsar.Schema<T, unknown>,
  value: T,
  ...formats: pulsar.SchemaFormat[]
): Promise<void> {
  const { client } = scene;
  const topic = await trip(scene, schema, value);
  const reader = await client.createReader({
    topic,
    startMessageId: MessageId.earliest,
    schema: autoConsumeSchema(...formats),
  });
  const { data } = await reader.readNext(TIMEOUT_MS);
  await (await client.createProducer({ topic, schema: autoProduceSchema(...formats) })).send({ value: data });
  same((await reader.readNext(TIMEOUT_MS)).value.nativeValue, value);
}

/** Sends a text of about `size` bytes and a short one, with a long key. Returns the id of the first. */
async function relay(
  { client, newTopic }: Scene,
  size: number,
  options: Omit<pulsar.ProducerOptions, "topic"> = {},
): Promise<pulsar.MessageId> {
  const topic = newTopic() + "a".repeat(150);
  const key = "ä".repeat(500);
  const data = Array.from({ length: size / 10 }, (_, i) => String(i).padEnd(10)).join("");
  const { cryptoKeyReader } = options;
  const consumer = await client.subscribe({ topic, subscription: "s", ...(cryptoKeyReader && { cryptoKeyReader }) });
  const producer = await client.createProducer({ topic, ...options });
  const [id] = await Promise.all([producer.send({ data, key, properties: { [key]: key } }), producer.send("second")]);
  const message = await consumer.receive(TIMEOUT_MS);
  same([message.text() === data, message.key, message.properties[key]], [true, key, key]);
  same((await consumer.receive(TIMEOUT_MS)).text(), "second");
  await consumer.acknowledge(message);
  return id;
}

async function transport(scene: Scene, serviceUrl: string): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  for (const size of [10, 3_000_000]) await relay({ ...scene, client }, size);
  await using lost = new PulsarClient({
    serviceUrl: serviceUrl.replace(/:\d+/, `:${scene.closedPort}`),
    operationTimeoutMs: 300,
  });
  const error = await lost.createProducer({ topic: "t" }).catch((reason: unknown) => reason);
  if (!String(error).includes("cannot connect")) throw error;
}

async function pem(format: "spki" | "pkcs8", key: CryptoKey): Promise<string> {
  const label = format === "spki" ? "PUBLIC KEY" : "PRIVATE KEY";
  const der = new Uint8Array(await crypto.subtle.exportKey(format, key));
  return `-----BEGIN ${label}-----\n${btoa(String.fromCharCode(...der))}\n-----END ${label}-----`;
}

const RECORD = {
  type: "record",
  name: "Order",
  fields: [
    { name: "id", type: "string" },
    { name: "notes", type: { type: "array", items: ["null", "string"] } },
  ],
};
const ORDER = { id: "é😀", notes: [null, "x".repeat(100)] };

export const CASES: Cases = {
  "`pulsar://`": (scene) => transport(scene, scene.serviceUrl),
  "`ws://`": (scene) => transport(scene, scene.webSocketUrl),
  async "Bytes, strings, booleans, numbers"(scene) {
    await trip(scene, pulsar.bytesSchema(), Uint8Array.of(0, 255));
    await trip(scene, pulsar.stringSchema(), "é😀");
    await trip(scene, pulsar.booleanSchema(), true);
    for (const schema of [pulsar.int8Schema, pulsar.int16Schema, pulsar.int32Schema]) await trip(scene, schema(), -128);
    await trip(scene, pulsar.int64Schema(), 2n ** 63n - 1n);
    for (const schema of [pulsar.floatSchema, pulsar.doubleSchema]) await trip(scene, schema(), 1.5);
  },
  async "Dates and times"(scene) {
    for (const schema of [pulsar.dateSchema, pulsar.timeSchema, pulsar.timestampSchema])
      await trip(scene, schema(), new Date(1234));
    await trip(scene, pulsar.instantSchema(), "2026-01-02T03:04:05.123456789Z");
    await trip(scene, pulsar.localDateSchema(), "2026-01-02");
    await trip(scene, pulsar.localTimeSchema(), "03:04:05");
    await trip(scene, pulsar.localDateTimeSchema(), "2026-01-02T03:04:05");
  },
  async "JSON, with zod or an Avro schema"(scene) {
    await registeredTrip(scene, jsonSchema(z.object({ id: z.string(), notes: z.array(z.string().nullable()) })), ORDER);
    await registeredTrip(scene, jsonSchema({ definition: RECORD }), ORDER);
  },
  async Avro(scene) {
    const more = Object.entries({ long: 0, bytes: "", double: 0 }).map(([type, zero]) => ({
      name: type,
      type,
      default: zero,
    }));
    const schema = avroSchema({ ...RECORD, fields: [...RECORD.fields, ...more] });
    const value = { ...ORDER, long: 2n ** 63n - 1n, bytes: Uint8Array.of(0, 255), double: 1.5 };
    const topic = await trip(scene, schema, value);
    const older = await scene.client.createReader({
      topic,
      startMessageId: MessageId.earliest,
      schema: avroSchema(RECORD),
    });
    same((await older.readNext(TIMEOUT_MS)).value, ORDER);
    await registeredTrip(scene, schema, value, avroFormat());
  },
  async "Protobuf, with protobufjs"(scene) {
    const { root } = protobuf.parse(`syntax = "proto3"; option java_package = "shop";
      message Order { string order_id = 1; map<int64, double> prices = 2; uint64 cents = 3; bytes hash = 4; repeated float all = 5; }`);
    const value = {
      orderId: "é".repeat(100),
      prices: { "-1": 1.5 },
      cents: 2n ** 64n - 1n,
      hash: Uint8Array.of(255),
      all: [0.5],
    };
    await registeredTrip(scene, protobufNativeSchema(root.lookupType("Order")), value, protobufFormat());
    await trip(scene, protobufSchema(root.lookupType("Order")), value);
  },
  async "Protobuf, with generated messages"(scene) {
    const value = create(OrderSchema, { orderId: "é", cents: 2n ** 60n + 1n, at: { seconds: 1n }, extra: { a: [1] } });
    await trip(scene, protobufEs.protobufNativeSchema(OrderSchema), value);
    await trip(scene, protobufEs.protobufSchema(OrderSchema), value);
  },
  async "Key and value"(scene) {
    for (const encoding of ["INLINE", "SEPARATED"] as const) {
      const schema = pulsar.keyValueSchema(pulsar.int32Schema(), jsonSchema({ definition: RECORD }), { encoding });
      await trip(scene, schema, { key: 7, value: ORDER });
    }
  },
  async "LZ4, ZLIB, Snappy"(scene) {
    for (const compressionType of ["LZ4", "ZLIB", "SNAPPY"] as const) await relay(scene, 300_000, { compressionType });
  },
  async "ZSTD, receiving"({ client }) {
    const reader = await client.createReader({ topic: ZSTD.topic, startMessageId: MessageId.earliest });
    same((await reader.readNext(TIMEOUT_MS)).text(), ZSTD.text);
  },
  "ZSTD, sending": (scene) => relay(scene, 300_000, { compressionType: "ZSTD" }),
  async Chunks(scene) {
    const { chunks } = await relay(scene, 250_000, { chunkingEnabled: true, chunkMaxMessageSize: 100_000 });
    same(chunks?.length, 3);
  },
  async Encryption(scene) {
    const algorithm = { name: "RSA-OAEP", hash: "SHA-1", modulusLength: 2048, publicExponent: Uint8Array.of(1, 0, 1) };
    const pair = await crypto.subtle.generateKey(algorithm, true, ["encrypt", "decrypt"]);
    const cryptoKeyReader = pulsar.fixedKeys({
      publicKeys: { key: await pem("spki", pair.publicKey) },
      privateKeys: { key: await pem("pkcs8", pair.privateKey) },
    });
    const options = { encryptionKeys: ["key"], cryptoKeyReader };
    await relay(scene, 1000, options);
    await relay(scene, 100_000, {
      ...options,
      compressionType: "ZLIB",
      chunkingEnabled: true,
      chunkMaxMessageSize: 8000,
    });
  },
  async RxJS({ client, newTopic }) {
    const topic = newTopic();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    await lastValueFrom(from(["a", "b"]).pipe(sendTo(await client.createProducer({ topic }))));
    const texts = messages$(consumer).pipe(
      acknowledging(async (message) => message.text()),
      take(2),
      toArray(),
    );
    same(await lastValueFrom(texts), ["a", "b"]);
  },
  async "Workers of a queue with schedules"({ client, newTopic, adminUrl }) {
    const schedules = { poll: { cron: "* * * * * *", timeZone: "Europe/Berlin", job: "poll" } };
    const queue = pulsar.defineQueue(newTopic(), { schema: pulsar.stringSchema(), schedules });
    const admin = new PulsarAdmin({ serviceUrl: adminUrl });
    for (const end of ["", "-workers-RETRY", "-workers-DLQ", "-workers-STARTS"])
      await admin.topics.create(queue.name + end);
    const worker = await client.subscribe(queue);
    same(await new Promise((resolve) => void worker.run(({ value }) => resolve(value))), "poll");
  },
  async "Admin client"(scene) {
    const admin = new PulsarAdmin({ serviceUrl: scene.adminUrl });
    same((await admin.topics.stats(await trip(scene, pulsar.stringSchema(), "a"))).msgInCounter, 1);
    same(await admin.schemas.post(scene.newTopic(), { type: "STRING", schema: "", properties: {} }), 0);
    const error = await admin.tenants.get("missing").catch((reason: unknown) => reason);
    same([error instanceof AdminError, error instanceof pulsar.PulsarError], [true, true]);
  },
};
