import { LETTER } from "@pulsewire/protocol/letters";
import type { ReceivedMessage } from "../consuming/partition/entries/received-message.ts";
import { jobIdAt, parseJobId } from "../messages/job-id.ts";

/**
 * Returns the id of a stored job. A letter without an id counts as a new job, and passes its own id on.
 *
 * @param isLetter Whether the message is in the retry or dead-letter topic. A new job can have the properties of another one.
 */
export function jobIdOf(message: ReceivedMessage, isLetter: boolean = message.entry.owner.isRetryTopic): string {
  const stored = isLetter ? message.properties[LETTER.jobId] : undefined;
  return stored !== undefined && parseJobId(stored) ? stored : jobIdAt(message, message.entry.metadata);
}
