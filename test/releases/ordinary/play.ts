import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";
import { Application } from "./application.ts";
import type { BuiltClient } from "./built-client.ts";
import { EVENTS } from "./days.ts";
import type { Observations } from "./observations.ts";
import { DEAD_LETTERS, INVOICES, orderIn } from "./orders.ts";
import { type EventName, hasWay, type Plan } from "./plan.ts";
import { startPart } from "./programs.ts";
import { World } from "./world.ts";

/** The pause after an event. It outlasts the longest backoff, so that both versions meet the next event connected. */
const RECOVERY_MS = 70_000;
/** The pause before an event, in which failed orders become dead letters. */
const CALM_MS = 20_000;
/** The pauses between the trades from the start of an event on a busy day. */
const TRADE_PAUSES_MS = [0, 300, 1_400, 5_000, 10_000];
/** The interval at which a readiness probe asks the client. */
export const PROBE_MS = 500;
const DAY_MS_MAX = 24 * 3_600_000;
/** Each delay is fixed, so that only the clients differ between two runs. */
const FAULTS = { network: { delayMsMin: 1, delayMsMax: 1 }, remote: { delayMsMin: 0.5, delayMsMax: 0.5 } };

/** Runs a program through a day with one version of the client, on today's server and in virtual time. */
export async function play(plan: Plan, built: BuiltClient, onLine?: (line: string) => void): Promise<Observations> {
  const { brokers, events } = plan.day;
  const settings = Object.assign({}, ...events.map((name) => EVENTS[name].settings));
  const cluster = { brokers, bookies: 1, ensembleSize: 1, writeQuorum: 1, ackQuorum: 1, settings };
  const world = new World(plan, await startSimulatedCluster({ seed: 1, faults: FAULTS, cluster }), onLine);
  await world.simulation.finish(wholeDay(world, built), DAY_MS_MAX);
  return world.observed;
}

async function wholeDay(world: World, built: BuiltClient): Promise<void> {
  const { observed } = world;
  await world.open();
  const application = new Application(world, built);
  await start(world, application);
  await world.sendOrders(20);
  await calm(world);
  for (const name of world.plan.day.events) {
    world.note(`--- ${name} begins`);
    world.event = name;
    await Promise.all([EVENTS[name].happen(world), tradeDuring(world, name)]);
    world.event = undefined;
    world.note(`--- ${name} has ended`);
    await world.sleep(RECOVERY_MS);
    await calm(world);
  }
  for (const [key, value] of application.table) observed.table.set(key, orderIn(value).id);
  if (application.send !== undefined) observed.invoices = await world.valuesIn(INVOICES);
  observed.deadLetters = await world.valuesIn(DEAD_LETTERS);
}

async function start(world: World, application: Application): Promise<void> {
  const { observed, simulation } = world;
  // A worker with a backlog recovers and catches up first, so that its wait hides no delay of the day.
  const readyMs = simulation.elapsedMs + (hasWay(world.plan, "sick", "switched") ? 60_000 : 5_000);
  for (const plan of world.plan.program.parts) {
    const seen = { plan, orders: [], gaps: [] };
    observed.parts.push(seen);
    await startPart(application, seen);
  }
  // The day goes on at the same time, however long a version takes to start.
  await world.sleep(readyMs - simulation.elapsedMs);
  world.sendInvoices = (count) => {
    for (let left = count; left > 0; left--) sendInvoice(world, application);
  };
  const probe = (): void => {
    if (!application.client.health().ready) observed.unreadyMs += PROBE_MS;
    simulation.clock.setTimer(PROBE_MS, probe);
  };
  probe();
}

function sendInvoice({ observed, simulation, plan }: World, { send, onError }: Application): void {
  if (send === undefined) return;
  const id = observed.sends.length;
  const call: Observations["sends"][number] = { id, fromMs: simulation.elapsedMs };
  observed.sends.push(call);
  send({ id, key: `customer-${id % plan.day.keys}` }).then(() => {
    call.untilMs = simulation.elapsedMs;
  }, onError);
}

async function calm(world: World): Promise<void> {
  world.trade();
  await world.sleep(CALM_MS);
}

async function tradeDuring(world: World, event: EventName): Promise<void> {
  if (!world.plan.day.isBusy || event === "idleHour") return;
  for (const pauseMs of TRADE_PAUSES_MS) {
    await world.sleep(pauseMs);
    world.trade();
  }
}
