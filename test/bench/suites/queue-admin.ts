import { defineQueue, jsonSchema, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin, QueueAdmin } from "@pulsewire/client/admin";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { orderOf } from "../rounds.ts";
import { type BenchServer, hasReal, REAL, startOurs, startReal, subscribe } from "../servers.ts";
import { each } from "../tenfold/scene.ts";

const SIZES = [1000, 100_000] as const;
const WARM_ROUNDS = 20;

interface FilledQueue {
  readonly queue: QueueAdmin<unknown>;
  readonly ids: readonly string[];
}

const CALLS: Record<string, (filled: FilledQueue, share: number) => Promise<boolean>> = {
  status: async ({ queue }) => (await queue.status()).oldestWaitingMs !== undefined,
  async "the first 50 of jobs"({ queue }) {
    let count = 0;
    for await (const _ of queue.jobs("waiting")) if (++count === 50) break;
    return count === 50;
  },
  "remove of a waiting job": ({ queue, ids }, share) => queue.remove(ids[Math.floor(share * ids.length)] as string),
};

async function fill(server: BenchServer, client: PulsarClient, size: number): Promise<FilledQueue> {
  const jobs = defineQueue(`persistent://public/default/jobs${size}`, { schema: jsonSchema() });
  for (const end of ["", "-workers-DELAYED", "-workers-RETRY"]) await subscribe(server, jobs.name + end, "workers");
  await subscribe(server, `${jobs.name}-workers-DLQ`, "dead-letters");
  const ids: string[] = [];
  await each(size, 500, async (i) => ids.push((await client.send(jobs, { customer: `customer-${i}` })).jobId));
  return { queue: new QueueAdmin(jobs, { client, admin: new PulsarAdmin({ serviceUrl: server.adminUrl }) }), ids };
}

async function measure({ quick, progress }: Context, section: string, server: BenchServer): Promise<Figure[]> {
  await using stack = new AsyncDisposableStack();
  stack.defer(server.stop);
  const client = stack.use(new PulsarClient({ serviceUrl: server.serviceUrl }));
  const queues = await Promise.all(SIZES.map((size) => fill(server, client, size)));
  const rounds = WARM_ROUNDS + (quick ? 21 : 101);
  const figures: Figure[] = [];
  for (const [what, call] of Object.entries(CALLS)) {
    progress(`${section}, ${what}`);
    const times = new Map(queues.map((filled) => [filled, [] as number[]]));
    for (let round = 0; round < rounds; round++) {
      for (const filled of orderOf(queues, round)) {
        const startMs = performance.now();
        if (!(await call(filled, round / rounds))) throw new Error(`${what} has found too little`);
        if (round >= WARM_ROUNDS) times.get(filled)?.push(performance.now() - startMs);
      }
    }
    const [small, large] = [...times.values()].map(median) as [number, number];
    const common = { section, who: OURS, more: false };
    figures.push(
      { ...common, what: `${what}: 1,000 jobs`, unit: "ms", value: small },
      { ...common, what: `${what}: 100,000 jobs`, unit: "ms", value: large },
      { ...common, what: `${what}: growth`, unit: "×", value: large / small, target: 2 },
    );
  }
  return figures;
}

export const queueAdmin: Suite = {
  name: "queue-admin",
  title: "QueueAdmin on a short and a long queue",
  async run(context): Promise<Findings> {
    const figures = await measure(context, "Pulsewire", await startOurs(context.bundles.cli));
    if (hasReal(context)) figures.push(...(await measure(context, REAL, await startReal())));
    return { figures, notes: ["The values are medians of the elapsed time. The two queues take turns."] };
  },
};
