import { isThenable, type Timer } from "@pulsewire/runtime";
import { named } from "./awaiting-calls.ts";
import type { Attempt } from "./loan-attempt.ts";
import { Scheduler, type Work } from "./scheduler.ts";

/** What workers do with each single message. */
export interface MessageWork extends Work {
  /** Calls the application's code. */
  call(attempt: Attempt): unknown;
}

/** Awaits one handler's promise at a time. */
interface Worker {
  readonly name: string;
  loop(): Promise<void>;
  attempt: Attempt | undefined;
  result: unknown;
  timer: Timer | undefined;
  isExpired: boolean;
  /** Whether the attempt waits for the consumer to close, so that closing must not wait for it. */
  isExcused: boolean;
}

/**
 * Calls the application's code for each message, several at the same time. Message listeners, `consumer.run` and the RxJS
 * operators all use it.
 */
export class Workers extends Scheduler<MessageWork> {
  readonly #workers = new Set<Worker>();
  readonly #free: Worker[] = [];
  #busy = 0;
  #calling: Attempt | undefined;

  get idle(): number {
    return this.isOpen ? this.work.concurrency - this.#busy : 0;
  }

  get calling(): readonly Attempt[] {
    return this.#calling === undefined ? [] : [this.#calling];
  }

  /** Whether no message is in progress or waits for an attempt. */
  get isEmpty(): boolean {
    return this.#busy === 0 && this.lanes.isEmpty;
  }

  running(): Attempt[] {
    const attempts = [...this.#workers].flatMap(({ attempt, isExcused }) => (attempt && !isExcused ? [attempt] : []));
    return [...attempts, ...this.calling];
  }

  stopWaitingFor(calls: string): Attempt[] {
    const waiting = [...this.#workers].filter(({ attempt, name }) => attempt !== undefined && calls.includes(name));
    for (const worker of waiting) worker.isExcused = true;
    return waiting.map(({ attempt }) => attempt as Attempt);
  }

  /** Starts messages in a loop, because handlers can be synchronous. Reuses `worker` for the first that is not. */
  protected fill(worker?: Worker): void {
    this.isFilling = true;
    let isYielding = false;
    while (this.idle > 0) {
      isYielding = this.context.turn.yields(this.wake);
      const attempt = isYielding ? undefined : this.startNext();
      if (attempt === undefined) break;
      this.#busy++;
      const result = this.#call(attempt);
      if (result === undefined) this.#succeeded(attempt);
      else if (worker !== undefined && worker.attempt === undefined) this.#assign(worker, attempt, result);
      else this.#launch(attempt, result, false);
    }
    this.isFilling = false;
    if (this.idle > 0 && !isYielding) this.work.onIdle();
  }

  /** Calls the application's code. Returns `undefined` if it has succeeded synchronously. */
  #call(attempt: Attempt): PromiseLike<unknown> | undefined {
    this.#calling = attempt;
    try {
      const result = this.work.call(attempt);
      return isThenable(result) ? result : undefined;
    } catch (error) {
      return Promise.reject(error);
    } finally {
      this.#calling = undefined;
    }
  }

  #launch(attempt: Attempt, result: unknown, isExpired: boolean): void {
    const worker = this.#free.pop() ?? this.#createWorker();
    worker.isExpired = isExpired;
    this.#assign(worker, attempt, result);
    void worker.loop();
  }

  #assign(worker: Worker, attempt: Attempt, result: unknown): void {
    worker.attempt = attempt;
    worker.result = result;
    const limitMs = worker.isExpired ? undefined : this.work.limit?.msOf(attempt);
    if (limitMs === undefined) return;
    worker.timer = this.context.runtime.clock.setTimer(limitMs, () => {
      const error = this.work.limit?.errorOf(attempt, limitMs);
      // The worker still waits for the handler, and ignores its result.
      worker.attempt = undefined;
      this.#workers.delete(worker);
      attempt.abort(error);
      this.#launch(attempt, Promise.reject(error), true);
    });
  }

  #createWorker(): Worker {
    const name = `worker_${this.context.runtime.random.bytes(6).join("_")}_`;
    const loop = async (): Promise<void> => {
      for (let { attempt } = worker; attempt !== undefined; { attempt } = worker) {
        let failure: { readonly error: unknown } | undefined;
        try {
          await worker.result;
        } catch (error) {
          failure = { error };
        }
        if (worker.attempt !== attempt) return;
        worker.timer?.cancel();
        if (failure !== undefined) await this.work.failed(attempt, failure.error, worker.isExpired);
        worker.attempt = worker.result = worker.timer = undefined;
        worker.isExpired = worker.isExcused = false;
        this.isFilling = true;
        if (failure === undefined) this.#succeeded(attempt);
        else this.#finish(attempt);
        this.fill(worker);
      }
      this.#free.push(worker);
    };
    const idle = { attempt: undefined, result: undefined, timer: undefined, isExpired: false, isExcused: false };
    const worker: Worker = { name, loop: named(name, loop), ...idle };
    this.#workers.add(worker);
    return worker;
  }

  #succeeded(attempt: Attempt): void {
    this.work.succeeded?.(attempt);
    this.#finish(attempt);
  }

  #finish(attempt: Attempt): void {
    this.#busy--;
    this.finish(attempt);
  }
}
