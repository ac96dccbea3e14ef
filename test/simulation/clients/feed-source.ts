import { type MessageId, type Producer, PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import { pick } from "../pick.ts";
import { sleep } from "../producing.ts";
import { loggerOf } from "../simulated-cluster.ts";
import { LEASE, MAIN } from "./client-plan.ts";
import type { ClientWorld } from "./client-world.ts";
import { drawItem, packingOf, schemaOf } from "./feed-values.ts";

/** Sends values and tombstones to the topics of one cluster, also while the applications cannot reach it. */
export class FeedSource {
  /** The confirmed messages of the main topic. */
  readonly receipts: { label: string; id: MessageId }[] = [];
  readonly #world: ClientWorld;
  readonly #name: string;
  readonly #random: Random;
  readonly #client: PulsarClient;
  readonly #producers = new Map<string, Producer<unknown>>();
  readonly #outdated = new Set<string>();
  #sent = 0;

  constructor(world: ClientWorld, name: string, options: PulsarClientOptions) {
    this.#world = world;
    this.#name = name;
    this.#random = world.simulation.random.fork(`source/${name}`);
    this.#client = new PulsarClient({ ...options, logger: loggerOf(world.simulation, `${name}/source`) });
  }

  /** Makes the next burst use a new producer, which knows all partitions. */
  renew(topic: string): void {
    this.#outdated.add(topic);
  }

  async run(): Promise<void> {
    const world = this.#world;
    while (world.isActive) {
      await sleep(world.simulation.clock, world.pauseMs(this.#random, world.plan.burstEveryMs));
      await this.sendBurst();
    }
    await this.#client.close();
  }

  async sendBurst(): Promise<void> {
    const { plan, simulation } = this.#world;
    const topic = pick(this.#random, [MAIN, ...plan.topics.filter((one) => one !== LEASE)]);
    // The first version that a topic gets has the number 0, so the numbers differ between clusters and lives.
    const version = this.#random.integer(2);
    try {
      const producer = await this.#producerOf(topic, version);
      const sending = Array.from({ length: 1 + this.#random.integer(5) }, async () => {
        const label = `${this.#name}#${this.#sent++}`;
        const { value, ...rest } = drawItem(this.#random, plan, label, version);
        const content = this.#random.float() < 0.12 ? { data: null } : { value, ...schemaOf(plan, version) };
        const id = await producer.send({ ...rest, ...content });
        if (topic === MAIN) this.receipts.push({ label, id });
      });
      await Promise.all(sending);
    } catch (error) {
      simulation.trace.note(`${this.#name}/source`, String(error));
      this.renew(topic);
    }
  }

  async #producerOf(topic: string, version: number): Promise<Producer<unknown>> {
    const { plan } = this.#world;
    const known = this.#producers.get(topic);
    if (!this.#outdated.delete(topic) && known !== undefined) return known;
    this.#producers.delete(topic);
    await known?.close();
    const producer = await this.#client.createProducer<unknown>({
      topic,
      ...packingOf(plan),
      ...schemaOf(plan, version),
    });
    this.#producers.set(topic, producer);
    return producer;
  }
}
