import { stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const topic = "t";

async function openView(t, options = {}) {
  const warnings = [];
  const note = (text) => warnings.push(text);
  const client = t.createClient({ logger: { debug() {}, info() {}, warn: note, error: note } });
  const view = await client.createTableView({ topic, schema: stringSchema(), ...options });
  const changes = [];
  view.listen((key, value) => changes.push(`${key}=${value}`));
  return { view, changes, doubts: () => warnings.filter((text) => text.includes("messages may be missing")) };
}

async function write(t, keys, value) {
  for (const key of keys) await t.client.send(topic, value, { key });
}

it.each([0, 3])("keeps its keys when unloads trim a topic with %i partitions", async (partitions) => {
  await using t = await startTestCluster({ clock: "virtual" });
  if (partitions > 0) await t.admin.topics.createPartitioned(topic, partitions);
  const { view } = await openView(t);
  await write(t, "abcdef", "1");
  await t.time.advance(1000);
  for (const keys of ["a", "", "", "b"]) {
    await t.admin.topics.unload(topic);
    await write(t, keys, "2");
    await t.time.advance(600_000);
  }
  expect(Object.fromEntries(view)).toEqual({ a: "2", b: "2", c: "1", d: "1", e: "1", f: "1" });
});
