import { type Consumer, MessageId, type Reader } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import type { Broker } from "../../../packages/server/src/broker/broker.ts";
import { KEEP_ALL } from "../../simulation/read-log.ts";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

const faults = { network: { delayMsMin: 0.1, delayMsMax: 3 } };
const TOPIC = "topic://public/default/orders";
const SEALED = "segment://public/default/orders/0000-ffff-0";
const CHUNKS = 20;
const TEXTS = Array.from({ length: 20 }, (_, i) => String(i).padStart(CHUNKS * 10, "."));

const HIDDEN = "in a transaction";

/** Returns the messages until none arrives for 10 seconds. */
async function received(source: Consumer | Reader): Promise<string[]> {
  const texts: string[] = [];
  for (;;) {
    const message = await ("receive" in source ? source.receive(10_000) : source.readNext(10_000)).catch(
      () => undefined,
    );
    if (message === undefined) return texts;
    texts.push(message.text());
    if ("acknowledge" in source) await source.acknowledge(message);
  }
}

async function split(broker: Broker | undefined): Promise<void> {
  const controller = await broker?.scalable.controllers.of(TopicName.parse("orders"));
  await controller?.change({ operation: "split", segmentIds: [0] });
}

test.each([
  ["", false],
  [" while a transaction is open", true],
])("consumers and readers continue after a split in the middle of a chunked message%s", async (_, hides) => {
  const cluster = { settings: KEEP_ALL };
  const { simulation, cluster: running, client, close } = await startSimulatedCluster({ seed: 1, faults, cluster });
  const user = client("client");
  const options = { topic: TOPIC, chunkingEnabled: true, chunkMaxMessageSize: 10 };
  const producer = await simulation.finish(user.createProducer(options));
  const start = { topic: TOPIC, initialPosition: "Earliest" } as const;
  const sources = await simulation.finish(
    Promise.all([
      user.subscribe({ ...start, subscription: "stream" }),
      user.subscribe({ ...start, subscription: "queue", type: "Shared" }),
      user.createReader({ topic: TOPIC, startMessageId: MessageId.earliest }),
    ]),
  );
  const [broker] = running.brokers;
  const other = client("other");
  const hiding = await simulation.finish(other.createProducer(options));
  const transaction = await simulation.finish(other.newTransaction());
  const sent: Promise<unknown>[] = [];
  for (const [i, data] of TEXTS.entries()) {
    sent.push(producer.send({ data, key: "a" }));
    if (hides && i > 0 && i < 5) sent.push(hiding.send({ data: HIDDEN, key: "a", transaction }));
    await simulation.run(1);
    if (i === 2) sent.push(split(broker));
  }
  await simulation.finish(Promise.all(sent));
  const sealed = broker?.topics.get(SEALED);
  // Otherwise, the segment was not sealed in the middle of a message.
  expect((sealed?.stats().msgInCounter ?? 0) % CHUNKS).toBeGreaterThan(0);

  const texts = await simulation.finish(Promise.all(sources.map(received)));
  await simulation.finish(transaction.commit());
  const rest = await simulation.finish(Promise.all(sources.map(received)));
  const [stream, queue = [], read] = texts.map((before, i) =>
    [...before, ...(rest[i] ?? [])].filter((text) => text !== HIDDEN),
  );
  expect([stream, queue.sort(), read]).toEqual([TEXTS, TEXTS, TEXTS]);
  expect(await simulation.finish((sources[2] as Reader).hasMessageAvailable())).toBe(false);
  for (const name of ["stream", "queue"]) expect(sealed?.subscriptionStats(name)?.msgBacklog).toBe(0);
  await close();
});

test("a reader with a small queue resumes before the chunks at the end of a sealed segment", async () => {
  const cluster = { settings: KEEP_ALL };
  const { simulation, cluster: running, client, close } = await startSimulatedCluster({ seed: 1, faults, cluster });
  const user = client("client");
  const producer = await simulation.finish(
    user.createProducer({ topic: TOPIC, chunkingEnabled: true, chunkMaxMessageSize: 10 }),
  );
  const first = await simulation.finish(producer.send({ data: "first", key: "a" }));
  const [broker] = running.brokers;
  const [data = ""] = TEXTS;
  const sent = producer.send({ data, key: "a" });
  await simulation.run(2);
  await simulation.finish(Promise.all([sent, split(broker)]));
  const chunks = (broker?.topics.get(SEALED)?.stats().msgInCounter ?? 0) - 1;
  // Otherwise, the segment was not sealed in the middle of the message.
  expect(chunks % CHUNKS).toBeGreaterThan(0);

  const reader = await simulation.finish(
    user.createReader({ topic: TOPIC, startMessageId: MessageId.earliest, receiverQueueSize: 1 }),
  );
  await simulation.finish(reader.seek(() => first));
  expect(await simulation.finish(received(reader))).toEqual([data]);
  expect(await simulation.finish(reader.hasMessageAvailable())).toBe(false);
  await close();
});
