// The only ways in which a client may be worse than a release. Each limit follows from the plan where it can, so that a
// candidate cannot raise its own limit.
import { EVENTS, type EventName } from "./days.ts";
import { count, type Measures } from "./measures.ts";
import type { Observations } from "./observations.ts";
import type { PartPlan, Plan } from "./plan.ts";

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
const STALL = /has no connection|does not confirm sent messages|has ended after|cannot check for new/;

export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
  {
    name: "quick dials",
    reason: "A waiting program dials each unreachable broker every 1.5 s, so that it resumes soon after the outage.",
    against: [V1],
    allows: ({ plan, baseline }) => ({
      "failed dials": Math.ceil(baseline.unreachableMs / 1_500) * plan.day.brokers * clientsOf(plan),
      connections: baseline.unreachableMs > 0 ? (plan.day.brokers - 1) * clientsOf(plan) * interruptionsOf(plan) : 0,
    }),
  },
  {
    name: "topic checks",
    reason:
      "A topic can have been replaced, so the client asks for its partitions and its schema after an interruption.",
    against: [V1],
    allows: ({ plan }) => ({
      "PARTITIONED_METADATA requests": handlesOf(plan) * interruptionsOf(plan),
      "GET_SCHEMA requests":
        plan.program.topicsAs === "definitions"
          ? handlesOf(plan) * (1 + partitionsOf(plan) * interruptionsOf(plan))
          : 0,
    }),
  },
  {
    name: "position checks",
    reason:
      "To notice a loss, a reader asks for its position at the start, after an interruption and in each new ledger.",
    against: [V1, V2],
    allows({ plan, baseline }) {
      const readers = handlesOf(plan, ["reader", "table"]);
      const ledgers = new Set(baseline.stored.map(({ ledgerId }) => ledgerId)).size;
      return { "GET_LAST_MESSAGE_ID requests": readers * (partitionsOf(plan) * (2 + interruptionsOf(plan)) + ledgers) };
    },
  },
  {
    name: "round trips",
    reason: "A message can wait for the answers to these checks.",
    against: [V1, V2],
    allows: () => ({ "longest delay ms": 25 }),
  },
  {
    name: "dead-letter check",
    reason: "Each consumer opens a producer on its dead-letter topic once, to report a missing permission early.",
    against: [V1],
    allows({ plan }) {
      const checks = plan.program.parts.some((part) => part.role === "worker" && part.hasDeadLetters)
        ? handlesOf(plan, ["worker"])
        : 0;
      return {
        "LOOKUP requests": checks * plan.day.brokers,
        "PARTITIONED_METADATA requests": checks,
        "PRODUCER requests": checks,
        "CLOSE_PRODUCER requests": checks,
      };
    },
  },
  {
    name: "logged stalls",
    reason: "The log reports each dead letter, and the start, the duration and the end of a long wait.",
    against: [V1],
    allows({ plan, baseline, candidate }) {
      const stalls = count(candidate.warnings, (text) => STALL.test(text));
      const letters = count(candidate.warnings, (text) => text.includes("is now a dead letter"));
      const stallsMax = 5 * handlesOf(plan) * plan.day.events.length;
      return { warnings: Math.min(stalls, stallsMax) + Math.min(letters, baseline.deadLetters.length) };
    },
  },
];

function timesOf({ day }: Plan, ...names: EventName[]): number {
  return count(day.events, (name) => names.includes(name));
}

function interruptionsOf({ day }: Plan): number {
  return day.events.reduce((sum, name) => sum + EVENTS[name].interruptions, 0);
}

function partitionsOf({ day }: Plan): number {
  return Math.max(1, day.partitions);
}

/** Returns the number of consumers, readers, table views and producers, or only of those with certain roles. */
function handlesOf({ program }: Plan, roles?: readonly PartPlan["role"][]): number {
  const parts = program.parts.filter(({ role }) => roles?.includes(role) ?? true);
  return parts.reduce((sum, part) => sum + (part.role === "worker" ? part.consumers : 1), 0);
}

/** The API of `pulsar-client` has its own client. */
function clientsOf({ program }: Plan): number {
  return new Set(program.parts.map(({ way }) => way === "compat")).size;
}
