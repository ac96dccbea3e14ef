import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  defineTopic,
  jsonSchema,
  type Message,
  MessageId,
  type SubscriptionDefinition,
  type Transaction,
} from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { QUEUE_ROWS } from "./queue-rows.ts";
import { requestsByHand, requestsWithNest } from "./requests.ts";
import { each, type Order, orderOf, type Row, type Scene, type Work } from "./scene.ts";

const RETENTION = { retentionTimeInMinutes: 60, retentionSizeInMB: 100 };
const RESULTS = defineTopic("results");

const createTopics = ({ admin }: Scene, count: number): Promise<void> =>
  each(count, 20, (i) => admin.subscriptions.create(`t${i}`, "s", "earliest"));

/** Stores orders, by default with 1,000 different keys. */
async function storeOrders({ client }: Scene, count: number, hasKeys = true): Promise<void> {
  await using producer = await client.createProducer({ topic: "orders" });
  await each(count, 900, (i) => {
    const order = orderOf(i);
    return producer.send({ data: JSON.stringify(order), ...(hasKeys && { key: order.customer }) });
  });
}

async function storeBatches({ client }: Scene, count: number, size: number): Promise<void> {
  await using producer = await client.createProducer({
    topic: "orders",
    batchingMaxMessages: size,
    batchingMaxPublishDelayMs: 1000,
  });
  await each(count * size, size, (i) => producer.send(`order ${i}`));
}

function batchWorker({ client }: Scene, count: number, maxMessages: number, transaction: boolean): Work {
  return async () => {
    await using consumer = await client.subscribe({
      topic: "orders",
      subscription: `s-${transaction}`,
      type: "Shared",
    });
    const stop = new AbortController();
    const handled = new Set<string>();
    await consumer.runBatches(
      async (messages, { transaction }) => {
        await Promise.all(messages.map(() => client.send(RESULTS, "done", { transaction })));
        for (const { messageId } of messages) handled.add(String(messageId));
        if (handled.size === count) stop.abort();
      },
      { maxMessages, signal: stop.signal, ...(transaction && { transaction }) },
    );
  };
}

function workerInTransactions(meter: NonNullable<Row["meter"]>, ratioMax: number): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    const { client } = scene;
    await storeOrders(scene, count);
    await client.send(RESULTS, "first");
    const working = (transaction: boolean) => async () => {
      const options = { topic: "orders", subscription: `s-${transaction}`, schema: jsonSchema<Order>() };
      await using consumer = await client.subscribe({ ...options, type: "Key_Shared" });
      const stop = new AbortController();
      let left = count;
      await consumer.runBatches(
        async (messages, { transaction }) => {
          await Promise.all(messages.map(({ value }) => client.send(RESULTS, `${value.id}`, { transaction })));
          left -= messages.length;
          if (left <= 0) stop.abort();
        },
        { maxMessages: 500, signal: stop.signal, ...(transaction && { transaction }) },
      );
    };
    return { baseline: working(false), feature: working(true) };
  };
  const what = `a worker in transactions : without them, ${meter}; messages with changing keys`;
  return { what, size: 2000, meter, needsOptimizedCode: true, ratioMax, growthMax: 12, prepare };
}

/** Every twentieth message fails once. The baseline creates as many errors, but does not throw them. */
function failures(name: string, retryEnable: boolean): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    await storeOrders(scene, count, retryEnable);
    const working = async (throws: boolean): Promise<Work> => {
      const consumer = await scene.client.subscribe({
        topic: "orders",
        subscription: `s-${throws}`,
        type: "Shared",
        schema: jsonSchema<Order>(),
        negativeAckRedeliveryDelayMs: 20,
        deadLetterPolicy: { maxRedeliverCount: 5 },
        retryEnable,
      });
      const stop = new AbortController();
      const errors = new Map<number, Error>();
      let left = count;
      const handle = async ({ value: { id } }: Message<Order>): Promise<void> => {
        if (id % 20 === 7 && !errors.has(id)) {
          errors.set(id, new Error(`cannot bill ${id}`));
          if (throws) throw errors.get(id);
        }
        if (--left === 0) stop.abort();
      };
      return () => consumer.run(handle, { concurrency: 10, signal: stop.signal }).then(() => consumer.close());
    };
    return { baseline: await working(false), feature: await working(true) };
  };
  const what = `5 % failures ${name} : none, client; messages`;
  return { what, size: 1000, meter: "client", needsOptimizedCode: true, ratioMax: 2.5, growthMax: 12, prepare };
}

/** Writes a module with subscriptions. `definition` is an expression in `i`. */
function moduleOf({ folder }: Scene, name: string, count: number, definition: string): string {
  const file = join(folder, `${name}.mjs`);
  const text = `import { defineSubscription, defineTopic, jsonSchema } from "@pulsewire/client";
    ${definition.includes("z.") ? 'import * as z from "zod";' : ""}
    const shared = defineTopic("shared", { setup: {} });
    export default Array.from({ length: ${count} }, (_, i) => defineSubscription(${definition}));`;
  writeFileSync(file, text);
  return file;
}

/** Writes a module whose topics each have a schema, a retention and a subscription. */
function typedModuleOf(scene: Scene, count: number): string {
  const schema = 'jsonSchema(z.object({ id: z.string(), ["field" + i]: z.number().optional() }))';
  const setup = JSON.stringify({ policies: { retention: RETENTION } });
  const topic = `defineTopic("t" + i, { schema: ${schema}, key: (order) => order.id, setup: ${setup} })`;
  return moduleOf(scene, `typed-${count}`, count, `{ subscription: "s", type: "Shared", topic: ${topic} }`);
}

/** A test that uses only one definition. */
async function useOne({ client }: Pick<Scene, "client">, definition: SubscriptionDefinition<unknown>): Promise<void> {
  const consumer = await client.subscribe(definition);
  await client.send(definition.topic, { id: "a" });
  await consumer.acknowledge(await consumer.receive());
}

/** The ratio has no limit, because the clock makes fewer stops on a busy machine. */
function moves(what: string, size: number, workers: number, shortMs: number, longMs: number): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    const { client, time } = scene.stack.use(await startTestCluster({ clock: "virtual", network: "memory" }));
    await each(workers, 1, async (i) => {
      void (await client.subscribe({ topic: `t${i}`, subscription: "s", type: "Shared" })).run(() => undefined);
      await client.send(`t${i}`, "order");
    });
    const moving = (ms: number) => () => each(count, 1, () => time.advance(ms));
    return { baseline: moving(shortMs), feature: moving(longMs) };
  };
  return { what, size, growthMax: 15, prepare };
}

export const ROWS: readonly Row[] = [
  {
    what: "runBatches in transactions : without them; size of five batches",
    size: 100,
    ratioMax: 4,
    growthMax: 12,
    async prepare(scene, size) {
      await storeBatches(scene, 5, size);
      return { baseline: batchWorker(scene, 5 * size, size, false), feature: batchWorker(scene, 5 * size, size, true) };
    },
  },
  workerInTransactions("client", 1.8),
  workerInTransactions("server", 2.2),
  workerInTransactions("promises", 2.5),
  {
    what: "one transaction by hand : none; size of five batches",
    size: 100,
    ratioMax: 4,
    growthMax: 12,
    async prepare(scene, size) {
      await storeBatches(scene, 5, size);
      const { client } = scene;
      const work = async (subscription: string, transaction?: Transaction): Promise<void> => {
        await using consumer = await client.subscribe({ topic: "orders", subscription, type: "Shared" });
        await each(5 * size, 200, async () => {
          const message = await consumer.receive();
          await Promise.all([
            client.send(RESULTS, "done", { transaction }),
            consumer.acknowledge(message, { transaction }),
          ]);
        });
        await transaction?.commit();
      };
      return { baseline: () => work("without"), feature: async () => work("with", await client.newTransaction()) };
    },
  },
  failures("with negative acknowledgements", false),
  failures("with a retry topic", true),
  {
    what: "NestJS with 100 requests in flight : the same by hand, client; requests",
    size: 300,
    meter: "client",
    needsOptimizedCode: true,
    ratioMax: 2.5,
    growthMax: 12,
    async prepare(scene, count) {
      const asking = async (ask: (order: Order) => Promise<unknown>): Promise<Work> => {
        await ask(orderOf(0));
        return () => each(count, 100, (i) => ask(orderOf(i)));
      };
      return {
        baseline: await asking(await requestsByHand(scene)),
        feature: await asking(await requestsWithNest(scene)),
      };
    },
  },
  {
    what: "acknowledgements with gaps, descending : ascending, server; gaps",
    size: 5000,
    meter: "server",
    ratioMax: 5,
    growthMax: 15,
    async prepare({ client }, count) {
      await using producer = await client.createProducer({ topic: "orders", batchingEnabled: false });
      const ids: MessageId[] = [];
      await each(2 * count, 900, async () => ids.push(await producer.send("order")));
      const odd = ids.filter((_, i) => i % 2 === 1);
      const acknowledging = async (subscription: string, order: MessageId[]): Promise<Work> => {
        const consumer = await client.subscribe({ topic: "orders", subscription, ackReceiptEnabled: true });
        return () => each(count, 1000, (i) => consumer.acknowledge(order[i] as MessageId));
      };
      return { baseline: await acknowledging("up", odd), feature: await acknowledging("down", odd.toReversed()) };
    },
  },
  {
    what: "a policy on each topic : creating them; topics",
    size: 40,
    ratioMax: 2,
    growthMax: 15,
    prepare: async (scene, count) => ({
      baseline: () => createTopics(scene, count),
      feature: () => each(count, 20, (i) => scene.admin.topics.setPolicy(`t${i}`, "retention", RETENTION)),
    }),
  },
  {
    what: "a grant on each topic : creating them; topics",
    size: 30,
    ratioMax: 2,
    growthMax: 15,
    prepare: async (scene, count) => ({
      baseline: () => createTopics(scene, count),
      feature: () => each(count, 1, (i) => scene.admin.topics.grant(`t${i}`, "web", ["produce"])),
    }),
  },
  {
    what: "apply with a retention : without; topics",
    size: 30,
    ratioMax: 2,
    growthMax: 15,
    async prepare(scene, count) {
      const applying = (name: string, policies: object): Work => {
        const setup = JSON.stringify({ partitions: 2, policies });
        const topic = `defineTopic("public/${name}/t" + i, { setup: ${setup} })`;
        return () => scene.command("apply", moduleOf(scene, name, count, `{ subscription: "s", topic: ${topic} }`));
      };
      return { baseline: applying("plain", {}), feature: applying("kept", { retention: RETENTION }) };
    },
  },
  {
    what: "apply --check : a program that loads the module and the statistics; subscriptions of a topic",
    size: 50,
    ratioMax: 3,
    growthMax: 12,
    async prepare(scene, count) {
      const file = moduleOf(scene, "subscriptions", count, '{ subscription: "s" + i, topic: shared }');
      await scene.command("apply", file);
      return {
        baseline: () => scene.program(`await import(${JSON.stringify(file)}); await admin.topics.stats("shared");`),
        feature: () => scene.command("apply", file, "--check"),
      };
    },
  },
  {
    what: "dead-letters --redrive; letters",
    size: 1000,
    growthMax: 12,
    async prepare({ admin, client, command }, count) {
      for (const topic of ["orders", "orders-s-DLQ"]) await admin.subscriptions.create(topic, "s", "earliest");
      await client.subscribe({ topic: "orders-s-RETRY", subscription: "s" });
      const properties = { REAL_TOPIC: "persistent://public/default/orders", ORIGIN_MESSAGE_ID: "1:1:-1" };
      await using producer = await client.createProducer({ topic: "orders-s-DLQ", batchingEnabled: false });
      await each(count, 900, (i) => producer.send({ data: `order ${i}`, properties }));
      return { feature: () => command("dead-letters", "orders", "s", "--redrive", "--yes") };
    },
  },
  {
    what: "startTestCluster with all definitions : with the one that the test uses; definitions",
    size: 3,
    needsOptimizedCode: true,
    ratioMax: 3,
    growthMax: 12,
    async prepare(scene, count) {
      const { default: all } = await import(pathToFileURL(typedModuleOf(scene, count)).href);
      const testing = (topics: SubscriptionDefinition<unknown>[]) => () =>
        each(6, 1, async () => {
          await using cluster = await startTestCluster({ topics });
          await useOne(cluster, all[0]);
        });
      return { baseline: testing([all[0]]), feature: testing(all) };
    },
  },
  {
    what: "a vitest file with 30 definitions : with the one that its tests use; tests",
    size: 5,
    ratioMax: 1.6,
    growthMax: 12,
    async prepare(scene, count) {
      const file = join(scene.folder, "orders.test.mjs");
      const vitest = fileURLToPath(new URL("vitest.mjs", import.meta.resolve("vitest/package.json")));
      const module = JSON.stringify(typedModuleOf(scene, 30));
      writeFileSync(join(scene.folder, "vitest.config.mjs"), "export default { test: { testTimeout: 60_000 } };");
      const testing = (topics: string) => () => {
        const text = `import { test as base } from "@pulsewire/server/vitest";
          import all from ${module};
          const test = base.extend({ pulsarOptions: { topics: ${topics} } });
          for (let i = 0; i < ${count}; i++) test("order " + i, ({ pulsar }) => (${useOne})(pulsar, all[0]));`;
        writeFileSync(file, text);
        return scene.node(vitest, "run", "--pool=threads", file);
      };
      return { baseline: testing("[all[0]]"), feature: testing("all") };
    },
  },
  {
    what: "dev with stored, unchanged definitions : its first start; definitions",
    size: 3,
    growthMax: 12,
    async prepare(scene, count) {
      const flags = ["--port", "0", "--http-port", "0", "--topics", typedModuleOf(scene, count)];
      const newData = () => mkdtempSync(join(scene.folder, "data-"));
      const start = (data: string) => scene.command("dev", ...flags, "--data-dir", data, "--", "true");
      const stored = newData();
      // The first start creates the topics, and the second compares them.
      await start(stored);
      await start(stored);
      return { baseline: () => start(newData()), feature: () => start(stored) };
    },
  },
  moves("time.advance by a month : by five minutes; moves", 1, 20, 300_000, 30 * 86_400_000),
  moves("time.advance by an hour : by a minute; moves", 12, 5, 60_000, 3_600_000),
  {
    what: "reader.position with 64 partitions : only reading; messages",
    size: 3000,
    ratioMax: 3,
    growthMax: 12,
    async prepare(scene, count) {
      await scene.admin.topics.createPartitioned("orders", 64);
      await storeOrders(scene, count);
      const reading = (keepsPosition: boolean) => async () => {
        await using reader = await scene.client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
        await each(count, 1, async () => (await reader.readNext()) && keepsPosition && reader.position);
      };
      return { baseline: reading(false), feature: reading(true) };
    },
  },
  {
    what: "tail --last --filter with one early match : a program that reads all; messages",
    size: 20_000,
    ratioMax: 3,
    isOnlyTarget: true,
    growthMax: 12,
    async prepare(scene, count) {
      await storeOrders(scene, count);
      const reading = `const reader = await client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
        for (let i = 0; i < ${count}; i++) if (JSON.parse((await reader.readNext()).text()).id === 77) console.log(i);`;
      return {
        baseline: () => scene.program(reading),
        feature: () => scene.command("tail", "orders", "--until-end", "--last", "5", "--filter", "value.id = 77"),
      };
    },
  },
  ...QUEUE_ROWS,
];
