// Lets work pile up and then finishes it. Prints the CPU time of the server and of this client for each item, in µs.
// Works with every Pulsar server.
// piles.ts URL ADMIN_URL PID KIND SIZE
import { type Consumer, type Message, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { cpuSeconds } from "../program.ts";

const [serviceUrl = "", adminUrl = "", pid, kind = "", sizeText] = process.argv.slice(2);
const size = Number(sizeText);

/** Number of operations that wait at the same time. */
const WINDOW = 2000;
const KEYS = 1000;
const data = new Uint8Array(100).fill(97);
const client = new PulsarClient({ serviceUrl, memoryLimitBytes: 0, operationTimeoutMs: 600_000 });
const topic = `persistent://public/default/pile-${process.pid}`;
const producer = await client.createProducer({
  topic,
  batchingEnabled: false,
  sendTimeoutMs: 0,
  maxPendingMessages: WINDOW,
});

const subscribe = (type: "Shared" | "Key_Shared", more = {}): Promise<Consumer> =>
  client.subscribe({ topic, subscription: "s", type, negativeAckRedeliveryDelayMs: 100, ...more });

async function inWindows<T>(count: number, start: (i: number) => T | Promise<T>, window = WINDOW): Promise<T[]> {
  const all: T[] = [];
  for (let i = 0; i < count; i += window) {
    all.push(...(await Promise.all(Array.from({ length: Math.min(window, count - i) }, (_, j) => start(i + j)))));
  }
  return all;
}

const send = (count: number, more = (_: number): object => ({})): Promise<unknown> =>
  inWindows(count, async (i) => void (await producer.send({ data, key: `k${i % KEYS}`, ...more(i) })));

/** Sends messages, and receives them without an acknowledgement. */
async function hold(consumer: Consumer): Promise<Message[]> {
  const sending = send(size);
  const held: Message[] = [];
  while (held.length < size) held.push(await consumer.receive());
  await sending;
  return held;
}

/** Lets consumers receive and acknowledge a number of messages together. */
async function finish(count: number, ...consumers: Consumer[]): Promise<void> {
  const done = new AbortController();
  let missing = count;
  const work = async (consumer: Consumer): Promise<void> => {
    while (missing > 0) {
      void consumer.acknowledge(await consumer.receive({ signal: done.signal }));
      if (--missing === 0) done.abort();
    }
  };
  await Promise.all(consumers.map((one) => work(one).catch((error) => (missing > 0 ? Promise.reject(error) : 0))));
}

/** Sends messages that all become due within a second after the last one is stored, in another order. */
async function sendDelayed(): Promise<void> {
  const dueMs = Date.now() + 2000 + size / 20;
  await send(size, (i) => ({ deliverAt: dueMs + ((i * 7919) % 1000) }));
}

const acknowledge = (consumer: Consumer, messages: Message[]): Promise<unknown> =>
  inWindows(messages.length, (i) => consumer.acknowledge(messages[i] as Message));

const piles: Readonly<Record<string, () => Promise<unknown>>> = {
  async delayed() {
    const consumer = await subscribe("Shared");
    await Promise.all([sendDelayed(), finish(size, consumer)]);
  },
  /** One consumer reads nothing until the other has no more messages. */
  async "delayed-keys"() {
    const ranges = (start: number, end: number) => ({ keySharedPolicy: { mode: "Sticky", ranges: [[start, end]] } });
    const [busy, idle] = [
      await subscribe("Key_Shared", ranges(0, 32_767)),
      await subscribe("Key_Shared", ranges(32_768, 65_535)),
    ];
    await sendDelayed();
    let count = 0;
    for (let timeoutMs = 600_000; ; timeoutMs = 2000) {
      const message = await busy.receive({ timeoutMs }).catch(() => undefined);
      if (message === undefined) break;
      void busy.acknowledge(message);
      count++;
    }
    await finish(size - count, busy, idle);
  },
  async redelivered() {
    const first = await subscribe("Shared");
    await hold(first);
    const second = await subscribe("Shared");
    await first.close();
    await finish(size, second);
  },
  async negative() {
    const consumer = await subscribe("Shared");
    for (const message of (await hold(consumer)).reverse()) consumer.negativeAcknowledge(message);
    await finish(size, consumer);
  },
  async holes() {
    const consumer = await subscribe("Shared", { ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 1 });
    const held = await hold(consumer);
    for (const rest of [1, 0]) {
      await acknowledge(
        consumer,
        held.filter((_, i) => i % 2 === rest),
      );
    }
  },
  /** A second consumer waits for keys of which the first holds messages. */
  async "blocked-keys"() {
    const first = await subscribe("Key_Shared");
    const held = await hold(first);
    const second = await subscribe("Key_Shared");
    await send(size);
    await Promise.all([acknowledge(first, held), finish(size, first, second)]);
  },
  async expired() {
    const consumer = await subscribe("Shared");
    const held = await hold(consumer);
    const admin = new PulsarAdmin({ serviceUrl: adminUrl, timeoutMs: 600_000 });
    const { ledgerId, entryId } = (held.at(-1) as Message).messageId;
    const path = `/admin/v2/${topic.replace("://", "/")}/subscription/s/expireMessages`;
    await admin.request("POST", path, { body: { ledgerId, entryId, partitionIndex: -1 } });
    await Promise.all([send(1), finish(1, consumer)]);
  },
  /** Each transaction sends a message and acknowledges another. They end in the reverse order. */
  async transactions() {
    const consumer = await subscribe("Shared");
    const held = await hold(consumer);
    const open = await inWindows(size, async (i) => {
      const transaction = await client.newTransaction({ timeoutMs: 3_600_000 });
      await producer.send({ data, transaction });
      await consumer.acknowledge(held[i] as Message, { transaction });
      return transaction;
    });
    await inWindows(size, (i) => open[size - 1 - i]?.commit());
    await finish(size, consumer);
  },
  async consumers() {
    const all = await inWindows(size, () => subscribe("Shared"), 100);
    await inWindows(size, (i) => all[i]?.close(), 100);
  },
  async "key-consumers"() {
    const all = await inWindows(size, () => subscribe("Key_Shared"), 100);
    await inWindows(size, (i) => all[i]?.close(), 100);
  },
};

const before = [cpuSeconds(Number(pid)), cpuSeconds(process.pid)];
await (piles[kind] as () => Promise<unknown>)();
console.log(
  JSON.stringify([Number(pid), process.pid].map((id, i) => ((cpuSeconds(id) - Number(before[i])) * 1e6) / size)),
);
await client.close();
