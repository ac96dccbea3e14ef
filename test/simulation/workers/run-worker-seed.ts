import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Random } from "@pulsewire/runtime";
import { FaultInjector } from "../fault-injector.ts";
import type { PlannedStorage } from "../plan.ts";
import { sleep } from "../producing.ts";
import { KEEP_ALL } from "../read-log.ts";
import { playSeed, type SeedOptions, type SeedResult } from "../seed-runner.ts";
import { type SimulatedClusterOptions, startSimulatedCluster } from "../simulated-cluster.ts";
import { TransientTopics } from "../transient-topics.ts";
import { withBlockers, withBlocking } from "./blocking-plan.ts";
import { checkWorkers } from "./checkers/check-workers.ts";
import { Fleet } from "./fleet.ts";
import { collectLetters, JobSource } from "./job-source.ts";
import { dueJobs, openJobs, poisonJobs } from "./job-states.ts";
import { featuresOf, withFeatures, withJobFeatures } from "./queue/queue-features.ts";
import { QueueInspector } from "./queue/queue-inspector.ts";
import { QueueOperator } from "./queue/queue-operator.ts";
import { drawQueueJobs, drawQueuePlan, MARKS_TOPIC, runsQueue, topicsOf } from "./queue/queue-plan.ts";
import { type WorkerFaultContext, workerFaultsOf } from "./worker-faults.ts";
import { type Attempt, createHistory, type Incident, NEVER } from "./worker-history.ts";
import {
  DEAD_TOPIC,
  delayMsMax,
  drawJobs,
  drawWorkerPlan,
  EARLY_TROUBLES,
  lacksBatchIndexes,
  partitionsOf,
  RETRY_TOPIC,
  retryTopicOf,
  subscriptionOf,
  TOPIC,
  type WorkerPlan,
} from "./worker-plan.ts";
import { WorkerWorld } from "./worker-world.ts";

/** Maximum time without progress in ms, besides the retry delay. Covers the longest pause between two reconnections. */
const PATIENCE_MS = 90_000;
/** Further attempts of a job do not count as progress. */
const USEFUL_ATTEMPTS_MAX = 40;
/** Time in ms between two calls of `health()`. */
const SAMPLE_MS = 2_500;
/** Time in ms for which jobs keep coming after a trouble. */
const AFTERMATH_MS = 40_000;

export interface WorkerSeedResult extends SeedResult<WorkerPlan> {
  workers: number;
  attempts: number;
  deadLetters: number;
}

export interface WorkerSeedOptions extends SeedOptions<WorkerPlan> {
  /** Whether the workers share a queue. Default: the seed decides. */
  isQueue?: boolean;
  /** Where the bookie of a queue stores its entries. Default: drawn. */
  storage?: PlannedStorage;
}

/** The dead letter of a job stores a stack. Its paths, lines and callers would give a seed other bytes in each checkout. */
function withPlainStacks(): Disposable {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (error, calls) => {
    const frames = calls.filter((call) => !call.isAsync()).map((call) => call.getFunctionName() ?? "<anonymous>");
    return [String(error), ...frames].join("\n    at ");
  };
  return { [Symbol.dispose]: () => Object.assign(Error, { prepareStackTrace }) };
}

/** Runs a seed with workers that share a subscription under random faults, and then the checkers. */
export async function runWorkerSeed(options: WorkerSeedOptions): Promise<WorkerSeedResult> {
  const { seed, onLine, isQueue = runsQueue(seed), storage } = options;
  using _ = withPlainStacks();
  return await playSeed(options, {
    stream: "worker plan",
    drawPlan(random) {
      const drawn = isQueue ? drawQueuePlan(random, storage) : drawWorkerPlan(random);
      const plan = withBlocking(drawn, seed, random.fork("blocking"));
      return isQueue ? withFeatures(plan, random.fork("features")) : plan;
    },
    async start(plan, random) {
      const disks = plan.queue?.onDisks ? { disks: random.fork("bookie disks") } : {};
      const simulated = await startSimulatedCluster({ seed, ...clusterOf(plan), ...disks, trace: { onLine } });
      const jobs = (isQueue ? drawQueueJobs : drawJobs)(random.fork("jobs"), plan);
      const planned = withBlockers(jobs, plan, random.fork("blockers"));
      const history = createHistory(
        plan,
        isQueue ? withJobFeatures(planned, plan, random.fork("job features")) : planned,
      );
      const run = new WorkerRun(new WorkerWorld(simulated, history), random.fork("faults"));
      return {
        simulation: simulated.simulation,
        go: (durationMs) => run.go(durationMs),
        check: (isSettled, counter) => checkWorkers(history, isSettled, counter),
        counts: () => ({
          workers: history.workers.length,
          attempts: history.attempts.length,
          deadLetters: history.jobs.filter(({ letters }) => letters.length > 0).length,
          faults: run.faults,
        }),
      };
    },
  });
}

/** Returns a cluster with a single bookie, because the other simulations test the storage. */
function clusterOf(plan: WorkerPlan): Omit<SimulatedClusterOptions, "seed"> {
  const { brokers, backlogShare, networkDelayMsMax, pulsarVersion = "none" } = plan;
  const settings = {
    ...KEEP_ALL,
    pulsarVersion,
    // A job that is sent during a fault must be stored only once.
    brokerDeduplicationEnabled: backlogShare < 1,
    transactionCoordinatorEnabled: true,
    systemTopicEnabled: true,
    acknowledgmentAtBatchIndexLevelEnabled: !lacksBatchIndexes(plan),
    // The checkers assume that no retry is early. A queue has to see to that itself.
    ...(plan.queue ? {} : { isDelayedDeliveryDeliverAtTimeStrict: true }),
    ...(plan.blocking ? { keepAliveIntervalSeconds: plan.blocking.keepAliveMs / 1000 } : {}),
  };
  return {
    cluster: { brokers, bookies: 1, ensembleSize: 1, writeQuorum: 1, ackQuorum: 1, settings },
    faults: { network: { delayMsMin: 0.1, delayMsMax: networkDelayMsMax }, remote: { delayMsMin: 0.2, delayMsMax: 1 } },
  };
}

class WorkerRun {
  faults: Readonly<Record<string, number>> = {};
  readonly #world: WorkerWorld;
  readonly #random: Random;
  readonly #fleet: Fleet;
  readonly #admin: PulsarAdmin;
  /** The partitions that the workers consume. */
  readonly #topics: readonly string[];

  constructor(world: WorkerWorld, random: Random) {
    this.#world = world;
    this.#random = random;
    this.#fleet = new Fleet(world);
    this.#admin = new PulsarAdmin({
      serviceUrl: world.simulated.cluster.adminUrl,
      runtime: world.runtimeFor("operator"),
    });
    const { plan } = world;
    this.#topics = plan.queue
      ? [...topicsOf(plan).values()]
      : [...partitionsOf(plan), ...(plan.retryEnable ? [retryTopicOf(plan)] : [])];
  }

  async go(durationMs: number): Promise<void> {
    const { simulation, simulated, plan } = this.#world;
    await simulation.finish(this.#createTopic());
    const source = await simulation.finish(JobSource.open(this.#world));
    if (plan.trouble === "dead-letter topic") await simulation.finish(this.#forbidNewTopics());
    const { troubleMs } = plan;
    const troubling = troubleMs === undefined ? undefined : this.#trouble(troubleMs);
    const monitor = troubling && simulation.clock.setTicker(SAMPLE_MS, () => this.#fleet.sample());
    // The workers either find a backlog, or wait for its first message.
    const workersAreFirst = this.#random.float() < 0.5;
    if (!workersAreFirst) await simulation.finish(source.sendBacklog());
    for (let i = 0; i < plan.workers; i++) this.#fleet.grow();
    if (workersAreFirst) {
      await simulation.run(1_500);
      await simulation.finish(source.sendBacklog());
    }
    const sendingMs = troubleMs === undefined ? durationMs : troubleMs + AFTERMATH_MS;
    const sending = source.sendRest(sendingMs);
    const operator = plan.queue && new QueueOperator(this.#world, this.#admin);
    const operating = operator?.operate(this.#random.fork("operations"), durationMs);
    if (plan.faults.length > 0) await this.#disturb(durationMs);
    if (operating) this.faults = { ...this.faults, ...(await simulation.finish(operating, durationMs + 300_000)) };
    if (troubling !== undefined) await simulation.finish(troubling, sendingMs);
    if (plan.trouble === "dead-letter topic") await simulation.finish(this.#createDeadLetterTopic());
    await simulation.finish(sending, sendingMs + 300_000);
    simulation.trace.note("run", "settling");
    if (poisonJobs(this.#world.history).length > 0) await this.#settleBesidePoison();
    if (operator !== undefined) await this.#endQueue(operator);
    else {
      await this.#settle();
      monitor?.cancel();
      await simulation.finish(this.#fleet.drain());
    }
    await simulated.close();
  }

  /** Removes the schedules, waits for the jobs and the bids, and then counts and reads what is left. */
  async #endQueue(operator: QueueOperator): Promise<void> {
    const { simulation, plan, history, nowMs } = this.#world;
    const { scheduleSeconds, mergeKeys } = featuresOf(plan);
    const inspector = new QueueInspector(this.#world);
    if (scheduleSeconds.length > 0) {
      history.queue.schedulesEndMs = nowMs;
      await simulation.finish(this.#fleet.redeploy(), 300_000);
    }
    // The backlog can be empty while a call runs, because its job is removed or has succeeded in another worker.
    const isRunning = ({ endMs, worker }: Attempt): boolean => endMs === NEVER && worker.killedMs === NEVER;
    // A worker whose event loop is blocked has yet to reconnect, and can still store letters.
    const isBlocked = (): boolean =>
      history.incidents.some(
        ({ what, untilMs }) => what.endsWith("blocks its event loop") && untilMs + 5_000 > this.#world.nowMs,
      );
    do {
      while (isBlocked()) await simulation.run(1_000);
      await this.#whileProgressing(async () => (await this.#backlog()) + history.attempts.filter(isRunning).length);
    } while (isBlocked());
    await this.#settle();
    if (mergeKeys > 0) await this.#whileProgressing(() => inspector.readRecords());
    const isEmpty = history.left?.backlog === 0;
    const counts = isEmpty ? { waiting: 0, running: 0, delayed: 0, retrying: 0 } : {};
    await simulation.finish(operator.count({ ...counts, workers: this.#fleet.size }));
    await simulation.finish(this.#fleet.drain());
    await inspector.readJobs();
    await inspector.readRecords();
    if (isEmpty) await simulation.finish(operator.countNewJobs());
  }

  async #createTopic(): Promise<void> {
    const { plan } = this.#world;
    const { partitions } = plan;
    const { topics, subscriptions } = this.#admin;
    await (partitions > 0 ? topics.createPartitioned(TOPIC, partitions) : topics.create(TOPIC));
    await subscriptions.create(TOPIC, subscriptionOf(plan), "earliest");
    if (!plan.queue) return;
    for (const topic of this.#topics.slice(1)) {
      await topics.create(topic);
      await subscriptions.create(topic, subscriptionOf(plan), "earliest");
    }
    await topics.create(MARKS_TOPIC);
    // The threshold is lower than that of `pulsewire apply`, so that short runs have a compaction too.
    await topics.setPolicy(MARKS_TOPIC, "compactionThreshold", 1_000);
    await topics.setPolicy(MARKS_TOPIC, "deduplicationEnabled", false);
  }

  async #forbidNewTopics(): Promise<void> {
    if (this.#world.plan.retryEnable) await this.#admin.topics.create(RETRY_TOPIC);
    await this.#admin.namespaces.setPolicy("public/default", "autoTopicCreation", { allowAutoTopicCreation: false });
  }

  /** Begins the trouble of the plan, and resolves after its planned time. */
  async #trouble(durationMs: number): Promise<void> {
    const world = this.#world;
    const { plan, simulation, history } = world;
    if (!EARLY_TROUBLES.some((kind) => kind === plan.trouble))
      await sleep(simulation.clock, this.#random.integer(4_000));
    const lacksTopic = plan.trouble === "dead-letter topic";
    history.trouble = world.note(`trouble: ${plan.trouble}`, "none", lacksTopic ? NEVER : durationMs);
    await sleep(simulation.clock, durationMs);
  }

  async #createDeadLetterTopic(): Promise<void> {
    const world = this.#world;
    await this.#admin.topics.create(DEAD_TOPIC);
    (world.history.trouble as Incident).untilMs = world.nowMs;
    await collectLetters(world, world.simulated.client("inspector", { runtime: world.runtimeFor("inspector") }));
  }

  async #disturb(durationMs: number): Promise<void> {
    const { simulation, plan } = this.#world;
    const injector = new FaultInjector(this.#faultContext(), workerFaultsOf(plan.faults));
    this.faults = injector.counts;
    const injecting = injector.run();
    await simulation.run(durationMs);
    injector.stop();
    await simulation.finish(injecting);
    this.#world.history.faultsEndMs = simulation.elapsedMs;
  }

  #faultContext(): WorkerFaultContext {
    const { simulation, simulated, plan } = this.#world;
    const { cluster } = simulated;
    return {
      simulation,
      cluster,
      random: this.#random,
      everyMs: plan.faultEveryMs,
      clients: [],
      topics: plan.queue ? [...this.#topics, MARKS_TOPIC] : this.#topics,
      transactional: false,
      down: new Set(),
      crashes: { count: 0 },
      transient: new TransientTopics(simulated.client("transient"), cluster),
      zones: 1,
      mayHarm: false,
      harmed: undefined,
      disks: simulated.disks,
      objects: undefined,
      world: this.#world,
      fleet: this.#fleet,
      admin: this.#admin,
    };
  }

  /** Waits for the jobs that the poison messages must not hold back, and then lets those succeed too. */
  async #settleBesidePoison(): Promise<void> {
    const world = this.#world;
    const { history, simulation, plan } = world;
    // Leave time for retries of removed messages to show.
    if (history.removals.length > 0) await simulation.run(2 * delayMsMax(plan) + 8_000);
    await this.#whileProgressing(() => dueJobs(history).length);
    history.stall = { atMs: world.nowMs, jobs: dueJobs(history), blockedKeys: this.#fleet.blockedKeys };
    world.note("poison messages succeed from now on", "none");
    world.isRepaired = true;
  }

  async #settle(): Promise<void> {
    const { history, simulation } = this.#world;
    await this.#whileProgressing(() => openJobs(history).length);
    await this.#whileProgressing(async () => (await this.#backlog()) + this.#fleet.queuedMessages);
    // Leave time for a surplus attempt or dead letter to show.
    await simulation.run(7_000);
    let left = { backlog: 0, queuedMessages: 0 };
    await this.#whileProgressing(async () => {
      left = { backlog: await this.#backlog(), queuedMessages: this.#fleet.queuedMessages };
      return left.backlog + left.queuedMessages;
    });
    // A worker notices the end of a trouble with its next try.
    if (this.#fleet.stalls.length > 0) await simulation.run(PATIENCE_MS);
    history.left = { ...left, stalls: this.#fleet.stalls };
  }

  /** Advances the time until nothing is left, or until the workers make no progress. */
  async #whileProgressing(count: () => number | Promise<number>): Promise<void> {
    const { simulation, plan } = this.#world;
    let fewest = Number.POSITIVE_INFINITY;
    let progressMs = 0;
    for (let stepMs = 500; ; stepMs = Math.min(2 * stepMs, 16_000)) {
      const left = await count();
      if (left < fewest) progressMs = simulation.elapsedMs;
      fewest = Math.min(fewest, left);
      const idleMs = simulation.elapsedMs - Math.max(progressMs, this.#lastUsefulAttemptMs());
      if (left === 0 || idleMs > PATIENCE_MS + delayMsMax(plan)) return;
      await simulation.run(stepMs);
    }
  }

  #lastUsefulAttemptMs(): number {
    const { history, isRepaired } = this.#world;
    const poison = isRepaired ? [] : poisonJobs(history);
    return history.attempts
      .filter(({ job }) => job.attempts.length <= USEFUL_ATTEMPTS_MAX && !poison.includes(job))
      .reduce((lastMs, { startMs, unblockedMs = startMs }) => Math.max(lastMs, unblockedMs), 0);
  }

  async #backlog(): Promise<number> {
    const reading = Promise.all(this.#topics.map((topic) => this.#admin.topics.stats(topic)));
    const stats = await this.#world.simulation.finish(reading);
    return stats.reduce(
      (sum, { subscriptions }) => sum + (subscriptions[subscriptionOf(this.#world.plan)]?.msgBacklog ?? 0),
      0,
    );
  }
}
