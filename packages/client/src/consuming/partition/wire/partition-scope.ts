import type { Connection } from "../../../connection/connection.ts";
import type { ClientContext } from "../../../context/client-context.ts";
import type { PulsarError } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { AttemptObserver } from "../../../observability/attempt-observer.ts";
import type { ConsumerStatsRecorder } from "../../../observability/consumer-stats.ts";
import type { ConsumerTelemetry } from "../../../observability/telemetry.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import type { ViewGap } from "../../options/gap.ts";
import type { MessageOwner, ReceivedMessage } from "../entries/received-message.ts";

/** The objects shared by all parts of one partition's consumer. */
export interface PartitionScope {
  readonly context: ClientContext;
  readonly options: ResolvedConsumerOptions;
  readonly topic: string;
  /** The name of the partitioned or scalable topic, or of the topic itself. */
  readonly base: string;
  /** -1 for a topic without partitions. */
  readonly partition: number;
  readonly consumerId: number;
  /** The consumer of the subscription, which receives the messages of all partitions. */
  readonly sink: ConsumerSink;
  readonly telemetry: ConsumerTelemetry | undefined;
  readonly consumer: PartitionControl;
  readonly unfinishedChunks: FindUnfinishedChunks;
}

/**
 * Resolves with the chunks of a sealed segment that belong to no complete message, or with `undefined` while further
 * chunks can arrive. Rejects with a `PulsarError`.
 */
export type FindUnfinishedChunks = (
  context: ClientContext,
  end: SegmentEnd,
) => Promise<readonly ChunkPlace[] | undefined>;

/** Where to look for unfinished chunks. */
export interface SegmentEnd {
  /** The name of the segment. */
  readonly topic: string;
  /** The scalable topic that the segment belongs to, or the name of the segment. */
  readonly base: string;
  /** A connection to the broker of the segment. */
  readonly connection: Connection;
  /** The position after which to start. Default: the first entry. */
  readonly after: ChunkPlace | undefined;
}

/** The methods of a partition's consumer that its parts can call. */
export interface PartitionControl extends MessageOwner {
  readonly repeatsBatches: boolean;
  readonly observer: AttemptObserver;
  /** False once the consumer is closing or has ended. */
  readonly isLive: boolean;
  /** Whether the topic has left the cluster that the client uses for transactions. */
  readonly isMigrated: boolean;
  /** Resolves when the consumer is attached to its broker. Rejects with a `PulsarError` if the consumer has ended. */
  whenAttached(): Promise<void>;
  /** Closes the broker's consumer and subscribes again. Never rejects. */
  reattach(reason: string): Promise<void>;
  /** Requests more messages if receives are waiting. */
  demand(): void;
  /**
   * Drops all messages that have arrived but were not received by the application. Returns the number of messages that
   * used permits.
   */
  dropReceived(): number;
  /** Records an entry that has arrived, with or without messages for the application. */
  onPassed(entry: ChunkPlace): void;
  /**
   * Drops all state of the old position after a seek. `attached` tells whether the consumer is still attached to its
   * broker.
   */
  onMoved(attached: boolean): void;
  /** Drops all state of the old cluster after the topic was migrated to another one. */
  onMigrated(): void;
}

/** A topic or partition that a consumer reads. */
export interface ConsumedPartition {
  readonly topic: string;
  /** -1 for a topic without partitions. */
  readonly partition: number;
  readonly options: ResolvedConsumerOptions;
  close(): Promise<void>;
}

/** The check of a durable position that one partition makes for the others. With `ask`, each has to make its own. */
export interface SharedCheck {
  readonly result: PromiseWithResolvers<"continue" | "replaced" | "ask">;
  isTaken: boolean;
}

/** The methods of a subscription's consumer that the consumers of its partitions call. */
export interface ConsumerSink {
  readonly stats: ConsumerStatsRecorder;
  /** The checks for the time after a connection's end, by topic. */
  readonly positionChecks: WeakMap<Connection, Map<string, SharedCheck>>;
  /** Returns the number of waiting receives. */
  waiting(): number;
  /** Returns whether a receive is waiting and the receiver queue is empty. */
  awaited(): boolean;
  /** Returns whether the application has paused the consumer. */
  paused(): boolean;
  /** Called when the partition's consumer becomes active or inactive on a Failover subscription. */
  onActiveChange(partition: ConsumedPartition, active: boolean): void;
  onEndOfTopic(partition: ConsumedPartition): void;
  /** See `MessageOwner`. */
  sourceOf(message: ReceivedMessage): string | undefined;
  onGap(gap: ViewGap): void;
  /** Called when a durable subscription continues although its position could not be checked. */
  onDoubt(warning: string): void;
  /** Called when the broker has rejected the partition's consumer with an error that a retry cannot resolve. */
  onFailed(partition: ConsumedPartition, error: PulsarError): void;
  /** Called after repeated failures to load the code that the next entry needs. */
  onCodeMissing(error: PulsarError): void;
}
