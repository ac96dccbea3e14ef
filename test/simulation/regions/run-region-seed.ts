import type { Random } from "@pulsewire/runtime";
import { createQuickDrain } from "@pulsewire/runtime/node";
import { createSimulation, type Simulation } from "@pulsewire/simulator";
import { TopicReplication } from "../../../packages/server/src/broker/features/replication/topic-replication.ts";
import { ConsumingWorker } from "../consuming.ts";
import { FaultInjector } from "../fault-injector.ts";
import { type History, seenOf } from "../history.ts";
import { NotDone } from "../not-done.ts";
import { ProducingWorker } from "../producing.ts";
import { readLog } from "../read-log.ts";
import { playSeed, type SeedOptions, type SeedResult } from "../seed-runner.ts";
import { checkRegions } from "./region-checkers.ts";
import { REGION_FAULTS } from "./region-faults.ts";
import { RegionHistory } from "./region-history.ts";
import { drawRegionPlan, type RegionPlan, TOPIC } from "./region-plan.ts";
import { RegionWorld } from "./region-world.ts";
import { REPLICATED, TravellingWorker } from "./travelling.ts";

/** Maximum time until everything has settled after the last fault, in ms. */
const SETTLING_MS_MAX = 600_000;
/** Time between two looks at the positions of the replicated subscription, in ms. */
const LOOK_MS = 250;
/** Number of entries from which a topic is checked for messages that circulate, and the number for each message. */
const [ENTRIES_MIN, ENTRIES_PER_MESSAGE_MAX] = [500, 5];
/** Maximum time until the regions have synchronized the subscription, in ms. Replicators reconnect within a minute. */
const FOLLOWING_MS_MAX = 120_000;
/** Time between two messages that let the regions synchronize the subscription a last time, in ms. */
const LAST_MESSAGES_MS = 2_000;

export interface RegionSeedResult extends SeedResult<RegionPlan> {
  /** Number of messages that producers have sent, and that all regions together have stored. */
  sent: number;
  stored: number;
  /** Number of connections between regions. */
  connects: number;
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((all, one) => all + one, 0);

/** Runs a seed with several regions: a random workload, links that fail, and then the checkers. */
export function runRegionSeed(options: SeedOptions<RegionPlan>): Promise<RegionSeedResult> {
  const { seed, onLine } = options;
  return playSeed(options, {
    stream: "region plan",
    drawPlan: drawRegionPlan,
    start(plan, random) {
      const simulation = createSimulation({ seed, drain: createQuickDrain(), faults: plan.faults, trace: { onLine } });
      const run = new RegionRun(simulation, plan, random);
      const { history, world } = run;
      return {
        simulation,
        go: (durationMs) => run.go(durationMs),
        check: (isSettled, counter) => (isSettled ? checkRegions(history, plan, counter) : []),
        counts: () => ({
          sent: sum([...history.regions.values()].map(({ sent }) => sent.length)),
          stored: sum([...history.logs.values()].map((log) => log.length)),
          connects: sum(world.connects.values()),
          faults: run.faults,
        }),
      };
    },
  });
}

class RegionRun {
  readonly world: RegionWorld;
  readonly history: RegionHistory;
  faults: Readonly<Record<string, number>> = {};
  readonly #simulation: Simulation;
  readonly #plan: RegionPlan;
  readonly #random: Random;
  readonly #producers: ProducingWorker[] = [];
  readonly #consumers: ConsumingWorker[] = [];

  constructor(simulation: Simulation, plan: RegionPlan, random: Random) {
    this.#simulation = simulation;
    this.#plan = plan;
    this.#random = random;
    this.world = new RegionWorld(simulation, plan, random.fork("world"));
    this.history = new RegionHistory(plan.regions);
  }

  async go(durationMs: number): Promise<void> {
    const { world, history } = this;
    const simulation = this.#simulation;
    await simulation.finish(world.start());
    const application = this.#application();
    const consuming = [application.run(), ...this.#startConsumers()];
    await simulation.run(1_000);
    const producing = this.#startProducers();
    const ticker = simulation.clock.setTicker(LOOK_MS, () => this.#notePositions());
    await this.#injectFaults(durationMs);
    for (const producer of this.#producers) producer.stop();
    simulation.trace.note("run", "settling");
    await simulation.finish(Promise.all(producing), SETTLING_MS_MAX);
    await this.#settled("regions lack messages", () => this.#isReplicated());
    application.settleIn(this.#plan.regions[0] as string);
    await this.#subscriptionsFollow();
    await this.#settled("unacknowledged messages", () => this.#isConsumed());
    for (const worker of [application, ...this.#consumers]) worker.stop();
    await simulation.finish(Promise.all(consuming), SETTLING_MS_MAX);
    ticker.cancel();
    await this.#readLogs();
    history.connects = world.connects;
    await simulation.finish(world.close());
  }

  /** Stops a run in which messages circulate between the regions, because it would never end. */
  #checkGrowth(): void {
    const sent = [...this.history.regions.values()].reduce((sum, history) => sum + history.sent.length, 0);
    for (const region of this.#plan.regions) {
      const stored = this.world.topic(region)?.ledger.entriesAdded ?? 0;
      if (stored > ENTRIES_MIN + ENTRIES_PER_MESSAGE_MAX * sent) {
        throw new NotDone("nothingLoopsBack", `${region} has ${stored} entries, but only ${sent} messages were sent`);
      }
    }
  }

  #application(): TravellingWorker {
    const { world, history } = this;
    const { regions, stayMs, type } = this.#plan;
    return new TravellingWorker({
      clients: new Map(regions.map((region) => [region, world.client(region, "application")])),
      clock: this.#simulation.clock,
      random: this.#random.fork("application"),
      stayMs,
      type,
      history,
      note: this.#note,
    });
  }

  #startConsumers(): Promise<void>[] {
    return this.#plan.regions.map((region) => {
      const plan = this.#plan.consumers[region] as RegionPlan["consumers"][string];
      const worker = new ConsumingWorker(plan, this.#ports(region, "consumer"), this.#historyOf(region));
      this.#consumers.push(worker);
      return worker.run(() => undefined);
    });
  }

  #startProducers(): Promise<void>[] {
    return this.#plan.regions.flatMap((region) => {
      const ports = this.#ports(region, "producers");
      return (this.#plan.producers[region] ?? []).map((plan) => {
        const worker = new ProducingWorker(
          plan,
          { ...ports, random: this.#random.fork(plan.name) },
          this.#historyOf(region),
        );
        this.#producers.push(worker);
        return worker.run();
      });
    });
  }

  #ports(region: string, name: string) {
    const client = this.world.client(region, name);
    return { client, clock: this.#simulation.clock, random: this.#random.fork(`${region}/${name}`), note: this.#note };
  }

  async #injectFaults(durationMs: number): Promise<void> {
    const simulation = this.#simulation;
    const brokers = new Map(
      [...this.world.clusters].map(
        ([region, cluster]) =>
          [region, { simulation, cluster, down: new Set<string>(), crashes: { count: 0 } }] as const,
      ),
    );
    const random = this.#random.fork("faults");
    const context = { simulation, random, everyMs: this.#plan.faultEveryMs, world: this.world, brokers };
    const injector = new FaultInjector(context, REGION_FAULTS);
    this.faults = injector.counts;
    const injecting = injector.run();
    const ends = simulation.elapsedMs + durationMs;
    while (simulation.elapsedMs < ends) {
      await simulation.run(Math.min(LOOK_MS, ends - simulation.elapsedMs));
      this.#checkGrowth();
    }
    injector.stop();
    await simulation.finish(injecting);
  }

  /** Publishes further messages until the replicated subscription has passed all earlier ones in every region. */
  async #subscriptionsFollow(): Promise<void> {
    const simulation = this.#simulation;
    const ends = new Map(this.#plan.regions.map((region) => [region, this.world.topic(region)?.ledger.lastConfirmed]));
    const clients = this.#plan.regions.map((region) => [region, this.world.client(region, "last")] as const);
    const startMs = simulation.elapsedMs;
    const behind = (): string[] =>
      [...ends].filter(([region, end]) => !this.#hasPassed(region, end)).map(([region]) => region);
    for (let round = 0; behind().length > 0; round++) {
      this.#checkGrowth();
      if (simulation.elapsedMs - startMs > FOLLOWING_MS_MAX) {
        throw new NotDone("subscriptionsFollow", `never caught up in ${behind().join(", ")}`);
      }
      for (const [region, client] of clients) await simulation.finish(this.#sendLast(region, client, round));
      await simulation.run(LAST_MESSAGES_MS);
    }
    await this.#settled("regions lack the last messages", () => this.#isReplicated());
  }

  async #sendLast(region: string, client: ReturnType<RegionWorld["client"]>, round: number): Promise<void> {
    const text = `${region}-last/${round}`;
    await using producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    const { ledgerId, entryId, batchIndex } = await producer.send({ data: text, key: "last" });
    const outcome = { kind: "stored", place: { ledgerId, entryId, batchIndex } } as const;
    const name = `${region}-last`;
    this.#historyOf(region).sent.push({ topic: TOPIC, producer: name, lane: name, text, key: "last", outcome });
  }

  #hasPassed(region: string, end: { ledgerId: number; entryId: number } | undefined): boolean {
    const position = this.world.topic(region)?.subscriptions.get(REPLICATED)?.cursor.markDeleted;
    if (position === undefined || end === undefined) return false;
    return position.ledgerId > end.ledgerId || (position.ledgerId === end.ledgerId && position.entryId >= end.entryId);
  }

  #notePositions(): void {
    const atMs = this.#simulation.clock.monotonicMs();
    for (const region of this.#plan.regions) {
      const cursor = this.world.topic(region)?.subscriptions.get(REPLICATED)?.cursor;
      if (cursor !== undefined) this.history.positions.push({ region, atMs, markDeleted: cursor.markDeleted });
    }
  }

  #isReplicated(): boolean {
    return this.#plan.regions.every((region) => {
      const replication = this.world.topic(region)?.features.get(TopicReplication);
      return replication !== undefined && replication.replicators.size > 0 && replication.sends.isComplete;
    });
  }

  #isConsumed(): boolean {
    return this.#plan.regions.every((region) => {
      const { subscription } = this.#plan.consumers[region] as RegionPlan["consumers"][string];
      return this.world.topic(region)?.subscriptionStats(subscription)?.msgBacklog === 0;
    });
  }

  async #settled(what: string, done: () => boolean): Promise<void> {
    const simulation = this.#simulation;
    const ends = simulation.elapsedMs + SETTLING_MS_MAX;
    while (!done()) {
      this.#checkGrowth();
      if (simulation.elapsedMs > ends) throw new NotDone("everythingSettles", `${what}, after ${SETTLING_MS_MAX} ms`);
      await simulation.run(500);
    }
  }

  async #readLogs(): Promise<void> {
    for (const region of this.#plan.regions) {
      const messages = await readLog(this.#simulation, this.world.client(region, "checker"), TOPIC);
      const log = messages.map((message) => ({
        ...seenOf(TOPIC, message, this.#simulation.elapsedMs),
        from: message.replicatedFrom,
      }));
      this.history.logs.set(region, log);
      this.#historyOf(region).logs.set(TOPIC, log);
    }
  }

  #historyOf(region: string): History {
    return this.history.regions.get(region) as History;
  }

  readonly #note = (what: string): void => this.#simulation.trace.note("workload", what);
}
