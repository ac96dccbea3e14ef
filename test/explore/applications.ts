// Small applications, each in a wrong and a right form. Both forms pass an ordinary test.
import assert from "node:assert/strict";
import type { Consumer, Message, PulsarClient } from "@pulsewire/client";
import type { Behaviour, Exploration, ExploreOptions, TestCluster } from "@pulsewire/server/testing";

export interface Application {
  readonly name: string;
  readonly options?: ExploreOptions;
  /** The behaviours that can expose the wrong form. */
  readonly causes: readonly Behaviour[];
  test(t: TestCluster, isRight: boolean, exploration: Exploration): Promise<void>;
}

const REPEATS: readonly Behaviour[] = ["lost-acknowledgement", "reconnection", "topic-move"];
const REORDERS: readonly Behaviour[] = ["slow-delivery", "slow-send"];

/** Handles each message with a listener, and acknowledges it afterwards. */
function handle(
  client: PulsarClient,
  options: Omit<Parameters<PulsarClient["subscribe"]>[0], "messageListener">,
  handler: (message: Message) => unknown,
): Promise<Consumer> {
  return client.subscribe({
    ...options,
    messageListener: async (message: Message, consumer: Consumer) => {
      await handler(message);
      await consumer.acknowledge(message);
    },
  });
}

async function sendEach(t: TestCluster, topic: string, ...texts: string[]): Promise<void> {
  const producer = await t.client.createProducer({ topic });
  for (const text of texts) await producer.send(text);
}

/** A database in memory, whose calls are asynchronous. */
class Table {
  readonly rows = new Map<string, string>();

  async put(key: string, value: string): Promise<void> {
    this.rows.set(key, value);
  }

  async delete(key: string): Promise<void> {
    this.rows.delete(key);
  }

  async keys(): Promise<string[]> {
    return [...this.rows.keys()];
  }
}

export const APPLICATIONS: readonly Application[] = [
  {
    name: "a counter",
    causes: [...REPEATS, "lost-receipt"],
    async test(t, isRight) {
      const seen = new Set<string>();
      let count = 0;
      await handle(t.client, { topic: "clicks", subscription: "counter" }, (message) => {
        if (isRight && seen.has(message.text())) return;
        seen.add(message.text());
        count++;
      });
      await sendEach(t, "clicks", ...Array.from({ length: 10 }, (_, i) => `click-${i}`));
      await t.settle();
      assert.equal(count, 10);
    },
  },
  {
    name: "a mailer that remembers message ids",
    causes: ["lost-receipt"],
    async test(t, isRight) {
      const sent = new Map<string, string>();
      const consumer = await t.client.subscribe({ topic: "mails", subscription: "mailer", type: "Shared" });
      void consumer.run((message) => void sent.set(isRight ? message.text() : `${message.messageId}`, message.text()));
      await sendEach(t, "mails", "welcome ada", "welcome ben");
      await t.settle();
      assert.deepEqual([...sent.values()].sort(), ["welcome ada", "welcome ben"]);
    },
  },
  {
    name: "an outbox",
    options: { include: ["crash"] },
    causes: ["crash"],
    async test(t, isRight, { launch }) {
      const outbox = new Table();
      for (const id of ["order-1", "order-2", "order-3"]) await outbox.put(id, id);
      await launch(async ({ client, durable }) => {
        const table = durable(outbox, "outbox");
        const producer = await client.createProducer({ topic: "orders" });
        for (const id of await table.keys()) {
          if (!isRight) await table.delete(id);
          await producer.send(id);
          if (isRight) await table.delete(id);
        }
      });
      await t.settle();
      assert.equal(new Set((await t.messages("orders")).map((message) => message.text())).size, 3);
    },
  },
  {
    name: "a cache fed by two topics",
    causes: [...REORDERS, ...REPEATS, "lost-receipt"],
    async test(t, isRight) {
      const [cache, removed] = [new Set<string>(), new Set<string>()];
      await handle(t.client, { topic: "added", subscription: "cache" }, (message) => {
        if (!isRight || !removed.has(message.text())) cache.add(message.text());
      });
      await handle(t.client, { topic: "removed", subscription: "cache" }, (message) => {
        removed.add(message.text());
        cache.delete(message.text());
      });
      await sendEach(t, "added", "apple", "pear");
      await sendEach(t, "removed", "apple");
      await t.settle();
      assert.deepEqual([...cache], ["pear"]);
    },
  },
  {
    name: "a saga",
    causes: ["slow-receipt", "lost-receipt"],
    async test(t, isRight) {
      const states = new Map<string, string>();
      const payments = await t.client.createProducer({ topic: "pay" });
      const answers = await t.client.createProducer({ topic: "paid" });
      await handle(t.client, { topic: "pay", subscription: "bank" }, (message) => answers.send(message.text()));
      await handle(t.client, { topic: "paid", subscription: "saga" }, (message) => {
        if (states.get(message.text()) === "paying") states.set(message.text(), "done");
      });
      await handle(t.client, { topic: "orders", subscription: "saga" }, async (message) => {
        if (states.has(message.text())) return;
        if (isRight) states.set(message.text(), "paying");
        await payments.send(message.text());
        if (!isRight) states.set(message.text(), "paying");
      });
      await sendEach(t, "orders", "order-1");
      await t.settle();
      assert.equal(states.get("order-1"), "done");
    },
  },
  {
    name: "acknowledging before the work is done",
    options: { include: ["crash"] },
    causes: ["crash"],
    async test(t, isRight, { launch }) {
      const invoices = new Table();
      await launch(({ client, durable }) =>
        client.subscribe({
          topic: "orders",
          subscription: "billing",
          messageListener: async (message, consumer) => {
            if (!isRight) await consumer.acknowledge(message);
            await durable(invoices, "invoices").put(message.text(), "billed");
            if (isRight) await consumer.acknowledge(message);
          },
        }),
      );
      await sendEach(t, "orders", "order-1", "order-2");
      await t.settle();
      assert.equal(invoices.rows.size, 2);
    },
  },
  {
    name: "order across partitions",
    causes: [...REORDERS, ...REPEATS, "lost-receipt"],
    async test(t, isRight) {
      await t.admin.topics.createPartitioned("prices", 3);
      const seen = new Set<string>();
      let price = 0;
      await handle(t.client, { topic: "prices", subscription: "shop" }, (message) => {
        // An earlier price can arrive again although the acknowledgement of a later one is stored.
        if (seen.has(message.text())) return;
        seen.add(message.text());
        price = Number(message.text());
      });
      const producer = await t.client.createProducer({ topic: "prices", batchingEnabled: false });
      for (const data of ["1", "2", "3", "4"]) await producer.send({ data, ...(isRight ? { key: "apple" } : {}) });
      await t.settle();
      assert.equal(price, 4);
    },
  },
  {
    name: "totals of keys in each consumer",
    causes: ["takeover", "reconnection", "lost-acknowledgement", "topic-move"],
    async test(t, isRight) {
      const [shared, totals] = [new Map<string, Set<string>>(), new Map<string, number>()];
      for (const consumerName of ["ada", "ben"]) {
        const items = isRight ? shared : new Map<string, Set<string>>();
        await handle(
          t.client,
          { topic: "carts", subscription: "totals", type: "Key_Shared", consumerName },
          (message) => {
            const cart = (items.get(message.key as string) ?? new Set<string>()).add(message.text());
            items.set(message.key as string, cart);
            totals.set(message.key as string, cart.size);
          },
        );
      }
      const producer = await t.client.createProducer({ topic: "carts", batchingEnabled: false });
      for (const data of ["apple", "pear", "plum"]) await producer.send({ key: "cart-1", data });
      await t.settle();
      assert.equal(totals.get("cart-1"), 3);
    },
  },
  {
    name: "workers of a Shared subscription",
    causes: [...REORDERS, ...REPEATS, "takeover", "lost-receipt"],
    async test(t, isRight) {
      let version = 0;
      for (const consumerName of ["ada", "ben"]) {
        await handle(
          t.client,
          { topic: "profiles", subscription: "index", type: "Shared", consumerName },
          (message) => {
            version = isRight ? Math.max(version, Number(message.text())) : Number(message.text());
          },
        );
      }
      await sendEach(t, "profiles", "1", "2", "3", "4");
      await t.settle();
      assert.equal(version, 4);
    },
  },
  {
    name: "a report that expects one batch",
    causes: ["batch-split"],
    async test(t, isRight) {
      const lines = new Set<string>();
      let reported = 0;
      await handle(t.client, { topic: "lines", subscription: "report" }, (message) => {
        lines.add(message.text());
        const { batchIndex, batchSize } = message.messageId;
        const isLast = isRight ? message.text() === "total" : batchIndex === batchSize - 1;
        if (isLast) reported ||= lines.size;
      });
      const producer = await t.client.createProducer({ topic: "lines" });
      await Promise.all(["apples", "pears", "total"].map((line) => producer.send(line)));
      await t.settle();
      assert.equal(reported, 3);
    },
  },
  {
    name: "a reservation that is undone after a timeout",
    options: { include: ["timeout"] },
    causes: ["timeout"],
    async test(t, isRight) {
      const [reserved, shipped] = [new Set<string>(), new Set<string>()];
      await handle(t.client, { topic: "ship", subscription: "warehouse" }, (message) => shipped.add(message.text()));
      const producer = await t.client.createProducer({ topic: "ship" });
      const order = async (item: string): Promise<unknown> => {
        reserved.add(item);
        return producer.send(item).catch(() => (isRight ? order(item) : reserved.delete(item)));
      };
      await order("apples");
      await t.settle();
      assert.deepEqual(shipped, reserved);
    },
  },
  {
    name: "a transaction with an effect outside Pulsar",
    options: { include: ["abort"], exclude: ["lost-receipt"] },
    causes: ["abort", ...REPEATS],
    async test(t, isRight) {
      const charges: string[] = [];
      const receipts = await t.client.createProducer({ topic: "receipts" });
      await t.client.subscribe({
        topic: "orders",
        subscription: "billing",
        type: "Shared",
        messageListener: async (message, consumer) => {
          const transaction = await t.client.newTransaction();
          try {
            if (!isRight || !charges.includes(message.text())) charges.push(message.text());
            await receipts.send({ data: message.text(), transaction });
            await consumer.acknowledge(message, { transaction });
            await transaction.commit();
          } catch {
            await transaction.abort().catch(() => undefined);
            consumer.negativeAcknowledge(message);
          }
        },
      });
      await sendEach(t, "orders", "order-1", "order-2");
      await t.settle();
      assert.deepEqual(charges.sort(), ["order-1", "order-2"]);
      assert.equal((await t.messages("receipts")).length, 2);
    },
  },
];
