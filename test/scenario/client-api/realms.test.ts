import { runInNewContext } from "node:vm";
import { bytesSchema } from "@pulsewire/client";
import { Client, MessageId } from "@pulsewire/client/compat";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

/** Bytes of another realm, as in a test environment with its own globals. */
const foreign = (): Uint8Array => runInNewContext("Uint8Array.of(97, 98, 99)");

it("accepts bytes of another realm as data, key, value and in messages of pulsar-client's API", async () => {
  expect(foreign()).not.toBeInstanceOf(Uint8Array);
  await using t = await startTestCluster();
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  const producer = await t.client.createProducer({ topic: "t" });
  await producer.send(foreign());
  await producer.send({ data: foreign(), key: foreign() });
  const typed = await t.client.createProducer({ topic: "t", schema: bytesSchema() });
  await typed.send({ value: foreign() });
  const official = new Client({ serviceUrl: t.serviceUrl });
  await (await official.createProducer({ topic: "t" })).send({ data: foreign() as Buffer });
  for (let i = 0; i < 4; i++) expect((await consumer.receive()).text()).toBe("abc");
  const reader = await official.createReader({ topic: "t", startMessageId: MessageId.earliest() });
  expect(Buffer.isBuffer((await reader.readNext()).getData())).toBe(true);
  await official.close();
});
