import type { Logger } from "../../logger.ts";
import type { Consumer } from "../options/consumer.ts";
import type { MessageListener } from "../options/consumer-options.ts";
import type { MessageWorkers } from "./message-workers.ts";
import type { Task } from "./task.ts";
import { isThenable } from "./thenable.ts";

/**
 * Passes messages to a message listener. If the listener throws or rejects, logs the error. The failed message stays
 * unacknowledged.
 */
export class MessageListening {
  readonly #listener: MessageListener<unknown>;
  readonly #consumer: Consumer<unknown>;
  readonly #logger: Logger;

  constructor(listener: MessageListener<unknown>, consumer: Consumer<unknown>, logger: Logger) {
    this.#listener = listener;
    this.#consumer = consumer;
    this.#logger = logger;
  }

  process(task: Task, workers: MessageWorkers): void {
    const { message } = task;
    let result: unknown;
    try {
      result = message.entry.owner.processing(message, this.#listener, this.#consumer);
    } catch (error) {
      this.#failed(task, error);
    }
    if (!isThenable(result)) {
      workers.finished(task);
      return;
    }
    result.then(
      () => workers.finished(task),
      (error: unknown) => {
        this.#failed(task, error);
        workers.finished(task);
      },
    );
  }

  #failed({ message, settlement }: Task, error: unknown): void {
    const { topic, messageId, entry } = message;
    if (settlement === undefined) entry.owner.abandoned(message);
    this.#logger.error(
      `${topic}: the message listener failed for ${messageId}, which stays unacknowledged: ${String(error)}`,
    );
  }
}
