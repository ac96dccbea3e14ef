import type { WritePacket } from "@nestjs/microservices";
import type { Message } from "../messages/message.ts";

/** The keys that an envelope of Nest can have beside its `id`. */
const ENVELOPE_KEY = /^(err|response|isDisposed|status)$/;

/**
 * Returns the packet that the value of a reply stands for. A value without an envelope is the only answer to its request.
 * Nest's own deserializer cannot decide this, because its versions disagree about what an envelope is.
 */
export function replyPacket(value: unknown, { properties }: Message<unknown>): WritePacket {
  const isEnvelope = typeof value === "object" && value !== null && hasEnvelope(value, properties);
  return isEnvelope ? value : { response: value, isDisposed: true };
}

function hasEnvelope(value: WritePacket & { id?: unknown }, properties: Readonly<Record<string, string>>): boolean {
  const hasOwnId = value.id === properties.correlationId;
  const isFromServer = properties.replyFrom !== undefined;
  const hasEnd = Boolean(value.err) || value.isDisposed !== undefined;
  // `ServerPulsar` sends only the id if an Observable emits `undefined`.
  if (!hasEnd && value.response === undefined) return hasOwnId && isFromServer;
  // A serializer can add keys, or remove the id.
  if (hasOwnId || isFromServer) return true;
  return Object.keys(value).every((key) => (key === "id" ? hasEnd : ENVELOPE_KEY.test(key)));
}
