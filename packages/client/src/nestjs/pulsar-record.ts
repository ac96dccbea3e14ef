import { shareIdentity } from "@pulsewire/runtime";
import type { SendOptions } from "../messages/producer-message.ts";

/** The fields of a message beside its value, and the time limit of a request. */
export interface PulsarRecordOptions extends SendOptions {
  /** Time limit in ms for this request. Replaces the client's `requestTimeoutMs`. */
  timeoutMs?: number;
}

/**
 * A value with a key, properties or a delay, for `emit` and `send`. The handler receives only the value as its payload.
 *
 * @example
 * client.emit("reminders", new PulsarRecord({ id: 7 }, { key: "customer-7", deliverAfterMs: 60_000 }));
 */
export class PulsarRecord<T = unknown> {
  static {
    shareIdentity(PulsarRecord, "PulsarRecord");
  }

  /** The payload. */
  readonly data: T;
  /** The other fields of the message. */
  readonly options: PulsarRecordOptions;

  /** Joins a value and its options. */
  constructor(data: T, options: PulsarRecordOptions = {}) {
    this.data = data;
    this.options = options;
  }
}
