import type { CommandGetTopicsOfNamespace, CommandGetTopicsOfNamespaceResponse } from "@pulsewire/protocol";
import type { Connection } from "../connection/connection.ts";
import type { Target } from "../connection/open-connection.ts";
import { PulsarError } from "../errors/errors.ts";
import type { SchemaInfo } from "../schema/schema-info.ts";

/** Receives the version of a schema. Only the binary protocol reports it. */
export type OnVersion = (version: Uint8Array) => void;

/**
 * Some servers can create a topic whenever a client asks for its partitions, so the client first lists the namespace there.
 * `skip` leaves that out. `only` asks nothing further about a listed topic, whose count is then `UNCOUNTED`.
 */
export type Listing = "only" | "skip";

export const UNCOUNTED = -1;

/** Sends requests that any broker of a cluster can answer. */
export interface Lookup {
  /** Resolves with the address of a topic's broker, following redirects. */
  findBroker(topic: string): Promise<Target>;
  /** Resolves with the address of a broker whose URL another broker has sent. Needs no lookup. */
  assignedBroker(url: string): Promise<Target>;
  /**
   * Resolves with the number of partitions, or 0 for a topic without partitions. Rejects with `TopicNotFound` if the
   * topic does not exist and cannot be created.
   */
  partitionCount(topic: string, autoCreate: boolean, listing?: Listing): Promise<number>;
  /**
   * Resolves with the given version of a topic's schema, or with the latest version. Resolves with `undefined` if the
   * schema does not exist.
   */
  getSchema(topic: string, version: Uint8Array | undefined, onVersion?: OnVersion): Promise<SchemaInfo | undefined>;
  /** Resolves with a connection to any broker of the service URL. Rejects with `Unsupported` for an HTTP URL. */
  serviceConnection(): Promise<Connection>;
  /** Resolves with the topics of a namespace. A partitioned topic is listed by its partitions. */
  topicsOfNamespace(
    query: Omit<CommandGetTopicsOfNamespace, "requestId">,
  ): Promise<CommandGetTopicsOfNamespaceResponse>;
}

/** Returns the error for a request that was redirected more than `max` times. */
export function tooMany(what: string, max: number): PulsarError {
  const detail = `${what} was redirected more than ${max} times; the brokers may disagree about the owner`;
  return new PulsarError("TooManyLookupRedirects", detail, { retryable: true });
}
