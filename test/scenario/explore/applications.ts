// Small applications, each in a wrong and a right form. Both forms pass an ordinary test.
import assert from "node:assert/strict";
import type { Behaviour, Exploration, ExploreOptions, TestCluster } from "@pulsewire/server/testing";
import type { Table } from "./backends.ts";
import type { Host, Received, Subscription } from "./styles.ts";

/** What an application is built from. */
export interface Parts extends Pick<Exploration, "launch"> {
  readonly t: TestCluster;
  readonly isRight: boolean;
  table(): Table;
  /** Handles each message, and acknowledges it afterwards. Default for `host`: the process of the test. */
  consume(subscription: Subscription, handle: (message: Received) => unknown, host?: Host): Promise<unknown>;
  /** Leaves a slow application the time to handle one message before the next is sent. */
  pause(): Promise<void>;
}

export interface Application {
  readonly name: string;
  readonly options?: ExploreOptions;
  /** The behaviours that can expose the wrong form. */
  readonly causes: readonly Behaviour[];
  /** Whether it needs more than `compat` has. */
  readonly needsOwnApi?: true;
  /** Whether the timing of real I/O can expose the wrong form, even without a disturbance. */
  readonly races?: true;
  /** Starts the application and sends its messages. Resolves with the assertions. */
  start(parts: Parts): Promise<() => unknown>;
}

type Own = NonNullable<Received["own"]>;

const REPEATS: readonly Behaviour[] = ["lost-acknowledgement", "reconnection", "topic-move"];
const REORDERS: readonly Behaviour[] = ["slow-delivery", "slow-send"];

async function sendEach(t: TestCluster, topic: string, ...texts: string[]): Promise<void> {
  const producer = await t.client.createProducer({ topic });
  for (const text of texts) await producer.send(text);
}

export const APPLICATIONS: readonly Application[] = [
  {
    name: "a counter",
    causes: [...REPEATS, "lost-receipt"],
    async start({ t, isRight, consume }) {
      const seen = new Set<string>();
      let count = 0;
      await consume({ topic: "clicks", subscription: "counter" }, ({ text }) => {
        if (isRight && seen.has(text)) return;
        seen.add(text);
        count++;
      });
      await sendEach(t, "clicks", ...Array.from({ length: 10 }, (_, i) => `click-${i}`));
      return () => assert.equal(count, 10);
    },
  },
  {
    name: "a mailer that remembers message ids",
    causes: ["lost-receipt"],
    async start({ t, isRight, consume }) {
      const sent = new Map<string, string>();
      await consume({ topic: "mails", subscription: "mailer", type: "Shared" }, ({ text, id }) =>
        sent.set(isRight ? text : id, text),
      );
      await sendEach(t, "mails", "welcome ada", "welcome ben");
      return () => assert.deepEqual([...sent.values()].sort(), ["welcome ada", "welcome ben"]);
    },
  },
  {
    name: "an outbox",
    options: { include: ["crash"] },
    causes: ["crash"],
    async start({ isRight, launch, table, consume }) {
      const outbox = table();
      const shipped = new Set<string>();
      for (const id of ["order-1", "order-2", "order-3"]) await outbox.put(id);
      await consume({ topic: "orders", subscription: "shipping" }, ({ text }) => shipped.add(text));
      await launch(async ({ client, durable }) => {
        const rows = durable(outbox, "outbox");
        const producer = await client.createProducer({ topic: "orders" });
        for (const id of await rows.keys()) {
          if (!isRight) await rows.delete(id);
          await producer.send(id);
          if (isRight) await rows.delete(id);
        }
      });
      return () => assert.equal(shipped.size, 3);
    },
  },
  {
    name: "a cache fed by two topics",
    causes: [...REORDERS, ...REPEATS, "lost-receipt"],
    races: true,
    async start({ t, isRight, consume, pause }) {
      const [cache, removed] = [new Set<string>(), new Set<string>()];
      await consume({ topic: "added", subscription: "cache" }, ({ text }) => {
        if (!isRight || !removed.has(text)) cache.add(text);
      });
      await consume({ topic: "removed", subscription: "cache" }, ({ text }) => {
        removed.add(text);
        cache.delete(text);
      });
      await sendEach(t, "added", "apple", "pear");
      await pause();
      await sendEach(t, "removed", "apple");
      return () => assert.deepEqual([...cache], ["pear"]);
    },
  },
  {
    name: "a saga",
    causes: ["slow-receipt", "lost-receipt"],
    async start({ t, isRight, consume }) {
      const states = new Map<string, string>();
      const payments = await t.client.createProducer({ topic: "pay" });
      const answers = await t.client.createProducer({ topic: "paid" });
      await consume({ topic: "pay", subscription: "bank" }, ({ text }) => answers.send(text));
      await consume({ topic: "paid", subscription: "saga" }, ({ text }) => {
        if (states.get(text) === "paying") states.set(text, "done");
      });
      await consume({ topic: "orders", subscription: "saga" }, async ({ text }) => {
        if (states.has(text)) return;
        if (isRight) states.set(text, "paying");
        await payments.send(text);
        if (!isRight) states.set(text, "paying");
      });
      await sendEach(t, "orders", "order-1");
      return () => assert.equal(states.get("order-1"), "done");
    },
  },
  {
    name: "acknowledging before the work is done",
    options: { include: ["crash", "failed-call"] },
    causes: ["crash", "failed-call"],
    async start({ t, isRight, launch, table, consume }) {
      const invoices = table();
      await launch((instance) => {
        const bill = async ({ text, acknowledge }: Received): Promise<void> => {
          if (!isRight) await acknowledge();
          await instance.durable(invoices, "invoices").put(text);
        };
        return consume({ topic: "orders", subscription: "billing", type: "Shared" }, bill, instance);
      });
      await sendEach(t, "orders", "order-1", "order-2");
      return async () => assert.equal((await invoices.keys()).length, 2);
    },
  },
  {
    name: "order across partitions",
    causes: [...REORDERS, ...REPEATS, "lost-receipt"],
    async start({ t, isRight, consume }) {
      await t.admin.topics.createPartitioned("prices", 3);
      const seen = new Set<string>();
      let price = 0;
      await consume({ topic: "prices", subscription: "shop" }, ({ text }) => {
        // An earlier price can arrive again although the acknowledgement of a later one is stored.
        if (seen.has(text)) return;
        seen.add(text);
        price = Number(text);
      });
      const producer = await t.client.createProducer({ topic: "prices", batchingEnabled: false });
      for (const data of ["1", "2", "3", "4"]) await producer.send({ data, ...(isRight ? { key: "apple" } : {}) });
      return () => assert.equal(price, 4);
    },
  },
  {
    name: "totals of keys in each consumer",
    causes: ["takeover", "reconnection", "lost-acknowledgement", "topic-move"],
    async start({ t, isRight, consume }) {
      const [shared, totals] = [new Map<string, Set<string>>(), new Map<string, number>()];
      for (const consumerName of ["ada", "ben"]) {
        const items = isRight ? shared : new Map<string, Set<string>>();
        await consume({ topic: "carts", subscription: "totals", type: "Key_Shared", consumerName }, (message) => {
          const key = message.key as string;
          const cart = (items.get(key) ?? new Set<string>()).add(message.text);
          items.set(key, cart);
          totals.set(key, cart.size);
        });
      }
      const producer = await t.client.createProducer({ topic: "carts", batchingEnabled: false });
      for (const data of ["apple", "pear", "plum"]) await producer.send({ key: "cart-1", data });
      return () => assert.equal(totals.get("cart-1"), 3);
    },
  },
  {
    name: "workers of a Shared subscription",
    causes: [...REORDERS, ...REPEATS, "takeover", "lost-receipt"],
    races: true,
    async start({ t, isRight, consume, pause }) {
      let version = 0;
      for (const consumerName of ["ada", "ben"]) {
        await consume({ topic: "profiles", subscription: "index", type: "Shared", consumerName }, ({ text }) => {
          version = isRight ? Math.max(version, Number(text)) : Number(text);
        });
      }
      await sendEach(t, "profiles", "1", "2", "3");
      await pause();
      await sendEach(t, "profiles", "4");
      return () => assert.equal(version, 4);
    },
  },
  {
    name: "a report that expects one batch",
    causes: ["batch-split"],
    needsOwnApi: true,
    async start({ t, isRight, consume }) {
      const lines = new Set<string>();
      let reported = 0;
      await consume({ topic: "lines", subscription: "report" }, ({ text, own }) => {
        lines.add(text);
        const { batchIndex, batchSize } = (own as Own).message.messageId;
        const isLast = isRight ? text === "total" : batchIndex === batchSize - 1;
        if (isLast) reported ||= lines.size;
      });
      const producer = await t.client.createProducer({ topic: "lines" });
      await Promise.all(["apples", "pears", "total"].map((line) => producer.send(line)));
      return () => assert.equal(reported, 3);
    },
  },
  {
    name: "a reservation that is undone after a timeout",
    options: { include: ["timeout"] },
    causes: ["timeout"],
    async start({ t, isRight, consume }) {
      const [reserved, shipped] = [new Set<string>(), new Set<string>()];
      await consume({ topic: "ship", subscription: "warehouse" }, ({ text }) => shipped.add(text));
      const producer = await t.client.createProducer({ topic: "ship" });
      const order = async (item: string): Promise<unknown> => {
        reserved.add(item);
        return producer.send(item).catch(() => (isRight ? order(item) : reserved.delete(item)));
      };
      await order("apples");
      return () => assert.deepEqual(shipped, reserved);
    },
  },
  {
    name: "a transaction with an effect outside Pulsar",
    options: { include: ["abort"], exclude: ["lost-receipt"] },
    causes: ["abort", ...REPEATS],
    needsOwnApi: true,
    async start({ t, isRight, consume }) {
      const charges: string[] = [];
      const receipts = await t.client.createProducer({ topic: "receipts" });
      await consume({ topic: "orders", subscription: "billing", type: "Shared" }, async ({ text, own }) => {
        const { message, consumer } = own as Own;
        const transaction = await t.client.newTransaction();
        try {
          if (!isRight || !charges.includes(text)) charges.push(text);
          await receipts.send({ data: text, transaction });
          await consumer.acknowledge(message, { transaction });
          await transaction.commit();
        } catch (error) {
          await transaction.abort().catch(() => undefined);
          throw error;
        }
      });
      await sendEach(t, "orders", "order-1", "order-2");
      return async () => {
        assert.deepEqual(charges.toSorted(), ["order-1", "order-2"]);
        assert.equal((await t.messages("receipts")).length, 2);
      };
    },
  },
];
