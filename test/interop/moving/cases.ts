// Moves topics and clients from a server of ours to another one, with `pulsewire move`.

import { type Consumer, type Producer, PulsarClient, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { it } from "vitest";
import { RandomNamespace, SEEDS } from "../../commands/tools/move/random-namespace.ts";
import { createUnusualTopics } from "../../commands/tools/move/unusual-topics.ts";
import { root } from "../../support/bundle.ts";
import { CLI_PROGRAM } from "../../support/cli-program.ts";
import { type RunningServer, run, type ServerAddress, startOurServer } from "../../support/process.ts";
import { forSuite, sampleOf } from "../../support/suite-options.ts";
import { check, equal, numbers, sleep, take, texts, until } from "../client/kit.ts";
import { RejectingLoad } from "./rejecting-load.ts";

const TENANT = `moved-${Date.now().toString(36)}`;
const NAMESPACE = `${TENANT}/orders`;
const PRODUCERS = 4;

/** Our server and the one that the topics move to. */
interface Scene {
  server: RunningServer;
  source: PulsarAdmin;
  target: PulsarAdmin;
  targetUrl: string;
  targetAdminUrl: string;
}

const topic = (local: string): string => `persistent://${NAMESPACE}/${local}`;

/** Runs `pulsewire move`. Rejects if it fails. */
async function move(
  { server, targetUrl, targetAdminUrl }: Scene,
  namespace: string,
  ...flags: string[]
): Promise<void> {
  const addresses = ["--admin-url", server.adminUrl, "--to", targetUrl, "--to-admin-url", targetAdminUrl];
  const lines: string[] = [];
  const args = [...CLI_PROGRAM, "move", ...addresses, "--namespaces", namespace, ...flags];
  const code = await run(process.execPath, args, {
    cwd: root,
    timeoutMs: 400_000,
    onLine: (line) => lines.push(line) && console.log(`  ${line}`),
  });
  if (code !== 0) throw new Error(`move ended with ${code}: ${lines.join(" | ")}`);
}

/** Sends numbers with each producer until it is stopped, and counts what the consumers receive. */
class Load {
  readonly sent: number[] = new Array(PRODUCERS).fill(0);
  readonly #received = new Map<string, number>();
  readonly #latest: number[] = new Array(PRODUCERS).fill(-1);
  disordered = 0;
  /** The longest time between two receipts of a producer, in ms. */
  pauseMs = 0;
  #stopped = false;

  async produce(producer: Producer, index: number): Promise<void> {
    let lastMs = Date.now();
    while (!this.#stopped) {
      await producer.send(`${index}:${this.sent[index]}`);
      this.sent[index] = (this.sent[index] as number) + 1;
      this.pauseMs = Math.max(this.pauseMs, Date.now() - lastMs);
      lastMs = Date.now();
      await sleep(2);
    }
  }

  async consume(consumer: Consumer): Promise<void> {
    for await (const message of consumer) {
      const text = message.text();
      const [index = 0, number = 0] = text.split(":").map(Number);
      const before = this.#received.get(text) ?? 0;
      if (before === 0 && number !== (this.#latest[index] as number) + 1) this.disordered++;
      if (before === 0) this.#latest[index] = number;
      this.#received.set(text, before + 1);
      await consumer.acknowledge(message);
    }
  }

  stop(): void {
    this.#stopped = true;
  }

  get missing(): number {
    return this.sent.reduce((sum, count) => sum + count, 0) - this.#received.size;
  }

  get repeated(): number {
    return [...this.#received.values()].reduce((sum, times) => sum + times - 1, 0);
  }
}

async function prepare(source: PulsarAdmin): Promise<void> {
  await source.tenants.create(TENANT, { adminRoles: ["boss"], allowedClusters: ["standalone"] });
  await source.namespaces.create(NAMESPACE);
  await source.namespaces.setPolicy(NAMESPACE, "retention", { retentionTimeInMinutes: 60, retentionSizeInMB: 100 });
  await source.namespaces.setPolicy(NAMESPACE, "messageTTL", 7200);
  await source.namespaces.setPolicy(NAMESPACE, "inactiveTopicPolicies", {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions",
    maxInactiveDurationSeconds: 3600,
    deleteWhileInactive: true,
  });
  await source.namespaces.setBacklogQuota(NAMESPACE, {
    limitSize: 50_000_000,
    limitTime: -1,
    policy: "producer_exception",
  });
  await source.namespaces.grant(NAMESPACE, "clerk", ["produce", "consume"]);
  await source.topics.createPartitioned(topic("live"), 3);
  await source.topics.create(topic("old"));
  await source.topics.setPolicy(topic("old"), "maxConsumers", 9);
  await source.request("PUT", `/admin/v2/persistent/${NAMESPACE}/old/properties`, { body: { team: "billing" } });
}

async function send(client: PulsarClient, to: string): Promise<void> {
  const producer = await client.createProducer({ topic: to, batchingEnabled: false });
  for (const number of numbers(0, 10)) await producer.send(number);
  await producer.close();
}

async function moveRandom(scene: Scene, seed: number): Promise<void> {
  const namespace = `public/random-${seed}-${TENANT}`;
  await using client = new PulsarClient({ serviceUrl: scene.server.serviceUrl });
  await using next = new PulsarClient({ serviceUrl: scene.targetUrl });
  const random = new RandomNamespace({ admin: scene.source, client }, namespace, seed);
  await random.moveAndCheck({ admin: scene.target, client: next }, (...flags) => move(scene, namespace, ...flags));
}

const CASES: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  ...Object.fromEntries(
    SEEDS.map((seed) => [`moves the random namespace ${seed}`, (scene: Scene) => moveRandom(scene, seed)]),
  ),

  async "finds no difference in unusual topics"(scene) {
    const namespace = `public/unusual-${TENANT}`;
    await using client = new PulsarClient({ serviceUrl: scene.server.serviceUrl });
    await createUnusualTopics({ admin: scene.source, client }, namespace);
    await move(scene, namespace, "--switch");
    const { subscriptions } = await scene.target.topics.stats(`${namespace}/shared`);
    equal(subscriptions["a+b 50%"]?.msgBacklog, 1, "the backlog");
    equal(subscriptions["a+b 50%"]?.subscriptionProperties, { team: "billing" }, "the properties");
  },

  async "moves a compacted topic and its global retention"(scene) {
    const { server, source, target, targetUrl } = scene;
    const namespace = `public/compacted-${TENANT}`;
    const prices = `persistent://${namespace}/prices`;
    const trim = async ({ topics }: PulsarAdmin): Promise<void> => {
      await topics.unload(prices);
      await topics.stats(prices);
      await topics.trim(prices);
    };
    await source.namespaces.create(namespace);
    await using client = new PulsarClient({ serviceUrl: server.serviceUrl });
    const producer = await client.createProducer({ topic: prices, schema: stringSchema() });
    await Promise.all(["apple", "pear", "plum", "apple"].map((key, i) => producer.send({ key, value: `${i}` })));
    await producer.close();
    await source.topics.compact(prices);
    await until(
      "the compaction",
      20_000,
      async () => (await source.topics.compactionStatus(prices)).status === "SUCCESS",
    );
    await trim(source);
    equal((await source.topics.internalStats(prices)).numberOfEntries, 0, "entries in the log");
    const body = { retentionTimeInMinutes: 60, retentionSizeInMB: -1 };
    await source.topics.create(`${namespace}/kept`);
    await source.request("POST", `/admin/v2/persistent/${namespace}/kept/retention`, {
      body,
      query: { isGlobal: true },
    });
    await source.topics.create(`${namespace}/empty`);
    await source.topics.compact(`${namespace}/empty`);

    await move(scene, namespace);
    await trim(target);
    await move(scene, namespace, "--switch");
    await trim(target);
    await using moved = new PulsarClient({ serviceUrl: targetUrl });
    await using view = await moved.createTableView({ topic: prices, schema: stringSchema() });
    equal([...view.entries()].sort().join(" "), "apple,3 pear,1 plum,2", "the table");
    equal(
      (await target.topics.getPolicy(`${namespace}/kept`, "retention"))?.retentionTimeInMinutes,
      60,
      "the retention",
    );
  },

  async "a repeated move follows changes in both clusters"(scene) {
    const { server, source, target, targetUrl } = scene;
    const namespace = `${TENANT}-again/orders`;
    const [orders, old, used, parts] = ["orders", "old", "used", "parts"].map(
      (name) => `persistent://${namespace}/${name}`,
    ) as [string, string, string, string];
    await source.tenants.create(`${TENANT}-again`, { adminRoles: [], allowedClusters: ["standalone"] });
    await source.namespaces.create(namespace);
    await source.topics.createPartitioned(parts, 2);
    await using client = new PulsarClient({ serviceUrl: server.serviceUrl });
    await using next = new PulsarClient({ serviceUrl: targetUrl });
    for (const name of [orders, old, used]) await send(client, name);
    await source.subscriptions.create(orders, "billing", "earliest");
    await move(scene, namespace);

    await send(next, used);
    for (const name of [old, used]) await source.topics.delete(name, { force: true });
    await target.topics.delete(orders, { force: true });
    await source.topics.updatePartitions(parts, 3);
    await move(scene, namespace, "--switch");
    equal(
      (await target.topics.list(namespace)).filter((name) => !name.startsWith(parts)).sort(),
      [orders, used],
      "topics",
    );
    equal(await target.topics.partitions(parts), 3, "partitions");
    equal((await target.topics.internalStats(used)).numberOfEntries, 20, "entries of a topic in use");
    const billing = await next.subscribe({ topic: orders, subscription: "billing" });
    equal(texts(await take(billing, 10)), numbers(0, 10), "messages of a topic that was deleted in the target");
    equal(await target.subscriptions.list(orders), ["billing"], "subscriptions");
  },
  // The last case, as it stops our server.
  async "a move under load loses, repeats and reorders nothing"(scene) {
    const { server, source, target, targetUrl } = scene;
    await prepare(source);
    await using client = new PulsarClient({ serviceUrl: server.serviceUrl });
    const old = await client.createProducer({
      topic: topic("old"),
      schema: stringSchema(),
      batchingMaxMessages: 100,
      blockIfQueueFull: true,
    });
    const reading = { topic: topic("old"), subscription: "archive", initialPosition: "Earliest" } as const;
    const archive = await client.subscribe(reading);
    await (await client.subscribe({ ...reading, subscription: "never-used" })).close();
    await Promise.all(numbers(0, 20_000).map((number) => old.send(number)));
    await old.close();
    await take(archive, 5000);
    await archive.close();

    const load = new Load();
    const live = await client.subscribe({
      topic: topic("live"),
      subscription: "billing",
      type: "Failover",
    });
    const consuming = load.consume(live);
    const producers = await Promise.all(
      Array.from({ length: PRODUCERS }, () =>
        client.createProducer({ topic: topic("live"), messageRoutingMode: "SinglePartition", batchingEnabled: false }),
      ),
    );
    const producing = producers.map((producer, i) => load.produce(producer, i));
    await until("the load", 10_000, () => load.sent.every((count) => count > 100));

    const rejecting = await RejectingLoad.start(client, topic("rejected"));
    const startMs = Date.now();
    await move(scene, NAMESPACE);
    const copiedMs = Date.now();
    await move(scene, NAMESPACE, "--switch");
    const movedMs = Date.now();
    const atSwitch = load.sent.reduce((sum, count) => sum + count, 0);
    await sleep(2000);
    load.stop();
    await Promise.all(producing);
    await until("all messages", 20_000, () => load.missing === 0);
    await rejecting.finish();
    const total = load.sent.reduce((sum, count) => sum + count, 0);
    console.log(
      `# ${total} messages under load, ${load.repeated} repeated, ${load.disordered} out of order, longest pause of a producer ${load.pauseMs} ms`,
    );
    console.log(`# copied in ${copiedMs - startMs} ms, moved clients in ${movedMs - copiedMs} ms`);
    check(total > atSwitch, "the producers have stopped after the move");
    equal([load.missing, load.repeated, load.disordered], [0, 0, 0], "missing, repeated and disordered messages");

    // The old server is not needed any more.
    await server.stop();
    await producers[0]?.send("0:0");
    await until("a message after the old server has stopped", 20_000, () => load.repeated === 1);
    await live.close();
    await consuming;
    await using next = new PulsarClient({ serviceUrl: targetUrl });
    const archived = await take(await next.subscribe(reading), 15_000);
    const repeated = archived.findIndex((message) => message.text() === "5000");
    console.log(`# the subscription without consumers continued ${repeated} messages before its position`);
    check(repeated >= 0 && repeated < 100, "the subscription archive lost its position");
    equal(
      texts(await take(await next.subscribe({ ...reading, subscription: "never-used" }), 20_000)),
      numbers(0, 20_000),
      "all old messages",
    );
    await checkResources(target);
  },
};

async function checkResources(target: PulsarAdmin): Promise<void> {
  equal((await target.tenants.get(TENANT)).adminRoles, ["boss"], "admin roles");
  equal((await target.namespaces.getPolicy(NAMESPACE, "retention"))?.retentionSizeInMB, 100, "retention");
  equal(await target.namespaces.getPolicy(NAMESPACE, "messageTTL"), 7200, "message TTL");
  equal(
    (await target.namespaces.getPolicy(NAMESPACE, "inactiveTopicPolicies"))?.maxInactiveDurationSeconds,
    3600,
    "inactive topics",
  );
  equal((await target.namespaces.backlogQuotas(NAMESPACE)).destination_storage?.policy, "producer_exception", "quota");
  equal((await target.namespaces.permissions(NAMESPACE)).clerk?.length, 2, "permissions");
  equal(await target.topics.partitions(topic("live")), 3, "partitions");
  equal(await target.topics.getPolicy(topic("old"), "maxConsumers"), 9, "a topic's policy");
  equal(
    await target.request("GET", `/admin/v2/persistent/${NAMESPACE}/old/properties`),
    { team: "billing" },
    "properties",
  );
  equal(
    (await target.schemas.list(topic("old"))).map(({ type }) => type),
    ["STRING"],
    "schemas",
  );
  equal((await target.subscriptions.list(topic("old"))).sort(), ["archive", "never-used"], "subscriptions");
}

export function testMoving(other: () => ServerAddress): void {
  const ours = forSuite(() => startOurServer());
  for (const [name, runCase] of sampleOf(Object.entries(CASES), ["random namespace"], ([name]) => name)) {
    it(name, () => {
      const [server, { serviceUrl: targetUrl, adminUrl: targetAdminUrl }] = [ours(), other()];
      const source = new PulsarAdmin({ serviceUrl: server.adminUrl });
      const target = new PulsarAdmin({ serviceUrl: targetAdminUrl });
      return runCase({ server, source, target, targetUrl, targetAdminUrl });
    });
  }
}
