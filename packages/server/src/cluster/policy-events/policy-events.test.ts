import { CommandType, parseMetadata, TopicName } from "@pulsewire/protocol";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { LimitsFixture, TOPIC } from "../../broker/limits/limits-fixture.ts";
import type { TopicPolicies } from "../../broker/policies/policies.ts";
import { newPolicies } from "../../broker/resources/resources.ts";
import { TopicPoliciesStore } from "../../broker/resources/topic-policies.ts";
import * as admission from "../../broker/schemas/schema-admission.ts";
import { decodeSchemaVersion } from "../../broker/schemas/schema-info.ts";
import { policyEventsOf } from "./policy-event.ts";

const EVENTS = "persistent://public/default/__change_events";

describe("an event about the policies of a topic", () => {
  const hexOf = (name: string, policies: TopicPolicies): string => {
    const [event] = policyEventsOf({ topic: TopicName.parse(name), changesGlobal: false }, policies, "standalone");
    return Buffer.from(event?.value ?? []).toString("hex");
  };

  it("has the same bytes as one that Apache Pulsar 4.2.4 has written", () => {
    const subscribeRate = { subscribeThrottlingRatePerConsumer: 1, ratePeriodInSecond: 5 };
    expect(hexOf("subrate", { subscribeRate })).toBe(
      "020402000202147374616e64616c6f6e650002021470657273697374656e74020e64656661756c74020002000000000000000000000002000000000000000000000000000000000000020a02000002000200020c7075626c6963020e73756272617465",
    );
    const misc: TopicPolicies = {
      maxMessageSize: 100,
      subscriptionTypesEnabled: ["Exclusive"],
      delayedDeliveryEnabled: true,
      delayedDeliveryTickTimeMillis: 1000,
      delayedDeliveryMaxDelayInMillis: 5000,
    };
    expect(hexOf("misc", misc)).toBe(
      "020402000202147374616e64616c6f6e650002021470657273697374656e74020e64656661756c7402000200000000020102904e02d00f000000000200000002c8010000000000000000000000000000000000020002020000020c7075626c696302086d697363",
    );
  });

  it("has a key of its own for the policies of all clusters", () => {
    const change = { topic: TOPIC, changesGlobal: true };
    for (const policies of [{ global: { maxMessageSize: 1 } }, undefined]) {
      const events = policyEventsOf(change, policies, "standalone");
      expect(events.map(({ key }) => key)).toEqual([`${TOPIC}`, `__G__${TOPIC}`]);
    }
  });
});

describe("the topic __change_events", () => {
  /** Returns the key of the next event, and whether it reports a deletion. */
  async function next({ client }: LimitsFixture): Promise<{ key: string | undefined; deleted: boolean }> {
    const { partitionKey, nullValue } = parseMetadata((await client.nextWithEntry(CommandType.MESSAGE)).entry);
    return { key: partitionKey, deleted: nullValue ?? false };
  }

  it("receives each change of a topic's policies, and the deletion of the topic", async () => {
    await using fixture = await LimitsFixture.start({ encryptionRequireOnProducer: true, maxTopicsPerNamespace: 1 });
    const { client, cluster } = fixture;
    await client.producer("t", 1, { encrypted: true });
    await fixture.setTopicPolicies({ maxProducerPerTopic: 1 });
    await client.consumer(EVENTS, 1, { durable: false, subType: 0, startMessageId: { ledgerId: -1, entryId: -1 } });
    expect(await next(fixture)).toEqual({ key: `${TOPIC}`, deleted: false });
    await cluster.admin.deleteTopic(TOPIC, true);
    expect(await next(fixture)).toEqual({ key: `${TOPIC}`, deleted: true });
  });

  it("checks its schema once, and registers it again after a deletion", async () => {
    await using fixture = await LimitsFixture.start();
    const { client, cluster } = fixture;
    const { schemas, topicPolicies } = cluster.admin.resources;
    const checks = vi.spyOn(admission, "admitSchema");
    onTestFinished(() => checks.mockRestore());
    const change = (name: string) => topicPolicies.update(TopicName.parse(name), () => ({ maxMessageSize: 1 }));
    for (const name of "abc") await change(name);
    expect(checks).toHaveBeenCalledTimes(1);
    await schemas.delete(TopicName.parse(EVENTS));
    for (const name of "de") await change(name);
    await client.consumer(EVENTS, 1, { durable: false, subType: 0, startMessageId: { ledgerId: -1, entryId: -1 } });
    for (const version of [0, 0, 0, 2, 2]) {
      const { schemaVersion } = parseMetadata((await client.nextWithEntry(CommandType.MESSAGE)).entry);
      expect(decodeSchemaVersion(schemaVersion as Uint8Array)).toBe(version);
    }
  });

  it("catches up after a change that could not be written", async () => {
    const errors: unknown[] = [];
    await using fixture = await LimitsFixture.start({}, {}, (error) => errors.push(error));
    const { cluster, client } = fixture;
    const { resources } = cluster.admin;
    const load = cluster.brokers[0]?.topics.load;
    expect(load).toBeDefined();
    Object.assign(cluster.brokers[0]?.topics ?? {}, { load: () => Promise.reject(new Error("no room")) });
    await resources.topicPolicies.update(TopicName.parse("a"), () => ({ maxMessageSize: 1 }));
    expect(errors.map(String)).toEqual(["Error: no room"]);
    Object.assign(cluster.brokers[0]?.topics ?? {}, { load });
    await resources.topicPolicies.update(TopicName.parse("b"), () => ({ maxMessageSize: 1 }));
    await client.consumer(EVENTS, 1, { durable: false, subType: 0, startMessageId: { ledgerId: -1, entryId: -1 } });
    expect(await next(fixture)).toEqual({ key: "persistent://public/default/a", deleted: false });
    expect(await next(fixture)).toEqual({ key: "persistent://public/default/b", deleted: false });
  });

  it("is written although the topic of another namespace does not accept events", async () => {
    const errors: unknown[] = [];
    await using fixture = await LimitsFixture.start({}, {}, (error) => errors.push(error));
    const { admin } = fixture.cluster;
    await admin.resources.namespaces.create("public/full", newPolicies("standalone", 1));
    const blocked = await admin.topic(TopicName.parse("persistent://public/full/__change_events"), true);
    await blocked?.terminate();
    const changes = ["persistent://public/full/t", "t"].map((name) =>
      admin.resources.topicPolicies.update(TopicName.parse(name), () => ({ maxMessageSize: 1 })),
    );
    await Promise.all(changes);
    expect(errors).toHaveLength(1);
    expect((await admin.topic(TopicName.parse(EVENTS), false))?.ledger.entryCount).toBe(1);
  });

  it("starts with the policies that were set before it existed", async () => {
    await using fixture = await LimitsFixture.start();
    const { client, cluster } = fixture;
    const before = new TopicPoliciesStore(cluster.metadata.session());
    await before.update(TopicName.parse("old"), () => ({ maxMessageSize: 1 }));
    await fixture.setTopicPolicies({ maxMessageSize: 1 });
    await client.consumer(EVENTS, 1, { durable: false, subType: 0, startMessageId: { ledgerId: -1, entryId: -1 } });
    expect(await next(fixture)).toEqual({ key: "persistent://public/default/old", deleted: false });
    expect(await next(fixture)).toEqual({ key: `${TOPIC}`, deleted: false });
  });

  it("is hidden from lists and does not keep a namespace from being deleted", async () => {
    await using fixture = await LimitsFixture.start();
    const { cluster, runtime } = fixture;
    const ask = async (method: string, path: string): Promise<string> => {
      const response = await runtime.network.fetch(new Request(`${cluster.adminUrl}/admin/v2/${path}`, { method }));
      return `${response.status} ${await response.text()}`;
    };
    await ask("PUT", "namespaces/public/n");
    await ask("PUT", "persistent/public/n/t");
    await cluster.admin.resources.topicPolicies.update(TopicName.parse("public/n/t"), () => ({ maxMessageSize: 1 }));
    expect(await ask("GET", "persistent/public/n")).toBe('200 ["persistent://public/n/t"]');
    expect(await ask("DELETE", "namespaces/public/n")).toContain("409 ");
    await ask("DELETE", "persistent/public/n/t");
    expect(await ask("DELETE", "namespaces/public/n")).toBe("204 ");
    expect(await cluster.admin.resources.topics.list("public/n")).toEqual([]);
  });
});
