// How requests and replies look on the wire. The payload of a request is plain, like that of an event.
import type { Message } from "../messages/message.ts";

/** Where and until when a caller waits for the replies to one request. */
export interface Request {
  readonly correlationId: string;
  readonly replyTopic: string;
  /** In ms since 1970. Infinite if the caller has set no limit. */
  readonly expiresAt: number;
}

/** Which reply to which request a message is. A handler that returns an Observable sends several. */
export interface ReplyPlace {
  readonly correlationId: string;
  readonly replyIndex: number;
  /** The subscription that answers. Each one counts its own replies. */
  readonly replyFrom: string;
}

export function requestProperties({ correlationId, replyTopic, expiresAt }: Request): Record<string, string> {
  return { correlationId, replyTopic, expiresAt: `${expiresAt}` };
}

export function replyProperties({ correlationId, replyIndex, replyFrom }: ReplyPlace): Record<string, string> {
  return { correlationId, replyIndex: `${replyIndex}`, replyFrom };
}

/** Returns `undefined` if no caller waits for a reply. */
export function requestOf({ properties }: Message<unknown>): Request | undefined {
  const { correlationId, replyTopic, expiresAt } = properties;
  if (correlationId === undefined || replyTopic === undefined) return undefined;
  return { correlationId, replyTopic, expiresAt: Number(expiresAt) || Number.POSITIVE_INFINITY };
}

export function replyPlaceOf({ properties }: Message<unknown>): ReplyPlace {
  const { correlationId = "", replyFrom = "" } = properties;
  return { correlationId, replyFrom, replyIndex: Number(properties.replyIndex) || 0 };
}

/**
 * Returns whether a topic can carry replies. A request must not make a service write to other topics. A non-persistent
 * topic would drop replies whenever the socket of their caller is busy.
 */
export function isReplyTopic(topic: string): boolean {
  return topic.endsWith("replies") && !topic.trim().startsWith("non-persistent://");
}
