import {
  defineTopic,
  type MessageId,
  type PulsarClient,
  stringSchema,
  type TopicDefinition,
  type TopicProducerOptions,
} from "@pulsewire/client";
import { sleep } from "../producing.ts";
import { payloadOf } from "./job-handler.ts";
import { queueOf } from "./queue/queue-plan.ts";
import { entryName, type Job } from "./worker-history.ts";
import { deadTopicOf, RESULT_TOPIC, TOPIC, type WorkerPlan } from "./worker-plan.ts";
import { KEYS, type WorkerWorld } from "./worker-world.ts";

/** Number of bursts in which the jobs after the backlog are sent. */
const BURSTS = 10;

type Store = (job: Job) => Promise<MessageId>;

/** The application that sends the jobs and collects their dead letters. */
export class JobSource {
  readonly #world: WorkerWorld;
  readonly #store: Store;
  readonly #unsent: Job[];

  static async open(world: WorkerWorld): Promise<JobSource> {
    const client = world.simulated.client("source", { runtime: world.runtimeFor("source") });
    const { maxRedeliverCount, trouble } = world.plan;
    if (maxRedeliverCount !== undefined && trouble !== "dead-letter topic") await collectLetters(world, client);
    if (world.plan.transactional) await collectResults(world, client);
    const { payloadBytes, defined } = world.plan;
    if (world.plan.queue) {
      const queue = queueOf(world.plan);
      const foreign = await client.createProducer({ topic: TOPIC, ...producerOptionsOf(world.plan) });
      return new JobSource(world, async (job) => {
        const { id, isBatched, delayMs } = job;
        if (isBatched) return foreign.send({ data: payloadOf(id, payloadBytes) });
        const sent = await client.send(queue, payloadOf(id, payloadBytes), delayMs ? { deliverAfterMs: delayMs } : {});
        job.receipt = { jobId: sent.jobId, isDuplicate: sent.isDuplicate };
        return sent;
      });
    }
    if (defined) {
      const jobs = definitionOf(world);
      return new JobSource(world, ({ id }) => client.send(jobs, payloadOf(id, payloadBytes)));
    }
    if (trouble === "registry") {
      const texts = await client.createProducer({
        topic: TOPIC,
        schema: stringSchema(),
        ...producerOptionsOf(world.plan),
      });
      return new JobSource(world, ({ id, key }) => texts.send({ key, value: payloadOf(id, payloadBytes) }));
    }
    const producer = await client.createProducer({ topic: TOPIC, ...producerOptionsOf(world.plan) });
    return new JobSource(world, ({ id, key }) => producer.send({ key, data: payloadOf(id, payloadBytes) }));
  }

  private constructor(world: WorkerWorld, store: Store) {
    this.#world = world;
    this.#store = store;
    this.#unsent = [...world.history.jobs];
  }

  sendBacklog(): Promise<void> {
    const { jobs, backlogShare } = this.#world.plan;
    return this.#send(Math.ceil(jobs * backlogShare));
  }

  async sendRest(durationMs: number): Promise<void> {
    const burst = Math.ceil(this.#unsent.length / BURSTS);
    while (this.#unsent.length > 0) {
      await sleep(this.#world.simulation.clock, durationMs / BURSTS);
      await this.#send(burst);
    }
  }

  async #send(count: number): Promise<void> {
    const world = this.#world;
    const sending = this.#unsent.splice(0, count).map(async (job) => {
      job.sentMs = world.nowMs;
      job.entry = entryName(await this.#store(job));
      job.storedMs = world.nowMs;
    });
    await Promise.all(sending);
  }
}

export function definitionOf({ plan, history }: WorkerWorld): TopicDefinition {
  const key = (payload: Uint8Array): string =>
    (history.jobs[Number.parseInt(Buffer.from(payload).toString(), 10)] as Job).key;
  return defineTopic(TOPIC, { key, ...producerOptionsOf(plan) });
}

function producerOptionsOf(plan: WorkerPlan): TopicProducerOptions {
  const { packing, payloadBytes, batchMessagesMax, type, encrypted, defined } = plan;
  const packings = {
    single: { batchingEnabled: false },
    batches: {
      batchingMaxMessages: batchMessagesMax,
      batchingType: defined || type === "Key_Shared" ? "KeyBased" : "Default",
    },
    chunks: { chunkingEnabled: true, chunkMaxMessageSize: Math.ceil(payloadBytes * 0.4) },
  } as const;
  const encryption = encrypted ? { encryptionKeys: ["k"], cryptoKeyReader: KEYS } : {};
  return { sendTimeoutMs: 0, blockIfQueueFull: true, ...packings[packing], ...encryption };
}

async function collectResults({ history }: WorkerWorld, client: PulsarClient): Promise<void> {
  const seen = new Set<string>();
  await client.subscribe({
    topic: RESULT_TOPIC,
    subscription: "inspection",
    messageListener: (result, consumer) => {
      const id = result.messageId.toString();
      if (!seen.has(id)) (history.jobs[Number(result.text())] as Job).results++;
      seen.add(id);
      return consumer.acknowledge(result);
    },
  });
}

export async function collectLetters(world: WorkerWorld, client: PulsarClient): Promise<void> {
  const seen = new Set<string>();
  await client.subscribe({
    topic: deadTopicOf(world.plan),
    subscription: "inspection",
    initialPosition: "Earliest",
    cryptoKeyReader: KEYS,
    messageListener: (letter, consumer) => {
      const id = letter.messageId.toString();
      const job = world.history.jobs[Number.parseInt(letter.text(), 10)];
      const encrypted = letter.encryptionContext !== undefined;
      // Publish times are rounded down to whole ms.
      const atMs = letter.publishTime + 1 - world.epochMs;
      if (!seen.has(id)) job?.letters.push({ atMs, seenMs: world.nowMs, encrypted, properties: letter.properties });
      seen.add(id);
      return consumer.acknowledge(letter);
    },
  });
}
