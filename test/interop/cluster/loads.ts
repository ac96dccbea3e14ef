import type { Message, ProducerOptions, PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { check, equal, numbers, sleep, until } from "../client/kit.ts";

export const NAMESPACE = "public/disturbed";

/** An application that keeps working until it is finished. */
export interface Load {
  readonly name: string;
  readonly topics: readonly string[];
  /** Returns the progress of its slowest part. */
  done(): number;
  /** Stops the work and checks its results. Resolves with a summary. */
  finish(): Promise<string>;
}

export interface TransactionalLoad extends Load {
  /** Ends no transaction during a fault. Open transactions stay open. */
  withoutEnds(fault: () => Promise<unknown>): Promise<void>;
}

const KEYS = 20;
const PATIENCE_MS = 120_000;

/** Creates a partitioned topic whose subscription `audit` keeps all messages. */
async function createTopic(admin: PulsarAdmin, name: string, partitions: number): Promise<string> {
  const topic = `${NAMESPACE}/${name}`;
  await admin.topics.createPartitioned(topic, partitions);
  await admin.subscriptions.create(topic, "audit", "earliest");
  return topic;
}

/** Returns the numbers that a topic stores, in the order of each partition. Waits for at least `count` of them. */
async function stored(client: PulsarClient, topic: string, count: number): Promise<number[]> {
  await using consumer = await client.subscribe({ topic, subscription: "audit" });
  const all: number[] = [];
  for (;;) {
    const message = await consumer.receive(all.length < count ? PATIENCE_MS : 3000).catch(() => undefined);
    if (message === undefined) return all;
    all.push(Number(message.text()));
  }
}

function equalOnce(actual: readonly number[], count: number, what: string): void {
  const times = Array<number>(count).fill(0);
  for (const n of actual) times[n] = (times[n] ?? 0) + 1;
  const wrong = times.flatMap((seen, n) => (seen === 1 ? [] : [`${n} is there ${seen} times`]));
  equal(wrong.slice(0, 10), [], what);
  equal(actual.length, count, what);
}

/** Sends the numbers from 0 on until it is stopped. `stop` resolves with their count once all are confirmed. */
async function startSending(
  client: PulsarClient,
  options: ProducerOptions,
  pauseMs: number,
): Promise<() => Promise<number>> {
  const producer = await client.createProducer({
    ...options,
    sendTimeoutMs: 0,
    batchingType: "KeyBased",
    blockIfQueueFull: true,
  });
  const failures: unknown[] = [];
  const sends: Promise<unknown>[] = [];
  const timer = setInterval(() => {
    for (let i = 0; i < 2; i++) {
      const n = sends.length;
      sends.push(producer.send({ data: `${n}`, key: `k${(n >> 1) % KEYS}` }).catch((error) => failures.push(error)));
    }
  }, pauseMs);
  return async () => {
    clearInterval(timer);
    let isConfirmed = false;
    void Promise.all(sends).then(() => (isConfirmed = true));
    await until("all receipts", PATIENCE_MS, () => isConfirmed);
    equal(failures.map(String), [], "failed sends");
    return sends.length;
  };
}

/** Returns the number that was sent before another one with the same key, or a negative number. */
const predecessor = (n: number): number => (n % 2 === 1 ? n - 1 : n - 2 * KEYS + 1);

/** Returns the numbers that come before the first occurrence of their predecessor. */
function overtaking(all: readonly number[]): number[] {
  const seen = new Set<number>();
  return all.filter((n) => seen.add(n) && predecessor(n) >= 0 && !seen.has(predecessor(n)));
}

/** A deduplicated producer, and two Key_Shared consumers. They can get a message again, but never one too early. */
export async function keyedLoad(client: PulsarClient, admin: PulsarAdmin): Promise<Load> {
  const topic = await createTopic(admin, "keyed", 4);
  const handled: number[] = [];
  const seen = new Set<number>();
  const latestOfKey = Array<number>(KEYS).fill(0);
  for (const consumerName of numbers(0, 2)) {
    const consumer = await client.subscribe({ topic, subscription: "work", type: "Key_Shared", consumerName });
    void consumer.run(async (message) => {
      const n = Number(message.text());
      await sleep(n % 3);
      handled.push(n);
      seen.add(n);
      latestOfKey[(n >> 1) % KEYS] = n;
    });
  }
  const stop = await startSending(client, { topic }, 20);
  return {
    name: "deduplication and key order",
    topics: [topic],
    done: () => Math.min(...latestOfKey) / 10,
    async finish() {
      const count = await stop();
      await until("all messages are handled", PATIENCE_MS, () => seen.size === count);
      equal(overtaking(handled), [], "handled too early");
      const all = await stored(client, topic, count);
      equalOnce(all, count, "stored messages");
      equal(overtaking(all), [], "stored too early");
      return `${count} messages, ${handled.length - count} handled again`;
    },
  };
}

/** Copies each message to another topic in a transaction, and aborts every fifth transaction. */
export async function transactionalLoad(client: PulsarClient, admin: PulsarAdmin): Promise<TransactionalLoad> {
  const [input, output] = [await createTopic(admin, "input", 2), await createTopic(admin, "output", 2)];
  const consumer = await client.subscribe({
    topic: input,
    subscription: "copy",
    type: "Shared",
    negativeAckRedeliveryDelayMs: 1000,
  });
  const producer = await client.createProducer({ topic: output, sendTimeoutMs: 0 });
  const counts = { committed: 0, aborted: 0, failed: 0 };
  const commits = new Map<string, string[]>();
  let [started, ending, isStopped] = [0, 0, false];
  let paused: Promise<unknown> | undefined;
  const end = async (request: () => Promise<void>): Promise<void> => {
    await paused;
    ending++;
    await request().finally(() => ending--);
  };
  const copy = async (message: Message): Promise<void> => {
    const isAborted = ++started % 5 === 0;
    const transaction = await client.newTransaction({ timeoutMs: 30_000 });
    try {
      await producer.send({ data: isAborted ? "-1" : message.data, transaction });
      await consumer.acknowledge(message, { transaction });
    } catch (error) {
      await end(() => transaction.abort());
      throw error;
    }
    await end(() => (isAborted ? transaction.abort() : transaction.commit()));
    counts[isAborted ? "aborted" : "committed"]++;
    if (isAborted) return;
    const commit = `${message.messageId} in ${transaction} at ${new Date().toISOString()}`;
    commits.set(message.text(), [...(commits.get(message.text()) ?? []), commit]);
  };
  const work = async (): Promise<void> => {
    while (!isStopped) {
      const message = await consumer.receive(500).catch(() => undefined);
      if (message === undefined) continue;
      await copy(message).catch(() => {
        counts.failed++;
        consumer.negativeAcknowledge(message);
      });
    }
  };
  const workers = Promise.all(numbers(0, 4).map(work));
  // After an unload, Pulsar can let a second transaction acknowledge a message of a batch.
  const stop = await startSending(client, { topic: input, batchingEnabled: false }, 200);
  const backlog = async (): Promise<unknown> => {
    await sleep(500);
    return (await admin.topics.partitionedStats(input)).subscriptions.copy?.msgBacklog;
  };
  return {
    name: "transactions",
    topics: [input, output],
    done: () => counts.committed,
    async withoutEnds(fault) {
      paused = until("the last commit", PATIENCE_MS, () => ending === 0).then(fault);
      await paused;
    },
    async finish() {
      const count = await stop();
      await until("all messages are copied", PATIENCE_MS, async () => (await backlog()) === 0).finally(() => {
        isStopped = true;
      });
      await workers;
      const repeated = [...commits].filter(([, ofNumber]) => ofNumber.length > 1);
      equal(repeated, [], "messages that several transactions have committed");
      const all = await stored(client, output, count);
      check(!all.includes(-1), "a message of an aborted transaction was delivered");
      equalOnce(all, count, "copies");
      return `${count} messages, transactions ${JSON.stringify(counts)}`;
    },
  };
}
