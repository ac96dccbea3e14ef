import type { Decoded, Int64, MessageMetadata, ServerError, TopicName } from "@pulsewire/protocol";
import type { Position } from "../../../managed-ledger/position.ts";
import type { Destination } from "../../addresses/broker-urls.ts";
import type { PublishLimits } from "../../limits/rate-wait.ts";
import type { TransactionId } from "../../subscription/transaction-id.ts";
import { RejectedEntry, sourceClusterOf } from "./remote-producer.ts";

/** One entry that a producer has sent: a message, a batch or a chunk. */
export interface Publication {
  readonly producer: AttachedProducer;
  /** The producer's number for the first message, from the SEND command. */
  readonly sequenceId: Int64;
  /** The producer's number for the last message of a batch, or 0. */
  readonly highestSequenceId: Int64;
  readonly metadata: Decoded<MessageMetadata>;
  /** The metadata and the payload, as the topic stores and delivers them. */
  readonly entry: Uint8Array;
  /** A transaction that the entry does not name. Consumers get the entry after any end of it, or after an unload. */
  readonly heldBy?: TransactionId | undefined;
}

/** The topic as its producers use it. */
export interface ProducerTopic {
  readonly name: TopicName;
  /** Stores or delivers one entry and reports the outcome to the producer's session. Called for each message. */
  publish(publication: Publication): void;
  removeProducer(producer: AttachedProducer): void;
}

/** The connection as a producer sees it. No method throws. */
export interface ProducerSession {
  readonly remoteAddress: string;
  readonly clientVersion: string;
  /** Whether the client can connect a producer to only some partitions of a topic. Default: false. */
  readonly supportsPartialProducer?: boolean;
  /** Whether the connection is open. */
  readonly open: boolean;
  /** Sends SEND_RECEIPT. The position is -1:-1 for a duplicate that was not stored. */
  published(publication: Publication, position: Position): void;
  /** Sends SEND_ERROR. */
  publishFailed(publication: Publication, code: ServerError, message: string): void;
  /** Called when a publication ends without an answer, because the producer has to reconnect. */
  publishDropped(): void;
  /** Handles no further commands from the client for this time, in ms, or until the limits change. */
  throttle(delayMs: number, limits: PublishLimits): void;
  /** Sends CLOSE_PRODUCER, so that the client reconnects: to `next`, if known. */
  closeProducer(producer: AttachedProducer, next?: Destination): void;
  /**
   * Returns whether the client is alive. Called before another client is rejected because it requests the same producer
   * name.
   */
  checkAlive(): Promise<boolean>;
}

export interface TopicProducerOptions {
  topic: ProducerTopic;
  producerId: number;
  name: string;
  userProvidedName: boolean;
  epoch: number;
  accessMode: number;
  metadata: Readonly<Record<string, string>>;
  /** Whether the producer encrypts its messages. */
  encrypted: boolean;
  session: ProducerSession;
  connectedSinceMs: number;
}

/** `waiting`: for registration or exclusive access. `removed` is final. */
export type ProducerState = "waiting" | "attached" | "removed";

/** A producer that is connected to a topic. */
export class AttachedProducer {
  readonly topic: ProducerTopic;
  readonly producerId: number;
  readonly name: string;
  readonly userProvidedName: boolean;
  readonly epoch: number;
  readonly accessMode: number;
  readonly metadata: Readonly<Record<string, string>>;
  readonly encrypted: boolean;
  readonly session: ProducerSession;
  readonly connectedSinceMs: number;
  /** The cluster whose messages the producer replicates. Undefined for the producer of a client. */
  readonly remoteCluster: string | undefined;
  /** Keeps the order of a replicator's messages after a rejection. Undefined for the producer of a client. */
  readonly rejected: RejectedEntry | undefined;
  /** The topic accepts messages only from attached producers, and drops all others. */
  state: ProducerState = "waiting";
  /** The epoch of the producer's exclusive access. Undefined for shared access. */
  topicEpoch: number | undefined = undefined;
  /** Resolves when no message waits for a transaction coordinator any longer. Undefined if none waits. */
  held: Promise<void> | undefined = undefined;
  msgInCounter = 0;
  bytesInCounter = 0;
  chunkedMessageCounter = 0;

  constructor(options: TopicProducerOptions) {
    this.topic = options.topic;
    this.producerId = options.producerId;
    this.name = options.name;
    this.userProvidedName = options.userProvidedName;
    this.epoch = options.epoch;
    this.accessMode = options.accessMode;
    this.metadata = options.metadata;
    this.encrypted = options.encrypted;
    this.session = options.session;
    this.connectedSinceMs = options.connectedSinceMs;
    this.remoteCluster = sourceClusterOf(options.name);
    this.rejected = this.remoteCluster === undefined ? undefined : new RejectedEntry();
  }

  /**
   * Returns whether this producer replaces `other`: the client has reconnected it on the same connection, with the name
   * that the broker generated.
   */
  succeeds(other: AttachedProducer): boolean {
    return (
      !this.userProvidedName &&
      !other.userProvidedName &&
      this.producerId === other.producerId &&
      this.session === other.session &&
      this.epoch > other.epoch
    );
  }
}
