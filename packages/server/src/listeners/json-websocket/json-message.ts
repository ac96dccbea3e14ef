import type { Gap, Message, MessageId, ProducerMessage } from "@pulsewire/client";
import { messageIdOf, verbatim } from "@pulsewire/client/embedded";
import {
  deserializeMessageId,
  isBatchSize,
  type MessageIdData,
  type MessageMetadata,
  serializeMessageId,
} from "@pulsewire/protocol";
import { fromAnyBase64 } from "@pulsewire/runtime";
import { encryptionJson } from "./json-encryption.ts";

/** More than 100,000 years, and still a safe integer when it is added to the present time. */
const DELAY_MS_MAX = 2 ** 52;

/** Parses a message of the peer. Like Pulsar, ignores the text after the object. Throws a `SyntaxError` without one. */
export function objectOf(text: string): Record<string, unknown> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    value = JSON.parse(firstObjectOf(text));
  }
  if (typeof value !== "object" || value === null) throw new SyntaxError("a message must be a JSON object");
  return value as Record<string, unknown>;
}

/** Returns a text up to the brace that closes its first object. */
function firstObjectOf(text: string): string {
  let depth = 0;
  let isInString = false;
  for (let at = 0; at < text.length; at++) {
    const character = text[at];
    if (character === "\\") at++;
    else if (character === '"') isInString = !isInString;
    else if (!isInString && character === "{") depth++;
    else if (!isInString && character === "}" && --depth === 0) return text.slice(0, at + 1);
  }
  return text;
}

/** Returns a message id as text, in the format of the JSON API. */
export function idText({ ledgerId, entryId, partition = -1, batchIndex = -1, batchSize = 0 }: MessageIdData): string {
  const id: MessageIdData = { ledgerId, entryId, batchSize };
  if (partition >= 0) id.partition = partition;
  if (batchIndex >= 0) id.batchIndex = batchIndex;
  return serializeMessageId(id).toBase64();
}

/** Parses the text of a message id. Throws an error for other text, and for an id that no message can have. */
export function idOf(text: unknown): MessageId {
  if (typeof text !== "string") throw new TypeError("messageId is missing");
  const id = deserializeMessageId(fromAnyBase64(text));
  // The text of a message without a batch contains 0.
  if (id.batchSize && !isBatchSize(id.batchSize))
    throw new TypeError(`messageId has an invalid batch size: ${id.batchSize}`);
  return messageIdOf(id, undefined);
}

/** Returns a time like Java: without zeros at the end of the fraction. Undefined if JavaScript has no such date. */
function timeText(ms: number): string | undefined {
  const date = new Date(ms);
  return Number.isNaN(date.getTime()) ? undefined : date.toISOString().replace(/\.?0+Z$/, "Z");
}

/** Returns a message as a consumer receives it. */
export function messageJson(message: Message, gap?: Gap["reason"]): string {
  const { eventTime, encryptionContext } = message;
  return JSON.stringify({
    messageId: idText(message.messageId),
    payload: message.data.toBase64(),
    properties: message.properties,
    publishTime: timeText(message.publishTime),
    redeliveryCount: message.redeliveryCount,
    eventTime: eventTime === 0 ? undefined : timeText(eventTime),
    encryptionContext: encryptionContext && encryptionJson(encryptionContext),
    key: message.key,
    gap,
  });
}

/** Returns the message that the peer wants to publish. Throws a `TypeError` for an invalid field. */
export function messageOf(
  message: Readonly<Record<string, unknown>>,
  data: Uint8Array,
  encryption: Partial<MessageMetadata> | undefined,
): ProducerMessage {
  const { key, properties, replicationClusters, disableReplication, eventTime } = message;
  const number = (name: string): number => {
    const value = Number(message[name] === "null" ? -1 : (message[name] ?? -1));
    if (Number.isNaN(value)) throw new TypeError(`${name} must be an integer`);
    return value;
  };
  const sequenceId = number("sequenceId");
  const deliverAt = Math.min(Math.trunc(number("deliverAt")), DELAY_MS_MAX);
  const deliverAfterMs = Math.min(Math.trunc(number("deliverAfterMs")), DELAY_MS_MAX);
  const eventTimeMs = eventTime === undefined || eventTime === null ? 0 : timeOf(String(eventTime));
  const sent: ProducerMessage = {
    data,
    properties: Object.fromEntries(Object.entries(properties ?? {}).map(([name, value]) => [name, String(value)])),
  };
  if (key !== undefined && key !== null) sent.key = String(key);
  // Pulsar ignores this field. A rounded id could make the message look like a duplicate.
  if (Number.isSafeInteger(sequenceId) && sequenceId >= 0) sent.sequenceId = sequenceId;
  if (deliverAfterMs > 0) sent.deliverAfterMs = deliverAfterMs;
  else if (deliverAt > 0) sent.deliverAt = deliverAt;
  if (disableReplication === true) sent.disableReplication = true;
  else if (Array.isArray(replicationClusters)) sent.replicationClusters = replicationClusters.map(String);
  if (eventTimeMs > 0) sent.eventTime = eventTimeMs;
  // This API accepts times before 1970, which the client's own field does not.
  const metadata = eventTimeMs < 0 ? { eventTime: eventTimeMs, ...encryption } : encryption;
  return metadata === undefined ? sent : verbatim(sent, { uncompressedSize: data.length, ...metadata });
}

function timeOf(text: string): number {
  // Unlike JavaScript, Java accepts the offsets +01 and +01:00:30.
  const [, time, sign, hours, minutes = "00", seconds = "00"] =
    /^(.+T[\d:.]+)([+-])(\d\d)(?::(\d\d):(\d\d))?$/i.exec(text) ?? [];
  const ms =
    time === undefined
      ? Date.parse(text)
      : Date.parse(`${time}${sign}${hours}:${minutes}`) - Number(`${sign}${seconds}`) * 1000;
  if (Number.isNaN(ms)) throw new TypeError(`eventTime must be a time such as 2026-01-01T00:00:00Z, not ${text}`);
  return ms;
}
