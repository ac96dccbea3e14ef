import { deferred } from "@pulsewire/runtime";
import { textOf } from "../errors/errors.ts";
import type { Logger } from "../kit/logger.ts";
import type { Message } from "../messages/message.ts";
import type { ConsumerStatsRecorder } from "./consumer-stats.ts";
import type { AttemptOutcome, ConsumerTelemetry, MessagePlace } from "./telemetry.ts";

/** A call of the application's code. */
interface Call {
  readonly message: Message<unknown>;
  /** 1 for the first attempt. */
  readonly attempt: number;
}

/** A failed message on its way to another topic. */
interface Letter {
  readonly kind: "retry" | "dead-letter";
  readonly topic: string;
  readonly attempts: number;
  readonly reason: { readonly name: string; readonly text: string | undefined };
}

/**
 * Learns from the engine what happens to the messages of one partition, in every way of consuming, and passes it on to the
 * log, the statistics and the telemetry.
 */
export class AttemptObserver {
  readonly #logger: Logger;
  readonly #stats: ConsumerStatsRecorder;
  readonly #telemetry: ConsumerTelemetry | undefined;

  constructor(
    { logger }: { readonly logger: Logger },
    _subscription: string,
    stats: ConsumerStatsRecorder,
    telemetry: ConsumerTelemetry | undefined,
  ) {
    this.#logger = logger;
    this.#stats = stats;
    this.#telemetry = telemetry;
  }

  /** Called when the application gets a message. */
  started(message: Message<unknown>): void {
    this.#telemetry?.taken(message);
  }

  /**
   * Called once when an attempt has its outcome. With `cumulative`, the open attempts of earlier messages have it too. A
   * message that the application receives and never settles has none.
   */
  ended(place: MessagePlace, outcome: AttemptOutcome, cumulative = false): void {
    this.#telemetry?.attemptEnded?.(place, outcome, cumulative);
  }

  /** Runs the application's code for a message, and returns its result. */
  processing<C>(
    message: Message<unknown>,
    run: (message: Message<unknown>, context: C) => unknown,
    context: C,
  ): unknown {
    const telemetry = this.#telemetry;
    return telemetry === undefined ? run(message, context) : telemetry.processing(message, () => run(message, context));
  }

  /** Runs the application's code for several messages, which can be of other partitions, and returns its result. */
  processingBatch(calls: readonly (Call & { readonly observer: AttemptObserver })[], run: () => unknown): unknown {
    if (this.#telemetry === undefined) return run();
    const done = deferred<unknown>();
    void Promise.allSettled(calls.map(({ observer, message }) => observer.processing(message, () => done.promise, 0)));
    const result = (async (): Promise<unknown> => run())();
    result.then(done.resolve, done.reject);
    return result;
  }

  /** Stores a message in the retry or dead-letter topic by calling `store`. */
  forwarding(_message: Message<unknown>, _letter: Letter, store: () => Promise<void>): Promise<void> {
    return store();
  }

  /** Called when the application's code has thrown. `isReported` tells whether the application gets the error itself. */
  threw(call: Call, isListener: boolean, error: unknown, isReported: boolean): void {
    if (isReported) return;
    const { topic, messageId } = call.message;
    const about = isListener ? `${topic}: the message listener failed for ${messageId}` : handlerFailure(call);
    this.#logger.error(`${about}: ${textOf(error)}`);
  }

  onErrorThrew(call: Call, error: unknown): void {
    this.#logger.error(`${handlerFailure(call)}, and so did onError: ${textOf(error)}`);
  }

  /** Called before a batch that has failed as a whole is processed in halves. */
  split(first: Message<unknown>, messages: number, error: unknown): void {
    this.#logger.warn(
      `${first.topic}: the handler failed for ${messages} messages, so it gets them again in halves: ${textOf(error)}`,
    );
  }

  /** Called when a failed message could not be stored in the retry or dead-letter topic. */
  notStored(message: Message<unknown>, topic: "retry" | "dead-letter", error: unknown): void {
    this.#logger.warn(`${message.topic}: cannot store ${message.messageId} in the ${topic} topic: ${textOf(error)}`);
  }

  /** Called when that happens to a message that has used all its attempts. */
  deadLetterFailed(message: Message<unknown>, error: unknown): void {
    this.#logger.warn(
      `${message.topic}: cannot send ${message.messageId} to the dead-letter topic, so it is tried again: ${textOf(error)}`,
    );
  }

  /** Called for each acknowledgement, also for that of a failed message which has moved to another topic. */
  acknowledged(place: MessagePlace, cumulative: boolean): void {
    this.#stats.acknowledged++;
    this.#telemetry?.acknowledged(place, cumulative);
  }

  negativelyAcknowledged(place: MessagePlace): void {
    this.#stats.negativelyAcknowledged++;
    this.#telemetry?.negativelyAcknowledged(place);
  }
}

function handlerFailure({ message, attempt }: Call): string {
  return `${message.topic}: the handler failed for ${message.messageId} in attempt ${attempt}`;
}
