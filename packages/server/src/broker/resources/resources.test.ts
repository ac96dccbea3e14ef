import { decodeName, encodeName, SchemaType, ServerError, TopicName } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { beforeEach, describe, expect, it } from "vitest";
import { createMemoryMetadata, type MetadataStore } from "../../metadata/index.ts";
import { type EffectivePolicies, effectivePolicies } from "../policies/effective-policies.ts";
import { type BacklogQuota, bundleBoundaries, type TopicPolicies } from "../policies/policies.ts";
import type { PublishRate } from "../policies/rates.ts";
import { parseSettings } from "../settings/broker-settings.ts";
import { JsonResource } from "./json-resource.ts";
import { managedLedgerName } from "./names.ts";
import { bootstrapResources, newPolicies, Resources } from "./resources.ts";
import { topicsHash } from "./topic-list.ts";

let store: MetadataStore;
let resources: Resources;
beforeEach(async () => {
  const clock = new ManualClock();
  store = createMemoryMetadata({ clock }).session();
  resources = new Resources(store, clock, parseSettings());
  await bootstrapResources(resources, "standalone", 4);
});

describe("names", () => {
  it.each([
    ["t1:t1", "t1%3At1"],
    ["a b", "a+b"],
    ["a+b", "a%2Bb"],
    ["a*b-c_d.e", "a*b-c_d.e"],
    ["(x)!'~", "%28x%29%21%27%7E"],
    ["grüße/1", "gr%C3%BC%C3%9Fe%2F1"],
  ])("are encoded and decoded as in Java: %s becomes %s", (name, encoded) => {
    expect(encodeName(name)).toBe(encoded);
    expect(decodeName(encoded)).toBe(name);
  });

  it("of managed ledgers contain the namespace, the domain and the encoded topic", () => {
    expect(managedLedgerName(TopicName.parse("persistent://a/b/c:d-partition-1"))).toBe(
      "a/b/persistent/c%3Ad-partition-1",
    );
  });
});

describe("a JSON resource", () => {
  it("keeps both of two concurrent updates", async () => {
    const json = new JsonResource<{ n: number }>(store);
    await json.create("/x", { n: 0 });
    const add = (): Promise<unknown> => json.update("/x", ({ n }) => ({ n: n + 1 }));
    await Promise.all(Array.from({ length: 10 }, add));
    expect(await json.get("/x")).toEqual({ n: 10 });
  });

  it("rejects the creation of an existing key, changes to a missing key, and values that are not JSON", async () => {
    const json = new JsonResource<{ n: number }>(store);
    await json.create("/x", { n: 0 });
    await expect(json.create("/x", { n: 1 })).rejects.toMatchObject({ code: "AlreadyExists" });
    await expect(json.update("/y", (v) => v)).rejects.toMatchObject({ code: "NotFound" });
    await expect(json.delete("/y")).rejects.toMatchObject({ code: "NotFound" });
    await store.put("/z", new TextEncoder().encode("{"));
    await expect(json.get("/z")).rejects.toMatchObject({ code: "Invalid" });
  });
});

describe("tenants and namespaces", () => {
  it("are not changed when a cluster starts again", async () => {
    await resources.namespaces.update("public/default", (p) => ({ ...p, deduplicationEnabled: true }));
    await bootstrapResources(resources, "standalone", 4);
    expect((await resources.namespaces.get("public/default"))?.deduplicationEnabled).toBe(true);
  });

  it("protect a tenant that has namespaces from deletion", async () => {
    await expect(resources.tenants.delete("public")).rejects.toMatchObject({ code: "Conflict" });
    await resources.tenants.create("acme", { adminRoles: ["a"], allowedClusters: ["standalone"] });
    await resources.tenants.delete("acme");
    expect(await resources.tenants.list()).toEqual(["public", "pulsar"]);
  });

  it("notify listeners of changes", async () => {
    const heard: string[] = [];
    using _watch = resources.namespaces.watch((namespace) => heard.push(namespace));
    await resources.namespaces.create("public/new", newPolicies("standalone", 2));
    await resources.namespaces.delete("public/new");
    await Promise.resolve();
    expect(heard).toEqual(["public/new", "public/new"]);
  });

  it("start with bundles that divide the hash space evenly", () => {
    expect(bundleBoundaries(4)).toEqual(["0x00000000", "0x40000000", "0x80000000", "0xc0000000", "0xffffffff"]);
    expect(bundleBoundaries(1)).toEqual(["0x00000000", "0xffffffff"]);
  });
});

describe("partitioned topics", () => {
  const topic = TopicName.parse("t");

  it("can gain but not lose partitions", async () => {
    expect(await resources.partitionedTopics.partitions(topic)).toBe(0);
    await resources.partitionedTopics.create(topic, 3);
    await resources.partitionedTopics.grow(topic, 4);
    await expect(resources.partitionedTopics.grow(topic, 4)).rejects.toMatchObject({ code: "Invalid" });
    expect(await resources.partitionedTopics.partitions(topic)).toBe(4);
    expect(await resources.partitionedTopics.list("public/default")).toEqual(["persistent://public/default/t"]);
  });

  it("cannot have the name of a partition", async () => {
    const partition = TopicName.parse("x-partition-2");
    await expect(resources.partitionedTopics.create(partition, 3)).rejects.toMatchObject({ code: "Invalid" });
  });
});

describe("effective policies", () => {
  const settings = parseSettings({ maxProducersPerTopic: 7, brokerDeduplicationEnabled: "true" });

  it("come from the topic first, then from the namespace, then from the broker's settings", () => {
    const namespace = { ...newPolicies("c", 4), max_producers_per_topic: 5, deduplicationEnabled: false };
    expect(effectivePolicies(settings, undefined, undefined).maxProducers).toBe(7);
    expect(effectivePolicies(settings, namespace, undefined).maxProducers).toBe(5);
    expect(effectivePolicies(settings, namespace, { maxProducerPerTopic: 2 }).maxProducers).toBe(2);
    expect(effectivePolicies(settings, undefined, undefined).deduplicationEnabled).toBe(true);
    expect(effectivePolicies(settings, namespace, undefined).deduplicationEnabled).toBe(false);
  });

  it("ignore a rate without a positive value", () => {
    const rate = (publishThrottlingRateInMsg: number): PublishRate => ({
      publishThrottlingRateInMsg,
      publishThrottlingRateInByte: 0,
    });
    const namespace = { publishMaxMessageRate: { c: rate(50) } };
    for (const [own, expected] of [
      [0, 50],
      [-1, 50],
      [7, 7],
    ] as const) {
      const { publishRate } = effectivePolicies(parseSettings(), namespace, { publishRate: rate(own) }, "c");
      expect(publishRate.publishThrottlingRateInMsg).toBe(expected);
    }
  });

  it("of a topic in this cluster replace those for all clusters one by one", () => {
    const quota = (limitSize: number): BacklogQuota => ({ limitSize, limitTime: -1, policy: "producer_exception" });
    const global = {
      backLogQuotaMap: { destination_storage: quota(1), message_age: quota(2) },
      maxProducerPerTopic: 3,
    };
    const policies = (own: TopicPolicies): EffectivePolicies =>
      effectivePolicies(parseSettings(), undefined, { global, ...own });
    expect(policies({ backLogQuotaMap: {} }).backlogQuotas.destination_storage).toEqual(quota(1));
    const { backlogQuotas, maxProducers } = policies({ backLogQuotaMap: { message_age: quota(4) } });
    expect([backlogQuotas.destination_storage.limitSize, backlogQuotas.message_age.limitSize]).toEqual([1, 4]);
    expect(maxProducers).toBe(3);
  });

  it("of a partition include the policies of its partitioned topic", async () => {
    await resources.topicPolicies.update(TopicName.parse("t"), (p) => ({ ...p, maxProducerPerTopic: 1 }));
    expect(await resources.topicPolicies.get(TopicName.parse("t-partition-3"))).toEqual({ maxProducerPerTopic: 1 });
  });

  it("keep working if commit 2d437a6 stored them", async () => {
    const topic = TopicName.parse("old");
    await resources.topicPolicies.update(topic, () => ({ max_producers_per_topic: 1 }));
    expect(await resources.topicPolicies.get(topic)).toEqual({ maxProducerPerTopic: 1 });
  });
});

describe("the hash of a topic list", () => {
  it.each([
    [[], "00000000"],
    // Hashes that a Pulsar broker returned.
    [["persistent://public/default/b1795989789001", "persistent://public/default/b1795989789001sc"], "57ea57ce"],
    [["persistent://public/default/b1795989789001sc", "persistent://public/default/b1795989789001"], "57ea57ce"],
  ])("of %o is %s", (topics, hash) => {
    expect(topicsHash(topics)).toBe(hash);
  });
});

describe("the schema registry", () => {
  const topic = TopicName.parse("t");
  const text = { type: SchemaType.String, data: new Uint8Array(0), properties: { a: "b" } };

  it("keeps bytes and properties, and stores equal schemas as one version", async () => {
    const bytes = { ...text, type: SchemaType.None, data: Uint8Array.from([0, 255, 128, 10]) };
    expect(await resources.schemas.add(topic, bytes, "FULL")).toBe(0);
    expect(await resources.schemas.add(topic, bytes, "FULL")).toBe(0);
    expect(await resources.schemas.get(topic)).toMatchObject({ version: 0, data: bytes.data, properties: { a: "b" } });
  });

  it("assigns different versions to concurrent additions", async () => {
    const schemas = Array.from({ length: 5 }, (_, i) => ({ ...text, type: SchemaType.None, data: Uint8Array.of(i) }));
    const versions = await Promise.all(schemas.map((s) => resources.schemas.add(topic, s, "ALWAYS_COMPATIBLE")));
    expect(versions.sort()).toEqual([0, 1, 2, 3, 4]);
  });

  it("hides the versions before a deletion and continues their numbering", async () => {
    await resources.schemas.add(topic, text, "FULL");
    expect(await resources.schemas.delete(topic)).toBe(1);
    expect(await resources.schemas.get(topic)).toBeUndefined();
    expect(await resources.schemas.add(topic, { ...text, type: SchemaType.Int32 }, "FULL")).toBe(2);
  });

  it("is shared by the partitions of a topic", async () => {
    await resources.schemas.add(TopicName.parse("t-partition-0"), text, "FULL");
    expect(await resources.schemas.get(TopicName.parse("t-partition-1"))).toMatchObject({ version: 0 });
  });

  it("rejects every new schema with the strategy ALWAYS_INCOMPATIBLE", async () => {
    await resources.schemas.add(topic, text, "FULL");
    const change = resources.schemas.add(
      topic,
      { ...text, data: new TextEncoder().encode("null") },
      "ALWAYS_INCOMPATIBLE",
    );
    await expect(change).rejects.toMatchObject({ code: ServerError.IncompatibleSchema });
  });
});

it("registers the first schema of 64 partitions at once", async () => {
  const schema = { type: SchemaType.String, data: new Uint8Array(0), properties: {} };
  const adding = Array.from({ length: 64 }, (_, i) =>
    resources.schemas.add(TopicName.parse(`t-partition-${i}`), schema, "FULL"),
  );
  expect(await Promise.all(adding)).toEqual(Array(64).fill(0));
});
