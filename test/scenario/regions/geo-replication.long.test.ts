import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Consumer, MessageId, PulsarClient, stringSchema, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Clusters, startClusters } from "@pulsewire/server/regions";
import { describe, expect, it } from "vitest";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const TOPIC = "persistent://public/default/orders";

async function receive(consumer: Consumer, count: number): Promise<string[]> {
  const texts: string[] = [];
  while (texts.length < count) {
    const message = await consumer.receive(10_000);
    texts.push(message.text());
    await consumer.acknowledge(message);
  }
  return texts;
}

const clientOf = (clusters: Clusters, region: string): PulsarClient =>
  new PulsarClient({ serviceUrl: clusters.cluster(region).serviceUrl });

const adminOf = (clusters: Clusters, region: string): PulsarAdmin =>
  new PulsarAdmin({ serviceUrl: clusters.cluster(region).adminUrl });

interface Replication {
  connected: boolean;
  replicationBacklog: number;
  replicationDelayInSeconds: number;
}

async function replicationOf(clusters: Clusters, region: string): Promise<Record<string, Replication>> {
  const stats = await adminOf(clusters, region).topics.stats(TOPIC);
  return stats.replication as Record<string, Replication>;
}

const numbers = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${prefix}-${i}`);

describe("two regions", () => {
  it("replicate messages in both directions, in order and without echoes", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
    });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    const inEast = await east.subscribe({ topic: TOPIC, subscription: "s" });
    const inWest = await west.subscribe({ topic: TOPIC, subscription: "s" });
    const fromEast = await east.createProducer({ topic: TOPIC });
    const sent = numbers("east", 1000);
    await Promise.all(sent.map((text) => fromEast.send(text)));
    expect(await receive(inWest, 1000)).toEqual(sent);
    expect(await receive(inEast, 1000)).toEqual(sent);
    const fromWest = await west.createProducer({ topic: TOPIC });
    await fromWest.send("west");
    expect(await receive(inEast, 1)).toEqual(["west"]);
    expect(await receive(inWest, 1)).toEqual(["west"]);
  });

  it.each([true, false])("wait at a rejected message, and say why (deduplication: %s)", async (isDeduplicated) => {
    const errors: string[] = [];
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      clock: "virtual",
      settings: { brokerDeduplicationEnabled: isDeduplicated },
      onError: (error) => errors.push(String(error)),
    });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
    await adminOf(clusters, "west").topics.setPolicy(TOPIC, "maxMessageSize", 1000);
    const producer = await east.createProducer({ topic: TOPIC, batchingEnabled: false });
    const sent = ["1", "2".repeat(5000), "3", "4".repeat(5000), "5"];
    await Promise.all(sent.map((text) => producer.send(text)));
    const state = async (): Promise<unknown> => {
      await clusters.time.advance(20_000);
      return (await replicationOf(clusters, "east")).west;
    };
    const lastError = expect.stringContaining("Exceed maximum message size");
    for (let i = 0; i < 3; i++) await expect.poll(state).toMatchObject({ replicationBacklog: 4, lastError });
    expect(errors).toEqual([lastError]);
    await adminOf(clusters, "west").topics.removePolicy(TOPIC, "maxMessageSize");
    await expect.poll(state, { timeout: 10_000 }).toMatchObject({ replicationBacklog: 0 });
    expect(await state()).not.toHaveProperty("lastError");
    expect(await receive(consumer, 5)).toEqual(sent);
  });

  it("send the messages before one with a rejected schema only once", async () => {
    const options = { regions: ["east", "west"], replicatedNamespaces: ["public/default"], onError: () => undefined };
    await using clusters = await startClusters({ ...options, clock: "virtual" });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
    await adminOf(clusters, "west").schemas.post(TOPIC, { type: "INT32", schema: "" });
    const plain = await east.createProducer({ topic: TOPIC, batchingEnabled: false });
    const typed = await east.createProducer({ topic: TOPIC, batchingEnabled: false, schema: stringSchema() });
    await Promise.all([plain.send("1"), typed.send({ value: "2" }), plain.send("3")]);
    const state = async (): Promise<unknown> => {
      await clusters.time.advance(20_000);
      return (await replicationOf(clusters, "east")).west;
    };
    await expect.poll(state).toMatchObject({ lastError: expect.stringContaining("Incompatible schema") });
    await adminOf(clusters, "west").schemas.delete(TOPIC);
    await expect.poll(state, { timeout: 10_000 }).toMatchObject({ replicationBacklog: 0 });
    expect((await receive(consumer, 3)).sort()).toEqual(["1", "2", "3"]);
  });

  it("continue after an outage of hours, and deliver each message once", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      clock: "virtual",
      settings: { brokerDeduplicationEnabled: true },
    });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
    const producer = await east.createProducer({ topic: TOPIC });
    await producer.send("before");
    expect(await receive(consumer, 1)).toEqual(["before"]);
    const cut = clusters.link("east", "west").cut();
    const sent = numbers("during", 100);
    for (const text of sent) await producer.send(text);
    await clusters.time.advance(3 * HOUR_MS);
    const { west: stats } = await replicationOf(clusters, "east");
    expect(stats).toMatchObject({ connected: false, replicationBacklog: 100 });
    expect(stats?.replicationDelayInSeconds).toBeGreaterThanOrEqual((3 * HOUR_MS) / 1000);
    cut[Symbol.dispose]();
    await clusters.time.advance(MINUTE_MS);
    expect(await receive(consumer, 100)).toEqual(sent);
    await producer.send("after");
    expect(await receive(consumer, 1)).toEqual(["after"]);
  });

  it("do not send messages that are older than the TTL", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      clock: "virtual",
    });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    await adminOf(clusters, "east").request("POST", "/admin/v2/namespaces/public/default/messageTTL", { body: 600 });
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
    const producer = await east.createProducer({ topic: TOPIC });
    const cut = clusters.link("east", "west").cut();
    await producer.send("too old");
    await clusters.time.advance(20 * MINUTE_MS);
    await producer.send("new");
    cut[Symbol.dispose]();
    await clusters.time.advance(MINUTE_MS);
    expect(await receive(consumer, 1)).toEqual(["new"]);
    expect((await replicationOf(clusters, "east")).west).toMatchObject({ connected: true, replicationBacklog: 0 });
  });

  it("have the same partitions and schemas", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
    });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    const [inEast, inWest] = [adminOf(clusters, "east"), adminOf(clusters, "west")];
    await inEast.topics.createPartitioned(TOPIC, 3);
    await expect.poll(() => inWest.topics.partitions(TOPIC).catch(() => 0)).toBe(3);
    await inWest.topics.updatePartitions(TOPIC, 4);
    expect(await inEast.topics.partitions(TOPIC)).toBe(4);
    // The west has a schema of its own, so the versions of the same schema differ.
    await inWest.schemas.post(TOPIC, { type: "STRING", schema: "", properties: {} });
    await inWest.schemas.delete(TOPIC);
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s", schema: stringSchema() });
    const producer = await east.createProducer({ topic: TOPIC, schema: stringSchema() });
    await producer.send("hello");
    const message = await consumer.receive(10_000);
    expect(message.value).toBe("hello");
    expect(message.replicatedFrom).toBe("east");
  });

  it("report different numbers of partitions, and continue when they are equal", async () => {
    const errors: string[] = [];
    await using clusters = await startClusters({
      regions: ["east", "west"],
      onError: (error) => errors.push(String(error)),
    });
    const [inEast, inWest] = [adminOf(clusters, "east"), adminOf(clusters, "west")];
    await inEast.topics.createPartitioned(TOPIC, 2);
    await inWest.topics.createPartitioned(TOPIC, 3);
    const path = "/admin/v2/namespaces/public/default/replication";
    await inEast.request("POST", path, { body: ["east", "west"] });
    await expect
      .poll(() => errors.join("\n"))
      .toContain(`${TOPIC} has 2 partitions in this cluster, and 3 in the other one`);
    await inEast.topics.updatePartitions(TOPIC, 3);
    const isConnected = async (): Promise<boolean | undefined> => {
      const stats = await inEast.topics.stats(`${TOPIC}-partition-0`);
      return (stats.replication as Record<string, Replication>).west?.connected;
    };
    await expect.poll(isConnected, { timeout: 10_000 }).toBe(true);
  });

  it("reject requests for a namespace that only the other region stores, and keep its messages", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
    });
    await using east = clientOf(clusters, "east");
    await (await east.createProducer({ topic: TOPIC })).send("kept");
    const admin = adminOf(clusters, "east");
    const path = "/admin/v2/namespaces/public/default/replication";
    await admin.request("POST", path, { body: ["west"] });
    const reason = /Namespace missing local cluster name in clusters list: local_cluster=east ns=public\/default/;
    await expect
      .poll(() => admin.topics.stats(TOPIC).catch((error) => `${error.status} ${error.reason}`))
      .toMatch(reason);
    await expect(admin.topics.stats(TOPIC)).rejects.toMatchObject({ status: 412 });
    await admin.request("POST", path, { body: ["east", "west"] });
    const consumer = await east.subscribe({ topic: TOPIC, subscription: "s", initialPosition: "Earliest" });
    expect(await receive(consumer, 1)).toEqual(["kept"]);
  });

  it("report wrong credentials, and continue with the right ones", async () => {
    const errors: string[] = [];
    await using clusters = await startClusters({
      regions: ["east", "west"],
      authenticator: {
        authenticate: async (_method, data) => {
          if (new TextDecoder().decode(data) !== "secret") throw new Error("invalid token");
          return "admin";
        },
      },
      onError: (error) => errors.push(String(error)),
    });
    const authentication = tokenAuthentication("secret");
    const admin = new PulsarAdmin({ serviceUrl: clusters.cluster("east").adminUrl, authentication });
    const data = await admin.request<object>("GET", "/admin/v2/clusters/west");
    await admin.request("POST", "/admin/v2/namespaces/public/default/replication", { body: ["east", "west"] });
    await admin.topics.create(TOPIC);
    await expect.poll(() => errors.join("\n"), { timeout: 10_000 }).toMatch(/to the cluster west: AuthenticationError/);
    const credentials = {
      authenticationPlugin: "org.apache.pulsar.client.impl.auth.AuthenticationToken",
      authenticationParameters: "token:secret",
    };
    await admin.request("POST", "/admin/v2/clusters/west", { body: { ...data, ...credentials } });
    const isConnected = async (): Promise<boolean | undefined> =>
      ((await admin.topics.stats(TOPIC)).replication as Record<string, Replication>).west?.connected;
    await expect.poll(isConnected, { timeout: 10_000 }).toBe(true);
  });

  it("continue after a restart without any client", async () => {
    const dataDir = mkdtempSync(join(tmpdir(), "pulsewire-regions-"));
    const options = { regions: ["east", "west"], replicatedNamespaces: ["public/default"], dataDir };
    try {
      {
        await using clusters = await startClusters(options);
        await using east = clientOf(clusters, "east");
        await using west = clientOf(clusters, "west");
        await west.subscribe({ topic: TOPIC, subscription: "s" });
        const producer = await east.createProducer({ topic: TOPIC });
        clusters.link("east", "west").cut();
        await producer.send("sent before the restart");
      }
      await using clusters = await startClusters(options);
      await using west = clientOf(clusters, "west");
      const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
      expect(await receive(consumer, 1)).toEqual(["sent before the restart"]);
    } finally {
      rmSync(dataDir, { recursive: true });
    }
  });

  it("lose the oldest messages if an outage exceeds the backlog quota", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      clock: "virtual",
      settings: {
        backlogQuotaDefaultLimitBytes: 50_000,
        backlogQuotaDefaultRetentionPolicy: "consumer_backlog_eviction",
      },
    });
    await using east = clientOf(clusters, "east");
    await using west = clientOf(clusters, "west");
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
    const producer = await east.createProducer({ topic: TOPIC, batchingEnabled: false });
    const cut = clusters.link("east", "west").cut();
    for (let i = 0; i < 100; i++) await producer.send({ data: "x".repeat(1000), properties: { i: `${i}` } });
    await clusters.time.advance(2 * MINUTE_MS);
    expect((await replicationOf(clusters, "east")).west?.replicationBacklog).toBeLessThan(50);
    cut[Symbol.dispose]();
    await clusters.time.advance(MINUTE_MS);
    expect(Number((await consumer.receive(5000)).properties.i)).toBeGreaterThan(50);
  });

  it("continue on other brokers when brokers of both regions are killed", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      brokers: 2,
      settings: { brokerDeduplicationEnabled: true },
    });
    const clientOfAll = (region: string): PulsarClient => {
      const hosts = clusters.cluster(region).brokers.map(({ urls }) => urls.serviceUrl.replace("pulsar://", ""));
      return new PulsarClient({ serviceUrl: `pulsar://${hosts.join(",")}` });
    };
    await using east = clientOfAll("east");
    await using west = clientOfAll("west");
    const consumer = await west.subscribe({ topic: TOPIC, subscription: "s" });
    const producer = await east.createProducer({ topic: TOPIC, batchingEnabled: false });
    const sent = numbers("m", 600);
    const sending = Promise.all(sent.slice(0, 300).map((text) => producer.send(text)));
    await consumer.receive(10_000);
    for (const region of ["east", "west"]) {
      const { faults } = clusters.cluster(region);
      await faults.broker(0).kill();
      faults.metadata.expireSession("broker-0");
    }
    await sending;
    await Promise.all(sent.slice(300).map((text) => producer.send(text)));
    const reader = await west.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
    const stored: string[] = [];
    while (stored.length < sent.length) stored.push((await reader.readNext(10_000)).text());
    expect(stored).toEqual(sent);
  });

  it("respect the dispatch rate of replicators", async () => {
    await using clusters = await startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      clock: "virtual",
      settings: { dispatchThrottlingRatePerReplicatorInMsg: 10 },
    });
    await using east = clientOf(clusters, "east");
    const producer = await east.createProducer({ topic: TOPIC, batchingEnabled: false });
    await Promise.all(numbers("limited", 100).map((text) => producer.send(text)));
    const backlog = async (): Promise<number | undefined> =>
      (await replicationOf(clusters, "east")).west?.replicationBacklog;
    expect(await backlog()).toBeGreaterThanOrEqual(80);
    await clusters.time.advance(4000);
    expect(await backlog()).toBeGreaterThanOrEqual(40);
    await clusters.time.advance(7000);
    expect(await backlog()).toBe(0);
  });
});

describe("three regions", () => {
  it("receive each message once, and only where the producer wants it", async () => {
    const regions = ["asia", "europe", "america"];
    await using clusters = await startClusters({ regions, replicatedNamespaces: ["public/default"] });
    const clients = regions.map((region) => clientOf(clusters, region));
    const consumers = await Promise.all(clients.map((c) => c.subscribe({ topic: TOPIC, subscription: "s" })));
    const [asia] = await Promise.all(clients.map((client) => client.createProducer({ topic: TOPIC })));
    await asia?.send({ data: "to europe", replicationClusters: ["europe"] });
    await asia?.send({ data: "to none", disableReplication: true });
    await asia?.send("to all");
    const received = await Promise.all(consumers.map((consumer, i) => receive(consumer, [3, 2, 1][i] ?? 0)));
    expect(received).toEqual([["to europe", "to none", "to all"], ["to europe", "to all"], ["to all"]]);
    // A loop would bring the messages back through the third region.
    for (const consumer of consumers) await expect(consumer.receive(200)).rejects.toThrow("Timeout");
    await Promise.all(clients.map((client) => client.close()));
  });
});
