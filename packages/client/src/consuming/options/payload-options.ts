import { type CryptoKeyReader, checkKeyReader } from "../../crypto/crypto-key-reader.ts";
import { duration, oneOf, trueOrFalse, wholeNumber } from "../../options/check-options.ts";

/**
 * What happens to messages that cannot be decrypted.
 *
 * - `FAIL`: they are not delivered and stay unacknowledged, so that a consumer with the key can receive them.
 * - `DISCARD`: they are acknowledged and dropped.
 * - `CONSUME`: they are delivered encrypted. See `message.encryptionContext`.
 */
export type ConsumerCryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";

/** Options of consumers and readers for chunked and encrypted messages. */
export interface ConsumerPayloadOptions {
  /**
   * Maximum number of incomplete chunked messages per partition. Further messages are redelivered later. 0 means no limit
   * except the client's `memoryLimitBytes`. Default 0.
   */
  maxPendingChunkedMessage?: number;
  /**
   * Acknowledges incomplete chunked messages when they expire, and the oldest one when there are too many. These
   * messages are lost, even if their missing chunks arrive later. If false, they stay unacknowledged and are
   * redelivered. Default false.
   */
  autoAckOldestChunkedMessageOnQueueFull?: boolean;
  /** Time in ms to keep an incomplete chunked message in memory. 0 means forever. Default 60,000. */
  expireTimeOfIncompleteChunkedMessageMs?: number;
  /** Returns the private keys to decrypt messages with. See `fixedKeys`. */
  cryptoKeyReader?: CryptoKeyReader;
  /** What happens to messages that cannot be decrypted. Default `FAIL`. */
  cryptoFailureAction?: ConsumerCryptoFailureAction;
}

/** The names of all `ConsumerPayloadOptions`. */
export const PAYLOAD_OPTIONS: Readonly<Record<keyof ConsumerPayloadOptions, true>> = {
  maxPendingChunkedMessage: true,
  autoAckOldestChunkedMessageOnQueueFull: true,
  expireTimeOfIncompleteChunkedMessageMs: true,
  cryptoKeyReader: true,
  cryptoFailureAction: true,
};

export interface ResolvedConsumerPayloadOptions {
  readonly maxPendingChunkedMessage: number;
  readonly autoAckOldestChunkedMessageOnQueueFull: boolean;
  readonly expireTimeOfIncompleteChunkedMessageMs: number;
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  readonly cryptoFailureAction: ConsumerCryptoFailureAction;
}

const FAILURE_ACTIONS = ["FAIL", "DISCARD", "CONSUME"] as const;

/** Throws `InvalidConfigurationError` for an invalid option. */
export function resolveConsumerPayload(o: ConsumerPayloadOptions): ResolvedConsumerPayloadOptions {
  return {
    maxPendingChunkedMessage: wholeNumber("maxPendingChunkedMessage", o.maxPendingChunkedMessage, 0),
    autoAckOldestChunkedMessageOnQueueFull: trueOrFalse(
      "autoAckOldestChunkedMessageOnQueueFull",
      o.autoAckOldestChunkedMessageOnQueueFull,
      false,
    ),
    expireTimeOfIncompleteChunkedMessageMs: duration(
      "expireTimeOfIncompleteChunkedMessageMs",
      o.expireTimeOfIncompleteChunkedMessageMs,
      60_000,
    ),
    cryptoKeyReader: checkKeyReader(o.cryptoKeyReader),
    cryptoFailureAction: oneOf("cryptoFailureAction", o.cryptoFailureAction, FAILURE_ACTIONS, "FAIL"),
  };
}
