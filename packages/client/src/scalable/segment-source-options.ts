import type { TopicName } from "@pulsewire/protocol";
import type { ClientContext } from "../client-context.ts";
import type { ResolvedConsumerOptions } from "../consuming/options/consumer-options.ts";
import type { StartPosition } from "../consuming/partition/start-position.ts";

/** What determines the segments of a scalable topic that a consumer or a reader subscribes to. */
export interface SegmentSourceOptions {
  readonly context: ClientContext;
  readonly options: ResolvedConsumerOptions;
  readonly topic: TopicName;
  readonly consumerName: string;
  /** The start position of a reader. */
  readonly start: StartPosition | undefined;
}
