import { isThenable, microtask, type Timer } from "@pulsewire/runtime";
import { turnOf } from "../../../context/turn.ts";
import type { Message } from "../../../messages/message.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { WAYS } from "../failure-policy.ts";
import type { Loan } from "../loans/loan.ts";
import { putBack, statesOf } from "../settling/message-states.ts";
import type { MessageWork, Operator, Reservation } from "../way-in.ts";
import { named } from "./awaiting-calls.ts";
import type { HandlerTransactions } from "./handler-transactions.ts";
import type { LoanAttempt } from "./loan-attempt.ts";
import { Scheduler } from "./scheduler.ts";
import { SlowBatches } from "./slow-batches.ts";
import type { Call } from "./slow-calls.ts";

/** Awaits one handler's promise at a time. */
interface Worker {
  readonly name: string;
  loop(): Promise<void>;
  attempt: LoanAttempt | undefined;
  result: unknown;
  timer: Timer | undefined;
  isExpired: boolean;
  /** Whether the attempt waits for the consumer to close, so that closing must not wait for it. */
  awaitsClose: boolean;
}

/**
 * Calls the application's code for each message, several at the same time. Message listeners, `consumer.run` and the RxJS
 * operators all use it.
 */
export class Workers extends Scheduler<MessageWork> implements Operator {
  readonly #acknowledgesOnReturn = WAYS[this.work.way].acknowledgesOnReturn;
  readonly #slowBatches =
    this.work.way === "run" && this.parts.options.type === "Shared" ? new SlowBatches(this.parts.context) : undefined;
  readonly #workers = new Set<Worker>();
  readonly #free: Worker[] = [];
  #busy = 0;
  #calling: LoanAttempt | undefined;

  get idle(): number {
    return this.isOpen ? Math.min(this.work.concurrency - this.#busy, this.outage.room) : 0;
  }

  get calling(): readonly LoanAttempt[] {
    return this.#calling === undefined ? [] : [this.#calling];
  }

  get isEmpty(): boolean {
    return this.#busy === 0 && this.lanes.isEmpty;
  }

  offer(offered: Message<unknown>, reservation: Reservation): void {
    const message = offered as ReceivedMessage;
    statesOf(message).reserve(message, this, reservation);
    this.wake();
  }

  override onChanged(loan: Loan): void {
    super.onChanged(loan);
    // In an outage, no worker looks for the next message and notices that the last one has gone.
    if (this.outage.isOn && this.#isEmptyOperator) microtask(() => this.parts.onIdle());
  }

  get #isEmptyOperator(): boolean {
    return this.parts.queue === undefined && this.isEmpty;
  }

  *eachRunning(): Generator<LoanAttempt> {
    for (const { attempt, awaitsClose } of this.#workers) if (attempt !== undefined && !awaitsClose) yield attempt;
    if (this.#calling !== undefined) yield this.#calling;
  }

  protected calls(): Call[] {
    return [...this.#workers].flatMap(({ attempt }) =>
      attempt === undefined || attempt.awaitsProbe ? [] : [[attempt]],
    );
  }

  onAckTimeout(attempt: LoanAttempt): boolean | Promise<boolean> {
    if (this.limitsTime) return false;
    const worker = [...this.#workers].find((one) => one.attempt === attempt);
    // A drain waits for the calls of an operator only while they have their messages.
    if (this.parts.queue === undefined && worker?.awaitsClose === false) void this.parts.lateCalls.add(worker.result);
    return attempt.onAckTimeout();
  }

  stopWaitingFor(calls: string): LoanAttempt[] {
    const waiting = [...this.#workers].filter(({ attempt, name }) => attempt !== undefined && calls.includes(name));
    for (const worker of waiting) worker.awaitsClose = true;
    return waiting.map(({ attempt }) => attempt as LoanAttempt);
  }

  /** Starts messages in a loop, because handlers can be synchronous. Reuses `worker` for the first that is not. */
  protected fill(worker?: Worker): void {
    this.isFilling = true;
    let isYielding = false;
    while (this.idle > 0) {
      isYielding = turnOf(this.parts.context).yields(this.wake);
      const attempt = isYielding ? undefined : this.startNext();
      if (attempt === undefined) break;
      this.#busy++;
      this.#slowBatches?.onStarted(attempt);
      const result = this.#call(attempt);
      if (result === undefined) this.#succeeded(attempt);
      else if (worker !== undefined && worker.attempt === undefined) this.#assign(worker, attempt, result);
      else this.#launch(attempt, result, false);
    }
    this.isFilling = false;
    // An operator has to learn that it is empty, even if an outage has paused it.
    if ((this.idle > 0 && !isYielding) || this.#isEmptyOperator) this.parts.onIdle();
  }

  /** Calls the application's code. Returns `undefined` if it has succeeded synchronously. */
  #call(attempt: LoanAttempt): PromiseLike<unknown> | undefined {
    this.#calling = attempt;
    try {
      const result =
        this.transactions === undefined ? this.#handle(attempt) : this.#handleIn(this.transactions, attempt);
      // A late call is awaited again, which would repeat a lazy query.
      return isThenable(result) ? Promise.resolve(result) : undefined;
    } catch (error) {
      return Promise.reject(error);
    } finally {
      this.#calling = undefined;
    }
  }

  #handle(attempt: LoanAttempt): unknown {
    return this.isolated(() => attempt.observer.processing(attempt.message, this.work.handler, attempt));
  }

  #handleIn(transactions: HandlerTransactions, attempt: LoanAttempt): Promise<void> {
    return transactions.run({
      attempts: [attempt],
      signal: attempt.signal,
      handle: (transaction) => this.#handle(Object.assign(attempt, { transaction })),
    });
  }

  #launch(attempt: LoanAttempt, result: unknown, isExpired: boolean): void {
    const worker = this.#free.pop() ?? this.#createWorker();
    worker.isExpired = isExpired;
    this.#assign(worker, attempt, result);
    void worker.loop();
  }

  #assign(worker: Worker, attempt: LoanAttempt, result: unknown): void {
    worker.attempt = attempt;
    worker.result = result;
    this.slowCalls.onStarted();
    const limitMs = this.limitsTime && !worker.isExpired ? attempt.limitMs : undefined;
    if (limitMs === undefined) return;
    worker.timer = this.parts.context.runtime.clock.setTimer(limitMs, () => {
      const error = attempt.timeoutError(limitMs);
      // The worker still waits for the handler, and ignores its result.
      worker.attempt = undefined;
      this.#workers.delete(worker);
      if (!worker.awaitsClose && !attempt.awaitsTransaction) void this.followLate(attempt, result);
      attempt.abort(error);
      this.#launch(attempt, Promise.reject(error), true);
    });
  }

  #createWorker(): Worker {
    const name = `worker_${this.parts.context.runtime.random.bytes(6).join("_")}_`;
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
        if (failure !== undefined) await attempt.fail(failure.error, worker.isExpired);
        worker.attempt = worker.result = worker.timer = undefined;
        worker.isExpired = worker.awaitsClose = false;
        this.isFilling = true;
        if (failure === undefined) this.#succeeded(attempt);
        else this.#finish(attempt);
        this.fill(worker);
      }
      this.#free.push(worker);
    };
    const idle = { attempt: undefined, result: undefined, timer: undefined, isExpired: false, awaitsClose: false };
    const worker: Worker = { name, loop: named(name, loop), ...idle };
    this.#workers.add(worker);
    return worker;
  }

  #succeeded(attempt: LoanAttempt): void {
    // A message that its transaction has not acknowledged needs another call.
    if (this.transactions !== undefined) putBack(attempt.canSucceed ? [attempt.message] : []);
    else if (this.#acknowledgesOnReturn) this.awaitReceipt(attempt.message, attempt.succeed());
    this.#finish(attempt);
  }

  #finish(attempt: LoanAttempt): void {
    this.#busy--;
    this.#slowBatches?.onEnded(attempt);
    this.slowCalls.onEnded(attempt);
    this.finish(attempt);
  }
}
