import { brokerDown, untilDone } from "../fault-context.ts";
import type { FaultOf, FaultTiming } from "../fault-injector.ts";
import { apart, moveTopic } from "../faults.ts";
import { pick } from "../pick.ts";
import { sleep } from "../producing.ts";
import { SILENCE_MS } from "../workers/worker-faults.ts";
import type { Application } from "./application.ts";
import { CONNECTION_TIMEOUT_MS, type FaultName, MAIN } from "./client-plan.ts";
import type { ClientWorld } from "./client-world.ts";
import type { Site } from "./site.ts";

const PARTITIONS_MAX = 4;
/** The longest time until a compaction has chosen its last message. */
const COMPACTION_MS = 300;

export interface ClientFaultContext extends FaultTiming {
  world: ClientWorld;
  sites: readonly Site[];
  applications: readonly Application[];
}

type ClientFault = FaultOf<ClientFaultContext>;
type FaultAt<T> = (victim: T, context: ClientFaultContext, durationMs: number) => Promise<void> | void;

/** Returns a fault of one running application. */
function ofApplication(fault: FaultAt<Application>): ClientFault {
  return async (context, durationMs) => {
    const application = pick(context.random, context.applications);
    if (application.isRunning) await fault(application, context, durationMs);
  };
}

/** Runs one change of a cluster at a time, so that the operator's requests always end. */
async function alone(sites: readonly Site[], work: () => Promise<void> | void): Promise<void> {
  if (sites.some(({ isBusy }) => isBusy)) return;
  for (const site of sites) site.isBusy = true;
  try {
    await work();
  } finally {
    for (const site of sites) site.isBusy = false;
  }
}

function ofSite(fault: FaultAt<Site>): ClientFault {
  return (context, durationMs) => {
    const site = pick(context.random, context.sites);
    return alone([site], () => fault(site, context, durationMs));
  };
}

/** Sometimes returns a duration that outlasts the time limits and lets a backoff grow. */
function stretched({ random }: FaultTiming, durationMs: number): number {
  return random.float() < 0.15 ? 20_000 + random.integer(50_000) : durationMs;
}

async function unreachable(site: Site, context: ClientFaultContext, durationMs: number): Promise<void> {
  const { world, simulation, applications, random } = context;
  world.note("refuses connections", "outage", { cluster: site.name }, durationMs);
  for (const node of site.brokerNodes) simulation.network.refuse(node, true);
  // The source keeps its connections.
  simulation.network.cut(
    site.brokerNodes,
    applications.map(({ name }) => name),
  );
  await sleep(simulation.clock, durationMs);
  for (const node of site.brokerNodes) simulation.network.refuse(node, false);
  for (const one of applications) if (one.isRunning && random.float() < 0.4) void one.reconnect();
}

const FAULTS: Readonly<Record<FaultName, ClientFault>> = {
  // The later cuts hit the steps of the reconnection.
  connectionsCut: ofApplication(({ name }, { world, simulation, random }) =>
    world.during("loses its connections", "blip", { application: name }, async () => {
      for (let left = pick(random, [1, 1, 4]); left > 0; left--) {
        await sleep(simulation.clock, 90 + random.float() * 12 * world.plan.networkDelayMsMax);
        simulation.network.cut(name);
      }
    }),
  ),
  connectionsStalled: ofApplication(({ name }, { world, simulation }) => {
    if (simulation.network.stall(name) > 0)
      world.note("has silent connections", "silence", { application: name }, SILENCE_MS);
  }),
  clientCutOff: ofApplication(({ name, site }, context, durationMs) => {
    // The simulated network does not repeat the first packet of a connection, so the last attempt runs into its limit.
    context.world.note(
      `is cut off from ${site.name}`,
      "outage",
      { application: name },
      durationMs + CONNECTION_TIMEOUT_MS,
    );
    return apart(context, name, site.brokerNodes, durationMs);
  }),
  processFrozen: ofApplication((application, context, durationMs) =>
    application.freeze("is frozen", stretched(context, durationMs)),
  ),
  loopBlocked: ofApplication((application, _context, durationMs) => {
    application.blockMs = durationMs;
  }),
  processRestarted: ofApplication((application, { random, sites }, durationMs) =>
    application.restart(random.float() < 0.3 ? pick(random, sites) : application.site, durationMs),
  ),
  clusterSwitched: ofApplication((application, context, durationMs) => {
    const { site } = application;
    if (context.world.plan.failover === "automatic")
      return alone([site], () => unreachable(site, context, 2_000 + durationMs));
    return application.switchTo(context.sites.find((other) => other !== site) as Site);
  }),
  clusterUnreachable: ofSite((site, context, durationMs) => unreachable(site, context, stretched(context, durationMs))),
  clusterWiped: ofSite((site, context) =>
    context.world.during("restarts without its data", "missing", { cluster: site.name }, async () => {
      await site.cluster.restore();
      site.storage.onWiped();
      for (const topic of site.partitions.keys()) await untilDone(context, () => site.create(topic));
    }),
  ),
  brokerCrashed: ofSite((site, { world, random }, durationMs) =>
    world.during("loses a broker", "outage", { cluster: site.name }, () =>
      brokerDown(site, random.integer(world.plan.brokers), durationMs),
    ),
  ),
  topicUnloaded: ofSite((site, { world, random }) => {
    const topic = pick(random, world.plan.topics);
    return world.during("is unloaded", "blip", { cluster: site.name, topic }, () => site.admin.topics.unload(topic));
  }),
  topicMoved: ofSite(async (site, context) => {
    const loaded = site.loaded("");
    if (loaded.length === 0) return;
    const { name } = pick(context.random, loaded);
    await context.world.during(`moves the bundle of ${name.localName}`, "blip", { cluster: site.name }, () =>
      moveTopic({ ...context, ...site }, name),
    );
  }),
  topicGrown: ({ world, sites, random }) =>
    alone(sites, async () => {
      const topic = pick(random, world.plan.topics);
      const count = Math.max(...sites.map(({ partitions }) => partitions.get(topic) ?? 0)) + 1;
      if (count > PARTITIONS_MAX) return;
      world.note(`grows to ${count} partitions`, "none", { topic });
      const growing = sites.map(async (site) => {
        site.partitions.set(topic, count);
        await site.admin.topics.updatePartitions(topic, count);
        site.source.renew(topic);
      });
      await Promise.all(growing);
    }),
  // A policy has no retention below a minute. An outage does not stop the trimming.
  topicTrimmed: async ({ sites, random }) => {
    const retentionMs = pick(random, [0, 1_000, 4_000]);
    for (const { ledger } of pick(random, sites).loaded("feed")) {
      ledger.configure({ retentionMs });
      const keepAll = (): void => ledger.configure({ retentionMs: -1 });
      void ledger.trim().then(keepAll, keepAll);
    }
  },
  topicCompacted: ofSite((site, { world }) => {
    world.note("is compacted", "compaction", { cluster: site.name, topic: MAIN }, COMPACTION_MS);
    return site.admin.topics.compact(MAIN);
  }),
  topicRecreated: ofSite((site, context, durationMs) => {
    const { world, random, simulation } = context;
    const topic = pick(random, world.plan.topics);
    return world.during("is deleted and created again", "missing", { cluster: site.name, topic }, async () => {
      await untilDone(context, () => site.delete(topic));
      await sleep(simulation.clock, pick(random, [0, durationMs]));
      if (world.plan.reshapes) {
        site.partitions.set(topic, 1 + random.integer(3));
        world.note(`gets ${site.partitions.get(topic)} partitions`, "none", { cluster: site.name, topic });
      }
      await untilDone(context, () => site.create(topic));
    });
  }),
  keysRotated: async ({ world, simulation, applications }) => {
    world.note("the issuer changes its key, and all connections end", "blip", {});
    // A token that has never worked looks like wrong credentials, so the client pauses before it asks for another one.
    if (world.nowMs - world.issuer.issuedMs < 8 * world.plan.networkDelayMsMax)
      world.note("a token is retired before its first use", "outage", {}, 2_000).allowance = "unusedToken";
    world.issuer.key++;
    simulation.network.cut(applications.map(({ name }) => name));
  },
  issuerDown: async ({ world, simulation }, durationMs) => {
    world.note("the issuer is down", "outage", {}, durationMs);
    world.issuer.outages++;
    await sleep(simulation.clock, durationMs);
    world.issuer.outages--;
  },
};

export function clientFaultsOf(names: readonly FaultName[]): Record<string, ClientFault> {
  return Object.fromEntries(names.map((name) => [name, FAULTS[name]]));
}
