import { adminPath, encodeTopicWithoutDomain, subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { ExplainError } from "./explain-error.ts";
import type {
  CursorStatistics,
  InternalStatistics,
  Look,
  OpenTransaction,
  SubscriptionStatistics,
} from "./statistics.ts";
import { comparePositionTexts } from "./text.ts";

/** Sends a GET request to the admin REST API and returns the response, whatever its status is. */
export type Ask = (path: string) => Promise<Response>;

interface TopicStatistics {
  readonly ongoingTxnCount?: number;
  readonly subscriptions: Readonly<Record<string, SubscriptionStatistics>>;
}

interface PartitionedStatistics extends TopicStatistics {
  readonly partitions?: Readonly<Record<string, TopicStatistics>>;
}

/** The statistics of a subscription on a topic or partition. */
export interface SubscriptionOfTopic {
  readonly stats: SubscriptionStatistics;
  /** Whether the topic has an open transaction. */
  readonly hasTransaction: boolean;
}

interface SlowTransaction {
  readonly openTimestamp: number;
  readonly producedPartitions?: Readonly<Record<string, unknown>>;
  /** The positions by topic and subscription. */
  readonly ackedPartitions?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

/** Number of messages that are searched for the next delivery time. */
export const PEEKED = 10;

/** Reads the statistics of a cluster over its admin REST API. */
export class StatisticsReader {
  readonly #ask: Ask;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  async isPartitioned(topic: string): Promise<boolean> {
    const { partitions = 0 } = await this.#json<{ partitions?: number }>(`${adminPath(topic)}/partitions`);
    return partitions > 0;
  }

  /**
   * Returns the statistics of a subscription on each partition, or on the topic itself if it has none. Rejects with an
   * `ExplainError` if the subscription does not exist.
   */
  async subscriptions(
    topic: string,
    subscription: string,
    isPartitioned: boolean,
  ): Promise<Map<string, SubscriptionOfTopic>> {
    const path = isPartitioned ? "partitioned-stats?perPartition=true" : "stats";
    const all = await this.#json<PartitionedStatistics>(`${adminPath(topic)}/${path}`);
    const topics = isPartitioned ? Object.entries(all.partitions ?? {}) : [[topic, all] as const];
    const found = topics.flatMap(([name, { subscriptions, ongoingTxnCount = 0 }]) => {
      const stats = Object.hasOwn(subscriptions, subscription) ? subscriptions[subscription] : undefined;
      return stats === undefined ? [] : [[name, { stats, hasTransaction: ongoingTxnCount > 0 }] as const];
    });
    if (found.length === 0) throw missing(topic, subscription, Object.keys(all.subscriptions));
    return new Map(found);
  }

  /** Returns the subscriptions of another topic, or `undefined` if the cluster does not show that topic. */
  async subscriptionsOn(topic: string): Promise<TopicStatistics["subscriptions"] | undefined> {
    return (await this.#optional<TopicStatistics>(`${adminPath(topic)}/stats`))?.subscriptions;
  }

  /** Reads everything else about a subscription of a topic or partition. */
  async look(
    topic: string,
    subscription: string,
    { stats, hasTransaction }: SubscriptionOfTopic,
    nowMs: number,
  ): Promise<Look> {
    const internal = topic.startsWith("persistent:")
      ? await this.#json<InternalStatistics>(`${adminPath(topic)}/internalStats`)
      : undefined;
    const { msgDelayed = 0, msgBacklog } = stats;
    const isDelayed = msgDelayed > 0 && msgDelayed >= msgBacklog;
    const cursor = internal && cursorOf(internal, subscription);
    const isDelivered =
      cursor !== undefined && comparePositionTexts(cursor.readPosition, internal?.lastConfirmedEntry ?? "") > 0;
    const transactions = hasTransaction || isDelivered ? await this.#transactions() : [];
    return {
      topic,
      subscription,
      isPersistent: internal !== undefined,
      nowMs,
      stats,
      internal,
      cursor,
      maxReadPosition: hasTransaction ? await this.#maxReadPosition(topic) : undefined,
      transaction: oldest(transactions, ({ producedPartitions = {} }) => topic in producedPartitions),
      acknowledging: oldest(transactions, ({ ackedPartitions = {} }) => subscription in (ackedPartitions[topic] ?? {})),
      nextDueMs: isDelayed ? await this.#nextDueMs(topic, subscription, Math.min(PEEKED, msgBacklog)) : undefined,
    };
  }

  async #maxReadPosition(topic: string): Promise<string | undefined> {
    const path = `/admin/v3/transactions/transactionBufferStats/${encodeTopicWithoutDomain(topic)}`;
    return (await this.#optional<{ maxReadPosition?: string }>(path))?.maxReadPosition;
  }

  /** Returns the open transactions by their ids. Only superusers may list them. */
  async #transactions(): Promise<[id: string, SlowTransaction][]> {
    const path = "/admin/v3/transactions/slowTransactions/0";
    return Object.entries((await this.#optional<Record<string, SlowTransaction>>(path)) ?? {});
  }

  /** Returns the earliest delivery time of the first messages of the backlog. */
  async #nextDueMs(topic: string, subscription: string, count: number): Promise<number | undefined> {
    const times: number[] = [];
    for (let i = 1; i <= count; i++) {
      const path = `${subscriptionAdminPath(topic, subscription)}/position/${i}`;
      const response = await this.#ask(path);
      await response.body?.cancel();
      const dueMs = Date.parse(response.headers.get("x-pulsar-deliver-at-time") ?? "");
      if (response.ok && !Number.isNaN(dueMs)) times.push(dueMs);
    }
    return times.length === 0 ? undefined : Math.min(...times);
  }

  async #json<T>(path: string): Promise<T> {
    const response = await this.#ask(path);
    if (response.ok) return (await response.json()) as T;
    const text = await response.text();
    throw new ExplainError(response.status, reasonIn(text) ?? `status ${response.status}`);
  }

  /** Returns undefined if the cluster does not answer the request. */
  async #optional<T>(path: string): Promise<T | undefined> {
    const response = await this.#ask(path);
    if (response.ok) return (await response.json()) as T;
    await response.body?.cancel();
    return undefined;
  }
}

function oldest(
  transactions: readonly [id: string, SlowTransaction][],
  concerns: (transaction: SlowTransaction) => boolean,
): OpenTransaction | undefined {
  return transactions
    .filter(([, transaction]) => concerns(transaction))
    .map(([id, { openTimestamp }]) => ({ id, openedMs: openTimestamp }))
    .sort((a, b) => a.openedMs - b.openedMs)[0];
}

/** Returns the cursor of a subscription. Pulsar encodes special characters in the names of cursors. */
function cursorOf({ cursors }: InternalStatistics, subscription: string): CursorStatistics | undefined {
  const isOwn = (name: string): boolean => {
    if (name === subscription) return true;
    try {
      return decodeURIComponent(name.replaceAll("+", " ")) === subscription;
    } catch {
      // The name is not encoded.
      return false;
    }
  };
  return Object.entries(cursors).find(([name]) => isOwn(name))?.[1];
}

function missing(topic: string, subscription: string, existing: readonly string[]): ExplainError {
  const others = existing.length === 0 ? "It has no subscriptions." : `It has: ${existing.slice(0, 10).join(", ")}.`;
  return new ExplainError(404, `${topic} has no subscription ${subscription}. ${others}`);
}

function reasonIn(text: string): string | undefined {
  try {
    const { reason } = JSON.parse(text) as { reason?: unknown };
    return typeof reason === "string" ? reason : undefined;
  } catch {
    return undefined;
  }
}
