import { NEVER } from "../../workers/worker-history.ts";
import type { ClientHistory, Stored } from "../client-history.ts";
import { RETURN_MS } from "./call-checkers.ts";
import { type Checker, incidentsIn, nameOf } from "./evidence.ts";

function copiesByLabel({ lives }: ClientHistory): Map<string, Stored[]> {
  const copies = new Map<string, Stored[]>();
  for (const one of lives.flatMap(({ messages }) => messages))
    copies.set(one.label, [...(copies.get(one.label) ?? []), one]);
  return copies;
}

/** An import with a name and deduplication stores each row once, however often it is killed and starts again. */
export const eachRowIsStoredOnce: Checker = function* (history, { plan, hasRowsLeft }) {
  if (plan.role !== "importer" || hasRowsLeft) return;
  const copies = copiesByLabel(history);
  for (let row = 0; row < plan.rows; row++) {
    const label = `${plan.name}#${row}`;
    const count = copies.get(label)?.length ?? 0;
    if (count !== 1) yield { text: `stores ${label} ${count} times`, atMs: NEVER, partition: "" };
  }
};

/** No cluster stores a message whose error says that it is not stored. An importer repeats its labels, so it is exempt. */
export const notStoredIsTrue: Checker = function* (history, { plan, rejections }) {
  if (plan.role === "importer" || rejections.length === 0) return;
  const copies = copiesByLabel(history);
  for (const { label, code, notStored, atMs } of rejections) {
    const [stored] = notStored ? (copies.get(label) ?? []) : [];
    if (stored === undefined) continue;
    const text = `is told with ${code} that ${label} is not stored, but there is ${nameOf(stored)}`;
    yield { text, atMs: Math.max(atMs, stored.storedMs), partition: stored.life.partition };
  }
};

/** With `blockIfQueueFull`, a publish rate rejects no send. Only a fault within its last `sendTimeoutMs` and 3 seconds can. */
export const slowBrokerIsNoFailure: Checker = function* (history, application) {
  const { plan, rejections } = application;
  if (!("blockIfQueueFull" in plan && plan.blockIfQueueFull)) return;
  for (const { label, code, atMs } of rejections) {
    const span = { fromMs: atMs - plan.sendTimeoutMs - RETURN_MS, untilMs: atMs };
    if (incidentsIn(history, application, span).some(({ effect }) => effect !== "none" && effect !== "freeze"))
      continue;
    yield { text: `sends ${label}, which fails with ${code} although the broker is only slow`, atMs };
  }
};

/** Every import and every burst ends. */
export const everyBurstEnds: Checker = (_history, { hasRowsLeft }) =>
  hasRowsLeft ? [{ text: "never finishes its rows", atMs: NEVER }] : [];
