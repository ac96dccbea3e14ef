import { TopicName } from "@pulsewire/protocol";
import { DISK_FAULTS } from "./disk-faults.ts";
import {
  type BrokerContext,
  bookiesDown,
  brokerDown,
  type Fault,
  type FaultContext,
  pickBookie,
  unlessCrashed,
} from "./fault-context.ts";
import type { FaultTiming } from "./fault-injector.ts";
import { OFFLOAD_FAULTS } from "./offload/offload-faults.ts";
import { pick } from "./pick.ts";
import { sleep } from "./producing.ts";
import { METADATA } from "./simulated-cluster.ts";
import { ORDERS } from "./transactions/transaction-plan.ts";

const brokerNames = ({ cluster }: FaultContext): string[] => cluster.brokers.map((_, i) => `broker-${i}`);

/** Cuts the links between two sides for a while. */
export async function apart(context: FaultTiming, a: string, b: string | string[], durationMs: number): Promise<void> {
  const { simulation, random } = context;
  const way = pick(random, ["both", "both", "there", "back"]);
  if (way === "both") simulation.links.partition(a, b);
  else if (way === "there") simulation.links.block(a, b);
  else simulation.links.block(b, a);
  await sleep(simulation.clock, durationMs);
  simulation.links.heal(a, b);
}

export async function standingStill(
  context: Pick<FaultTiming, "simulation">,
  node: string,
  durationMs: number,
): Promise<void> {
  const { simulation } = context;
  if (simulation.stateOf(node) !== "running") return;
  simulation.pause(node);
  await sleep(simulation.clock, durationMs);
  simulation.resume(node);
}

const FAULTS: Readonly<Record<string, Fault>> = {
  topicComesAndGoes: async (context, durationMs) => {
    const { simulation, transient } = context;
    const name = await transient.make();
    await sleep(simulation.clock, durationMs);
    await unlessCrashed(context, transient.remove(name));
  },
  zoneLost: async (context, durationMs) => {
    const { cluster, random, zones } = context;
    if (zones === 1) return;
    const zone = random.integer(zones);
    const inside = cluster.bookies.filter((_, i) => i % zones === zone).map(({ id }) => id);
    await bookiesDown(context, inside, durationMs);
  },
  bookieWiped: async (context, durationMs) => {
    const bookie = pickBookie(context);
    if (bookie === undefined || !context.mayHarm || context.harmed !== undefined || context.down.has(bookie)) return;
    context.harmed = bookie;
    await bookiesDown(context, [bookie], durationMs, true);
  },
  connectionsCut: async ({ simulation, random, clients }, durationMs) => {
    const client = pick(random, [clients[0] as string, ...clients]);
    const times = 1 + random.integer(6);
    for (let i = 0; i < times; i++) {
      simulation.network.cut(client);
      await sleep(simulation.clock, durationMs / times);
    }
  },
  connectionsStalled: async ({ simulation, random, clients }) => {
    simulation.network.stall(pick(random, clients));
  },
  clientCutOff: (context, durationMs) =>
    apart(context, pick(context.random, context.clients), brokerNames(context), durationMs),
  bookieCutOff: async (context, durationMs) => {
    const bookie = pickBookie(context);
    if (bookie !== undefined) await apart(context, bookie, brokerNames(context), durationMs);
  },
  bookiePaused: async (context, durationMs) => {
    const bookie = pickBookie(context);
    if (bookie !== undefined) await standingStill(context, bookie, durationMs);
  },
  bookieSlow: async ({ simulation, cluster, random }, durationMs) => {
    const { id } = pick(random, cluster.bookies);
    simulation.links.slow(id, 5 + random.integer(300));
    await sleep(simulation.clock, durationMs);
    simulation.links.slow(id, 0);
  },
  brokerPaused: (context, durationMs) => standingStill(context, pick(context.random, brokerNames(context)), durationMs),
  brokerCrashed: (context, durationMs) =>
    brokerDown(context, context.random.integer(context.cluster.brokers.length), durationMs),
  brokerForgotten: async ({ cluster, random }) => {
    cluster.faults.metadata.expireSession(`broker-${random.integer(cluster.brokers.length)}`);
  },
  brokerZombie: async (context, durationMs) => {
    const node = pick(context.random, brokerNames(context));
    const still = standingStill(context, node, durationMs);
    context.cluster.faults.metadata.expireSession(node);
    await still;
  },
  bookieCrashed: async (context, durationMs) => {
    const bookie = pickBookie(context);
    if (bookie !== undefined) await bookiesDown(context, [bookie], durationMs);
  },
  bookieFull: async (context, durationMs) => {
    const { cluster, simulation, down } = context;
    const bookie = pickBookie(context);
    if (bookie === undefined || down.has(bookie)) return;
    await using _filled = await cluster.faults.bookie(bookie).fill();
    await sleep(simulation.clock, durationMs);
  },
  metadataSlow: async ({ cluster, simulation, random }, durationMs) => {
    using _slow = cluster.faults.metadata.slow(random.integer(300));
    await sleep(simulation.clock, durationMs);
  },
  metadataCutOff: (context, durationMs) =>
    apart(context, pick(context.random, brokerNames(context)), METADATA, durationMs),
  metadataAway: async ({ simulation, cluster }, durationMs) => {
    cluster.metadata.available = false;
    await sleep(simulation.clock, durationMs);
    cluster.metadata.available = true;
  },
  answersLost: async ({ simulation }, durationMs) => {
    simulation.remoteFaults.answerLossProbability = 0.05;
    await sleep(simulation.clock, durationMs);
    simulation.remoteFaults.answerLossProbability = 0;
  },
  topicUnloaded: async (context) => {
    const topic = TopicName.parse(pick(context.random, context.topics));
    await unlessCrashed(context, context.cluster.admin.unloadTopic(topic));
  },
  topicMoved: (context) => moveTopic(context, TopicName.parse(pick(context.random, context.topics))),
  namespaceUnloaded: async (context) => {
    await unlessCrashed(context, context.cluster.admin.unloadNamespace("public/default"));
  },
};

/** Moves the bundle of a topic to a random broker, as a load manager does. */
export async function moveTopic(context: BrokerContext & FaultTiming, topic: TopicName): Promise<void> {
  const { admin } = context.cluster;
  if (admin.brokers.length === 0) return;
  const { brokerId } = pick(context.random, admin.brokers);
  const moving = admin.bundleOf(topic).then((range) => admin.unloadBundle(topic.namespace, range, brokerId));
  await unlessCrashed(context, moving);
}

/** Additional faults for a workload with transactions. */
const TRANSACTION_FAULTS: Readonly<Record<string, Fault>> = {
  coordinatorsUnloaded: async (context) => {
    await unlessCrashed(context, context.cluster.admin.unloadNamespace("pulsar/system"));
  },
  // An acknowledgement rarely meets a single unload, which takes only a few milliseconds.
  inputUnloadedRepeatedly: async (context) => {
    const topic = TopicName.parse(ORDERS);
    for (let i = 0; i < 8; i++) {
      if (i % 2 === 0) await moveTopic(context, topic);
      else await unlessCrashed(context, context.cluster.admin.unloadTopic(topic));
      await sleep(context.simulation.clock, 100 + context.random.integer(200));
    }
  },
};

/** Returns the faults that are possible in a run. */
export function faultsOf({ disks, transactional, objects }: FaultContext): Readonly<Record<string, Fault>> {
  return {
    ...FAULTS,
    ...(disks === undefined ? {} : DISK_FAULTS),
    ...(transactional ? TRANSACTION_FAULTS : {}),
    ...(objects === undefined ? {} : OFFLOAD_FAULTS),
  };
}
