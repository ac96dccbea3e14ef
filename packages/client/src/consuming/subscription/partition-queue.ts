import type { MessageSink, ReceivedMessage } from "../partition/entries/received-message.ts";
import type { PartitionConsumer } from "../partition/partition-consumer.ts";
import type { Inbox } from "./inbox.ts";

/** The messages of one partition in the receiver queue. An engine builds on it, and also follows them after they leave. */
export class PartitionQueue implements MessageSink {
  readonly partition: PartitionConsumer;
  readonly unsettled = 0;
  /** Whether the consumer is about to leave the partition, so that it accepts no more messages. */
  isDraining = false;
  readonly #inbox: Inbox;

  constructor(partition: PartitionConsumer, inbox: Inbox) {
    this.partition = partition;
    this.#inbox = inbox;
  }

  deliver(messages: readonly ReceivedMessage[], inOrder = false): void {
    if (!this.isDraining) this.#inbox.push(messages, inOrder);
  }

  taken(message: ReceivedMessage, isOvertaken = false): void {
    this.partition.observer.started(message);
    this.partition.taken(message, isOvertaken);
    message.entry.started.count++;
  }

  *queued(): Generator<ReceivedMessage> {
    for (const message of this.#inbox.queue.messages) if (message.entry.owner === this.partition) yield message;
  }

  /** Removes the picked messages, and returns them. */
  remove(picked: (message: ReceivedMessage) => boolean): ReceivedMessage[] {
    return this.#inbox.queue.discard((message) => message.entry.owner === this.partition && picked(message));
  }

  discard(picked: (message: ReceivedMessage) => boolean): number {
    return this.remove(picked).length;
  }

  drain(finishesBatches: boolean): void {
    this.isDraining = true;
    this.remove((message) => !(finishesBatches && isOfStartedBatch(message)));
  }

  onEnded(): void {
    this.isDraining = true;
  }
}

export function isOfStartedBatch({ entry, batchSize }: ReceivedMessage): boolean {
  return batchSize > 1 && entry.started.count > 0;
}
