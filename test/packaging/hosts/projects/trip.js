// The code that all projects share. Their addresses are fixed, because each runs in a network of its own.
import { defineTopic, jsonSchema, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { z } from "zod";

const schema = jsonSchema(z.object({ item: z.string(), quantity: z.number() }));

/** Sends an order to a new topic. Returns the order that arrives, and the admin API's count of messages. */
export async function trip(client, { compressionType = "NONE", authentication } = {}) {
  const topic = defineTopic(crypto.randomUUID(), { schema, compressionType });
  const consumer = await client.subscribe({ topic, subscription: "billing" });
  await client.send(topic, { item: "apples ".repeat(1000), quantity: 42 });
  const { value } = await consumer.receive();
  await consumer.close();
  const admin = new PulsarAdmin({ serviceUrl: "http://127.0.0.1:8080", authentication });
  const { msgInCounter, bytesInCounter } = await admin.topics.stats(topic.name);
  return { order: value, count: msgInCounter, isCompressed: bytesInCounter < 1000 };
}

let tcp;
let webSocket;

/** Makes the trips of a server for Node, whose requests share their clients. */
export function trips() {
  tcp ??= new PulsarClient({ serviceUrl: "pulsar://127.0.0.1:6650" });
  webSocket ??= new PulsarClient({ serviceUrl: "ws://127.0.0.1:8080/ws/binary" });
  return Promise.all([trip(tcp), trip(webSocket, { compressionType: "ZSTD" })]);
}
