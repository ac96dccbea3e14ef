import { defer, finalize, mergeMap, Observable, type OperatorFunction, tap } from "rxjs";
import { checkOptions, oneOf, optionalFunction, trueOrFalse, wholeNumber } from "../check-options.ts";
import { orderKeyOf } from "../consuming/handling/message-key.ts";
import { InvalidConfigurationError } from "../errors.ts";
import type { Message } from "../message.ts";
import { Delivery } from "./delivery.ts";
import { DeliveryWork, type Processing, type Work } from "./delivery-work.ts";
import { mergeMapByKey } from "./merge-map-by-key.ts";

/** Options of `acknowledging`. */
export interface AcknowledgingOptions<T = Uint8Array> {
  /** Maximum number of messages to process at the same time. Default 1, which processes all messages in order. */
  concurrency?: number;
  /**
   * `key` processes messages with the same key in order, and messages with different keys in parallel. If a message has
   * an ordering key, it replaces the key. `none` ignores keys. Default `none`.
   */
  order?: "none" | "key";
  /**
   * Called for each failed message, after its negative acknowledgement, and for each acknowledgement that the broker
   * has rejected. Default: failed messages are redelivered without a report.
   */
  onError?: (error: unknown, message: Message<T>) => void;
  /** Whether the first error ends the stream, after the negative acknowledgement. Default false. */
  stopOnError?: boolean;
}

const OPTIONS: Readonly<Record<keyof AcknowledgingOptions, true>> = {
  concurrency: true,
  order: true,
  onError: true,
  stopOnError: true,
};

/**
 * Processes each delivery with `project` and acknowledges it once `project` has finished: when its promise resolves or
 * its observable completes. If `project` fails, the message is negatively acknowledged and the stream continues. The
 * stream emits the values of `project`: the value of a promise after the acknowledgement, and the values of an
 * observable immediately.
 *
 * When the subscriber unsubscribes or the stream fails, unprocessed messages return to the consumer, in order. A
 * message whose observable was interrupted returns too. A pending promise continues, and its message is acknowledged.
 *
 * @example
 * messages$(consumer).pipe(acknowledging((message) => store(message.text()), { concurrency: 8, order: "key" }));
 */
export function acknowledging<Out, T = Uint8Array>(
  project: (message: Message<T>, delivery: Delivery<T>) => Work<Out>,
  options: AcknowledgingOptions<T> = {},
): OperatorFunction<Delivery<T>, Out> {
  if (typeof project !== "function") throw new InvalidConfigurationError("acknowledging needs a function");
  checkOptions("acknowledging", options, OPTIONS);
  const concurrency = wholeNumber("concurrency", options.concurrency, 1, 1);
  const onError = optionalFunction("onError", options.onError);
  const stopOnError = trueOrFalse("stopOnError", options.stopOnError, false);
  const failed: Processing<Out, T>["failed"] = (error, message) => {
    onError?.(error, message);
    if (stopOnError) throw error;
  };
  const byKey = oneOf("order", options.order, ["none", "key"] as const, "none") === "key";
  return (source) =>
    defer(() => {
      const returnable = new Set<Delivery<T>>();
      const processing = { project, failed, returnable };
      const work = (delivery: Delivery<T>): Observable<Out> =>
        new Observable((subscriber) => new DeliveryWork(delivery, processing, subscriber).start());
      return source.pipe(
        tap((delivery) => returnable.add(delivery)),
        byKey ? mergeMapByKey(work, { keyOf: keyOfDelivery, concurrency }) : mergeMap(work, concurrency),
        finalize(() => Delivery.putBack(returnable)),
      );
    });
}

function keyOfDelivery({ message }: Delivery<unknown>): string | undefined {
  return orderKeyOf(message);
}
