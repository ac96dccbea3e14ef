import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import type { ReceiveQueue } from "../subscription/receive-queue.ts";
import { KeyLanes } from "./key-lanes.ts";
import { orderKeyOf } from "./message-key.ts";
import { Task } from "./task.ts";

/** Takes messages from the receiver queue, so that those with the same key are processed one after the other. */
export class OrderedMessages {
  readonly #queue: ReceiveQueue;
  /** Messages that have left the queue but have not been started. */
  readonly #lanes = new KeyLanes<ReceivedMessage>();

  constructor(queue: ReceiveQueue) {
    this.#queue = queue;
  }

  get unstarted(): Iterable<ReceivedMessage> {
    return this.#lanes.waiting();
  }

  /**
   * Returns the next message that can be started, if any. Moves all messages of the queue to the lanes. They still count
   * as messages of the queue, so that the client fetches no more messages than configured.
   */
  next(): Task | undefined {
    const queue = this.#queue;
    for (let message = queue.claim(); message !== undefined; message = queue.claim()) {
      this.#lanes.push(orderKeyOf(message), message);
    }
    const lane = this.#lanes.next();
    if (lane === undefined) return undefined;
    return new Task(queue.takeClaimed(lane.waiting.shift() as ReceivedMessage), lane);
  }

  /** Records that a message needs no further attempt, so that the next one with its key can start. */
  finished({ lane }: Task): void {
    if (lane !== undefined) this.#lanes.finished(lane);
  }

  /** Removes and returns all messages that have not been started and for which `picked` returns true. */
  remove(picked: (message: ReceivedMessage) => boolean): ReceivedMessage[] {
    const removed = this.#lanes.remove(picked);
    for (const message of removed) this.#queue.unclaim(message);
    return removed;
  }
}
