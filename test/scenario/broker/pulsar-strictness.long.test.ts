// The differences that `pulsarVersion` gives up. `npm run suites -- profiles` compares them with real brokers.
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { CommandType } from "@pulsewire/protocol";
import { startClusters } from "@pulsewire/server/regions";
import { startTestCluster, type TestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { entryOf, ProtocolClient } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";

const TOPIC = "persistent://public/default/t";
const NAMESPACE = "/admin/v2/namespaces/public/default";
const SUBSCRIPTION = { topic: TOPIC, subscription: "s", type: "Shared" } as const;
const TRANSACTIONS = { settings: { transactionCoordinatorEnabled: true } };
const DELETE_INACTIVE = {
  body: {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions",
    maxInactiveDurationSeconds: 1,
    deleteWhileInactive: true,
  },
};

/** Opens a transaction whose batches are published as the Go client does it. */
async function goTransaction(t: TestCluster) {
  const transaction = await t.client.newTransaction();
  const client = await ProtocolClient.connect(t.runtime, t.serviceUrl);
  const bits = { txnidMostBits: transaction.id.mostSigBits, txnidLeastBits: transaction.id.leastSigBits };
  await client.producer(TOPIC, 1);
  await client.consumer(TOPIC, 1);
  await client.request(CommandType.ADD_PARTITION_TO_TXN, { ...bits, partitions: [TOPIC] });
  return {
    transaction,
    async publish(sequenceId: number): Promise<void> {
      client.send(
        CommandType.SEND,
        { producerId: 1, sequenceId, ...bits },
        entryOf(sequenceId, "x", { numMessagesInBatch: 1 }),
      );
      await client.next(CommandType.SEND_RECEIPT);
    },
    async delivered(): Promise<number> {
      await t.time.advance(5000);
      return client.pendingTypes.filter((type) => type === CommandType.MESSAGE).length;
    },
  };
}

describe.each([
  ["none", false],
  ["4.2", true],
] as const)("with pulsarVersion %s", (pulsarVersion, isPulsar) => {
  const start = (options: TestClusterOptions = {}) =>
    startTestCluster({ network: "memory", clock: "virtual", pulsarVersion, ...options });
  const startRegions = () =>
    startClusters({
      regions: ["east", "west"],
      replicatedNamespaces: ["public/default"],
      clock: "virtual",
      pulsarVersion,
    });

  it("stores the acknowledgements of whole ledgers only as Pulsar", async () => {
    await using t = await start({ settings: { managedLedgerMaxUnackedRangesToPersist: 1000 } });
    const backlogs = [];
    for (const count of [2200, 20]) {
      const client = await ProtocolClient.connect(t.runtime, t.serviceUrl);
      await client.consumer(TOPIC, 1, {}, 0);
      await client.producer(TOPIC, 1);
      for (let i = 0; i < count; i++) {
        client.publish(1, i);
        const { messageId } = await client.next(CommandType.SEND_RECEIPT);
        if (messageId && i % 2 === 1)
          client.send(CommandType.ACK, { consumerId: 1, ackType: 0, messageId: [messageId] });
      }
      await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
      await t.admin.topics.unload(TOPIC);
      backlogs.push((await t.admin.topics.stats(TOPIC)).subscriptions.s?.msgBacklog);
    }
    expect(backlogs).toEqual(isPulsar ? [1100, 1120] : [1200, 1220]);
  });

  it("ignores the dispatch rate of a resource group only as Pulsar", async () => {
    await using t = await start();
    await t.admin.request("PUT", "/admin/v2/resourcegroups/g", { body: { dispatchRateInMsgs: 1 } });
    await t.admin.request("POST", `${NAMESPACE}/resourcegroup/g`);
    const consumer = await t.client.subscribe(SUBSCRIPTION);
    const producer = await t.client.createProducer({ topic: TOPIC, batchingEnabled: false });
    for (let i = 0; i < 30; i++) await producer.send("x");
    await t.time.advance(1000);
    expect(consumer.queuedMessages === 30).toBe(isPulsar);
  });

  it("cannot commit after a termination only as Pulsar", async () => {
    await using t = await start(TRANSACTIONS);
    const consumer = await t.client.subscribe(SUBSCRIPTION);
    const transaction = await t.client.newTransaction();
    const producer = await t.client.createProducer({ topic: TOPIC });
    await producer.send({ data: "x", transaction });
    await producer.close();
    await t.admin.topics.terminate(TOPIC);
    const [{ status }] = await Promise.allSettled([transaction.commit(), t.time.advance(180_000)]);
    expect([status, consumer.queuedMessages]).toEqual(isPulsar ? ["rejected", 0] : ["fulfilled", 1]);
  });

  it("delivers an aborted message of the Go client only as Pulsar", async () => {
    await using t = await start(TRANSACTIONS);
    const { transaction, publish, delivered } = await goTransaction(t);
    await publish(0);
    expect(await delivered()).toBe(0);
    await transaction.abort();
    expect(await delivered()).toBe(isPulsar ? 1 : 0);
  });

  it("holds back a batch of the Go client after its commit only as Pulsar", async () => {
    await using t = await start(TRANSACTIONS);
    const { transaction, publish, delivered } = await goTransaction(t);
    await publish(0);
    await transaction.commit();
    await publish(1);
    expect(await delivered()).toBe(isPulsar ? 1 : 2);
  });

  it.each([
    ["that is not loaded", true],
    ["if the broker deletes none", false],
  ])("keeps an inactive topic %s only as Pulsar", async (_, isEnabled) => {
    await using t = await start({ settings: { brokerDeleteInactiveTopicsEnabled: isEnabled } });
    await t.admin.request("POST", `${NAMESPACE}/inactiveTopicPolicies`, DELETE_INACTIVE);
    await t.admin.topics.create(TOPIC);
    if (isEnabled) await t.admin.topics.unload(TOPIC);
    await t.time.advance(600_000);
    expect(await t.admin.topics.list("public/default")).toEqual(isPulsar ? [TOPIC] : []);
  });

  it.each([0, 10])("migrates a loaded topic with a check every %i s only as Pulsar", async (seconds) => {
    await using t = await start({ settings: { clusterMigrationCheckDurationSeconds: seconds } });
    const client = await ProtocolClient.connect(t.runtime, t.serviceUrl);
    await client.producer(TOPIC, 1);
    const body = { serviceUrl: t.adminUrl, brokerServiceUrl: t.serviceUrl };
    await t.admin.request("POST", "/admin/v2/clusters/standalone/migrate?migrated=true", { body });
    await t.time.advance(1000);
    expect(client.pendingTypes.includes(CommandType.TOPIC_MIGRATED)).toBe(!isPulsar);
    await t.time.advance(10_000);
    expect(client.pendingTypes.includes(CommandType.TOPIC_MIGRATED)).toBe(!isPulsar || seconds > 0);
  });

  it.each([false, true])("deletes the topics of a removed cluster only as Pulsar; allowed: %s", async (isAllowed) => {
    await using clusters = await startRegions();
    const admin = new PulsarAdmin({ serviceUrl: clusters.cluster("east").adminUrl });
    await admin.request("PUT", "/admin/v2/persistent/public/default/t/subscription/s");
    if (isAllowed) await admin.request("POST", `${NAMESPACE}/allowedClusters`, { body: ["east", "west"] });
    clusters.link("east", "west").cut();
    await admin.request("POST", `${NAMESPACE}/replication`, { body: ["west"] });
    await clusters.time.advance(5000);
    await admin.request("POST", `${NAMESPACE}/replication`, { body: ["east"] });
    expect(await admin.topics.list("public/default")).toEqual(isPulsar && !isAllowed ? [] : [TOPIC]);
  });

  it("moves the namesake of a replicated subscription only as Pulsar", async () => {
    await using clusters = await startRegions();
    await using east = new PulsarClient({ serviceUrl: clusters.cluster("east").serviceUrl });
    await using west = new PulsarClient({ serviceUrl: clusters.cluster("west").serviceUrl });
    await (await west.subscribe(SUBSCRIPTION)).close();
    const consumer = await east.subscribe({ ...SUBSCRIPTION, replicateSubscriptionState: true });
    const producer = await east.createProducer({ topic: TOPIC });
    for (let i = 0; i < 5; i++) {
      await producer.send(`${i}`);
      await consumer.acknowledge(await consumer.receive());
      await clusters.time.advance(3000);
    }
    await producer.send("last");
    expect((await (await west.subscribe(SUBSCRIPTION)).receive()).text() !== "0").toBe(isPulsar);
  });

  it("redirects to the owner of a topic only as Pulsar, and never redirects a page", async () => {
    await using t = await startTestCluster({ pulsarVersion, brokers: 2 });
    await t.admin.topics.create(TOPIC);
    const statuses: number[] = [];
    for (const { urls } of t.cluster.brokers) {
      const url = `${urls.webServiceUrl}/admin/v2/persistent/public/default/t/stats`;
      statuses.push((await fetch(url, { redirect: "manual" })).status);
      expect((await fetch(url, { redirect: "manual", headers: { referer: urls.webServiceUrl } })).status).toBe(200);
      expect((await new PulsarAdmin({ serviceUrl: urls.webServiceUrl }).topics.stats(TOPIC)).msgInCounter).toBe(0);
    }
    expect(statuses.sort()).toEqual([200, isPulsar ? 307 : 200]);
  });

  it.each([
    ["consumer", "/s?ackTimeoutMillis=999"],
    ["consumer", "/s?subscriptionType=Shared&deadLetterTopic=letters"],
    ["producer", "?producerName="],
  ])("rejects a JSON WebSocket %s with %s only as Pulsar", async (kind, rest) => {
    await using t = await startTestCluster({ pulsarVersion, settings: { webSocketServiceEnabled: true } });
    const url = `${t.adminUrl.replace("http", "ws")}/ws/v2/${kind}/persistent/public/default/t${rest}`;
    const opening = t.runtime.network.connect({ transport: "websocket", url });
    if (isPulsar) await expect(opening).rejects.toThrow("400");
    else (await opening).close();
  });
});
