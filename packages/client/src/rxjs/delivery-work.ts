import { isThenable, microtask } from "@pulsewire/runtime";
import { from, isObservable, Observable, type ObservableInput, type Subscriber, Subscription, shareReplay } from "rxjs";
import { type Attempt, type Engine, engineOf, type Operator } from "../consuming/engine/way-in.ts";
import { checkHasRun, workIn } from "../consuming/handling/returned-work.ts";
import type { ResolvedCircuitBreaker } from "../consuming/options/circuit-breaker-options.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { canComplete, observableOf as foreignObservable } from "../kit/observables.ts";
import type { Message } from "../messages/message.ts";
import { describe } from "../options/check-options.ts";
import { Delivery, type DeliverySource, type Holder } from "./delivery.ts";

/**
 * The result of a function that processes a message: a promise, an observable, or `undefined` if it has finished
 * synchronously.
 */
export type Work<Out> = ObservableInput<Out> | undefined;

/** The settings of a stream. */
export interface Processing<Out, T> {
  readonly project: (message: Message<T>, delivery: Delivery<T>) => Work<Out>;
  /** Reports a failure. Throws if the failure has to end the stream. */
  readonly failed: (error: unknown, message: Message<T>) => void;
  /** Whether `failed` passes errors on to the application. */
  readonly reportsErrors: boolean;
  readonly concurrency: number;
  readonly orderedByKey: boolean | undefined;
  readonly circuitBreaker: ResolvedCircuitBreaker | undefined;
}

/** An observable of `project` that has not ended. */
interface Running {
  /** Whether the subscriber is getting one of its values at this moment. */
  isEmitting: boolean;
  interrupt(): void;
}

/** Processes and acknowledges the deliveries of one subscriber, with the workers of `consumer.run`. */
export class DeliveryWork<Out, T> {
  readonly holder: Holder;
  readonly #processing: Processing<Out, T>;
  readonly #to: Subscriber<Out>;
  /** The source of each consumer, because a stream can merge several. */
  readonly #sources = new WeakMap<Engine, DeliverySource<T>>();
  readonly #observed = new Map<Attempt, Running>();
  /** Created for the first delivery, which brings its engine. */
  #operator: Operator | undefined;

  constructor(processing: Processing<Out, T>, to: Subscriber<Out>) {
    this.#processing = processing;
    this.#to = to;
    this.holder = {
      subscriber: to,
      acknowledges: true,
      isComplete: false,
      handOver: undefined,
      isCalling: false,
    };
  }

  /** Takes the next value of the source. Throws `InvalidConfigurationError` if it is not a delivery. */
  add(delivery: Delivery<T>): void {
    if (!(delivery instanceof Delivery)) throw notADelivery(delivery);
    if (!delivery.source.admit(delivery, this.holder)) return;
    const engine = engineOf(delivery.message);
    this.#operator ??= this.#start(engine);
    const known = this.#sources.get(engine);
    if (known === undefined) engine.join(this.#operator);
    if (known !== delivery.source) this.#sources.set(engine, delivery.source);
    this.holder.isCalling = true;
    this.#operator.offer(delivery.message, delivery);
    this.holder.isCalling = false;
  }

  /** Called when the source has no more deliveries. */
  complete(): void {
    this.holder.isComplete = true;
    this.#completeIfDone();
  }

  /** Returns the unprocessed messages to their consumers. A pending promise continues. */
  stop(): void {
    const interrupted = [...this.#observed].filter(([, { isEmitting }]) => !isEmitting);
    for (const [, running] of interrupted) running.interrupt();
    this.#operator?.stop(interrupted.map(([attempt]) => attempt));
  }

  #start(engine: Engine): Operator {
    const { concurrency, orderedByKey, reportsErrors, circuitBreaker } = this.#processing;
    const handler = (message: Message<unknown>, attempt: Attempt): Promise<void> =>
      this.#process(attempt, this.#deliveryOf(message as Message<T>, attempt));
    const onIdle = (): void => this.#completeIfDone();
    return engine.startOperator(
      { way: "acknowledging", concurrency, orderedByKey, reportsErrors, circuitBreaker, handler },
      onIdle,
    );
  }

  #completeIfDone(): void {
    if (this.holder.isComplete && this.#operator?.isEmpty !== false) this.#to.complete();
  }

  /** Processes and settles a message. Never rejects. */
  async #process(attempt: Attempt, delivery: Delivery<T>): Promise<void> {
    attempt.settleThrough(delivery);
    try {
      const result = replaying(this.#processing.project(delivery.message, delivery));
      const isPromise = isThenable(result);
      // RxJS would take an Effect for an iterable, and emit it in place of running it.
      if (!isPromise) checkHasRun(result);
      let out: unknown = isPromise ? replaying(await result) : undefined;
      // Await the work in an array, before RxJS emits its elements.
      const parts =
        isPromise && foreignObservable(out) === undefined ? out : Array.isArray(result) ? result : undefined;
      const running = workIn(parts, attempt);
      if (running !== undefined) await running;
      if (isObservable(out) || canComplete(out)) {
        const values: Out[] = [];
        if (!(await this.#observe(attempt, delivery, out as Observable<Out>, (value) => values.push(value)))) return;
        out = from(values);
      } else if (!isPromise && result !== undefined) {
        if (!(await this.#observe(attempt, delivery, result, (value) => this.#to.next(value)))) return;
      }
      const confirmed = attempt.succeed();
      if (confirmed !== undefined) await confirmed;
      // Emit after the acknowledgement, so that a subscriber can unsubscribe as soon as it gets the value.
      if (isPromise) this.#to.next(out as Out);
    } catch (error) {
      const settled = attempt.fail(error);
      if (settled !== undefined) await settled;
      this.#report(error, delivery.message);
    } finally {
      delivery.release();
    }
  }

  #report(error: unknown, message: Message<T>): void {
    try {
      this.#processing.failed(error, message);
    } catch (ending) {
      this.#to.error(ending);
    }
  }

  /** Returns the delivery from the source for a first attempt, and a new one for each retry. */
  #deliveryOf(message: Message<T>, { reservation }: Attempt): Delivery<T> {
    if (reservation instanceof Delivery && reservation.message === message) return reservation;
    const again = new Delivery(message, this.#sources.get(engineOf(message)) as DeliverySource<T>);
    again.source.hold(again, this.holder);
    reservation?.release();
    return again;
  }

  /** Subscribes to an observable of `project`. Resolves with false if the subscriber interrupts it. */
  #observe(
    attempt: Attempt,
    delivery: Delivery<T>,
    result: ObservableInput<Out>,
    emit: (value: Out) => void,
  ): Promise<boolean> {
    const values = observableOf(result);
    return new Promise<boolean>((resolve, reject) => {
      const subscription = new Subscription(() => this.#observed.delete(attempt));
      const interrupt = (): void => {
        subscription.unsubscribe();
        delivery.release();
        resolve(false);
      };
      const running: Running = { isEmitting: false, interrupt };
      // An operator such as `take` unsubscribes during a value. A request completes right after it, and has then succeeded.
      const giveUp = (): void => {
        if (subscription.closed) return;
        delivery.putBack();
        interrupt();
      };
      const next = (value: Out): void => {
        running.isEmitting = true;
        emit(value);
        running.isEmitting = false;
        if (this.#to.closed) microtask(giveUp);
      };
      this.#observed.set(attempt, running);
      // The subscriber has left while the promise of this observable was pending.
      if (this.#to.closed) return giveUp();
      const observing = values.subscribe({ next, error: reject, complete: () => resolve(true) });
      observing.add(subscription);
      subscription.add(observing);
    });
  }
}

/** Makes the observables in an array replay their values, because the stream emits them after they have run. */
function replaying<Result>(result: Result): Result {
  if (!Array.isArray(result) || !result.flat(Number.POSITIVE_INFINITY).some(canComplete)) return result;
  return result.map((part) => (canComplete(part) ? observableOf(part).pipe(shareReplay()) : replaying(part))) as Result;
}

function notADelivery(value: unknown): InvalidConfigurationError {
  const needs = "acknowledging needs the deliveries of messages$";
  if (Array.isArray(value)) {
    return new InvalidConfigurationError(
      `${needs}, not an array; process batches with consumer.runBatches, or with concatMap and delivery.acknowledge()`,
    );
  }
  if ("messageId" in Object(value)) {
    return new InvalidConfigurationError(
      `${needs}, not a message; pass each delivery on unchanged, or use concatMap after watch$, whose messages need no acknowledgement`,
    );
  }
  return new InvalidConfigurationError(
    `${needs}, not ${describe(value)}; move operators such as map after it, or do their work in its function`,
  );
}

/** Returns a value as an observable. Throws if that is not possible, and for a string, which would emit its letters. */
function observableOf<Out>(work: ObservableInput<Out>): Observable<Out> {
  const expected = "the function given to acknowledging must return a promise, an observable or undefined";
  const error = (cause?: unknown): Error =>
    new InvalidConfigurationError(`${expected}, not ${describe(work)}`, { cause });
  if (typeof work !== "object" || work === null) throw error();
  const foreign = isObservable(work) ? undefined : foreignObservable(work);
  // `from` knows only the name that `Symbol.observable` had when RxJS was loaded.
  if (foreign !== undefined) return new Observable<Out>((subscriber) => foreign.subscribe(subscriber));
  try {
    return from(work);
  } catch (cause) {
    throw error(cause);
  }
}
