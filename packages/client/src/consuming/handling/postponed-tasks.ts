import type { Clock, Timer } from "@pulsewire/runtime";
import type { Task } from "./task.ts";

/** Failed tasks that wait for their next attempt. */
export class PostponedTasks {
  readonly #clock: Clock;
  readonly #onDue: () => void;
  /** Tasks whose delay has not passed. */
  readonly #timers = new Map<Task, Timer>();
  /** Tasks whose next attempt can start. */
  #due: Task[] = [];

  /** `onDue` is called when the next attempt of a task can start. */
  constructor(clock: Clock, onDue: () => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  *[Symbol.iterator](): IterableIterator<Task> {
    yield* this.#timers.keys();
    yield* this.#due;
  }

  add(task: Task, delayMs: number): void {
    const timer = this.#clock.setTimer(delayMs, () => {
      this.#timers.delete(task);
      this.#due.push(task);
      this.#onDue();
    });
    this.#timers.set(task, timer);
  }

  /** Removes and returns the next task that can start, if any. */
  next(): Task | undefined {
    return this.#due.length === 0 ? undefined : this.#due.shift();
  }

  /** Removes and returns all tasks for which `picked` returns true. They get no further attempt. */
  remove(picked: (task: Task) => boolean): Task[] {
    const removed = [...this].filter(picked);
    for (const task of removed) {
      this.#timers.get(task)?.cancel();
      this.#timers.delete(task);
      task.stage = "over";
    }
    this.#due = this.#due.filter((task) => task.stage !== "over");
    return removed;
  }
}
