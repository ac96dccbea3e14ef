import { MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const topic = "t";

describe("a seek to an id that the topic reaches only afterwards", () => {
  const OPEN = {
    reader: (client, listener) =>
      client.createReader({ topic, startMessageId: MessageId.latest, readerListener: listener }),
    consumer: (client, listener) =>
      client.subscribe({ topic, subscription: "s", initialPosition: "Latest", messageListener: listener }),
  };
  const PACKINGS = { alone: {}, "in chunks": { chunkingEnabled: true, chunkMaxMessageSize: 1000 } };
  const rows = Object.keys(OPEN).flatMap((way) => Object.keys(PACKINGS).map((packing) => [way, packing]));

  it.each(rows)("hides no message from a %s, sent %s", async (way, packing) => {
    await using old = await startTestCluster({ clock: "virtual" });
    await using t = await startTestCluster({ clock: "virtual" });
    const send = async ({ client }, letters) => {
      await using producer = await client.createProducer({ topic, ...PACKINGS[packing] });
      const ids = [];
      for (const letter of letters) ids.push(await producer.send(letter.repeat(1500)));
      return ids;
    };
    const [, , id] = await send(old, "xyz");
    await send(t, "a");
    const seen = [];
    const opened = await OPEN[way](t.client, (message) => void seen.push(message.text()[0]));
    const subscribing = t.cluster.faults.commands.hold("SUBSCRIBE", { count: 1 });
    const seeking = opened.seek(id);
    await subscribing.arrived();
    const [, namesake] = await send(t, "bcd");
    subscribing.release();
    await seeking;
    await t.time.advance(1000);
    expect([namesake.compareTo(id), seen.join("")]).toEqual([0, "bcd"]);
  });
});

describe("the acknowledgements before a seek", () => {
  it("do not undo it, and other partitions still send theirs", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    await t.admin.topics.createPartitioned(topic, 2);
    const consumer = await t.client.subscribe({ topic, subscription: "s", ackReceiptEnabled: true });
    const messageRouter = (message) => Number(message.key);
    const producer = await t.client.createProducer({ topic, messageRouter, batchingEnabled: false });
    const ids = [];
    for (const text of ["0a", "0b", "0c", "1a"]) ids.push(await producer.send(text, { key: text[0] }));
    const messages = await Promise.all(ids.map(() => consumer.receive()));
    const acknowledged = consumer.acknowledge(messages);
    const acks = t.cluster.faults.commands.delay("ACK", 1);
    await Promise.all([consumer.seek(ids[1], { inclusive: true }), acknowledged, t.time.advance(1000)]);
    const { subscriptions } = await t.admin.topics.partitionedStats(topic);
    const again = [await consumer.receive(), await consumer.receive()].map((message) => message.text());
    expect([acks.hits, subscriptions.s.msgBacklog, again]).toEqual([1, 2, ["0b", "0c"]]);
  });

  it("resolve although the consumer keeps the order of keys", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    t.time.pause(true);
    const consumer = await t.client.subscribe({ topic, subscription: "s", ackReceiptEnabled: true });
    const acknowledged = [];
    void consumer.run((message) => void acknowledged.push(consumer.acknowledge(message)), { concurrency: 2 });
    await Promise.all([t.client.send(topic, "a", { key: "k" }), t.time.advance(20)]);
    await Promise.all([consumer.seek(MessageId.earliest), t.time.advance(1000)]);
    expect(await Promise.all(acknowledged)).toEqual([undefined, undefined]);
  });
});
