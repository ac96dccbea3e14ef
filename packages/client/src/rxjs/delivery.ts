import { keepUnwrapped, shareIdentity } from "@pulsewire/runtime";
import { engineOf } from "../consuming/engine/way-in.ts";
import type { Message } from "../messages/message.ts";

/** The consumer or reader of a delivery. */
export interface DeliverySource<T> {
  acknowledge(message: Message<T>): Promise<void>;
  negativeAcknowledge(message: Message<T>): void;
  /** Called when a delivery starts or ends to be in flight. */
  onFlight(change: 1 | -1): void;
}

/**
 * A message emitted by `messages$`. It is in flight until it is acknowledged, negatively acknowledged, returned or
 * released. Once `maxInFlight` deliveries are in flight, the observable pauses and the receiver queue fills up.
 */
export class Delivery<T = Uint8Array> {
  static {
    shareIdentity(Delivery, "Delivery");
    keepUnwrapped(Delivery);
  }

  /** The received message. */
  readonly message: Message<T>;
  /** @internal The consumer or reader. */
  readonly source: DeliverySource<T>;
  #settled = false;

  /**
   * @internal Created by `messages$`.
   */
  constructor(message: Message<T>, source: DeliverySource<T>) {
    this.message = message;
    this.source = source;
    source.onFlight(1);
  }

  /** Whether the delivery is no longer in flight. */
  get isSettled(): boolean {
    return this.#settled;
  }

  /** Acknowledges the message, like `consumer.acknowledge`. For a reader, only ends the delivery. */
  acknowledge(): Promise<void> {
    this.release();
    return this.source.acknowledge(this.message);
  }

  /** Requests redelivery of the message, like `consumer.negativeAcknowledge`. For a reader, only ends the delivery. */
  negativeAcknowledge(): void {
    this.release();
    this.source.negativeAcknowledge(this.message);
  }

  /**
   * Returns an unprocessed message to the consumer or reader, which then delivers it next. Does nothing if the broker
   * redelivers the message anyway.
   */
  putBack(): void {
    if (this.#settled) return;
    this.release();
    engineOf(this.message).giveBack(this.message);
  }

  /**
   * Ends the delivery without acknowledging the message. Use it if the application acknowledges the message in another
   * way.
   */
  release(): void {
    if (this.#settled) return;
    this.#settled = true;
    this.source.onFlight(-1);
  }
}
