import { MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, test } from "vitest";

type Cluster = Awaited<ReturnType<typeof startTestCluster>>;
const TOPIC = "persistent://public/default/t";
const SKIP = "autoSkipNonRecoverableData";

async function start(settings: Record<string, unknown> = {}, lines: string[] = []): Promise<Cluster> {
  const write = (line: string): void => void lines.push(line);
  const logger = { debug: () => undefined, info: write, warn: write, error: write };
  return startTestCluster({ network: "memory", clock: "virtual", settings, logger });
}

/** Stores the messages `a` to `f`, and returns their ledger. */
async function fill(t: Cluster, topic = TOPIC): Promise<number> {
  await t.admin.subscriptions.create(topic, "s");
  await using producer = await t.client.createProducer({ topic, batchingEnabled: false });
  let ledgerId = -1;
  for (const key of "abcdef") ledgerId = Number((await producer.send(key, { key })).ledgerId);
  return ledgerId;
}

async function lose(t: Cluster, ledgerId: number, entryIds: number[], bookies = [0, 1, 2]): Promise<void> {
  for (const id of entryIds)
    for (const i of bookies) expect(await t.cluster.faults.bookie(i).corrupt(ledgerId, id)).toBe(true);
  await t.admin.topics.unload(TOPIC);
}

async function crash({ cluster: { faults } }: Cluster, wiped: number[]): Promise<void> {
  await faults.broker(0).kill();
  for (const i of wiped) faults.bookie(i).kill();
  for (const i of wiped) await faults.bookie(i).restart({ wipe: true });
  await faults.broker(0).restart();
}

async function read(t: Cluster, readCompacted = false): Promise<string> {
  await using reader = await t.client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest, readCompacted });
  let texts = "";
  while (await reader.hasMessageAvailable()) texts += (await reader.readNext()).text();
  return texts;
}

const health = (t: Cluster): Promise<unknown> =>
  t.admin.request("GET", "/admin/v2/brokers/health", { query: { damage: true } });
const set = (t: Cluster, name: string, value = true): Promise<unknown> =>
  t.admin.request("POST", `/admin/v2/brokers/configuration/${name}/${value}`);

describe("with autoSkipNonRecoverableData", () => {
  test.each(["Exclusive", "Failover", "Shared", "Key_Shared"] as const)(
    "a %s subscription passes lost entries",
    async (type) => {
      const lines: string[] = [];
      await using t = await start({ [SKIP]: true, brokerDeduplicationEnabled: true }, lines);
      await lose(t, await fill(t), [0, 2, 5]);
      expect(await read(t)).toBe("bde");
      expect(await t.admin.subscriptions.peek(TOPIC, "s", 3)).toEqual([]);
      await using consumer = await t.client.subscribe({ topic: TOPIC, subscription: "s", type });
      for (const text of "bde") {
        const message = await consumer.receive();
        expect(message.text()).toBe(text);
        await consumer.acknowledge(message);
      }
      await t.time.advance(600_000);
      expect(await t.admin.topics.stats(TOPIC)).toMatchObject({
        storageSize: 0,
        subscriptions: { s: { msgBacklog: 0 } },
      });
      expect(lines.filter((line) => line.includes("skips lost"))).toEqual([expect.stringContaining("entries 0, 2, 5")]);
      expect(await health(t)).toBe("ok");
    },
  );

  test("compaction and its readers pass lost entries", async () => {
    await using t = await start({ [SKIP]: true });
    const compact = async (): Promise<void> => {
      await t.admin.topics.compact(TOPIC);
      await expect.poll(async () => (await t.admin.topics.compactionStatus(TOPIC)).status).toBe("SUCCESS");
    };
    await lose(t, await fill(t), [5]);
    await compact();
    expect(await read(t, true)).toBe("abcde");
    const path = "/admin/v2/persistent/public/default/t/internalStats";
    const { compactedLedger } = await t.admin.request<{ compactedLedger: { ledgerId: number } }>("GET", path);
    await lose(t, compactedLedger.ledgerId, [0, 2, 4]);
    expect(await read(t, true)).toBe("bd");
    await t.client.send(TOPIC, "g", { key: "g" });
    await compact();
    expect(await read(t, true)).toBe("bdg");
  });

  test("lost entries at the end keep their indexes, and expire", async () => {
    const brokerEntryMetadataInterceptors = ["org.apache.pulsar.common.intercept.AppendIndexMetadataInterceptor"];
    await using t = await start({ [SKIP]: true, brokerEntryMetadataInterceptors });
    const path = "/admin/v2/persistent/public/default/t";
    await lose(t, await fill(t), [4, 5]);
    await t.time.advance(20_000);
    const { ledgerId } = await t.client.send(TOPIC, "g");
    const found = await t.admin.request("GET", `${path}/getMessageIdByIndex`, { query: { index: 6 } });
    expect(found).toMatchObject({ ledgerId: Number(ledgerId), entryId: 0 });
    await t.admin.request("POST", `${path}/subscription/s/expireMessages/10`);
    expect(await t.admin.topics.stats(TOPIC)).toMatchObject({ subscriptions: { s: { msgBacklog: 1 } } });
  });

  test("a bookie with entries that are given up can be decommissioned", async () => {
    await using t = await start({ [SKIP]: true });
    const ledgerId = await fill(t);
    for (const id of [1, 5]) for (const i of [0, 1, 2]) await t.cluster.faults.bookie(i).corrupt(ledgerId, id);
    await crash(t, []);
    await t.admin.topics.stats(TOPIC);
    await set(t, SKIP, false);
    await t.cluster.addBookie();
    await Promise.all([t.cluster.recovery.decommission("127.0.0.1:3181"), t.time.advance(60_000)]);
    await t.cluster.recovery.checkAllLedgers();
    expect(await health(t)).toBe("ok");
    expect(await read(t)).toBe("acde");
  });

  test("nothing is skipped while a bookie is down", async () => {
    await using t = await start({ [SKIP]: true });
    await lose(t, await fill(t), [0], [0, 1]);
    await t.admin.topics.stats(TOPIC);
    t.cluster.faults.bookie(2).kill();
    await using consumer = await t.client.subscribe({ topic: TOPIC, subscription: "s" });
    await t.time.advance(120_000);
    await t.cluster.faults.bookie(2).restart();
    await t.time.advance(120_000);
    expect((await consumer.receive()).text()).toBe("a");
    expect(await health(t)).toBe("ok");
  });

  test("a coordinator that has lost its log uses no id again", async () => {
    await using t = await start({ [SKIP]: true, transactionCoordinatorEnabled: true });
    await t.admin.subscriptions.create(TOPIC, "s");
    for (const end of ["abort", "commit"] as const) {
      for (let i = 0; i < 16; i++) {
        const transaction = await t.client.newTransaction();
        await t.client.send(TOPIC, end[0], { transaction });
        await transaction[end]();
      }
      if (end === "commit") break;
      await t.admin.topics.unload(TOPIC);
      await crash(t, [0, 1, 2]);
      await t.time.advance(10_000);
    }
    expect(await read(t)).toBe("c".repeat(16));
  });
});

describe("a damaged topic", () => {
  test("is named once a read has failed, and skipped only while the setting is on", async () => {
    await using t = await start();
    await lose(t, await fill(t), [0, 4]);
    await expect(t.admin.subscriptions.peek(TOPIC, "s")).rejects.toThrow("pulsewire health");
    expect(await health(t)).toMatchObject({ damagedTopics: [{ summary: expect.stringContaining("entries 0, 4") }] });
    await set(t, SKIP);
    expect(await read(t)).toBe("bcdf");
    await set(t, SKIP, false);
    await expect(t.admin.subscriptions.peek(TOPIC, "s")).rejects.toThrow("pulsewire health");
  });

  test("is named by the check of all ledgers", async () => {
    await using t = await start();
    const check = (): Promise<unknown> => t.admin.request("PUT", "/api/v1/autorecovery/check_all_ledgers");
    const ledgerId = await fill(t);
    expect(await check()).toBe("All ledgers were checked.");
    await lose(t, ledgerId, [2, 3]);
    expect(await check()).toContain(`${TOPIC}: ledger ${ledgerId} has lost entries 2 to 3`);
    expect(await t.admin.request("GET", "/api/v1/bookie/damage")).toMatchObject({
      "127.0.0.1:3181": { damagedTopics: [{ topic: TOPIC, ledgers: [{ ledgerId, lostEntries: [[2, 3]] }] }] },
    });
  });

  test.each([
    [[0, 1], "abcdef"],
    [[0, 1, 2], ""],
  ])("waits quietly for a forced recovery after the loss of bookies %j", async (wiped, left) => {
    const lines: string[] = [];
    await using t = await start({}, lines);
    await fill(t);
    await t.admin.request("POST", "/admin/v2/persistent/public/default/t/subscription/s/skip/1");
    await t.time.advance(5000);
    await crash(t, wiped);
    expect(await health(t)).toMatchObject({ damagedTopics: [{ topic: TOPIC }] });
    expect(await t.admin.request("GET", "/admin/v2/brokers/health")).toBe("ok");
    await expect(t.admin.topics.stats(TOPIC)).rejects.toThrow("damaged or missing");
    await t.time.advance(600_000);
    expect(lines.splice(0).filter((line) => line.startsWith(`Topic "${TOPIC}" is damaged`))).toHaveLength(1);
    await t.time.advance(900_000);
    expect(lines).toEqual([]);
    await set(t, "managedLedgerForceRecovery");
    await t.client.send(TOPIC, "g");
    expect(await read(t)).toBe(`${left}g`);
    expect(await health(t)).toBe("ok");
    await t.time.advance(120_000);
    expect((await t.cluster.recovery.progress()).underReplicated).toEqual([]);
  });

  test.each([
    "persistent/shop/eu/p-partition-0",
    "persistent/shop/eu/p/partitions",
    "namespaces/shop/eu",
    "tenants/shop",
  ])("is deleted by force with %s", async (path) => {
    await using t = await start({ forceDeleteNamespaceAllowed: true, forceDeleteTenantAllowed: true });
    await t.admin.tenants.create("shop", { allowedClusters: await t.admin.clusters.list() });
    await t.admin.namespaces.create("shop/eu");
    await t.admin.topics.createPartitioned("shop/eu/p", 1);
    await t.admin.request("POST", "/admin/v2/persistent/shop/eu/p/maxProducers", { body: 5 });
    await fill(t, "shop/eu/p");
    await crash(t, [0, 1, 2]);
    expect(JSON.stringify(await health(t))).toContain("p-partition-0");
    await expect(t.admin.request("DELETE", `/admin/v2/${path}`)).rejects.toThrow();
    await t.admin.request("DELETE", `/admin/v2/${path}`, { query: { force: true } });
    expect(JSON.stringify(await health(t))).not.toContain("p-partition-0");
    if (path.startsWith("persistent")) await fill(t, "shop/eu/p");
    else expect(await health(t)).toBe("ok");
  });
});
