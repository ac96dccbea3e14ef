import { autoConsumeSchema, defineTopic, PulsarClient } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { startCluster } from "@pulsewire/server";
import { transform } from "esbuild";
import { expect, test } from "vitest";
import { asTypeScript } from "../../../packages/console/src/messages/snippets.ts";
import { seenMessage, withWriter } from "../../../packages/workbench/src/messages/seen-message.ts";
import { parseTopic, type TopicRef } from "../../../packages/workbench/src/topics/topic-name.ts";

const payment = (...names: string[]) =>
  avroSchema({ type: "record", name: "Payment", fields: names.map((name) => ({ name, type: "int" })) });

async function run(program) {
  const { code } = await transform(program.replace(/^import.*/, ""), { loader: "ts" });
  await new Function("PulsarClient", "defineTopic", `return (async () => {${code}})()`)(PulsarClient, defineTopic);
}

test("the console's program for a message sends the same value after the schema has changed", async () => {
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const topic = "payments";
  const value = { amount: 100, fee: 2 };
  const producer = await client.createProducer({ topic, schema: payment("amount", "fee") });
  const page = await client.subscribe({ topic, subscription: "page", schema: withWriter(autoConsumeSchema()) });
  await producer.send({ value });
  const program = asTypeScript(parseTopic(topic) as TopicRef, seenMessage(await page.receive()), cluster.adminUrl);
  const consumer = await client.subscribe({ topic, subscription: "new", schema: payment("fee", "amount") });

  await run(program);
  expect((await consumer.receive()).value).toEqual(value);
});

test.each([
  [{ data: "text", key: "k", properties: { a: "b" }, eventTime: 7 }, undefined],
  [{ data: null, key: "k" }, undefined],
  [{ data: null, key: "k" }, payment("fee")],
  [{ data: null }, undefined],
])("the console's program repeats the message %j", async (message, schema) => {
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const producer = await client.createProducer({ topic: "t", schema });
  const page = await client.subscribe({ topic: "t", subscription: "page", schema: withWriter(autoConsumeSchema()) });
  await producer.send(message);
  const original = seenMessage(await page.receive());
  await run(asTypeScript(parseTopic("t"), original, cluster.adminUrl));
  const { content, sentKey, properties, eventTime } = original;
  expect(seenMessage(await page.receive())).toMatchObject({ content, sentKey, properties, eventTime });
});
