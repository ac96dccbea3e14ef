import { isThenable } from "@pulsewire/runtime";
import { from, type Observable, type ObservableInput, type Subscriber, Subscription } from "rxjs";
import type { Handlers } from "../consuming/engine/handlers.ts";
import type { Loan } from "../consuming/engine/loan.ts";
import type { Attempt } from "../consuming/engine/loan-attempt.ts";
import { statesOf } from "../consuming/engine/message-states.ts";
import type { Workers } from "../consuming/engine/workers.ts";
import { UNCONFIRMED } from "../consuming/partition/acknowledging/ack-tracker.ts";
import type { ReceivedMessage } from "../consuming/partition/entries/received-message.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import type { Message } from "../messages/message.ts";
import { describe } from "../options/check-options.ts";
import { Delivery, type DeliverySource } from "./delivery.ts";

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
  readonly concurrency: number;
  readonly orderedByKey: boolean;
}

/** An observable of `project` that has not ended. */
interface Running {
  interrupt(): void;
}

/** Processes and acknowledges the deliveries of one subscriber, with the workers of `consumer.run`. */
export class DeliveryWork<Out, T> {
  readonly #processing: Processing<Out, T>;
  readonly #to: Subscriber<Out>;
  /** The source of each partition, because a stream can merge several consumers. */
  readonly #sources = new WeakMap<object, DeliverySource<T>>();
  readonly #handlers: Handlers[] = [];
  readonly #observed = new Map<Attempt, Running>();
  /** Created for the first delivery, which brings its consumer. */
  #workers: Workers | undefined;
  /** The partition and the source of the latest delivery. */
  #lastOwner: object | undefined;
  #lastSource: DeliverySource<T> | undefined;
  #isComplete = false;

  constructor(processing: Processing<Out, T>, to: Subscriber<Out>) {
    this.#processing = processing;
    this.#to = to;
  }

  add(delivery: Delivery<T>): void {
    const workers = this.#workers ?? this.#start(delivery.source);
    const message = delivery.message as Message<unknown> as ReceivedMessage;
    const { owner } = message.entry;
    if (owner !== this.#lastOwner || delivery.source !== this.#lastSource) this.#use(owner, delivery.source, workers);
    const loan = statesOf(message).reserve(message, workers);
    if (loan?.stage === "reserved") loan.reservation = delivery;
    else delivery.release();
    workers.wake();
  }

  /** Called when the source has no more deliveries. */
  complete(): void {
    this.#isComplete = true;
    this.#completeIfDone();
  }

  /** Returns the unprocessed messages to their consumers. A pending promise continues. */
  stop(): void {
    const interrupted = [...this.#observed.keys()].filter((attempt) => attempt.decides);
    for (const running of [...this.#observed.values()]) running.interrupt();
    this.#workers?.stop(interrupted.map(({ message }) => message));
  }

  #use(owner: object, source: DeliverySource<T>, workers: Workers): void {
    this.#lastOwner = owner;
    this.#lastSource = source;
    this.#sources.set(owner, source);
    if (this.#handlers.includes(source.handlers)) return;
    this.#handlers.push(source.handlers);
    source.handlers.addOperator(workers);
  }

  #start(source: DeliverySource<T>): Workers {
    const { concurrency, orderedByKey } = this.#processing;
    this.#workers = source.handlers.createWorkers({
      concurrency,
      orderedByKey,
      keepsFailed: orderedByKey,
      call: (attempt) => this.#process(attempt),
      onProgress: () => {
        for (const handlers of this.#handlers) handlers.onProgress();
      },
      failed: (_attempt, error) => void this.#to.error(error),
      onIdle: () => this.#completeIfDone(),
      onUnreserved: (loan) => {
        if (loan.attempt === undefined) this.#take(loan)?.release();
      },
    });
    return this.#workers;
  }

  #completeIfDone(): void {
    if (this.#isComplete && this.#workers?.isEmpty !== false) this.#to.complete();
  }

  /** Processes and settles a message. Rejects if the stream has to end. */
  async #process(attempt: Attempt): Promise<void> {
    const delivery = this.#deliveryOf(attempt);
    try {
      const result = this.#processing.project(delivery.message, delivery);
      const isPromise = isThenable(result);
      const out = isPromise ? await result : undefined;
      if (!isPromise && result !== undefined && !(await this.#observe(attempt, delivery, result))) return;
      // The application can settle a delivery after its ack timeout too, like any other message.
      if (!delivery.isSettled && (attempt.acknowledges || statesOf(attempt.message).failures.overdue.has(attempt))) {
        const sent = delivery.acknowledge();
        if (sent !== UNCONFIRMED) await sent;
      }
      // Emit after the acknowledgement, so that a subscriber can unsubscribe as soon as it gets the value.
      if (isPromise) this.#to.next(out as Out);
    } catch (error) {
      attempt.onError(error);
      if (!delivery.isSettled && attempt.fails) delivery.negativeAcknowledge();
      this.#processing.failed(error, delivery.message);
    } finally {
      delivery.release();
    }
  }

  /** Returns the delivery from the source for a first attempt, and a new one for each retry. */
  #deliveryOf({ loan, message }: Attempt): Delivery<T> {
    const first = this.#take(loan);
    if (first !== undefined && (first.message as Message<unknown>) === message) return first;
    const source = this.#sources.get(message.entry.owner) as DeliverySource<T>;
    const again = new Delivery(message as Message<unknown> as Message<T>, source);
    first?.release();
    return again;
  }

  /** Removes and returns the delivery of a message that waits for its first attempt. */
  #take(loan: Loan): Delivery<T> | undefined {
    const delivery = loan.reservation as Delivery<T> | undefined;
    loan.reservation = undefined;
    return delivery;
  }

  /** Emits the values of an observable immediately. Resolves with false if the subscriber interrupts it. */
  #observe(attempt: Attempt, delivery: Delivery<T>, result: ObservableInput<Out>): Promise<boolean> {
    const values = observableOf(result);
    return new Promise<boolean>((resolve, reject) => {
      const subscription = new Subscription(() => this.#observed.delete(attempt));
      const interrupt = (): void => {
        subscription.unsubscribe();
        delivery.release();
        resolve(false);
      };
      this.#observed.set(attempt, { interrupt });
      const observer = { next: (out: Out) => this.#to.next(out), error: reject, complete: () => resolve(true) };
      const observing = values.subscribe(observer);
      observing.add(subscription);
      subscription.add(observing);
    });
  }
}

/** Returns a value as an observable. Throws if that is not possible, and for a string, which would emit its letters. */
function observableOf<Out>(work: ObservableInput<Out>): Observable<Out> {
  const expected = "the function given to acknowledging must return a promise, an observable or undefined";
  const error = (cause?: unknown): Error =>
    new InvalidConfigurationError(`${expected}, not ${describe(work)}`, { cause });
  if (typeof work !== "object" || work === null) throw error();
  try {
    return from(work);
  } catch (cause) {
    throw error(cause);
  }
}
