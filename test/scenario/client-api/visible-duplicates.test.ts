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

describe("a producer without a producerName", () => {
  const outcomeOf = (sending) =>
    sending.then(
      (id) => (id.isDuplicate ? "repeat" : "stored"),
      (error) => (error.code === "InvalidMessage" && error.notStored ? "rejected" : error),
    );
  const textsOf = async (s) => (await s.t.messages("t")).map((message) => message.text());

  it.each([true, false])("rejects each dropped id that it has never sent: batching %s", async (batchingEnabled) => {
    await using s = await start();
    const producer = await s.client.createProducer({ topic: "t", batchingEnabled });
    const sends = [7, 3, 9, 8, 7, 3, 9, 10, 0].map((sequenceId) => producer.send(`${sequenceId}`, { sequenceId }));
    expect((await Promise.all(sends.map(outcomeOf))).join(" ")).toBe(
      "stored rejected stored rejected repeat rejected repeat stored rejected",
    );
    expect(await textsOf(s)).toEqual(["7", "9", "10"]);
    expect(producer.stats()).toMatchObject({ messagesSent: 5, duplicates: 2 });
  });

  it("rejects an id below initialSequenceId, but not an automatic id", async () => {
    await using s = await start();
    const producer = await s.client.createProducer({ topic: "t", initialSequenceId: 100 });
    await producer.send("automatic");
    await expect(producer.send("low", { sequenceId: 100 })).rejects.toThrow(/sequenceId 100.*use rising ids/);
    expect(await outcomeOf(producer.send("automatic", { sequenceId: 101 }))).toBe("repeat");
  });

  it("rejects the retry of an id that was never written, once a higher one is stored", async () => {
    await using s = await start();
    const producer = await s.client.createProducer({ topic: "t", sendTimeoutMs: 1000 });
    const refusal = s.t.cluster.faults.commands.hold("PRODUCER", { count: 1 });
    s.t.cluster.faults.broker(0).disconnectClients();
    await s.t.time.advance(500);
    const [late] = await Promise.all([outcomeOf(producer.send("0", { sequenceId: 0 })), s.t.time.advance(2000)]);
    expect(late).toMatchObject({ code: "Timeout", notStored: true });
    refusal.release();
    await producer.send("1", { sequenceId: 1 });
    expect(await outcomeOf(producer.send("0", { sequenceId: 0 }))).toBe("rejected");
  });

  it("rejects the retry of each id of a batch that was never written, once a higher one is stored", async () => {
    await using s = await start();
    const producer = await s.client.createProducer({ topic: "t", sendTimeoutMs: 1000 });
    const send = (sequenceId) => outcomeOf(producer.send(`${sequenceId}`, { sequenceId }));
    await send(0);
    const registration = s.t.cluster.faults.commands.hold("PRODUCER", { count: 1 });
    s.t.cluster.faults.broker(0).disconnectClients();
    await s.t.time.advance(500);
    const [late] = await Promise.all([Promise.all([1, 2, 3].map(send)), s.t.time.advance(2000)]);
    expect(late).toMatchObject(Array(3).fill({ code: "Timeout", notStored: true }));
    registration.release();
    await send(4);
    expect((await Promise.all([0, 1, 2, 3, 4].map(send))).join(" ")).toBe("repeat rejected rejected rejected repeat");
    expect(await textsOf(s)).toEqual(["0", "4"]);
  });

  it.each([
    [9, "repeat"],
    [3, "rejected"],
  ])("knows what has become of id %i if its receipt is lost", async (sequenceId, outcome) => {
    await using s = await start();
    const producer = await s.client.createProducer({ topic: "t" });
    await producer.send("7", { sequenceId: 7 });
    const receipt = s.t.cluster.faults.holdReceipt();
    const sending = outcomeOf(producer.send("next", { sequenceId }));
    await receipt.arrived();
    s.t.cluster.faults.broker(0).disconnectClients();
    receipt.release();
    await s.t.time.advance(2000);
    expect(await sending).toBe(outcome);
  });

  it("takes an id that another partition has stored for a repeat", async () => {
    await using s = await start();
    await s.t.admin.topics.createPartitioned("t", 2);
    const producer = await s.client.createProducer({ topic: "t" });
    const outcomes = [];
    for (const [key, sequenceId] of [
      ["a", 7],
      ["b", 9],
      ["b", 7],
      ["b", 8],
    ])
      outcomes.push(await outcomeOf(producer.send("x", { key, sequenceId })));
    expect(outcomes).toEqual(["stored", "stored", "repeat", "rejected"]);
  });

  it("remembers a low id that was stored before the topic got deduplication", async () => {
    await using s = await startLogged();
    const producer = await s.client.createProducer({ topic: "t" });
    const send = (sequenceId) => outcomeOf(producer.send("x", { sequenceId }));
    expect([await send(7), await send(3)]).toEqual(["stored", "stored"]);
    await s.t.admin.topics.setPolicy("t", "deduplicationEnabled", true);
    await s.t.time.advance(1000);
    expect([await send(8), await send(3), await send(4)]).toEqual(["stored", "repeat", "rejected"]);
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
