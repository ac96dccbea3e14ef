import { defineTopic, stringSchema } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { range, startService } from "../service-fixture.ts";

export const jobs = defineTopic("jobs", { schema: stringSchema() });

/** Each starts a consumer that passes every message to `handle`. */
export const WAYS = {
  async run(subscribe, handle, concurrency) {
    void (await subscribe()).run(handle, { concurrency });
  },
  async runBatches(subscribe, handle) {
    const handler = async (messages) => {
      // Like one INSERT, the call stores all messages or none.
      const commits = [];
      for (const message of messages) await handle(message, { commits });
      for (const commit of commits) commit();
    };
    void (await subscribe()).runBatches(handler, { maxMessages: 50 });
  },
  async transactions(subscribe, handle, concurrency) {
    void (await subscribe()).run(handle, { concurrency, transaction: true });
  },
  async listener(subscribe, handle, messageListenerConcurrency) {
    const messageListener = (message, own) => handle(message).then(() => own.acknowledge(message));
    await subscribe({ messageListener, messageListenerConcurrency });
  },
  async RxJS(subscribe, handle, concurrency, type) {
    const order = type === "Key_Shared" ? "key" : "none";
    messages$(await subscribe())
      .pipe(acknowledging((message) => handle(message), { concurrency, order }))
      .subscribe();
  },
};

/** Starts a cluster for numbered jobs, which become dead letters after three attempts. */
export async function startJobs(clientOptions = {}, clusterOptions = {}) {
  const service = await startService(clientOptions, clusterOptions);
  const { t, client, done } = service;
  const calls: number[] = [];
  const stored: number[] = [];
  const dead: number[] = [];
  let sent = 0;
  const letters = await t.client.subscribe({ topic: "jobs-s-DLQ", subscription: "alerts" });
  void letters.run((letter) => dead.push(Number(letter.text())));
  const subscribe = ({ type = "Key_Shared", ...options } = {}) =>
    client.subscribe({
      topic: jobs,
      subscription: "s",
      type,
      negativeAckRedeliveryDelayMs: 1000,
      ...(type.endsWith("Shared") && { deadLetterPolicy: { maxRedeliverCount: 2 } }),
      ...options,
    });
  return {
    ...service,
    calls,
    stored,
    dead,
    subscribe,
    /** Sends the next jobs, with this many keys in turn. */
    send: (count, keys = Number.POSITIVE_INFINITY) =>
      done(
        Promise.all(
          range(count).map(() => t.client.send(jobs, String(sent), keys ? { key: `k${sent++ % keys}` } : void sent++)),
        ),
      ),
    /** Stores each job for which `work` succeeds. */
    start(way, { concurrency = 4, type = "Key_Shared", ...options }, work) {
      const handle = async ({ value }, { commits } = {}) => {
        calls.push(Number(value));
        await work(Number(value));
        if (commits) commits.push(() => stored.push(Number(value)));
        else stored.push(Number(value));
      };
      return WAYS[way]((own) => subscribe({ type, ...options, ...own }), handle, concurrency, type);
    },
    sleep: (ms) => new Promise((resolve) => client.runtime.clock.setTimer(ms, resolve)),
    stalls: () => (client.health().stalls ?? []).map(({ kind }) => kind),
  };
}

/** The same with a clock that only the test moves, for claims about what has not happened yet. */
export async function startTimedJobs() {
  const started = await startJobs({}, { network: "memory" });
  started.t.time.pause(true);
  return started;
}

export const failIf = (condition, error: unknown = new Error("failed")) =>
  condition ? Promise.reject(error) : undefined;

export const sorted = (numbers) => [...numbers].sort((a, b) => a - b);

/** Groups jobs by their key, and keeps the order within each. */
export const byKey = (numbers, keys) => [...numbers].sort((a, b) => (a % keys) - (b % keys));
