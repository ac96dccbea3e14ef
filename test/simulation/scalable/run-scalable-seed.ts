import type { Random } from "@pulsewire/runtime";
import { FollowingWorker } from "../consuming.ts";
import { FaultInjector } from "../fault-injector.ts";
import { History, type Seen, seenOf, textOfPlace } from "../history.ts";
import { NotDone } from "../not-done.ts";
import { ProducingWorker, sleep } from "../producing.ts";
import { readLog } from "../read-log.ts";
import { playSeed, type SeedOptions, type SeedResult } from "../seed-runner.ts";
import { type SimulatedCluster, startSimulatedCluster } from "../simulated-cluster.ts";
import { TransientTopics } from "../transient-topics.ts";
import { ConsumerGroup } from "./consumer-group.ts";
import { changeLayout, type ScalableFaultContext, scalableFaultsOf } from "./layout-faults.ts";
import { LayoutObserver } from "./layout-observer.ts";
import { checkScalable } from "./scalable-checkers.ts";
import { descriptorOf, type ScalableHistory, type StoredLayout } from "./scalable-history.ts";
import { drawScalablePlan, type ScalablePlan, TOPIC, TOPIC_NAME } from "./scalable-plan.ts";

/** Maximum time without progress after the last fault, in ms. */
const SETTLING_MS_MAX = 300_000;

/** Maximum time until the traces of a change that was not made are deleted, in ms. Controllers look for them each minute. */
const UNDOING_MS_MAX = 90_000;
/** Maximum time until the last faults have ended, in ms. */
const FAULT_END_MS_MAX = 120_000;

export interface ScalableSeedResult extends SeedResult<ScalablePlan> {
  sent: number;
  delivered: number;
  /** Number of layout changes. */
  changes: number;
  /** Number of segments, including sealed ones. */
  segments: number;
}

/** Runs a seed with a scalable topic whose layout changes under random faults, and then the checkers. */
export function runScalableSeed(options: SeedOptions<ScalablePlan>): Promise<ScalableSeedResult> {
  const { seed, onLine } = options;
  return playSeed(options, {
    stream: "scalable plan",
    drawPlan: drawScalablePlan,
    async start(plan, random) {
      const { cluster, faults } = plan;
      const simulated = await startSimulatedCluster({ seed, cluster, faults, trace: { onLine } });
      const run = new ScalableRun(plan, simulated, random);
      return {
        simulation: simulated.simulation,
        go: (durationMs) => run.go(durationMs),
        check: (isSettled, counter) => (isSettled ? checkScalable(run.history, plan, counter) : []),
        counts: () => {
          const { clients, layouts } = run.history;
          return {
            sent: clients.sent.length,
            delivered: clients.delivered.length,
            changes: layouts.at(-1)?.epoch ?? 0,
            segments: Object.keys(layouts.at(-1)?.segments ?? {}).length,
            faults: run.faults,
          };
        },
      };
    },
  });
}

class ScalableRun {
  faults: Readonly<Record<string, number>> = {};
  readonly #plan: ScalablePlan;
  readonly #simulated: SimulatedCluster;
  readonly #random: Random;
  readonly #clients = new History();
  readonly #segments = new Map<number, Seen[]>();
  readonly #layout: LayoutObserver;
  readonly #group: ConsumerGroup;
  #storedSegments: readonly string[] = [];

  constructor(plan: ScalablePlan, simulated: SimulatedCluster, random: Random) {
    this.#plan = plan;
    this.#simulated = simulated;
    this.#random = random;
    this.#layout = new LayoutObserver(simulated.cluster.metadata);
    const { simulation, client } = simulated;
    this.#group = new ConsumerGroup({ simulation, random: random.fork("group"), history: this.#clients, client });
  }

  get history(): ScalableHistory {
    const { layouts } = this.#layout;
    return { clients: this.#clients, layouts, segments: this.#segments, storedSegments: this.#storedSegments };
  }

  async go(durationMs: number): Promise<void> {
    const { simulation, cluster } = this.#simulated;
    const { segments, groups, producers } = this.#plan;
    const [first] = cluster.brokers;
    await simulation.finish(first?.scalable.lifecycle.create(TOPIC_NAME, { segments }) as Promise<void>);
    for (const plan of groups) this.#group.start(plan);
    await simulation.until(() => this.#group.opened === groups.length);
    const reader = new FollowingWorker(TOPIC, this.#ports("reader"));
    const reading = reader.run();
    await simulation.run(1_000);
    const workers = producers.map((plan) => new ProducingWorker(plan, this.#ports(plan.name), this.#clients));
    const producing = Promise.all(workers.map((worker) => worker.run()));
    await this.#disturb(durationMs);
    for (const worker of workers) worker.stop();
    this.#putRight();
    simulation.trace.note("run", "settling");
    await simulation.finish(producing, SETTLING_MS_MAX);
    await this.#changesEnd();
    await this.#readSegments();
    await this.#everythingArrives(reader);
    reader.stop();
    await simulation.finish(Promise.all([reading, this.#group.stop()]), SETTLING_MS_MAX);
    this.#clients.followed.set("reader", reader.seen);
    await this.#undoneChangesEnd();
    await this.#simulated.close();
    await simulation.finish(this.#layout.close());
  }

  #ports(name: string) {
    const { simulation } = this.#simulated;
    const { clock } = simulation.runtimeFor(name);
    const note = (what: string): void => simulation.trace.note("workload", what);
    return { client: this.#simulated.client(name), clock, random: this.#random.fork(name), note };
  }

  /** Changes the layout and injects faults. */
  async #disturb(durationMs: number): Promise<void> {
    const { simulation } = this.#simulated;
    const context = this.#faultContext();
    const injector = new FaultInjector(context, scalableFaultsOf(context));
    this.faults = injector.counts;
    const injecting = injector.run();
    const changing = this.#changeLayouts(context, simulation.elapsedMs + durationMs);
    await simulation.run(durationMs);
    injector.stop();
    await simulation.finish(Promise.all([injecting, changing]), FAULT_END_MS_MAX);
  }

  #faultContext(): ScalableFaultContext {
    const { simulation, cluster } = this.#simulated;
    const { zones = 1 } = this.#plan.cluster;
    return {
      simulation,
      cluster,
      random: this.#random.fork("faults"),
      everyMs: this.#plan.faultEveryMs,
      clients: this.#group.nodes,
      topics: this.#layout.topics,
      transactional: false,
      down: new Set(),
      crashes: { count: 0 },
      transient: new TransientTopics(this.#simulated.client("transient"), cluster),
      zones,
      mayHarm: false,
      harmed: undefined,
      disks: undefined,
      objects: undefined,
      layout: this.#layout,
      group: this.#group,
    };
  }

  async #changeLayouts(context: ScalableFaultContext, endMs: number): Promise<void> {
    const { simulation } = this.#simulated;
    const random = this.#random.fork("changes");
    for (;;) {
      await sleep(simulation.clock, random.float() * 2 * this.#plan.changeEveryMs);
      if (simulation.elapsedMs >= endMs) return;
      await changeLayout({ ...context, random }).catch((error: unknown) =>
        simulation.trace.note("layout", `not changed: ${String(error)}`),
      );
    }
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

  /** Waits until the last change of the layout is complete. */
  async #changesEnd(): Promise<void> {
    const { simulation } = this.#simulated;
    const ends = simulation.elapsedMs + SETTLING_MS_MAX;
    while (this.#layout.current?.pendingChange !== undefined) {
      if (simulation.elapsedMs > ends) throw new NotDone("changesEnd", "a change of the layout stays incomplete");
      await simulation.run(500);
    }
  }

  /** Waits until the segments of changes that were not made are deleted. */
  async #undoneChangesEnd(): Promise<void> {
    const { simulation } = this.#simulated;
    const ends = simulation.elapsedMs + UNDOING_MS_MAX;
    do {
      this.#storedSegments = await simulation.finish(this.#layout.storedSegments());
      if (this.#layout.topics.length >= this.#storedSegments.length) return;
      await simulation.run(1_000);
    } while (simulation.elapsedMs < ends);
  }

  /** Reads the segments one after another. */
  async #readSegments(): Promise<void> {
    const { simulation } = this.#simulated;
    const client = this.#simulated.client("checker");
    const all: Seen[] = [];
    const { segments } = this.#layout.current as StoredLayout;
    for (const segment of Object.values(segments).sort((a, b) => a.segmentId - b.segmentId)) {
      const topic = `segment://public/default/orders/${descriptorOf(segment)}`;
      const messages = await readLog(simulation, client, topic);
      const log = messages.map((message) => seenOf(TOPIC, message, simulation.elapsedMs));
      this.#segments.set(segment.segmentId, log);
      all.push(...log);
    }
    this.#clients.logs.set(TOPIC, all);
  }

  /** Waits until every subscription and the reader have received all messages. */
  async #everythingArrives(reader: FollowingWorker): Promise<void> {
    const { simulation } = this.#simulated;
    const stored = (this.#clients.logs.get(TOPIC) ?? []).map(({ place }) => textOfPlace(place));
    const subscriptions = [...new Set(this.#plan.groups.map(({ subscription }) => subscription))];
    const missing = (): string[] => {
      const seen = new Set(this.#clients.delivered.map((d) => `${d.subscription} ${textOfPlace(d.place)}`));
      const read = new Set(reader.seen.map(({ place }) => textOfPlace(place)));
      return [
        ...subscriptions.flatMap((s) => stored.map((place) => `${s} ${place}`)).filter((one) => !seen.has(one)),
        ...stored.filter((place) => !read.has(place)).map((place) => `reader ${place}`),
      ];
    };
    let [fewest, ends] = [Number.POSITIVE_INFINITY, 0];
    for (;;) {
      const left = missing();
      if (left.length === 0) return;
      if (left.length < fewest) [fewest, ends] = [left.length, simulation.elapsedMs + SETTLING_MS_MAX];
      if (simulation.elapsedMs > ends) {
        throw new NotDone("everythingArrives", `${left.length} messages are missing: ${left.slice(0, 5).join(", ")}`);
      }
      await simulation.run(500);
    }
  }
}
