// The sentences below the diagram. Each is derived from what the cluster and the workers have reported.
import type { SubscriptionType } from "@pulsewire/client";
import type { Worker } from "./crew.ts";
import type { Demo } from "./demo.ts";
import { nameOf } from "./scene.ts";
import { CUSTOMERS } from "./till.ts";

/** Returns the sentence about an action. It is asked again, until it returns no `Pending`. */
export type Story = () => string | Pending;

/** A sentence about an action whose effect is not complete yet. */
interface Pending {
  readonly soFar: string;
}

const ENSEMBLE_SIZE = 3;
/** The shop sends two orders per second, so these numbers of unsent orders mean a short and a long stop. */
const UNSENT = { short: 2, long: 10 };

const list = new Intl.ListFormat("en-GB");
const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Call this right after the broker was killed or restarted. `before` is the owner that the diagram showed, if any. */
export function brokerStory({ brokers, inspector, tally }: Demo, id: string, before: string | undefined): Story {
  const name = capitalized(nameOf("broker", id));
  const isDead = brokers.dead.has(id);
  const repeatedBefore = tally.counts.repeated;
  let roundEnd: number | undefined;
  return () => {
    const owner = inspector.placement?.owner;
    if (owner === undefined || brokers.dead.has(owner)) {
      return {
        soFar: `${name} is ${isDead ? "dead" : "back"}, and the orders wait until the topic has an owner again.`,
      };
    }
    const other = nameOf("broker", owner);
    if (!isDead) return `${name} is back, and ${owner === id ? "owns the topic" : `the topic stays on ${other}`}.`;
    if (before !== id && before !== owner) return `${name} is dead, and ${other} owns the topic.`;
    if (before !== id) return `${name} is dead, but nothing had to move, because ${other} owns the topic.`;
    const { handled, repeated } = tally.counts;
    const sentence = `${name} is dead, so the topic has moved to ${other}${repetitions(repeated - repeatedBefore)}.`;
    // The new owner delivers the repeated orders before the new ones.
    roundEnd ??= handled + CUSTOMERS.length;
    return handled < roundEnd ? { soFar: sentence } : sentence;
  };
}

function repetitions(count: number): string {
  if (count === 0) return "";
  const orders = count === 1 ? "1 order whose acknowledgement was" : `${count} orders whose acknowledgements were`;
  return `, which has repeated ${orders} not stored yet`;
}

/** Call this right after the bookie was killed or restarted. `before` is the ensemble that the diagram showed, if any. */
export function bookieStory({ bookies, inspector }: Demo, id: string, before: readonly string[] | undefined): Story {
  const name = capitalized(nameOf("bookie", id));
  const isDead = bookies.dead.has(id);
  return () => {
    const ensemble = inspector.placement?.ensemble;
    if (!isDead) {
      if (ensemble?.includes(id)) return `${name} is back, and belongs to the ledger's ensemble.`;
      const isWhole = ensemble?.every((bookie) => !bookies.dead.has(bookie));
      return isWhole ? `${name} is back as a spare, so nothing had to move.` : { soFar: `${name} is back.` };
    }
    if (bookies.living < ENSEMBLE_SIZE) return `${name} is dead, and too few bookies are left for three copies.`;
    if (ensemble === undefined) return { soFar: `${name} is dead, and no broker reports the ledger's ensemble.` };
    if (ensemble.includes(id)) return { soFar: `${name} is dead, and the ledger has not replaced it yet.` };
    if (before === undefined) return `${name} is dead, and the open ledger does not use it.`;
    if (!before.includes(id)) return `${name} is dead, but the open ledger does not use it, so its ensemble stays.`;
    if (ensemble.some((bookie) => bookies.dead.has(bookie))) {
      return { soFar: `${name} is dead, and the ledger is still looking for living bookies.` };
    }
    const added = ensemble.filter((bookie) => !before.includes(bookie)).map((bookie) => nameOf("bookie", bookie));
    return `${name} is dead, so the ensemble has changed, and new copies go to ${list.format(added)}.`;
  };
}

/** Call this right after the worker was started. */
export function startedWorkerStory({ crew, inspector, tally }: Demo, worker: Worker): Story {
  const { name } = worker;
  let roundEnd: number | undefined;
  return () => {
    if (!crew.isSettled) return { soFar: `${name} is joining the subscription.` };
    if (worker.isRejected) return rejection([worker]);
    // The outcome is known when each customer has ordered once more.
    roundEnd ??= tally.counts.handled + CUSTOMERS.length;
    if (tally.counts.handled < roundEnd) return { soFar: `${name} has joined the subscription.` };
    const taken = crew.customersOf(worker);
    if (taken.length > 0) return `${name} has joined, and got the latest orders of ${list.format(taken)}.`;
    const { activeWorker = name } = inspector.placement ?? {};
    return `${name} has joined${activeWorker === name ? ", but" : " as a standby, so"} no customer has moved to it.`;
  };
}

/** Call this right after the worker was killed. `customers` are those that the diagram showed on it before. */
export function killedWorkerStory({ crew, inspector }: Demo, { name }: Worker, customers: readonly string[]): Story {
  // The diagram knows a customer's worker only after that customer's next order.
  const knowsCustomers =
    crew.type === "Key_Shared" && new Set([...crew.keys.keys(), ...customers]).size === CUSTOMERS.length;
  return () => {
    if (!crew.isSettled) return { soFar: `${name} is leaving the subscription.` };
    const { activeWorker } = inspector.placement ?? {};
    const others = crew.workers.filter(({ open }) => open).map((other) => other.name);
    if (others.length === 0) return `${name} is dead, and no worker is left to take its orders.`;
    if (activeWorker === name) return { soFar: `${name} is leaving the subscription.` };
    if (!knowsCustomers) return `${name} is dead, and the orders go to ${activeWorker ?? list.format(others)}.`;
    if (customers.length === 0) return `${name} is dead, but it had no customers, so nothing had to move.`;
    const moves = crew.workers.flatMap((heir) => {
      const moved = customers.filter((customer) => crew.keys.get(customer) === heir);
      return moved.length === 0 ? [] : [`of ${list.format(moved)} to ${heir.name}`];
    });
    if (moves.length === 0) return { soFar: `${name} is dead, and no other worker has served its customers yet.` };
    const sentence = `${name} is dead, so the broker has given the orders ${moves.join(", and those ")}.`;
    return customers.every((customer) => crew.keys.has(customer)) ? sentence : { soFar: sentence };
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
    if (!crew.isSettled) return { soFar: `The workers are subscribing again, as ${crew.type}.` };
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

/** Follows an order until a worker has charged it, because the visitor can return its letter in the console. */
export function failureStory({ journeys, tally }: Demo, orderId: number): Story {
  const name = `Order ${orderId}`;
  return () => {
    const state = tally.stateOf(orderId);
    if (state === "handled") return `${name} was corrected, and a worker has charged it.`;
    if (state === "lost") return { soFar: `${name} is lost, because the subscription no longer has it.` };
    const failure = journeys.failures.get(orderId);
    if (failure?.isDeadLetter === false) {
      return { soFar: `${name} has an expired card, so attempt ${failure.attempts} has failed on ${failure.worker}.` };
    }
    if (state === "closed") return { soFar: `${name} is no longer a dead letter: it was returned or dismissed.` };
    if (failure === undefined) return { soFar: `${name} has an expired card, and waits for a worker.` };
    return { soFar: `${name} has failed ${failure.attempts} times, and is now a dead letter.` };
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
  if (till.problem !== undefined) return `The shop keeps trying to send an order. ${till.problem}`;
  return crew.problem === undefined ? "" : `A worker keeps trying to subscribe. ${crew.problem}`;
}
