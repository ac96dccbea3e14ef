import { type Clock, type Deferred, deferred } from "@pulsewire/runtime";
import type { MessageId } from "../../message-id.ts";
import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import type { Task } from "./task.ts";

interface Waiter {
  /** Returns whether nothing waits for a task any longer. */
  isDone(task: Task): boolean;
  readonly done: Deferred<void>;
}

/** The tasks in progress, in no order. Reports when they have finished. */
export class RunningTasks {
  readonly #clock: Clock;
  /** Each task knows its index. */
  readonly #tasks: Task[] = [];
  readonly #waiters = new Set<Waiter>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get size(): number {
    return this.#tasks.length;
  }

  [Symbol.iterator](): IterableIterator<Task> {
    return this.#tasks.values();
  }

  add(task: Task): void {
    task.given = task.message;
    task.stage = "running";
    task.index = this.#tasks.length;
    this.#tasks.push(task);
  }

  /** Removes a task whose attempt has ended. */
  remove(task: Task, stage: "waiting" | "over"): void {
    task.stage = stage;
    const last = this.#tasks.pop() as Task;
    if (last !== task) {
      this.#tasks[task.index] = last;
      last.index = task.index;
    }
    if (this.#waiters.size > 0) this.#notify();
  }

  /** Returns the message with this id, if a task processes it. */
  find(id: MessageId): ReceivedMessage | undefined {
    return this.#tasks.find(({ message }) => id.equals(message.messageId))?.message;
  }

  /** Called when the application has settled a message. */
  onSettled(): void {
    if (this.#waiters.size > 0) this.#notify();
  }

  /** Resolves once no task is in progress. */
  whenFinished(): Promise<void> {
    return this.#when(() => false) ?? Promise.resolve();
  }

  /**
   * Resolves once every task in progress is settled or has finished, but after `timeoutMs` at the latest. `onLate` is
   * then called for each task that is still in progress, and nothing waits for it any longer. Returns `undefined` if
   * there is nothing to wait for.
   */
  whenSettled(timeoutMs: number, onLate: (task: Task) => void): Promise<void> | undefined {
    const settled = this.#when((task) => task.settlement !== undefined);
    if (settled === undefined) return undefined;
    const late = deferred<void>();
    const timer = this.#clock.setTimer(timeoutMs, () => {
      for (const task of this.#tasks) if (task.settlement === undefined) onLate(task);
      late.resolve();
      // Also end the wait of `run`, because some tasks may never finish.
      for (const { done } of this.#waiters) done.resolve();
      this.#waiters.clear();
    });
    return Promise.race([settled, late.promise]).finally(() => timer.cancel());
  }

  /** Resolves once all tasks are done. Returns `undefined` if this is already the case. */
  #when(isDone: (task: Task) => boolean): Promise<void> | undefined {
    if (this.#tasks.every(isDone)) return undefined;
    const done = deferred<void>();
    this.#waiters.add({ isDone, done });
    return done.promise;
  }

  #notify(): void {
    for (const waiter of this.#waiters) {
      if (!this.#tasks.every(waiter.isDone)) continue;
      this.#waiters.delete(waiter);
      waiter.done.resolve();
    }
  }
}
