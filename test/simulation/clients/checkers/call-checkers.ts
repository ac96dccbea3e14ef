import type { Allows } from "../../allowance-counter.ts";
import { timeOf } from "../../timeline-lines.ts";
import { NEVER } from "../../workers/worker-history.ts";
import type { ApplicationRecord, Call, ClientHistory, Incident, Span } from "../client-history.ts";
import { FLOOD_LIMIT_BYTES, PROBE_EVERY_MS } from "../client-plan.ts";
import { type Checker, clustersIn, copiesOf, incidentsIn, livesIn, nameOf, overlap } from "./evidence.ts";

/** The time in which a waiting call succeeds after the cluster's return. */
export const RETURN_MS = 3_000;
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
function obstaclesIn(history: ClientHistory, application: ApplicationRecord, span: Span, allows: Allows): Incident[] {
  const silences = history.incidents.filter(
    (one) => one.effect === "silence" && one.application === application.plan.name,
  );
  return [
    ...incidentsIn(history, application, span).filter(
      ({ effect, allowance }) =>
        ["outage", "blip", "freeze", "missing"].includes(effect) && (allowance === undefined || allows(allowance)),
    ),
    ...silences
      .map((silence) => ({ ...silence, untilMs: noticedMs(history, application, silence) }))
      .filter((one) => overlap(one, span) && allows("silentConnection")),
  ];
}

/** Returns the times in which a rival can hold the topic for which a leader waits. */
function rivalTenuresIn(history: ClientHistory, leader: ApplicationRecord, call: Call, allows: Allows): Span[] {
  if (leader.plan.role !== "leader" || call.what === "send") return [];
  const rivals = history.applications.filter((one) => one !== leader && one.plan.role === "leader");
  return rivals.flatMap((rival) => {
    const acquired = rival.calls.filter(({ what }) => what === "acquire");
    // A leader asks again as soon as it has released the topic.
    const tenures = acquired.flatMap(({ outcome, untilMs }, i) =>
      outcome === "ok" ? [{ fromMs: untilMs, untilMs: acquired[i + 1]?.fromMs ?? NEVER }] : [],
    );
    // A rival that cannot be reached can have the topic without knowing it.
    return [...tenures.filter((tenure) => overlap(tenure, call)), ...obstaclesIn(history, rival, call, allows)];
  });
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
function healthyMs(history: ClientHistory, application: ApplicationRecord, call: Call, allows: Allows): number {
  let longestMs = 0;
  let sinceMs = call.fromMs;
  const waits = [
    ...obstaclesIn(history, application, call, allows),
    ...rivalTenuresIn(history, application, call, allows),
  ];
  for (const { fromMs, untilMs } of waits.sort((a, b) => a.fromMs - b.fromMs)) {
    longestMs = Math.max(longestMs, fromMs - sinceMs);
    // `reconnect` makes one attempt, and does not wait for the end of an outage.
    if (call.what === "reconnect" && untilMs > call.fromMs + 1) return longestMs;
    sinceMs = Math.max(sinceMs, untilMs);
  }
  return Math.max(longestMs, call.untilMs - sinceMs);
}

/** On a healthy cluster, no call waits for more than 3 seconds, and no connection after `client.reconnect()`. */
export const callsAreQuick: Checker = function* (history, application, allows) {
  const entries = application.plan.role === "table" ? history.lives.flatMap(({ messages }) => messages).length : 0;
  for (const call of application.calls) {
    const waitedMs = call.outcome === "pending" ? 0 : healthyMs(history, application, call, allows);
    if (waitedMs <= RETURN_MS) continue;
    if (waitedMs <= RETURN_MS + 2 * entries * history.plan.networkDelayMsMax && allows("tableNeedsRoundTrips"))
      continue;
    if (isDeposed(history, application, call) && allows("deposedLeader")) continue;
    yield { text: `${textOf(call)}, and waits ${timeOf(waitedMs)} ms on a healthy cluster`, atMs: call.untilMs };
  }
};

/** A call fails only within 3 seconds of an outage, or for a deleted topic or a rival. A freeze is no cause. */
export const failuresHaveACause: Checker = function* (history, application, allows) {
  for (const call of application.calls) {
    if (["ok", "pending", "abandoned"].includes(call.outcome) || mayFail(history, application, call, allows)) continue;
    yield { text: `${textOf(call)}, which fails with ${call.outcome}`, atMs: call.untilMs };
  }
};

function mayFail(history: ClientHistory, application: ApplicationRecord, call: Call, allows: Allows): boolean {
  const { what, outcome, untilMs, detail, limitMs } = call;
  if (outcome === "InvalidConfiguration" && (what === "misuse" || hasGrown(history, call))) return true;
  if (application.plan.role === "leader" && detail !== "WaitForExclusive" && CONTENTION.includes(outcome)) return true;
  const fences = (other: Call): boolean => other.detail === "ExclusiveWithFencing" && overlap(other, call);
  const isFenced = outcome === "ProducerFenced" && history.applications.some(({ calls }) => calls.some(fences));
  if (isFenced && allows("fencingRejectsWaiters")) return true;
  if (outcome === "MemoryBufferIsFull" && application.calls.filter((other) => overlap(other, call)).length > 4)
    return true;
  const opening = openingOf(application, call);
  if (opening?.detail === "WaitForExclusive" && isDeposed(history, application, call) && allows("deposedLeader"))
    return true;
  const sinceOpen = incidentsIn(history, application, { fromMs: (opening ?? call).fromMs, untilMs });
  if (!EXHAUSTION.includes(outcome) && sinceOpen.some(({ effect }) => effect === "missing")) return true;
  if (usesDroppedPartition(history, application, call) && allows("droppedPartition")) return true;
  const together = application.calls.filter((one) => one.untilMs === untilMs);
  const firstMs = Math.min(...together.map((one) => one.fromMs));
  const fromMs = firstMs < call.fromMs && allows("timeoutRejectsLaterSends") ? firstMs : call.fromMs;
  const isShort = limitMs <= RETURN_MS && EXHAUSTION.includes(outcome);
  return obstaclesIn(history, application, { fromMs: fromMs - RETURN_MS, untilMs }, allows).some(({ effect }) =>
    effect === "blip" ? isShort && allows("shortSendTimeout") : effect !== "freeze",
  );
}

/** Returns whether a send can have gone to a partition that is gone, because a freeze has hidden the deletion. */
function usesDroppedPartition(history: ClientHistory, application: ApplicationRecord, call: Call): boolean {
  if (call.what !== "send" || call.outcome !== "TopicNotFound") return false;
  const existing = livesIn(history, application, call).map(({ partition }) => partition);
  return livesIn(history, application, { fromMs: 0, untilMs: call.fromMs }).some(
    ({ partition, untilMs }) =>
      !existing.includes(partition) &&
      runningMs(history, application, { fromMs: untilMs, untilMs: call.fromMs }) <= RETURN_MS,
  );
}

function openingOf({ calls }: ApplicationRecord, call: Call): Call | undefined {
  return calls.findLast((one) => ["open", "acquire"].includes(one.what) && one.fromMs <= call.fromMs);
}

/** Returns whether a rival has got the topic of a send, or had it on the other cluster. The leader then waits again. */
function isDeposed(history: ClientHistory, leader: ApplicationRecord, send: Call): boolean {
  const { what, untilMs } = send;
  const acquired = openingOf(leader, send);
  if (what !== "send" || acquired?.what !== "acquire") return false;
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

/** A send ends within `sendTimeoutMs` and 250 ms, without the time in which its process was frozen. */
export const limitsStartAtTheCall: Checker = function* (history, application, allows) {
  for (const call of application.calls) {
    const tookMs = runningMs(history, application, call);
    const isExtended = freezesIn(history, application, call).length > 0 && allows("limitAfterFreeze");
    const extraMs = isExtended ? Math.max(LATE_MS, call.limitMs / 8) : 0;
    if (call.outcome === "pending" || tookMs <= call.limitMs + extraMs + LATE_MS) continue;
    yield {
      text: `${textOf(call)} with a limit of ${call.limitMs} ms, and waits ${timeOf(tookMs)} ms`,
      atMs: call.untilMs,
    };
  }
};

/** Every call ends. This finds deadlocks too, because each leader releases its topic at the end. */
export const everyCallEnds: Checker = (_history, { calls }) =>
  calls
    .filter(({ outcome }) => outcome === "pending")
    .map((call) => ({ text: `${textOf(call)}, which never ends`, atMs: NEVER }));

/** A damaged position, one of another topic, and an id for several partitions are rejected. */
export const wrongStartsAreRejected: Checker = (_history, { calls }) =>
  calls
    .filter(({ what, outcome }) => what === "misuse" && outcome === "ok")
    .map(({ detail, untilMs }) => ({ text: `opens a reader at ${detail}`, atMs: untilMs }));

/** A confirmed message is stored at its id, in the order of its key. */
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

/** Timed-out messages do not fill the sockets beyond 1.5 times `memoryLimitBytes`. */
export const socketsAreBounded: Checker = function* (_history, { plan, socketBytesMax }) {
  // The limit does not count commands and headers.
  if (plan.role !== "sender" || plan.way !== "flood" || socketBytesMax <= 1.5 * FLOOD_LIMIT_BYTES) return;
  yield { text: `keeps ${socketBytesMax} bytes in its sockets, with a limit of ${FLOOD_LIMIT_BYTES}`, atMs: NEVER };
};

/** The quick attempts with which a backoff starts. */
const FIRST_ATTEMPTS = 8;

/** After eight quick attempts, a client connects at most once a second to an address that is down. */
export const outagesCauseNoStorm: Checker = function* (history, application, allows) {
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
    const hasProbes = history.plan.failover === "automatic" && allows("failoverProbes");
    const probes = hasProbes ? Math.ceil((outage.untilMs - outage.fromMs) / PROBE_EVERY_MS) : 0;
    if (most - probes <= seconds + FIRST_ATTEMPTS * Math.max(1, incidentsIn(history, application, outage).length))
      continue;
    yield { text: `connects ${most} times to one address in ${seconds.toFixed(0)} s`, atMs: outage.untilMs };
  }
};
