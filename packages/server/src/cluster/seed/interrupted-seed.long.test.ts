import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { type Cluster, startCluster } from "../../index.ts";
import type { SeedMessage, SeedTopic } from "./seed-record.ts";
import { TopicWriter } from "./topic-writer.ts";

afterEach(() => vi.restoreAllMocks());

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-seed-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

const numbered = (prefix: string, length: number): SeedMessage[] =>
  Array.from({ length }, (_, i) => ({ value: `${prefix}${i}`, publishTime: 1 }));

const TOPICS = ["a", "b", "c"];
const SEED: SeedTopic[] = [
  { topic: "a", subscriptions: ["s"], messages: numbered("a", 1501) },
  { topic: "b", partitions: 2, subscriptions: ["s"], messages: numbered("b", 5) },
  { topic: "b", schema: { type: "STRING" }, messages: numbered("B", 5) },
  { topic: "c", subscriptions: ["s"], messages: numbered("c", 3) },
];

/** Leaves a data directory in which `SEED` has stopped before a message, without cleaning up. */
async function interrupted(written: number): Promise<string> {
  const dataDir = newFolder();
  await using cluster = await startCluster({ dataDir });
  const stopped = Promise.withResolvers<void>();
  const { write } = TopicWriter.prototype;
  let left = written;
  const spy = vi.spyOn(TopicWriter.prototype, "write").mockImplementation(function (this: TopicWriter, ...args) {
    if (left-- > 0) return write.apply(this, args);
    stopped.resolve();
    return Promise.withResolvers<void>().promise;
  });
  await Promise.race([stopped.promise, cluster.seed(SEED, { skipExisting: true })]);
  spy.mockRestore();
  return dataDir;
}

async function valuesOf(cluster: Cluster, topic: string): Promise<unknown[]> {
  const records = (await cluster.exportTopics([topic])) as SeedTopic[];
  return records.flatMap(({ messages = [] }) => messages.map(({ value }) => value));
}

describe("a seed that skips existing topics", { timeout: 60_000 }, () => {
  it.each([0, 1200, 1508])("is whole after an interruption at message %i", async (written) => {
    await using whole = await startCluster();
    await whole.seed(SEED);
    await using cluster = await startCluster({ dataDir: await interrupted(written) });
    await cluster.seed(SEED, { skipExisting: true });
    expect(await cluster.exportTopics(TOPICS)).toEqual(await whole.exportTopics(TOPICS));
    await cluster.seed([{ topic: "c", messages: numbered("later", 9) }], { skipExisting: true });
    expect(await valuesOf(cluster, "c")).toEqual(["c0", "c1", "c2"]);
  });

  it("keeps what others have added to an unfinished topic, even if it fails", async () => {
    await using cluster = await startCluster({ dataDir: await interrupted(1200) });
    await cluster.seed([{ topic: "a", messages: [{ value: "other" }] }]);
    await expect(cluster.seed([{ topic: "a", partitions: 2 }], { skipExisting: true })).rejects.toThrow("0 partitions");
    await cluster.seed(SEED, { skipExisting: true });
    const values = await valuesOf(cluster, "a");
    expect(values).toContain("other");
    expect(values.filter((value) => value !== "other")).toEqual(numbered("a", 1501).map(({ value }) => value));
  });

  it("stores its messages once if it runs twice at the same time", async () => {
    await using cluster = await startCluster();
    await Promise.all([1, 2].map(() => cluster.seed(SEED, { skipExisting: true })));
    expect(await valuesOf(cluster, "c")).toEqual(["c0", "c1", "c2"]);
  });
});
