import type { TopicName } from "@pulsewire/protocol";
import {
  BoundedMap,
  createMemoryMessenger,
  createMemoryNetwork,
  type Logger,
  type ServerRuntime,
} from "@pulsewire/runtime";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { profileOf } from "../broker/settings/profiles.ts";
import type { PersistentTopic } from "../broker/topic/persistent-topic.ts";
import type { ClusterOptions } from "../cluster/options/cluster-options.ts";
import { chosenPulsarVersion } from "../cluster/options/pulsar-version.ts";
import type { InternalClusterOptions } from "../cluster/options/resolved-options.ts";
import { type RunningCluster, startRunningCluster } from "../cluster/running-cluster.ts";
import { ClusterSnapshot } from "../cluster/snapshot/cluster-snapshot.ts";
import type { SnapshotContent } from "../cluster/snapshot/snapshot-content.ts";

/** The number of different preparations that a process keeps. */
const KEPT_MAX = 16;

/** The test's own cluster gives the warnings about its options. */
const SILENT: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

/** By the JSON of all that a preparation has received. */
const preparations = new BoundedMap<Promise<PreparedTopics>>(KEPT_MAX);

/** The content of a cluster that has only the topics of some definitions. Any number of tests can start from it. */
export class PreparedTopics {
  readonly #content: SnapshotContent;
  readonly #all: readonly TopicName[];
  readonly #expiring: readonly TopicName[];

  /** @param content Comes from a cluster whose time has stood still. */
  constructor(content: SnapshotContent, all: readonly TopicName[], expiring: readonly TopicName[]) {
    this.#content = content;
    this.#all = all;
    this.#expiring = expiring;
  }

  /** Returns the snapshot as if the topics had been created at this time, so that they are equally old in each test. */
  snapshotAt(nowMs: number): ClusterSnapshot {
    const { metadata, takenAtMs } = this.#content;
    const decoder = new TextDecoder();
    const encoder = new TextEncoder();
    const [then, now] = [takenAtMs, nowMs].map((ms) => `":${ms}`) as [string, string];
    const tree = metadata.tree.map(({ value, stat, owner }) => {
      // Each value is JSON. Within its strings, a quote would be escaped.
      const text = decoder.decode(value);
      const dated = text.includes(then) ? encoder.encode(text.replaceAll(then, now)) : value;
      return { value: dated, stat: { ...stat, createdMs: nowMs, modifiedMs: nowMs }, owner };
    });
    return new ClusterSnapshot({ ...this.#content, takenAtMs: nowMs, metadata: { ...metadata, tree } });
  }

  /** Loads the topics that a policy can change before their first use. The others cost a test nothing until then. */
  async loadExpiring({ admin }: RunningCluster): Promise<void> {
    // A test can set such a policy later, and Pulsar applies policies only to loaded topics.
    const needsAll = !profileOf(admin.settings).sweepsUnloadedTopics;
    for (const name of needsAll ? this.#all : this.#expiring) await admin.topic(name, false);
  }
}

/**
 * Creates topics once in each process, in a cluster of their own. The first test also starts from the result, so that no
 * test depends on its place in the order. Resolves with `undefined` if the test's cluster must create the topics itself.
 */
export async function preparedTopics(
  platform: ServerRuntime,
  wanted: readonly WantedTopic[],
  given: InternalClusterOptions,
): Promise<PreparedTopics | undefined> {
  const stored = given.from ?? given.dataDir ?? given.storageFor ?? given.metadataFor ?? given.offloadStoreFor;
  if (wanted.length === 0 || stored !== undefined) return undefined;
  let key = "";
  try {
    const options = storingOptions(given);
    const topics = wanted.map((topic) => ({ ...topic, definition: undefined, consumers: [] }));
    key = JSON.stringify([options, topics], exactly);
    return await preparations.getOrInsertComputed(key, () => prepare(platform, topics, options));
  } catch {
    // The test's cluster then reports the error, or succeeds with an option that the preparation lacks, such as `tls`.
    preparations.delete(key);
    return undefined;
  }
}

/** Returns the options that can affect what a cluster stores. */
function storingOptions(options: ClusterOptions): ClusterOptions {
  const { clusterName, brokers, bookies, zones, ensembleSize, writeQuorum, ackQuorum, settings } = options;
  const pulsarVersion = chosenPulsarVersion(options.pulsarVersion, settings?.pulsarVersion);
  const nodes = { brokers, bookies, zones, ensembleSize, writeQuorum, ackQuorum };
  return { clusterName, pulsarVersion, ...nodes, settings: { ...settings } } as ClusterOptions;
}

/** Replaces the values that JSON would confuse or inflate. */
function exactly(_name: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return value.toBase64();
  return typeof value === "bigint" || (typeof value === "number" && !Number.isFinite(value)) ? [`${value}`] : value;
}

async function prepare(
  platform: ServerRuntime,
  topics: readonly WantedTopic[],
  options: ClusterOptions,
): Promise<PreparedTopics> {
  const nowMs = platform.clock.now();
  const clock = Object.assign(Object.create(platform.clock), { now: () => nowMs });
  const runtime = { ...platform, clock, messenger: createMemoryMessenger(), network: createMemoryNetwork() };
  await using cluster = await startRunningCluster({ ...options, runtime, logger: SILENT });
  await cluster.seedAll([], { skipExisting: true }, topics);
  const loaded = cluster.brokers.flatMap((broker) => [...broker.topics.persistent()]);
  const all = loaded.map(({ name }) => name);
  const expiring = loaded.filter(canExpire).map(({ name }) => name);
  // Each test would otherwise have to recover the open ledgers.
  for (const broker of cluster.brokers) await broker.topics.unloadAll();
  return new PreparedTopics((await cluster.snapshot()).content, all, expiring);
}

/** Returns whether the policies of an empty topic delete it or its subscriptions if no client comes. */
function canExpire({ policies, inactivity }: PersistentTopic): boolean {
  return inactivity.limitMs !== undefined || policies.subscriptionExpirationMinutes > 0;
}
