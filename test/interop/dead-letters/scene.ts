import { randomUUID } from "node:crypto";
import { type Message, type ProducerOptions, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";

export interface Address {
  readonly serviceUrl: string;
  readonly adminUrl: string;
}

/** A namespace of its own, whose topic `jobs` has the subscription `s`. */
export class Scene {
  readonly namespace = `letters-${randomUUID().slice(0, 8)}/n`;
  readonly topic = this.named("jobs");
  readonly retryTopic = this.named("jobs-s-RETRY");
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
  readonly #address: Address;

  constructor(address: Address) {
    this.#address = address;
    this.client = new PulsarClient({ serviceUrl: address.serviceUrl });
    this.admin = new PulsarAdmin({ serviceUrl: address.adminUrl });
  }

  named(name: string): string {
    return `persistent://${this.namespace}/${name}`;
  }

  async create(partitions: number): Promise<void> {
    const { admin, namespace, topic } = this;
    await admin.tenants.create(namespace.slice(0, -2), { allowedClusters: await admin.clusters.list() });
    await admin.namespaces.create(namespace);
    if (partitions > 0) await admin.topics.createPartitioned(topic, partitions);
    await admin.subscriptions.create(topic, "s");
  }

  runFor(topic: string, subscription: string, ...flags: string[]): Promise<[code: number, output: string]> {
    const { serviceUrl, adminUrl } = this.#address;
    return runCli("dead-letters", topic, subscription, "--url", serviceUrl, "--admin-url", adminUrl, ...flags);
  }

  run(...flags: string[]): Promise<[code: number, output: string]> {
    return this.runFor(this.topic, "s", ...flags);
  }

  /** Sends letters to the topic itself. */
  resend(...flags: string[]): Promise<[code: number, output: string]> {
    return this.run("--redrive", "--to", this.topic, ...flags);
  }

  async listed(...flags: string[]): Promise<{ id: string; value: unknown; properties: Record<string, string> }[]> {
    const [code, output] = await this.run("--json", ...flags);
    expect(code, output).toBe(0);
    return output.split("\n").flatMap((line) => (line.startsWith("{") ? JSON.parse(line) : []));
  }

  async values(...flags: string[]): Promise<unknown[]> {
    return (await this.listed(...flags)).map(({ value }) => value);
  }

  /** Writes letters as a client does, in batches. */
  async bury(name: string, texts: readonly string[], own: object = {}, options: Partial<ProducerOptions> = {}) {
    const properties = { REAL_TOPIC: this.topic, ORIGIN_MESSAGE_ID: "1:1:-1", ...own };
    await this.admin.subscriptions.create(this.named(name), `kept-${randomUUID()}`);
    await using producer = await this.client.createProducer({
      ...{ topic: this.named(name), blockIfQueueFull: true, batchingMaxMessages: 7 },
      ...options,
    });
    await Promise.all(texts.map((data) => producer.send({ data, key: "k", properties })));
  }

  /** Returns what the subscription delivers, up to a message that this method sends. */
  async received(topic = this.topic): Promise<Message[]> {
    await using producer = await this.client.createProducer({ topic });
    await producer.send("end");
    await using consumer = await this.client.subscribe({ topic, subscription: "s" });
    const messages: Message[] = [];
    for (;;) {
      const message = await consumer.receive(30_000);
      await consumer.acknowledge(message);
      if (message.text() === "end") return messages;
      messages.push(message);
    }
  }

  async texts(topic?: string): Promise<string[]> {
    return (await this.received(topic)).map((message) => message.text());
  }
}

export const numbered = (length: number): string[] => Array.from({ length }, (_, i) => `job ${i}`);

/** Returns the function that declares a test with a scene of its own, if its name is wanted. */
export function testIn(address: () => Address, isWanted: (name: string) => boolean) {
  return (name: string, check: (scene: Scene) => Promise<void>, partitions = 0): void => {
    if (!isWanted(name)) return;
    it(name, async () => {
      const scene = new Scene(address());
      await using _ = scene.client;
      await scene.create(partitions);
      await check(scene);
    });
  };
}
