import { DEAD_LETTER_SUFFIX, LETTER } from "@pulsewire/protocol/letters";
import { withoutPartition } from "@pulsewire/protocol/topic-name";
import type { Publication } from "../../broker/topic/publishing/producer.ts";
import type { SeenMessage } from "./seen.ts";

/** Words in the names that applications give to dead-letter topics. */
const TELLING_NAME = /dlq|dlt|dead|fail|error|poison|park|reject/i;

/** Returns whether the topic, the properties or the producer of a message mark it as a dead letter. */
export function isDeadLetter({ metadata }: SeenMessage, { producer, metadata: ofEntry }: Publication): boolean {
  const { partitionedTopicName: topic, localName } = producer.topic.name;
  if (topic.endsWith(DEAD_LETTER_SUFFIX)) return true;
  const property = (name: string): string | undefined => metadata.properties.find(({ key }) => key === name)?.value;
  const origin = property(LETTER.topic);
  // A letter that has been sent back names its own topic.
  if (origin === undefined || withoutPartition(origin) === topic) return false;
  if (property(LETTER.retries) === undefined) return true;
  if (ofEntry.deliverAtTime !== undefined || topic.endsWith("-RETRY")) return false;
  // A handler can pass the properties of a retried message on to its result. Java ends its producer's name like the topic.
  return (
    property(LETTER.attempts) !== undefined ||
    producer.name.endsWith(DEAD_LETTER_SUFFIX) ||
    TELLING_NAME.test(localName)
  );
}
