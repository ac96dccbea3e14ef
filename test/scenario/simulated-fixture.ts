import { type Logger, MessageId, type PulsarClientOptions } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { type SimulatedWorld, simulate } from "@pulsewire/server/testing";

/** Longer than two of the broker's default keep-alive intervals, after which it has closed a silent connection. */
export const BLOCK_MS = 70_000;

/** Settings of the broker that save simulated time, and a block that outlasts them. The client keeps its own keep-alive. */
export const SHORT_KEEP_ALIVE = { keepAliveIntervalSeconds: 2 };
export const SHORT_BLOCK_MS = 7000;

/** Each subscribes, passes every message to `work`, and acknowledges it unless `work` throws. */
export const WAYS = {
  run: (subscribe, work) => started(subscribe(), (consumer) => consumer.run(work)),
  "a concurrent run": (subscribe, work) => started(subscribe(), (consumer) => consumer.run(work, { concurrency: 4 })),
  runBatches: (subscribe, work) =>
    started(subscribe(), (consumer) =>
      consumer.runBatches(
        async (messages) => {
          for (const message of messages) await work(message);
        },
        { maxMessages: 3 },
      ),
    ),
  "a listener": (subscribe, work) =>
    subscribe({
      messageListener: (message, consumer) => settle(consumer, message, work),
    }),
  "a receive loop": (subscribe, work) =>
    started(subscribe(), async (consumer) => {
      for (;;) {
        const message = await consumer.receive().catch(() => undefined);
        if (message === undefined) return;
        await settle(consumer, message, work);
      }
    }),
  RxJS: (subscribe, work) =>
    started(subscribe(), (consumer) =>
      messages$(consumer)
        .pipe(acknowledging(async (message) => work(message)))
        .subscribe(),
    ),
};

async function settle(consumer, message, work) {
  try {
    await work(message);
  } catch {
    return consumer.negativeAcknowledge(message);
  }
  await consumer.acknowledge(message);
}

async function started(subscribing, start) {
  const consumer = await subscribing;
  void start(consumer);
  return consumer;
}

export const countOf = (texts: readonly string[], text: string): number => texts.filter((one) => one === text).length;

/** Runs a test in a simulation with one broker, whose durations do not depend on the machine. A round trip takes 10 ms. */
export async function simulated(test: (scene: ReturnType<typeof sceneOf>) => Promise<void>, settings = {}) {
  await simulate(1, (world) => test(sceneOf(world)), {
    faults: { network: { delayMsMin: 5, delayMsMax: 5 } },
    cluster: { bookies: 1, settings },
    limitMs: 3_600_000,
  });
}

function sceneOf(world: SimulatedWorld) {
  const { cluster, simulation, clock, sleep } = world;
  const sender = world.client("sender");
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime: sender.runtime });
  const partitioned = new Set<string>();
  const statsOf = (topic: string) =>
    partitioned.has(topic) ? admin.topics.partitionedStats(topic) : admin.topics.stats(topic);
  return {
    cluster,
    simulation,
    sleep,
    sender,
    admin,
    now: () => clock.monotonicMs(),
    /** Starts a process with a client. `block` stands for synchronous work in it. */
    start(node: string, options: Partial<PulsarClientOptions> = {}) {
      const warnings: string[] = [];
      const keep = (text: string): void => void warnings.push(text);
      const logger: Logger = { debug: () => undefined, info: () => undefined, warn: keep, error: keep };
      const client = world.client(node, { logger, ...options });
      return { client, warnings, block: (ms: number) => simulation.blockLoop(node, ms) };
    },
    /** Creates the topics and subscriptions of the queue `jobs`. */
    async createQueue() {
      for (const topic of ["jobs", "jobs-workers-RETRY", "jobs-workers-DLQ", "jobs-workers-STARTS"])
        await admin.topics.create(topic);
      for (const topic of ["jobs", "jobs-workers-RETRY"])
        await admin.subscriptions.create(topic, "workers", "earliest");
      await admin.subscriptions.create("jobs-workers-DLQ", "alerts", "earliest");
    },
    /** Creates a topic with the subscription `s`. A second subscription keeps the messages for a rewind. */
    async createTopic(topic: string, partitions = 0) {
      if (partitions > 0) partitioned.add(topic);
      await (partitions > 0 ? admin.topics.createPartitioned(topic, partitions) : admin.topics.create(topic));
      for (const name of ["s", "archive"]) await admin.subscriptions.create(topic, name, "earliest");
    },
    /** Sends each word in an entry of its own. The first letter of a word is its key. */
    async send(topic: string, words: string) {
      for (const word of words.split(" ")) await sender.send(topic, word, { key: word[0] });
    },
    /** Returns the number of unacknowledged entries in some topics. */
    async backlog(subscription: string, ...topics: string[]) {
      const stats = await Promise.all(topics.map((topic) => statsOf(topic)));
      return stats.reduce((sum, { subscriptions }) => sum + subscriptions[subscription].msgBacklog, 0);
    },
    /** Returns the messages that a topic stores. */
    async read(topic: string) {
      await using reader = await sender.createReader({ topic, startMessageId: MessageId.earliest });
      const messages = [];
      while (await reader.hasMessageAvailable()) messages.push(await reader.readNext());
      return messages;
    },
  };
}
