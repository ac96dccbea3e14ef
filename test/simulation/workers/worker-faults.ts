import type { PulsarAdmin } from "@pulsewire/client/admin";
import { type Fault, type FaultContext, unlessCrashed } from "../fault-context.ts";
import type { FaultOf } from "../fault-injector.ts";
import { faultsOf } from "../faults.ts";
import { pick } from "../pick.ts";
import { sleep } from "../producing.ts";
import { ClientWorker } from "./client-worker.ts";
import type { Fleet } from "./fleet.ts";
import { NEVER } from "./worker-history.ts";
import { type FaultName, partitionsOf, subscriptionOf, TOPIC } from "./worker-plan.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** Time in ms until both ends have noticed a silent connection: a little more than two keep-alive intervals. */
export const SILENCE_MS = 65_000;

export interface WorkerFaultContext extends FaultContext {
  world: WorkerWorld;
  fleet: Fleet;
  admin: PulsarAdmin;
}

type WorkerFault = FaultOf<WorkerFaultContext>;

/** Returns a fault of the cluster simulation. @param afterMs How long its effects last after its end. */
function ofCluster(name: FaultName, afterMs = 0): WorkerFault {
  return (context, durationMs) =>
    context.world.during(name, "disruption", async () => {
      await (faultsOf(context)[name] as Fault)({ ...context, clients: context.fleet.nodes }, durationMs);
      await sleep(context.simulation.clock, afterMs);
    });
}

/**
 * Sends an operator's request, and records which jobs it removes.
 * @param keptMs The jobs of this last period stay.
 */
async function remove(
  context: WorkerFaultContext,
  surelyBeforeMs: number,
  keptMs: number,
  request: Promise<void>,
): Promise<void> {
  const { world } = context;
  const removal = { surelyBeforeMs, possiblyBeforeMs: NEVER, doneMs: NEVER };
  world.history.removals.push(removal);
  const confirmed = request.then(() => {
    removal.doneMs = world.nowMs;
    removal.possiblyBeforeMs = world.nowMs - keptMs + 1;
  });
  await unlessCrashed(context, confirmed);
}

const FAULTS: Readonly<Record<FaultName, WorkerFault>> = {
  workerJoins: async ({ fleet }) => fleet.grow(),
  workerDrains: ({ fleet, random }) => fleet.replace(random, (worker) => worker.stop("drain")),
  workerCloses: ({ fleet, random }) => fleet.replace(random, (worker) => worker.stop("close")),
  workerCrashes: async ({ fleet, random, world, simulation }, durationMs) => {
    const silent = random.float() < 0.1;
    await fleet.replace(random, async (worker) => {
      world.note(`${worker.record.name} crashes${silent ? " silently" : ""}`, "disruption", silent ? SILENCE_MS : 0);
      worker.kill(silent);
      await sleep(simulation.clock, durationMs);
    });
    if (silent) await sleep(simulation.clock, SILENCE_MS);
  },
  workerKilledInDrain: ({ fleet, random, world, simulation }, durationMs) =>
    fleet.replace(random, async (worker) => {
      const stopping = worker.stop(pick(random, ["drain", "drain", "close"] as const));
      await Promise.race([stopping, sleep(simulation.clock, durationMs / 4)]);
      if (worker.record.killedMs === NEVER) world.note(`${worker.record.name} crashes`, "disruption");
      worker.kill();
    }),
  workerPaused: ({ fleet, random, world, simulation }, durationMs) =>
    fleet.disturb(random, async ({ record: { name } }) => {
      world.note(`${name} is suspended`, "disruption", durationMs);
      simulation.pause(name);
      await sleep(simulation.clock, durationMs);
      simulation.resume(name);
    }),
  consumerPaused: ({ fleet, random, world, simulation }, durationMs) =>
    fleet.disturb(random, async (worker) => {
      if (!(worker instanceof ClientWorker)) return;
      world.note(`${worker.record.name} pauses its consumer`, "handover", durationMs);
      worker.consumer?.pause({ handlers: world.plan.defined });
      await sleep(simulation.clock, durationMs);
      worker.consumer?.resume();
    }),
  databaseDown: async ({ world, simulation }, durationMs) => {
    world.note("the database is down", "none", durationMs);
    world.outages++;
    await sleep(simulation.clock, durationMs);
    world.outages--;
  },
  backlogCleared: (context) => {
    const { world, admin } = context;
    world.note("the operator clears the backlog", "none");
    return remove(context, world.nowMs, 0, admin.subscriptions.skipAll(TOPIC, subscriptionOf(world.plan)));
  },
  messagesSkipped: (context) => {
    const { world, admin, random } = context;
    const count = 1 + random.integer(10);
    const topic = pick(random, partitionsOf(world.plan));
    world.note(`the operator skips ${count} entries of ${topic}`, "none");
    return remove(context, 0, 0, admin.subscriptions.skip(topic, subscriptionOf(world.plan), count));
  },
  messagesExpired: (context) => {
    const { world, admin, random } = context;
    const seconds = 1 + random.integer(5);
    world.note(`the operator expires messages older than ${seconds} s`, "none");
    const expiring = admin.subscriptions.expireMessages(TOPIC, subscriptionOf(world.plan), seconds);
    return remove(context, world.nowMs - seconds * 1000 - 1, seconds * 1000, expiring);
  },
  cursorReset: (context) => {
    const { world, admin, random } = context;
    const toMs = pick(random, [0, random.integer(Math.ceil(world.nowMs)), Math.floor(world.nowMs)]);
    return world.during(`the operator resets the cursor to ${toMs} ms`, "disruption", () =>
      remove(
        context,
        toMs - 1,
        world.nowMs - toMs,
        admin.subscriptions.resetCursor(TOPIC, subscriptionOf(world.plan), world.epochMs + toMs),
      ),
    );
  },
  cursorRewound: (context) => {
    const { world, admin } = context;
    return world.during("the operator resets the cursor to the start", "disruption", () =>
      unlessCrashed(context, admin.subscriptions.resetCursor(TOPIC, subscriptionOf(world.plan), world.epochMs)),
    );
  },
  workerSeeks: ({ fleet, random, world }) =>
    fleet.disturb(random, async (worker) => {
      const consumer = worker instanceof ClientWorker ? worker.consumer : undefined;
      if (consumer === undefined) return;
      worker.record.seeksMs.push(world.nowMs);
      await world.during(`${worker.record.name} resets the cursor to the start`, "disruption", () =>
        consumer.seek(world.epochMs),
      );
    }),
  topicUnloaded: ofCluster("topicUnloaded"),
  topicMoved: ofCluster("topicMoved"),
  namespaceUnloaded: ofCluster("namespaceUnloaded"),
  powerCut: ofCluster("powerCut"),
  brokerCrashed: ofCluster("brokerCrashed"),
  connectionsCut: ofCluster("connectionsCut"),
  clientCutOff: ofCluster("clientCutOff"),
  connectionsStalled: ofCluster("connectionsStalled", SILENCE_MS),
};

export function workerFaultsOf(names: readonly FaultName[]): Record<string, WorkerFault> {
  return Object.fromEntries(names.map((name) => [name, FAULTS[name]]));
}
