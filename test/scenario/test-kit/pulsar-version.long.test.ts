import { type Consumer, PulsarClient } from "@pulsewire/client";
import { ClusterSnapshot, startCluster } from "@pulsewire/server";
import { startClusters } from "@pulsewire/server/regions";
import { startTestCluster, type TestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { afterEach, describe, expect, it, vi } from "vitest";

const start = (options: TestClusterOptions) => startTestCluster({ network: "memory", clock: "virtual", ...options });

async function queued(t: TestCluster, consumer: Consumer) {
  const messages = [];
  for (await t.settle(); consumer.queuedMessages > 0; await t.settle()) messages.push(await consumer.receive());
  return messages;
}

const texts = async (t: TestCluster, consumer: Consumer) => (await queued(t, consumer)).map((m) => m.text());
const RECEIPTS = { topic: "t", subscription: "s", ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 } as const;

afterEach(() => void vi.unstubAllEnvs());

describe("the option", () => {
  it.each([
    ["2.10", "2.10.2"],
    ["3.2.4", "3.2.3"],
    ["5.0", "5.0.1"],
    ["none", "4.2.4"],
  ] as const)("%s reports the release %s", async (pulsarVersion, release) => {
    await using t = await start({ pulsarVersion });
    expect(await t.admin.brokers.version()).toBe(release);
  });

  it.each(["3.1", "", "latest", "3", "constructor", 2.1, null])("rejects %j and lists the versions", async (given) => {
    await expect(startCluster({ pulsarVersion: given as never })).rejects.toThrow(
      /^pulsarVersion must be one of (the strings )?2.10, 3.0, 3.2, 4.0, 4.2, 5.0, none, not /,
    );
  });

  it("takes precedence over the setting, and that over the environment", async () => {
    vi.stubEnv("PULSEWIRE_PULSAR_VERSION", "3.0");
    const settings = { pulsarVersion: "4.0" };
    for (const [options, release] of [
      [{}, "3.0.7"],
      [{ settings }, "4.0.8"],
      [{ settings, pulsarVersion: "none" }, "4.2.4"],
    ] as const) {
      await using t = await start(options);
      expect(await t.admin.brokers.version()).toBe(release);
    }
    vi.stubEnv("PULSEWIRE_PULSAR_VERSION", "6");
    await expect(start({})).rejects.toThrow("PULSEWIRE_PULSAR_VERSION must be one of 2.10");
  });

  it("changes defaults only, and fits them to the bookies", async () => {
    await using usual = await start({ pulsarVersion: "4.2" });
    await expect(usual.client.newTransaction()).rejects.toThrow(/disabled/);
    expect(usual.cluster.brokers[0]?.settings).toMatchObject({ managedLedgerDefaultWriteQuorum: 2 });
    await using t = await start({
      pulsarVersion: "4.2",
      bookies: 1,
      settings: { transactionCoordinatorEnabled: true },
    });
    await (await t.client.newTransaction()).commit();
    expect(t.cluster.brokers[0]?.settings).toMatchObject({ managedLedgerDefaultWriteQuorum: 1 });
  });

  it("suggests the version before an unknown one", async () => {
    await expect(start({ pulsarVersion: "2.11" as never })).rejects.toThrow("the closest earlier one is 2.10");
    await expect(start({ pulsarVersion: "3.3.6" as never })).rejects.toThrow("the closest earlier one is 3.2");
  });

  it("is inherited from a snapshot", async () => {
    await using t = await start({ pulsarVersion: "3.2" });
    const from = ClusterSnapshot.fromBytes((await t.snapshot()).toBytes());
    await using clone = await start({ from });
    await using other = await start({ from, pulsarVersion: "4.0" });
    expect([await clone.admin.brokers.version(), await other.admin.brokers.version()]).toEqual(["3.2.3", "4.0.8"]);
  });

  it("needs system topics for transactions in 2.10", async () => {
    const settings = { transactionCoordinatorEnabled: true };
    await expect(start({ pulsarVersion: "2.10", settings })).rejects.toThrow("systemTopicEnabled=true in Pulsar 2.10");
    await using t = await start({ pulsarVersion: "2.10", settings: { ...settings, systemTopicEnabled: true } });
    await (await t.client.newTransaction()).commit();
  });

  it("names the version when a route is missing", async () => {
    await using t = await start({ pulsarVersion: "2.10" });
    await t.admin.topics.create("t");
    await expect(t.admin.topics.trim("t")).rejects.toThrow("The server behaves as Pulsar 2.10.2");
  });
});

describe.each([
  ["none", false],
  ["4.2", true],
] as const)("with pulsarVersion %s", (pulsarVersion, isPulsar) => {
  it("an inactive topic is deleted only as in Pulsar", async () => {
    await using t = await start({ pulsarVersion });
    await (await t.client.createProducer({ topic: "t" })).close();
    await t.time.advance(180_000);
    expect((await t.admin.topics.list("public/default")).length).toBe(isPulsar ? 0 : 1);
  });

  it("delayed messages arrive up to a tick early only as in Pulsar", async () => {
    await using t = await start({ pulsarVersion });
    const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type: "Shared" });
    const producer = await t.client.createProducer({ topic: "t" });
    for (const ms of [900, 60_000, 60_900, 120_000]) await producer.send({ data: `${ms}`, deliverAfterMs: ms });
    expect(await texts(t, consumer)).toEqual(isPulsar ? ["900"] : []);
    await t.time.advance(60_000);
    expect(await texts(t, consumer)).toEqual(isPulsar ? ["60000", "60900"] : ["900", "60000"]);
  });

  it("a crash loses confirmed acknowledgements only as in Pulsar", async () => {
    await using t = await start({ pulsarVersion });
    const consumer = await t.client.subscribe(RECEIPTS);
    const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
    for (const text of ["a", "b", "c"]) await producer.send(text);
    await t.time.advance(2000);
    for (const message of await queued(t, consumer)) {
      await consumer.acknowledge(message);
      await t.settle();
    }
    await consumer.close();
    await t.time.advance(30_000);
    await t.cluster.faults.broker(0).kill();
    await t.cluster.faults.broker(0).restart();
    await t.time.advance(60_000);
    expect(await texts(t, await t.client.subscribe(RECEIPTS))).toEqual(isPulsar ? ["b", "c"] : []);
  });
});

it.each([
  ["a minute has passed", 60_000, []],
  ["a later acknowledgement comes", 2000, ["d"]],
])("stores acknowledgements that were held back once %s", async (_, waitMs, later) => {
  await using t = await start({ pulsarVersion: "4.2" });
  const consumer = await t.client.subscribe(RECEIPTS);
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  for (const [sent, afterMs] of [
    [["a", "b", "c"], waitMs],
    [later, 100],
  ] as const) {
    for (const text of sent) await producer.send(text);
    for (const message of await queued(t, consumer)) await consumer.acknowledge(message);
    await t.time.advance(afterMs);
  }
  await consumer.close();
  await t.cluster.faults.broker(0).kill();
  await t.cluster.faults.broker(0).restart();
  await t.time.advance(60_000);
  expect(await texts(t, await t.client.subscribe(RECEIPTS))).toEqual([]);
});

it.each([
  ["none", ["b"], ["b"]],
  ["4.2", ["b"], ["a", "b"]],
  ["4.0", ["a", "b"], ["a", "b"]],
] as const)("%s: a partly acknowledged batch returns as %j, and after an unload as %j", async (version, ...wanted) => {
  await using t = await start({ pulsarVersion: version });
  const first = await t.client.subscribe(RECEIPTS);
  const producer = await t.client.createProducer({ topic: "t" });
  await Promise.all([producer.send("a"), producer.send("b")]);
  await first.acknowledge(await first.receive());
  await first.close();
  const second = await t.client.subscribe(RECEIPTS);
  const before = await texts(t, second);
  await second.close();
  await t.admin.topics.unload("t");
  expect([before, await texts(t, await t.client.subscribe(RECEIPTS))]).toEqual(wanted);
});

it.each(["4.2", "3.2"] as const)(
  "%s remembers what a transaction has acknowledged in a batch",
  async (pulsarVersion) => {
    await using t = await start({ pulsarVersion, settings: { transactionCoordinatorEnabled: true } });
    const first = await t.client.subscribe(RECEIPTS);
    const producer = await t.client.createProducer({ topic: "t" });
    await Promise.all(["a", "b", "c"].map((text) => producer.send(text)));
    const transaction = await t.client.newTransaction();
    await first.acknowledge(await first.receive(), { transaction });
    await transaction.commit();
    await first.acknowledge(await first.receive());
    await first.close();
    await t.admin.topics.unload("t");
    expect(await texts(t, await t.client.subscribe(RECEIPTS))).toEqual(["b", "c"]);
  },
);

it("3.2 delivers only a transaction's own messages of a batch again after its abort", async () => {
  await using t = await start({ pulsarVersion: "3.2", settings: { transactionCoordinatorEnabled: true } });
  const consumer = await t.client.subscribe({ ...RECEIPTS, type: "Shared" });
  const producer = await t.client.createProducer({ topic: "t" });
  await Promise.all(["a", "b"].map((text) => producer.send(text)));
  const transaction = await t.client.newTransaction();
  await consumer.acknowledge(await consumer.receive(), { transaction });
  await consumer.acknowledge(await consumer.receive());
  await transaction.abort();
  await consumer.close();
  expect(await texts(t, await t.client.subscribe({ ...RECEIPTS, type: "Shared" }))).toEqual(["a"]);
});

describe("a classic Key_Shared subscription", () => {
  const keyShared = (consumerName: string) => ({ ...RECEIPTS, type: "Key_Shared", consumerName }) as const;

  /** One consumer holds a message, another joins, and 20 messages with other keys follow. */
  async function join(t: TestCluster) {
    const old = await t.client.subscribe(keyShared("ada"));
    const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
    await producer.send({ key: "held", data: "held" });
    const held = await old.receive();
    const joined = await t.client.subscribe(keyShared("ben"));
    for (let key = 0; key < 20; key++) await producer.send({ key: `${key}`, data: `${key}` });
    return { old, held, joined, others: (await queued(t, old)).length };
  }

  it("does not exist in 4.0, where a new consumer gets its keys at once", async () => {
    await using t = await start({ pulsarVersion: "4.0" });
    const { joined, others } = await join(t);
    expect(others).toBeLessThan(20);
    expect(await queued(t, joined)).toHaveLength(20 - others);
  });

  it("lets a new consumer wait until all earlier messages are acknowledged", async () => {
    await using t = await start({ pulsarVersion: "3.2" });
    const { old, held, joined, others } = await join(t);
    expect(others).toBeLessThan(20);
    expect(await queued(t, joined)).toEqual([]);
    await old.acknowledge(held);
    expect(await queued(t, joined)).toHaveLength(20 - others);
  });

  it("ends the wait when the earlier messages are skipped, or when their consumer leaves", async () => {
    await using t = await start({ pulsarVersion: "3.2" });
    const { old, joined, others } = await join(t);
    await t.admin.subscriptions.skip("t", "s", 1);
    expect(await queued(t, joined)).toHaveLength(20 - others);
    const third = await t.client.subscribe(keyShared("eve"));
    await Promise.all([old.close(), joined.close()]);
    expect(await queued(t, third)).toHaveLength(20);
  });
});

it("geo-replication works between clusters of an old version", async () => {
  await using regions = await startClusters({
    regions: ["east", "west"],
    replicatedNamespaces: ["public/default"],
    pulsarVersion: "2.10",
  });
  await using east = new PulsarClient({ serviceUrl: regions.cluster("east").serviceUrl });
  await using west = new PulsarClient({ serviceUrl: regions.cluster("west").serviceUrl });
  const consumer = await west.subscribe({ topic: "t", subscription: "s" });
  await (await east.createProducer({ topic: "t" })).send("a");
  expect((await consumer.receive()).text()).toBe("a");
});

it.each(["2.10", "3.0", "3.2", "4.0", "4.2", "5.0"] as const)(
  "%s has no transactions, delivers early and deletes unused topics",
  async (pulsarVersion) => {
    await using t = await start({ pulsarVersion });
    const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type: "Shared" });
    await t.client.send("t", "early", { deliverAfterMs: 900 });
    expect(await texts(t, consumer)).toEqual(["early"]);
    await (await t.client.createProducer({ topic: "unused" })).close();
    await expect(t.client.newTransaction()).rejects.toThrow("transactionCoordinatorEnabled");
    await t.time.advance(180_000);
    expect(await t.admin.topics.list("public/default")).toEqual(["persistent://public/default/t"]);
  },
);
