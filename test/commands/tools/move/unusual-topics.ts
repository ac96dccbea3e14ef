import { int32Schema, keyValueSchema, stringSchema } from "@pulsewire/client";
import { type Clients, compact, trim } from "./random-namespace.ts";

/** Fills a new namespace with topics that a comparison could take for different, or never finish reading. */
export async function createUnusualTopics(source: Clients, namespace: string): Promise<void> {
  const { admin, client } = source;
  const create = async (name: string): Promise<string> => {
    const topic = `persistent://${namespace}/${name}`;
    await admin.topics.create(topic);
    await admin.subscriptions.create(topic, "keep");
    return topic;
  };
  await admin.namespaces.create(namespace);
  await create("empty");

  await using chunked = await client.createProducer({ topic: await create("chunked"), chunkingEnabled: true });
  await chunked.send(new Uint8Array(6_000_000));
  await chunked.send({ data: "later", deliverAfterMs: 3_600_000 });
  await chunked.send({ data: null, key: Uint8Array.of(255) });

  const schema = keyValueSchema(stringSchema(), int32Schema());
  await using pairs = await client.createProducer({ topic: await create("pairs"), schema });
  await pairs.send({ value: { key: "a", value: 1 } });
  await admin.topics.terminate(pairs.topic);

  await using deleted = await client.createProducer({ topic: await create("deleted-keys") });
  for (const data of ["value", ""]) await deleted.send({ key: "a", data });
  await deleted.send("without a key");
  await compact(source, deleted.topic);

  await using consumed = await client.createProducer({ topic: await create("consumed") });
  await consumed.send("gone");
  await admin.subscriptions.skipAll(consumed.topic, "keep");
  await trim(source, consumed.topic);

  await using shared = await client.createProducer({ topic: await create("shared") });
  await admin.topics.setPolicy(shared.topic, "subscriptionTypesEnabled", ["Shared"]);
  await using consumer = await client.subscribe({
    topic: shared.topic,
    subscription: "a+b 50%",
    type: "Shared",
    subscriptionProperties: { team: "billing" },
  });
  for (const data of ["open", "done"]) await shared.send(data);
  await consumer.receive();
  await consumer.acknowledge(await consumer.receive());
}
