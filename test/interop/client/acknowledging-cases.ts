import { type Consumer, type Message, multiplierRedeliveryBackoff } from "@pulsewire/client";
import {
  type Case,
  check,
  equal,
  nothing,
  numbers,
  rejects,
  sendAll,
  sorted,
  take,
  takeRest,
  texts,
  unloadAfterAcks,
} from "./kit.ts";

export const ACKNOWLEDGING: readonly Case[] = [
  {
    name: "negative acknowledgement",
    async run({ client, topic }) {
      const t = topic("nack");
      const consumer = await client.subscribe({
        topic: t,
        subscription: "s",
        type: "Shared",
        negativeAckRedeliveryDelayMs: 500,
      });
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      await sendAll(producer, numbers(0, 10));
      for (const m of await take(consumer, 10, { ack: false })) {
        if (Number(m.text()) % 2 === 1) consumer.negativeAcknowledge(m);
        else await consumer.acknowledge(m);
      }
      const startMs = Date.now();
      const again = await take(consumer, 5);
      equal(sorted(texts(again)), ["1", "3", "5", "7", "9"], "redelivered messages");
      check(Date.now() - startMs > 400, "too early");
      equal(
        again.map((m) => m.redeliveryCount),
        [1, 1, 1, 1, 1],
        "redelivery count",
      );
      await nothing(consumer);
    },
  },
  {
    name: "negative acknowledgement: backoff, and exclusive consumers",
    async run({ client, topic }) {
      const t = topic("backoff");
      const producer = await client.createProducer({ topic: t });
      const shared = await client.subscribe({
        topic: t,
        subscription: "sh",
        type: "Shared",
        negativeAckRedeliveryBackoff: multiplierRedeliveryBackoff({ minDelayMs: 200, maxDelayMs: 800 }),
      });
      const exclusive = await client.subscribe({ topic: t, subscription: "ex", negativeAckRedeliveryDelayMs: 200 });
      await producer.send("x");
      const delays: number[] = [];
      for (let n = 0; n < 4; n++) {
        const startMs = Date.now();
        const [m] = await take(shared, 1, { ack: false });
        delays.push(Date.now() - startMs);
        equal(m?.redeliveryCount, n, "redelivery count");
        shared.negativeAcknowledge(m as Message);
      }
      check((delays[1] ?? 0) >= 190 && (delays[2] ?? 0) >= 390 && (delays[3] ?? 0) >= 790, `delays ${delays}`);
      for (let n = 0; n < 3; n++) {
        const [m] = await take(exclusive, 1, { ack: false });
        equal(m?.redeliveryCount, 0, "redelivery count of an exclusive consumer");
        exclusive.negativeAcknowledge(m as Message);
      }
    },
  },
  {
    name: "acknowledgement timeout",
    async run({ client, topic, limits }) {
      const t = topic("acktimeout");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared", ackTimeoutMs: 1500 });
      const producer = await client.createProducer({ topic: t });
      await sendAll(producer, numbers(0, 3));
      const first = await take(consumer, 3, { ack: false });
      await consumer.acknowledge(first[1] as Message);
      const startMs = Date.now();
      const again = await take(consumer, 1);
      const tookMs = Date.now() - startMs;
      equal([...texts(again), ...(await takeRest(consumer, 1, ["1"], limits))], ["0", "2"], "redelivered messages");
      check(tookMs >= 1400, `too early, after ${tookMs} ms`);
      await nothing(consumer, 2000);
    },
  },
  {
    name: "dead letters",
    async run({ client, topic }) {
      const t = topic("dlqsource");
      const dlq = topic("dlq");
      const dead = await client.subscribe({ topic: dlq, subscription: "d" });
      const consumer = await client.subscribe({
        topic: t,
        subscription: "s",
        type: "Shared",
        negativeAckRedeliveryDelayMs: 200,
        deadLetterPolicy: { maxRedeliverCount: 2, deadLetterTopic: dlq, initialSubscriptionName: "init" },
      });
      const producer = await client.createProducer({ topic: t });
      const ids = await sendAll(producer, numbers(0, 5), (i) => ({
        properties: { i: String(i) },
        key: `k${i}`,
        eventTime: 7,
      }));
      const seen = new Map<string, number>();
      for (let i = 0; i < 15; i++) {
        const m = await consumer.receive(20_000);
        const before = seen.get(m.text()) ?? 0;
        equal(m.redeliveryCount, before, "redelivery count");
        seen.set(m.text(), before + 1);
        consumer.negativeAcknowledge(m);
      }
      equal([...seen.values()], [3, 3, 3, 3, 3], "deliveries of each");
      const letters = await take(dead, 5);
      equal(sorted(texts(letters)), numbers(0, 5), "dead letters");
      for (const m of letters) {
        const i = Number(m.text());
        const { i: own, REAL_TOPIC, REAL_SUBSCRIPTION, ORIGIN_MESSAGE_ID } = m.properties;
        const told = [own, REAL_TOPIC, REAL_SUBSCRIPTION, ORIGIN_MESSAGE_ID];
        equal(told, [String(i), t, "s", String(ids[i])], "properties");
        equal([m.key, m.eventTime], [`k${i}`, 7], "key and event time");
      }
      await nothing(consumer);
      equal(
        (await take(await client.subscribe({ topic: dlq, subscription: "init" }), 5)).length,
        5,
        "initial subscription",
      );
    },
  },
  {
    name: "cumulative acknowledgement",
    async run({ client, topic }) {
      const t = topic("cumulative");
      let consumer = await client.subscribe({ topic: t, subscription: "s" });
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      await sendAll(producer, numbers(0, 20));
      const messages = await take(consumer, 20, { ack: false });
      await consumer.acknowledgeCumulative(messages[11] as Message);
      await consumer.close();
      consumer = await client.subscribe({ topic: t, subscription: "s" });
      equal(texts(await take(consumer, 8)), numbers(12, 20), "after an acknowledgement before close");
      const shared = await client.subscribe({
        topic: t,
        subscription: "sh",
        type: "Shared",
        initialPosition: "Earliest",
      });
      const [m] = await take(shared, 1, { ack: false });
      await rejects(shared.acknowledgeCumulative(m as Message), ["CumulativeAcknowledgementNotAllowed"], "on Shared");
    },
  },
  {
    name: "cumulative acknowledgement inside a batch",
    async run({ client, topic, limits }) {
      const t = topic("cumbatch");
      let consumer = await client.subscribe({ topic: t, subscription: "s", ackReceiptEnabled: true });
      const producer = await client.createProducer({ topic: t, batchingMaxPublishDelayMs: 200 });
      await sendAll(producer, numbers(0, 10));
      const messages = await take(consumer, 10, { ack: false });
      equal(messages[9]?.messageId.batchIndex, 9, "one batch");
      await consumer.acknowledgeCumulative(messages[5] as Message);
      await consumer.close();
      consumer = await client.subscribe({ topic: t, subscription: "s" });
      equal(await takeRest(consumer, 4, numbers(0, 6), limits), numbers(6, 10), "from the next index");
    },
  },
  {
    name: "unload after acknowledging parts of a batch",
    async run({ client, topic, admin }) {
      const t = topic("partsunload");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared", ackReceiptEnabled: true });
      const producer = await client.createProducer({ topic: t, batchingMaxPublishDelayMs: 200 });
      await sendAll(producer, numbers(0, 10));
      await sendAll(producer, numbers(10, 20));
      const messages = await take(consumer, 20, { ack: false });
      await Promise.all(messages.slice(0, 14).map((m) => consumer.acknowledge(m)));
      await unloadAfterAcks(admin, t);
      // Pulsar 4.2.4 can forget acknowledged parts of a batch during an unload and deliver the whole batch.
      // Acknowledgements of whole entries are kept.
      const got: string[] = [];
      while (!got.includes("19")) got.push(...texts(await take(consumer, 1)));
      equal(
        got.filter((text) => Number(text) >= 14),
        numbers(14, 20),
        "unacknowledged messages",
      );
      check(
        got.every((text) => Number(text) >= 10),
        `of the first batch: ${got}`,
      );
    },
  },
  {
    name: "acknowledgement of parts of a batch",
    async run({ client, topic, limits }) {
      const t = topic("parts");
      const open = (): Promise<Consumer> => client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      let consumer = await open();
      const producer = await client.createProducer({
        topic: t,
        batchingMaxMessages: 10,
        batchingMaxPublishDelayMs: 300,
      });
      await sendAll(producer, numbers(0, 10));
      const messages = await take(consumer, 10, { ack: false });
      equal(messages[9]?.messageId.batchIndex, 9, "one batch");
      for (const m of messages) if (Number(m.text()) % 2 === 0) await consumer.acknowledge(m);
      await consumer.close();
      consumer = await open();
      const again = await takeRest(consumer, 5, ["0", "2", "4", "6", "8"], limits);
      equal(sorted(again), ["1", "3", "5", "7", "9"], "redelivered messages");
    },
  },
  {
    name: "batch of 3 with two acknowledged messages and a negative acknowledgement",
    async run({ client, topic, limits }) {
      const t = topic("three");
      const consumer = await client.subscribe({
        topic: t,
        subscription: "s",
        type: "Shared",
        negativeAckRedeliveryDelayMs: 300,
      });
      const producer = await client.createProducer({ topic: t, batchingMaxPublishDelayMs: 200 });
      await sendAll(producer, ["0", "1", "2"]);
      const [a, b, c] = (await take(consumer, 3, { ack: false })) as [Message, Message, Message];
      await consumer.acknowledge(a);
      consumer.negativeAcknowledge(b);
      await consumer.acknowledge(c.messageId);
      equal(await takeRest(consumer, 1, ["0", "2"], limits), ["1"], "redelivered messages");
    },
  },
  {
    name: "permits with partly acknowledged batches",
    async run({ client, topic, limits }) {
      const t = topic("permits");
      const consumer = await client.subscribe({
        topic: t,
        subscription: "s",
        type: "Shared",
        receiverQueueSize: 5,
        negativeAckRedeliveryDelayMs: 50,
        // Pulsar 2.10 resets the redelivery count of a batch whenever a part of it is acknowledged.
        batchIndexAckEnabled: !limits.isPulsar2,
      });
      const producer = await client.createProducer({
        topic: t,
        batchingMaxMessages: 5,
        batchingMaxPublishDelayMs: 200,
      });
      const bodies = numbers(0, 100);
      await sendAll(producer, bodies);
      const done: string[] = [];
      while (done.length < 100) {
        const m = await consumer.receive(20_000);
        if (m.redeliveryCount < Number(m.text()) % 5) consumer.negativeAcknowledge(m);
        else {
          await consumer.acknowledge(m);
          if (!done.includes(m.text())) done.push(m.text());
        }
      }
      equal(sorted(done), sorted(bodies), "acknowledged messages");
    },
  },
  {
    name: "confirmed acknowledgement",
    async run({ client, topic }) {
      const t = topic("receipt");
      const open = (): Promise<Consumer> => client.subscribe({ topic: t, subscription: "s", ackReceiptEnabled: true });
      const consumer = await open();
      const producer = await client.createProducer({ topic: t });
      await sendAll(producer, numbers(0, 50));
      await Promise.all((await take(consumer, 50, { ack: false })).map((m) => consumer.acknowledge(m)));
      await consumer.close();
      await nothing(await open());
    },
  },
];
