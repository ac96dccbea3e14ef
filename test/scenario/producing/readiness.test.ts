import { defineTopic, FinalError, stringSchema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { DEAD, orders } from "../service-fixture.ts";
import { LAZY, outcome, SCALABLE, start } from "./waiting-places.ts";

const quick = defineTopic("notes", { schema: stringSchema(), sendTimeoutMs: 1000 });

describe("health().ready", () => {
  it.each([
    ["a name", "orders", "a"],
    ["a validator", orders, { customer: "a", amount: 1 }],
    ["a scalable topic", SCALABLE, "a"],
  ])("is false while a first send with %s cannot connect, until a broker accepts it", async (_, topic, value) => {
    const { t, client, done } = await start();
    await t.cluster.faults.broker(0).kill();
    const sent = client.send(topic, value);
    await t.time.advance(100);
    expect(client.health().ready).toBe(false);
    await Promise.all([t.cluster.faults.broker(0).restart(), t.time.advance(5000)]);
    await done(sent);
    expect(client.health().ready).toBe(true);
  });

  it.each(["has never", "has"])(
    "stays false for a minute after the last send of a producer that %s connected",
    async (has) => {
      const { t, client, done } = await start();
      if (has === "has") await done(client.send(quick, "a"));
      await t.cluster.faults.broker(0).kill();
      const sent = outcome(client.send(quick, "b"));
      await t.time.advance(59_000);
      expect([await sent, client.health().ready]).toEqual(["Timeout", false]);
      await t.time.advance(2000);
      expect(client.health().ready).toBe(true);
    },
  );

  it("is true again once a broker accepts a consumer", async () => {
    const { t, client, done } = await start({ operationTimeoutMs: 1000 });
    await t.cluster.faults.broker(0).kill();
    await Promise.all([outcome(client.send(quick, "a")), t.time.advance(2000)]);
    await Promise.all([t.cluster.faults.broker(0).restart(), t.time.advance(5000)]);
    expect(client.health().ready).toBe(false);
    await done(client.subscribe({ topic: "other", subscription: "s" }));
    expect(client.health().ready).toBe(true);
  });

  it("is false if a lazily started partition cannot register in time", async () => {
    const { t, client, done } = await start({ operationTimeoutMs: 1000 });
    await t.admin.topics.createPartitioned("orders", 2);
    const producer = await done(client.createProducer(LAZY));
    t.cluster.faults.commands.hold("PRODUCER");
    await Promise.all([outcome(producer.send("a")), t.time.advance(2000)]);
    expect(client.health().ready).toBe(false);
  });

  it("stays true during a first send, and after a refusal", async () => {
    const { t, client, done } = await start({}, { allowAutoTopicCreation: false });
    t.cluster.faults.commands.delay("PARTITIONED_METADATA", 1000);
    const sent = outcome(client.send("missing", "a"));
    await t.time.advance(500);
    expect(client.health().ready).toBe(true);
    await t.time.advance(500);
    expect([await done(sent), client.health().ready]).toEqual(["TopicNotFound", true]);
  });

  it("stays true in an outage while no message waits", async () => {
    const { t, client, done } = await start();
    await done(client.send(quick, "a"));
    await t.cluster.faults.broker(0).kill();
    await t.time.advance(10_000);
    expect(client.health().ready).toBe(true);
  });

  it("stays true while only a dead letter cannot reach its topic", async () => {
    const { t, client, place, done } = await start({ operationTimeoutMs: 1000 });
    const deadLetterPolicy = { maxRedeliverCount: 1 };
    const consumer = await done(
      client.subscribe({ topic: orders, subscription: "billing", type: "Shared", deadLetterPolicy }),
    );
    const opening = t.cluster.faults.commands.hold("PRODUCER", { topic: DEAD });
    void consumer.run(() => Promise.reject(new FinalError("invalid")));
    await place("a");
    await t.time.advance(3000);
    expect([opening.held > 0, client.health().ready]).toEqual([true, true]);
  });
});
