import { decodeBatch, splitLengthPrefixed } from "@pulsewire/protocol";
import { EARLIEST_POSITION, parsePosition } from "@pulsewire/protocol/position";
import { toPulsarError } from "../../errors/errors.ts";
import { copied } from "../../kit/copied.ts";
import { MessageId } from "../../messages/message-id.ts";

/** A message that was read from storage without receiving it. */
export interface StoredMessage {
  /** The id of the message. */
  readonly messageId: MessageId;
  /** The payload. */
  readonly data: Uint8Array;
  /** The application's properties. */
  readonly properties: Readonly<Record<string, string>>;
  /** The key, if any. */
  readonly key: string | undefined;
  /** Time of the event in ms since 1970. 0 if the producer did not set it. */
  readonly eventTime: number;
  /** Time at which the message was sent, in ms since 1970. */
  readonly publishTime: number;
  /** @internal Time from which a delayed message is delivered, in ms since 1970. */
  readonly deliverAt?: number;
  /** The name of the producer. */
  readonly producerName: string | undefined;
  /** Whether the message was sent without a value. */
  readonly hasNullValue: boolean;
  /** Set if `data` is encrypted. An encrypted batch is one message, because its parts cannot be told apart. */
  readonly isEncrypted?: true;
  /** Set if `data` is only one chunk of a large message. */
  readonly chunk?: {
    /** The position among the chunks, from 0. */
    readonly index: number;
    /** The number of chunks of the message. */
    readonly count: number;
    /** Whether the message was compressed before it was cut. `data` is then a part of the compressed bytes. */
    readonly isCompressed: boolean;
  };
}

const PROPERTY = "x-pulsar-property-";

/** Asks Pulsewire to send the texts of a message in the body, because headers cannot hold every text. Pulsar ignores it. */
export const TEXTS_IN_BODY = { textsInBody: true } as const;
const WITH_TEXTS = "application/vnd.pulsewire.message";

type Texts = Pick<StoredMessage, "key" | "producerName" | "properties">;

/**
 * Returns the messages in a response that contains an entry. The payload is in the body, and the metadata is in the
 * headers. Brokers also store markers among the entries, for example of transactions. These contain no messages.
 */
export async function storedMessages(response: Response, partition: number): Promise<StoredMessage[]> {
  const { headers } = response;
  if (headers.has("x-pulsar-marker-type")) {
    await response.body?.cancel();
    return [];
  }
  const [{ key, producerName, properties }, payload] = await contentOf(response);
  const { ledgerId, entryId } = parsePosition(headers.get("x-pulsar-message-id")) ?? EARLIEST_POSITION;
  const deliverAt = timeFrom(headers.get("x-pulsar-deliver-at-time"));
  const entry = {
    publishTime: timeFrom(headers.get("x-pulsar-publish-time")),
    producerName,
    ...(deliverAt > 0 && { deliverAt }),
  };
  const count = headers.get("x-pulsar-num-batch-message");
  const place = { ledgerId, entryId, partition };
  const isEncrypted = headers.has("x-pulsar-base64-encryption-keys");
  const chunk = chunkFrom(headers);
  if (count !== null && !isEncrypted && !chunk) return batched(payload, Number(count), place, entry);
  return [
    {
      ...entry,
      messageId: MessageId.of(place),
      data: payload,
      properties,
      key,
      eventTime: timeFrom(headers.get("x-pulsar-event-time")),
      hasNullValue: headers.get("x-pulsar-null-value") === "true",
      ...(isEncrypted && { isEncrypted }),
      ...(chunk && { chunk }),
    },
  ];
}

function chunkFrom(headers: Headers): StoredMessage["chunk"] {
  const count = Number(headers.get("x-pulsar-num-chunks-from-msg"));
  const isCompressed = (headers.get("x-pulsar-compression") ?? "NONE") !== "NONE";
  return count > 1 ? { index: Number(headers.get("x-pulsar-chunk-id")), count, isCompressed } : undefined;
}

async function contentOf(response: Response): Promise<[Texts, Uint8Array]> {
  const { headers } = response;
  const body = new Uint8Array(await response.arrayBuffer());
  try {
    if (headers.get("content-type") === WITH_TEXTS) {
      const [texts, payload] = splitLengthPrefixed(body, 2) as [Uint8Array, Uint8Array];
      return [JSON.parse(new TextDecoder().decode(texts)) as Texts, payload];
    }
    const key = headers.get("x-pulsar-partition-key") ?? undefined;
    const producerName = headers.get("x-pulsar-producer-name") ?? undefined;
    return [{ key, producerName, properties: propertiesFrom(headers) }, body];
  } catch (error) {
    throw toPulsarError(error);
  }
}

function batched(
  payload: Uint8Array,
  batchSize: number,
  place: { ledgerId: number; entryId: number; partition: number },
  entry: Pick<StoredMessage, "publishTime" | "producerName">,
): StoredMessage[] {
  try {
    return copied(decodeBatch(payload, batchSize)).map(({ metadata, payload: data }, batchIndex) => ({
      ...entry,
      messageId: MessageId.of({ ...place, batchIndex, batchSize }),
      data,
      properties: Object.fromEntries((metadata.properties ?? []).map((p) => [p.key, p.value])),
      key: metadata.partitionKey,
      eventTime: Number(metadata.eventTime ?? 0),
      hasNullValue: metadata.nullValue ?? false,
    }));
  } catch (error) {
    throw toPulsarError(error);
  }
}

function propertiesFrom(headers: Headers): Record<string, string> {
  const properties: Record<string, string> = {};
  for (const [name, value] of headers) {
    if (name.startsWith(PROPERTY)) properties[name.slice(PROPERTY.length)] = value;
  }
  // Prefer the header that contains all properties, because it preserves the case of their names.
  const all = headers.get("x-pulsar-property");
  return all === null ? properties : { ...properties, ...(JSON.parse(all) as Record<string, string>) };
}

function timeFrom(text: string | null): number {
  if (text === null) return 0;
  const parsed = Date.parse(text);
  return Number.isNaN(parsed) ? Number(text) || 0 : parsed;
}
