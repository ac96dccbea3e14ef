import type { TopicSource } from "../consuming/subscription/topics/topic-source.ts";
import { QueueSegments } from "./queue-segments.ts";
import { ReaderSegments } from "./reader-segments.ts";
import type { SegmentSourceOptions } from "./segment-source-options.ts";
import { StreamSegments } from "./stream-segments.ts";

/** Returns the segments of a scalable topic that a consumer or a reader subscribes to. */
export function segmentSource(options: SegmentSourceOptions): TopicSource {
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
