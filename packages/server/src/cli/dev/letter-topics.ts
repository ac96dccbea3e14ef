import { TopicName } from "@pulsewire/protocol";
import { deadLetterTopic, retryLetterTopic } from "@pulsewire/protocol/letters";
import { withoutPartition } from "@pulsewire/protocol/topic-name";
import { BoundedMap } from "@pulsewire/runtime";
import type { Resources } from "../../broker/resources/resources.ts";
import type { Topic } from "../../broker/topic/topic.ts";
import { REMEMBERED_MAX } from "../../pitfalls/rules/rule.ts";

/** Finds the retry and dead-letter topics that hold the schema of a topic too. */
export class LetterTopics {
  readonly #resources: Resources;
  /** The topic from which each dead-letter topic has last received a letter. */
  readonly #origins = new BoundedMap<{ origin: string; name: string }>(REMEMBERED_MAX);

  constructor(resources: Resources) {
    this.#resources = resources;
  }

  /** Notes where a dead letter came from, because the name of its topic may not tell. */
  add(origin: string | undefined, name: string): void {
    if (origin !== undefined) this.#origins.renew(name, { origin: withoutPartition(origin), name });
  }

  /** Returns the full names of those that exist and have a schema. */
  async of(topic: Topic): Promise<string[]> {
    const { partitionedTopicName: whole, namespace } = topic.name;
    const stored = await this.#resources.topics.list(namespace);
    // Java's and C++'s clients have a dead-letter topic for each partition.
    const origins = [whole, ...stored.filter((name) => withoutPartition(name) === whole)];
    const usual = [...topic.stats().subscriptions.keys()].flatMap((subscription) =>
      origins.flatMap((origin) => [retryLetterTopic(origin, subscription), deadLetterTopic(origin, subscription)]),
    );
    const existing = new Set(stored.map(withoutPartition));
    const named = [...this.#origins.values()].flatMap(({ origin, name }) => (origin === whole ? name : []));
    const found: string[] = [];
    for (const name of new Set([...usual.filter((name) => existing.has(name)), ...named])) {
      if ((await this.#resources.schemas.get(TopicName.parse(name))) !== undefined) found.push(name);
    }
    return found;
  }
}
