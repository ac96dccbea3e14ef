import { COMPACTION_CURSOR, isTransactionLog, ServerError, TopicName } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/runtime";
import type { Broker } from "../../broker/broker.ts";
import { BrokerError } from "../../broker/broker-error.ts";
import { ownerOf } from "../../broker/ownership/owner-of.ts";
import { managedLedgerName, paths, topicOfLedger } from "../../broker/resources/names.ts";
import { type PolicySource, readPolicies } from "../../broker/resources/policy-source.ts";
import { isForeign } from "../../broker/topic/foreign-namespace.ts";
import { deleteIfInactive, mayBeInactive } from "../../broker/topic/inactive-topics.ts";
import { type PeriodicCheck, runCheck } from "../../broker/topic/periodic-checks.ts";
import type { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import type { UnloadedTopic } from "../../broker/topic/topic-feature.ts";
import { TimeSlices } from "../../broker/turns/time-slices.ts";
import { comparePositions } from "../../managed-ledger/index.ts";
import { MANAGED_LEDGERS_KEY } from "../../managed-ledger/managed-ledger-record.ts";
import { readStoredLog } from "../../managed-ledger/stored-log.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import type { UnloadedSample } from "../../metrics/series/storage-series.ts";

/** The time until the first step, between two steps, and between the starts of two passes over all topics, in ms. */
const PACE_MS = { first: 500, step: 10_000, pass: 60_000 };
/** The topics that the sweep reads and loads for each second that has passed. */
const PER_SECOND = { reads: 40, visits: 1 };
/** Number of visits that can be in progress. A further one only starts if the others have outlasted a step. */
const VISITS_MAX = 4;
/** The time between two visits of a topic, in ms. It doubles with each visit after which a check is still due. */
const REST_MS = { min: 2 * 60_000, max: 6 * 60 * 60_000 };

export interface TopicSweepOptions extends PolicySource {
  clock: Clock;
  /** A session that does not expire. */
  metadata: MetadataStore;
  brokers(): readonly Broker[];
  onError(error: unknown): void;
}

/** What the sweep knows about a topic until a broker loads it. */
interface KnownTopic extends UnloadedSample {
  writeQuorum: number;
  /** When the oldest unacknowledged message was published, or an estimate, in ms since 1970. */
  oldestMs: number | undefined;
  /** This and `nextVisitMs` are times of the monotonic clock. */
  unusedSinceMs: number;
  nextVisitMs: number;
  restMs: number;
}

/**
 * Applies policies to the stored topics that no broker has loaded, and knows their sizes. It reads only their metadata.
 * If a periodic check is due, it visits the topic: the owner loads it, runs the checks, and unloads it.
 */
export class TopicSweep implements Disposable {
  readonly #options: TopicSweepOptions;
  /** By the key of the topic's list of ledgers, which changes with each load. */
  readonly #known = new Map<string, KnownTopic>();
  readonly #due = new Set<KnownTopic>();
  readonly #watch: Disposable;
  /** What is left of the reads and visits that the past time allows. */
  readonly #allowed = { reads: 0, visits: 0 };
  #pass: AsyncIterator<TopicName> | undefined;
  #nextPassMs = 0;
  #steppedMs: number;
  #isReading = false;
  #visiting = 0;
  /** Undefined after the sweep has ended. */
  #timer: Timer | undefined;

  constructor(options: TopicSweepOptions) {
    const { clock, metadata } = options;
    this.#options = options;
    this.#steppedMs = clock.monotonicMs() - PACE_MS.step;
    this.#watch = metadata.watch(`${MANAGED_LEDGERS_KEY}/`, ({ key }) => this.#forget(key));
    this.#timer = clock.setTimer(PACE_MS.first, () => this.#step(), { recurring: true });
  }

  /** Returns the unloaded topics that the sweep has read. Omits shadow topics, whose sources have their entries. */
  samples(): UnloadedSample[] {
    return [...this.#known.values()].filter(({ name, log }) => log.list.slots.length > 0 && !this.#isHeld(name));
  }

  [Symbol.dispose](): void {
    this.#watch[Symbol.dispose]();
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #step(): void {
    const { clock, brokers } = this.#options;
    this.#timer = clock.setTimer(PACE_MS.step, () => this.#step(), { recurring: true });
    const seconds = (clock.monotonicMs() - this.#steppedMs) / 1000;
    this.#steppedMs = clock.monotonicMs();
    // Keep what is left while work is in progress, because a test can move time faster than the sweep works.
    const isAtWork = this.#isReading || this.#visiting > 0;
    for (const kind of ["reads", "visits"] as const) {
      this.#allowed[kind] = (isAtWork ? Math.max(0, this.#allowed[kind]) : 0) + seconds * PER_SECOND[kind];
    }
    // Without a broker, clients cannot show that they still use a topic.
    if (brokers().length === 0) for (const key of this.#known.keys()) this.#forget(key);
    else void this.#readOn().then(() => this.#visitDue());
  }

  /** Continues the pass over all topics. Never rejects. */
  async #readOn(): Promise<void> {
    if (this.#isReading || (this.#pass === undefined && this.#steppedMs < this.#nextPassMs)) return;
    if (this.#pass === undefined) this.#nextPassMs = this.#steppedMs + PACE_MS.pass;
    this.#pass ??= storedTopics(this.#options);
    this.#isReading = true;
    const slices = new TimeSlices(this.#options.clock);
    while (this.#pass !== undefined && this.#timer !== undefined && this.#allowed.reads-- > 0) {
      try {
        const next = await this.#pass.next();
        if (next.done) this.#pass = undefined;
        else await this.#look(next.value);
      } catch (error) {
        this.#report(error);
      }
      if (slices.over) await slices.pause();
    }
    this.#isReading = false;
  }

  async #look(name: TopicName): Promise<void> {
    if (this.#isHeld(name)) return;
    const known = this.#known.get(paths.ledger(name)) ?? (await this.#read(name));
    if (known !== undefined && known.nextVisitMs <= this.#steppedMs && (await this.#isDue(known))) this.#due.add(known);
  }

  /** Returns undefined if the topic has been deleted or loaded. */
  async #read(name: TopicName): Promise<KnownTopic | undefined> {
    const { metadata, clock, brokers } = this.#options;
    const log = await readStoredLog(metadata, managedLedgerName(name));
    const topics = brokers()[0]?.topics;
    if (log === undefined || topics === undefined || this.#isHeld(name)) return undefined;
    const subscriptions = log.cursors.filter((cursor) => !topics.reserves(cursor.name));
    const slowest = subscriptions.find(canExpire);
    const known: KnownTopic = {
      name,
      log,
      subscriptions,
      writeQuorum: 0,
      oldestMs: slowest && log.list.get(log.list.next(slowest.markDeleted).ledgerId)?.createdMs,
      unusedSinceMs: clock.monotonicMs(),
      nextVisitMs: 0,
      restMs: REST_MS.min,
    };
    this.#known.set(paths.ledger(name), known);
    return known;
  }

  /** Reads the policies of a topic, and returns whether they call for a visit. */
  async #isDue(known: KnownTopic): Promise<boolean> {
    const { clock, brokers, clusterName, settings } = this.#options;
    const { name, log, subscriptions, oldestMs } = known;
    const policies = await readPolicies(this.#options, name);
    known.writeQuorum = policies.writeQuorum;
    // Brokers refuse to load a topic that another cluster serves.
    if (policies.migratedTo !== undefined || isForeign(policies.replicationClusters, clusterName)) return false;
    const unusedMs = clock.monotonicMs() - known.unusedSinceMs;
    const backlogAgeMs = oldestMs === undefined ? 0 : clock.now() - oldestMs;
    const topic: UnloadedTopic = { name, policies, log, subscriptions, unusedMs, backlogAgeMs };
    if (checksAfter(unusedMs, brokers()[0]).some((check) => check.isDue(topic))) return true;
    return unusedMs >= settings.brokerDeleteInactiveTopicsFrequencySeconds * 1000 && mayBeInactive(topic);
  }

  /** Never rejects. */
  async #visitDue(): Promise<void> {
    if (this.#visiting === VISITS_MAX) return;
    const { clock } = this.#options;
    this.#visiting++;
    for (const known of this.#due) {
      if (this.#timer === undefined || this.#allowed.visits-- <= 0) break;
      this.#due.delete(known);
      known.nextVisitMs = clock.monotonicMs() + known.restMs;
      await this.#visit(known).catch((error: unknown) => {
        // Clients cannot use a topic that does not load.
        known.unusedSinceMs = clock.monotonicMs();
        this.#report(error);
      });
    }
    this.#visiting--;
  }

  async #visit(before: KnownTopic): Promise<void> {
    const { clock, brokers } = this.#options;
    const { name, unusedSinceMs } = before;
    const [first] = brokers();
    const owner = await first?.calls.answerTo(ownerOf(first, name, false));
    if (owner === undefined || this.#known.get(paths.ledger(name)) !== before) return;
    const unusedMs = clock.monotonicMs() - unusedSinceMs;
    let oldestMs: number | undefined;
    const visit = owner.topics.borrow(name, async (topic, isUnused) => {
      topic.housekeeping.wasUnusedFor(unusedMs);
      for (const check of checksAfter(unusedMs, owner)) await runCheck(check, topic, (error) => this.#report(error));
      oldestMs = await oldestBacklogMs(topic);
      if (isUnused()) await deleteIfInactive(owner, topic);
    });
    const after = (await owner.calls.answerTo(visit)) ? await this.#read(name) : undefined;
    if (after === undefined) return;
    after.unusedSinceMs = unusedSinceMs;
    after.oldestMs = oldestMs ?? after.oldestMs;
    if (await this.#isDue(after)) after.restMs = Math.min(2 * before.restMs, REST_MS.max);
    after.nextVisitMs = clock.monotonicMs() + after.restMs;
  }

  #isHeld(name: TopicName): boolean {
    return this.#options.brokers().some(({ topics }) => topics.holds(name.toString()));
  }

  #forget(key: string): void {
    const known = this.#known.get(key);
    if (known !== undefined) this.#due.delete(known);
    this.#known.delete(key);
  }

  /** Reports an error, unless the topic has only moved or has been deleted. A later pass tries again. */
  #report(error: unknown): void {
    const code = error instanceof BrokerError ? error.code : undefined;
    if (this.#timer === undefined || code === ServerError.ServiceNotReady || code === ServerError.TopicNotFound) return;
    this.#options.onError(error);
  }
}

/** Returns the checks that a loaded topic would have had within this time. */
function checksAfter(ms: number, broker: Broker | undefined): PeriodicCheck[] {
  return broker?.checks.filter(({ periodSeconds }) => periodSeconds * 1000 <= ms) ?? [];
}

function canExpire({ name, backlogEntries }: { name: string; backlogEntries: number }): boolean {
  return name !== COMPACTION_CURSOR && backlogEntries > 0;
}

async function oldestBacklogMs({ ledger, subscriptions, isOpen }: PersistentTopic): Promise<number | undefined> {
  const cursors = [...subscriptions.values()].map(({ cursor }) => cursor).filter(canExpire);
  const [slowest] = cursors.map(({ markDeleted }) => markDeleted).sort(comparePositions);
  if (slowest === undefined || !isOpen) return undefined;
  return (await ledger.readEntry(ledger.nextPosition(slowest)))?.timestampMs;
}

/** Yields all stored topics, including partitions and the segments of scalable topics. */
async function* storedTopics({ resources, metadata }: TopicSweepOptions): AsyncGenerator<TopicName> {
  for (const tenant of await resources.tenants.list()) {
    for (const namespace of await resources.namespaces.list(tenant)) {
      for (const encoded of await metadata.children(paths.ledgers(namespace))) {
        const topic = topicOfLedger(namespace, encoded);
        if (!isTransactionLog(topic.toString())) yield topic;
      }
      for (const encoded of await metadata.children(paths.scalableTopics(namespace))) {
        for (const name of await resources.topics.segments(topicOfLedger(namespace, encoded)))
          yield TopicName.parse(name);
      }
    }
  }
}
