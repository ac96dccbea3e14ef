import { PulsarError } from "@pulsewire/client";
import { AdminError, type PulsarAdmin, type SubscriptionStats } from "@pulsewire/client/admin";
import { ExplainError, type Explanation, explain } from "@pulsewire/explain";
import { DEAD_LETTER_SUFFIX } from "@pulsewire/protocol/letters";
import { type Clock, pause } from "@pulsewire/runtime";
import type { Cluster } from "@pulsewire/workbench/cluster";
import { isLetterTopicOf } from "@pulsewire/workbench/letters/letter-topics";
import { pauseOf } from "@pulsewire/workbench/queues/queue";
import { countBacklog } from "@pulsewire/workbench/subscriptions/backlog";
import {
  oldestWaitingTime,
  readTopic,
  subscriptionsOf,
  type TopicContents,
} from "@pulsewire/workbench/topics/contents";
import { queueOf } from "@pulsewire/workbench/topics/queues";
import { listTopics, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { FoundTopic } from "../target/find-topic.ts";
import type { RateMeter } from "./rate-meter.ts";
import { sum, summaryOf, type TopicSummary } from "./topic-summary.ts";

/** Number of subscriptions that are explained, those with the largest backlog first. */
const EXPLAINED_MAX = 20;
/** The broker reads a backlog to count its messages, so only small ones are counted. */
const COUNTED = { entriesMax: 10_000, partitionsMax: 16 };
/** Time limit for the age of backlogs, in ms. The broker reads it from its bookies, which may be what blocks them. */
const AGES_MS = 3000;

export interface ConsumerDetails {
  readonly name: string;
  readonly address: string;
  readonly unacknowledgedMessages: number;
  readonly permits: number;
  /** Whether the broker holds messages back, because too many are unacknowledged. */
  readonly isBlocked: boolean;
}

export interface SubscriptionDetails {
  readonly name: string;
  readonly type: string;
  readonly backlogEntries: number;
  /** An upper limit, which includes acknowledged messages of open batches. Absent if they were not counted. */
  readonly backlogMessagesMax?: number | undefined;
  /** The age of the oldest unacknowledged message. 0 without a backlog, and absent if the broker does not tell. */
  readonly oldestWaitingAgeMs?: number | undefined;
  readonly messagesOutPerSecond: number;
  readonly consumers: readonly ConsumerDetails[];
  /** The dead-letter topics that exist under the names that clients give them. */
  readonly deadLetterTopics: readonly string[];
  /** Absent if it was not examined. */
  readonly explanation?: Explanation | undefined;
}

export interface TopicDetails extends TopicSummary {
  readonly subscriptions: readonly SubscriptionDetails[];
  /** The full name of the queue that the topic belongs to. */
  readonly partOfQueue?: string | undefined;
}

/** Reads the subscriptions of a topic, and finds out what blocks them. */
export async function readDetails(
  cluster: Cluster,
  { topic, partitions }: FoundTopic,
  meter: RateMeter,
  clock: Clock,
  countsMessages: boolean,
): Promise<TopicDetails> {
  const contents = await readTopic(cluster.admin, topic.name, { partitions });
  if (contents === undefined) throw new UsageError(`The topic ${topic.name} does not exist`);
  const summary = await summaryOf(cluster, contents, meter);
  const subscriptions = subscriptionsOf(contents);
  const ages = summary.backlogEntries === 0 ? undefined : await agesOf(cluster.admin, contents, clock);
  const names = subscriptions.size === 0 ? [] : await cluster.admin.topics.list(topic.namespace).catch(unlessRejected);
  const letterTopics = listTopics([...new Set(names?.map(wholeName))], []).filter(({ name }) =>
    name.endsWith(DEAD_LETTER_SUFFIX),
  );
  const all = [...subscriptions].map(([name, stats]) => ({
    name,
    deadLetterTopics: letterTopics
      .filter((other) => isLetterTopicOf(other, { topic, subscription: name }))
      .map((other) => other.name),
    type: stats.find(({ consumers }) => consumers.length > 0)?.type ?? stats[0]?.type ?? "None",
    backlogEntries: sum(stats, "msgBacklog"),
    oldestWaitingAgeMs: sum(stats, "msgBacklog") === 0 ? 0 : ages?.get(name),
    messagesOutPerSecond: meter.rate([topic.name, "out", name], sum(stats, "msgOutCounter"), sum(stats, "msgRateOut")),
    consumers: consumersOf(stats),
  }));
  all.sort((a, b) => b.backlogEntries - a.backlogEntries);
  const ask = sharedRequests(cluster.admin);
  const examined = all.map(async (subscription, rank): Promise<SubscriptionDetails> => {
    const { name, backlogEntries } = subscription;
    if (rank >= EXPLAINED_MAX) return subscription;
    const time = { pause: (ms: number) => pause(clock, ms), now: () => clock.now() };
    const isPaused = (queue: string): Promise<boolean | undefined> => pauseOf(cluster, queue, clock);
    const explanation = await explain({ ask, topic: topic.name, subscription: name, isPaused, ...time }).catch(
      unlessRejected,
    );
    if (backlogEntries === 0) return { ...subscription, backlogMessagesMax: 0, explanation };
    const isCounted = countsMessages && backlogEntries <= COUNTED.entriesMax && partitions <= COUNTED.partitionsMax;
    const backlog = isCounted ? await countBacklog(cluster, topic, partitions, name).catch(unlessRejected) : undefined;
    return { ...subscription, backlogMessagesMax: backlog?.messagesMax, explanation };
  });
  const partOfQueue = (await queueOf(cluster.admin, topic).catch(unlessRejected))?.queue.name;
  return {
    ...summary,
    partOfQueue,
    subscriptions: (await Promise.all(examined)).sort((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

/** Resolves with the age of each subscription's oldest waiting message in ms, as far as the cluster tells it in time. */
async function agesOf(
  admin: PulsarAdmin,
  { name, partitions }: TopicContents,
  clock: Clock,
): Promise<Map<string, number>> {
  const timed = await readTopic(admin, name, { partitions, withTimes: true, timeoutMs: AGES_MS }).catch((error) => {
    if (!(error instanceof PulsarError)) throw error;
  });
  const ages = new Map<string, number>();
  for (const [subscription, stats] of timed ? subscriptionsOf(timed) : []) {
    const timeMs = oldestWaitingTime(stats);
    if (timeMs !== undefined) ages.set(subscription, Math.max(0, clock.now() - timeMs));
  }
  return ages;
}

/** Ignores a subscription that has just been deleted, and a role that may read only the basic statistics. */
function unlessRejected(error: unknown): undefined {
  if (error instanceof ExplainError || error instanceof AdminError) return undefined;
  throw error;
}

/** Lists a consumer of several partitions once. Its name is the same in all of them, and its address is not. */
export function consumersOf(partitions: readonly SubscriptionStats[]): ConsumerDetails[] {
  const all = new Map<string, ConsumerDetails>();
  for (const { consumers } of partitions) {
    const seen = new Map<string, number>();
    for (const { consumerName: name = "", address = "", ...stats } of consumers) {
      // Several consumers can have the same name.
      const kind = JSON.stringify([name, address.replace(/:\d+$/, "")]);
      seen.set(kind, (seen.get(kind) ?? 0) + 1);
      const key = `${kind}${seen.get(kind)}`;
      const earlier = all.get(key);
      all.set(key, {
        name,
        address: earlier?.address ?? address.replace(/^\//, ""),
        unacknowledgedMessages: (earlier?.unacknowledgedMessages ?? 0) + (stats.unackedMessages ?? 0),
        permits: (earlier?.permits ?? 0) + (stats.availablePermits ?? 0),
        isBlocked: earlier?.isBlocked === true || stats.blockedConsumerOnUnackedMsgs === true,
      });
    }
  }
  return [...all.values()];
}

/** Returns a function for GET requests. Equal requests at the same time share one answer. */
function sharedRequests(admin: PulsarAdmin): (path: string) => Promise<Response> {
  const open = new Map<string, Promise<unknown>>();
  return async (path) => {
    const answer = open.getOrInsertComputed(path, () => admin.request("GET", path).finally(() => open.delete(path)));
    try {
      return Response.json((await answer) ?? null);
    } catch (error) {
      if (!(error instanceof AdminError)) throw error;
      return Response.json({ reason: error.reason }, { status: error.status });
    }
  };
}
