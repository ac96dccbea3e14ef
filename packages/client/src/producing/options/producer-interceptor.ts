import type { PulsarError } from "../../errors/errors.ts";
import type { MessageId } from "../../messages/message-id.ts";
import type { ProducerMessage } from "../../messages/producer-message.ts";
import type { Producer } from "./producer.ts";

/**
 * Observes and changes the messages that a producer sends. All methods are optional.
 *
 * If `eligible` or `beforeSend` throws, the send rejects with the code `InvalidMessage`, and no further method gets the
 * message. The errors of the other methods are logged and otherwise ignored.
 */
export interface ProducerInterceptor {
  /** Returns whether the other methods are called for a message. Default: for every message. */
  eligible?(message: ProducerMessage<unknown>): boolean;
  /** Called before a message is encoded and assigned to a partition. Can return another message to send instead. */
  beforeSend?(producer: Producer<unknown>, message: ProducerMessage<unknown>): ProducerMessage<unknown> | undefined;
  /** Called when the broker has stored a message. If sending failed, `error` is set instead of `messageId`. */
  onSendAcknowledgement?(
    producer: Producer<unknown>,
    message: ProducerMessage<unknown>,
    messageId: MessageId | undefined,
    error: PulsarError | undefined,
  ): void;
  /** Called when the number of partitions of the topic has increased. */
  onPartitionsChange?(topic: string, partitions: number): void;
  /** Called when the producer is closed. */
  close?(): void;
}

export const PRODUCER_HOOKS: Readonly<Record<keyof ProducerInterceptor, true>> = {
  eligible: true,
  beforeSend: true,
  onSendAcknowledgement: true,
  onPartitionsChange: true,
  close: true,
};
