import { generateKeyPairSync } from "node:crypto";
import { type Consumer, fixedKeys, type Message, MessageId, type PulsarClient, type Reader } from "@pulsewire/client";
import {
  adminPath,
  type Case,
  type Context,
  check,
  equal,
  nothing,
  numbers,
  sendAll,
  sorted,
  take,
  texts,
  until,
} from "./kit.ts";

const CHUNKED = { chunkingEnabled: true, chunkMaxMessageSize: 500 };

function backlogIsEmpty({ admin }: Context, topic: string): Promise<void> {
  return until("an empty backlog", 20_000, async () => {
    const stats = (await admin("GET", `${adminPath(topic)}/stats`)) as {
      subscriptions: Record<string, { msgBacklog: number }>;
    };
    return stats.subscriptions.s?.msgBacklog === 0;
  });
}

/** Sends a small message between the chunks of a large one, and returns the id of the small one. */
async function sendInterleaved(client: PulsarClient, topic: string): Promise<MessageId> {
  const large = await client.createProducer({ topic, ...CHUNKED });
  const small = await client.createProducer({ topic, batchingEnabled: false });
  const sent = large.send("large".padEnd(3000));
  for (let i = 0; i < 20; i++) await undefined;
  const [big, between] = await Promise.all([sent, small.send("small")]);
  check((big.chunks?.[0]?.entryId ?? 0) < between.entryId && between.entryId < big.entryId, "interleaved messages");
  return between;
}

async function readAll(reader: Reader): Promise<string[]> {
  const all: string[] = [];
  while (await reader.hasMessageAvailable()) all.push((await reader.readNext(5000)).text().trim());
  return all;
}

function keyPair() {
  const { publicKey, privateKey } = generateKeyPairSync("ec", {
    namedCurve: "P-256",
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  const encrypting = { encryptionKeys: ["k"], cryptoKeyReader: fixedKeys({ publicKeys: { k: publicKey } }) };
  return { encrypting, cryptoKeyReader: fixedKeys({ privateKeys: { k: privateKey } }) };
}

/** Acknowledges a message in a transaction, which then commits or aborts. */
async function settle(client: PulsarClient, consumer: Consumer, message: Message, commits: boolean): Promise<void> {
  const transaction = await client.newTransaction();
  await consumer.acknowledge(message, { transaction });
  await (commits ? transaction.commit() : transaction.abort());
}

/** Cases in which a message is easily lost, repeated, or awaited for ever. */
export const COMPLETENESS: readonly Case[] = [
  {
    name: "chunks: a cumulative acknowledgement between the chunks of a message keeps it",
    async run(context) {
      const { client } = context;
      const options = { topic: context.topic("chunks-cumulative"), subscription: "s", ackReceiptEnabled: true };
      const first = await client.subscribe(options);
      await sendInterleaved(client, options.topic);
      await first.acknowledgeCumulative(await first.receive(5000));
      await first.close();
      const second = await client.subscribe(options);
      const large = await second.receive(5000);
      equal(large.text().trim(), "large", "the next message");
      await second.acknowledgeCumulative(large);
      await backlogIsEmpty(context, options.topic);
    },
  },
  {
    name: "chunks: a reader or a seek that starts between the chunks of a message gets it",
    async run({ client, topic }) {
      const t = topic("chunks-between");
      const consumer = await client.subscribe({ topic: t, subscription: "s" });
      await client.subscribe({ topic: t, subscription: "keeps" });
      const between = await sendInterleaved(client, t);
      equal(
        await readAll(await client.createReader({ topic: t, startMessageId: between })),
        ["large"],
        "read messages",
      );
      await consumer.seek(between);
      equal((await consumer.receive(5000)).text().trim(), "large", "the message after the seek");
    },
  },
  {
    name: "chunks: all messages arrive in order with room for one incomplete message",
    async run({ client, topic }) {
      const t = topic("chunks-one-pending");
      const consumer = await client.subscribe({ topic: t, subscription: "s", maxPendingChunkedMessage: 1 });
      const producers = await Promise.all([0, 1, 2].map(() => client.createProducer({ topic: t, ...CHUNKED })));
      const sent: MessageId[] = [];
      for (let i = 0; i < 3; i++) sent.push(...(await Promise.all(producers.map((p) => p.send("x".repeat(2000))))));
      const received = await take(consumer, 9, { ack: false });
      const ids = (all: readonly MessageId[]): string[] => all.map(String);
      equal(ids(received.map((m) => m.messageId)), ids(sent.sort((a, b) => a.compareTo(b))), "received messages");
      await nothing(consumer, 300);
    },
  },
  {
    name: "reader: ends for each range of key hashes",
    async run({ client, topic }) {
      const t = topic("end-hashes");
      await client.subscribe({ topic: t, subscription: "keeps" });
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      await sendAll(producer, numbers(0, 20), (i) => ({ key: `k${i}` }));
      const ranges = [
        [0, 9],
        [10, 32_767],
        [32_768, 65_535],
      ] as const;
      const open = (range: readonly [number, number]) =>
        client.createReader({ topic: t, startMessageId: MessageId.earliest, keyHashRanges: [range] });
      const parts = await Promise.all(ranges.map(async (range) => readAll(await open(range))));
      equal(sorted(parts.flat()), sorted(numbers(0, 20)), "read messages");
    },
  },
  {
    name: "reader: ends before aborted messages and those that it cannot decrypt",
    async run({ client, topic }) {
      const t = topic("end-hidden");
      await client.subscribe({ topic: t, subscription: "keeps" });
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      const start = { topic: t, startMessageId: MessageId.earliest, cryptoFailureAction: "DISCARD" } as const;
      await producer.send("plain");
      await (await client.createProducer({ topic: t, ...keyPair().encrypting })).send("secret");
      equal(await readAll(await client.createReader(start)), ["plain"], "before an encrypted message");
      const transaction = await client.newTransaction();
      await producer.send({ data: "aborted", transaction });
      await transaction.abort();
      equal(await readAll(await client.createReader(start)), ["plain"], "before an aborted message");
      equal(await readAll(await client.createReader({ ...start, receiverQueueSize: 0 })), ["plain"], "without a queue");
    },
  },
  {
    name: "transaction: aborts count towards the dead-letter limit, and keep the order of a key",
    async run(context) {
      const { client } = context;
      for (const type of ["Key_Shared", "Shared", "Failover"] as const) {
        const topic = context.topic(`txn-poison-${type}`);
        const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "d" });
        const limits = { negativeAckRedeliveryDelayMs: 50, deadLetterPolicy: { maxRedeliverCount: 2 } };
        const consumer = await client.subscribe({
          topic,
          subscription: "s",
          type,
          retryEnable: type === "Failover",
          ...limits,
        });
        await sendAll(await client.createProducer({ topic }), ["once", "poison", "good"], () => ({ key: "k" }));
        const calls: string[] = [];
        const orderedByKey = type !== "Shared";
        void consumer.run(
          (message, { attempt }) => {
            const text = message.text();
            calls.push(`${text} ${attempt}`);
            return settle(client, consumer, message, text === "good" || (text === "once" && attempt > 1));
          },
          { orderedByKey },
        );
        equal(texts(await take(dead, 1)), ["poison"], `dead letters of ${type}`);
        await backlogIsEmpty(context, topic);
        const expected = ["once 1", "once 2", "poison 1", "poison 2", "poison 3", "good 1"];
        equal(orderedByKey ? calls : sorted(calls), orderedByKey ? expected : sorted(expected), `calls of ${type}`);
      }
    },
  },
  {
    name: "transaction: an abort counts once for a message that is acknowledged by its id",
    async run({ client, topic }) {
      const t = topic("txn-abort-by-id");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      await producer.send("a");
      const transaction = await client.newTransaction();
      await consumer.acknowledge((await consumer.receive(5000)).messageId, { transaction });
      await transaction.abort();
      const { redeliveryCount } = await consumer.receive(5000);
      check(redeliveryCount <= 1, `at most one redelivery, not ${redeliveryCount}`);
    },
  },
  {
    name: "transaction: an aborted cumulative acknowledgement brings all its messages back",
    async run({ client, topic }) {
      const t = topic("txn-cumulative-abort");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Failover" });
      await sendAll(await client.createProducer({ topic: t, batchingEnabled: false }), numbers(0, 5));
      const transaction = await client.newTransaction();
      await consumer.acknowledgeCumulative((await take(consumer, 3, { ack: false }))[2] as Message, { transaction });
      await transaction.abort();
      equal(texts(await take(consumer, 5)), numbers(0, 5), "messages after the abort");
      await nothing(consumer, 300);
    },
  },
  {
    name: "dead letters: an encrypted message stays encrypted, whether or not the consumer can read it",
    async run({ client, topic }) {
      const { encrypting, cryptoKeyReader } = keyPair();
      for (const reading of [{ cryptoKeyReader }, { cryptoFailureAction: "CONSUME" as const }]) {
        const t = topic(`encrypted-letters-${Object.keys(reading)[0]}`);
        const deadTopic = `${t}-s-DLQ`;
        const dead = await client.subscribe({ topic: deadTopic, subscription: "d", cryptoKeyReader });
        const keyless = await client.subscribe({ topic: deadTopic, subscription: "k", cryptoFailureAction: "CONSUME" });
        const limits = { negativeAckRedeliveryDelayMs: 10, deadLetterPolicy: { maxRedeliverCount: 1 } };
        const messageListener = (message: Message, own: Consumer): void => own.negativeAcknowledge(message);
        await client.subscribe({ topic: t, subscription: "s", type: "Shared", messageListener, ...limits, ...reading });
        const producer = await client.createProducer({ topic: t, compressionType: "LZ4", ...encrypting });
        await sendAll(producer, ["secret a", "secret b"], () => ({ properties: { card: "1234" } }));
        const letters = await take(dead, 2);
        equal(sorted(texts(letters)), ["secret a", "secret b"], "decrypted letters");
        equal(letters[0]?.properties.card, "1234", "a property");
        const [stored] = await take(keyless, 1);
        equal(
          [stored?.encryptionContext?.isEncrypted, stored?.text().includes("secret")],
          [true, false],
          "the stored letter",
        );
        check(stored?.properties.card === undefined, "the properties of a batch stay encrypted");
      }
    },
  },
  {
    name: "dead letters: chunks that the consumer cannot decrypt stay a readable message",
    async run({ client, topic }) {
      const { encrypting, cryptoKeyReader } = keyPair();
      const t = topic("encrypted-chunk-letters");
      const dead = await client.subscribe({ topic: `${t}-s-DLQ`, subscription: "d", cryptoKeyReader });
      const options = { topic: t, subscription: "s", deadLetterPolicy: { maxRedeliverCount: 1 } };
      const consumer = await client.subscribe({ ...options, type: "Shared", cryptoFailureAction: "CONSUME" });
      void consumer.run(() => Promise.reject(new Error("on purpose")), { onError: () => "deadLetter" });
      const text = "secret".repeat(300);
      await (await client.createProducer({ topic: t, ...CHUNKED, ...encrypting })).send(text);
      equal(texts(await take(dead, 1)), [text], "decrypted letters");
    },
  },
];
