import { type Schema, SchemaType } from "@pulsewire/protocol";
import type { Connection } from "./connection.ts";

/** The protocol version of Pulsar 3.0. Pulsar 2.10 and 2.11 both report 19. */
const PULSAR_3 = 20;
/** The protocol version that has added the schema type `AutoConsume`. */
const AUTO_CONSUME_SINCE = 21;

/** Returns whether the broker is older than Pulsar 3.0. */
export function isPulsar2({ handshake }: Connection): boolean {
  return (handshake?.protocolVersion ?? 0) < PULSAR_3;
}

/**
 * Returns whether the broker knows the access mode `ExclusiveWithFencing`. It came with Pulsar 2.11, as did topic
 * watchers. Older brokers read the mode as `Shared`.
 */
export function canFence(connection: Connection): boolean {
  return !isPulsar2(connection) || connection.handshake?.featureFlags?.supportsTopicWatchers === true;
}

/**
 * Returns the schema with which a consumer announces that it reads any, if the broker knows it. A consumer without a
 * schema makes the broker refuse the first typed consumer of an empty topic.
 */
export function anySchema({ handshake }: Connection): Schema | undefined {
  return (handshake?.protocolVersion ?? 0) >= AUTO_CONSUME_SINCE
    ? { name: "", schemaData: new Uint8Array(0), type: SchemaType.AutoConsume }
    : undefined;
}

/** Returns whether a broker stores the acknowledged part of a batch by default. Pulsar up to 4.0 does not. */
export function storesBatchIndexes(connection: Connection): boolean {
  return !isPulsar2(connection) && !/Pulsar Server ?(3\.|4\.0\.)/.test(connection.handshake?.serverVersion ?? "");
}
