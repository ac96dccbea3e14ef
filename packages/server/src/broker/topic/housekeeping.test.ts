import { CommandType, TopicName } from "@pulsewire/protocol";
import { afterEach, describe, expect, it } from "vitest";
import type { AdminTopic } from "../../admin/admin-context.ts";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";
import { createTestRuntime, ProtocolClient, type TestRuntime } from "../connection/protocol-client-fixture.ts";

let runtime: TestRuntime;
let cluster: RunningCluster;
afterEach(() => cluster.close());

const TOPIC = TopicName.parse("t");

async function start(settings: Record<string, number>): Promise<ProtocolClient> {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime, settings: { keepAliveIntervalSeconds: 1_000_000, ...settings } });
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  await client.consumer("t", 1);
  await client.producer("t", 1);
  return client;
}

async function publish(client: ProtocolClient, sequenceId: number): Promise<void> {
  client.publish(1, sequenceId, "x", { publishTime: runtime.clock.now() });
  await client.next(CommandType.SEND_RECEIPT);
}

async function topic(): Promise<AdminTopic> {
  return (await cluster.admin.topic(TOPIC, false)) as AdminTopic;
}

const backlog = async (): Promise<number[]> =>
  [...(await topic()).subscriptions.values()].map((subscription) => subscription.cursor.backlogEntries);

describe("message TTL", () => {
  it("acknowledges messages at the first check after they have expired", async () => {
    const client = await start({ ttlDurationDefaultInSeconds: 100, messageExpiryCheckIntervalInMinutes: 1 });
    await publish(client, 0);
    await runtime.clock.advance(50_000);
    await publish(client, 1);
    await runtime.clock.advance(40_000);
    expect(await backlog()).toEqual([2]);
    await runtime.clock.advance(30_000);
    expect(await backlog()).toEqual([1]);
    await runtime.clock.advance(60_000);
    expect(await backlog()).toEqual([0]);
  });

  it("applies the namespace's TTL to loaded topics", async () => {
    const client = await start({ messageExpiryCheckIntervalInMinutes: 1 });
    await publish(client, 0);
    await runtime.clock.advance(600_000);
    expect(await backlog()).toEqual([1]);
    await cluster.admin.resources.namespaces.update("public/default", (policies) => ({
      ...policies,
      message_ttl_in_seconds: 60,
    }));
    await runtime.clock.advance(60_000);
    expect(await backlog()).toEqual([0]);
  });
});

describe("retention", () => {
  it("deletes expired ledgers even if the topic is idle", async () => {
    const client = await start({ defaultRetentionTimeInMinutes: 10, defaultRetentionSizeInMB: -1 });
    await publish(client, 0);
    const { ledger, subscriptions } = await topic();
    for (const { cursor } of subscriptions.values()) cursor.clearBacklog();
    await ledger.rollover();
    await runtime.clock.advance(590_000);
    expect(ledger.entryCount).toBe(1);
    await runtime.clock.advance(130_000);
    expect(ledger.entryCount).toBe(0);
  });

  it("changes for loaded topics when the namespace's policy changes", async () => {
    const client = await start({});
    await cluster.admin.resources.namespaces.update("public/default", (policies) => ({
      ...policies,
      retention_policies: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 },
    }));
    await runtime.clock.settle();
    await publish(client, 0);
    const { ledger, subscriptions } = await topic();
    for (const { cursor } of subscriptions.values()) cursor.clearBacklog();
    await ledger.rollover();
    await runtime.clock.advance(600_000);
    expect(ledger.entryCount).toBe(1);
    await cluster.admin.resources.namespaces.update("public/default", (policies) => ({
      ...policies,
      retention_policies: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 },
    }));
    await runtime.clock.advance(120_000);
    expect(ledger.entryCount).toBe(0);
  });
});

describe("while the metadata store is unavailable", () => {
  it("loaded topics are served, and other topics load once the store is available", async () => {
    const client = await start({});
    const bundle = await cluster.admin.bundleOf(TOPIC);
    cluster.metadata.available = false;
    await publish(client, 0);
    client.send(CommandType.FLOW, { consumerId: 1, messagePermits: 10 });
    expect((await client.nextWithEntry(CommandType.MESSAGE)).body.consumerId).toBe(1);
    await publish(client, 1);
    const refused = await client.request(CommandType.LOOKUP, { topic: "another" });
    expect(refused.body).toMatchObject({ message: expect.stringContaining("metadata store is unavailable") });
    const subscription = await client.request(CommandType.SUBSCRIBE, {
      topic: "t",
      subscription: "new",
      subType: 1,
      consumerId: 2,
    });
    expect(subscription.type).toBe(CommandType.ERROR);
    await expect(cluster.admin.unloadBundle("public/default", bundle)).rejects.toThrow(
      "the metadata store is unavailable",
    );

    cluster.metadata.available = true;
    await publish(client, 2);
    await client.producer("another", 3);
    await client.consumer("t", 3, { subscription: "new" });
    await cluster.admin.unloadBundle("public/default", bundle);
    await client.next(CommandType.CLOSE_PRODUCER);
  });

  it("a cluster can be closed", async () => {
    await start({});
    cluster.metadata.available = false;
    await cluster.close();
  });
});

describe("a topic that is loaded again", () => {
  async function entriesAfterLoad(): Promise<number> {
    await cluster.admin.unloadTopic(TOPIC);
    const { ledger } = await topic();
    await runtime.clock.settle();
    return ledger.entryCount;
  }

  it("deletes the previous ledger if all subscriptions have consumed it", async () => {
    await publish(await start({}), 0);
    expect(await entriesAfterLoad()).toBe(1);
    (await topic()).subscriptions.get("s")?.cursor.clearBacklog();
    expect(await entriesAfterLoad()).toBe(0);
  });

  it.each([
    ["retention keeps it", { defaultRetentionTimeInMinutes: 10, defaultRetentionSizeInMB: 10 }, false],
    ["it has no subscriptions", {}, true],
  ])("keeps the previous ledger if %s", async (_, settings, unsubscribes) => {
    const client = await start(settings);
    await publish(client, 0);
    if (unsubscribes) await client.request(CommandType.UNSUBSCRIBE, { consumerId: 1 });
    else (await topic()).subscriptions.get("s")?.cursor.clearBacklog();
    expect(await entriesAfterLoad()).toBe(1);
  });
});
