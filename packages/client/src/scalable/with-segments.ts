import type { Partition, StartOf, TopicSource } from "../consuming/subscription/topics/topic-source.ts";
import { isScalable, parseTopic } from "../parse-topic.ts";
import { segmentSource } from "./segment-source.ts";
import type { SegmentSourceOptions } from "./segment-source-options.ts";

/** Returns the segments of a consumer's scalable topics, together with its regular topics. */
export function withSegments(options: Omit<SegmentSourceOptions, "topic">, regular: TopicSource): TopicSource {
  const scalable = options.options.topics.filter(isScalable);
  return new CombinedTopics([
    ...scalable.map((topic) => segmentSource({ ...options, topic: parseTopic(topic) })),
    regular,
  ]);
}

/** Scalable topics, and the regular topics of the same consumer, such as a retry topic. */
class CombinedTopics implements TopicSource {
  readonly isComplete = true;
  readonly isPartial: boolean;
  readonly restart?: (startOf: StartOf) => void;
  readonly #sources: readonly TopicSource[];

  constructor(sources: readonly TopicSource[]) {
    this.#sources = sources;
    this.isPartial = sources.some((source) => source.isPartial === true);
    const reader = sources.find((source) => source.restart !== undefined);
    if (reader !== undefined) this.restart = (startOf) => reader.restart?.(startOf);
  }

  async find(first: boolean): Promise<Partition[]> {
    return (await Promise.all(this.#sources.map((source) => source.find(first)))).flat();
  }

  start(check: () => void): void {
    for (const source of this.#sources) source.start(check);
  }

  async renew(): Promise<boolean> {
    return (await Promise.all(this.#sources.map((source) => source.renew?.()))).includes(true);
  }

  isFollowed(topic: string): boolean {
    return this.#sources.some((source) => source.isFollowed?.(topic) === true);
  }

  onEnd(topic: string): boolean {
    return this.#sources.some((source) => source.onEnd?.(topic) === true);
  }

  async close(): Promise<void> {
    await Promise.all(this.#sources.map((source) => source.close()));
  }
}
