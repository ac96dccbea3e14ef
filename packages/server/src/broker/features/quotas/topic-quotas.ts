import { ServerError } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { comparePositions, type Position } from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import { bytesAfter, positionBefore } from "../../limits/backlog-size.ts";
import { deletionTimeMs } from "../../policies/effective-policies.ts";
import type { BacklogQuota, BacklogQuotas } from "../../policies/policies.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { retriedLater } from "../../topic/retried-later.ts";
import type {
  BacklogHolder,
  FeatureHost,
  FeatureKind,
  TopicFeature,
  UnloadedTopic,
} from "../../topic/topic-feature.ts";
import type { BacklogStats, TopicStats } from "../../topic/topic-statistics.ts";

/** Share of the quota that remains after messages were evicted. */
const REMAINING_SHARE = 0.9;
const NO_LIMIT = -1;

/** Topics with a backlog quota get this feature. */
export function quotaFeature(clock: Clock, settings: BrokerSettings): FeatureKind<TopicQuotas> {
  return {
    type: TopicQuotas,
    isNeeded: ({ policies: { backlogQuotas } }) =>
      backlogQuotas.destination_storage.limitSize !== NO_LIMIT || backlogQuotas.message_age.limitTime !== NO_LIMIT,
    create: (topic) => new TopicQuotas(topic, clock, settings),
    checkPeriodSeconds: settings.backlogQuotaCheckIntervalInSeconds,
    isCheckDue: (topic) => settings.backlogQuotaCheckEnabled && hasMessagesToEvict(topic),
  };
}

export function hasMessagesToEvict({ policies, log, subscriptions: [slowest], backlogAgeMs }: UnloadedTopic): boolean {
  if (slowest === undefined || slowest.backlogEntries === 0) return false;
  const { destination_storage: size, message_age: age } = policies.backlogQuotas;
  if (!stopsProducers(age) && age.limitTime > 0 && backlogAgeMs > age.limitTime * 1000) return true;
  return (
    !stopsProducers(size) && size.limitSize >= 0 && bytesAfter(log.list.slots, slowest.markDeleted) >= size.limitSize
  );
}

/**
 * Limits the backlog of the slowest durable subscription or replicator of a topic, by size and by age. Above a quota,
 * either producers are disconnected and rejected until the backlog shrinks, or the oldest messages are acknowledged.
 */
export class TopicQuotas implements TopicFeature {
  readonly #topic: FeatureHost;
  readonly #clock: Clock;
  readonly #settings: BrokerSettings;
  #oldest: BacklogStats["oldest"];
  #evictionsBySize = 0;
  #evictionsByAge = 0;

  constructor(topic: FeatureHost, clock: Clock, settings: BrokerSettings) {
    this.#topic = topic;
    this.#clock = clock;
    this.#settings = settings;
  }

  /** Rejects if a backlog above its quota stops producers. */
  async admitProducer(): Promise<void> {
    for (const { quota } of await this.#exceeded()) if (stopsProducers(quota)) throw quotaError(quota);
  }

  async check(): Promise<void> {
    if (this.#settings.backlogQuotaCheckEnabled && this.#topic.isOpen) await this.#enforce();
  }

  /** Applies the actions of the quotas that the backlog exceeds, in the background. */
  enforce(): void {
    if (this.#topic.isOpen) this.#enforce().catch(retriedLater);
  }

  async #enforce(): Promise<void> {
    for (const { type, quota } of await this.#exceeded()) {
      if (stopsProducers(quota)) this.#topic.disconnectProducers(quotaError(quota));
      else if (type === "destination_storage") this.#evictBySize(quota);
      else await this.#evictByAge(quota);
    }
  }

  addStats(stats: TopicStats): void {
    const { destination_storage: size, message_age: age } = this.#topic.policies.backlogQuotas;
    stats.backlog = {
      sizeBytes: size.limitSize < 0 ? 0 : this.#bytesOf(this.#slowest()),
      limitSize: size.limitSize,
      limitTime: age.limitTime,
      oldest: this.#oldest,
      evictionsBySize: this.#evictionsBySize,
      evictionsByAge: this.#evictionsByAge,
    };
  }

  async #exceeded(): Promise<{ type: keyof BacklogQuotas; quota: BacklogQuota }[]> {
    const { destination_storage: size, message_age: age } = this.#topic.policies.backlogQuotas;
    if (size.limitSize < 0 && age.limitTime <= 0) {
      this.#oldest = undefined;
      return [];
    }
    const slowest = this.#slowest();
    const isTooLarge = size.limitSize >= 0 && this.#bytesOf(slowest) >= size.limitSize;
    return [
      ...(isTooLarge ? [{ type: "destination_storage", quota: size } as const] : []),
      ...((await this.#isTooOld(slowest, age)) ? [{ type: "message_age", quota: age } as const] : []),
    ];
  }

  #bytesOf(slowest: BacklogHolder | undefined): number {
    return slowest === undefined ? 0 : bytesAfter(this.#topic.ledger.ledgers, slowest.cursor.markDeleted);
  }

  async #isTooOld(slowest: BacklogHolder | undefined, { limitTime }: BacklogQuota): Promise<boolean> {
    const clock = this.#clock;
    const sinceMs = slowest === undefined || limitTime <= 0 ? undefined : await this.#waitingSince(slowest);
    this.#oldest =
      slowest === undefined || sinceMs === undefined
        ? undefined
        : { subscription: slowest.name, ageSeconds: Math.floor((clock.now() - sinceMs) / 1000) };
    return sinceMs !== undefined && clock.now() - sinceMs > limitTime * 1000;
  }

  /** Returns the time from which the oldest unacknowledged message counts. Undefined if it does not count yet. */
  async #waitingSince({ cursor }: BacklogHolder): Promise<number | undefined> {
    const { ledger } = this.#topic;
    const oldest = ledger.nextPosition(cursor.markDeleted);
    if (this.#settings.preciseTimeBasedBacklogQuotaCheck) return ledger.timestampFrom(oldest);
    return ledger.ledgers.find(({ ledgerId }) => ledgerId === oldest.ledgerId)?.closedAtMs;
  }

  #slowest(): BacklogHolder | undefined {
    let slowest: BacklogHolder | undefined;
    for (const subscription of this.#topic.backlogHolders()) {
      const { durable, markDeleted } = subscription.cursor;
      if (!durable) continue;
      if (slowest === undefined || comparePositions(markDeleted, slowest.cursor.markDeleted) < 0)
        slowest = subscription;
    }
    return slowest;
  }

  #evictBySize({ limitSize }: BacklogQuota): void {
    const { ledgers } = this.#topic.ledger;
    if (this.#evictUpTo(positionBefore(ledgers, REMAINING_SHARE * limitSize))) this.#evictionsBySize++;
  }

  async #evictByAge({ limitTime }: BacklogQuota): Promise<void> {
    const { ledger } = this.#topic;
    const nowMs = deletionTimeMs(this.#topic.policies, this.#clock);
    let last: Position | undefined;
    if (this.#settings.preciseTimeBasedBacklogQuotaCheck) {
      const beforeMs = nowMs - REMAINING_SHARE * limitTime * 1000;
      const slowest = this.#slowest();
      last = slowest && (await ledger.findNewestExpired(slowest.cursor.markDeleted, beforeMs));
    } else {
      const old = ledger.ledgers.filter((l) => l.closedAtMs !== undefined && nowMs - l.closedAtMs > limitTime * 1000);
      const newest = old.at(-1);
      last = newest && { ledgerId: newest.ledgerId, entryId: newest.entries - 1 };
    }
    if (last !== undefined && this.#evictUpTo(last)) this.#evictionsByAge++;
  }

  /** Acknowledges all messages up to a position on each durable subscription. Returns whether there were any. */
  #evictUpTo(position: Position): boolean {
    let evicted = false;
    for (const subscription of this.#topic.backlogHolders()) {
      const { durable, markDeleted } = subscription.cursor;
      if (!durable || comparePositions(markDeleted, position) >= 0) continue;
      subscription.expireUpTo(position);
      evicted = true;
    }
    return evicted;
  }
}

function stopsProducers({ policy }: BacklogQuota): boolean {
  return policy !== "consumer_backlog_eviction";
}

/**
 * Returns the error that a producer receives. Clients keep messages after `ProducerBlockedQuotaExceededError` and try
 * again. After `ProducerBlockedQuotaExceededException`, they reject the messages.
 */
function quotaError({ policy }: BacklogQuota): BrokerError {
  const { ProducerBlockedQuotaExceededError, ProducerBlockedQuotaExceededException } = ServerError;
  const code =
    policy === "producer_exception" ? ProducerBlockedQuotaExceededException : ProducerBlockedQuotaExceededError;
  return new BrokerError(code, "Cannot create producer on topic with backlog quota exceeded");
}
