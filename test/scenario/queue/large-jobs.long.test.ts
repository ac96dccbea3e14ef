// Pulsar can stop delivering if workers hold parts of a job, so each job and each retry letter is one entry.
import { randomBytes } from "node:crypto";
import { describe, expect, it } from "vitest";
import { RETRY, startQueue } from "./queue-fixture.ts";

const LIMIT = 100_000;
const DEAD = "jobs-workers-DLQ";
const SILENT = { debug: String, info: String, warn: String, error: String };

async function start(options = {}) {
  const queue = await startQueue(
    { attempts: 2, retryDelayMs: 1000, ...options },
    { settings: { maxMessageSize: LIMIT } },
  );
  const entries = async (topic) => Number((await queue.t.admin.topics.internalStats(topic)).entriesAddedCounter);
  return { ...queue, entries };
}

describe("a job that fits only with its compression", () => {
  it.each(["LZ4", "ZLIB", "ZSTD", "SNAPPY"])("is one entry in each letter with %s", async (compressionType) => {
    const { work, send, pass, entries, dead } = await start({ compressionType });
    const { calls } = await work();
    const job = `bad${"row,1,2,3\n".repeat(25_000)}`;
    await send(job);
    await pass(3000);
    expect([calls.length, await entries(RETRY), await entries(DEAD)]).toEqual([2, 1, 1]);
    expect((await dead())[0].text() === job).toBe(true);
  });
});

it("rejects a producer of a queue that asks for chunks", async () => {
  const { t, jobs } = await start();
  await expect(t.client.createProducer({ topic: jobs, chunkingEnabled: true })).rejects.toMatchObject({
    code: "InvalidConfiguration",
    message: expect.stringContaining("chunkingEnabled contradicts the definition of jobs"),
  });
});

it("ends jobs at the broker's limit as dead letters, and stores no retry letter in chunks", async () => {
  const { t, jobs, pass, dead, entries } = await start({ schema: undefined });
  const calls = { full: 0, properties: 0, chunks: 0 };
  const worker = await t.createClient({ logger: SILENT }).subscribe(jobs);
  const fail = ({ properties: { name } }) => {
    calls[name]++;
    throw new Error("no paper");
  };
  void worker.run(fail);
  await t.client.send(jobs, randomBytes(LIMIT), { properties: { name: "full" } });
  await t.client.send(jobs, randomBytes(LIMIT), { properties: { name: "properties", context: "x".repeat(9900) } });
  const byName = await t.client.createProducer({ topic: "jobs", chunkingEnabled: true });
  await byName.send(randomBytes(2.5 * LIMIT), { properties: { name: "chunks" } });
  for (let i = 0; i < 12; i++) await pass(5000);
  const sizes = Object.fromEntries((await dead()).map(({ properties, data }) => [properties.name, data.length]));
  expect(sizes).toEqual({ full: LIMIT, properties: LIMIT, chunks: 2.5 * LIMIT });
  expect([calls, await entries(RETRY)]).toEqual([{ full: 2, properties: 2, chunks: 2 }, 1]);
});
