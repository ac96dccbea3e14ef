import { MessageId } from "@pulsewire/client";
import type { TestCluster } from "@pulsewire/server/testing";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";
import { everyMessage, REST, Received, sendDuringChanges, TOPIC } from "./scalable-load.ts";

interface Layout {
  segments: Record<string, { hashRange: { start: number; end: number } }>;
}

const hex = (n: number): string => n.toString(16).padStart(4, "0");

/** Reads the segments one after another, parents first. */
async function stored(t: TestCluster): Promise<Received> {
  const { segments } = (await t.admin.request("GET", REST)) as Layout;
  const received = new Received();
  for (const [id, { hashRange }] of Object.entries(segments)) {
    const topic = `segment://public/default/orders/${hex(hashRange.start)}-${hex(hashRange.end)}-${id}`;
    await using reader = await t.client.createReader({ topic, startMessageId: MessageId.earliest });
    while (await reader.hasMessageAvailable()) received.add(await reader.readNext());
  }
  return received;
}

test.each([
  ["in batches", {}],
  ["one by one", { batchingEnabled: false }],
  ["with little room", { maxPendingMessages: 5, blockIfQueueFull: true }],
])("a producer keeps the order of each key while segments are split and merged, %s", async (_, options) => {
  await using t = await startTestCluster();
  const count = await sendDuringChanges(t, options);
  expect((await stored(t)).byKey).toEqual(everyMessage(count));
});

test("a producer that closes during a split stores its pending messages", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const producer = await t.client.createProducer({ topic: TOPIC });
  t.cluster.faults.commands.delay("SCALABLE_TOPIC_UPDATE", 5000);
  t.cluster.faults.commands.delay("PRODUCER", 5000);
  await t.admin.request("POST", `${REST}/split/0`);
  await t.settle();
  expect(producer.isConnected).toBe(false);
  const [id] = await Promise.all([producer.send("last"), producer.close(), t.time.advance(20_000)]);
  expect(id.entryId).toBe(0);
});

test("an idle producer of client.send follows the segments that change while it rests", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const done = async (call) => (await Promise.all([call, t.time.advance(5000)]))[0];
  const keys = [..."abcdefgh"];
  const send = () => done(Promise.all(keys.map((key) => t.client.send(TOPIC, key, { key }))));
  await send();
  const changes = ["split/0", "split/1", "merge/3/4"];
  for (const change of changes) {
    await done(t.admin.namespaces.unload("public/default"));
    await done(t.admin.request("POST", `${REST}/${change}`));
    expect((await send()).map(({ isDuplicate }) => isDuplicate)).toEqual(keys.map(() => false));
  }
  expect(t.client.health()).toMatchObject({ ready: true, disconnected: [] });
});
