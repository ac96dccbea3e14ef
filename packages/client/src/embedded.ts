// The client as the server contains it, for the JSON WebSocket API. This entry is not published.

import type { MessageMetadata } from "@pulsewire/protocol";
import type { ProducerMessage } from "./messages/producer-message.ts";
import { SEALER, type SealedMessage } from "./producing/partition/send-frame.ts";

export { CoreClient } from "./client.ts";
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
    ...message,
  };
}
