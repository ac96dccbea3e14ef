import type { TopicName } from "@pulsewire/protocol";
import type { ClientContext } from "../../../context/client-context.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import type { Gap } from "../../options/gap.ts";
import type { Positions, StartPosition } from "../../partition/position/start-position.ts";
import type { ReadingState } from "../../partition/topic-end.ts";
import type { FindUnfinishedChunks } from "../../partition/wire/partition-scope.ts";

/** A partition, or a topic without partitions. */
export interface Partition {
  /** The name of the partitioned topic, or of the topic itself. */
  readonly base: string;
  readonly topic: string;
  /** -1 for a topic without partitions. For a segment of a scalable topic, its id. */
  readonly index: number;
  /** The options that differ from those of the consumer. */
  readonly options?: Partial<ResolvedConsumerOptions>;
  /**
   * How stream consumers share a segment of a scalable topic. If this changes, the consumer has to subscribe again. Other
   * partitions do not have this field.
   */
  readonly sharing?: string;
  /** Where a reader starts in this partition, if the position differs from that of other partitions. */
  readonly start?: StartPosition;
}

/** Returns the start position of a topic or partition. */
export type StartOf = (topic: string) => StartPosition;

/** The topics of a consumer, which can change over time. */
export interface TopicSource {
  /** Whether the consumer has only some segments of a scalable topic at a time. */
  readonly isPartial?: boolean;
  /** Whether a topic that is missing in the result of `find` has been deleted. */
  readonly isComplete: boolean;
  /** Resolves with the current topics. Only the first call can create topics. Rejects with a `PulsarError`. */
  find(first: boolean): Promise<Partition[]>;
  /** Starts to call `check` whenever the topics may have changed. */
  start(check: () => void): void;
  /**
   * Called when a topic does not exist. Reads the segments of scalable topics again, because the topic may have been replaced.
   * Resolves with whether a scalable topic exists. Regular topics do not have this method.
   */
  renew?(): Promise<boolean>;
  /** Returns whether a reader continues with other topics after a topic, which gets no more messages. */
  isFollowed?(topic: string): boolean;
  /** Resolves with whether a reader has read all of such a topic, and with `undefined` if it has to ask again. */
  isRead?(state: ReadingState): Promise<boolean | undefined>;
  /** Lets a reader continue with the topics that follow one that it has read. */
  finish?(topic: string): void;
  /** Called when the broker reports the end of a terminated topic. Returns whether other topics continue it. */
  onEnd?(topic: string): boolean;
  /** Makes a reader start again, at a position for each segment. Other consumers do not have this method. */
  restart?(startOf: StartOf): void;
  /** Returns where a reader starts in each segment. `latest` stands for a segment that it has finished. */
  positions?(): Positions;
  close(): Promise<void>;
}

/** What determines the segments of a scalable topic that a consumer or a reader subscribes to. */
export interface SegmentSourceOptions {
  readonly context: ClientContext;
  readonly options: ResolvedConsumerOptions;
  readonly topic: TopicName;
  readonly consumerName: string;
  /** The start position of a reader. */
  readonly start: StartPosition | undefined;
  /** The stored positions of a reader, which take precedence. */
  readonly stored?: Positions | undefined;
  onGap(gap: Gap): void;
}

/** What consumers need to read scalable topics. The client provides it. */
export interface SegmentSupport {
  /** Resolves with the segments of a consumer's scalable topics, together with its regular topics. */
  withSegments(options: Omit<SegmentSourceOptions, "topic">, regular: TopicSource): Promise<TopicSource>;
  readonly unfinishedChunks: FindUnfinishedChunks;
}
