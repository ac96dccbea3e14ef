import { defineTopic, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const topic = "t";
const ignore = () => undefined;
const table = defineTopic(topic, { schema: stringSchema() });
const FOREVER = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 };

async function openView(t) {
  const warnings = [];
  const note = (text) => warnings.push(text);
  const client = t.createClient({ logger: { debug: ignore, info: ignore, warn: note, error: note } });
  const view = await client.createTableView({ topic: table });
  const changes = [];
  view.listen((key, value) => changes.push(`${key}=${value}`));
  return { view, changes, doubts: () => warnings.filter((text) => text.includes("messages may be missing")) };
}

async function write(t, keys, value) {
  for (const key of keys) await t.client.send(table, value, { key });
}

/** Keeps the view away from its topic until `work` has ended, and all earlier ledgers have been trimmed. */
async function missing(t, work) {
  const away = t.cluster.faults.commands.hold("SUBSCRIBE");
  await t.admin.topics.unload(topic);
  await t.time.advance(1000);
  await away.arrived();
  await work();
  await t.admin.topics.truncate(topic);
  await t.time.advance(1000);
  expect((await t.admin.topics.internalStats(topic)).ledgers).toHaveLength(1);
  away.release();
  await t.time.advance(20_000);
}

it.each([0, 3])("keeps its keys when unloads trim a topic with %i partitions", async (partitions) => {
  await using t = await startTestCluster({ clock: "virtual" });
  if (partitions > 0) await t.admin.topics.createPartitioned(topic, partitions);
  const { view, changes } = await openView(t);
  await write(t, "abcdef", "1");
  await t.time.advance(1000);
  for (const keys of ["a", "", "", "b"]) {
    await t.admin.topics.unload(topic);
    await write(t, keys, "2");
    await t.time.advance(600_000);
  }
  expect(Object.fromEntries(view)).toEqual({ a: "2", b: "2", c: "1", d: "1", e: "1", f: "1" });
  expect(changes.slice(6)).toEqual(["a=2", "b=2"]);
});

it("keeps its keys while a busy topic without a retention rolls over", async () => {
  const settings = { managedLedgerMaxEntriesPerLedger: 2, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
  await using t = await startTestCluster({ clock: "virtual", settings });
  const { view, changes } = await openView(t);
  for (const key of "abcdefg") {
    await write(t, key, "1");
    await t.time.advance(2000);
  }
  expect([[...view.keys()].join(""), changes.length]).toEqual(["abcdefg", 7]);
});

it("says nothing about unloads while the topic keeps its messages", async () => {
  await using t = await startTestCluster({ clock: "virtual", settings: FOREVER });
  await t.admin.topics.createPartitioned(topic, 6);
  const { view, doubts } = await openView(t);
  for (const keys of ["a", "", "b", "", "c"]) {
    await t.admin.topics.unload(topic);
    await write(t, keys, "1");
    await t.time.advance(3000);
  }
  expect([view.size, doubts()]).toEqual([3, []]);
});

it("keeps its keys, and says so, if the broker refuses the check", async () => {
  await using t = await startTestCluster({ clock: "virtual", settings: { maxSubscriptionsPerTopic: 1 } });
  const { view, changes, doubts } = await openView(t);
  await write(t, "ab", "1");
  await t.time.advance(1000);
  await missing(t, () => write(t, "c", "1"));
  expect([view.size, changes.length]).toEqual([3, 3]);
  expect(doubts()).toEqual([expect.stringContaining("cannot be checked")]);
});

it("takes on the compacted topic after it has missed messages that were compacted and trimmed", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await write(t, "abc", "1");
  const { view } = await openView(t);
  await t.admin.subscriptions.create(topic, "keep", "earliest");
  await missing(t, async () => {
    await write(t, "a", "");
    await write(t, "b", "2");
    await t.admin.topics.compact(topic);
    await t.time.advance(2000);
    await t.admin.topics.unload(topic);
    await write(t, "d", "1");
  });
  expect(Object.fromEntries(view)).toEqual({ b: "2", c: "1", d: "1" });
});

it("drops the keys that a server has lost with its data", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  const { view } = await openView(t);
  await write(t, "ab", "1");
  await t.time.advance(1000);
  await t.cluster.restore();
  await write(t, "xyz", "1");
  await t.time.advance(10_000);
  expect([...view.keys()]).toEqual([..."xyz"]);
});

it("reads the compacted topic from its position if the broker refuses the check", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await write(t, "ab", "1");
  const { view } = await openView(t);
  await t.admin.subscriptions.create(topic, "keep", "earliest");
  await missing(t, async () => {
    await write(t, "ac", "2");
    await t.admin.topics.compact(topic);
    await t.time.advance(2000);
    await t.admin.namespaces.setPolicy("public/default", "maxConsumersPerTopic", 1);
    await t.admin.topics.unload(topic);
    await write(t, "d", "3");
  });
  expect(Object.fromEntries(view)).toEqual({ a: "2", b: "1", c: "2", d: "3" });
});
