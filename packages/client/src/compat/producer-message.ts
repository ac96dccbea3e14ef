import { isBytes } from "@pulsewire/runtime";
import { type ProducerMessage as CoreProducerMessage, EVENT_TIME_MAX } from "../messages/producer-message.ts";
import type { Edition } from "./edition.ts";
import type { Buffer } from "./platform.ts";
import { accepted, flagIn, numberFrom, type OnIgnored, propertiesIn, stringIn, stringsIn } from "./values.ts";

/** How payloads are compressed. */
export type CompressionType = "None" | "Zlib" | "LZ4" | "ZSTD" | "SNAPPY";

/** A message to send. */
export interface ProducerMessage {
  /** The payload. */
  data: Buffer;
  /** Metadata for the application. */
  properties?: { [key: string]: string };
  /** Time of the event in ms since 1970. */
  eventTimestamp?: number;
  /** Replaces the producer's own sequence id. */
  sequenceId?: number;
  /**
   * Determines the message's partition and its consumer on KeyShared subscriptions. Compaction keeps the latest message
   * of each key.
   */
  partitionKey?: string;
  /** Replaces `partitionKey` on KeyShared subscriptions. */
  orderingKey?: string;
  /** The clusters to replicate the message to. An empty array keeps the message in its cluster. */
  replicationClusters?: string[];
  /** Delay before delivery, in ms. */
  deliverAfter?: number;
  /** Earliest delivery time, in ms since 1970. */
  deliverAt?: number;
  /** Keeps the message in its cluster. */
  disableReplication?: boolean;
}

const FIELDS = {
  data: bytesIn,
  properties: propertiesIn,
  eventTimestamp: numberFrom(0, EVENT_TIME_MAX),
  sequenceId: numberFrom(0),
  partitionKey: stringIn,
  orderingKey: stringIn,
  replicationClusters: stringsIn,
  deliverAfter: numberFrom(0),
  deliverAt: numberFrom(0),
  disableReplication: flagIn,
} satisfies Record<keyof ProducerMessage, unknown>;

/** Converts the official client's message. */
export function coreMessage(message: ProducerMessage, edition: Edition, onIgnored: OnIgnored): CoreProducerMessage {
  const m = accepted(FIELDS, message, onIgnored);
  const isLocal = m.disableReplication === true || m.replicationClusters?.length === 0;
  return {
    data: m.data ?? "",
    properties: m.properties,
    eventTime: m.eventTimestamp,
    sequenceId: m.sequenceId,
    key: edition.routesOfficially ? beforeNul(m.partitionKey) : m.partitionKey,
    orderingKey: edition.routesOfficially ? beforeNul(m.orderingKey) : m.orderingKey,
    deliverAfterMs: m.deliverAfter,
    deliverAt: m.deliverAt,
    replicationClusters: isLocal ? undefined : m.replicationClusters,
    disableReplication: isLocal ? true : undefined,
  } as CoreProducerMessage;
}

function bytesIn(value: unknown): Uint8Array | undefined {
  if (isBytes(value)) return value;
  return ArrayBuffer.isView(value) ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength) : undefined;
}

/** The official client ends a key at its first NUL character, which changes the key's partition. */
function beforeNul(key: string | undefined): string | undefined {
  return key?.includes("\0") ? key.slice(0, key.indexOf("\0")) : key;
}
