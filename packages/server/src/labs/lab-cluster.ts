import type { PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { LedgerMetadataStore } from "../bookkeeper/index.ts";
import type { Broker } from "../broker/broker.ts";
import type { PersistentTopic } from "../broker/topic/persistent-topic.ts";
import type { ClusterFaults } from "../cluster/faults/contracts.ts";
import type { InternalClusterOptions } from "../cluster/options/resolved-options.ts";
import { RunningCluster } from "../cluster/running-cluster.ts";
import { MovableClock } from "../control/movable-clock.ts";
import { loggerOf } from "../log/levels.ts";
import { startTestCluster } from "../testing/start-test-cluster.ts";
import type { TestCluster, TestClusterOptions, VirtualTime } from "../testing/test-cluster.ts";
import type { LedgerCopies } from "./draw-ledger.ts";
import type { LabWorld } from "./lab-world.ts";

/** A cluster with virtual time and without ports. */
export class LabCluster implements LabWorld {
  readonly #test: TestCluster;
  readonly #cluster: RunningCluster;
  /** A client that knows all brokers. */
  readonly client: PulsarClient;
  /** The broker that returns the metrics. Select another one before you stop it. */
  observer = 0;

  private constructor(test: TestCluster, cluster: RunningCluster) {
    this.#test = test;
    this.#cluster = cluster;
    // A lab shows the cluster's log. The client would add stack traces of the intended failures.
    this.client = test.createClient({ logger: loggerOf(() => undefined) });
  }

  static async start(
    options: TestClusterOptions & Pick<InternalClusterOptions, "offloadStoreFor"> = {},
  ): Promise<LabCluster> {
    const test = await startTestCluster({ clock: "virtual", network: "memory", pulsarVersion: "none", ...options });
    if (!(test.cluster instanceof RunningCluster)) throw new TypeError("a lab needs a cluster in this process");
    return new LabCluster(test, test.cluster);
  }

  get admin(): PulsarAdmin {
    return this.#test.admin;
  }

  get time(): VirtualTime {
    return this.#test.time;
  }

  get faults(): ClusterFaults {
    return this.#cluster.faults;
  }

  /** The ids of the bookies. */
  get bookies(): string[] {
    return this.#cluster.bookies.map(({ id }) => id);
  }

  /** Stops time, or lets it pass again. While it is stopped, only `advance` moves it. */
  stopTime(isStopped: boolean): void {
    if (this.time instanceof MovableClock) this.time.pause(isStopped);
  }

  /** Returns the brokers that have loaded a topic. More than one means that a broker has not noticed its replacement. */
  holdersOf(topic: string): number[] {
    return this.#cluster.brokers.flatMap((broker, index) => (loaded(broker, topic) === undefined ? [] : [index]));
  }

  /** Returns a topic as one broker sees it. Throws a `TypeError` if the broker has not loaded the topic. */
  topicAt(broker: number, topic: string): PersistentTopic {
    const found = this.#cluster.brokers[broker];
    const held = found === undefined ? undefined : loaded(found, topic);
    if (held === undefined) throw new TypeError(`broker-${broker} has not loaded the topic ${topic}`);
    return held;
  }

  /** Returns the bookies that store the current ledger of a topic. */
  async bookiesOf(broker: number, topic: string): Promise<readonly string[]> {
    const { ledgers } = this.topicAt(broker, topic).ledger;
    return (await this.#fragmentsOf(ledgers.at(-1)?.ledgerId ?? 0)).at(-1)?.bookies ?? [];
  }

  /** Asks the storage of each bookie for the first entries of a ledger. The first broker must have loaded the topic. */
  async copiesOf(topic: string, ledgerId: number, count: number): Promise<LedgerCopies> {
    const nodes = this.#cluster.bookies;
    const entries: string[][] = [];
    for (let entryId = 0; entryId < count; entryId++) {
      const found = await Promise.all(nodes.map(({ bookie }) => bookie.storage.read(ledgerId, entryId)));
      entries.push(this.bookies.filter((_, index) => typeof found[index] === "object"));
    }
    const info = this.topicAt(0, topic).ledger.ledgers.find((ledger) => ledger.ledgerId === ledgerId);
    return {
      entries,
      fragments: info?.offload?.bookkeeperDeleted ? [] : await this.#fragmentsOf(ledgerId),
      lastConfirmed: (info?.entries ?? 0) - 1,
      dead: nodes.filter(({ bookie }) => bookie.killed).map(({ id }) => id),
    };
  }

  async #fragmentsOf(ledgerId: number): Promise<LedgerCopies["fragments"]> {
    return (await new LedgerMetadataStore(this.#cluster.metadata.session()).read(ledgerId)).metadata.fragments;
  }

  /** Starts one more bookie. */
  async addBookie(): Promise<void> {
    await this.#cluster.addBookie();
  }

  /** Returns the texts of all stored messages of a topic, oldest first. */
  async textsOf(topic: string): Promise<string[]> {
    return (await this.#test.messages(topic)).map((message) => message.text());
  }

  async metrics(): Promise<string> {
    const url = this.#cluster.brokers[this.observer]?.urls.webServiceUrl;
    const response = await this.#test.runtime.network.fetch(new Request(`${url}/metrics/`));
    return response.text();
  }

  [Symbol.asyncDispose](): Promise<void> {
    // Closing waits for timers.
    this.stopTime(false);
    return this.#test.close();
  }
}

function loaded(broker: Broker, topic: string): PersistentTopic | undefined {
  return [...broker.topics.persistent()].find(({ name }) => name.toString() === topic);
}
