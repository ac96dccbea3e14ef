import { Observable, type Subscriber } from "rxjs";
import type { Engine } from "../consuming/engine/way-in.ts";
import type { Consumer, ReceiveOptions } from "../consuming/options/consumer.ts";
import type { ConsumerOptions } from "../consuming/options/consumer-options.ts";
import type { StreamLink } from "../consuming/options/stream-link.ts";
import type { StreamWatch } from "../context/stream-watch.ts";
import { AlreadyClosedError, InvalidConfigurationError } from "../errors/errors.ts";
import type { Message } from "../messages/message.ts";
import { checkOptions, describe, wholeNumber } from "../options/check-options.ts";
import type { TopicToRead } from "../producing/options/topic-definition.ts";
import type { Reader } from "../reading/reader.ts";
import { Delivery, type DeliverySource } from "./delivery.ts";

/** An object that can subscribe, such as a `PulsarClient`. */
export interface Subscribing {
  /** Subscribes to one or more topics. */
  subscribe<T = Uint8Array>(options: ConsumerOptions<T>): Promise<Consumer<T>>;
}

/** Options of `messages$`. */
export interface MessagesOptions {
  /** Maximum number of deliveries in flight. The observable pauses at this number, and warns if that lasts. Default 1000. */
  maxInFlight?: number;
}

const IN_FLIGHT_MAX = 1000;

/** The source of the messages. The client's consumers have the optional members, which are not public. */
interface Source<T> {
  receive(options: ReceiveOptions): Promise<Message<T>>;
  poll?(): Message<T> | undefined;
  acknowledge(message: Message<T>): Promise<void>;
  negativeAcknowledge(message: Message<T>): void;
  readonly handlers?: Engine;
  /** Set if the consumer is already closing or draining. */
  readonly leaving?: Promise<unknown> | undefined;
  link?(link: StreamLink): void;
  watchStream?(limit: number): StreamWatch | undefined;
  close(): Promise<void>;
}

/**
 * Emits the messages of a consumer or a reader. Completes when the consumer is closed, and fails with the errors of
 * `receive`.
 *
 * Unsubscribing does not close the consumer. Of the messages that were already emitted, `acknowledging` returns those
 * that it has not started to process. Other operators leave all of them unacknowledged. If an observable has several
 * subscribers, each of them receives a part of the messages.
 *
 * @example
 * messages$(consumer).pipe(acknowledging((message) => handle(message), { concurrency: 10 })).subscribe();
 */
export function messages$<T>(source: Consumer<T> | Reader<T>, options?: MessagesOptions): Observable<Delivery<T>>;
/**
 * Subscribes to topics with a new consumer for each subscriber. Closes the consumer when its subscriber unsubscribes or
 * the observable ends. Fails with the error of `client.subscribe` if subscribing fails.
 */
export function messages$<T = Uint8Array>(
  client: Subscribing,
  consumer: ConsumerOptions<T, TopicToRead<T>>,
  options?: MessagesOptions,
): Observable<Delivery<T>>;
export function messages$<T>(
  source: Consumer<T> | Reader<T> | Subscribing,
  second?: ConsumerOptions<T, TopicToRead<T>> | MessagesOptions,
  third?: MessagesOptions,
): Observable<Delivery<T>> {
  if (typeof source !== "object" || source === null) throw notASource(source);
  if ("subscribe" in source) {
    const maxInFlight = inFlightOf(third);
    const client = source as { subscribe(options: unknown, link?: StreamLink): Promise<Source<T>> };
    // Only a real client knows the second argument.
    const open = (link: StreamLink): Promise<Source<T>> =>
      "statusFeed" in source ? client.subscribe(second, link) : client.subscribe(second);
    return new Observable((subscriber) => run(open, true, maxInFlight, subscriber));
  }
  const given = sourceOf(source);
  const maxInFlight = inFlightOf(second as MessagesOptions | undefined);
  return new Observable((subscriber) => run(() => Promise.resolve(given), false, maxInFlight, subscriber));
}

function inFlightOf(options: MessagesOptions | undefined): number {
  checkOptions("messages$", options, { maxInFlight: true });
  return wholeNumber("maxInFlight", options?.maxInFlight, IN_FLIGHT_MAX, 1);
}

function sourceOf<T>(source: Consumer<T> | Reader<T>): Source<T> {
  if ("receive" in source) return source;
  if (!("readNext" in source)) throw notASource(source);
  const { consumer } = source as { consumer?: Source<T> };
  return {
    link: (link) => consumer?.link?.(link),
    watchStream: (limit) => consumer?.watchStream?.(limit),
    receive: (options) => source.readNext(options),
    acknowledge: () => Promise.resolve(),
    negativeAcknowledge: () => undefined,
    close: () => source.close(),
  };
}

function notASource(source: unknown): InvalidConfigurationError {
  return new InvalidConfigurationError(
    `messages$ accepts a consumer, a reader, or a client and a consumer's options, not ${describe(source)}`,
  );
}

function run<T>(
  open: (link: StreamLink) => Promise<Source<T>>,
  owned: boolean,
  maxInFlight: number,
  to: Subscriber<Delivery<T>>,
): () => void {
  const abort = new AbortController();
  const pump = new Pump(to, maxInFlight, abort.signal);
  const link: StreamLink = { signal: abort.signal, onError: (error) => to.error(error) };
  const running = async (): Promise<void> => {
    let source: Source<T>;
    try {
      // Wait for the end of this tick, in which React's StrictMode unsubscribes and subscribes again.
      await undefined;
      if (abort.signal.aborted) return;
      source = await open(link);
      if (!owned) source.link?.(link);
    } catch (error) {
      to.error(error);
      return;
    }
    if (owned && source.handlers !== undefined) source.handlers.awaitsOperators = true;
    const end = await pump.run(source);
    // Close the consumer first, so that a subscriber that retries can subscribe again. `close` would end a drain.
    if (owned) await (source.leaving ?? source.close());
    if (end.kind === "failed") to.error(end.error);
    else to.complete();
  };
  running().catch((error: unknown) => to.error(error));
  return () => abort.abort();
}

type End = { kind: "ended" } | { kind: "failed"; error: unknown };

/** Receives messages one after another and emits them, as long as fewer than `maxInFlight` are in flight. */
class Pump<T> {
  readonly #to: Subscriber<Delivery<T>>;
  readonly #maxInFlight: number;
  readonly #signal: AbortSignal;
  /** Follows the signal, whose getter is slow. */
  #isAborted = false;
  #inFlight = 0;
  #onRoom: (() => void) | undefined;

  constructor(to: Subscriber<Delivery<T>>, maxInFlight: number, signal: AbortSignal) {
    this.#to = to;
    this.#maxInFlight = maxInFlight;
    this.#signal = signal;
    const onAbort = (): void => {
      this.#isAborted = true;
      this.#wake();
    };
    signal.addEventListener("abort", onAbort, { once: true });
  }

  async run(source: Source<T>): Promise<End> {
    const options = { signal: this.#signal };
    const deliverySource: DeliverySource<T> = {
      acknowledge: (message) => source.acknowledge(message),
      negativeAcknowledge: (message) => source.negativeAcknowledge(message),
      onFlight: (change) => {
        this.#inFlight += change;
        if (change < 0) this.#wake();
      },
    };
    const watch = source.watchStream?.(this.#maxInFlight);
    try {
      while (!this.#isAborted) {
        let message: Message<T> | undefined;
        if (this.#inFlight >= this.#maxInFlight) {
          watch?.onFull();
          await this.#room();
          if (!this.#isAborted) watch?.onRoom();
          if (this.#isAborted || this.#inFlight >= this.#maxInFlight) continue;
          // Take a queued message synchronously, because waiting for room has already yielded.
          message = source.poll?.();
        }
        const delivery = new Delivery(message ?? (await source.receive(options)), deliverySource);
        // Return a message that arrived while the subscriber was unsubscribing, so that the next receiver gets it.
        if (this.#isAborted) delivery.putBack();
        else this.#to.next(delivery);
      }
      return { kind: "ended" };
    } catch (error) {
      if (this.#isAborted || error instanceof AlreadyClosedError) return { kind: "ended" };
      return { kind: "failed", error };
    } finally {
      watch?.stop();
    }
  }

  #room(): Promise<void> {
    return new Promise((resolve) => {
      this.#onRoom = resolve;
    });
  }

  #wake(): void {
    this.#onRoom?.();
    this.#onRoom = undefined;
  }
}
