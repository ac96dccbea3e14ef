// Fills a namespace at random, moves it, and checks the target with ordinary clients against a model.
import { type Message, type PulsarClient, stringSchema } from "@pulsewire/client";
import { type PulsarAdmin, policyNames } from "@pulsewire/client/admin";
import { createSeededRandom } from "@pulsewire/runtime";
import { expect } from "vitest";

export interface Clients {
  readonly admin: PulsarAdmin;
  readonly client: PulsarClient;
}

export const SEEDS: readonly number[] = Array.from({ length: process.env.TEST_ALL === "1" ? 12 : 1 }, (_, i) => i + 1);

const RATE = { dispatchThrottlingRateInMsg: 90_000, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
/** Values that do not hinder the check. The other policies are limits, and get a random number. */
const VALUES: Readonly<Record<string, unknown>> = {
  retention: { retentionTimeInMinutes: 60, retentionSizeInMB: -1 },
  persistence: { bookkeeperEnsemble: 1, bookkeeperWriteQuorum: 1, bookkeeperAckQuorum: 1 },
  dispatchRate: RATE,
  subscriptionDispatchRate: RATE,
  replicatorDispatchRate: RATE,
  publishRate: { publishThrottlingRateInMsg: 80_000, publishThrottlingRateInByte: -1 },
  subscribeRate: { subscribeThrottlingRatePerConsumer: 500, ratePeriodInSecond: 30 },
  inactiveTopicPolicies: {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions",
    maxInactiveDurationSeconds: 9000,
    deleteWhileInactive: false,
  },
  delayedDelivery: { active: true, tickTime: 500 },
  schemaCompatibilityStrategy: "BACKWARD",
  schemaAutoUpdateCompatibilityStrategy: "Forward",
  schemaValidationEnforced: true,
  isAllowAutoUpdateSchema: true,
  subscriptionTypesEnabled: ["Shared", "Exclusive"],
  dispatcherPauseOnAckStatePersistent: true,
  deduplication: true,
  deduplicationEnabled: true,
  encryptionRequired: false,
  autoTopicCreation: { allowAutoTopicCreation: true, topicType: "non-partitioned" },
  autoSubscriptionCreation: { allowAutoSubscriptionCreation: true },
  subscriptionAuthMode: "None",
  allowedTopicPropertyKeysForMetrics: ["team"],
  properties: { team: "billing" },
  messageTTL: 0,
};
const NOT_SET = ["replication", "offloadPolicies", "entryFilters"];
const schema = stringSchema();

/** What a topic or partition must contain. */
interface Model {
  readonly topic: string;
  /** The unacknowledged values of each subscription. */
  readonly backlogs: Map<string, string[]>;
  /** Undefined unless the topic is compacted. */
  readonly table: Map<string, string> | undefined;
}

export class RandomNamespace {
  readonly #source: Clients;
  readonly #name: string;
  readonly #below: (limit: number) => number;
  readonly #models: Model[] = [];
  readonly #policies: { what: string; value: unknown; read(admin: PulsarAdmin): Promise<unknown> }[] = [];
  #sent = 0;

  constructor(source: Clients, name: string, seed: number) {
    const random = createSeededRandom(seed);
    this.#source = source;
    this.#name = name;
    this.#below = (limit) => (random.bytes(1)[0] as number) % limit;
  }

  /** Moves the namespace in two runs, between which the source changes and the target trims its ledgers. */
  async moveAndCheck(target: Clients, move: (...flags: string[]) => Promise<void>): Promise<void> {
    await this.#create();
    for (const flags of [[], ["--switch"]]) {
      for (const model of this.#models) await this.#change(model);
      await move(...flags);
      for (const { topic } of this.#models) await trim(target, topic);
    }
    for (const { what, value, read } of this.#policies) {
      const wanted = Array.isArray(value) ? expect.arrayContaining(value) : value;
      expect({ [what]: await read(target.admin) }).toMatchObject({ [what]: wanted });
    }
    for (const model of this.#models) await check(target, model);
  }

  async #create(): Promise<void> {
    const { admin } = this.#source;
    await admin.namespaces.create(this.#name);
    await this.#setPolicies("namespace", this.#name);
    await admin.topics.createPartitioned(`non-persistent://${this.#name}/transient`, 2);
    for (const local of ["plain", "compacted", "partitioned"]) {
      const name = `persistent://${this.#name}/${local}`;
      const isPartitioned = local === "partitioned";
      await (isPartitioned ? admin.topics.createPartitioned(name, 2) : admin.topics.create(name));
      await admin.topics.grant(name, "clerk", ["consume"]);
      await this.#setPolicies("topic", name);
      const subscriptions = ["billing", "audit-2"].slice(0, this.#below(3) || (local === "compacted" ? 0 : 1));
      for (const subscription of subscriptions) {
        await admin.subscriptions.create(name, subscription);
        await admin.subscriptions.setPolicy(name, subscription, "dispatchRate", RATE, {
          isGlobal: this.#below(2) === 0,
        });
        this.#policies.push({
          what: `${name} ${subscription}`,
          value: RATE,
          read: (other) => other.subscriptions.getPolicy(name, subscription, "dispatchRate"),
        });
      }
      for (const topic of isPartitioned ? [`${name}-partition-0`, `${name}-partition-1`] : [name]) {
        const isCompacted = local === "compacted" || (isPartitioned && this.#below(2) === 0);
        this.#models.push({
          topic,
          backlogs: new Map(subscriptions.map((own) => [own, []])),
          table: isCompacted ? new Map() : undefined,
        });
      }
    }
  }

  async #setPolicies(scope: "namespace" | "topic", owner: string): Promise<void> {
    for (const policy of policyNames(scope) as never[]) {
      if (NOT_SET.includes(policy) || this.#below(3) > 0) continue;
      const value = (VALUES[policy] ?? 1_000_000 + this.#below(100)) as never;
      const { topics, namespaces } = this.#source.admin;
      if (scope === "topic") await topics.setPolicy(owner, policy, value, { isGlobal: this.#below(2) === 0 });
      else await namespaces.setPolicy(owner, policy, value);
      this.#policies.push({
        what: `${owner} ${policy}`,
        value,
        read: (admin) => admin[`${scope}s`].getPolicy(owner, policy),
      });
    }
  }

  async #change(model: Model): Promise<void> {
    await this.#send(model);
    for (const subscription of model.backlogs.keys()) await this.#acknowledge(model, subscription);
    if (model.table !== undefined) await compact(this.#source, model.topic);
    if (this.#below(3) > 0) {
      // After an unload, replication repeats the entries without a receipt, and `move` reports the copies.
      await replicated(this.#source, model.topic);
      await trim(this.#source, model.topic);
    }
    if (this.#below(2) === 0) await this.#send(model);
  }

  async #send({ topic, backlogs, table }: Model): Promise<void> {
    await using producer = await this.#source.client.createProducer({
      topic,
      schema,
      batchingEnabled: this.#below(2) === 0,
      batchingMaxMessages: 2 + this.#below(6),
      compressionType: (["NONE", "LZ4", "ZLIB"] as const)[this.#below(3)] ?? "NONE",
    });
    const messages = Array.from({ length: 1 + this.#below(60) }, () => ({
      key: `key ${this.#below(25)}`,
      // Only entries of at least 1 KiB are compressed.
      properties: { padding: "x".repeat(300) },
      value: table && this.#below(8) === 0 ? "" : `${this.#sent++}`,
    }));
    await Promise.all(messages.map((message) => producer.send(message)));
    for (const { key, value } of messages) {
      for (const backlog of backlogs.values()) backlog.push(value);
      if (value === "") table?.delete(key);
      else table?.set(key, value);
    }
  }

  /** Acknowledges a random share of the entries. */
  async #acknowledge({ topic, backlogs }: Model, subscription: string): Promise<void> {
    await using consumer = await this.#source.client.subscribe({ topic, subscription, schema });
    const share = this.#below(5);
    const left: string[] = [];
    let isAcknowledged = false;
    for (const _ of backlogs.get(subscription) ?? []) {
      const message: Message<string> = await consumer.receive(20_000);
      if (message.messageId.batchIndex <= 0) isAcknowledged = this.#below(4) < share;
      if (isAcknowledged) await consumer.acknowledge(message);
      else left.push(message.text());
    }
    backlogs.set(subscription, left);
  }
}

async function check({ client }: Clients, { topic, backlogs, table }: Model): Promise<void> {
  if (table !== undefined) {
    await using view = await client.createTableView({ topic, schema });
    expect(new Map([...view.entries()].filter(([, value]) => value !== "")), topic).toEqual(table);
  }
  await using producer = await client.createProducer({ topic, schema });
  await producer.send("end");
  for (const [subscription, backlog] of backlogs) {
    await using consumer = await client.subscribe({ topic, subscription, schema });
    const received: string[] = [];
    while (received.at(-1) !== "end") received.push((await consumer.receive(20_000)).text());
    expect(received, `${topic} ${subscription}`).toEqual([...backlog, "end"]);
  }
}

async function replicated({ admin }: Clients, topic: string): Promise<void> {
  const replicators = async (): Promise<unknown[]> =>
    Object.values((await admin.topics.stats(topic)).replication ?? {});
  await expect
    .poll(replicators, { timeout: 30_000 })
    .toSatisfy((all: { replicationBacklog: number }[]) => all.every((own) => own.replicationBacklog === 0));
}

export async function compact({ admin }: Pick<Clients, "admin">, topic: string): Promise<void> {
  await admin.topics.compact(topic);
  await expect
    .poll(() => admin.topics.compactionStatus(topic), { timeout: 30_000 })
    .toMatchObject({ status: "SUCCESS" });
}

/** Starts a new ledger, and deletes the earlier ones that nothing keeps. */
export async function trim({ admin }: Pick<Clients, "admin">, topic: string): Promise<void> {
  await admin.topics.unload(topic);
  await admin.topics.stats(topic);
  await admin.topics.trim(topic);
}
