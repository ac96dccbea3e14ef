// Turns the observations of a run into numbers. For each of them, less is better.
import type { Dispatched, Observations, Seen, Stored } from "./observations.ts";
import { isPoison, masked } from "./orders.ts";
import type { SenderPlan } from "./plan.ts";

export type Measures = Readonly<Record<string, number>>;

export function measuresOf(observed: Observations): Measures {
  const { traffic } = observed;
  const asked: Record<string, number> = {};
  for (const { command } of traffic.requests) asked[`${command} requests`] = (asked[`${command} requests`] ?? 0) + 1;
  const ofParts = observed.parts.flatMap((seen) =>
    Object.entries(partMeasures(seen, observed)).map(([name, value]) => [`${seen.plan.role}: ${name}`, value]),
  );
  return {
    ...Object.fromEntries(ofParts),
    "orders held by a sick worker": observed.heldOrders,
    "calls while switched off": observed.callsWhileOff,
    errors: observed.errors.length,
    warnings: observed.warnings.length,
    "unready ms": observed.unreadyMs,
    connections: traffic.connections,
    "failed dials": traffic.failedDials,
    ...asked,
    "needless dispatched bytes": bytesOf(needlessEntries(observed)),
  };
}

/** Returns the dispatched entries beyond one copy for each part that wants them. */
export function needlessEntries({ parts, stored, traffic }: Observations): Dispatched[] {
  const receivers = parts.map(({ plan }) => plan).filter(({ role }) => role !== "sender");
  const fromStart = count(receivers, (plan) => !("start" in plan && plan.start === "Latest"));
  const placeOf = ({ ledgerId, entryId }: Stored | Dispatched): string => `${ledgerId}:${entryId}`;
  const wanted = new Map(stored.map((order) => [placeOf(order), order.isOld ? fromStart : receivers.length]));
  return traffic.entries.filter((entry) => {
    if (isCheck(entry)) return true;
    const copies = wanted.get(placeOf(entry)) ?? 0;
    wanted.set(placeOf(entry), copies - 1);
    return copies <= 0;
  });
}

/** Returns whether a request or an entry belongs to a temporary subscription with which the client checks a position. */
export function isCheck({ subscription }: { subscription: string }): boolean {
  return subscription.includes("-check-");
}

export function bytesOf(entries: readonly Dispatched[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes, 0);
}

function partMeasures(seen: Seen, observed: Observations): Measures {
  const { plan } = seen;
  if (plan.role === "sender") return senderMeasures(plan, observed);
  if (plan.role === "table") return { ...tableMeasures(observed), ...receivingMeasures(seen, observed) };
  const ofAll = { ...receivingMeasures(seen, observed), ...gapMeasures(seen, observed) };
  return plan.role === "worker" && plan.hasDeadLetters ? { ...ofAll, ...letterMeasures(seen, observed) } : ofAll;
}

function receivingMeasures(seen: Seen, observed: Observations): Measures {
  const { plan } = seen;
  const stored = new Map(observed.stored.map((order) => [order.id, order]));
  // A failed order returns later, by design.
  const calls = seen.orders.filter(({ id }) => !(plan.role === "worker" && plan.hasDeadLetters && isPoison(id)));
  const first = new Map(calls.toReversed().map(({ id, atMs }) => [id, atMs]));
  const newest = new Map<string, number>();
  let overtaken = 0;
  for (const id of new Set(calls.map((call) => call.id))) {
    const key = stored.get(id)?.key ?? "";
    if (id < (newest.get(key) ?? 0)) overtaken++;
    else newest.set(key, id);
  }
  const isLatest = "start" in plan && plan.start === "Latest";
  return {
    "missed messages": missedBy(seen, observed).length,
    "repeated messages": calls.length - first.size,
    "messages from before its start": count(observed.stored, ({ id, isOld }) => isLatest && isOld && first.has(id)),
    "messages out of order": plan.role === "worker" && plan.type === "Shared" ? 0 : overtaken,
  };
}

/** Returns the orders that a part should have seen, and has not. */
export function missedBy({ plan, orders }: Seen, { stored }: Observations): Stored[] {
  const ids = new Set(orders.map(({ id }) => id));
  const wantsHistory = "start" in plan && plan.start === "Earliest";
  return stored.filter(({ id, isOld }) => (wantsHistory || !isOld) && !ids.has(id));
}

/** Judges the reports by what the part has really missed. */
function gapMeasures(seen: Seen, observed: Observations): Measures {
  const lossy = new Set(missedBy(seen, observed).map(({ partition }) => partition));
  const unfounded = seen.gaps.filter(({ partition }) => !lossy.has(partition));
  return {
    "false gap reports": count(unfounded, ({ isCertain }) => isCertain),
    "doubts without a loss": count(unfounded, ({ isCertain }) => !isCertain),
    "unreported losses": count([...lossy], (lost) => !seen.gaps.some(({ partition }) => partition === lost)),
  };
}

function letterMeasures(seen: Seen, { deadLetters }: Observations): Measures {
  const failed = new Set(seen.orders.map(({ id }) => id).filter(isPoison));
  const stored = count([...failed], (id) => deadLetters.some((letter) => letter.id === id));
  return { "missing dead letters": failed.size - stored, "surplus dead letters": deadLetters.length - stored };
}

function tableMeasures({ stored, table, deletedKeys }: Observations): Measures {
  const newest = new Map(stored.toSorted((a, b) => a.id - b.id).map(({ key, id }) => [key, id]));
  return { "wrong keys": count([...newest], ([key, id]) => table.get(key) !== id), deletions: deletedKeys.length };
}

function senderMeasures({ masks }: SenderPlan, { sends, invoices }: Observations): Measures {
  const ids = new Set(invoices.map(({ id }) => id));
  return {
    "unconfirmed sends": count(sends, ({ untilMs }) => untilMs === undefined),
    "lost messages": count(sends, ({ id, untilMs }) => untilMs !== undefined && !ids.has(id)),
    "repeated messages": invoices.length - ids.size,
    "unmasked values": masks ? count(invoices, ({ key }) => key !== masked(key)) : 0,
  };
}

/** Returns how long each message has waited for each part, by the role and the message's id. */
export function delaysOf({ parts, stored, sends }: Observations): Map<string, number> {
  const delays = new Map<string, number>();
  const storedMs = new Map(stored.filter(({ isOld }) => !isOld).map(({ id, atMs }) => [id, atMs]));
  for (const { plan, orders } of parts) {
    for (const { id, atMs } of orders.toReversed()) {
      const fromMs = storedMs.get(id);
      if (fromMs !== undefined) delays.set(`${plan.role} ${id}`, atMs - fromMs);
    }
  }
  for (const { id, fromMs, untilMs } of sends) if (untilMs !== undefined) delays.set(`sender ${id}`, untilMs - fromMs);
  return delays;
}

export function count<T>(items: readonly T[], matches: (item: T) => boolean): number {
  return items.filter(matches).length;
}
