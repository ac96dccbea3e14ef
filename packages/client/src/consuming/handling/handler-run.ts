import { type Deferred, deferred } from "@pulsewire/runtime";
import type { PulsarError } from "../../errors.ts";
import type { MessageHandler, ResolvedRunOptions } from "../options/run-options.ts";
import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import type { MessageSource, ReceiveQueue } from "../subscription/receive-queue.ts";
import { InterruptedMessages } from "./interrupted-messages.ts";
import { MessageHandling, type MessageHandlingParts } from "./message-handling.ts";
import { MessageWorkers } from "./message-workers.ts";
import type { Task } from "./task.ts";

export interface HandlerRunParts extends Omit<MessageHandlingParts, "onStop"> {
  readonly queue: ReceiveQueue;
  readonly source: MessageSource;
  /** Returns messages that the application has not processed to the queue. */
  putBack(tasks: readonly Task[]): void;
}

/** One call of `consumer.run`, from its start until the last handler has finished. */
export class HandlerRun {
  readonly workers: MessageWorkers;
  readonly #parts: HandlerRunParts;
  readonly #handling: MessageHandling;
  readonly #signal: AbortSignal | undefined;
  readonly #stopped: Deferred<void> = deferred();
  #failure: { readonly error: unknown } | undefined;

  constructor(parts: HandlerRunParts, handler: MessageHandler<unknown>, options: ResolvedRunOptions) {
    this.#parts = parts;
    this.#signal = options.signal;
    const onStop = (error: unknown, task: Task): void => {
      this.stop({ error });
      parts.putBack([task]);
    };
    const handling = new MessageHandling({ ...parts, onStop }, handler, options);
    this.#handling = handling;
    this.workers = new MessageWorkers({
      clock: parts.clock,
      concurrency: options.concurrency,
      orderedByKey: options.orderedByKey,
      queue: parts.queue,
      interrupted: new InterruptedMessages({
        acknowledgeAgain: (message) => handling.acknowledge(message),
        hold: (message) => parts.acknowledger.hold(message),
      }),
      process: (task, workers) => handling.process(task, workers),
      putBack: (task) => parts.putBack([task]),
      onIdle: () => parts.source.demand(),
    });
  }

  /**
   * Processes messages until `stop` is called. Resolves once all running handlers have finished. Rejects with the error
   * given to `stop`, if any.
   */
  async run(): Promise<void> {
    const signal = this.#signal;
    const onAbort = (): void => this.stop();
    if (signal?.aborted === true) this.stop();
    signal?.addEventListener("abort", onAbort, { once: true });
    this.workers.wake();
    await this.#stopped.promise;
    signal?.removeEventListener("abort", onAbort);
    await this.workers.whenFinished();
    await this.#handling.whenConfirmed();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Starts no more messages. Returns those that have not been started to the queue. */
  stop(failure?: { readonly error: unknown }): void {
    this.#failure ??= failure;
    const { unstarted, postponed } = this.workers.stop();
    this.#parts.queue.putBack(unstarted.sort(byPosition));
    if (postponed.length > 0) this.#parts.putBack(postponed.sort((a, b) => byPosition(a.message, b.message)));
    this.#stopped.resolve();
  }

  /** Called when the consumer has ended. A closed consumer ends the run normally. */
  end(error: PulsarError): void {
    this.stop(error.code === "AlreadyClosed" ? undefined : { error });
  }
}

function byPosition(a: ReceivedMessage, b: ReceivedMessage): number {
  if (a.topic !== b.topic) return a.topic < b.topic ? -1 : 1;
  return a.messageId.compareTo(b.messageId);
}
