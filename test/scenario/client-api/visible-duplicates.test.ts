import { defineTopic, MessageId } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { startLogged } from "./logged-client.ts";

const start = () => startLogged({ settings: { brokerDeduplicationEnabled: true } });

describe("deduplication", () => {
  it.each([true, false])("marks and counts dropped sends, and warns once: batching %s", async (batchingEnabled) => {
    await using s = await start();
    const producer = await s.client.createProducer({ topic: "t", producerName: "outbox", batchingEnabled });
    const ids = await Promise.all([7, 3, 9, 9, 10].map((sequenceId) => producer.send("a", { sequenceId })));
    expect(ids.map((id) => id.isDuplicate)).toEqual([false, true, false, true, false]);
    expect(producer.stats()).toMatchObject({ messagesSent: 5, duplicates: 2 });
    expect(s.lines).toEqual([expect.stringMatching(/sequenceId 3 as a duplicate, because outbox .* lastSequenceId/)]);
    expect(MessageId.earliest.isDuplicate).toBe(false);
  });

  it("warns of ids that restart lower", async () => {
    await using s = await start();
    const options = { topic: "t", producerName: "outbox" };
    const before = await s.client.createProducer(options);
    await before.send("a", { sequenceId: 50 });
    await before.close();
    const after = await s.client.createProducer({ ...options, initialSequenceId: 10 });
    expect((await after.send("b")).isDuplicate).toBe(true);
    expect(s.lines).toEqual([expect.stringContaining("sequenceId 11 as a duplicate")]);
  });

  it("warns once of own ids without a name, and never of the client's ids", async () => {
    await using s = await start();
    await s.t.admin.topics.createPartitioned("t", 3);
    for (const key of "abc") await s.client.send("t", "a", { key });
    await s.client.send(defineTopic("u", { producerName: "outbox" }), "a", { sequenceId: 1 });
    expect(s.lines).toEqual([]);
    for (const key of "abc") await s.client.send("t", "a", { key, sequenceId: 100 });
    expect(s.lines).toEqual([expect.stringContaining("set producerName")]);
  });
});

describe.each([0, 3])("a standby on %i partitions", (partitions) => {
  const topic = defineTopic("t", { accessMode: "WaitForExclusive" });

  it.each([
    ["createProducer", (client) => client.createProducer({ topic })],
    ["client.send", (client) => client.send(topic, "a")],
  ])("is ready and named while %s waits", async (_, open) => {
    await using s = await startLogged();
    if (partitions > 0) await s.t.admin.topics.createPartitioned("t", partitions);
    const leader = await s.t.createClient().createProducer({ topic });
    const opening = open(s.client);
    const waiting = { ready: true, stalls: [{ kind: "producer", reason: "a producer waits for exclusive access" }] };
    for (const ms of [500, 30_000]) {
      await s.t.time.advance(ms);
      expect(s.client.health()).toMatchObject(waiting);
    }
    await leader.close();
    await opening;
    expect(s.client.health()).toEqual({ ready: true, state: "open", disconnected: [] });
  });

  it("is not ready while it has lost its broker", async () => {
    await using s = await startLogged();
    if (partitions > 0) await s.t.admin.topics.createPartitioned("t", partitions);
    await s.t.createClient().createProducer({ topic });
    s.client.createProducer({ topic }).catch(() => undefined);
    await s.t.time.advance(500);
    await s.t.cluster.faults.broker(0).kill();
    await s.t.time.advance(500);
    expect(s.client.health().ready).toBe(false);
  });
});
