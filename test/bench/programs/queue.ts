// Sends or processes empty jobs: queue.ts producer|worker SERVICE_URL, or queue.ts producer|worker REDIS_PORT BULLMQ_FOLDER.
// Each line of its input is `JOBS CONCURRENCY JOBS_PER_KEY ROUND`, and it prints a `QueueRound` for each. With 0 jobs per
// key, jobs do not merge.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { PulsarClient } from "@pulsewire/client";
import { jobs, merged } from "./queue-definition.ts";

export interface QueueRound {
  cpuUs: number;
  perSecond: number;
}

interface Library {
  send(key: string | undefined): Promise<unknown>;
  /** Starts a worker, and resolves with a function that ends it. */
  work(concurrency: number, merges: boolean, onJob: (job: typeof JOB) => void): Promise<() => Promise<unknown>>;
}

const JOB = { customer: "c-7", report: "sales" };
const [role, address = "", folder] = process.argv.slice(2);

function pulsewire(): Library {
  const client = new PulsarClient({ serviceUrl: address });
  return {
    send: (key) => (key === undefined ? client.send(jobs, JOB) : client.send(merged, { ...JOB, customer: key })),
    async work(concurrency, merges, onJob) {
      const worker = await client.subscribe(merges ? merged : jobs);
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
    send: (id) =>
      id === undefined ? queue.add("job", JOB) : queue.add("job", { ...JOB, customer: id }, { deduplication: { id } }),
    async work(concurrency, _merges, onJob) {
      const worker = new Worker("jobs", async ({ data }: { data: typeof JOB }) => onJob(data), {
        connection,
        concurrency,
      });
      return () => worker.close();
    },
  };
}

/** Measures from the first job to the last, so that the start of a worker does not count. */
async function round(
  library: Library,
  [count = 0, concurrency = 1, perKey = 0, id = 0]: number[],
): Promise<QueueRound> {
  const result = Promise.withResolvers<QueueRound>();
  // A worker that merges has finished once each key of this round has had a call.
  const events = role === "worker" && perKey > 0 ? count / perKey : count;
  const keys = new Set<string>();
  let done = 0;
  let start = { cpu: process.cpuUsage(), ms: 0 };
  const onEvent = (): void => {
    if (++done === 1) start = { cpu: process.cpuUsage(), ms: performance.now() };
    if (done !== events) return;
    const { user, system } = process.cpuUsage(start.cpu);
    result.resolve({ cpuUs: (user + system) / count, perSecond: (count * 1000) / (performance.now() - start.ms) });
  };
  if (role === "worker") {
    const close = await library.work(concurrency, perKey > 0, ({ customer }) => {
      if (perKey === 0 || (customer.startsWith(`${id}-`) && keys.size < keys.add(customer).size)) onEvent();
    });
    await result.promise;
    await close();
  } else {
    let left = count;
    const sendAll = async (): Promise<void> => {
      for (; left-- > 0; onEvent()) await library.send(perKey > 0 ? `${id}-${Math.floor(left / perKey)}` : undefined);
    };
    await Promise.all(Array.from({ length: concurrency }, sendAll));
  }
  return result.promise;
}

const library = folder === undefined ? pulsewire() : bullmq();
for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await round(library, line.split(" ").map(Number))));
}
process.exit();
