import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import { placeKey } from "../subscription/redelivery-tracker.ts";
import type { Task } from "./task.ts";

export interface InterruptedMessagesOptions {
  /** Acknowledges another delivery of an acknowledged message. */
  acknowledgeAgain(message: ReceivedMessage): void;
  /** Called for another delivery of a message that waits for its next attempt. */
  hold(message: ReceivedMessage): void;
}

/**
 * Messages that a handler was processing when the broker was about to redeliver them. The redelivery is processed only
 * if the first delivery was not acknowledged.
 */
export class InterruptedMessages {
  readonly #options: InterruptedMessagesOptions;
  readonly #tasks = new Map<string, Task>();

  constructor(options: InterruptedMessagesOptions) {
    this.#options = options;
  }

  /** Remembers a task, because the broker redelivers its message. */
  add(task: Task): void {
    this.#tasks.set(keyOf(task.message), task);
  }

  /** Forgets the messages for which `picked` returns true. */
  forget(picked: (message: ReceivedMessage) => boolean): void {
    for (const [key, task] of this.#tasks) if (picked(task.message)) this.#tasks.delete(key);
  }

  /**
   * Returns whether an earlier delivery of the same message makes this one unnecessary. If the earlier one is still in
   * progress, its result applies to this one.
   */
  handles(message: ReceivedMessage): boolean {
    if (this.#tasks.size === 0) return false;
    const earlier = this.#tasks.get(keyOf(message));
    if (earlier === undefined || earlier.message === message || earlier.settlement === "returned") return false;
    if (earlier.settlement === "acknowledged") {
      this.#options.acknowledgeAgain(message);
      return true;
    }
    if (earlier.stage === "over") return false;
    earlier.replaceMessage(message);
    if (earlier.stage === "waiting") this.#options.hold(message);
    return true;
  }
}

function keyOf(message: ReceivedMessage): string {
  return `${message.topic} ${placeKey(message)}`;
}
