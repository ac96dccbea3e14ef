import { TopicName } from "@pulsewire/protocol";
import { createSeededRandom, type ServerRuntime, Timeout } from "@pulsewire/runtime";
import type { AdminTopic } from "../../admin/admin-context.ts";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import { observeTraffic, platformRuntime } from "../platform.ts";
import { checkedTestOptions, openTestCluster, type TestCluster, topicsIn, urlsOf } from "../test-cluster.ts";
import { type ApplicationParts, type Instance, type Launched, launch } from "./application.ts";
import { ApplicationWork } from "./application-work.ts";
import { CleanUps } from "./clean-ups.ts";
import { behaviourOf, Decisions } from "./decisions.ts";
import { Delays } from "./delays.ts";
import { ExploredTime } from "./explored-time.ts";
import type { Habits } from "./habits.ts";
import { Judge, type Outcome, type Precedents, type RunResult } from "./judge.ts";
import { subscriptionsOf } from "./leftovers.ts";
import { ObservedClients } from "./observed-clients.ts";
import type { ResolvedExploreOptions } from "./options.ts";
import { ProcessContexts } from "./process-contexts.ts";
import { Scene } from "./scene.ts";
import { SkippingClock } from "./skipping-clock.ts";
import { labelOf, topicText } from "./subject.ts";
import { Watchdog } from "./watchdog.ts";
import { TappedNetwork } from "./wire/tapped-network.ts";

/** What a test gets in addition to its cluster. */
export interface Exploration {
  /**
   * Starts the application with `start`, and resolves when it has started. With `include: ["crash"]`, `explore` ends the
   * process between two of its steps, and calls `start` again.
   */
  launch<T>(start: (instance: Instance) => T | Promise<T>): Promise<Launched<T>>;
  /**
   * Adds a function that runs at the end of this run, also if the test fails or hangs, and before the clients close. The
   * last one runs first. If it fails, the run fails.
   *
   * @example
   * onEnd(() => app.close());
   */
  onEnd(cleanUp: () => unknown): void;
}

/** A test that `explore` runs many times. It must create everything that it changes. */
export type ExploredTest = (t: TestCluster, exploration: Exploration) => unknown;

/** Virtual time that closing may skip, in ms. */
const CLOSING_MS = 40_000;
/** Keeps acknowledged messages, which a move would otherwise delete before the test has read them with `t.messages`. */
const RETENTION = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 } as const;

/** One run of a test, with the disturbances of a plan. */
export class Run {
  readonly #options: ResolvedExploreOptions;
  readonly #plan: readonly string[];
  readonly #habits: Habits;
  readonly #platform: ServerRuntime = platformRuntime();
  readonly #clock: SkippingClock;
  readonly #time: ExploredTime;
  readonly #scene: Scene;
  readonly #clients: ObservedClients;
  readonly #work: ApplicationWork;
  readonly #delays: Delays;
  readonly #cleanUps: CleanUps;
  readonly #judge: Judge;
  readonly #contexts = new ProcessContexts();
  readonly #failure = Promise.withResolvers<never>();
  #cluster: RunningCluster | undefined;

  constructor(options: ResolvedExploreOptions, plan: readonly string[], { baseline, habits }: Precedents) {
    const hasPorts = checkedTestOptions(options.cluster).network === "ports";
    const platform = this.#platform;
    const decisions = new Decisions(plan, options.ignore);
    const network = new TappedNetwork(() => this.#scene, hasPorts ? platform.network : undefined);
    const clients = new ObservedClients({
      onReceive: (receiver) => {
        work.onReceive(receiver);
        if (receiver.hasReceived) clock.noteProgress();
      },
      onResume: (receiver) => work.onResume(receiver),
      onClosing: (receivers) => {
        this.#judge.onClosing();
        for (const receiver of receivers) work.onClosing(receiver);
      },
    });
    const shared = { real: platform.clock, clients, habits, isDisturbed: plan.length > 0 };
    const work: ApplicationWork = new ApplicationWork({
      ...shared,
      limitMs: options.timeoutMs,
      busyHandlers: () => this.#time.stillness.busyHandlers,
      unsettled: () => this.#time.stillness.unsettled,
      ignores: (topic, subscription) => decisions.ignores(topic, subscription),
      hasSent: () => this.#delays.hasSent,
      hasBacklog: (subscription) =>
        subscriptionsOf(this.#topics).some(({ name, backlog }) => name === subscription && backlog > 0),
      nameOf: (message) => this.#scene.nameOf(message),
    });
    const clock: SkippingClock = new SkippingClock({
      // What a process sends must not carry its context through the cluster to other clients.
      real: this.#contexts.clockOf(platform.clock, () => undefined),
      isComputing: () => this.#time.stillness.isComputing,
      hasOutsiders: () => network.hasOutsiders,
      isWorking: () => !clients.isCalling && work.isWorking,
      onWaited: (ms) => this.#delays.onWaited(ms),
    });
    const runtime: ServerRuntime = {
      ...platform,
      clock,
      network,
      random: createSeededRandom(1),
      ...clients.hooksOf(),
      splitsBatch: (topic, payload) => {
        const label = labelOf(payload);
        const describe = (): string => `${label.text} on ${topicText(topic)} began a new batch.`;
        return decisions.occurs("batch-split", { topic, label }, describe);
      },
    };
    this.#options = options;
    this.#plan = plan;
    this.#cleanUps = new CleanUps(platform.clock, options.timeoutMs);
    this.#habits = habits;
    this.#clock = clock;
    this.#clients = clients;
    this.#work = work;
    this.#time = new ExploredTime(runtime, {
      clock,
      work,
      traffic: hasPorts ? observeTraffic() : undefined,
      timeoutMs: options.timeoutMs,
      startMs: options.cluster.from?.takenAtMs,
      isBehind: () => this.#judge.isBehind,
      onCaughtUp: (call) => this.#judge.onCaughtUp(call),
    });
    const delays = new Delays({ ...shared, clock, work, time: this.#time, limitMs: options.timeoutMs * 0.75 });
    this.#delays = delays;
    this.#scene = new Scene({
      decisions,
      clock: this.#time.clock,
      expect: (ms) => clock.expect(ms),
      onTraffic: () => {
        clock.noteTraffic();
        delays.onTraffic();
      },
      onSend: () => delays.onSend(),
      afterWork: (callback) => delays.afterWork(callback),
      afterOthers: (callback) => delays.afterOthers(callback),
      unload: async (topic) => this.#cluster?.admin.unloadTopic(TopicName.parse(topic)),
      failoverDelayMs: () => this.#cluster?.options.settings.activeConsumerFailoverDelayTimeMillis ?? 0,
    });
    this.#judge = new Judge({
      ...shared,
      baseline,
      clock,
      work,
      delays,
      time: this.#time,
      scene: this.#scene,
      stopped: this.#failure.promise.catch(() => undefined),
      topics: () => this.#topics,
      pitfallWatch: () => this.#cluster?.pitfallWatch,
    });
  }

  /** Runs the test on a new cluster, and closes it. Only rejects if the cluster cannot start. */
  async perform(test: ExploredTest): Promise<RunResult> {
    try {
      const t = await this.#open();
      try {
        return await this.#cleanUpAfter(await this.#runTest(test, t));
      } finally {
        await this.#close(t);
      }
    } finally {
      this.#clock.stop();
      this.#contexts.close();
    }
  }

  async #open(): Promise<TestCluster> {
    const { network, cluster } = checkedTestOptions(this.#options.cluster);
    const retains = this.#habits.needsRetention && this.#plan.some((id) => behaviourOf(id) === "topic-move");
    const options = retains ? { ...cluster, settings: { ...RETENTION, ...cluster.settings } } : cluster;
    const given = this.#options.cluster.topics;
    const topics = given === undefined ? [] : await topicsIn(given);
    const t = await openTestCluster(this.#platform, this.#time, { ...options, network, topics }, () => {
      this.#habits.needsRetention = true;
    });
    this.#cluster = t.cluster as RunningCluster;
    this.#habits.needsRetention ||= this.#cluster.options.settings.pulsarVersion === "none";
    return t;
  }

  #exploration(t: TestCluster): Exploration {
    const urls = this.#options.cluster.network === "memory" ? [] : urlsOf(t.cluster);
    this.#contexts.share(urls, t.runtime);
    const parts: ApplicationParts = {
      scene: this.#scene,
      serviceUrl: t.serviceUrl,
      runtime: t.runtime,
      clients: this.#clients,
      cleanUps: this.#cleanUps,
      contexts: this.#contexts,
      real: this.#platform.clock,
      track: (restarting) => this.#work.track(restarting),
      onFailed: this.#failure.reject,
    };
    return { launch: (start) => launch(parts, start), onEnd: (cleanUp) => this.#cleanUps.add("onEnd", cleanUp) };
  }

  async #runTest(test: ExploredTest, t: TestCluster): Promise<RunResult> {
    const scene = this.#scene;
    const work = this.#work;
    using watchdog = new Watchdog({
      real: this.#platform.clock,
      clock: this.#clock,
      time: this.#time,
      work,
      timeoutMs: this.#options.timeoutMs,
      habits: this.#habits,
      isDisturbed: () => scene.decisions.occurrences.length > 0,
      topics: () => this.#topics,
      deliveries: () => scene.deliveries,
      activity: () => `Meanwhile, ${this.#clock.expiredTimers} virtual timers expired${scene.busiestText()}`,
      hasCrashed: () => scene.decisions.occurrences.some(({ point }) => point.behaviour === "crash"),
      onFailed: this.#failure.reject,
    });
    let outcome: Outcome = { verdict: "passed", error: undefined };
    try {
      await Promise.race([this.#failure.promise, (async () => test(t, this.#exploration(t)))()]);
    } catch (error) {
      outcome = { verdict: "failed", error };
    }
    return await this.#judge.resultOf(outcome, watchdog);
  }

  /** Runs the hooks of the test and its processes. Their error replaces any verdict but a failure. */
  async #cleanUpAfter(result: RunResult): Promise<RunResult> {
    try {
      await this.#cleanUps.run();
      return result;
    } catch (error) {
      return result.verdict === "failed" ? result : { ...result, verdict: "failed", error };
    }
  }

  async #close(t: TestCluster): Promise<void> {
    this.#work.close();
    // Let a client whose answers are held up give up.
    this.#clock.expect(CLOSING_MS);
    await new Timeout(this.#clock, CLOSING_MS, () => undefined).run(() => this.#clients.close());
    await t.close();
  }

  get #topics(): readonly AdminTopic[] {
    return [...(this.#cluster?.admin.loadedLedgers() ?? [])];
  }
}
