import { TopicName } from "@pulsewire/protocol";
import type { ClientContext } from "../../../context/client-context.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { isOwnLetterTopic } from "../../options/letter-options.ts";
import type { TopicsPattern } from "../../options/topics-pattern.ts";
import { findPartitions } from "./consumed-topics.ts";
import { TopicDiscovery } from "./topic-discovery.ts";
import type { Partition, TopicSource } from "./topic-source.ts";

/** Topics that match a pattern, and also topics given by name, such as a retry topic. */
export class MatchingTopics implements TopicSource {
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
