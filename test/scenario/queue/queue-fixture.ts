import { defineQueue, type Logger, type QueueOptions, type RunOptions, stringSchema } from "@pulsewire/client";
import { startTestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { onTestFinished } from "vitest";

export const MARKS = "jobs-workers-STARTS";
export const RETRY = "jobs-workers-RETRY";

const mails = defineQueue("mails", { schema: stringSchema() });

export const names = (prefix: string, length: number): string[] => Array.from({ length }, (_, i) => `${prefix}${i}`);

/**
 * Starts a cluster with the queue `jobs`. A worker's handler does what the name of its job says: `long…` runs until the
 * test ends it, `bad…` throws, and any other returns.
 */
export async function startQueue(options: QueueOptions<string> = {}, cluster: TestClusterOptions = {}) {
  const jobs = defineQueue("jobs", { schema: stringSchema(), ...options });
  const t = await startTestCluster({ clock: "virtual", network: "memory", topics: [jobs, mails], ...cluster });
  // Only the test moves the clock, so that a busy machine changes no result.
  t.runtime.clock.pause(true);
  const logs: string[] = [];
  const keep = (text: string): void => void logs.push(text);
  const logger: Logger = { debug: () => undefined, info: () => undefined, warn: keep, error: keep };
  const open: { close(options: { timeoutMs: number }): Promise<void> }[] = [];
  onTestFinished(async () => {
    await Promise.all([...open.map((client) => client.close({ timeoutMs: 0 })), pass(1000)]);
    await t.close();
  });
  const pass = (ms = 0) => t.time.advance(ms, { timeoutMs: 0 });
  const read = (topic: string) => t.messages(topic).catch(() => []);

  async function work(run: RunOptions<string> = {}, own: object = {}, client = t.createClient({ logger })) {
    open.push(client);
    const worker = await client.subscribe(own === mails ? mails : { ...jobs, ...own });
    /** Each call as `name`, or as `name#attempt` after the first attempt. The last attempt ends in `!`. */
    const calls: string[] = [];
    const running = new Map<string, PromiseWithResolvers<void> & { signal: AbortSignal }>();
    const ended = worker.run(({ value }, { attempt, isLastAttempt, signal }) => {
      calls.push(`${value}${attempt > 1 ? `#${attempt}` : ""}${isLastAttempt ? "!" : ""}`);
      if (value.startsWith("bad")) throw new Error("no paper");
      if (!value.startsWith("long")) return undefined;
      const call = { ...Promise.withResolvers<void>(), signal };
      running.set(value, call);
      return call.promise.finally(() => running.delete(value));
    }, run);
    await pass();
    const finish = (name: string, error?: Error) => {
      if (error === undefined) running.get(name)?.resolve();
      else running.get(name)?.reject(error);
      return pass();
    };
    return { client, worker, calls, running, ended, finish };
  }

  return {
    t,
    jobs,
    mails,
    logs,
    open,
    pass,
    /** Waits until a worker has begun a number of calls. One move does not wait for long series of them. */
    async called({ calls }: { calls: string[] }, count: number) {
      while (calls.length < count) await pass();
      await pass();
    },
    work,
    read,
    dead: () => read("jobs-workers-DLQ"),
    async send(...values: string[]) {
      const ids = await Promise.all(values.map((value) => t.client.send(jobs, value)));
      await pass();
      return ids;
    },
    /** Returns the number of unacknowledged entries that each worker has. */
    async held(topic = "jobs") {
      const { consumers } = (await t.admin.topics.stats(topic)).subscriptions.workers;
      return consumers.map(({ unackedMessages }) => unackedMessages);
    },
    /** Returns the keys of the marks that are not removed. */
    async marks() {
      const live = new Set<string>();
      for (const { key, data } of await read(MARKS)) data?.length ? live.add(key) : live.delete(key);
      return [...live];
    },
    /** Stores the marks that workers leave when they crash in a job, or removes them with `null`. */
    async mark(id: { ledgerId: number; entryId: number }, workers: string, data: string | null = "1") {
      await using producer = await t.client.createProducer({ topic: MARKS, batchingEnabled: false });
      for (const worker of workers) await producer.send({ key: `${id.ledgerId}:${id.entryId}:-1 ${worker}`, data });
      await pass();
    },
  };
}
