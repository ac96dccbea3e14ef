// The sentences below the diagram. Each is derived from what the cluster and the workers have reported.
import type { SubscriptionType } from "@pulsewire/client";
import type { Worker } from "./crew.ts";
import type { Demo } from "./demo.ts";
import { nameOf, nodesOf } from "./scene.ts";
import { CUSTOMERS } from "./till.ts";

/**
 * Returns the sentence about an action. It is asked for as long as the sentence shows, so it remembers only what has
 * happened, and reads everything else from the present state.
 */
export type Story = () => string;

const ENSEMBLE_SIZE = 3;
/** The shop sends two orders per second, so these numbers of unsent orders mean a short and a long stop. */
const UNSENT = { short: 2, long: 10 };

const list = new Intl.ListFormat("en-GB");
const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns the living broker that owns the topic, if any. */
function ownerOf({ brokers, inspector }: Demo): string | undefined {
  const owner = inspector.placement?.owner;
  return owner === undefined || brokers.dead.has(owner) ? undefined : owner;
}

/** Returns whether the shop's orders reach the subscription. */
function isMoving(demo: Demo): boolean {
  return ownerOf(demo) !== undefined && demo.tally.unsent < UNSENT.short;
}

/** Call this right after the broker was killed or restarted. `before` is the owner that the diagram showed, if any. */
export function brokerStory(demo: Demo, id: string, before: string | undefined): Story {
  const { brokers, tally } = demo;
  const name = capitalized(nameOf("broker", id));
  const repeatedBefore = tally.counts.repeated;
  let roundEnd: number | undefined;
  let repeated = 0;
  return () => {
    const owner = ownerOf(demo);
    const isDead = brokers.dead.has(id);
    if (owner === undefined) {
      return `${name} is ${isDead ? "dead" : "back"}, and the orders wait until the topic has an owner again.`;
    }
    const other = nameOf("broker", owner);
    if (!isDead) return `${name} is back, and ${owner === id ? "owns the topic" : `the topic stays on ${other}`}.`;
    if (before !== id && before !== owner) return `${name} is dead, and ${other} owns the topic.`;
    if (before !== id) return `${name} is dead, but nothing had to move, because ${other} owns the topic.`;
    // The new owner delivers the repeated orders before the new ones. Later repetitions have other causes.
    const isInRound = roundEnd === undefined || tally.counts.handled < roundEnd;
    roundEnd ??= tally.counts.handled + CUSTOMERS.length;
    if (isInRound) repeated = tally.counts.repeated - repeatedBefore;
    return `${name} is dead, so the topic has moved to ${other}${repetitions(repeated)}.`;
  };
}

function repetitions(count: number): string {
  if (count === 0) return "";
  const orders = count === 1 ? "1 order whose acknowledgement was" : `${count} orders whose acknowledgements were`;
  return `, which has repeated ${orders} not stored yet`;
}

/** `before` is the ensemble that the diagram showed before the bookie was killed or restarted, if any. */
export function bookieStory({ bookies, inspector }: Demo, id: string, before: readonly string[] | undefined): Story {
  const name = capitalized(nameOf("bookie", id));
  return () => {
    const ensemble = inspector.placement?.ensemble;
    const isDead = bookies.dead.has(id);
    const start = `${name} is ${isDead ? "dead" : "back"}`;
    if (bookies.living < ENSEMBLE_SIZE) return `${start}, and too few bookies are alive for three copies.`;
    if (ensemble === undefined) return `${start}, and no broker reports the ledger's ensemble.`;
    if (ensemble.includes(id)) {
      return `${start}, and ${isDead ? "the ledger has not replaced it yet" : "belongs to the ledger's ensemble"}.`;
    }
    if (ensemble.some((bookie) => bookies.dead.has(bookie))) {
      return `${start}, and the ledger is still looking for living bookies.`;
    }
    if (!isDead || !before?.includes(id)) return `${start}, but the open ledger does not use it.`;
    const added = ensemble.filter((bookie) => !before.includes(bookie)).map((bookie) => nameOf("bookie", bookie));
    return `${start}, so the ensemble has changed, and new copies go to ${list.format(added)}.`;
  };
}

/** Call this right after the worker was started. */
export function startedWorkerStory(demo: Demo, worker: Worker): Story {
  const { crew, inspector, tally } = demo;
  const { name } = worker;
  let roundEnd: number | undefined;
  return () => {
    if (worker.isRejected) return rejection([worker]);
    if (!crew.isSettled) return `${name} is joining the subscription.`;
    if (!isMoving(demo)) return `${name} has started, but no new order reaches the subscription.`;
    const { activeWorker = name } = inspector.placement ?? {};
    if (activeWorker !== name) return `${name} has joined as a standby, so no customer has moved to it.`;
    // The customers of a Shared worker change with each order.
    if (crew.type === "Shared") return `${name} has joined, and Shared ${SHARING.Shared}.`;
    // The outcome is known when each customer has ordered once more.
    roundEnd ??= tally.counts.handled + CUSTOMERS.length;
    if (tally.counts.handled < roundEnd) return `${name} has joined the subscription.`;
    const taken = crew.customersOf(worker);
    if (taken.length === 0) return `${name} has joined, but no customer has moved to it.`;
    return `${name} has joined, and got the latest orders of ${list.format(taken)}.`;
  };
}

/** Call this right after the worker was killed. `customers` are those that the diagram showed on it before. */
export function killedWorkerStory(demo: Demo, { name }: Worker, customers: readonly string[]): Story {
  const { crew } = demo;
  // The diagram knows a customer's worker only after that customer's next order.
  const knowsCustomers =
    crew.type === "Key_Shared" && new Set([...crew.keys.keys(), ...customers]).size === CUSTOMERS.length;
  return () => {
    if (crew.workers.every(({ wish }) => wish !== "running")) {
      return `${name} is dead, and no worker is left to take its orders.`;
    }
    if (!isMoving(demo)) return `${name} is dead, and no new order reaches the subscription.`;
    const busy = nodesOf(demo).flatMap((node) => (node.kind === "worker" && node.state === "in-use" ? node.name : []));
    if (!crew.isSettled || busy.length === 0) return `${name} is dead, and no other worker has taken over yet.`;
    if (!knowsCustomers) return `${name} is dead, and the orders go to ${list.format(busy)}.`;
    if (customers.length === 0) return `${name} is dead, but it had no customers, so nothing had to move.`;
    const moves = crew.workers.flatMap((heir) => {
      const moved = customers.filter((customer) => crew.keys.get(customer) === heir);
      return moved.length === 0 ? [] : [`of ${list.format(moved)} to ${heir.name}`];
    });
    if (moves.length === 0) return `${name} is dead, and no other worker has served its customers yet.`;
    return `${name} is dead, so the broker has given the orders ${moves.join(", and those ")}.`;
  };
}

const SHARING: Record<SubscriptionType, string> = {
  Exclusive: "allows only one worker",
  Failover: "gives all orders to one worker while the others stand by",
  Shared: "deals the orders out to all workers",
  Key_Shared: "keeps each customer with one worker",
};

export function typeStory({ crew }: Demo): Story {
  return () => {
    if (!crew.isSettled) return `The workers are subscribing again, as ${crew.type}.`;
    const rejected = crew.workers.filter(({ isRejected }) => isRejected);
    if (rejected.length > 0) return rejection(rejected);
    const start = crew.workers.some(({ open }) => open) ? "The subscription is now" : "The next worker subscribes as";
    return `${start} ${crew.type}, which ${SHARING[crew.type]}.`;
  };
}

function rejection(workers: readonly Worker[]): string {
  const names = list.format(workers.map(({ name }) => name));
  return `The broker has rejected ${names} with ConsumerBusy, because Exclusive ${SHARING.Exclusive}.`;
}

/** Follows an order with an expired card, whose letter the visitor can return or dismiss in the console. */
export function failureStory({ journeys, tally }: Demo, orderId: number): Story {
  const name = `Order ${orderId}`;
  return () => {
    const state = tally.stateOf(orderId);
    if (state === "handled") return `${name} was corrected, and a worker has charged it.`;
    if (state === "lost") return `${name} is lost, because the subscription no longer has it.`;
    if (state === "dismissed") return `${name} was dismissed, so no worker gets it again.`;
    const failure = journeys.failures.get(orderId);
    if (failure?.isDeadLetter === false) {
      return `${name} has an expired card, so attempt ${failure.attempts} has failed on ${failure.worker}.`;
    }
    if (state !== "dead") return `${name} ${failure ? "was returned" : "has an expired card"}, and waits for a worker.`;
    return (
      `${name} has failed ${failure?.attempts ?? "several"} times, and is now a dead letter. Returned unchanged, it fails again. ` +
      'Open it in the console, choose Edit and resend, and set its card to "valid".'
    );
  };
}

/** Returns why orders are waiting, and how to go on. Returns an empty string if nothing is in their way. */
export function obstacleOf({ brokers, bookies, crew, tally, till }: Demo): string {
  if (brokers.living === 0) return "All brokers are dead, so the orders wait in the shop. Restart a broker to go on.";
  if (bookies.living < ENSEMBLE_SIZE && tally.unsent >= UNSENT.short) {
    return "Too many bookies are dead, so the orders wait in the shop. Restart bookies to go on.";
  }
  // With three living bookies, a new owner can still lack the two copies that it needs to recover the old ledger.
  if (bookies.dead.size > 1 && tally.unsent >= UNSENT.long) {
    return "The orders wait in the shop. If they keep waiting, restart a bookie, because the topic may need its copies.";
  }
  if (tally.isFull) return "The shop has paused, because too many orders are open. Start a worker, or reload the page.";
  if (crew.workers.every(({ wish }) => wish !== "running")) {
    return "No worker is running, so the orders wait in the subscription. Start a worker to go on.";
  }
  if (till.problem.text !== undefined) return `The shop keeps trying to send an order. ${till.problem.text}`;
  return crew.problem.text === undefined ? "" : `A worker keeps trying to subscribe. ${crew.problem.text}`;
}
