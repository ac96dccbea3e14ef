// The client as the server contains it, for the JSON WebSocket API. This entry is not published.

import type { MessageMetadata } from "@pulsewire/protocol";
import type { ConsumerOptions } from "./consuming/options/consumer-options.ts";
import { TopicsPattern } from "./consuming/options/topics-pattern.ts";
import type { ProducerMessage } from "./messages/producer-message.ts";
import { COMPRESSION, SEALER, type SealedMessage } from "./producing/partition/send-frame.ts";

export { FullClient } from "./client.ts";
export { toPulsarError } from "./errors/errors.ts";
export { messageIdOf } from "./messages/message-id.ts";

/**
 * Returns a message whose payload is stored as it is, with the given fields in the metadata of its entry. The producer
 * must not create batches.
 */
export function verbatim(message: ProducerMessage, metadata: Partial<MessageMetadata>): SealedMessage {
  const seal = { keys: [], param: new Uint8Array(0) };
  const content = { encryptionParam: undefined, compression: undefined, ...metadata };
  return {
    [SEALER]: { largestSeal: seal, content, seal: (pieces) => pieces.map((bytes) => ({ bytes, seal })) },
    [COMPRESSION]: "NONE",
    ...message,
  };
}

/**
 * Returns the option that subscribes to the persistent topics of a namespace for which `test` returns true. The client's
 * own matching can backtrack, so a caller's expression could block the server with it.
 */
export function topicsWhere(
  namespace: string,
  test: (topic: string) => boolean,
): Pick<ConsumerOptions, "topicsPattern"> {
  const pattern = new TopicsPattern(namespace, "PersistentOnly", "persistent://.*", { test });
  return { topicsPattern: pattern as unknown as RegExp };
}
