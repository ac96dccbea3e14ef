import type { PulsarError } from "../../errors.ts";
import type { ConsumerStatsRecorder } from "../../observability/consumer-stats.ts";
import type { DueMessage, RedeliveryCause } from "../subscription/redelivery-tracker.ts";
import type { ReceivedMessage } from "./intake/received-message.ts";

/** A topic or partition that a consumer reads. */
export interface ConsumedPartition {
  readonly topic: string;
  /** -1 for a topic without partitions. */
  readonly partition: number;
  close(): Promise<void>;
}

/** The methods of a subscription's consumer that the consumers of its partitions call. */
export interface ConsumerSink {
  readonly stats: ConsumerStatsRecorder;
  /** Adds messages to the receiver queue. */
  deliver(messages: readonly ReceivedMessage[]): void;
  /**
   * Removes those messages of a partition from the receiver queue for which `picked` returns true. Returns their
   * number.
   */
  discard(owner: ConsumedPartition, picked: (message: ReceivedMessage) => boolean): number;
  /** Returns the messages of a partition in the receiver queue. */
  queued(owner: ConsumedPartition): Iterable<ReceivedMessage>;
  /** Called after a seek of a partition, before messages from the new position arrive. */
  onMoved(owner: ConsumedPartition): void;
  /** Returns the number of waiting receives. */
  waiting(): number;
  /** Returns whether a receive is waiting and the receiver queue is empty. */
  awaited(): boolean;
  /** Returns whether the application has paused the consumer. */
  paused(): boolean;
  /** Called when the partition's consumer becomes active or inactive on a Failover subscription. */
  onActiveChange(partition: ConsumedPartition, active: boolean): void;
  /** Called before the client requests redelivery of messages. */
  onRedelivery(partition: ConsumedPartition, due: readonly DueMessage[], cause: RedeliveryCause): void;
  /** Called when the application has settled a message that it had received. */
  onSettled(): void;
  onEndOfTopic(partition: ConsumedPartition): void;
  /** Called when the broker has rejected the partition's consumer with an error that a retry cannot resolve. */
  onFailed(partition: ConsumedPartition, error: PulsarError): void;
}
