// The only ways in which a client may be worse than a release. Each limit follows from the plan where it can, so that a
// candidate cannot raise its own limit.
import { EVENTS } from "./days.ts";
import { bytesOf, count, isCheck, type Measures, measuresOf, missedBy, needlessEntries } from "./measures.ts";
import type { Dispatched, Observations, Seen, Stored } from "./observations.ts";
import { isPoison, SUBSCRIPTION } from "./orders.ts";
import { type EventName, hasWay, type PartPlan, type Plan } from "./plan.ts";
import { PROBE_MS } from "./play.ts";
import { SICK_MS } from "./programs.ts";

/** The same plan with two versions of the client. */
export interface Runs {
  readonly plan: Plan;
  /** The version of the baseline. */
  readonly release: string;
  readonly baseline: Observations;
  readonly candidate: Observations;
}

interface AcceptedDifference {
  readonly name: string;
  readonly reason: string;
  /** The releases that do not have this behaviour. */
  readonly against: readonly string[];
  /** Returns by how much the candidate may exceed the baseline in each measure. */
  allows(runs: Runs): Measures;
}

const V1 = "0.1.0+ef05bc8";
const V2 = "0.2.0";
const V3 = "0.3.0";
const V4 = "0.4.0";
const READERS = ["reader", "table"] as const;
const STALL = /has no connection|does not confirm sent messages|has ended after|cannot check for new/;
/** The start or the end of a disconnection, with its topic and its producer or subscription. */
const DISCONNECTION =
  /^(\S+?)(?:-partition-\d+)?: (?:(the producer|subscription \S+) has no connection|the disconnection has ended .*?, and (.+) resumes)/;

export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
  {
    name: "quick dials",
    reason: "A waiting program dials each unreachable broker every 1.5 s, and so is back at work earlier.",
    against: [V1],
    allows({ plan, baseline }) {
      const outages = baseline.unreachableMs > 0 ? cutsOf(plan) : 0;
      // The producers of `client.send` now reconnect before they are idle.
      const producers = plan.program.parts.some(({ way }) => way === "client.send") ? outages * partitionsOf(plan) : 0;
      // Each attempt first asks a broker that is up, which names the one that is not.
      const attempts = outages + Math.ceil((timesOf(plan, "brokerRestart") * plan.day.outageMs) / 1_500);
      const redirected = attempts * (plan.day.brokers - 1) * handlesOf(plan) * partitionsOf(plan);
      return {
        "failed dials": Math.ceil(baseline.unreachableMs / 1_500) * plan.day.brokers,
        connections: outages * (plan.day.brokers - 1),
        "PARTITIONED_METADATA requests": outages * handlesOf(plan),
        "LOOKUP requests": producers * plan.day.brokers + redirected,
        "PRODUCER requests": producers,
      };
    },
  },
  {
    name: "unready senders",
    reason:
      "These releases report ready while no send can connect. Today's client is unready then, and for a minute after a send has failed.",
    against: [V1, V2, V3, V4],
    allows({ plan, baseline }) {
      if (!hasWay(plan, "client.send") || baseline.unreachableMs === 0) return {};
      return { "unready ms": baseline.unreachableMs + (baseline.errors.length > 0 ? 60_000 * cutsOf(plan) : 0) };
    },
  },
  {
    name: "topic checks",
    reason: "A topic can have been replaced, so the client asks for its partitions and schemas whenever it attaches.",
    against: [V1],
    allows({ plan, baseline }) {
      const attachments = count(baseline.traffic.requests, ({ command, isRefused }) => {
        return !isRefused && (command === "SUBSCRIBE" || command === "PRODUCER");
      });
      const letters = plan.program.topicsAs === "definitions" ? baseline.deadLetters.length : 0;
      return {
        "PARTITIONED_METADATA requests": handlesOf(plan) * interruptionsOf(plan),
        "GET_SCHEMA requests": plan.program.topicsAs === "definitions" ? handlesOf(plan) + attachments + letters : 0,
        "GET_OR_CREATE_SCHEMA requests": interruptionsOf(plan) > 0 ? letters : 0,
      };
    },
  },
  {
    name: "readers' checks",
    reason:
      "To notice a loss, a reader asks for its position in each new ledger, and reads its last entry again after an " +
      "interruption. It needs temporary subscriptions only where a ledger can be gone.",
    against: [V1, V2],
    allows({ plan, baseline, candidate }) {
      const places = handlesOf(plan, READERS) * partitionsOf(plan);
      const returns = places * interruptionsOf(plan);
      const ledgers = handlesOf(plan, READERS) * new Set(baseline.stored.map(({ ledgerId }) => ledgerId)).size;
      const emptyPartitions = partitionsOf(plan) - new Set(baseline.stored.map(({ partition }) => partition)).size;
      const checksMax =
        plan.day.retention === "default"
          ? 3 * returns + ledgers
          : 2 * emptyPartitions * handlesOf(plan, READERS) * interruptionsOf(plan);
      const checks = Math.min(checksMax, checksOf(candidate, "reader"));
      // In doubt, a table view reads one entry to find out whether its topic is compacted.
      const doubts = Math.min(returns + ledgers, logged(candidate, /the table view keeps its keys/));
      return {
        "SUBSCRIBE requests": checks,
        "GET_LAST_MESSAGE_ID requests": 2 * places + returns + ledgers + checks,
        "needless dispatched bytes": bytesOf(rereadBy(candidate, "reader").slice(0, returns + doubts)),
      };
    },
  },
  {
    name: "start at the end",
    reason:
      "A reader that starts at the end and gets nothing reads the newest entry once, to recognise its position later.",
    against: [V1],
    allows({ plan, candidate }) {
      if (!plan.program.parts.some((part) => part.role === "reader" && part.start === "Latest")) return {};
      const history = candidate.stored.filter(({ isOld }) => isOld);
      history.sort((a, b) => a.ledgerId - b.ledgerId || a.entryId - b.entryId);
      const newest = [...new Map(history.map((order) => [order.partition, order])).values()];
      const checks = candidate.traffic.entries.filter(
        (entry) => isCheck(entry) && entry.subscription.startsWith("reader"),
      );
      const read = newest.flatMap((order) => checks.find((entry) => isSameEntry(entry, order)) ?? []);
      const subscriptions = Math.min(newest.length, checksOf(candidate, "reader"));
      return {
        "SUBSCRIBE requests": subscriptions,
        "GET_LAST_MESSAGE_ID requests": subscriptions,
        "needless dispatched bytes": bytesOf(read),
      };
    },
  },
  {
    name: "consumers' checks",
    reason:
      "A new connection can lead to another cluster, so a consumer reads its last entry through a temporary subscription. " +
      "An unload costs nothing.",
    against: [V1, V2],
    allows(runs) {
      const { plan, candidate } = runs;
      const places = handlesOf(plan, ["worker"]) * partitionsOf(plan);
      const returns = places * cutsOf(plan);
      const checks = Math.min((plan.day.retention === "default" ? 3 : 1) * returns, checksOf(candidate, SUBSCRIPTION));
      const isAlone = plan.program.parts.some((part) => "type" in part && part.type === "Exclusive");
      return {
        "SUBSCRIBE requests": checks,
        "GET_LAST_MESSAGE_ID requests": checks + (isAlone ? places : 0),
        // A partition that has received nothing waits for the check of another one.
        "longest delay ms": returns > 0 && plan.day.partitions > 0 ? 250 : 0,
        // The checks change the order in which two consumers return, and so which of them needs a partition's schema.
        "GET_SCHEMA requests": handlesOf(plan, ["worker"]) > 1 ? partitionsOf(plan) * cutsOf(plan) : 0,
        // That order also decides which of them gets a batch with several keys, and each consumer warns of that once.
        warnings:
          returns > 0 ? Math.min(handlesOf(plan, ["worker"]) - 1, loggedMore(runs, /batch with several keys/)) : 0,
        "needless dispatched bytes": bytesOf(rereadBy(candidate, SUBSCRIPTION).filter(isCheck).slice(0, returns)),
      };
    },
  },
  {
    name: "round trips",
    reason:
      "A message can wait for the answers to these checks, and a readiness probe can arrive meanwhile. Their timing also " +
      "decides which of two starting Shared workers fetches an entry and returns it.",
    against: [V1, V2],
    allows({ plan, baseline }) {
      const isShared = plan.program.parts.some(
        (part) => "type" in part && part.type === "Shared" && part.consumers > 1,
      );
      const history = baseline.stored.filter(({ isOld }) => isOld);
      const old = baseline.traffic.entries.filter((entry) => history.some((order) => isSameEntry(entry, order)));
      return {
        "longest delay ms": 25,
        "unready ms": PROBE_MS * interruptionsOf(plan),
        "needless dispatched bytes": isShared ? Math.max(0, ...old.map(({ bytes }) => bytes)) : 0,
      };
    },
  },
  {
    name: "doubts",
    reason:
      "Without a retention, a reader that was away cannot always know whether a deleted ledger had messages for it. " +
      "It says so, and checks the number of partitions.",
    against: [V1, V2],
    allows({ plan, candidate }) {
      const reports = plan.day.retention === "default" ? partitionsOf(plan) * interruptionsOf(plan) : 0;
      const warnings = logged(candidate, /messages (may be|are) missing/);
      return {
        "reader: doubts without a loss": reports,
        "PARTITIONED_METADATA requests": handlesOf(plan, READERS) * reports,
        warnings: Math.min(warnings, handlesOf(plan, READERS) * reports),
      };
    },
  },
  {
    name: "logged losses",
    reason: "A consumer warns if its subscription has passed messages that it never got.",
    against: [V1, V2],
    allows({ candidate }) {
      const missed = candidate.parts.flatMap((seen) => (seen.plan.role === "worker" ? missedBy(seen, candidate) : []));
      const losses = new Set(missed.map(({ event, partition }) => `${event} ${partition}`)).size;
      return { warnings: Math.min(losses, logged(candidate, /has passed entries/)) };
    },
  },
  {
    name: "dead-letter check",
    reason: "Each consumer tries its dead-letter topic once, to report a missing permission early.",
    against: [V1],
    allows({ plan, candidate }) {
      const hasDeadLetters = plan.program.parts.some((part) => part.role === "worker" && part.hasDeadLetters);
      const checks = hasDeadLetters ? handlesOf(plan, ["worker"]) : 0;
      return {
        "LOOKUP requests": checks * plan.day.brokers,
        "PARTITIONED_METADATA requests": checks,
        "PRODUCER requests": checks,
        "SUBSCRIBE requests": Math.min(checks, checksOf(candidate, "dead-letters")),
      };
    },
  },
  {
    name: "logged stalls",
    reason:
      "The log reports each failed attempt, each dead letter, and the start, the duration and the end of a long wait.",
    against: [V1],
    allows(runs) {
      const { plan, baseline, candidate } = runs;
      const stalls = logged(candidate, STALL);
      const letters = logged(candidate, /is now a dead letter/);
      // A failed check for new partitions is repeated, and each one tries for about 30 s.
      const checksMax = handlesOf(plan, ["worker", ...READERS]) * Math.floor(baseline.unreachableMs / 30_000);
      const checks = Math.min(checksMax, loggedMore(runs, /cannot check for new/));
      const stallsMax = 6 * handlesOf(plan) * plan.day.events.length + checks;
      const failures = loggedMore(runs, /the handler failed/);
      const failuresMax = count(
        baseline.parts.flatMap(({ orders }) => orders),
        ({ id }) => isPoison(id),
      );
      const ofHandlers = Math.min(letters, baseline.deadLetters.length) + Math.min(failures, failuresMax);
      return { warnings: Math.min(stalls, stallsMax) + ofHandlers };
    },
  },
  {
    name: "each disconnection",
    reason:
      "This release only counts disconnections after the third. Today's client names the start and the end for each " +
      "topic and subscription, as Java warns for each producer and consumer that cannot reconnect.",
    against: [V2],
    allows({ plan, baseline, candidate }) {
      const before = disconnectionsOf(baseline);
      let warnings = 0;
      for (const [subject, lines] of disconnectionsOf(candidate))
        warnings += Math.max(0, Math.min(lines, cutsOf(plan)) - (before.get(subject) ?? 0));
      return { warnings };
    },
  },
  {
    name: "outlasted subscribe rate",
    reason:
      "A subscribe rate ends the consumers and readers of these releases. One that waits and resumes asks for more.",
    against: [V1, V2],
    allows({ plan, baseline, candidate }) {
      const ended = logged(baseline, /will not reconnect.*subscribe rate/);
      if (ended === 0) return {};
      const places = handlesOf(plan, ["worker", ...READERS]) * partitionsOf(plan);
      // A backoff from 100 ms makes 9 attempts in the rate's period.
      const attempts = 12 * places;
      // A worker that goes on stores more dead letters. Its producer has reconnected, so it registers their schema again.
      const letters =
        plan.program.topicsAs === "definitions" ? candidate.deadLetters.length - baseline.deadLetters.length : 0;
      return {
        "LOOKUP requests": attempts * plan.day.brokers,
        "SUBSCRIBE requests": attempts,
        "PARTITIONED_METADATA requests": 3 * handlesOf(plan),
        "GET_SCHEMA requests": 2 * places,
        "GET_OR_CREATE_SCHEMA requests": Math.min(letters, handlesOf(plan, ["worker"]) * interruptionsOf(plan)),
        // A failed stream closes its own consumer, so these releases report ready without one. The rate lasts 40 s more.
        "unready ms": hasWay(plan, "switched") ? 40_000 : 0,
        warnings: Math.min(attempts, logged(candidate, /subscribe rate|disconnected|has ended after/)),
      };
    },
  },
  {
    name: "first refusal",
    reason:
      "A refusal starts a backoff of its own, which adds one attempt after 100 ms. A refused lookup goes to the next host.",
    against: [V1, V2],
    allows({ plan, baseline }) {
      const letterProducers = Math.min(baseline.deadLetters.length, handlesOf(plan, ["worker"]));
      const lookups = timesOf(plan, "lookupsRefused");
      const producers = timesOf(plan, "quotaHoldsProducers") * handlesOf(plan, ["sender"]) * partitionsOf(plan);
      return {
        "LOOKUP requests":
          lookups * (handlesOf(plan) * partitionsOf(plan) + letterProducers) + producers * plan.day.brokers,
        "PRODUCER requests": producers,
        connections: lookups * (plan.day.brokers - 1),
        "longest delay ms": lookups + producers > 0 ? 100 : 0,
      };
    },
  },
  {
    name: "waiting sends",
    reason:
      "While a send waits, its producer asks every second whether a quota still holds, and the client compares a silent " +
      "connection with a new one every 10 s. These attempts also move the later ones of an idle producer.",
    against: [V1],
    allows({ plan }) {
      const senders = handlesOf(plan, ["sender"]);
      // The sends wait for 10 s under the quota, or for 75 s on a busy day, and for 45 s under the publish rate.
      const quotas = timesOf(plan, "quotaHoldsProducers");
      const attempts = (plan.day.isBusy ? 76 : 11) * senders * partitionsOf(plan) * quotas;
      // Both clients wait for up to 60 s once an outage has outlasted all sends.
      const long = quotas + (plan.day.isBusy ? timesOf(plan, "messageExpiry", "subscriptionExpiry", "quotaEvicts") : 0);
      const connections = 5 * senders * plan.day.brokers * timesOf(plan, "publishRate");
      return {
        "LOOKUP requests": attempts * plan.day.brokers,
        "PRODUCER requests": attempts,
        connections,
        "unready ms": 60_000 * senders * long,
        // A send moves the attempts of its producer after refused lookups too, as in "backoff after refusals".
        "longest delay ms": senders > 0 && timesOf(plan, "lookupsRefused") > 0 ? 10_000 - 4_500 : 0,
      };
    },
  },
  {
    name: "backoff after refusals",
    reason: "This release asks an overloaded broker every second. A client that backs off resumes later.",
    against: [V2],
    allows({ plan }) {
      // The attempts of a doubling backoff come after 12 s and 24.3 s, and the refusals last 20 s.
      // A send moves the attempts of its producer, up to its own time limit.
      const laterMs = handlesOf(plan, ["sender"]) > 0 ? 10_000 : 4_500;
      const refusals = timesOf(plan, "lookupsRefused");
      return { "unready ms": refusals * laterMs, "longest delay ms": refusals > 0 ? laterMs : 0 };
    },
  },
  {
    name: "order after lost acknowledgements",
    reason:
      "Pulsar ignores the acknowledgements that reach it after it has closed a consumer. A later one could then let an " +
      "older message of its key return alone, so a worker that orders by key drops the group that it has not sent.",
    against: [V1],
    allows({ plan, baseline, candidate }) {
      const ordersByKey = ({ plan }: Seen): boolean => "type" in plan && plan.type === "Key_Shared";
      const orders = baseline.parts.find(ordersByKey)?.orders ?? [];
      const duringEvents = new Set(baseline.stored.filter(({ event }) => event !== undefined).map(({ id }) => id));
      const timesMs = orders.filter(({ id }) => duringEvents.has(id)).map(({ atMs }) => atMs);
      // A group collects the acknowledgements of 100 ms.
      const groups = timesMs.map((fromMs) => count(timesMs, (ms) => ms >= fromMs && ms < fromMs + 100));
      const repeats = Math.max(0, ...groups) * interruptionsOf(plan);
      const repeated = Math.min(repeats, measuresOf(candidate)["worker: repeated messages"] ?? 0);
      return {
        "worker: repeated messages": repeats,
        "needless dispatched bytes": bytesOf(
          rereadBy(candidate, SUBSCRIPTION)
            .filter((entry) => !isCheck(entry))
            .slice(0, repeated),
        ),
      };
    },
  },
  {
    name: "no replay after expiry",
    reason:
      "This release starts an expired Latest subscription at the first message. Today's client starts at the end, as " +
      "Java does, and so misses what was sent while it was away.",
    against: [V2],
    allows({ plan, candidate }) {
      if (!plan.program.parts.some((part) => part.role === "worker" && part.start === "Latest")) return {};
      if (timesOf(plan, "subscriptionExpiry") === 0) return {};
      // The replay also brought back the messages that had expired or were evicted before.
      const away: (EventName | undefined)[] = ["subscriptionExpiry", "messageExpiry", "quotaEvicts"];
      const missed = candidate.stored.filter(({ event }) => away.includes(event));
      return {
        "worker: missed messages": missed.length,
        "worker: unreported losses": new Set(missed.map(({ partition }) => partition)).size,
      };
    },
  },
  {
    name: "untried messages",
    reason:
      "This release pauses a worker after a few connection errors, even if only some messages cause them. Today's " +
      "client tries 100 messages and then five a second, so that such messages cannot stop a healthy worker.",
    against: [V2],
    allows: ({ plan }) => (hasWay(plan, "sick") ? { "orders held by a sick worker": 100 + (5 * SICK_MS) / 1_000 } : {}),
  },
  {
    name: "watched failures",
    reason:
      "While failed messages wait, a consumer asks every 2 s whether an operator has skipped them. If it receives " +
      "nothing, as a slowed worker does, it also asks whether the broker's limit is the cause.",
    against: [V1, V2, V3],
    allows({ plan, release }) {
      // The first call after the outage comes within 15 s.
      const checks = hasWay(plan, "sick") ? partitionsOf(plan) * Math.ceil((SICK_MS + 15_000) / 2_000) : 0;
      return { "GET_LAST_MESSAGE_ID requests": release === V3 ? 0 : checks, "CONSUMER_STATS requests": checks };
    },
  },
  {
    name: "division of orders",
    reason:
      "A sick worker takes another share of the backlog, which changes who gets the later orders. After an " +
      "interruption, both workers can then need the schema where one did, and that takes a round trip.",
    against: [V3],
    allows({ plan }) {
      if (!hasWay(plan, "sick") || plan.program.topicsAs === "names") return {};
      const schemas = partitionsOf(plan) * interruptionsOf(plan);
      return { "GET_SCHEMA requests": schemas, "longest delay ms": schemas > 0 ? 2 : 0 };
    },
  },
  {
    name: "returned backlog",
    reason:
      "This release keeps working on what it has fetched after a stream is switched off. Today's client returns " +
      "these messages, so the broker dispatches them once more.",
    against: [V3],
    allows: ({ plan, baseline }) =>
      hasWay(plan, "switched") ? { "needless dispatched bytes": historyBytesOf(baseline) } : {},
  },
  {
    name: "resting producers",
    reason:
      "Pulsar creates a deleted topic again for a producer that registers, and 4.0 even its deleted partitions. After an " +
      "interruption, an idle producer therefore waits for its next message, which first counts the partitions and looks them up.",
    against: [V1, V2, V3],
    allows({ plan, baseline, candidate }) {
      const senders = count(plan.program.parts, ({ way }) => way === "client.send");
      const letterWriters = baseline.deadLetters.length > 0 ? handlesOf(plan, ["worker"]) : 0;
      const returns = (senders + letterWriters) * interruptionsOf(plan);
      if (returns === 0) return {};
      // A broker that refuses lookups also refuses the count, which is then repeated in their place.
      const refused = count(baseline.traffic.requests, ({ command, isRefused }) => isRefused && command === "LOOKUP");
      const refusedReturns = logged(candidate, /producer disconnected: (?!Connection)/);
      return {
        "PARTITIONED_METADATA requests": returns + refused,
        "LOOKUP requests": returns * partitionsOf(plan) * plan.day.brokers,
        "longest delay ms": 25,
        warnings: Math.min(refusedReturns, returns * partitionsOf(plan)),
      };
    },
  },
];

function logged({ warnings }: Observations, pattern: RegExp): number {
  return count(warnings, (text) => pattern.test(text));
}

/** Returns how many more of these warnings the candidate has logged than the baseline, or 0. */
function loggedMore({ baseline, candidate }: Runs, pattern: RegExp): number {
  return Math.max(0, logged(candidate, pattern) - logged(baseline, pattern));
}

/** Counts the lines about starts, and those about ends, for each topic and its producer or subscription. */
function disconnectionsOf({ warnings }: Observations): Map<string, number> {
  const counts = new Map<string, number>();
  for (const text of warnings) {
    const subject = DISCONNECTION.exec(text)?.slice(1).join();
    if (subject !== undefined) counts.set(subject, (counts.get(subject) ?? 0) + 1);
  }
  return counts;
}

/** Returns the number of temporary subscriptions for the subscriptions whose names start with a text. */
function checksOf({ traffic }: Observations, start: string): number {
  const subscribing = traffic.requests.filter(({ command }) => command === "SUBSCRIBE");
  return count(subscribing, (request) => isCheck(request) && request.subscription.startsWith(start));
}

/** Returns the needless entries of these subscriptions, without those from before the program's start. */
function rereadBy(observed: Observations, start: string): Dispatched[] {
  const old = observed.stored.filter(({ isOld }) => isOld);
  const entries = needlessEntries(observed).filter(({ subscription }) => subscription.startsWith(start));
  return entries.filter((entry) => !old.some((order) => isSameEntry(entry, order)));
}

/** Returns the size of the dispatched entries from before the program's start, each counted once. */
function historyBytesOf({ stored, traffic }: Observations): number {
  const old = stored.filter(({ isOld }) => isOld);
  return bytesOf([
    ...new Set(old.flatMap((order) => traffic.entries.find((entry) => isSameEntry(entry, order)) ?? [])),
  ]);
}

function isSameEntry(entry: Dispatched, order: Stored): boolean {
  return entry.ledgerId === order.ledgerId && entry.entryId === order.entryId;
}

function cutsOf({ day }: Plan): number {
  return day.events.reduce((sum, name) => sum + (EVENTS[name].cuts ?? 0), 0);
}

function interruptionsOf(plan: Plan): number {
  return plan.day.events.reduce((sum, name) => sum + (EVENTS[name].unloads ?? 0), cutsOf(plan));
}

function timesOf({ day }: Plan, ...names: EventName[]): number {
  return count(day.events, (name) => names.includes(name));
}

function partitionsOf({ day }: Plan): number {
  return Math.max(1, day.partitions);
}

/** Returns the number of consumers, readers, table views and producers, or only of those with certain roles. */
function handlesOf({ program }: Plan, roles?: readonly PartPlan["role"][]): number {
  const parts = program.parts.filter(({ role }) => roles?.includes(role) ?? true);
  return parts.reduce((sum, part) => sum + (part.role === "worker" ? part.consumers : 1), 0);
}
