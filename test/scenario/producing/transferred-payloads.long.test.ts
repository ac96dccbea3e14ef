import { type ProducerOptions, PulsarClient } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { startTestCluster } from "@pulsewire/server/testing";
import { afterAll, describe, expect, it } from "vitest";

const t = await startTestCluster({ settings: { maxMessageSize: 20_000 } });
afterAll(() => t.close());
const NUMBERS = [1, 2, 3, 4];

/** Expects that each array has a buffer of its own, and transfers it. */
function transfer(...arrays: (Uint8Array | undefined)[]): void {
  for (const bytes of arrays) {
    expect(bytes?.length).toBeGreaterThan(0);
    expect(bytes?.buffer.byteLength).toBe(bytes?.length);
    structuredClone(bytes, { transfer: [bytes?.buffer as ArrayBuffer] });
  }
}

describe.each(["serviceUrl", "webSocketUrl"] as const)("over %s", (url) => {
  it.each<[string, number, Partial<ProducerOptions>]>([
    ["unbatched", 100, { batchingEnabled: false }],
    ["batched", 100, {}],
    ["compressed", 2000, { compressionType: "ZLIB" }],
    ["chunked", 50_000, { batchingEnabled: false, chunkingEnabled: true }],
  ])("transferring %s messages empties no other message, retry or dead letter", async (name, size, options) => {
    await using client = new PulsarClient({ serviceUrl: t[url] });
    const topic = `${name}-${url}`;
    const dead = await client.subscribe({ topic: `${topic}-dead`, subscription: "s" });
    const deadLetterPolicy = { maxRedeliverCount: 2, deadLetterTopic: `${topic}-dead` };
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      type: "Key_Shared",
      negativeAckRedeliveryDelayMs: 1,
      deadLetterPolicy,
    });
    const producer = await client.createProducer({ ...options, topic });
    await Promise.all(
      NUMBERS.map((n) => producer.send({ data: new Uint8Array(size).fill(n), orderingKey: Uint8Array.of(n) })),
    );
    const seen = new Set<string>();
    const running = consumer.run(
      ({ data, orderingKey }) => {
        seen.add(`${data.length} ${data.at(-1)} ${orderingKey?.[0]}`);
        transfer(data, orderingKey);
        throw new Error("on purpose");
      },
      { onError: () => undefined },
    );
    for (const _ of NUMBERS) {
      const { data, orderingKey } = await dead.receive();
      seen.add(`${data.length} ${data.at(-1)} ${orderingKey?.[0]}`);
      transfer(data, orderingKey);
    }
    await consumer.close();
    await running;
    expect([...seen].sort()).toEqual(NUMBERS.map((n) => `${size} ${n} ${n}`));
  });
});

it("Avro's bytes, schema versions and peeked messages have buffers of their own", async () => {
  const topic = "images";
  const schema = avroSchema<{ image: Uint8Array }>({
    type: "record",
    name: "Image",
    fields: [{ name: "image", type: "bytes" }],
  });
  const consumer = await t.client.subscribe({ topic, subscription: "s", schema });
  const producer = await t.client.createProducer({ topic, schema });
  await Promise.all(NUMBERS.map((n) => producer.send({ value: { image: Uint8Array.of(n) } })));
  const messages = await Promise.all(NUMBERS.map(() => consumer.receive()));
  transfer(...messages.flatMap(({ value, schemaVersion }) => [value.image, schemaVersion]));
  transfer(...(await t.admin.subscriptions.peek(topic, "s")).map(({ data }) => data));
});
