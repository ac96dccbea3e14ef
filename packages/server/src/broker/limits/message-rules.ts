import { type Decoded, FRAME_PADDING, type MessageMetadata, ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../broker-error.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";

type Rule = (metadata: Decoded<MessageMetadata>, sizeBytes: number) => BrokerError | undefined;

/** The part of a frame's padding that a delivery needs for its command and for the broker's metadata, in bytes. */
const DELIVERY_BYTES = 128;

/**
 * Returns an error if clients could not send or receive a message of this size. An entry that does not fit into a frame
 * would block its subscriptions.
 * @param payload Only for producers inside the server. Clients check their payloads themselves.
 */
export function oversizeOf(entryBytes: number, maxMessageSize: number, payload?: Uint8Array): BrokerError | undefined {
  const fitsFrame = entryBytes <= maxMessageSize + FRAME_PADDING - DELIVERY_BYTES;
  if (fitsFrame && (payload?.length ?? 0) <= maxMessageSize) return undefined;
  return notAllowed(
    `a message has ${entryBytes} bytes, so no client could receive it; raise maxMessageSize (${maxMessageSize})`,
  );
}

/**
 * Returns a function that checks a message against the policies of its topic and returns an error for a forbidden one.
 * Returns undefined if the policies forbid nothing, so that topics without such policies do not spend time on it.
 */
export function messageRuleOf(policies: EffectivePolicies, settings: BrokerSettings): Rule | undefined {
  const rules: Rule[] = [];
  const { maxMessageSize, delayedDelivery, encryptionRequired } = policies;
  if (maxMessageSize < settings.maxMessageSize) {
    // The chunks of a large message are not limited, as in Pulsar.
    rules.push(({ chunkId }, sizeBytes) =>
      chunkId === undefined && sizeBytes > maxMessageSize ? notAllowed("Exceed maximum message size") : undefined,
    );
  }
  const { maxDeliveryDelayInMillis: delayMaxMs } = delayedDelivery;
  if (delayMaxMs > 0) {
    rules.push(({ deliverAtTime, publishTime }) =>
      deliverAtTime !== undefined && deliverAtTime - publishTime > delayMaxMs
        ? notAllowed(`Exceeds max allowed delivery delay of ${delayMaxMs} milliseconds`)
        : undefined,
    );
  }
  if (encryptionRequired) {
    rules.push(({ encryptionKeys = [] }) =>
      encryptionKeys.length === 0
        ? new BrokerError(ServerError.MetadataError, "Messages must be encrypted")
        : undefined,
    );
  }
  if (rules.length === 0) return undefined;
  return (metadata, sizeBytes) => {
    for (const rule of rules) {
      const error = rule(metadata, sizeBytes);
      if (error !== undefined) return error;
    }
    return undefined;
  };
}

function notAllowed(message: string): BrokerError {
  return new BrokerError(ServerError.NotAllowedError, message);
}
