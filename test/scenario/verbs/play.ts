// Plays one cell in simulated time. The verbs act on the first delivery of a message, and the handler throws for each later
// delivery. Each copy of the message that lives on therefore ends as one dead letter.
import { setImmediate } from "node:timers/promises";
import {
  type Consumer,
  defineQueue,
  defineSubscription,
  defineTopic,
  type Message,
  MessageId,
  PulsarClient,
  type ServiceUrlControl,
  stringSchema,
  type Transaction,
} from "@pulsewire/client";
import { createQuickDrain } from "@pulsewire/runtime/node";
import { createSimulation, type Simulation } from "@pulsewire/simulator";
import { loggerOf } from "../../simulation/simulated-cluster.ts";
import type { Cell, Verb } from "./cells.ts";
import { type Site, SUBSCRIPTION, startSites, TOPIC } from "./sites.ts";

export const ATTEMPTS = 3;
const RETRY_DELAY_MS = 2000;
const HANDLER_TIMEOUT_MS = 10_000;
/** Long enough for a verb to take effect, and for the client to send its acknowledgement. */
const PAUSE_MS = 200;
/** Long enough for a consumer to subscribe again and to get its next message, but shorter than the delay of a retry. */
const RECOVERY_MS = 600;
/** Long enough for all attempts of all copies. */
const REST_MS = 15_000;

const MESSAGE = "message";
/** The value of the other cluster's message with the same id. */
const NAMESAKE = "namesake";

const topic = defineTopic(TOPIC, { schema: stringSchema() });
const subscriptionOf = (options: { type: "Shared" | "Key_Shared"; retryEnable: boolean }) =>
  defineSubscription({
    topic,
    subscription: SUBSCRIPTION,
    negativeAckRedeliveryDelayMs: RETRY_DELAY_MS,
    deadLetterPolicy: { maxRedeliverCount: ATTEMPTS - 1 },
    ...options,
  });
const DEFINITIONS = {
  queue: defineQueue(TOPIC, { schema: stringSchema(), attempts: ATTEMPTS, retryDelayMs: RETRY_DELAY_MS }),
  "Shared with retryEnable": subscriptionOf({ type: "Shared", retryEnable: true }),
  Key_Shared: subscriptionOf({ type: "Key_Shared", retryEnable: false }),
  "Key_Shared with retryEnable": subscriptionOf({ type: "Key_Shared", retryEnable: true }),
};

/** The letters of the message that the worker has stored on one cluster. */
export interface Letters {
  readonly retry: number;
  readonly dead: number;
}

export interface Outcome {
  /** For each of the two verbs: `ok`, `pending`, or the code of its error. */
  readonly results: readonly string[];
  /** The calls of the handler for the message and its copies. */
  readonly calls: number;
  /** The letters on the cluster that has made the first delivery. */
  readonly home: Letters;
  /** The letters on the other cluster of a failover. */
  readonly away: Letters | undefined;
  /** What has happened to the other cluster's message with the same id. */
  readonly namesake: { readonly calls: number; readonly dead: number } | undefined;
  /** Whether the second verb has acknowledged the other cluster's message. */
  readonly isRemovedAway: boolean;
  /** The number of retry letters before a seek or a failover. */
  readonly earlyLetters: number;
  /** The backlog at the end, except that of a cluster which the worker has left for its replica. */
  readonly backlog: number;
  readonly drained: boolean;
  /** The error of `run`, and unhandled rejections. */
  readonly errors: readonly string[];
}

function fail(): never {
  throw new Error("a later call fails");
}

/** A consumer whose first call waits for the verbs. */
class Worker {
  readonly client: PulsarClient;
  readonly calls: string[] = [];
  readonly results: string[] = [];
  readonly #call = Promise.withResolvers<void>();
  readonly #finished = Promise.withResolvers<void>();
  #hasSwitched = false;
  #control!: ServiceUrlControl;
  #message!: Message<string>;
  consumer!: Consumer<string>;

  constructor(simulation: Simulation, { cluster }: Site) {
    this.client = new PulsarClient({
      serviceUrlProvider: {
        initial: { serviceUrl: cluster.serviceUrl },
        start: (control) => {
          this.#control = control;
        },
        close: () => undefined,
      },
      runtime: simulation.runtimeFor("worker"),
      logger: loggerOf(simulation, "worker"),
    });
  }

  run(): Promise<void> {
    const handler = (message: Message<string>): Promise<void> => {
      if (this.calls.push(message.value) === 1) {
        this.#message = message;
        return this.#call.promise;
      }
      // The other cluster's message stays unacknowledged during the second verb, so that a stray acknowledgement shows.
      return this.#hasSwitched ? this.#finished.promise.then(fail) : fail();
    };
    return this.consumer.run(handler, { concurrency: 3, handlerTimeoutMs: HANDLER_TIMEOUT_MS });
  }

  switchTo({ cluster }: Site): void {
    this.#hasSwitched = true;
    this.#control.switchTo({ serviceUrl: cluster.serviceUrl });
  }

  /** Returns a function that begins the verb at once, and records its result later. */
  async prepare(verb: Verb): Promise<() => void> {
    const transaction = verb === "transaction" ? await this.client.newTransaction() : undefined;
    return () => {
      const index = this.results.push("pending") - 1;
      this.#perform(verb, transaction).then(
        () => (this.results[index] = "ok"),
        (error) => (this.results[index] = error.code ?? error.name),
      );
    };
  }

  /** Lets the first call return, unless a verb has ended it. */
  finish(): void {
    this.#finished.resolve();
    this.#call.resolve();
  }

  async #perform(verb: Verb, transaction: Transaction | undefined): Promise<void> {
    const { consumer } = this;
    if (verb === "return") this.#call.resolve();
    if (verb === "throw") this.#call.reject(new Error("the first call fails"));
    if (verb === "acknowledge") await consumer.acknowledge(this.#message);
    if (verb === "negativeAcknowledge") consumer.negativeAcknowledge(this.#message);
    if (verb === "reconsumeLater") await consumer.reconsumeLater(this.#message, { delayMs: RETRY_DELAY_MS });
    if (transaction === undefined) return;
    try {
      await consumer.acknowledge(this.#message, { transaction });
    } catch (error) {
      await transaction.abort();
      throw error;
    }
    await transaction.commit();
  }
}

const countOf = (value: string, values: readonly string[]): number => values.filter((one) => one === value).length;

async function lettersOf(site: Site, value: string): Promise<Letters> {
  const { retry, dead } = await site.letters();
  return { retry: countOf(value, retry), dead: countOf(value, dead) };
}

async function playIn(simulation: Simulation, cell: Cell, errors: string[]): Promise<Outcome> {
  const { event } = cell;
  const { clock } = simulation.runtimeFor("test");
  const pass = (ms: number): Promise<void> => new Promise((resolve) => void clock.setTimer(ms, resolve));
  const names = event.endsWith("failover") ? ["home", "away"] : ["home"];
  const definition = DEFINITIONS[cell.consumer];
  const sites = await startSites(simulation, { names, definition, replicates: event === "replicated failover" });
  const [home, away] = sites as [Site, Site?];
  const send = (site: Site, value: string) =>
    site.client.send(cell.consumer === "queue" ? DEFINITIONS.queue : topic, value, { key: "key" });

  const id = await send(home, MESSAGE);
  if (event === "failover" && !id.equals(await send(away as Site, NAMESAKE))) throw new Error("The ids differ");
  const worker = new Worker(simulation, home);
  worker.consumer = await worker.client.subscribe(definition);
  worker.run().catch((error) => errors.push(`run: ${error}`));
  const timeout = pass(HANDLER_TIMEOUT_MS + 2 * PAUSE_MS);
  // A queue stores the mark of a call after a second.
  await pass(1500);

  const first = await worker.prepare(cell.first);
  let second = event === "nothing" ? await worker.prepare(cell.second) : undefined;
  first();
  if (event !== "nothing") await pass(PAUSE_MS);
  const replays = event === "seek" || away !== undefined;
  const earlyLetters = replays ? (await lettersOf(home, MESSAGE)).retry : 0;
  if (event === "timeout") await timeout;
  if (event === "unload") await home.admin.topics.unload(TOPIC);
  if (event === "seek") await worker.consumer.seek(MessageId.earliest);
  if (away !== undefined) worker.switchTo(away);
  if (event === "unload" || event === "seek" || away !== undefined) await pass(RECOVERY_MS);
  second ??= await worker.prepare(cell.second);
  second();
  await pass(PAUSE_MS);
  const isRemovedAway = (await away?.backlog([TOPIC])) === 0;
  worker.finish();
  await pass(REST_MS);
  if (event === "failover") {
    // Without replication, what the first cluster has kept can only end there.
    worker.switchTo(home);
    await pass(REST_MS);
  }

  let backlog = 0;
  for (const site of event === "replicated failover" ? [away as Site] : sites) backlog += await site.backlog();
  const outcome = {
    results: [...worker.results],
    calls: countOf(MESSAGE, worker.calls),
    home: await lettersOf(home, MESSAGE),
    away: away && (await lettersOf(away, MESSAGE)),
    namesake:
      event === "failover"
        ? { calls: countOf(NAMESAKE, worker.calls), dead: (await lettersOf(away as Site, NAMESAKE)).dead }
        : undefined,
    isRemovedAway,
    earlyLetters,
    backlog,
    drained: (await worker.consumer.close({ drain: true, timeoutMs: 1500 })).drained,
    errors,
  };
  await worker.client.close();
  await Promise.all(sites.map((site) => site.close()));
  return outcome;
}

/** Plays a cell on clusters of its own. A round trip takes 2 ms. */
export async function play(cell: Cell): Promise<Outcome> {
  const faults = { network: { delayMsMin: 1, delayMsMax: 1 } };
  const simulation = createSimulation({ seed: 1, drain: createQuickDrain(), faults });
  const errors: string[] = [];
  const onUnhandled = (error: unknown): void => void errors.push(`unhandled: ${error}`);
  process.on("unhandledRejection", onUnhandled);
  try {
    const outcome = await simulation.finish(playIn(simulation, cell, errors));
    await setImmediate();
    return outcome;
  } finally {
    process.off("unhandledRejection", onUnhandled);
  }
}
