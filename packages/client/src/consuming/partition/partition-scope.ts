import type { ClientContext } from "../../client-context.ts";
import type { ChunkPlace } from "../../message-id.ts";
import type { ConsumerTelemetry } from "../../observability/telemetry.ts";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import type { ConsumerSink } from "./consumer-sink.ts";
import type { MessageOwner } from "./intake/received-message.ts";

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
}

/** The methods of a partition's consumer that its parts can call. */
export interface PartitionControl extends MessageOwner {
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
