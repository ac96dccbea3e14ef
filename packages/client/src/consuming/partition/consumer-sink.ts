import type { PulsarError } from "../../errors.ts";
import type { ConsumerStatsRecorder } from "../../observability/consumer-stats.ts";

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
  /** Returns the number of waiting receives. */
  waiting(): number;
  /** Returns whether a receive is waiting and the receiver queue is empty. */
  awaited(): boolean;
  /** Returns whether the application has paused the consumer. */
  paused(): boolean;
  /** Called when the partition's consumer becomes active or inactive on a Failover subscription. */
  onActiveChange(partition: ConsumedPartition, active: boolean): void;
  onEndOfTopic(partition: ConsumedPartition): void;
  /** Called when the broker has rejected the partition's consumer with an error that a retry cannot resolve. */
  onFailed(partition: ConsumedPartition, error: PulsarError): void;
}
