import type { Positions } from "../consuming/partition/position/start-position.ts";
import type {
  Partition,
  SegmentSourceOptions,
  StartOf,
  TopicSource,
} from "../consuming/subscription/topics/topic-source.ts";
import { isScalable, parseTopic } from "../messages/parse-topic.ts";
import { QueueSegments } from "./queue-segments.ts";
import { ReaderSegments } from "./reader-segments.ts";
import { isSegmentRead } from "./segment-end.ts";
import { StreamSegments } from "./stream-segments.ts";

/** Returns the segments of a consumer's scalable topics, together with its regular topics. */
export function withSegments(options: Omit<SegmentSourceOptions, "topic">, regular: TopicSource): TopicSource {
  const scalable = options.options.topics.filter(isScalable);
  return new CombinedTopics([
    ...scalable.map((topic) => segmentSource({ ...options, topic: parseTopic(topic) })),
    regular,
  ]);
}

/** Returns the segments of a scalable topic that a consumer or a reader subscribes to. */
function segmentSource(options: SegmentSourceOptions): TopicSource {
  switch (options.options.type) {
    case "Shared":
      return new QueueSegments(options);
    case "Key_Shared":
      return new StreamSegments(options);
    default:
      // Other types are rejected for consumers, so this is a reader.
      return new ReaderSegments(options);
  }
}

/** Scalable topics, and the regular topics of the same consumer, such as a retry topic. */
class CombinedTopics implements TopicSource {
  readonly isComplete = true;
  readonly isPartial: boolean;
  readonly isRead: typeof isSegmentRead = isSegmentRead;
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

  positions(): Positions {
    return new Map(this.#sources.flatMap((source) => [...(source.positions?.() ?? [])]));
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

  finish(topic: string): void {
    for (const source of this.#sources) source.finish?.(topic);
  }

  onEnd(topic: string): boolean {
    return this.#sources.some((source) => source.onEnd?.(topic) === true);
  }

  async close(): Promise<void> {
    await Promise.all(this.#sources.map((source) => source.close()));
  }
}
