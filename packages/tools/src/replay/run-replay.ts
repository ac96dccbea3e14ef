import { AdminError, type BacklogQuotas, type PulsarAdmin } from "@pulsewire/client/admin";
import { DELAYED_SUFFIX, QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { nearestName, type ServerRuntime } from "@pulsewire/runtime";
import { counted, formatDuration } from "@pulsewire/runtime/units";
import { each, isDenied } from "@pulsewire/workbench/admin/requests";
import { seekToEntry } from "@pulsewire/workbench/subscriptions/seek";
import { doubtsIn, ENTRIES_PER_SIDE } from "@pulsewire/workbench/subscriptions/time-search";
import { transactionWarnings } from "@pulsewire/workbench/subscriptions/transaction-limits";
import { parseOptionTime } from "@pulsewire/workbench/times";
import {
  isScalable,
  readTopic,
  subscriptionsOf,
  sumOf,
  type TopicContents,
} from "@pulsewire/workbench/topics/contents";
import { publishTimes } from "@pulsewire/workbench/topics/entry-reads";
import { entriesOf } from "@pulsewire/workbench/topics/positions";
import { wholeName } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { appliedValue, topicOwner } from "../policies/policy-values.ts";
import { printable } from "../printable.ts";
import { findTopic, topicNamed } from "../target/find-topic.ts";
import { type OpenCluster, withCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import type { TargetOptions } from "../target/target-options.ts";
import { confirm } from "../terminal/confirm.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import {
  droppingOf,
  firstTimeOf,
  movingOf,
  type Place,
  placesOf,
  type Searcher,
  type Seek,
  safeTime,
  searchAll,
} from "./replay-plan.ts";

/** The options of `pulsewire replay`. */
export interface ReplayOptions extends TargetOptions {
  readonly subscription: string;
  readonly since: string;
  readonly yes?: true;
}

/** What the user asks for. */
interface Replay {
  readonly topic: string;
  readonly subscription: string;
  /** 0 for all stored messages. */
  readonly sinceMs: number;
}

/** Seeks that drop nothing. */
interface Plan {
  readonly replay: Replay;
  readonly places: readonly Place[];
  readonly seeks: readonly Seek[];
  /** The sentences that say why the search by time can be wrong. */
  readonly doubts: readonly string[];
  /** The number of consumers on the partition that has the most. */
  readonly consumers: number;
}

/** Says that a seek would drop waiting messages. */
interface Obstacle {
  readonly problem: string;
  /** The sentence with the command that drops nothing. */
  readonly remedy: string;
}

/** Runs `pulsewire replay`. Returns the exit code. */
export function runReplay(name: string, options: ReplayOptions, runtime: ServerRuntime): Promise<number> {
  const nowMs = runtime.clock.now();
  const replay = { topic: storingTopic(name), subscription: options.subscription, sinceMs: timeOf(options, nowMs) };
  return withCluster(options, process.env, runtime, async (cluster) => {
    const { admin, target } = cluster;
    const searcher = { admin, times: publishTimes(admin) };
    const own = await planOf(cluster, searcher, replay);
    const delayed = await delayedPlanOf(cluster, searcher, replay);
    if (typeof delayed === "string") warn([delayed]);
    const found = typeof delayed === "object" ? [own, delayed] : [own];
    const shown = found.filter(({ seeks }) => seeks.length > 0);
    if (shown.length === 0) return reportNothing(replay, found, nowMs);
    const effects = await each(shown, (plan) => effectText(searcher, plan, `${target.adminUrl?.value}`, nowMs));
    const effect = [...new Set(effects.flat())].join(" ");
    const limits = await each(shown, ({ replay: { topic }, seeks }) => {
      const unload = printedCommand(target, "admin topics unload", [shownTopic(topic)]);
      return transactionWarnings(admin, replay.subscription, seeks, unload);
    });
    if (options.yes) console.log(printable(effect));
    warn([...found.flatMap(({ doubts }) => doubts), ...limits.flat()]);
    await confirm(effect, options);
    // Consumers have continued while the question was open.
    const plans = options.yes ? shown : await each(shown, (plan) => planOf(cluster, searcher, plan.replay));
    const seeks = plans.flatMap((plan) => plan.seeks);
    await carryOut(cluster, replay, seeks);
    const again = entries(sumOf(seeks, ({ again }) => again));
    console.log(printable(`Moved ${replay.subscription} back. Its consumers get ${again} again.`));
    return 0;
  });
}

function storingTopic(name: string): string {
  if (isScalable(name)) throw new UsageError(printable(`Cannot replay ${name}, because it is a scalable topic`));
  const topic = topicNamed(name);
  if (topic.isPersistent) return topic.name;
  throw new UsageError(printable(`Cannot replay ${name}, because a non-persistent topic stores no messages`));
}

function timeOf({ since }: ReplayOptions, nowMs: number): number {
  const timeMs = since.toLowerCase() === "earliest" ? 0 : parseOptionTime(since, nowMs);
  if (timeMs !== undefined) return Math.max(0, timeMs);
  throw new UsageError(printable(`--since must be earliest or a time such as 10m or 2026-12-20T12:00, not "${since}"`));
}

/** Rejects with a `UsageError` if the topic or the subscription is missing, or if a seek would drop a message. */
async function planOf(cluster: OpenCluster, searcher: Searcher, replay: Replay): Promise<Plan> {
  const { topic, subscription } = replay;
  const { admin, target } = cluster;
  const { partitions } = await findTopic(cluster, topic);
  const contents = await readTopic(admin, topic, { partitions, withTimes: true });
  if (contents === undefined) throw new UsageError(`The topic ${topic} does not exist`);
  const subscriptions = subscriptionsOf(contents);
  if (!subscriptions.has(subscription)) {
    const nearest = nearestName(subscription, [...subscriptions.keys()]);
    const list = `\`${printedCommand(target, "topics", [shownTopic(topic)])}\` lists its subscriptions`;
    const advice = nearest === undefined ? list : `Did you mean ${nearest}?`;
    throw new UsageError(`${topic} has no subscription ${subscription}. ${advice}`);
  }
  const plan = await seeksIn(cluster, searcher, replay, contents);
  if ("problem" in plan) throw new UsageError(`Nothing was changed, because ${plan.problem}. ${plan.remedy}`);
  return plan;
}

/**
 * Resolves with the plan for a queue's jobs with a long delay, with a warning if they cannot repeat, or with `undefined`
 * for other topics. Reminders usually wait there, and must not prevent the replay of the other jobs.
 */
async function delayedPlanOf(
  cluster: OpenCluster,
  searcher: Searcher,
  ofQueue: Replay,
): Promise<Plan | string | undefined> {
  if (ofQueue.subscription !== QUEUE_SUBSCRIPTION) return undefined;
  const replay = { ...ofQueue, topic: ofQueue.topic + DELAYED_SUFFIX };
  try {
    const contents = await readTopic(cluster.admin, replay.topic, { withTimes: true });
    if (contents === undefined || !subscriptionsOf(contents).has(replay.subscription)) return undefined;
    const plan = await seeksIn(cluster, searcher, replay, contents);
    return "problem" in plan
      ? `The jobs with a long delay do not repeat, because ${plan.problem}. ${plan.remedy}`
      : plan;
  } catch (error) {
    if (!isDenied(error)) throw error;
    return `If the topic is a queue, its jobs with a long delay do not repeat, because the role may not consume ${replay.topic}.`;
  }
}

async function seeksIn(
  { admin, target }: OpenCluster,
  searcher: Searcher,
  replay: Replay,
  contents: TopicContents,
): Promise<Plan | Obstacle> {
  const { topic, subscription, sinceMs } = replay;
  const own = subscriptionsOf(contents).get(subscription) ?? [];
  const places = await placesOf(admin, contents, subscription);
  const searches = await searchAll(searcher, places, sinceMs);
  const seeks = movingOf(searches);
  const dropping = droppingOf(seeks);
  const consumers = Math.max(0, ...own.map(({ consumers }) => consumers.length));
  if (dropping.length === 0) return { replay, places, seeks, doubts: doubtsIn(searches), consumers };
  const since = timeText(await safeTime(searcher, places, dropping));
  const command = printedCommand(target, "replay", [shownTopic(topic)], { subscription, since });
  const waiting = entries(sumOf(dropping, ({ skipped }) => skipped));
  return {
    problem: `the replay would drop ${waiting} from before ${timeText(sinceMs)} that ${subscription} has not acknowledged`,
    remedy: `To keep what waits, start at the oldest waiting message: \`${command}\``,
  };
}

/** Fails if the time is in the future, or if the topic is empty. */
function reportNothing({ topic, sinceMs }: Replay, plans: readonly Plan[], nowMs: number): 0 {
  if (sinceMs > nowMs) throw new UsageError(`Nothing to replay: ${timeText(sinceMs)} is in the future`);
  if (plans.flatMap(({ places }) => places).every(({ sizes }) => entriesOf(sizes) === 0)) {
    throw new UsageError(`Nothing to replay: ${topic} stores no messages. ${RETENTION}`);
  }
  const result = `Nothing was replayed, because the search found no message since ${timeText(sinceMs)} in ${topic}.`;
  const limit = `It checks the last ${ENTRIES_PER_SIDE} entries of each partition, and relies on rising publish times before them.`;
  console.log(printable(`${result} ${limit} --since earliest repeats all stored messages.`));
  warn(plans.flatMap(({ doubts }) => doubts));
  return 0;
}

function warn(warnings: readonly string[]): void {
  for (const text of warnings) console.error(printable(`Warning: ${text}`));
}

const RETENTION = "Only a retention policy keeps messages that all subscriptions have acknowledged.";

/** Resolves with the sentences that say what the seeks of a plan do. */
async function effectText(searcher: Searcher, plan: Plan, url: string, nowMs: number): Promise<string[]> {
  const { replay } = plan;
  const { topic, subscription, sinceMs } = replay;
  const again = entries(sumOf(plan.seeks, ({ again }) => again));
  const kept = sumOf(plan.seeks, ({ kept }) => kept);
  const since = sinceMs === 0 ? "" : ` since ${timeText(sinceMs)}`;
  return [
    `This repeats ${again}${since} for the subscription ${subscription} of ${topic} at ${url}.`,
    "An entry is a message, a batch or a chunk.",
    kept > 0 && `The backlog keeps its ${entries(kept)}, and a partly acknowledged batch can repeat whole.`,
    sinceMs > 0 && (await gapText(searcher, plan, sinceMs)),
    await expiryText(searcher, replay, plan, nowMs),
    await quotaText(searcher.admin, topic),
    plan.consumers > 0 && "The subscription's consumers are disconnected for a moment.",
    plan.consumers > 1 &&
      "It has several workers, so stop them first. Otherwise, a call that is still running can overwrite what another worker replays.",
  ].filter((sentence) => typeof sentence === "string");
}

/** Says where the stored messages do not reach back to the time. Each partition deletes its messages on its own. */
async function gapText(searcher: Searcher, { places, seeks }: Plan, sinceMs: number): Promise<string | undefined> {
  const whole = seeks.filter(({ start }) => start === 0);
  const short = whole.length + places.filter(({ sizes }) => entriesOf(sizes) === 0).length;
  if (short === 0) return undefined;
  if (short < places.length) {
    return `In ${short} of ${places.length} partitions, no earlier message is stored, and a deleted one cannot repeat.`;
  }
  const oldestMs = await firstTimeOf(searcher, whole);
  if (oldestMs === sinceMs) return undefined;
  if (oldestMs === undefined) return `The replay starts at the oldest stored message. ${RETENTION}`;
  return `The oldest stored message, from ${timeText(oldestMs)}, is later than that time. ${RETENTION}`;
}

/** A time to live counts from the publish time, also for a message that repeats. */
async function expiryText(
  searcher: Searcher,
  { topic, sinceMs }: Replay,
  { seeks }: Plan,
  nowMs: number,
): Promise<string | undefined> {
  const ttlMs = ((await appliedPolicy<number>(searcher.admin, topic, "messageTTL")) ?? 0) * 1000;
  if (ttlMs <= 0 || nowMs - ((await firstTimeOf(searcher, seeks)) ?? sinceMs) <= ttlMs) return undefined;
  return `Entries that are older than the topic's time to live of ${formatDuration(ttlMs)} can expire before a consumer gets them.`;
}

async function quotaText(admin: PulsarAdmin, topic: string): Promise<string | undefined> {
  const { destination_storage: size, message_age: age } =
    (await appliedPolicy<BacklogQuotas>(admin, topic, "backlogQuotaMap")) ?? {};
  if ((size?.limitSize ?? -1) < 0 && (age?.limitTime ?? -1) <= 0) return undefined;
  return "The entries count against the topic's backlog quota. Above it, the broker blocks producers or drops entries.";
}

/** Resolves with `undefined` if the cluster does not tell, because a replay needs only the right to consume. */
function appliedPolicy<T>(admin: PulsarAdmin, topic: string, policy: string): Promise<T | undefined> {
  return (appliedValue(admin, topicOwner(wholeName(topic)), policy) as Promise<T>).catch((error: unknown) =>
    error instanceof AdminError ? undefined : Promise.reject(error),
  );
}

/** Seeks to positions, because a new search by time could end behind a waiting message. */
async function carryOut(cluster: OpenCluster, { subscription }: Replay, seeks: readonly Seek[]): Promise<void> {
  let done = 0;
  try {
    await each(seeks, async ({ place, start }) => {
      await seekToEntry(cluster.admin, place, subscription, start);
      done++;
    });
  } catch (error) {
    if (done > 0) console.error(`Moved ${done} of ${seeks.length} partitions. A second run repeats them again.`);
    throw error;
  }
}

function entries(count: number): string {
  return counted(count, "entry", "entries");
}

/** Returns a time as `--since` reads it. */
function timeText(timeMs: number): string {
  return timeMs === 0 ? "earliest" : new Date(timeMs).toISOString();
}
