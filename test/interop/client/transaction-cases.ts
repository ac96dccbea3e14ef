import { adminPath, type Case, check, equal, nothing, numbers, rejects, sendAll, take, texts, until } from "./kit.ts";

export const TRANSACTIONS: readonly Case[] = [
  {
    name: "transaction: messages are delivered after a commit and never after an abort",
    async run({ client, topic }) {
      for (const batchingEnabled of [false, true]) {
        const t = topic(`txn-produce-${batchingEnabled}`);
        const consumer = await client.subscribe({ topic: t, subscription: "s" });
        const producer = await client.createProducer({ topic: t, batchingEnabled });
        const aborted = await client.newTransaction({ timeoutMs: 30_000 });
        await sendAll(producer, ["x", "y"], () => ({ transaction: aborted }));
        await nothing(consumer, 500);
        await aborted.abort();
        equal(aborted.state, "ABORTED", "state");
        const transaction = await client.newTransaction();
        const sent = sendAll(producer, numbers(0, 10), () => ({ transaction }));
        const outside = producer.send("outside");
        await Promise.all([sent, outside]);
        await transaction.commit();
        equal(transaction.state, "COMMITTED", "state");
        equal(texts(await take(consumer, 11)).sort(), [...numbers(0, 10), "outside"].sort(), "delivered messages");
        await nothing(consumer, 300);
      }
    },
  },
  {
    name: "transaction: aborted and open messages stay hidden behind plain ones and after an unload",
    async run({ client, topic, admin }) {
      const t = topic("txn-hidden");
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      await admin("PUT", `${adminPath(t)}/subscription/s`);
      const aborted = await client.newTransaction();
      await producer.send({ data: "aborted", transaction: aborted });
      await aborted.abort();
      await producer.send("plain");
      await admin("PUT", `${adminPath(t)}/unload`);
      const open = await client.newTransaction();
      await producer.send({ data: "open", transaction: open });
      await producer.send("behind");
      const consumer = await client.subscribe({ topic: t, subscription: "s" });
      equal(texts(await take(consumer, 1)), ["plain"], "before the commit");
      await nothing(consumer);
      await open.commit();
      equal(texts(await take(consumer, 2)), ["open", "behind"], "after the commit");
    },
  },
  {
    name: "transaction: messages are acknowledged by a commit and redelivered after an abort",
    async run({ client, topic, admin }) {
      const t = topic("txn-ack");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      const producer = await client.createProducer({ topic: t });
      await sendAll(producer, numbers(0, 5));
      const aborted = await client.newTransaction();
      for (const m of await take(consumer, 5, { ack: false })) await consumer.acknowledge(m, { transaction: aborted });
      await aborted.abort();
      const again = await take(consumer, 5, { ack: false });
      equal(texts(again).sort(), numbers(0, 5), "redelivered messages");
      const committed = await client.newTransaction();
      for (const m of again) await consumer.acknowledge(m, { transaction: committed });
      await committed.commit();
      await until("an empty backlog", 20_000, async () => {
        const stats = (await admin("GET", `${adminPath(t)}/stats`)) as {
          subscriptions: Record<string, { msgBacklog: number }>;
        };
        return stats.subscriptions.s?.msgBacklog === 0;
      });
    },
  },
  {
    name: "transaction: cumulative acknowledgement",
    async run({ client, topic }) {
      const t = topic("txn-cumulative");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Failover" });
      const producer = await client.createProducer({ topic: t, batchingEnabled: false });
      await sendAll(producer, numbers(0, 6));
      const messages = await take(consumer, 6, { ack: false });
      const transaction = await client.newTransaction();
      await consumer.acknowledgeCumulative(messages[3] as (typeof messages)[number], { transaction });
      await transaction.commit();
      await consumer.close();
      const next = await client.subscribe({ topic: t, subscription: "s", type: "Failover" });
      equal(texts(await take(next, 2)), numbers(4, 6), "remaining messages");
    },
  },
  {
    name: "transaction: consume, transform and produce with partitions",
    async run({ client, topic, admin }) {
      const [from, to] = [topic("txn-from"), topic("txn-to")];
      await admin("PUT", `${adminPath(to)}/partitions`, 3);
      const consumer = await client.subscribe({ topic: from, subscription: "s", initialPosition: "Earliest" });
      const sink = await client.subscribe({ topic: to, subscription: "s" });
      const producer = await client.createProducer({ topic: to });
      await sendAll(await client.createProducer({ topic: from }), numbers(0, 20));
      await using transaction = await client.newTransaction();
      for (const m of await take(consumer, 20, { ack: false })) {
        await producer.send({ data: `${m.text()}!`, key: m.text(), transaction });
        await consumer.acknowledge(m, { transaction });
      }
      await transaction.commit();
      equal(
        texts(await take(sink, 20)).sort(),
        numbers(0, 20)
          .map((n) => `${n}!`)
          .sort(),
        "transformed",
      );
    },
  },
  {
    name: "transaction: two transactions cannot acknowledge the same message",
    async run({ client, topic }) {
      const t = topic("txn-conflict");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      await (await client.createProducer({ topic: t })).send("x");
      const message = await consumer.receive(20_000);
      const [first, second] = [await client.newTransaction(), await client.newTransaction()];
      await consumer.acknowledge(message, { transaction: first });
      await rejects(consumer.acknowledge(message, { transaction: second }), ["TransactionConflict"], "the second");
      await rejects(second.commit(), ["TransactionHasFailedOperation"], "committing it");
      equal(second.state, "ABORTED", "the second is aborted");
      await first.commit();
    },
  },
  {
    name: "transaction: a whole batch does not commit while another transaction holds its first message",
    async run({ client, topic }) {
      const t = topic("txn-held-part");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      const producer = await client.createProducer({ topic: t, batchingMaxPublishDelayMs: 500 });
      for (const batch of [["a", "b"], ["alone"]]) await sendAll(producer, batch);
      const messages = await take(consumer, 3, { ack: false });
      const [first, second] = [await client.newTransaction(), await client.newTransaction()];
      await consumer.acknowledge(messages[0], { transaction: first });
      await rejects(consumer.acknowledge(messages, { transaction: second }), ["TransactionConflict"], "the batch");
      await rejects(second.commit(), ["TransactionHasFailedOperation"], "its commit");
      await first.commit();
      equal(texts(await take(consumer, 2)).sort(), ["alone", "b"], "the other messages");
    },
  },
  {
    name: "transaction: a conflict in a batch names the messages that are already acknowledged",
    async run({ client, topic, limits }) {
      const t = topic("txn-batch-conflict");
      const consumer = await client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      const producer = await client.createProducer({ topic: t, batchingMaxPublishDelayMs: 500 });
      for (const batch of [numbers(0, 70), ["alone"], ["a", "b"]]) await sendAll(producer, batch);
      const messages = await take(consumer, 73, { ack: false });
      equal(messages[0]?.messageId.batchSize, 70, "the size of the batch");
      const failures = async (transaction, some) => {
        const results = await Promise.allSettled(some.map((message) => consumer.acknowledge(message, { transaction })));
        return results.flatMap((result, i) =>
          result.status === "rejected" ? [[some[i].text(), result.reason.code]] : [],
        );
      };
      const [first, second] = [await client.newTransaction(), await client.newTransaction()];
      const held = [messages[3], messages[65]];
      equal(await failures(first, held), [], "failures in the first transaction");
      const conflicts = held.map((message) => [message.text(), "TransactionConflict"]);
      equal(await failures(second, held), conflicts, "failures while the first is open");
      await second.abort();
      await first.commit();
      const third = await client.newTransaction();
      // A broker without batch indexes answers as if a transaction still held the batch, so the client repeats no part of it.
      // The last message has a request of its own, which succeeds.
      const named = limits.keepsBatchIndexes ? conflicts : numbers(0, 69).map((text) => [text, "TransactionConflict"]);
      equal(await failures(third, messages), named, "failures after its commit");
      await third.abort();
      const last = await client.newTransaction();
      const others = messages.filter((message) => !held.includes(message));
      equal(await failures(last, others), [], "failures among the other messages");
      await last.commit();
      await consumer.close();
      await producer.send("next");
      const again = await client.subscribe({ topic: t, subscription: "s", type: "Shared" });
      equal(texts(await take(again, 1)), ["next"], "the next message");
    },
  },
  {
    name: "transaction: an expired transaction is aborted",
    async run({ client, topic }) {
      const t = topic("txn-timeout");
      const consumer = await client.subscribe({ topic: t, subscription: "s" });
      const producer = await client.createProducer({ topic: t });
      // Pulsar holds a topic's first message in a transaction until its buffer is ready, which can take seconds. If the
      // transaction expires meanwhile, the message follows the abort, and blocks all later ones.
      const first = await client.newTransaction();
      await producer.send({ data: "first", transaction: first });
      await first.commit();
      equal(texts(await take(consumer, 1)), ["first"], "the committed message");
      const transaction = await client.newTransaction({ timeoutMs: 3000 });
      await producer.send({ data: "never", transaction });
      await producer.send("after");
      await until("the transaction to expire", 20_000, () => transaction.state === "TIMED_OUT");
      await rejects(transaction.commit(), ["InvalidTxnStatus"], "commit");
      await rejects(producer.send({ data: "late", transaction }), ["InvalidTxnStatus"], "a late send");
      equal(texts(await take(consumer, 1, { ms: 20_000 })), ["after"], "delivered messages");
    },
  },
  {
    name: "transaction: a finished transaction rejects further calls",
    async run({ client, topic }) {
      const producer = await client.createProducer({ topic: topic("txn-ended") });
      const transaction = await client.newTransaction();
      await producer.send({ data: "x", transaction });
      await transaction.commit();
      await rejects(producer.send({ data: "y", transaction }), ["InvalidTxnStatus"], "a send");
      await rejects(transaction.abort(), ["InvalidTxnStatus"], "an abort");
      check(String(transaction.id).startsWith("("), "its id");
    },
  },
];
