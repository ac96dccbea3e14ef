import { TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { AdminTopic } from "../admin/admin-context.ts";
import { partitionsOf } from "../admin/targets/existing-topic.ts";
import { parseAnyName } from "../broker/resources/scalable-name.ts";
import { checkNames } from "../check-names.ts";
import type { RunningCluster } from "../cluster/running-cluster.ts";
import { countMessages } from "../stored-messages/topic-messages.ts";
import type { NamedFaults } from "./named-faults.ts";

/** Time between two checks, in ms. */
const POLL_MS = 10;

interface Place {
  cluster: RunningCluster;
  faults: NamedFaults;
}

interface WaitOptions extends Place {
  /** A clock whose time always passes. */
  clock: Clock;
  timeoutMs: number;
}

type Condition = Readonly<Record<string, unknown>>;
/** Returns the current value, or `undefined` if the resource does not exist. */
type Measure = (place: Place, condition: Condition) => number | undefined | Promise<number | undefined>;

/** What a condition can wait for, and the fields that it needs. */
const MEASURES: Readonly<Record<string, { fields: readonly string[]; measure: Measure }>> = {
  producers: {
    fields: ["topic"],
    measure: async (place, c) => (await sum(place, c, (topic) => topic.producers.size)) ?? 0,
  },
  consumers: {
    fields: ["topic", "subscription"],
    measure: async (place, c) =>
      (await sum(place, c, (topic) => topic.subscriptionStats(text(c, "subscription"))?.consumers.length)) ?? 0,
  },
  backlog: {
    fields: ["topic", "subscription"],
    measure: (place, c) => sum(place, c, (topic) => topic.subscriptionStats(text(c, "subscription"))?.msgBacklog),
  },
  messages: {
    fields: ["topic"],
    measure: ({ cluster }, c) => countMessages(cluster.admin, parseAnyName(text(c, "topic"))),
  },
  hits: { fields: ["fault"], measure: ({ faults }, { fault }) => faults.hitsOf(fault) },
};

/**
 * Waits until a condition is met, such as `{ until: "backlog", topic: "orders", subscription: "s", atMost: 0 }`. Resolves
 * with the last value, also after the timeout. The value is `undefined`, and the condition not met, while the resource does
 * not exist. Rejects with a `TypeError` for an invalid condition.
 */
export async function waitUntil(
  condition: Condition,
  { clock, timeoutMs, ...place }: WaitOptions,
): Promise<{ isMet: boolean; value: number | undefined }> {
  const { until, atLeast, atMost } = condition;
  const known = Object.hasOwn(MEASURES, String(until)) ? MEASURES[String(until)] : undefined;
  if (known === undefined) {
    const names = Object.keys(MEASURES).join(", ");
    throw new TypeError(`until must be one of ${names}, not ${JSON.stringify(until)}`);
  }
  checkNames("the condition", condition, ["until", "atLeast", "atMost", ...known.fields]);
  if ((atLeast === undefined) === (atMost === undefined)) throw new TypeError("the condition needs atLeast or atMost");
  const bound = atLeast ?? atMost;
  if (typeof bound !== "number")
    throw new TypeError(`atLeast and atMost must be numbers, not ${JSON.stringify(bound)}`);
  const endMs = clock.monotonicMs() + timeoutMs;
  for (;;) {
    const value = await known.measure(place, condition);
    const isMet = value !== undefined && (atLeast === undefined ? value <= bound : value >= bound);
    if (isMet || clock.monotonicMs() >= endMs) return { isMet, value };
    await new Promise<void>((resolve) => void clock.setTimer(POLL_MS, resolve));
  }
}

function text(condition: Condition, field: string): string {
  const value = condition[field];
  if (typeof value !== "string") throw new TypeError(`${field} must be a text, not ${JSON.stringify(value)}`);
  return value;
}

/** Adds up a value of all partitions. Returns `undefined` if no partition has the value. */
async function sum(
  { cluster: { admin } }: Place,
  condition: Condition,
  read: (topic: AdminTopic) => number | undefined,
): Promise<number | undefined> {
  let total: number | undefined;
  for (const name of await partitionsOf(admin, TopicName.parse(text(condition, "topic")))) {
    const topic = await admin.topic(name, false);
    const value = topic && read(topic);
    if (value !== undefined) total = (total ?? 0) + value;
  }
  return total;
}
