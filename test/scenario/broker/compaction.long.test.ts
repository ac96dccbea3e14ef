import { generateKeyPairSync } from "node:crypto";
import { fixedKeys, type Message, MessageId, type Reader } from "@pulsewire/client";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

/** Starts a compaction, and waits until it has succeeded. */
async function compact(t: TestCluster, topic = "t"): Promise<void> {
  await t.admin.topics.compact(topic);
  await expect.poll(async () => (await t.admin.topics.compactionStatus(topic)).status).toBe("SUCCESS");
}

const textOf = (message: Message): string => `${message.key}=${message.text()}`;

async function readAll(t: TestCluster, startMessageId = MessageId.earliest): Promise<string[]> {
  await using reader: Reader = await t.client.createReader({ topic: "t", startMessageId, readCompacted: true });
  const found: string[] = [];
  while (await reader.hasMessageAvailable()) found.push(textOf(await reader.readNext()));
  return found;
}

describe.each([true, false])("a compacted topic (batches: %s)", (batchingEnabled) => {
  it("has only the last message of each key, and the messages that follow", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const producer = await t.client.createProducer({ topic: "t", batchingEnabled, batchingMaxPublishDelayMs: 10 });
    const sending = Array.from({ length: 100 }, (_, i) => producer.send({ key: `k${i % 10}`, data: String(i) }));
    const ids = await Promise.all([
      ...sending,
      producer.send({ key: "k3", data: new Uint8Array(0) }),
      producer.flush(),
    ]);
    await producer.send("without a key");
    await compact(t);
    const expected = [0, 1, 2, 4, 5, 6, 7, 8, 9].map((i) => `k${i}=${90 + i}`);
    expect(await readAll(t)).toEqual(expected);
    await producer.send({ key: "k0", data: "new" });
    expect(await readAll(t)).toEqual([...expected, "k0=new"]);
    expect(await readAll(t, ids[95] as MessageId)).toEqual([...expected.slice(5), "k0=new"]);
    await compact(t);
    expect(await readAll(t)).toEqual([...expected.slice(1), "k0=new"]);
    expect((await t.messages("t")).length).toBe(103);
  });
});

describe("a compacted topic", () => {
  it.each(["LZ4", "ZLIB", "SNAPPY"])("drops a key whose empty value is compressed with %s", async (compressionType) => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false, compressionType });
    for (const [key, data = ""] of ["a1", "a", "b2"]) await producer.send({ key, data });
    await compact(t);
    expect(await readAll(t)).toEqual(["b=2"]);
  });

  it("keeps a tombstone behind an encrypted batch, which can still contain its key", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const { publicKey, privateKey } = generateKeyPairSync("ec", {
      namedCurve: "P-256",
      publicKeyEncoding: { type: "spki", format: "pem" },
      privateKeyEncoding: { type: "pkcs8", format: "pem" },
    });
    const cryptoKeyReader = fixedKeys({ publicKeys: { k: publicKey }, privateKeys: { k: privateKey } });
    const producer = await t.client.createProducer({ topic: "t", encryptionKeys: ["k"], cryptoKeyReader });
    await Promise.all([
      producer.send({ key: "a", data: "1" }),
      producer.send({ key: "b", data: "1" }),
      producer.flush(),
    ]);
    await (await t.client.createProducer({ topic: "t", batchingEnabled: false })).send({ key: "b", data: null });
    await compact(t);
    expect([...(await t.client.createTableView({ topic: "t", cryptoKeyReader })).keys()]).toEqual(["a"]);
  });

  it("keeps its messages after the log has been deleted, and after a restart of the broker", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const producer = await t.client.createProducer({ topic: "t" });
    const ids: MessageId[] = [];
    for (let i = 0; i < 20; i++) ids.push(await producer.send({ key: `k${i % 2}`, data: String(i) }));
    await compact(t);
    await t.admin.topics.unload("t");
    await t.time.advance(10 * 60_000);
    expect(await t.messages("t")).toEqual([]);
    expect(await readAll(t)).toEqual(["k0=18", "k1=19"]);
    expect(await readAll(t, ids[5])).toEqual(["k0=18", "k1=19"]);
    expect(await readAll(t, ids[18])).toEqual(["k1=19"]);
    await producer.send({ key: "k0", data: "new" });
    await t.cluster.faults.broker(0).restart();
    expect(await readAll(t)).toEqual(["k0=18", "k1=19", "k0=new"]);
    await compact(t);
    expect(await readAll(t)).toEqual(["k1=19", "k0=new"]);
  });

  it("is compacted automatically above the threshold, and again from the start without its subscription", async () => {
    const settings = { brokerServiceCompactionThresholdInBytes: 1000 };
    await using t = await startTestCluster({ network: "memory", clock: "virtual", settings });
    const producer = await t.client.createProducer({ topic: "t" });
    for (let i = 0; i < 20; i++) await producer.send({ key: "k", data: String(i).padEnd(100, "x") });
    await t.time.advance(60_000);
    expect((await readAll(t)).map((text) => text.slice(0, 4))).toEqual(["k=19"]);
    await t.admin.subscriptions.delete("t", "__compaction");
    expect(await readAll(t)).toHaveLength(20);
  });

  it("can be consumed by a subscription, which gets each remaining message once", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const producer = await t.client.createProducer({ topic: "t" });
    const options = { topic: "t", subscription: "s", readCompacted: true } as const;
    await (await t.client.subscribe(options)).close();
    for (let i = 0; i < 20; i++) await producer.send({ key: `k${i % 4}`, data: String(i) });
    await compact(t);
    const consumer = await t.client.subscribe(options);
    const got: string[] = [];
    while (got.length < 4) {
      const message = await consumer.receive();
      got.push(textOf(message));
      await consumer.acknowledgeCumulative(message);
    }
    expect(got).toEqual(["k0=16", "k1=17", "k2=18", "k3=19"]);
    await consumer.close();
    await producer.send({ key: "k0", data: "new" });
    expect(textOf(await (await t.client.subscribe(options)).receive())).toBe("k0=new");
  });
});

describe("a compacted topic whose log is deleted", () => {
  const start = (): Promise<TestCluster> => startTestCluster({ network: "memory", clock: "virtual" });
  const keys = (from: number, to: number): string[] => Array.from({ length: to - from }, (_, i) => `k${from + i}`);

  async function send(t: TestCluster, names: readonly string[]): Promise<void> {
    await using producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
    for (const key of names) await producer.send({ key, data: "x" });
  }

  /** Closes the current ledger, and deletes the ledgers that no subscription needs. */
  async function trim(t: TestCluster): Promise<void> {
    await t.admin.topics.unload("t");
    await t.admin.topics.stats("t");
    await t.time.advance(5 * 60_000);
  }

  it.each(["threshold", "compaction"])("keeps messages from the first %s on", async (cause) => {
    await using t = await start();
    await send(t, []);
    if (cause === "threshold") await t.admin.topics.setPolicy("t", "compactionThreshold", 1_000_000);
    else await compact(t);
    await t.settle();
    await send(t, keys(0, 5));
    await trim(t);
    expect(await readAll(t)).toHaveLength(5);
  });

  it.each(["a request", "a time to live"])(
    "keeps uncompacted messages when %s expires all subscriptions",
    async (cause) => {
      await using t = await start();
      await send(t, ["a"]);
      await compact(t);
      await send(t, ["b"]);
      await t.time.advance(5000);
      if (cause === "a time to live") {
        await t.admin.topics.setPolicy("t", "messageTTL", 1);
        await t.time.advance(10 * 60_000);
      } else await t.admin.request("POST", "/admin/v2/persistent/public/default/t/all_subscription/expireMessages/1");
      await trim(t);
      await compact(t);
      expect(await readAll(t)).toEqual(["a=x", "b=x"]);
    },
  );

  it.each([true, false])("gives a slow reader all keys (compacted before it starts: %s)", async (isCompacted) => {
    const settings = { managedLedgerMaxEntriesPerLedger: 10, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
    await using t = await startTestCluster({ network: "memory", clock: "virtual", settings });
    await send(t, []);
    await compact(t);
    await send(t, keys(0, 30));
    if (isCompacted) await compact(t);
    const options = { startMessageId: MessageId.earliest, readCompacted: true, receiverQueueSize: 4 };
    await using reader = await t.client.createReader({ topic: "t", ...options });
    await send(t, keys(30, 60));
    await compact(t);
    await t.time.advance(5 * 60_000);
    const found: (string | undefined)[] = [];
    while (await reader.hasMessageAvailable()) found.push((await reader.readNext()).key);
    expect(found).toEqual(keys(0, 60));
  });

  it.each(["acknowledge", "acknowledgeCumulative"] as const)("resumes a new subscription after %s", async (method) => {
    await using t = await start();
    await send(t, keys(0, 6));
    await compact(t);
    await trim(t);
    await send(t, keys(6, 8));
    const take = async (count: number, seekTo?: MessageId): Promise<(string | undefined)[]> => {
      const options = { readCompacted: true, initialPosition: "Earliest" } as const;
      await using consumer = await t.client.subscribe({ topic: "t", subscription: "s", ...options });
      if (seekTo !== undefined) await consumer.seek(seekTo);
      const found: (string | undefined)[] = [];
      while (found.length < count) {
        const message = await consumer.receive();
        found.push(message.key);
        await consumer[method](message);
      }
      return found;
    };
    expect(await take(3)).toEqual(keys(0, 3));
    expect((await t.admin.topics.stats("t")).subscriptions.s?.subscriptionProperties).toEqual({});
    await trim(t);
    expect(await take(5)).toEqual(keys(3, 8));
    await compact(t);
    await trim(t);
    await send(t, ["k8"]);
    expect(await take(1)).toEqual(["k8"]);
    expect(await take(9, MessageId.earliest)).toEqual(keys(0, 9));
  });
});

it("compacts all partitions, and still gives all messages to a consumer without readCompacted", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  await t.admin.topics.createPartitioned("t", 2);
  await t.admin.subscriptions.create("t", "s");
  for (const key of "01") {
    for (const text of ["old", "new"]) await t.client.send(`t-partition-${key}`, text, { key });
  }
  await t.admin.topics.compact("t");
  for (const topic of ["t-partition-0", "t-partition-1"]) {
    await expect.poll(async () => (await t.admin.topics.compactionStatus(topic)).status).toBe("SUCCESS");
  }
  expect((await readAll(t)).sort()).toEqual(["0=new", "1=new"]);
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  await t.settle();
  expect((await consumer.batchReceive()).map(textOf).sort()).toEqual(["0=new", "0=old", "1=new", "1=old"]);
});
