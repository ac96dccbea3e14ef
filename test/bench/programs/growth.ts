// Measures the server's CPU time for each message as a cluster grows. Works with every Pulsar server.
// growth.ts URL PID topics|subscriptions|consumers|backlog|holes SIZE MESSAGES BURST...
// Prints a result for each BURST, the number of consecutive messages that go to the same topic.
import { type Consumer, type Producer, PulsarClient } from "@pulsewire/client";
import { cpuSeconds } from "../program.ts";

const [url = "", pid, growing = "", sizeText, messagesText, ...bursts] = process.argv.slice(2);
const size = Number(sizeText);
const messages = Number(messagesText);

/** Number of pending sends. */
const WINDOW = 2000;
/** Number of topics that are opened at the same time. */
const OPENING = 100;
const payload = new Uint8Array(100).fill(97);
const client = new PulsarClient({ serviceUrl: url, memoryLimitBytes: 0 });
const prefix = `persistent://public/default/${growing}-${size}-${process.pid}`;

interface Load {
  readonly producers: readonly Producer[];
  readonly consumers: readonly Consumer[];
}

const producerOf = (topic: string): Promise<Producer> =>
  client.createProducer({ topic, batchingEnabled: false, maxPendingMessages: WINDOW });
const consumerOf = (topic: string, subscription: string): Promise<Consumer> =>
  client.subscribe({ topic, subscription, type: "Shared", initialPosition: "Earliest", receiverQueueSize: 1000 });

async function inGroups<T>(count: number, open: (i: number) => Promise<T>): Promise<T[]> {
  const all: T[] = [];
  for (let i = 0; i < count; i += OPENING) {
    const group = Array.from({ length: Math.min(OPENING, count - i) }, (_, j) => open(i + j));
    all.push(...(await Promise.all(group)));
  }
  return all;
}

/** Stores messages in large batches, so that it does not take long. */
async function fill(topic: string, count: number): Promise<void> {
  const producer = await client.createProducer({ topic, maxPendingMessages: 50_000, blockIfQueueFull: true });
  for (let i = 0; i < count; i++) {
    const sent = producer.send(payload);
    if (i % 10_000 === 0) await sent;
    else sent.catch(() => undefined);
  }
  await producer.flush();
  await producer.close();
}

const loads: Readonly<Record<string, () => Promise<Load>>> = {
  async topics() {
    const consumers = await inGroups(size, (i) => consumerOf(`${prefix}-${i}`, "s"));
    return { consumers, producers: await inGroups(size, (i) => producerOf(`${prefix}-${i}`)) };
  },
  async subscriptions() {
    const consumers = await inGroups(size, (i) => consumerOf(prefix, `s${i}`));
    return { consumers, producers: [await producerOf(prefix)] };
  },
  async consumers() {
    const consumers = await inGroups(size, () => consumerOf(prefix, "s"));
    return { consumers, producers: [await producerOf(prefix)] };
  },
  /** Another subscription keeps the messages. */
  async backlog() {
    await (await consumerOf(prefix, "away")).close();
    await fill(prefix, size);
    const consumer = await client.subscribe({
      topic: prefix,
      subscription: "s",
      type: "Shared",
      initialPosition: "Latest",
    });
    return { consumers: [consumer], producers: [await producerOf(prefix)] };
  },
  /** Every other message of the subscription stays unacknowledged. */
  async holes() {
    const consumer = await client.subscribe({
      topic: prefix,
      subscription: "s",
      type: "Shared",
      receiverQueueSize: 5000,
    });
    const producer = await producerOf(prefix);
    const sending = run([producer], size * 2);
    for (let i = 0; i < size * 2; i++) {
      const message = await consumer.receive();
      if (i % 2 === 1) void consumer.acknowledge(message);
    }
    await sending;
    return { consumers: [consumer], producers: [producer] };
  },
};

/** Sends messages to all producers in turn, `burst` messages to each. */
async function run(producers: readonly Producer[], count: number, burst = 1): Promise<void> {
  for (let i = 0; i < count; i += WINDOW) {
    const group = Array.from({ length: Math.min(WINDOW, count - i) }, (_, j) =>
      (producers[Math.floor((i + j) / burst) % producers.length] as Producer).send(payload),
    );
    await Promise.all(group);
  }
}

const { producers, consumers } = await (loads[growing] as () => Promise<Load>)();
const copies = growing === "subscriptions" ? size : 1;
let missing = 0;
let received = Promise.withResolvers<void>();
const receiving = consumers.map(async (consumer) => {
  for await (const message of consumer) {
    void consumer.acknowledge(message);
    if (--missing === 0) received.resolve();
  }
});

/** Sends messages and waits for their deliveries. Returns the server's CPU seconds per million deliveries. */
async function measured(deliveries: number, burst: number): Promise<number> {
  const before = cpuSeconds(Number(pid));
  const count = Math.ceil(deliveries / copies);
  missing = count * copies;
  received = Promise.withResolvers<void>();
  await run(producers, count, burst);
  await received.promise;
  return (cpuSeconds(Number(pid)) - before) / ((count * copies) / 1e6);
}

const costs: number[] = [];
for (const burst of bursts.map(Number)) {
  await measured(messages / 5, burst);
  costs.push(await measured(messages, burst));
}
console.log(JSON.stringify(costs));
await client.close();
await Promise.all(receiving);
