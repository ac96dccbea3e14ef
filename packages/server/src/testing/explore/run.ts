import { TopicName } from "@pulsewire/protocol";
import { type ClientRuntime, createSeededRandom, deferred, type ServerRuntime } from "@pulsewire/runtime";
import type { AdminTopic } from "../../admin/admin-context.ts";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import { observeTraffic, platformRuntime } from "../platform.ts";
import { checkedTestOptions, openTestCluster, type TestCluster } from "../test-cluster.ts";
import { type Instance, type Launched, launch } from "./application.ts";
import { behaviourOf, Decisions, type Occurrence, type Point } from "./decisions.ts";
import { ExploredTime } from "./explored-time.ts";
import { type Leftover, leftoversOf, unusualLeftovers } from "./leftovers.ts";
import type { ResolvedExploreOptions } from "./options.ts";
import { Scene } from "./scene.ts";
import { SkippingClock } from "./skipping-clock.ts";
import { labelOf, quoted, topicText } from "./subject.ts";
import { TappedNetwork } from "./wire/tapped-network.ts";

/** What a test gets in addition to its cluster. */
export interface Exploration {
  /**
   * Starts the application with `start`, and resolves when it has started. With `include: ["crash"]`, `explore` ends the
   * process between two of its steps, and calls `start` again.
   */
  launch<T>(start: (instance: Instance) => T | Promise<T>): Promise<Launched<T>>;
}

/** A test that `explore` runs many times. It must create everything that it changes. */
export type ExploredTest = (t: TestCluster, exploration: Exploration) => unknown;

export interface RunResult {
  /** `inconclusive` if the test itself gave up on a call that a disturbance had delayed or failed. */
  readonly verdict: "passed" | "failed" | "inconclusive";
  readonly error: unknown;
  readonly points: readonly Point[];
  readonly occurrences: readonly Occurrence[];
  /** The subscriptions on which transactions have acknowledged, by their topics. */
  readonly transactional: ReadonlyMap<string, ReadonlySet<string>>;
  /** What was left after each call of `settle`, and at the end. */
  readonly leftovers: readonly (readonly Leftover[])[];
  /** The names in the option `ignore` that nothing has had. */
  readonly unmatched: readonly string[];
}

/** Thrown for a run that has reached its limit. */
export class HangError extends Error {
  override readonly name = "HangError";
}

/** Real time between two looks at a run that has not ended, in ms. */
const WATCH_MS = 25;
/** How many times `timeoutMs` a run may take although something keeps happening. */
const BUSY_FACTOR = 20;
/** Real time that a disturbance waits for handlers that wait for something outside the cluster, in ms. */
const HANDLERS_MS = 50;
/** Virtual time that closing may skip, in ms. */
const CLOSING_MS = 40_000;
/** Keeps acknowledged messages, which a move would otherwise delete before the test has read them with `t.messages`. */
const RETENTION = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 } as const;

type ObservedClient = Parameters<NonNullable<ClientRuntime["observeClient"]>>[0];

/** One run of a test, with the disturbances of a plan. */
export class Run {
  readonly #options: ResolvedExploreOptions;
  readonly #plan: readonly string[];
  readonly #baseline: RunResult | undefined;
  readonly #platform: ServerRuntime = platformRuntime();
  readonly #clock: SkippingClock;
  readonly #time: ExploredTime;
  readonly #scene: Scene;
  readonly #clients = new Set<ObservedClient>();
  readonly #leftovers: Leftover[][] = [];
  readonly #failure = deferred<never>();
  #cluster: RunningCluster | undefined;

  /** @param baseline The undisturbed run. Undefined for that run itself. */
  constructor(options: ResolvedExploreOptions, plan: readonly string[], baseline: RunResult | undefined) {
    const hasPorts = checkedTestOptions(options.cluster).network === "ports";
    const platform = this.#platform;
    const decisions = new Decisions(plan, options.ignore);
    const network = new TappedNetwork(() => this.#scene, hasPorts ? platform.network : undefined);
    const clock = new SkippingClock({
      real: platform.clock,
      isComputing: () => this.#time.stillness.isComputing,
      hasOutsiders: () => network.hasOutsiders,
    });
    const runtime: ServerRuntime = {
      ...platform,
      clock,
      network,
      random: createSeededRandom(1),
      observeClient: (client) => void this.#clients.add(client),
      splitsBatch: (topic, payload) => {
        const label = labelOf(payload);
        const describe = (): string => `${label.text} on ${topicText(topic)} began a new batch.`;
        return decisions.occurs("batch-split", { topic, label }, describe);
      },
    };
    this.#options = options;
    this.#plan = plan;
    this.#baseline = baseline;
    this.#clock = clock;
    this.#time = new ExploredTime(runtime, {
      clock,
      traffic: hasPorts ? observeTraffic() : undefined,
      startMs: options.cluster.from?.takenAtMs,
      isBehind: () => this.#unusual().length > 0,
      onSettled: () => void this.#leftovers.push(leftoversOf(this.#topics)),
    });
    this.#scene = new Scene({
      decisions,
      clock: this.#time.clock,
      expect: (ms) => clock.expect(ms),
      onTraffic: () => clock.noteTraffic(),
      afterHandlers: (callback) => this.#afterHandlers(callback),
      unload: async (topic) => this.#cluster?.admin.unloadTopic(TopicName.parse(topic)),
      failoverDelayMs: () => this.#cluster?.options.settings.activeConsumerFailoverDelayTimeMillis ?? 0,
    });
  }

  /** Runs the test on a new cluster, and closes it. Only rejects if the cluster cannot start. */
  async perform(test: ExploredTest): Promise<RunResult> {
    try {
      const t = await this.#open();
      try {
        return await this.#judge(test, t);
      } finally {
        await this.#close(t);
      }
    } finally {
      this.#clock.stop();
    }
  }

  async #open(): Promise<TestCluster> {
    const { network, cluster } = checkedTestOptions(this.#options.cluster);
    const moves = this.#plan.some((id) => behaviourOf(id) === "topic-move");
    const options = moves ? { ...cluster, settings: { ...RETENTION, ...cluster.settings } } : cluster;
    const t = await openTestCluster(this.#platform, this.#time, options, network);
    this.#cluster = t.cluster as RunningCluster;
    return t;
  }

  async #judge(test: ExploredTest, t: TestCluster): Promise<RunResult> {
    const scene = this.#scene;
    const parts = { scene, serviceUrl: t.serviceUrl, runtime: t.runtime, onFailed: this.#failure.reject };
    const stopWatching = this.#watch();
    let outcome: Pick<RunResult, "verdict" | "error"> = { verdict: "passed", error: undefined };
    try {
      await Promise.race([this.#failure.promise, (async () => test(t, { launch: (start) => launch(parts, start) }))()]);
    } catch (error) {
      outcome = { verdict: "failed", error };
    }
    scene.decisions.close();
    const { points, occurrences, unmatched } = scene.decisions;
    const leftovers = [...this.#leftovers, leftoversOf(this.#topics)];
    if (await this.#isImpatient(outcome.error)) outcome = { ...outcome, verdict: "inconclusive" };
    stopWatching();
    return {
      ...outcome,
      points,
      occurrences,
      leftovers,
      transactional: scene.transactional,
      unmatched: [...unmatched],
    };
  }

  async #close(t: TestCluster): Promise<void> {
    // Let a client whose answers are held up give up.
    this.#clock.expect(CLOSING_MS);
    await Promise.allSettled([...this.#clients].map((client) => client.close({ drain: true, timeoutMs: 0 })));
    await t.close();
  }

  /** Ends a run that hangs. Lets backoffs pass for a disturbed test that waits without `settle`. */
  #watch(): () => void {
    const { clock: real } = this.#platform;
    const { timeoutMs } = this.#options;
    const startMs = real.monotonicMs();
    const look = (): void => {
      const { idleRealMs } = this.#clock;
      if (idleRealMs >= timeoutMs) this.#hang(`Nothing happened for ${timeoutMs} ms (timeoutMs)`);
      else if (real.monotonicMs() - startMs >= BUSY_FACTOR * timeoutMs) {
        this.#hang(`The run did not end within ${BUSY_FACTOR * timeoutMs} ms (${BUSY_FACTOR} times timeoutMs)`);
      } else if (idleRealMs >= 4 * WATCH_MS && this.#time.settling === 0 && this.#time.stillness.busyHandlers === 0) {
        this.#time.passBackoff().catch(this.#failure.reject);
      }
    };
    const ticker = real.setTicker(WATCH_MS, look, { keepAlive: true });
    return () => ticker.cancel();
  }

  #hang(limit: string): void {
    const { busyHandlers } = this.#time.stillness;
    const subscriptions = [...this.#subscriptions()].slice(0, 5).map(({ topic, name, backlog, consumers }) => {
      const state = backlog > 0 ? `has ${backlog} unacknowledged entries` : "waits for messages";
      return `${quoted(name)} on ${topicText(topic)} ${state}${consumers === 0 ? ", without a consumer" : ""}`;
    });
    const hasCrashed = this.#scene.decisions.occurrences.some(({ point }) => point.behaviour === "crash");
    const states = [
      this.#time.settling > 0 ? "The test was waiting in t.settle()" : "The test was waiting for a promise",
      ...(busyHandlers > 0 ? [`the handlers of ${busyHandlers} consumers had not ended`] : []),
      ...(hasCrashed ? ["calls into the crashed process never resolve"] : []),
      ...subscriptions,
    ];
    this.#failure.reject(new HangError(`${limit}. ${states.join("; ")}.`));
  }

  /** Returns whether the test ended with the error of a call that a disturbance had made fail, or was still delaying. */
  async #isImpatient(error: unknown): Promise<boolean> {
    const behaviours = this.#scene.decisions.occurrences.map(({ point }) => point.behaviour);
    const codes: unknown[] = [];
    for (let at = error; Object(at) === at && codes.length < 10; at = (at as Error).cause) {
      // Errors of `compat` have no code, but contain the name of Pulsar's result.
      const { code, message } = at as { code?: unknown; message?: unknown };
      codes.push(code ?? (/^Failed to .*: TimeOut/.test(String(message)) ? "Timeout" : undefined));
    }
    if (behaviours.includes("abort") && codes.includes("InvalidTxnStatus")) return true;
    if (behaviours.length === 0 || !codes.includes("Timeout")) return false;
    if (this.#clock.isExpecting) return true;
    // An application that is stuck is behind too, but it does not catch up.
    const before = this.#unusual();
    if (before.length > 0) await Promise.race([this.#time.catchUp(), this.#failure.promise.catch(() => undefined)]);
    const after = this.#unusual();
    return before.some(
      (one) => !after.some((left) => left.topic === one.topic && left.subscription === one.subscription),
    );
  }

  /** Returns what a disturbance has left, and the undisturbed run had finished by now. */
  #unusual(): Leftover[] {
    const usual = this.#baseline?.leftovers;
    if (usual === undefined || this.#scene.decisions.occurrences.length === 0) return [];
    return unusualLeftovers(this.#topics, usual[Math.min(this.#leftovers.length, usual.length - 1)] ?? []);
  }

  get #topics(): readonly AdminTopic[] {
    return [...(this.#cluster?.admin.loadedLedgers() ?? [])];
  }

  *#subscriptions(): Iterable<{ topic: string; name: string; backlog: number; consumers: number }> {
    for (const topic of this.#topics) {
      for (const { name, cursor, consumers } of topic.subscriptions.values()) {
        if (!cursor.durable) continue;
        yield { topic: topic.name.toString(), name, backlog: cursor.backlogEntries, consumers: consumers.length };
      }
    }
  }

  /** Calls back when no handler runs, so that one that waits for a database is overtaken too. */
  #afterHandlers(callback: () => void): void {
    const { clock: real } = this.#platform;
    const endMs = real.monotonicMs() + HANDLERS_MS;
    const isBusy = (): boolean =>
      !this.#time.isAdvancing && this.#time.stillness.busyHandlers > 0 && real.monotonicMs() < endMs;
    if (!isBusy()) {
      callback();
      return;
    }
    const wait = async (): Promise<void> => {
      while (isBusy()) await new Promise<void>((resolve) => real.setTimer(1, resolve, { keepAlive: true }));
      callback();
    };
    void this.#clock.waitFor(wait());
  }
}
