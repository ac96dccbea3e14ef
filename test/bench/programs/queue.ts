// Sends or processes empty jobs: queue.ts producer|worker SERVICE_URL, or queue.ts producer|worker REDIS_PORT BULLMQ_FOLDER.
// Each line of its input is `JOBS CONCURRENCY`, and it prints a `QueueRound` for each.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { PulsarClient } from "@pulsewire/client";
import { jobs } from "./queue-definition.ts";

export interface QueueRound {
  cpuUs: number;
  perSecond: number;
}

interface Library {
  send(): Promise<unknown>;
  /** Starts a worker, and resolves with a function that ends it. */
  work(concurrency: number, onJob: (job: unknown) => void): Promise<() => Promise<unknown>>;
}

const JOB = { customer: "c-7", report: "sales" };
const [role, address = "", folder] = process.argv.slice(2);

function pulsewire(): Library {
  const client = new PulsarClient({ serviceUrl: address });
  return {
    send: () => client.send(jobs, JOB),
    async work(concurrency, onJob) {
      const worker = await client.subscribe(jobs);
      void worker.run(async ({ value }) => onJob(value), { concurrency });
      return () => worker.close({ drain: true });
    },
  };
}

function bullmq(): Library {
  const { Queue, Worker } = createRequire(`${folder}/`)("bullmq");
  const connection = { host: "127.0.0.1", port: Number(address) };
  const queue = new Queue("jobs", { connection, defaultJobOptions: { removeOnComplete: true, attempts: 5 } });
  return {
    send: () => queue.add("job", JOB),
    async work(concurrency, onJob) {
      const worker = new Worker("jobs", async ({ data }: { data: unknown }) => onJob(data), {
        connection,
        concurrency,
      });
      return () => worker.close();
    },
  };
}

/** Measures from the first job to the last, so that the start of a worker does not count. */
async function round(library: Library, count: number, concurrency: number): Promise<QueueRound> {
  const result = Promise.withResolvers<QueueRound>();
  let done = 0;
  let start = { cpu: process.cpuUsage(), ms: 0 };
  const onJob = (): void => {
    if (++done === 1) start = { cpu: process.cpuUsage(), ms: performance.now() };
    if (done !== count) return;
    const { user, system } = process.cpuUsage(start.cpu);
    result.resolve({ cpuUs: (user + system) / count, perSecond: (count * 1000) / (performance.now() - start.ms) });
  };
  if (role === "worker") {
    const close = await library.work(concurrency, onJob);
    await result.promise;
    await close();
  } else {
    let left = count;
    const sendAll = async (): Promise<void> => {
      for (; left-- > 0; onJob()) await library.send();
    };
    await Promise.all(Array.from({ length: concurrency }, sendAll));
  }
  return result.promise;
}

const library = folder === undefined ? pulsewire() : bullmq();
for await (const line of createInterface({ input: process.stdin })) {
  const [count = 0, concurrency = 1] = line.split(" ").map(Number);
  console.log(JSON.stringify(await round(library, count, concurrency)));
}
process.exit();
