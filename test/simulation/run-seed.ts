import type { PulsarClient } from "@pulsewire/client";
import { TopicName } from "@pulsewire/protocol";
import type { Random } from "@pulsewire/runtime";
import { restoreAndCheck } from "./backups/restored-backup.ts";
import { type Backup, takeBackups } from "./backups/taken-backups.ts";
import { check } from "./checkers/index.ts";
import { ephemeralKeys, findOrphans, lastingOrphans } from "./checkers/orphans.ts";
import { ConsumingWorker, FollowingWorker } from "./consuming.ts";
import { restartFailed } from "./disk-faults.ts";
import type { FaultContext } from "./fault-context.ts";
import { FaultInjector } from "./fault-injector.ts";
import { faultsOf } from "./faults.ts";
import { History, seenOf } from "./history.ts";
import { OffloadRun } from "./offload/offload-run.ts";
import { drawPlan, ORPHAN_GRACE_MS, type Plan, type PlannedStorage, withOffload } from "./plan.ts";
import { ProducingWorker } from "./producing.ts";
import { readLog } from "./read-log.ts";
import { playSeed, type SeedOptions, type SeedResult, stackOf } from "./seed-runner.ts";
import { type SimulatedCluster, startSimulatedCluster } from "./simulated-cluster.ts";
import { entriesLackingCopies, readStoredLedgers } from "./stored-ledgers.ts";
import { TransformingWorker } from "./transactions/transforming.ts";
import { TransientTopics } from "./transient-topics.ts";

/** The node of the applications with transactions. */
const APPLICATIONS = "applications";

/** Time after a failed send in which the message can still be stored, in ms. */
const LATE_STORING_MS = 40_000;

/** Maximum time until everything has settled after the last fault, in ms. */
const SETTLING_MS_MAX = 600_000;

export interface ClusterSeedOptions extends SeedOptions<Plan> {
  /** Default: drawn from the seed. */
  plan?: Plan;
  /** Where bookies store entries. Default: drawn from the seed. */
  storage?: PlannedStorage;
  /** Whether ledgers are offloaded to tiered storage. Default: false. */
  offload?: boolean;
}

export interface ClusterSeedResult extends SeedResult<Plan> {
  sent: number;
  delivered: number;
}

/** Runs one seed: a random workload under random faults, then the checkers. */
export function runSeed(options: ClusterSeedOptions): Promise<ClusterSeedResult> {
  const { seed, onLine } = options;
  return playSeed(options, {
    stream: "plan",
    drawPlan(random) {
      const drawn = options.plan ?? drawPlan(random, options.storage);
      return options.offload === true ? withOffload(random.fork("offload"), drawn) : drawn;
    },
    async start(plan, random) {
      const history = new History();
      const simulated = await startSimulatedCluster({
        seed,
        faults: plan.faults,
        cluster: plan.cluster,
        trace: { onLine },
        ...(plan.storage === "disks" ? { disks: random.fork("bookie disks") } : {}),
        ...(plan.offload === undefined ? {} : { objects: random.fork("objects") }),
      });
      const run = new Run(plan, simulated, history, random);
      return {
        simulation: simulated.simulation,
        go: (durationMs) => run.go(durationMs),
        check: (isSettled, counter) => (isSettled ? check(history, plan, counter) : pendingIn(history)),
        counts: () => ({
          sent: history.sent.length,
          delivered: history.delivered.length,
          faults: { ...run.faults, ...simulated.disks?.losses },
        }),
      };
    },
  });
}

/** Lists pending sends of a run that did not finish. */
function pendingIn(history: History): string[] {
  const pending = history.sent.filter(({ outcome }) => outcome.kind === "pending").map(({ text }) => text);
  return pending.length === 0 ? [] : [`${pending.length} sends pending: ${pending.slice(0, 5).join(", ")}`];
}

class Run {
  readonly #plan: Plan;
  readonly #simulated: SimulatedCluster;
  readonly #history: History;
  readonly #random: Random;
  readonly #producers: ProducingWorker[] = [];
  readonly #consumers: (ConsumingWorker | TransformingWorker)[] = [];
  readonly #followers: FollowingWorker[] = [];
  faults: Readonly<Record<string, number>> = {};
  readonly #clients: readonly string[];

  constructor(plan: Plan, simulated: SimulatedCluster, history: History, random: Random) {
    this.#plan = plan;
    this.#simulated = simulated;
    this.#history = history;
    this.#random = random;
    const clients = ["producers", "consumers-0", "consumers-1", "readers"];
    this.#clients = plan.transactions === undefined ? clients : [...clients, APPLICATIONS];
  }

  async go(durationMs: number): Promise<void> {
    const { simulation, cluster } = this.#simulated;
    await this.#prepareTransactions();
    const working = await this.#start();
    const { topics, faultEveryMs: everyMs } = this.#plan;
    const clients = this.#clients;
    const random = this.#random.fork("faults");
    const transient = new TransientTopics(
      this.#simulated.client("transient"),
      cluster,
      this.#plan.offload?.transientMessages,
    );
    const offloading = this.#offloading();
    const { zones = 1, ackQuorum = 1 } = this.#plan.cluster;
    const context: FaultContext = {
      simulation,
      cluster,
      random,
      down: new Set(),
      crashes: { count: 0 },
      clients,
      topics,
      transactional: this.#plan.transactions !== undefined,
      everyMs,
      transient,
      zones,
      mayHarm: ackQuorum > 1,
      harmed: undefined,
      disks: this.#simulated.disks,
      objects: this.#simulated.objects,
    };
    const injector = new FaultInjector(context, faultsOf(context));
    this.faults = injector.counts;
    const injecting = injector.run();
    const backingUp = this.#takeBackups(durationMs);
    await simulation.run(durationMs);
    const calmMs = simulation.elapsedMs;
    injector.stop();
    for (const producer of this.#producers) producer.stop();
    await simulation.finish(injecting);
    if (context.disks !== undefined) await simulation.finish(restartFailed(context));
    this.#putRight();
    this.#noteDamage(context.harmed);
    simulation.trace.note("run", "settling");
    const backups = await simulation.finish(backingUp);
    await this.#sendsSettled();
    await simulation.finish(working.producing, SETTLING_MS_MAX);
    // A failed send can still reach the log.
    await simulation.run(LATE_STORING_MS);
    await this.#settled("unacknowledged messages", (left) => left.length === 0);
    await this.#removeTransient(transient);
    await offloading?.finish();
    await this.#copiesAreBack();
    await this.#readLogs();
    await this.#settled("readers are behind", () => this.#followersAreDone());
    for (const worker of [...this.#consumers, ...this.#followers]) worker.stop();
    await simulation.finish(working.consuming, SETTLING_MS_MAX);
    for (const [i, follower] of this.#followers.entries()) this.#history.followed.set(`reader ${i}`, follower.seen);
    await this.#noteOrphans(transient.names);
    await this.#simulated.close();
    this.#history.orphans.push(...(await simulation.finish(ephemeralKeys(cluster.metadata.session()))));
    await this.#restore(backups, calmMs);
  }

  /** Takes none with tiered storage, whose objects are not part of a backup. */
  async #takeBackups(durationMs: number): Promise<Backup[]> {
    if (this.#simulated.disks === undefined || this.#plan.offload !== undefined) return [];
    return takeBackups(this.#simulated, this.#history, this.#random.fork("backups"), durationMs);
  }

  /** @param calmMs When the last fault began. */
  async #restore(backups: readonly Backup[], calmMs: number): Promise<void> {
    for (const backup of backups) {
      const failures = await restoreAndCheck(backup, this.#plan).catch((error: unknown) => [stackOf(error)]);
      this.#history.backupBreaches.push(...failures.map((failure) => `the backup at ${backup.atMs}: ${failure}`));
      const kind = backup.atMs < calmMs ? "backupDuringFaults" : "backupAfterFaults";
      this.faults = { ...this.faults, [kind]: (this.faults[kind] ?? 0) + 1 };
    }
  }

  #offloading(): OffloadRun | undefined {
    const { offload, topics } = this.#plan;
    if (offload === undefined) return undefined;
    const client = this.#simulated.client("rereader");
    return new OffloadRun({ plan: offload, topics, simulated: this.#simulated, client, history: this.#history });
  }

  /** Deletes the topics that could not be deleted during a fault. */
  async #removeTransient(transient: TransientTopics): Promise<void> {
    const { simulation } = this.#simulated;
    for (const name of transient.names) {
      const ends = simulation.elapsedMs + SETTLING_MS_MAX;
      let gone = false;
      while (!gone) {
        gone = await simulation.finish(
          transient.remove(name).then(
            () => true,
            (error: unknown) => {
              if (simulation.elapsedMs > ends) throw error;
              return false;
            },
          ),
          SETTLING_MS_MAX,
        );
        if (!gone) await simulation.run(1_000);
      }
    }
  }

  /** Waits until the collectors have finished. */
  async #orphansAreGone(): Promise<void> {
    const { simulation, cluster } = this.#simulated;
    // A cursor can still be deleting its previous ledger.
    await simulation.run(ORPHAN_GRACE_MS);
    const ends = simulation.elapsedMs + SETTLING_MS_MAX;
    for (;;) {
      const found = await simulation.finish(cluster.recovery.collectOrphans());
      if (found?.waiting === 0 && found.deleted === 0) break;
      if (simulation.elapsedMs > ends)
        throw new Error(`not settled within ${SETTLING_MS_MAX} ms: orphaned ledgers remain`);
      await simulation.run(ORPHAN_GRACE_MS);
    }
    for (const { bookie } of cluster.bookies) await simulation.finish(bookie.collectGarbage());
  }

  async #noteOrphans(deletedTopics: readonly string[]): Promise<void> {
    const { simulation, cluster } = this.#simulated;
    const bookies = cluster.bookies.map(({ id, bookie }) => ({ id, ledgerIds: () => bookie.storage.ledgerIds() }));
    const session = cluster.metadata.session();
    const find = () => simulation.finish(findOrphans(session, bookies, deletedTopics));
    this.#history.orphans.push(...(await lastingOrphans(() => this.#orphansAreGone(), find)));
  }

  async #prepareTransactions(): Promise<void> {
    const { transactions } = this.#plan;
    if (transactions === undefined) return;
    const { simulation, cluster } = this.#simulated;
    const { results, partitions, coordinators, applications } = transactions;
    const { partitionedTopics } = cluster.admin.resources;
    await simulation.finish(partitionedTopics.create(TopicName.parse(results), partitions));
    await simulation.finish(cluster.admin.scaleTransactionCoordinators(coordinators));
    for (const { input, outputs } of applications) {
      this.#history.transformedTopics.add(input);
      for (const output of outputs) this.#history.transactionalTopics.add(output);
    }
  }

  /** Starts all clients before the first fault. */
  async #start(): Promise<{ producing: Promise<unknown>; consuming: Promise<unknown> }> {
    const { simulation } = this.#simulated;
    const clients = this.#clients.map((node) => this.#simulated.client(node)) as [PulsarClient, ...PulsarClient[]];
    const applications = this.#plan.transactions?.applications ?? [];
    let missing = this.#plan.consumers.length + applications.length;
    const opened = (): void => void missing--;
    const consuming = this.#plan.consumers.map((plan, i) => {
      const worker = new ConsumingWorker(plan, this.#ports(clients, 1 + (i % 2), plan.name), this.#history);
      this.#consumers.push(worker);
      return worker.run(once(opened));
    });
    const transforming = applications.map((plan) => {
      const ports = this.#ports(clients, this.#clients.indexOf(APPLICATIONS), plan.name);
      const worker = new TransformingWorker(plan, ports, this.#history);
      this.#consumers.push(worker);
      return worker.run(once(opened));
    });
    const following = this.#plan.topics.map((topic) => {
      const worker = new FollowingWorker(topic, this.#ports(clients, 3, `reader/${topic}`));
      this.#followers.push(worker);
      return worker.run();
    });
    await simulation.until(() => missing === 0);
    await simulation.run(1_000);
    const producing = this.#plan.producers.map((plan) => {
      const worker = new ProducingWorker(plan, this.#ports(clients, 0, plan.name), this.#history);
      this.#producers.push(worker);
      return worker.run();
    });
    await simulation.run(1_000);
    return { producing: Promise.all(producing), consuming: Promise.all([...consuming, ...transforming, ...following]) };
  }

  #ports(clients: readonly PulsarClient[], client: number, name: string) {
    const { simulation } = this.#simulated;
    const { clock } = simulation.runtimeFor(this.#clients[client] as string);
    const note = (what: string): void => simulation.trace.note("workload", what);
    return { client: clients[client] as PulsarClient, clock, random: this.#random.fork(name), note };
  }

  #putRight(): void {
    const { simulation } = this.#simulated;
    simulation.links.heal();
    Object.assign(simulation.messenger.faults, {
      lossProbability: 0,
      duplicateProbability: 0,
      reorderProbability: 0,
    });
  }

  /** Records damage on disks that keep synced data. */
  #noteDamage(harmed: string | undefined): void {
    for (const { bookie, what } of this.#simulated.disks?.damage ?? [])
      if (bookie !== harmed) this.#history.damage.push(what);
  }

  /** Waits until auto-recovery has restored all missing copies of closed ledgers. */
  async #copiesAreBack(): Promise<void> {
    const { simulation, cluster } = this.#simulated;
    const ends = simulation.elapsedMs + SETTLING_MS_MAX;
    for (;;) {
      const looked = await simulation.finish(cluster.recovery.checkAllLedgers());
      await simulation.run(500);
      const { underReplicated } = await simulation.finish(cluster.recovery.progress());
      if (looked && underReplicated.length === 0) return;
      if (simulation.elapsedMs > ends) {
        const left = underReplicated.map(({ ledgerId }) => ledgerId).join(", ");
        throw new Error(`not settled within ${SETTLING_MS_MAX} ms: ledgers ${left} lack copies`);
      }
      await simulation.run(2_000);
    }
  }

  async #readLogs(): Promise<void> {
    const { simulation } = this.#simulated;
    const client = this.#simulated.client("checker");
    const session = this.#simulated.cluster.metadata.session();
    for (const topic of this.#plan.topics) {
      const ledgers = await readStoredLedgers(simulation, session, topic);
      for (const ledger of ledgers) {
        const lacking = entriesLackingCopies(this.#simulated.cluster, session, ledger.ledgerId);
        ledger.entriesLackingCopies = await simulation.finish(lacking);
      }
      this.#history.ledgers.set(topic, ledgers);
      // An offloaded ledger takes two requests, for its index and its data.
      const storageMs = ledgers.length * 2 * (this.#plan.offload?.latencyMsMax ?? 0);
      const messages = await readLog(simulation, client, topic, storageMs);
      this.#history.logs.set(
        topic,
        messages.map((message) => seenOf(topic, message, simulation.elapsedMs)),
      );
    }
    await simulation.finish(session.close());
  }

  /** Waits until no send is pending. An overloaded topic can take long, so the time limit restarts with each result. */
  async #sendsSettled(): Promise<void> {
    const pending = (): number => this.#producers.reduce((sum, producer) => sum + producer.pending, 0);
    for (let left = pending(); left > 0; left = pending()) {
      await this.#simulated.simulation.until(() => pending() < left, SETTLING_MS_MAX);
    }
  }

  /** @param done Returns whether everything has settled. Receives the subscriptions with a backlog. */
  async #settled(what: string, done: (left: readonly string[]) => boolean): Promise<void> {
    const { simulation } = this.#simulated;
    const { consumers, transactions } = this.#plan;
    const consumed = consumers.map(({ topic, subscription }) => `${topic} ${subscription}`);
    const transformed = (transactions?.applications ?? []).map(({ input, subscription }) => `${input} ${subscription}`);
    const wanted = [...new Set([...consumed, ...transformed])];
    // A slow consumer can take long, so the time limit restarts whenever a backlog shrinks.
    let [fewest, ends] = [Number.POSITIVE_INFINITY, simulation.elapsedMs + SETTLING_MS_MAX];
    for (;;) {
      const left = wanted.filter((name) => this.#backlog(name) !== 0);
      if (done(left)) return;
      const backlog = left.reduce((sum, name) => sum + this.#backlog(name), 0);
      if (backlog < fewest) [fewest, ends] = [backlog, simulation.elapsedMs + SETTLING_MS_MAX];
      if (simulation.elapsedMs > ends) {
        throw new Error(`no progress for ${SETTLING_MS_MAX} ms: ${what} (${left.join(", ")})`);
      }
      await simulation.run(500);
    }
  }

  #followersAreDone(): boolean {
    return this.#followers.every((follower, i) => {
      const log = this.#history.logs.get(this.#plan.topics[i] as string) ?? [];
      return follower.seen.length >= log.length;
    });
  }

  /** Returns the backlog of a subscription, or infinity if its topic is not loaded. */
  #backlog(name: string): number {
    const [topic, subscription] = name.split(" ") as [string, string];
    const full = TopicName.parse(topic).toString();
    for (const broker of this.#simulated.cluster.brokers) {
      const stats = broker.topics.get(full)?.subscriptionStats(subscription);
      if (stats !== undefined) return stats.msgBacklog;
    }
    return Number.POSITIVE_INFINITY;
  }
}

/** Returns a function that calls `call` only once. */
function once(call: () => void): () => void {
  let called = false;
  return () => {
    if (!called) call();
    called = true;
  };
}
