import {
  caughtUp,
  delayed,
  delivering,
  openAcknowledgement,
  openTransaction,
  rateLimited,
  unknown,
  unreadable,
  wasRateLimited,
} from "./broker-reasons.ts";
import { blockedConsumers, blockedKeys, noConsumers, notStored, unacknowledged } from "./consumer-reasons.ts";
import { ExplainError } from "./explain-error.ts";
import type { Explanation } from "./explanation.ts";
import { heldMessage } from "./held-message.ts";
import { drainingKeys, unassignedKeys } from "./key-reasons.ts";
import { type AskForPause, queueFinding } from "./queue-reasons.ts";
import { redelivered } from "./redelivered.ts";
import type { EarlyRule, Finding, Rule } from "./rule.ts";
import { type Ask, StatisticsReader, type SubscriptionOfTopic } from "./statistics-reader.ts";
import { waiting } from "./text.ts";

/** The rules that need only one look at the statistics. */
const EARLY_RULES: readonly EarlyRule[] = [noConsumers, notStored, caughtUp];
/**
 * The rules that need two looks, in their order. Those before `delivering` explain why only some messages are
 * delivered. For the others, a look at a busy consumer is not enough: it often has no permits for a moment.
 */
const RULES: readonly Rule[] = [
  caughtUp,
  rateLimited,
  drainingKeys,
  unassignedKeys,
  blockedKeys,
  heldMessage,
  redelivered,
  delivering,
  blockedConsumers,
  delayed,
  openTransaction,
  openAcknowledgement,
  unreadable,
  unacknowledged,
  wasRateLimited,
  unknown,
];

/** Time between the two looks, in ms. Longer than the period of most rate limits. */
const PAUSE_MS = 1100;
/** Maximum number of partitions with a backlog that are examined, those with the largest backlog first. */
const EXAMINED_MAX = 50;
/** Number of partitions that are examined at the same time. */
const AT_ONCE = 10;

export interface ExplainOptions {
  /** Sends a GET request to the admin REST API of the cluster. The path starts with `/admin/`. */
  ask: Ask;
  /** The full name of the topic, such as `persistent://public/default/orders`. */
  topic: string;
  subscription: string;
  /** Waits between two looks at the statistics. */
  pause(ms: number): Promise<void>;
  /** Returns the current time of the cluster, in ms since 1970. */
  now(): number;
  /** Tells whether a queue is paused, which its statistics do not show. Default: that is unknown. */
  isPaused?: AskForPause;
}

/**
 * Finds out why a subscription receives no messages. Only reads the statistics of the cluster, so it works with every
 * Pulsar cluster. Rejects with an `ExplainError` if the subscription does not exist or if the cluster rejects a request.
 */
export async function explain(options: ExplainOptions): Promise<Explanation> {
  const reader = new StatisticsReader(options.ask);
  const isPartitioned = await reader.isPartitioned(options.topic);
  const first = await reader.subscriptions(options.topic, options.subscription, isPartitioned);
  const all = await explainTopics(reader, options, isPartitioned, first);
  const [explanation] = all.sort((a, b) => severityOf(b) - severityOf(a)) as [Explanation, ...Explanation[]];
  if (!isPartitioned) {
    const { topic, subscription, isPaused } = options;
    const { stats } = first.get(topic) as SubscriptionOfTopic;
    const finding = await queueFinding(reader, explanation, subscription, stats, isPaused);
    return finding === undefined ? explanation : { ...finding, topic };
  }
  const partitions = Object.fromEntries(all.map(({ topic, reason }) => [topic, reason]));
  return { ...explanation, summary: `${overviewOf(explanation, all, first)}${explanation.summary}`, partitions };
}

/** Describes the whole topic, and introduces the summary of its worst partition. */
function overviewOf(
  worst: Explanation,
  all: readonly Explanation[],
  partitions: ReadonlyMap<string, SubscriptionOfTopic>,
): string {
  const total = [...partitions.values()].reduce((sum, { stats }) => sum + stats.msgBacklog, 0);
  if (total === 0) return "";
  const number = worst.topic.split("-").at(-1);
  if (total === partitions.get(worst.topic)?.stats.msgBacklog) return `Only partition ${number} has a backlog. `;
  const alike = all.filter(({ reason }) => reason === worst.reason).length;
  const others = alike === 1 ? "" : `${alike === partitions.size ? "All" : `${alike} of them`} are in the same state. `;
  return `${waiting(total)} in the topic's ${partitions.size} partitions. ${others}On partition ${number}: `;
}

/** Returns how bad the state of a partition is. The worst one explains the topic. */
function severityOf({ reason, evidence }: Explanation): number {
  if (reason === "CaughtUp" || evidence.msgBacklog === 0) return 0;
  if (reason === "Delivering") return 1;
  // These are normal for a while.
  return reason === "Delayed" || reason === "RateLimited" || reason === "OpenTransaction" ? 2 : 3;
}

async function explainTopics(
  reader: StatisticsReader,
  options: ExplainOptions,
  isPartitioned: boolean,
  first: ReadonlyMap<string, SubscriptionOfTopic>,
): Promise<Explanation[]> {
  const { topic: whole, subscription, pause, now } = options;
  const isPersistent = whole.startsWith("persistent:");
  const done: Explanation[] = [];
  const open: [topic: string, SubscriptionOfTopic][] = [];
  for (const [topic, found] of first) {
    const finding = firstOf(EARLY_RULES, { subscription, isPersistent, stats: found.stats });
    if (finding === undefined) open.push([topic, found]);
    else done.push({ ...finding, topic });
  }
  open.sort(([, a], [, b]) => b.stats.msgBacklog - a.stats.msgBacklog);
  const looks = await inGroups(open.slice(0, EXAMINED_MAX), ([topic, found]) =>
    reader.look(topic, subscription, found, now()),
  );
  if (looks.length === 0) return done;
  await pause(PAUSE_MS);
  const second = await reader.subscriptions(whole, subscription, isPartitioned);
  const explained = looks.map((look) => {
    const { topic, stats } = look;
    const found = firstOf(RULES, { ...look, later: second.get(topic)?.stats ?? stats });
    if (found === undefined) throw new ExplainError(500, `${topic} has no statistics`);
    return { ...found, topic };
  });
  return [...explained, ...done];
}

/** Calls an asynchronous function for all items, a few at a time. Returns the results in the order of the items. */
async function inGroups<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let i = 0; i < items.length; i += AT_ONCE) {
    results.push(...(await Promise.all(items.slice(i, i + AT_ONCE).map(work))));
  }
  return results;
}

function firstOf<T>(rules: readonly ((input: T) => Finding | undefined)[], input: T): Finding | undefined {
  for (const rule of rules) {
    const finding = rule(input);
    if (finding !== undefined) return finding;
  }
  return undefined;
}
