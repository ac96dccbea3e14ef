import type { Clock } from "@pulsewire/runtime";
import { MessageId } from "../../message-id.ts";
import type { ReceivedMessage, Settlement } from "../partition/intake/received-message.ts";
import type { ReceiveQueue } from "../subscription/receive-queue.ts";
import type { InterruptedMessages } from "./interrupted-messages.ts";
import { OrderedMessages } from "./ordered-messages.ts";
import { PostponedTasks } from "./postponed-tasks.ts";
import { RunningTasks } from "./running-tasks.ts";
import { Task } from "./task.ts";

export interface MessageWorkersOptions {
  readonly clock: Clock;
  /** Maximum number of messages to process at the same time. */
  readonly concurrency: number;
  /** Whether messages with the same key are processed in order. */
  readonly orderedByKey: boolean;
  readonly queue: ReceiveQueue;
  /** Prevents that a redelivered message is processed twice. Without it, each delivery is processed. */
  readonly interrupted?: InterruptedMessages;
  /** Processes a message. Has to call `finished` or `postpone` once, now or later. */
  process(task: Task, workers: MessageWorkers): void;
  /** Called for a task that needs another attempt after `stop`. */
  putBack?(task: Task): void;
  /** Called when a worker waits for a message. */
  onIdle(): void;
}

/**
 * Takes messages from the receiver queue and processes several of them at the same time, ordered by key if required.
 * Message listeners and `consumer.run` both use it.
 */
export class MessageWorkers {
  readonly #options: MessageWorkersOptions;
  readonly #running: RunningTasks;
  readonly #postponed: PostponedTasks;
  /** Set if messages with the same key are processed in order. */
  readonly #ordered: OrderedMessages | undefined;
  /** `draining` means that failed messages go back to the broker instead of waiting for another attempt. */
  #state: "open" | "draining" | "stopped" = "open";
  #starting = false;
  /** Whether the application's code is running synchronously. */
  #calling = false;

  constructor(options: MessageWorkersOptions) {
    this.#options = options;
    this.#running = new RunningTasks(options.clock);
    this.#postponed = new PostponedTasks(options.clock, () => this.wake());
    this.#ordered = options.orderedByKey ? new OrderedMessages(options.queue) : undefined;
  }

  /** The number of workers that wait for a message. */
  get idle(): number {
    return this.#state === "stopped" ? 0 : this.#options.concurrency - this.#running.size;
  }

  /** The number of messages in progress. */
  get running(): number {
    return this.#running.size;
  }

  /** The messages that have left the queue but have not been started. */
  get unstarted(): Iterable<ReceivedMessage> {
    return this.#ordered?.unstarted ?? [];
  }

  /** Starts as many messages as possible. Uses a loop, because messages can also be processed synchronously. */
  wake(): void {
    if (this.#starting || this.#state === "stopped") return;
    this.#starting = true;
    while (this.idle > 0) {
      const task = this.#postponed.next() ?? this.#next();
      if (task === undefined) break;
      this.#running.add(task);
      this.#calling = true;
      this.#options.process(task, this);
      this.#calling = false;
    }
    this.#starting = false;
    if (this.idle > 0) this.#options.onIdle();
  }

  /** Records that a message has been processed, successfully or not, and starts the next one. */
  finished(task: Task): void {
    this.#running.remove(task, "over");
    this.#ordered?.finished(task);
    this.wake();
  }

  /** Processes a message again after a delay. Later messages with the same key wait. */
  postpone(task: Task, delayMs: number): void {
    task.retries++;
    this.#running.remove(task, this.#state === "open" ? "waiting" : "over");
    if (this.#state === "open") this.#postponed.add(task, delayMs);
    else if (this.#state === "draining") abandon(task);
    else this.#options.putBack?.(task);
    this.wake();
  }

  /** Called when the application settles a message itself. */
  onSettled(target: ReceivedMessage | MessageId, settlement: Settlement): void {
    const message = target instanceof MessageId ? this.#running.find(target) : target;
    if (message !== undefined) message.settlement = settlement;
    this.#running.onSettled();
  }

  /**
   * Removes the waiting messages for which `picked` returns true, because the broker redelivers them. Returns their
   * number.
   */
  discard(picked: (message: ReceivedMessage) => boolean): number {
    const { interrupted } = this.#options;
    interrupted?.forget(picked);
    for (const task of interrupted === undefined ? [] : [...this.#running, ...this.#postponed]) {
      if (picked(task.message) && !task.isBeforeSeek) interrupted?.add(task);
    }
    return this.#ordered?.remove(picked).length ?? 0;
  }

  /**
   * Called after a seek. Messages from before the seek are not processed again, and those after it are, even if they
   * are still being processed.
   */
  onMoved(owners: ReadonlySet<unknown>): void {
    const isMoved = ({ message }: Task): boolean => owners.has(message.entry.owner);
    this.#options.interrupted?.forget((message) => owners.has(message.entry.owner));
    for (const task of this.#running) if (isMoved(task)) task.isBeforeSeek = true;
    for (const task of this.#postponed.remove(isMoved)) this.#ordered?.finished(task);
  }

  /**
   * Leaves failed messages to the broker, now and later, because the consumer is about to close. Later messages with the
   * same key are not started.
   */
  abandonFailed(): void {
    if (this.#state === "open") this.#state = "draining";
    for (const task of this.#postponed.remove(() => true)) abandon(task);
  }

  /** Starts no more messages. Returns the messages that have not been started, and the tasks that wait for a retry. */
  stop(): { unstarted: ReceivedMessage[]; postponed: Task[] } {
    this.#state = "stopped";
    return { unstarted: this.#ordered?.remove(() => true) ?? [], postponed: this.#postponed.remove(() => true) };
  }

  /** Resolves once no message is being processed. */
  whenFinished(): Promise<void> {
    return this.#running.whenFinished();
  }

  /**
   * Waits for the messages in progress. See `RunningTasks.whenSettled`. Also returns `undefined` if the application's
   * code makes this call while it processes a message.
   */
  whenSettled(timeoutMs: number, onLate: (task: Task) => void): Promise<void> | undefined {
    return this.#calling ? undefined : this.#running.whenSettled(timeoutMs, onLate);
  }

  /** Returns the next message to process, if any. */
  #next(): Task | undefined {
    const { interrupted } = this.#options;
    for (;;) {
      const task = this.#ordered === undefined ? this.#take() : this.#ordered.next();
      if (task === undefined || interrupted?.handles(task.message) !== true) return task;
      this.#ordered?.finished(task);
    }
  }

  #take(): Task | undefined {
    const message = this.#options.queue.take();
    return message === undefined ? undefined : new Task(message, undefined);
  }
}

/** Leaves a failed message to the broker. */
function abandon({ message }: Task): void {
  message.entry.owner.abandoned(message);
}
