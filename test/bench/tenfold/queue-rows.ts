// The rows of job queues: schedules, merging, `QueueAdmin`, `pulsewire queues` and the console's page.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { defineQueue, jsonSchema, type QueueDefinition } from "@pulsewire/client";
import { type JobState, QueueAdmin } from "@pulsewire/client/admin";
import { startTestCluster } from "@pulsewire/server/testing";
import { launchChromium } from "../../support/chromium.ts";
import { each, type Order, orderOf, type Row, type Scene, type Work } from "./scene.ts";

const schema = jsonSchema<Order>();
const JOBS = defineQueue("jobs0", { schema });
const PLAIN = defineQueue("jobs1", { schema });
const MERGED = defineQueue("jobs0", { schema, mergeBy: ({ customer }) => customer });

/** Applies the queues `jobs0`, `jobs1` and so on. */
async function applyQueues({ folder, command }: Scene, count: number): Promise<void> {
  const file = join(folder, "queues.mjs");
  const text = `import { defineQueue, jsonSchema } from "@pulsewire/client";
    export default Array.from({ length: ${count} }, (_, i) => defineQueue("jobs" + i, { schema: jsonSchema() }));`;
  writeFileSync(file, text);
  await command("apply", file);
}

interface Filled {
  readonly queue: QueueAdmin<Order>;
  readonly ids: readonly string[];
}

/** Gives `jobs0` a number of jobs in one state. Failed jobs are stored directly, because a worker would be far slower. */
async function fill(scene: Scene, state: Exclude<JobState, "retrying">, count: number): Promise<Filled> {
  const { client, admin } = scene;
  await applyQueues(scene, 1);
  const queue = new QueueAdmin(JOBS, { client, admin });
  if (state === "failed") {
    const properties = { REAL_TOPIC: "persistent://public/default/jobs0", ORIGIN_MESSAGE_ID: "1:1:-1" };
    await using producer = await client.createProducer({ topic: "jobs0-workers-DLQ", schema, batchingEnabled: false });
    await each(count, 900, (i) => producer.send({ value: orderOf(i), properties }));
    return { queue, ids: (await Array.fromAsync(queue.jobs(state))).map(({ id }) => id) };
  }
  const ids: string[] = [];
  const delay = state === "delayed" ? { deliverAfterMs: 86_400_000 } : {};
  await each(count, 900, async (i) => ids.push((await client.send(JOBS, orderOf(i), delay)).jobId));
  return { queue, ids };
}

/** @param growthMax 2 for work that must not depend on the number of jobs, and 12 for work that reads them all. */
function onJobs(
  what: string,
  state: Exclude<JobState, "retrying">,
  growthMax: 2 | 12,
  work: (filled: Filled, scene: Scene) => Promise<unknown>,
): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    const filled = await fill(scene, state, count);
    return { feature: () => work(filled, scene) };
  };
  return { what: `${what}; ${state} jobs`, size: growthMax === 2 ? 3000 : 1000, growthMax, prepare };
}

async function readJobs({ queue }: Filled, most: number): Promise<void> {
  let count = 0;
  for await (const { value } of queue.jobs("waiting")) if (value && ++count === most) break;
}

/** Sends jobs with a number of keys, and returns the work of a worker that finishes them all. */
async function working(scene: Scene, jobs: QueueDefinition<Order>, count: number, keys: number): Promise<Work> {
  const { client, admin } = scene;
  await each(count, 900, (i) => client.send(jobs, { ...orderOf(i), customer: `customer-${i % keys}` }));
  return async () => {
    await using worker = await client.subscribe(jobs);
    void worker.run(() => undefined, { concurrency: 50 });
    while ((await admin.topics.stats(jobs.name)).subscriptions.workers?.msgBacklog !== 0) {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  };
}

function merging(jobsOfKey: number): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    await applyQueues(scene, 2);
    const keys = count / jobsOfKey;
    return { baseline: await working(scene, PLAIN, count, keys), feature: await working(scene, MERGED, count, keys) };
  };
  return {
    what: `a worker that merges, with ${jobsOfKey} for each key : one that does not; jobs`,
    size: 500,
    growthMax: 12,
    prepare,
  };
}

/** Each finished job of a merging queue has left two records. */
function afterMerging(what: string, work: (scene: Scene) => Promise<unknown>): Row {
  const prepare: Row["prepare"] = async (scene, count) => {
    await applyQueues(scene, 1);
    await (await working(scene, MERGED, count, count))();
    return { feature: () => each(5, 1, () => work(scene)) };
  };
  // The broker compacts the records when they reach a size, which limits this growth.
  return { what: `${what}; finished jobs of a queue that merges`, size: 1000, growthMax: 12, prepare };
}

/** Returns the work of opening a page of the console, until it shows a row. */
async function opening({ adminUrl, stack }: Scene, path: string, row: RegExp): Promise<Work> {
  const browser = stack.use(await launchChromium());
  const open = async (): Promise<void> => {
    await using page = await browser.newPage();
    await page.goto(`${adminUrl}/console/${path}`);
    await page.getByRole("main").getByRole("row", { name: row }).first().waitFor();
  };
  await open();
  return () => each(3, 1, open);
}

export const QUEUE_ROWS: readonly Row[] = [
  {
    what: "ten ticks of each schedule in a test; schedules",
    size: 3,
    growthMax: 12,
    async prepare({ stack }, count) {
      const all = Array.from({ length: count }, (_, i) => [`s${i}`, { everyMs: 60_000, job: orderOf(i) }] as const);
      const jobs = defineQueue("jobs", { schema, schedules: Object.fromEntries(all) });
      const t = stack.use(await startTestCluster({ topics: [jobs], clock: "virtual", network: "memory" }));
      void (await t.client.subscribe(jobs)).run(() => undefined);
      return { feature: () => t.time.advance(600_000) };
    },
  },
  merging(1),
  merging(10),
  afterMerging("QueueAdmin.isPaused", ({ client, admin }) => new QueueAdmin(JOBS, { client, admin }).isPaused()),
  afterMerging("the start of a worker", async ({ client }) => (await client.subscribe(MERGED)).close()),
  onJobs("QueueAdmin.status", "waiting", 2, ({ queue }) => each(50, 1, () => queue.status())),
  onJobs("QueueAdmin.jobs, the first 50", "waiting", 2, (filled) => each(20, 1, () => readJobs(filled, 50))),
  onJobs("QueueAdmin.jobs, all", "waiting", 12, (filled) => readJobs(filled, Number.POSITIVE_INFINITY)),
  onJobs("QueueAdmin.remove", "delayed", 2, ({ queue, ids }) =>
    each(20, 1, (i) => queue.remove(ids.at(-7 * i) as string)),
  ),
  onJobs("QueueAdmin.remove", "failed", 12, ({ queue, ids }) => queue.remove(ids.at(-1) as string)),
  onJobs("QueueAdmin.retry of one", "failed", 12, ({ queue, ids }) => queue.retry(ids.at(-1) as string)),
  onJobs("QueueAdmin.retry of all", "failed", 12, ({ queue }) => queue.retry()),
  onJobs("QueueAdmin.clear", "waiting", 12, ({ queue }) => queue.clear("waiting")),
  onJobs("QueueAdmin.clear", "delayed", 12, ({ queue }) => queue.clear("delayed")),
  onJobs("QueueAdmin.clear", "failed", 12, ({ queue }) => queue.clear("failed")),
  onJobs("QueueAdmin.pause and resume", "waiting", 2, ({ queue }) =>
    each(40, 1, (i) => (i % 2 ? queue.resume() : queue.pause())),
  ),
  onJobs("queues QUEUE", "waiting", 2, (_, { command }) => command("queues", "jobs0")),
  onJobs("queues QUEUE", "failed", 2, (_, { command }) => command("queues", "jobs0")),
  onJobs("queues jobs", "waiting", 2, (_, { command }) => command("queues", "jobs", "jobs0", "waiting")),
  onJobs("queues retry", "failed", 12, (_, { command }) => command("queues", "retry", "jobs0", "--yes")),
  onJobs("queues remove --filter", "delayed", 12, (_, { command }) =>
    command("queues", "remove", "jobs0", "delayed", "--filter", "value.paid = true", "--yes"),
  ),
  {
    what: "queues : topics --system; queues",
    size: 5,
    ratioMax: 1.5,
    growthMax: 12,
    async prepare(scene, count) {
      await applyQueues(scene, count);
      // The first request for a topic loads it.
      await scene.command("topics", "--system");
      return { baseline: () => scene.command("topics", "--system"), feature: () => scene.command("queues") };
    },
  },
  {
    what: "the first numbers on the page Queues, elapsed time; queues",
    size: 5,
    meter: "elapsed",
    growthMax: 12,
    async prepare(scene, count) {
      await applyQueues(scene, count);
      return { feature: await opening(scene, "queues", /jobs0 .* 0 0/) };
    },
  },
  {
    what: "the tab Waiting of a queue, elapsed time; waiting jobs",
    size: 10_000,
    meter: "elapsed",
    growthMax: 2,
    async prepare(scene, count) {
      await fill(scene, "waiting", count);
      return { feature: await opening(scene, "queues/public/default/jobs0?state=waiting", /customer-/) };
    },
  },
];
