// Pulsar can stop delivering if workers hold parts of a job, so the tools return each job as one entry.
import { randomBytes } from "node:crypto";
import { defineQueue, defineTopic } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";

const LIMIT = 200_000;
const RETRY = "jobs-workers-RETRY";
const ROWS = Buffer.from("row,1,2,3\n".repeat(50_000));
const jobs = defineQueue("jobs", { attempts: 1 });
const logger = { debug: String, info: String, warn: String, error: String };

/** Starts a cluster in which the payloads are dead letters of the queue. */
async function start(payloads, options = { compressionType: "LZ4" }) {
  const t = await startTestCluster({ topics: [jobs], settings: { maxMessageSize: LIMIT } });
  onTestFinished(() => t.close());
  const worker = await t.createClient({ logger }).subscribe(jobs);
  void worker.run(() => Promise.reject(new Error("a bug")));
  for (const payload of payloads) await t.client.send(defineTopic("jobs", options), payload);
  await t.settle();
  await worker.close();
  const cli = (...args) => runCli(...args, "--url", t.serviceUrl);
  return {
    t,
    cli,
    redrive: (...flags) =>
      cli("dead-letters", "jobs", "workers", "--redrive", "--yes", "--admin-url", t.adminUrl, ...flags),
    async stored(topic) {
      const { msgBacklog } = (await t.admin.topics.stats(topic)).subscriptions.workers;
      return { entries: msgBacklog, sizes: (await t.messages(topic)).map(({ data }) => data.length) };
    },
  };
}

it("returns a small job, a compressed one and one that fills the broker's limit as one entry each", async () => {
  const { redrive, stored } = await start([Buffer.from("a"), ROWS, randomBytes(LIMIT)]);
  expect(await redrive()).toEqual([0, expect.any(String)]);
  expect(await stored(RETRY)).toEqual({ entries: 3, sizes: [1, ROWS.length, LIMIT] });
});

it("returns a compressed job to the queue itself as one entry", async () => {
  const { redrive, stored } = await start([ROWS]);
  expect(await redrive("--to", "jobs")).toEqual([0, expect.any(String)]);
  expect(await stored("jobs")).toEqual({ entries: 1, sizes: [ROWS.length, ROWS.length] });
});

it("returns a job without ZSTD in a page", async () => {
  const { t, redrive } = await start([ROWS]);
  vi.stubGlobal("document", {});
  onTestFinished(() => vi.unstubAllGlobals());
  await redrive();
  const [{ messageId }] = await t.messages(RETRY);
  const path = `persistent/public/default/${RETRY}/ledger/${messageId.ledgerId}/entry/${messageId.entryId}`;
  expect((await fetch(`${t.adminUrl}/admin/v2/${path}`)).headers.get("x-pulsar-compression")).toBe("ZLIB");
});

it("leaves a letter open that fits into no entry, and returns the others", async () => {
  const { redrive, stored } = await start([randomBytes(2 * LIMIT), Buffer.from("ab")], { chunkingEnabled: true });
  for (let i = 0; i < 2; i++) {
    expect(await redrive()).toEqual([1, expect.stringContaining(`the limit is ${LIMIT}`)]);
    expect(await stored(RETRY)).toEqual({ entries: 1, sizes: [2] });
  }
});

it("sends neither batches nor chunks to the retry topic of a queue", async () => {
  const { cli, stored } = await start([]);
  const [code] = await cli("send", RETRY, "a", "bc", "h".repeat(2 * LIMIT));
  expect([code, await stored(RETRY)]).toEqual([1, { entries: 2, sizes: [1, 2] }]);
});

it("returns the letter of a job with a long delay, which belongs to its queue", async () => {
  await using t = await startTestCluster({ topics: [jobs], clock: "virtual" });
  const ids = [];
  void (await t.createClient({ logger }).subscribe(jobs)).run((_, { jobId }) => {
    if (ids.push(jobId) === 1) throw new Error("a bug");
  });
  const { jobId } = await t.client.send(jobs, "reminder", { deliverAfterMs: 60_000 });
  await t.time.advance(62_000);
  const redrive = (topic) =>
    runCli("dead-letters", topic, "workers", "--redrive", "--yes", "--url", t.serviceUrl, "--admin-url", t.adminUrl);
  expect(await redrive("jobs-workers-DELAYED")).toEqual([1, expect.stringContaining("Name the topic jobs")]);
  expect(await redrive("jobs")).toEqual([0, expect.any(String)]);
  await t.time.advance(2000);
  expect(ids).toEqual([jobId, jobId]);
});
