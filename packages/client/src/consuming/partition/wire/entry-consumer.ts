import type { PulsarError } from "../../../errors/errors.ts";

/** The position of an entry. */
export interface EntryPosition {
  /** The id of the ledger. */
  readonly ledgerId: number;
  /** The number of the entry in the ledger, from 0. */
  readonly entryId: number;
}

/** Options of `RemoteCluster.openConsumer`. */
export interface EntryConsumerOptions {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /** The name of the subscription. */
  readonly subscription: string;
  /**
   * Whether the subscription is durable. Such a consumer joins the others of a Shared subscription. Otherwise, it reads
   * the topic alone, like a reader.
   */
  readonly durable: boolean;
  /** The position after which a subscription starts that is not durable. Default: before the first entry. */
  readonly after?: EntryPosition | undefined;
  /** Called for each entry, in order. `entry` contains the metadata and the payload. */
  onEntry(position: EntryPosition, entry: Uint8Array): void;
  /** Called when all entries of a terminated topic are acknowledged. */
  onEndOfTopic?(): void;
  /** Called once when the connection or the remote broker has ended the consumer. Not called after `close`. */
  onClosed(error: PulsarError): void;
}

/** Receives stored entries from a topic of another cluster. */
export interface EntryConsumer {
  /** Lets the broker send more messages. */
  request(messages: number): void;
  /** Acknowledges entries. Resolves when the broker has confirmed this. Rejects with a `PulsarError`. */
  acknowledge(positions: readonly EntryPosition[]): Promise<void>;
  /** Resolves with the position of the topic's last message, or with `undefined` for an empty topic. */
  last(): Promise<EntryPosition | undefined>;
  /** Closes the consumer. Never rejects: if the request fails, the consumer ends with the connection. */
  close(): Promise<void>;
}
