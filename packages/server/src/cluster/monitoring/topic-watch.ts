import { type Clock, logText } from "@pulsewire/runtime";
import type { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import type { TopicStats } from "../../broker/topic/topic-statistics.ts";
import { TimeSlices } from "../../broker/turns/time-slices.ts";
import type { Incident, ServerLog } from "../../log/server-log.ts";
import { comparePositions, type ManagedCursor, type Position } from "../../managed-ledger/index.ts";

/** Time for which a subscription can hold later ledgers without progress before it counts as pinning them. */
const PINNED_MINUTES = 10;
/** Age of the oldest message that another cluster lacks, from which replication counts as lagging. */
const LAG_SECONDS = 30;
/** Number of quota checks without an eviction after which a topic counts as within its quota. */
const CALM_CHECKS = 2;
/** Each look is followed by one skipped look for this many topics, so that its share of the CPU stays the same. */
const TOPICS_PER_LOOK = 1000;
const NAME_LENGTH_MAX = 300;

/** Logs ack holes, pinned storage, exceeded backlog quotas and replication lag of loaded topics. */
export class TopicWatch {
  readonly #log: ServerLog;
  readonly #clock: Clock;
  readonly #calmMs: number;
  readonly #stuck = new WeakMap<ManagedCursor, { readonly at: Position; readonly sinceMs: number }>();
  readonly #evictions = new WeakMap<PersistentTopic, { readonly count: number; readonly atMs: number }>();
  #looksToSkip = 0;

  constructor(log: ServerLog, clock: Clock, quotaCheckSeconds: number) {
    this.#log = log;
    this.#clock = clock;
    this.#calmMs = CALM_CHECKS * quotaCheckSeconds * 1000;
  }

  async look(loaded: () => readonly PersistentTopic[]): Promise<void> {
    if (this.#looksToSkip-- > 0) return;
    const topics = loaded();
    this.#looksToSkip = Math.floor(topics.length / TOPICS_PER_LOOK);
    const slices = new TimeSlices(this.#clock);
    const holes: Incident[] = [];
    const pinned: Incident[] = [];
    const quotas: Incident[] = [];
    const lags: Incident[] = [];
    for (const topic of topics) {
      if (slices.over) await slices.pause();
      if (!topic.isOpen) continue;
      const stats = topic.stats();
      holes.push(...holesOf(topic));
      pinned.push(...this.#pinsOf(topic, stats));
      quotas.push(...this.#excessOf(topic, stats));
      lags.push(...lagsOf(stats));
    }
    this.#log.update("subscriptions with too many ack holes", holes);
    this.#log.update("subscriptions that pin storage", pinned);
    this.#log.update("topics above their backlog quota", quotas);
    this.#log.update("clusters with replication lag", lags);
  }

  *#pinsOf(topic: PersistentTopic, stats: TopicStats): Iterable<Incident> {
    const nowMs = this.#clock.monotonicMs();
    for (const [name, { cursor }] of topic.subscriptions) {
      const at = cursor.markDeleted;
      const before = this.#stuck.get(cursor);
      const { msgBacklog = 0, msgDelayed = 0 } = stats.subscriptions.get(name) ?? {};
      if (!cursor.durable || msgBacklog <= msgDelayed) this.#stuck.delete(cursor);
      else if (before === undefined || comparePositions(before.at, at) !== 0)
        this.#stuck.set(cursor, { at, sinceMs: nowMs });
      else if (nowMs - before.sinceMs >= PINNED_MINUTES * 60_000) {
        const { ledgerId, entryId } = topic.ledger.nextPosition(at);
        if (topic.ledger.lastConfirmed.ledgerId <= ledgerId) continue;
        yield [
          `${subscriptionOf(topic, name)} pins storage`,
          `Message ${ledgerId}:${entryId} has been unacknowledged for ${PINNED_MINUTES} minutes or more, and keeps all later ledgers`,
        ];
      }
    }
  }

  *#excessOf(topic: PersistentTopic, { name, backlog }: TopicStats): Iterable<Incident> {
    if (backlog === undefined) return;
    const { sizeBytes, limitSize, limitTime, oldest, evictionsBySize, evictionsByAge } = backlog;
    const nowMs = this.#clock.monotonicMs();
    const count = evictionsBySize + evictionsByAge;
    if (count > (this.#evictions.get(topic)?.count ?? 0)) this.#evictions.set(topic, { count, atMs: nowMs });
    const eviction = this.#evictions.get(topic);
    const excess = (detail: string): Incident => [`Topic ${quoted(name)} exceeds its backlog quota`, detail];
    if (limitSize >= 0 && sizeBytes >= limitSize)
      yield excess(`It has ${sizeBytes} bytes, and the limit is ${limitSize}`);
    else if (limitTime > 0 && (oldest?.ageSeconds ?? 0) > limitTime)
      yield excess(`A message is older than ${limitTime} s`);
    else if (eviction !== undefined && nowMs - eviction.atMs < this.#calmMs)
      yield excess("The broker discards the oldest messages");
  }
}

function* holesOf(topic: PersistentTopic): Iterable<Incident> {
  for (const [name, { cursor }] of topic.subscriptions) {
    if (!cursor.durable || cursor.canStoreAllAcks) continue;
    yield [
      `${subscriptionOf(topic, name)} has too many ack holes`,
      "A restart loses the acknowledged ranges beyond managedLedgerMaxUnackedRangesToPersist",
    ];
  }
}

function* lagsOf({ name, replication }: TopicStats): Iterable<Incident> {
  for (const [cluster, { replicationBacklog, replicationDelayInSeconds }] of replication) {
    if (replicationBacklog === 0 || replicationDelayInSeconds < LAG_SECONDS) continue;
    yield [
      `Replication to ${quoted(cluster)} lags`,
      `The backlog of ${quoted(name)} is ${replicationDelayInSeconds} s old`,
    ];
  }
}

function subscriptionOf(topic: PersistentTopic, name: string): string {
  return `Subscription ${quoted(name)} of ${quoted(topic.name.toString())}`;
}

function quoted(name: string): string {
  return `"${logText(name, NAME_LENGTH_MAX)}"`;
}
