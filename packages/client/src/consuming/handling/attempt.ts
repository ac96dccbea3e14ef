import type { Timer } from "@pulsewire/runtime";
import type { HandlerContext } from "../options/run-options.ts";
import { retriesOf } from "../subscription/letters/retry-letters.ts";
import type { Task } from "./task.ts";

/** One call of a message handler. */
export class Attempt implements HandlerContext {
  readonly task: Task;
  /** The timer of `handlerTimeoutMs`. */
  timer: Timer | undefined;
  /** Whether the handler has finished or exceeded its time limit. Later results are ignored. */
  over = false;
  /** Created on first access, because most handlers do not need the signal. */
  #controller: AbortController | undefined;

  constructor(task: Task) {
    this.task = task;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    return this.#controller.signal;
  }

  get attempt(): number {
    const { message, retries } = this.task;
    return message.redeliveryCount + retriesOf(message) + retries + 1;
  }

  /** Ends the attempt. Returns false if it has already ended. */
  end(): boolean {
    if (this.over) return false;
    this.over = true;
    this.timer?.cancel();
    return true;
  }

  abort(reason: unknown): void {
    this.#controller ??= new AbortController();
    this.#controller.abort(reason);
  }
}
