import { TopicName } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../../../context/client-context.ts";
import { retrying } from "../../../context/retry.ts";
import { toPulsarError } from "../../../errors/errors.ts";
import { isScalable } from "../../../messages/parse-topic.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { isOwnLetterTopic } from "../../options/letter-options.ts";
import type { TopicsPattern } from "../../options/topics-pattern.ts";
import { TopicDiscovery } from "./topic-discovery.ts";
import type { Partition, SegmentSourceOptions, SegmentSupport, TopicSource } from "./topic-source.ts";

/** Resolves with the source of a consumer's topics. */
export async function topicSource(
  context: ClientContext,
  options: ResolvedConsumerOptions,
  open: Pick<SegmentSourceOptions, "consumerName" | "start" | "stored" | "onGap">,
  segments: SegmentSupport,
): Promise<TopicSource> {
  const { topicsPattern, topics } = options;
  if (topics.some(isScalable)) {
    const regular = new ListedTopics(context, { ...options, topics: topics.filter((topic) => !isScalable(topic)) });
    return segments.withSegments({ ...open, context, options }, regular);
  }
  if (topicsPattern === undefined) return new ListedTopics(context, options);
  return new MatchingTopics(context, options, topicsPattern);
}

/** Topics given by name. The number of their partitions can increase. */
class ListedTopics implements TopicSource {
  readonly isComplete = false;
  readonly #context: ClientContext;
  readonly #options: ResolvedConsumerOptions;
  #ticker: Timer | undefined;

  constructor(context: ClientContext, options: ResolvedConsumerOptions) {
    this.#context = context;
    this.#options = options;
  }

  find(first: boolean): Promise<Partition[]> {
    return findPartitions(this.#context, this.#options.topics, first);
  }

  start(check: () => void): void {
    const everyMs = this.#options.autoUpdatePartitionsIntervalMs;
    if (everyMs > 0) this.#ticker = this.#context.runtime.clock.setTicker(everyMs, check);
  }

  async close(): Promise<void> {
    this.#ticker?.cancel();
  }
}

/** Topics that match a pattern, and also topics given by name, such as a retry topic. */
class MatchingTopics implements TopicSource {
  readonly isComplete = true;
  readonly #context: ClientContext;
  readonly #options: ResolvedConsumerOptions;
  readonly #discovery: TopicDiscovery;
  #check: () => void = () => undefined;

  constructor(context: ClientContext, options: ResolvedConsumerOptions, pattern: TopicsPattern) {
    this.#context = context;
    this.#options = options;
    const everyMs = options.patternAutoDiscoveryPeriodMs;
    this.#discovery = new TopicDiscovery({ context, pattern, everyMs, onTopics: () => this.#check() });
  }

  async find(first: boolean): Promise<Partition[]> {
    if (first) await this.#discovery.load();
    const named = await findPartitions(this.#context, this.#options.topics, first);
    const names = new Set(named.map((p) => p.topic));
    const matching = this.#discovery.topics.filter(
      (topic) => !names.has(topic) && !isOwnLetterTopic(this.#options, topic),
    );
    return [...matching.map(partitionOf), ...named];
  }

  start(check: () => void): void {
    this.#check = check;
    this.#discovery.start();
  }

  close(): Promise<void> {
    return this.#discovery.close();
  }
}

function partitionOf(topic: string): Partition {
  const name = TopicName.parse(topic);
  return { base: name.partitionedTopicName, topic, index: name.partitionIndex };
}

async function findPartitions(context: ClientContext, topics: readonly string[], first: boolean): Promise<Partition[]> {
  const lists = await Promise.all(
    topics.map(async (base): Promise<Partition[]> => {
      const name = TopicName.parse(base);
      const count = await partitionCount(context, base, first);
      if (count === undefined) return [];
      if (count === 0) return [{ base, topic: base, index: name.partitionIndex }];
      return Array.from({ length: count }, (_, index) => ({ base, topic: name.partition(index), index }));
    }),
  );
  return lists.flat();
}

/** Returns the number of partitions of a topic, or `undefined` if the topic has been deleted since the first call. */
async function partitionCount(context: ClientContext, topic: string, first: boolean): Promise<number | undefined> {
  try {
    return await retrying(context, () => context.lookup.partitionCount(topic, first));
  } catch (error) {
    if (!first && toPulsarError(error).code === "TopicNotFound") return undefined;
    throw error;
  }
}
