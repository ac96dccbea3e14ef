import { defineQueue, jsonSchema } from "@pulsewire/client";
import { startHandling, startLocked } from "./handling-fixture.ts";
import { MARKS } from "./queue-fixture.ts";

export const MINUTE = 60_000;
export const DAY = 86_400_000;

const job = (tick) => tick;
export const every = (everyMs: number) => ({ everyMs, job });
export const at = (cron: string, timeZone?: string) => ({ cron, timeZone, job });
export const WITHOUT_DEDUPLICATION = { setup: { policies: { deduplicationEnabled: false } } };

/** Returns whether each job names the tick of the one before it. */
export const isChain = (ticks): boolean => ticks.every((tick, i) => tick.previousTime === ticks[i - 1]?.time);

/** Starts the queue `jobs` without schedules, just after a midnight in UTC. Each worker brings its own schedules. */
export async function startSchedules(options = {}, cluster = {}) {
  const queue = await startHandling({ schema: jsonSchema(), ...options }, cluster);
  // The broker would otherwise delete the finished jobs within hours.
  await queue.t.admin.subscriptions.create("jobs", "kept");
  return withSchedules(queue, options);
}

export async function startLockedSchedules() {
  return withSchedules(await startLocked({ schema: jsonSchema() }), {});
}

async function withSchedules(queue, options) {
  const { t, pass, newClient, handle } = queue;
  const midnight = t.time.now() - (t.time.now() % DAY) + DAY;
  const until = (ms: number) => pass(midnight + ms - t.time.now());
  await until(100);
  const define = (schedules) => defineQueue("jobs", { schema: jsonSchema(), ...options, schedules });
  const ticks = async (name?: string) =>
    (await queue.read("jobs"))
      .filter(({ properties }) => properties.SCHEDULE && (name ?? properties.SCHEDULE) === properties.SCHEDULE)
      .map((message) => JSON.parse(message.text()));
  return {
    ...queue,
    midnight,
    define,
    /** Moves the clock to a time after that midnight. */
    until,
    ticks,
    /** Returns the stored ticks in a unit, counted from that midnight. */
    times: async (unitMs: number, name?: string) => (await ticks(name)).map(({ time }) => (time - midnight) / unitMs),
    async work(schedules, handler = undefined, client = newClient(), run = {}) {
      const worker = await handle(handler, run, client, define(schedules));
      return { ...worker, stop: () => Promise.all([client.close({ drain: true }), pass()]) };
    },
    recordsOf: async (key: string) => (await queue.read(MARKS)).filter((record) => record.key === key),
    /** Returns a client whose wall clock is off by `skew.ms`. */
    skewedClient(skew: { ms: number }) {
      const { runtime } = t.clientOptions;
      const now = () => runtime.clock.now() + skew.ms;
      const clock = new Proxy(runtime.clock, {
        get: (own, name) => (name === "now" ? now : (own[name]?.bind?.(own) ?? own[name])),
      });
      return newClient({ runtime: { ...runtime, clock } });
    },
  };
}
