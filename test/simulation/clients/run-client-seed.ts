import type { Random } from "@pulsewire/runtime";
import { createQuickDrain } from "@pulsewire/runtime/node";
import { createSimulation } from "@pulsewire/simulator";
import { FaultInjector } from "../fault-injector.ts";
import { playSeed, type SeedOptions, type SeedResult } from "../seed-runner.ts";
import { Application, type Role } from "./application.ts";
import { checkClients, isComplete } from "./checkers/check-clients.ts";
import { clientFaultsOf } from "./client-faults.ts";
import { type ClientPlan, drawClientPlan } from "./client-plan.ts";
import { ClientWorld, EPOCH_MS } from "./client-world.ts";
import { bursterRole, importerRole } from "./roles/bulk-roles.ts";
import { consumerRole } from "./roles/consumer-role.ts";
import { ReaderRole } from "./roles/reader-role.ts";
import { leaderRole, senderRole } from "./roles/sender-roles.ts";
import { tableRole } from "./roles/table-role.ts";
import { Site } from "./site.ts";

/** Time for which the applications keep working after the last incident. */
const RECOVERY_MS = 8_000;
/** Maximum time to catch up. Covers the longest backoff, followed by the longest wait for new partitions. */
const PATIENCE_MS = 140_000;

export interface ClientSeedResult extends SeedResult<ClientPlan> {
  calls: number;
  delivered: number;
  gaps: number;
}

/** Runs a seed with readers, table views, consumers and producers under random faults, and then the checkers. */
export function runClientSeed(options: SeedOptions<ClientPlan>): Promise<ClientSeedResult> {
  const { seed, onLine } = options;
  return playSeed(options, {
    stream: "client plan",
    drawPlan: (random) => drawClientPlan(random, seed),
    start(plan, random) {
      const faults = {
        network: { delayMsMin: 0.1, delayMsMax: plan.networkDelayMsMax },
        remote: { delayMsMin: 0.2, delayMsMax: 1 },
      };
      const simulation = createSimulation({
        seed,
        drain: createQuickDrain(),
        startMs: EPOCH_MS,
        faults,
        trace: { onLine },
      });
      const world = new ClientWorld(simulation, plan);
      const run = new ClientRun(world, random.fork("faults"));
      const { applications } = world.history;
      const count = (kind: string): number =>
        applications.flatMap(({ observations }) => observations).filter((one) => one.kind === kind).length;
      return {
        simulation,
        go: (durationMs) => run.go(durationMs).finally(() => run.readStorage()),
        check: (isSettled, counter) => checkClients(world.history, isSettled, counter),
        counts: () => ({
          calls: applications.flatMap(({ calls }) => calls).length,
          delivered: count("message"),
          gaps: count("gap"),
          faults: run.faults,
        }),
      };
    },
  });
}

function roleOf(application: Application): Role {
  const { plan } = application.record;
  if (plan.role === "reader") return new ReaderRole(application, plan);
  if (plan.role === "consumer") return consumerRole(application, plan);
  if (plan.role === "table") return tableRole(application, plan.receiverQueueSize);
  if (plan.role === "sender") return senderRole(application, plan);
  if (plan.role === "leader") return leaderRole(application, plan);
  return plan.role === "importer" ? importerRole(application, plan) : bursterRole(application, plan);
}

class ClientRun {
  faults: Readonly<Record<string, number>> = {};
  readonly #world: ClientWorld;
  readonly #random: Random;
  readonly #sites: Site[] = [];

  constructor(world: ClientWorld, random: Random) {
    this.#world = world;
    this.#random = random;
  }

  async go(durationMs: number): Promise<void> {
    const world = this.#world;
    const sites = this.#sites;
    const { simulation, plan, history } = world;
    await world.issuer.listen(simulation);
    for (const name of plan.clusters) sites.push(await simulation.finish(Site.start(world, name)));
    for (let left = plan.hasBacklog ? 3 : 0; left > 0; left--) {
      await simulation.finish(Promise.all(sites.map(({ source }) => source.sendBurst())));
      await simulation.run(1_000);
    }
    const sending = Promise.all(sites.map(({ source }) => source.run()));
    const applications = plan.applications.map((own) => new Application(world, sites, own, roleOf));
    for (const application of applications) {
      history.applications.push(application.record);
      application.start(application.site);
    }
    await this.#disturb(applications, durationMs);
    world.phase = "quiet";
    await simulation.finish(sending);
    await this.#settle(applications);
  }

  readStorage(): void {
    for (const { storage } of this.#sites) storage.decode();
  }

  async #disturb(applications: readonly Application[], durationMs: number): Promise<void> {
    const world = this.#world;
    const { simulation, plan, history } = world;
    const context = {
      simulation,
      random: this.#random,
      everyMs: plan.faultEveryMs,
      world,
      sites: this.#sites,
      applications,
    };
    const injector = new FaultInjector(context, clientFaultsOf(plan.faults));
    this.faults = injector.counts;
    const injecting = injector.run();
    await simulation.run(durationMs);
    injector.stop();
    world.phase = "recovery";
    await simulation.finish(injecting);
    await simulation.run(Math.max(0, ...history.incidents.map(({ untilMs }) => untilMs - world.nowMs)) + RECOVERY_MS);
  }

  async #settle(applications: readonly Application[]): Promise<void> {
    const { simulation, history } = this.#world;
    simulation.trace.note("run", "settling");
    const limitMs = simulation.elapsedMs + PATIENCE_MS;
    for (let stepMs = 2_500; simulation.elapsedMs < limitMs; stepMs *= 2) {
      await simulation.run(stepMs);
      for (const { role } of applications) role.onSettling?.();
      this.readStorage();
      if (isComplete(history)) return;
    }
  }
}
