/** A producer in the statistics of a topic. */
export interface PublisherStats {
  /** The id of the producer on its connection. */
  readonly producerId: number;
  /** The name of the producer. */
  readonly producerName?: string;
  /** The access mode of the producer, such as `Shared`. */
  readonly accessMode?: string;
  /** The address of the client. */
  readonly address?: string;
  /** Time at which the producer connected. */
  readonly connectedSince?: string;
  /** The name and version of the client library. */
  readonly clientVersion?: string;
  /** The `properties` of the producer. */
  readonly metadata?: Readonly<Record<string, string>>;
  readonly [field: string]: unknown;
}

/** A consumer in the statistics of a subscription. */
export interface ConsumerStats {
  /** The name of the consumer. */
  readonly consumerName?: string;
  /** The number of messages that the broker can still send to the consumer. */
  readonly availablePermits: number;
  /** The number of delivered messages that are not acknowledged. */
  readonly unackedMessages: number;
  /** Whether the broker stopped sending because too many messages are unacknowledged. */
  readonly blockedConsumerOnUnackedMsgs: boolean;
  /** The number of messages delivered since the consumer connected. */
  readonly msgOutCounter: number;
  /** The number of bytes delivered since the consumer connected. */
  readonly bytesOutCounter: number;
  /** The address of the client. */
  readonly address?: string;
  /** Time at which the consumer connected. */
  readonly connectedSince?: string;
  /** The name and version of the client library. */
  readonly clientVersion?: string;
  /** The `properties` of the consumer. */
  readonly metadata?: Readonly<Record<string, string>>;
  readonly [field: string]: unknown;
}

/** A subscription in the statistics of a topic. */
export interface SubscriptionStats {
  /** The number of messages that are not acknowledged. */
  readonly msgBacklog: number;
  /** The number of unacknowledged messages, without messages that are waiting for their delivery time. */
  readonly msgBacklogNoDelayed: number;
  /** The number of messages that are waiting for their delivery time. */
  readonly msgDelayed: number;
  /** The number of delivered messages that are not acknowledged. */
  readonly unackedMessages: number;
  /** Whether the broker stopped sending because too many messages are unacknowledged. */
  readonly blockedSubscriptionOnUnackedMsgs: boolean;
  /** The number of messages delivered since the topic was loaded. */
  readonly msgOutCounter: number;
  /** The number of bytes delivered since the topic was loaded. */
  readonly bytesOutCounter: number;
  /** The type of the subscription, such as `Shared`. */
  readonly type: string;
  /** The name of the active consumer on a Failover subscription. */
  readonly activeConsumerName?: string;
  /** The connected consumers. */
  readonly consumers: readonly ConsumerStats[];
  /** Metadata of the subscription. */
  readonly subscriptionProperties?: Readonly<Record<string, string>>;
  readonly [field: string]: unknown;
}

/**
 * Statistics of a topic. Rates are per second. Responses can contain more fields, depending on the broker's version.
 */
export interface TopicStats {
  /** Messages received per second. */
  readonly msgRateIn: number;
  /** Bytes received per second. */
  readonly msgThroughputIn: number;
  /** Messages delivered per second. */
  readonly msgRateOut: number;
  /** Bytes delivered per second. */
  readonly msgThroughputOut: number;
  /** Messages received since the topic was loaded. */
  readonly msgInCounter: number;
  /** Bytes received since the topic was loaded. */
  readonly bytesInCounter: number;
  /** Messages delivered since the topic was loaded. */
  readonly msgOutCounter: number;
  /** Bytes delivered since the topic was loaded. */
  readonly bytesOutCounter: number;
  /** Average size of a message in bytes. */
  readonly averageMsgSize: number;
  /** Size of the stored messages in bytes. */
  readonly storageSize: number;
  /** Size in bytes of the messages kept for the slowest subscription. */
  readonly backlogSize: number;
  /** The connected producers. */
  readonly publishers: readonly PublisherStats[];
  /** The subscriptions by name. */
  readonly subscriptions: Readonly<Record<string, SubscriptionStats>>;
  /** Whether the broker drops duplicates. */
  readonly deduplicationStatus?: string;
  /** The broker that serves the topic. */
  readonly ownerBroker?: string;
  readonly [field: string]: unknown;
}

/** Statistics of a partitioned topic: the sums over all partitions. */
export interface PartitionedTopicStats extends TopicStats {
  /** Properties of the partitioned topic. */
  readonly metadata: {
    /** The number of partitions. */
    readonly partitions: number;
  };
  /** The statistics of each partition by its name. Empty if `perPartition` was false. */
  readonly partitions: Readonly<Record<string, TopicStats>>;
}

/** A ledger of a topic. */
export interface LedgerStats {
  /** The id of the ledger. */
  readonly ledgerId: number;
  /** The number of entries. 0 for the ledger that the broker is currently writing. */
  readonly entries: number;
  /** The size in bytes. 0 for the ledger that the broker is currently writing. */
  readonly size: number;
  /** Whether the ledger has been offloaded to long-term storage. */
  readonly offloaded: boolean;
  readonly [field: string]: unknown;
}

/** The position of a subscription. */
export interface CursorStats {
  /** The position up to which all messages are acknowledged, as `ledger:entry`. */
  readonly markDeletePosition: string;
  /** The position of the next message to read, as `ledger:entry`. */
  readonly readPosition: string;
  /** Acknowledged ranges after `markDeletePosition`. */
  readonly individuallyDeletedMessages: string;
  /** The state of the cursor, such as `Open`. */
  readonly state: string;
  readonly [field: string]: unknown;
}

/** The state of a topic's managed ledger. */
export interface InternalStats {
  /** Number of entries written since the topic was loaded. */
  readonly entriesAddedCounter: number;
  /** Number of stored entries. */
  readonly numberOfEntries: number;
  /** Size of the stored entries in bytes. */
  readonly totalSize: number;
  /** Number of entries in the ledger that the broker is currently writing. */
  readonly currentLedgerEntries: number;
  /** Size in bytes of the ledger that the broker is currently writing. */
  readonly currentLedgerSize: number;
  /** The position of the last stored entry, as `ledger:entry`. */
  readonly lastConfirmedEntry: string;
  /** The state of the managed ledger, such as `LedgerOpened`. */
  readonly state: string;
  /** The ledgers, oldest first. */
  readonly ledgers: readonly LedgerStats[];
  /** The positions of the subscriptions by name. */
  readonly cursors: Readonly<Record<string, CursorStats>>;
  readonly [field: string]: unknown;
}

/** The statistics of a scalable topic: the sums of its segments. */
export interface ScalableTopicStats {
  /** Published messages per second. */
  readonly msgRateIn: number;
  /** Delivered messages per second. */
  readonly msgRateOut: number;
  /** Stored bytes. */
  readonly storageSize: number;
  /** Bytes that are not acknowledged. */
  readonly backlogSize: number;
  /** The subscriptions by their names. */
  readonly subscriptions: Readonly<Record<string, Pick<SubscriptionStats, "msgBacklog" | "unackedMessages">>>;
}
