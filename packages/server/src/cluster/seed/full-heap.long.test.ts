import { afterEach, beforeEach, expect, it } from "vitest";
import { type RunningCluster, startRunningCluster } from "../running-cluster.ts";
import { parseSeed } from "./read-seed.ts";
import { seedTarget } from "./seed-target.ts";
import { Seeder } from "./seeder.ts";

let cluster: RunningCluster;
beforeEach(async () => {
  cluster = await startRunningCluster({ bookies: 1 });
});
afterEach(() => cluster.close());

const add = (records, heapLeftBytes, options = {}) =>
  new Seeder(cluster.admin, options, heapLeftBytes).add([{ records }]);
const exists = (topic) => seedTarget(cluster.admin, topic).exists();
const many = (itemOf, length = 2100) => Array.from({ length }, (_, i) => itemOf(i));

it.each([
  ["records", many((i) => ({ tenant: `t${i}` }))],
  ["subscriptions", many(() => ({ topic: "b", subscriptions: ["s"] }), 700)],
  ["messages", [{ topic: "b", messages: many((value) => ({ value })) }]],
])("stops a seed whose %s fill the heap, and keeps the earlier records", async (_, records) => {
  await expect(add([{ topic: "a" }, ...records], () => 0)).rejects.toThrow(
    /^Unreadable: record \d+: the seed does not fit into the heap; .* The earlier records have been applied/,
  );
  expect(await exists("a")).toBe(true);
});

it("deletes the topics of a stopped seed that skips existing ones", async () => {
  const records = [{ topic: "a", messages: many((value) => ({ value })) }];
  await expect(add(records, () => 0, { skipExisting: true })).rejects.toThrow("that it has created are deleted");
  expect(await exists("a")).toBe(false);
});

it("needs no room for topics that exist", async () => {
  const records = many((i) => ({ topic: `t${i}` }), 100);
  await expect(add(records, () => 100_000)).rejects.toThrow("Nothing has been applied");
  await cluster.seed(records);
  await add([...records, { topic: "new" }], () => 100_000);
  expect(await exists("new")).toBe(true);
});

it.each([
  ["messages", [{ topic: "a", subscriptions: ["s"], messages: many((i) => ({ value: `order ${i}` }), 200) }]],
  ["topics", [{ topic: "a" }, ...many((i) => ({ topic: `t${i}`, subscriptions: ["s"] }), 30)]],
  ["partitions", [{ topic: "a", partitions: 32, subscriptions: ["s", "t"] }]],
])("accepts a file with a few %s although the heap is full", async (_, records) => {
  const bytes = new TextEncoder().encode(JSON.stringify(records, null, 2));
  for (const format of ["json", "yaml"] as const) await add(parseSeed(bytes, format, "seed", () => 0).records, () => 0);
  expect(await exists("a")).toBe(true);
});
