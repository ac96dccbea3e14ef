import { timeOf } from "../../timeline-lines.ts";
import { NEVER } from "../../workers/worker-history.ts";
import type { ApplicationRecord, Call, ClientHistory, Incident, Span } from "../client-history.ts";
import { FLOOD_LIMIT_BYTES } from "../client-plan.ts";
import { type Checker, clustersIn, copiesOf, incidentsIn, nameOf, overlap } from "./evidence.ts";

/** The time in which a waiting call succeeds after the cluster's return. */
const RETURN_MS = 3_000;
/** The time by which a call may exceed its limit. */
const LATE_MS = 250;
/** The client tests a silent connection for 2 s. The broker then tests the previous producer's connection for 5 s. */
const REPLACING_MS = 7_000;
/** The errors of a producer that competes with another one. */
const CONTENTION = ["ProducerFenced", "ProducerBusy"];
/** The errors of a call that has waited in vain. */
const EXHAUSTION = ["Timeout", "MemoryBufferIsFull"];

function textOf({ what, detail, fromMs }: Call): string {
  return `calls ${what} ${detail} at ${timeOf(fromMs)}`;
}

function sharedMs(a: Span, b: Span): number {
  return Math.max(0, Math.min(a.untilMs, b.untilMs) - Math.max(a.fromMs, b.fromMs));
}

function freezesIn(history: ClientHistory, application: ApplicationRecord, span: Span): Incident[] {
  return incidentsIn(history, application, span).filter(({ effect }) => effect === "freeze");
}

/** Returns the time of a span in which the process could run. */
function runningMs(history: ClientHistory, application: ApplicationRecord, span: Span): number {
  return freezesIn(history, application, span).reduce(
    (ms, freeze) => ms - sharedMs(freeze, span),
    span.untilMs - span.fromMs,
  );
}

/** Returns the incidents that can delay a call in a span. */
function obstaclesIn(history: ClientHistory, application: ApplicationRecord, span: Span): Incident[] {
  const silences = history.incidents.filter(
    (one) => one.effect === "silence" && one.application === application.plan.name,
  );
  return [
    ...incidentsIn(history, application, span).filter(({ effect }) =>
      ["outage", "blip", "freeze", "missing"].includes(effect),
    ),
    ...silences
      .map((silence) => ({ ...silence, untilMs: noticedMs(history, application, silence) }))
      .filter((one) => overlap(one, span)),
  ].sort((a, b) => a.fromMs - b.fromMs);
}

/** Returns when a silence must be over: after the keep-alive, or after the test that follows a sender's first timeout. */
function noticedMs(history: ClientHistory, application: ApplicationRecord, silence: Incident): number {
  const tests = application.plan.role === "sender" && history.plan.brokers === 1;
  const timeout = application.calls.find(
    ({ fromMs, outcome }) => tests && fromMs > silence.fromMs && outcome === "Timeout",
  );
  let untilMs = Math.min(silence.untilMs, (timeout?.untilMs ?? NEVER) + REPLACING_MS);
  for (const freeze of freezesIn(history, application, { fromMs: silence.fromMs, untilMs: NEVER })) {
    if (freeze.fromMs < untilMs) untilMs += freeze.untilMs - freeze.fromMs;
  }
  return untilMs;
}

/** Returns the longest part of a call without an obstacle. */
function healthyMs(history: ClientHistory, application: ApplicationRecord, call: Call): number {
  let longestMs = 0;
  let sinceMs = call.fromMs;
  for (const { fromMs, untilMs } of obstaclesIn(history, application, call)) {
    longestMs = Math.max(longestMs, fromMs - sinceMs);
    // `reconnect` makes one attempt, and does not wait for the end of an outage.
    if (call.what === "reconnect" && untilMs > call.fromMs + 1) return longestMs;
    sinceMs = Math.max(sinceMs, untilMs);
  }
  return Math.max(longestMs, call.untilMs - sinceMs);
}

export const callsAreQuick: Checker = function* (history, application) {
  // A leader waits for its rival.
  if (application.plan.role === "leader") return;
  // A table view can need a round trip for each entry.
  const entries = application.plan.role === "table" ? history.lives.flatMap(({ messages }) => messages).length : 0;
  for (const call of application.calls) {
    const waitedMs = call.outcome === "pending" ? 0 : healthyMs(history, application, call);
    if (waitedMs <= RETURN_MS + 2 * entries * history.plan.networkDelayMsMax) continue;
    yield { text: `${textOf(call)}, and waits ${timeOf(waitedMs)} ms on a healthy cluster`, atMs: call.untilMs };
  }
};

export const failuresHaveACause: Checker = function* (history, application) {
  for (const call of application.calls) {
    if (["ok", "pending", "abandoned"].includes(call.outcome) || mayFail(history, application, call)) continue;
    yield { text: `${textOf(call)}, which fails with ${call.outcome}`, atMs: call.untilMs };
  }
};

function mayFail(history: ClientHistory, application: ApplicationRecord, call: Call): boolean {
  const { what, outcome, untilMs, detail, limitMs } = call;
  if (outcome === "InvalidConfiguration" && (what === "misuse" || hasGrown(history, call))) return true;
  if (application.plan.role === "leader" && detail !== "WaitForExclusive" && CONTENTION.includes(outcome)) return true;
  // Fencing also rejects the producers that wait.
  const fences = (other: Call): boolean => other.detail === "ExclusiveWithFencing" && overlap(other, call);
  if (outcome === "ProducerFenced" && history.applications.some(({ calls }) => calls.some(fences))) return true;
  if (outcome === "MemoryBufferIsFull" && application.calls.filter((other) => overlap(other, call)).length > 4)
    return true;
  const opening = application.calls.findLast(
    (one) => ["open", "acquire"].includes(one.what) && one.fromMs <= call.fromMs,
  );
  if (what === "send" && opening?.detail === "WaitForExclusive" && isDeposed(history, application, opening, untilMs))
    return true;
  const sinceOpen = incidentsIn(history, application, { fromMs: (opening ?? call).fromMs, untilMs });
  if (!EXHAUSTION.includes(outcome) && sinceOpen.some(({ effect }) => effect === "missing")) return true;
  // A timeout also rejects the later messages of its partition.
  const fromMs = Math.min(...application.calls.filter((one) => one.untilMs === untilMs).map((one) => one.fromMs));
  return obstaclesIn(history, application, { fromMs: fromMs - RETURN_MS, untilMs }).some(({ effect }) =>
    effect === "blip" ? limitMs <= RETURN_MS && EXHAUSTION.includes(outcome) : effect !== "freeze",
  );
}

/** Returns whether a rival has got the topic, or had it on the other cluster. The leader then waits again, and so do its sends. */
function isDeposed(history: ClientHistory, leader: ApplicationRecord, acquired: Call, untilMs: number): boolean {
  const rivals = history.applications.filter((one) => one !== leader && one.plan.role === "leader");
  const tenure = { fromMs: acquired.untilMs, untilMs };
  return (
    clustersIn(leader, tenure).length > 1 ||
    rivals.some(({ calls }) =>
      calls.some((call) => call.outcome === "ok" && overlap(call, tenure) && call.untilMs <= untilMs),
    )
  );
}

/** Returns whether a topic got its second partition while a reader opened at an id. */
function hasGrown({ lives }: ClientHistory, { what, detail, untilMs }: Call): boolean {
  return (
    what === "open" &&
    detail.includes('"id"') &&
    lives.some(({ partition, fromMs }) => partition.endsWith("-1") && fromMs < untilMs + LATE_MS)
  );
}

export const limitsStartAtTheCall: Checker = function* (history, application) {
  for (const call of application.calls) {
    const tookMs = runningMs(history, application, call);
    // A limit that ends during a stall gives the broker another eighth of it.
    const extraMs = freezesIn(history, application, call).length > 0 ? Math.max(LATE_MS, call.limitMs / 8) : 0;
    if (call.outcome === "pending" || tookMs <= call.limitMs + extraMs + LATE_MS) continue;
    yield {
      text: `${textOf(call)} with a limit of ${call.limitMs} ms, and waits ${timeOf(tookMs)} ms`,
      atMs: call.untilMs,
    };
  }
};

/** Finds deadlocks too, because each leader releases its topic at the end. */
export const everyCallEnds: Checker = (_history, { calls }) =>
  calls
    .filter(({ outcome }) => outcome === "pending")
    .map((call) => ({ text: `${textOf(call)}, which never ends`, atMs: NEVER }));

export const wrongStartsAreRejected: Checker = (_history, { calls }) =>
  calls
    .filter(({ what, outcome }) => what === "misuse" && outcome === "ok")
    .map(({ detail, untilMs }) => ({ text: `opens a reader at ${detail}`, atMs: untilMs }));

export const receiptsAreTrue: Checker = function* (history, { receipts, calls }) {
  const orders = new Map(receipts.map((receipt) => [copiesOf(history, receipt)[0], receipt.order]));
  for (const receipt of receipts) {
    const atMs = (calls[receipt.order] as Call).untilMs;
    const [stored] = copiesOf(history, receipt);
    const ahead = stored?.life.messages
      .slice(0, stored.index)
      .find((one) => one.key === stored.key && (orders.get(one) ?? 0) > receipt.order);
    if (stored === undefined)
      yield {
        text: `has a receipt for ${receipt.label} at ${receipt.place}, where no cluster stored it`,
        atMs,
        partition: "",
      };
    else if (ahead !== undefined)
      yield { text: `stores ${nameOf(ahead)} before ${stored.label}`, atMs, partition: stored.life.partition };
  }
};

export const socketsAreBounded: Checker = function* (_history, { plan, socketBytesMax }) {
  // The limit does not count commands and headers.
  if (plan.role !== "sender" || plan.way !== "flood" || socketBytesMax <= 1.5 * FLOOD_LIMIT_BYTES) return;
  yield { text: `keeps ${socketBytesMax} bytes in its sockets, with a limit of ${FLOOD_LIMIT_BYTES}`, atMs: NEVER };
};

/** The quick attempts with which a backoff starts. */
const FIRST_ATTEMPTS = 8;

export const outagesCauseNoStorm: Checker = function* (history, application) {
  // The probes of an automatic failover are connections too.
  if (history.plan.failover === "automatic") return;
  for (const outage of history.incidents.filter(
    ({ effect, cluster }) => effect === "outage" && cluster !== undefined,
  )) {
    const addresses = application.connects
      .filter(({ atMs }) => atMs >= outage.fromMs && atMs <= outage.untilMs)
      .map(({ address }) => address);
    const most = Math.max(
      ...[...new Set(addresses)].map((address) => addresses.filter((one) => one === address).length),
    );
    const seconds = (outage.untilMs - outage.fromMs) / 1000;
    if (most <= seconds + FIRST_ATTEMPTS * Math.max(1, incidentsIn(history, application, outage).length)) continue;
    yield { text: `connects ${most} times to one address in ${seconds.toFixed(0)} s`, atMs: outage.untilMs };
  }
};
