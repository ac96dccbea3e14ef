import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { defineTopic, MessageId, type PulsarClient, type Transaction } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import type { TestCluster } from "@pulsewire/server/testing";

/** A new cluster for one size of a row. */
export interface Scene {
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
  /** A folder in which modules can import the client. */
  readonly folder: string;
  command(...args: string[]): Promise<unknown>;
  /** Runs a module in a process of its own. It can use `client`, `admin` and `MessageId`. */
  program(body: string): Promise<unknown>;
  /** Starts another cluster, with a virtual clock and without ports. */
  testCluster(): Promise<TestCluster>;
}

type Work = () => Promise<unknown>;

export interface Row {
  readonly what: string;
  /** The small input. The large one is ten times as large. */
  readonly size: number;
  /** The limit of the CPU time for the large input, as a multiple of the baseline's. */
  readonly ratioMax: number;
  /** Whether `--check` ignores that limit. */
  readonly isOnlyTarget?: true;
  /** The limit of the CPU time for the large input, as a multiple of that for the small one. */
  readonly growthMax: number;
  prepare(scene: Scene, size: number): Promise<{ baseline: Work; feature: Work }>;
}

const RETENTION = { retentionTimeInMinutes: 60, retentionSizeInMB: 100 };
const RESULTS = defineTopic("results");

async function each(count: number, width: number, work: (index: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < count) await work(next++);
  };
  await Promise.all(Array.from({ length: width }, worker));
}

const createTopics = ({ admin }: Scene, count: number): Promise<void> =>
  each(count, 20, (i) => admin.subscriptions.create(`t${i}`, "s", "earliest"));

/** Stores orders with 1,000 different keys. */
async function storeOrders({ client }: Scene, count: number): Promise<void> {
  await using producer = await client.createProducer({ topic: "orders" });
  await each(count, 900, (i) =>
    producer.send({ data: JSON.stringify({ id: i, note: "ring twice" }), key: `k${i % 1000}` }),
  );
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

/** Writes a module with subscriptions. `definition` is an expression in `i`. */
function moduleOf({ folder }: Scene, name: string, count: number, definition: string): string {
  const file = join(folder, `${name}.mjs`);
  const text = `import { defineSubscription, defineTopic } from "@pulsewire/client";
    const shared = defineTopic("shared", { setup: {} });
    export default Array.from({ length: ${count} }, (_, i) => defineSubscription(${definition}));`;
  writeFileSync(file, text);
  return file;
}

function moves(what: string, size: number, workers: number, shortMs: number, longMs: number, ratioMax: number): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    const { client, time } = await scene.testCluster();
    await each(workers, 1, async (i) => {
      void (await client.subscribe({ topic: `t${i}`, subscription: "s", type: "Shared" })).run(() => undefined);
      await client.send(`t${i}`, "order");
    });
    const moving = (ms: number) => () => each(count, 1, () => time.advance(ms));
    return { baseline: moving(shortMs), feature: moving(longMs) };
  };
  return { what, size, ratioMax, growthMax: 15, prepare };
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
  {
    what: "runBatches in transactions : without them; messages with changing keys",
    size: 2000,
    ratioMax: 4,
    growthMax: 12,
    async prepare(scene, count) {
      await storeOrders(scene, count);
      return { baseline: batchWorker(scene, count, 500, false), feature: batchWorker(scene, count, 500, true) };
    },
  },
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
  moves("time.advance by a month : by five minutes; moves", 1, 20, 300_000, 30 * 86_400_000, 15),
  moves("time.advance by an hour : by a minute; moves", 12, 5, 60_000, 3_600_000, 7),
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
];
