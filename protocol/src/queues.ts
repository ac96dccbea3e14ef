// How a job queue names its topics, and the records and properties that it stores.
import { deadLetterTopic, retryLetterTopic } from "./letters.ts";

/** The subscription of every job queue. */
export const QUEUE_SUBSCRIPTION = "workers";

/** The property of that subscription with which `pulsewire apply` marks a queue. Its value is `true`. */
export const QUEUE_MARK = "pulsewire.queue";

/** The name of the consumer with which `QueueAdmin` removes jobs. It receives none, and is no worker. */
export const REMOVING_CONSUMER = "pulsewire-queue-admin";

/** Ends the name of the topic in which the jobs of a queue wait for a long delay. */
export const DELAYED_SUFFIX = "-workers-DELAYED";

/** The shortest delay in ms with which a job leaves the topic of its queue. */
export const LONG_DELAY_MS = 60_000;

/**
 * Ends the name of the compacted topic with the records that the workers of a queue share. Only a key with a space is the
 * mark of a call, and workers ignore the keys that they do not know.
 */
export const STARTS_SUFFIX = "-workers-STARTS";

/** The key of the record that pauses a queue. Its value is `1`. */
export const PAUSE_KEY = "paused";

/** The property with the name of the schedule that has stored a job. The job's `eventTime` is its tick. */
export const SCHEDULE_PROPERTY = "SCHEDULE";

/** With the name of a schedule, the name of the producer that stores its jobs. */
export const SCHEDULE_PRODUCER_PREFIX = "schedule-";

/** With the name of a schedule, the key of the record with its latest tick. */
export const SCHEDULE_KEY_PREFIX = "schedule:";

/** With the name of a schedule, the key of the record that says until when one of its jobs is postponed. */
export const POSTPONED_KEY_PREFIX = "postponed:";

/** With the position of a job, the key of the record with which a worker bids for the turn of the job's merge key. */
export const MERGE_KEY_PREFIX = "merge:";

/** The property of the message that removes such a record after a successful call. It says which jobs the call stands for. */
export const COVER_PROPERTY = "COVER";

/** What one of a queue's five topics stores: the jobs of a state, or the records of the workers. */
export type QueuePart = "waiting" | "delayed" | "retrying" | "failed" | "records";

/** Returns the names of a queue's topics. */
export function queueTopics(queue: string): Record<QueuePart, string> {
  return {
    waiting: queue,
    delayed: queue + DELAYED_SUFFIX,
    retrying: retryLetterTopic(queue, QUEUE_SUBSCRIPTION),
    failed: deadLetterTopic(queue, QUEUE_SUBSCRIPTION),
    records: queue + STARTS_SUFFIX,
  };
}

/** Returns the queue that a topic belongs to by its name, if `isQueue` confirms that there is such a queue. */
export function queueByName(topic: string): { queue: string; part: QueuePart } {
  const [part, suffix] = Object.entries(queueTopics("")).find(([, own]) => own && topic.endsWith(own)) ?? [];
  return suffix
    ? { queue: topic.slice(0, -suffix.length), part: part as QueuePart }
    : { queue: topic, part: "waiting" };
}

/** The statistics of a subscription. */
type Markable = { readonly subscriptionProperties?: Readonly<Record<string, string>> | undefined } | undefined;

/** Returns whether `pulsewire apply` has marked the subscription of a queue's workers. */
export function hasQueueMark(workers: Markable): boolean {
  return workers?.subscriptionProperties?.[QUEUE_MARK] === "true";
}

/** What a program can learn of a cluster. It answers `undefined` if it cannot tell. */
export interface QueueSigns {
  exists(topic: string): boolean | undefined | Promise<boolean | undefined>;
  isMarked(queue: string): boolean | undefined | Promise<boolean | undefined>;
}

/**
 * Resolves with whether a topic is a queue, or with `undefined` if the signs do not tell. A queue has the mark of `apply`, or
 * the records of its workers beside it, which is all that a queue of Pulsewire 0.7.0 has.
 */
export async function isQueue(topic: string, signs: QueueSigns): Promise<boolean | undefined> {
  const hasRecords = await signs.exists(topic + STARTS_SUFFIX);
  return hasRecords || (await signs.isMarked(topic)) || hasRecords;
}
