import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringSchema } from "@pulsewire/client";
import { describe, expect, it, onTestFinished } from "vitest";
import { ClusterSnapshot } from "../cluster/snapshot/cluster-snapshot.ts";
import { startCluster } from "../start/start-cluster.ts";
import { startTestCluster } from "./start-test-cluster.ts";
import type { TestCluster } from "./test-cluster.ts";

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-snapshot-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

const texts = async (t: TestCluster, topic: string): Promise<string[]> =>
  (await t.messages(topic)).map((message) => message.text());

/** A cluster with three messages, of which the subscription `s` has acknowledged the first. */
async function prepared(): Promise<TestCluster> {
  const t = await startTestCluster({ network: "memory" });
  const producer = await t.client.createProducer({ topic: "orders" });
  const consumer = await t.client.subscribe({ topic: "orders", subscription: "s" });
  for (const text of ["a", "b", "c"]) await producer.send(text);
  await consumer.acknowledge(await consumer.receive());
  return t;
}

describe("a snapshot", () => {
  it("starts clusters with the same messages, acknowledgements, schemas and policies", async () => {
    await using t = await prepared();
    const schema = stringSchema();
    await (await t.client.createProducer({ topic: "typed", schema })).send({ value: "seven" });
    await t.admin.tenants.create("shop", { allowedClusters: ["standalone"] });
    await t.admin.namespaces.create("shop/eu");
    await using clone = await startTestCluster({ from: await t.snapshot(), network: "memory" });
    expect(await texts(clone, "orders")).toEqual(["a", "b", "c"]);
    const consumer = await clone.client.subscribe({ topic: "orders", subscription: "s" });
    expect((await consumer.receive()).text()).toBe("b");
    expect((await clone.messages("typed", { schema }))[0]?.value).toBe("seven");
    expect(await clone.admin.schemas.get("typed")).toMatchObject({ type: "STRING" });
    expect(await clone.admin.namespaces.list("shop")).toEqual(["shop/eu"]);
  });

  it("does not change when clusters that share it change", async () => {
    await using t = await prepared();
    const from = await t.snapshot();
    for (let round = 0; round < 2; round++) {
      await using clone = await startTestCluster({ from, network: "memory" });
      await (await clone.client.createProducer({ topic: "orders" })).send("d");
      expect(await texts(clone, "orders")).toEqual(["a", "b", "c", "d"]);
      await clone.admin.topics.delete("orders", { force: true });
      await expect(texts(clone, "orders")).rejects.toThrow("does not exist");
    }
    expect(await texts(t, "orders")).toEqual(["a", "b", "c"]);
  });

  it("starts a cluster with 10,000 messages", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const producer = await t.client.createProducer({ topic: "orders", batchingEnabled: false, blockIfQueueFull: true });
    await Promise.all(Array.from({ length: 10_000 }, (_, i) => producer.send(`order ${i}`)));
    await using clone = await startTestCluster({ from: await t.snapshot(), network: "memory" });
    expect(await clone.messages("orders")).toHaveLength(10_000);
  });

  it("can be taken from a clone", async () => {
    await using t = await prepared();
    await using second = await startTestCluster({ from: await t.snapshot(), network: "memory" });
    await (await second.client.createProducer({ topic: "orders" })).send("d");
    await using third = await startTestCluster({ from: await second.snapshot(), network: "memory" });
    expect(await texts(third, "orders")).toEqual(["a", "b", "c", "d"]);
  });

  it("can be saved to a file", async () => {
    const path = join(await temporaryFolder(), "prepared.snapshot");
    await using t = await prepared();
    await (await t.snapshot()).save(path);
    await using clone = await startTestCluster({ from: await ClusterSnapshot.load(path), network: "memory" });
    expect(await texts(clone, "orders")).toEqual(["a", "b", "c"]);
    const consumer = await clone.client.subscribe({ topic: "orders", subscription: "s" });
    expect((await consumer.receive()).text()).toBe("b");
  });
});

describe("a restored cluster", () => {
  it.each(["ports", "memory"] as const)(
    "has the snapshot's content, and its clients reconnect (%s)",
    async (network) => {
      await using t = await startTestCluster({ network, brokers: 2 });
      const producer = await t.client.createProducer({ topic: "orders" });
      const consumer = await t.client.subscribe({ topic: "orders", subscription: "s" });
      await producer.send("a");
      const from = await t.snapshot();
      await producer.send("b");
      const { serviceUrl, adminUrl } = t;
      await t.cluster.restore(from);
      expect([t.serviceUrl, t.adminUrl]).toEqual([serviceUrl, adminUrl]);
      expect(await texts(t, "orders")).toEqual(["a"]);
      await producer.send("c");
      expect((await consumer.receive()).text()).toBe("a");
      await t.cluster.restore();
      expect(await t.admin.topics.list("public/default")).not.toContain("a");
      await (await t.client.createProducer({ topic: "fresh" })).send("d");
      expect(await texts(t, "fresh")).toEqual(["d"]);
    },
  );
});

describe("a client of a partitioned topic", () => {
  it("reconnects after a restore if the snapshot contains the topic", async () => {
    await using t = await startTestCluster({ network: "memory" });
    await t.admin.topics.createPartitioned("orders", 3);
    const producer = await t.client.createProducer({ topic: "orders" });
    const consumer = await t.client.subscribe({ topic: "orders", subscription: "s" });
    const from = await t.snapshot();
    for (const text of ["a", "b", "c"]) {
      await t.cluster.restore(from);
      await producer.send(text);
      expect((await consumer.receive()).text()).toBe(text);
    }
  });

  it("fails after a restore if the snapshot does not contain the topic", async () => {
    await using t = await startTestCluster({ network: "memory" });
    await t.admin.topics.createPartitioned("orders", 3);
    const producer = await t.client.createProducer({ topic: "orders" });
    const consumer = await t.client.subscribe({ topic: "orders", subscription: "s" });
    await t.cluster.restore();
    await expect(producer.send("a")).rejects.toThrow("Partition metadata not found");
    await expect(consumer.receive()).rejects.toThrow("Partition metadata not found");
  });
});

describe("an unusable snapshot", () => {
  it("is rejected with the reason", async () => {
    await using t = await prepared();
    const bytes = (await t.snapshot()).toBytes();
    const changed = (at: number, value: number): Uint8Array => bytes.slice().fill(value, at, at + 1);
    const read = (given: Uint8Array) => () => ClusterSnapshot.fromBytes(given);
    expect(read(changed(7, 99))).toThrow(/^UnsupportedVersion: the snapshot has version 99, but .* only version 1$/);
    expect(read(changed(bytes.length - 1, 0xee))).toThrow(/^Corrupt: the snapshot is damaged or incomplete/);
    expect(read(bytes.subarray(0, 500))).toThrow(/^Corrupt: the snapshot is damaged or incomplete/);
    expect(read(new TextEncoder().encode("a letter to a friend"))).toThrow(/^Corrupt: the data is not a snapshot/);
    expect(read("bytes" as never)).toThrow(TypeError);
  });

  it("is rejected if its file cannot be read", async () => {
    const path = join(await temporaryFolder(), "missing");
    await expect(ClusterSnapshot.load(path)).rejects.toMatchObject({ name: "SnapshotError", code: "Unreadable" });
    await writeFile(path, "x");
    await expect(ClusterSnapshot.load(path)).rejects.toMatchObject({ code: "Corrupt" });
  });

  it("stops the start of a cluster", async () => {
    await using t = await prepared();
    const from = await t.snapshot();
    await expect(startCluster({ from: "file" as never })).rejects.toThrow(/read a file with ClusterSnapshot.load/);
    await expect(startCluster({ from: null as never })).rejects.toThrow(TypeError);
    await expect(startCluster({ from, bookies: 2 })).rejects.toThrow(/bookies must be at least 3/);
    await expect(startCluster({ from, clusterName: "other" })).rejects.toThrow(/clusterName must be standalone/);
    await expect(startCluster({ from, dataDir: "data" })).rejects.toThrow(/cannot be combined with dataDir/);
    const newer = { version: 2, content: from.content } as never;
    await expect(startCluster({ from: newer })).rejects.toMatchObject({ code: "UnsupportedVersion" });
  });
});

it("a cluster with a data directory rejects a snapshot and names the alternative", async () => {
  await using cluster = await startCluster({ dataDir: await temporaryFolder() });
  await expect(cluster.snapshot()).rejects.toMatchObject({ name: "SnapshotError", code: "NotAllowed" });
  await expect(cluster.restore()).rejects.toMatchObject({ name: "SnapshotError", code: "NotAllowed" });
});
