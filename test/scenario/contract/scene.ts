import { randomUUID } from "node:crypto";
import { defineTopic, type Message, type ProducerMessage } from "@pulsewire/client";
import { PulsarAdmin, type SubscriptionStats } from "@pulsewire/client/admin";
import { expect } from "vitest";
import type { Broker } from "./broker.ts";
import { type Driver, type Job, SUBSCRIPTION, type Worker, type WorkerOptions } from "./drivers/driver.ts";
import { TwinClient } from "./drivers/twin-client.ts";

/** Only ends a wait that hangs. It exceeds the minute after which every client looks for new partitions. */
const PATIENCE_MS = 100_000;
/** A delay in ms that no scenario outlasts. */
export const NEVER_MS = 3_600_000;

type Fields = Pick<ProducerMessage, "key" | "properties" | "deliverAfterMs">;

/** The topics, clients and workers of one scenario. */
export class Scene implements AsyncDisposable {
  readonly topic: string;
  readonly admin: PulsarAdmin;
  readonly client: TwinClient;
  /** All calls of the handlers. */
  readonly attempts: Job[] = [];
  /** The texts of the calls that have succeeded. */
  readonly done: string[] = [];
  /** What the workers have logged or reported as errors. */
  readonly errors: string[] = [];
  readonly #broker: Broker;
  readonly #driver: Driver;
  readonly #clients: TwinClient[] = [];
  readonly #workers = new Set<Worker>();
  /** The number of partitions of each topic. */
  readonly #topics = new Map<string, number>();
  readonly #report = (error: unknown): void => void this.errors.push(String(error));

  constructor(broker: Broker, driver: Driver, namespace: string) {
    this.#broker = broker;
    this.#driver = driver;
    this.topic = `persistent://${namespace}/t${randomUUID().slice(0, 8)}`;
    this.admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
    this.client = this.connect();
  }

  get serviceUrl(): string {
    return this.#broker.serviceUrl;
  }

  /** Creates a topic with its subscription, and returns its name. */
  async create(suffix = "", partitions = 0): Promise<string> {
    const topic = this.topic + suffix;
    const { topics, subscriptions } = this.admin;
    await (partitions > 0 ? topics.createPartitioned(topic, partitions) : topics.create(topic));
    const subscribe = () => subscriptions.create(topic, SUBSCRIPTION, "earliest");
    // Pulsar 4.0 can fail to load a partition that it has just created, if both steps write its metadata at the same time.
    await subscribe().catch((error) =>
      /BadVersionException/.test(error.message) ? subscribe() : Promise.reject(error),
    );
    this.#topics.set(topic, partitions);
    return topic;
  }

  /** Gives the topic more partitions. */
  async grow(partitions: number): Promise<void> {
    await this.admin.topics.updatePartitions(this.topic, partitions).catch(async (error: unknown) => {
      // Pulsar 3.0 can report a failure if a client opens a new partition before it has created that itself.
      if ((await this.client.getPartitionsForTopic(this.topic)).length !== partitions) throw error;
    });
  }

  /** Stores each character as a message of its own. They have the same key. */
  async send(texts: string, fields: Fields = {}): Promise<void> {
    await using producer = await this.client.createProducer({ topic: this.topic, batchingEnabled: false });
    await Promise.all([...texts].map((data) => producer.send({ data, key: "k", ...fields })));
  }

  /** Stores the characters as the messages of one batch. */
  async sendBatch(texts: string): Promise<void> {
    await using producer = await this.client.createProducer({ topic: this.topic });
    const ids = await Promise.all([...texts].map((data) => producer.send({ data, key: "k" })));
    expect(ids.at(-1)?.batchIndex).toBe(texts.length - 1);
  }

  /** Starts a worker. By default, it has its own client, as another process would. */
  async start(options: Partial<WorkerOptions> = {}, work: (job: Job) => unknown = () => undefined): Promise<Worker> {
    const worker = await this.#driver({
      type: "Key_Shared",
      retryMs: 100,
      ...options,
      client: options.client ?? this.connect(),
      broker: this.#broker,
      topic: defineTopic(this.topic),
      report: this.#report,
      handle: async (job) => {
        this.attempts.push(job);
        await work(job);
        this.done.push(job.text);
      },
    });
    this.#workers.add(worker);
    return worker;
  }

  /** Stops all workers, and waits until the broker has noticed that. */
  async stop(): Promise<void> {
    await Promise.all(this.#stopWorkers());
    await this.until(async () => (await this.#stats(this.topic))?.consumers.length === 0);
  }

  attemptsOf(text: string): Job[] {
    return this.attempts.filter((job) => job.text === text);
  }

  async until(condition: () => boolean | Promise<boolean>): Promise<void> {
    let endMs = 0;
    let seen = -1;
    while (!(await condition())) {
      const state = { attempts: this.attempts.slice(0, 30).map(({ text }) => text), error: this.errors.at(-1) };
      // The turns of an outage are up to 15 s apart, so the first attempts count as progress.
      if (state.attempts.length > seen) endMs = Date.now() + PATIENCE_MS;
      seen = state.attempts.length;
      if (Date.now() > endMs) throw new Error(`${condition} stays false on ${this.topic}: ${JSON.stringify(state)}`);
      await this.#broker.pause();
    }
  }

  /** Waits until these messages have succeeded. */
  untilDone(texts: Iterable<string>): Promise<void> {
    return this.until(() => [...texts].every((text) => this.done.includes(text)));
  }

  async backlog(topic: string = this.topic): Promise<number | undefined> {
    return (await this.#stats(topic))?.msgBacklog;
  }

  /** Consumes all messages that a topic has now. */
  async take(topic: string): Promise<Message[]> {
    await using consumer = await this.client.subscribe({ topic, subscription: SUBSCRIPTION });
    const partitions = await this.client.getPartitionsForTopic(topic);
    await Promise.all(partitions.map((partition) => this.client.send(partition, "end")));
    const messages: Message[] = [];
    for (let open = partitions.length; open > 0;) {
      const message = await consumer.receive();
      await consumer.acknowledge(message);
      if (message.text() === "end") open--;
      else messages.push(message);
    }
    return messages;
  }

  /** Waits until the broker has no backlog, stops the workers, and checks that an unload brings nothing back. */
  async finish(): Promise<void> {
    for (const topic of this.#topics.keys()) await this.until(async () => (await this.backlog(topic)) === 0);
    await Promise.all(this.#stopWorkers());
    // Pulsar loses the acknowledgements of a cursor that is still creating its ledger.
    for (const partition of await this.client.getPartitionsForTopic(this.topic)) {
      const cursor = async () => (await this.admin.topics.internalStats(partition)).cursors[SUBSCRIPTION];
      await this.until(async () => (await cursor())?.state !== "SwitchingLedger");
    }
    await this.admin.topics.unload(this.topic);
    expect(await this.backlog(), "the backlog after an unload").toBe(0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled([...this.#stopWorkers(), ...this.#clients.map((client) => client.close())]);
  }

  #stopWorkers(): Promise<unknown>[] {
    const stopping = [...this.#workers].map((worker) => worker.stop());
    this.#workers.clear();
    return stopping;
  }

  async #stats(topic: string): Promise<SubscriptionStats | undefined> {
    const { topics } = this.admin;
    const stats = await (this.#topics.get(topic) ? topics.partitionedStats(topic) : topics.stats(topic));
    return stats.subscriptions[SUBSCRIPTION];
  }

  /** Returns another client, which closes with the scene. */
  connect(): TwinClient {
    const ignore = (): void => undefined;
    const logger = { debug: ignore, info: ignore, warn: ignore, error: this.#report };
    const client = new TwinClient({ serviceUrl: this.#broker.serviceUrl, logger });
    this.#clients.push(client);
    return client;
  }
}
