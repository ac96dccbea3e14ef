import type {
  AuthenticationAthenz,
  AuthenticationBasic,
  AuthenticationOauth2,
  AuthenticationTls,
  AuthenticationToken,
} from "./authentication.ts";
import type { Consumer } from "./consumer.ts";
import type { CryptoKeyReader } from "./crypto-key-reader.ts";
import type { LogHandler } from "./log.ts";
import type { LogLevel } from "./log-level.js";
import type { Message } from "./message.ts";
import type { MessageId } from "./message-id.ts";
import type { CompressionType } from "./producer-message.ts";
import type { ReaderListener } from "./reader.ts";
import type { SchemaInfo } from "./schema-info.ts";

/** An authentication of the official client. */
type Authentication =
  AuthenticationTls | AuthenticationAthenz | AuthenticationToken | AuthenticationOauth2 | AuthenticationBasic;

/** Options of `new Client`. Needs `serviceUrl` or `serviceUrlProvider`. */
export interface ClientConfig extends ClientConfigBase {
  /** The URL of the cluster as a string, such as `pulsar://localhost:6650`. */
  // biome-ignore lint/suspicious/noExplicitAny: It is required up to pulsar-client 1.17 and optional later. Only `any` fits both.
  serviceUrl?: any;
  /** An `AutoClusterFailoverConfig`, which switches between several clusters. Not allowed together with `serviceUrl`. */
  // biome-ignore lint/suspicious/noExplicitAny: Version 1.18 has a union, in which a missing `serviceUrl` proves that this exists.
  serviceUrlProvider?: any;
}

/** Options of `new Client`, except for the service URL. */
export interface ClientConfigBase {
  /** How the client authenticates, such as `new AuthenticationToken({ token })`. */
  authentication?: Authentication | undefined;
  /** Time limit in seconds for operations such as creating a producer. Default 30. */
  operationTimeoutSeconds?: number | undefined;
  /** Ignored. This client uses no threads. */
  ioThreads?: number | undefined;
  /**
   * The number of listeners that `@pulsewire/pulsar-client` runs at the same time. Default 1. `@pulsewire/client/compat`
   * ignores it and runs all.
   */
  messageListenerThreads?: number | undefined;
  /** Ignored. */
  concurrentLookupRequest?: number | undefined;
  /** Ignored. The scheme of the service URL decides whether the client uses TLS. */
  useTls?: boolean | undefined;
  /** A PEM file with the trusted certificates, also for an OAuth 2.0 issuer. Default: the platform's certificates. */
  tlsTrustCertsFilePath?: string | undefined;
  /** A PEM file with the client certificate. */
  tlsCertificateFilePath?: string | undefined;
  /** A PEM file with the private key of the client certificate. */
  tlsPrivateKeyFilePath?: string | undefined;
  /** Whether to check that the broker's certificate matches its host name. Default: only without `tlsTrustCertsFilePath`. */
  tlsValidateHostname?: boolean | undefined;
  /** Whether to accept any certificate from the broker. Default false. */
  tlsAllowInsecureConnection?: boolean | undefined;
  /** Ignored. */
  statsIntervalInSeconds?: number | undefined;
  /** The advertised listener of the brokers to connect to. Ignored with an HTTP service URL. */
  listenerName?: string | undefined;
  /** Receives log messages. Same as `Client.setLogHandler`. */
  log?: LogHandler | undefined;
  /** The lowest level to log. Default `LogLevel.INFO`. */
  logLevel?: LogLevel | undefined;
  /** Time limit in ms to connect to a broker. Default 10,000. */
  connectionTimeoutMs?: number | undefined;
  /** Whether to send the credentials to other brokers that an HTTP lookup is redirected to. Default false. Pulsewire only. */
  authenticateRedirects?: boolean | undefined;
  /** Whether the log hides the values of payloads, as in the errors of listeners. Default true. Pulsewire only. */
  redactPayloads?: boolean | undefined;
}

/** A cluster: its service URL, or an object with its authentication. */
export type ServiceInfo =
  | string
  | {
      /** The service URL of the cluster. */
      serviceUrl: string;
      /** The authentication for this cluster. Default: the client's own. */
      authentication?: Authentication | undefined;
      /** A PEM file with the certificates to trust for this cluster. Default: the client's own. */
      tlsTrustCertsFilePath?: string | undefined;
    };

/** Connects to a primary cluster, and uses a secondary one while the primary is unreachable. */
export interface AutoClusterFailoverConfig {
  /** The preferred cluster. */
  primary: ServiceInfo;
  /** The other clusters, in order of preference. The client uses the first reachable one. */
  secondary: ServiceInfo[];
  /** Interval between checks, in ms. Default 30,000. */
  checkIntervalMs?: number | undefined;
  /** Number of failed checks before the client switches. Default 1. */
  failoverThreshold?: number | undefined;
  /** Number of successful checks of the primary before the client switches back. Default 1. */
  switchBackThreshold?: number | undefined;
}

/** Information about a topic, for a message router. */
export interface TopicMetadata {
  /** The number of partitions. */
  numPartitions: number;
}

/** Returns the partition of a message. */
export type MessageRouter = (message: Message, topicMetadata: TopicMetadata) => number;

/** Options of `client.createProducer`. */
export interface ProducerConfig {
  /** The topic to send to. */
  topic: string;
  /** A name that is unique on the topic. Default: assigned by the broker. */
  producerName?: string | undefined;
  /** Time in ms after which an unconfirmed message is rejected. Default 30,000. */
  sendTimeoutMs?: number | undefined;
  /** The last sequence id of an earlier run, so that the broker can drop duplicates. */
  initialSequenceId?: number | undefined;
  /**
   * Maximum number of messages per partition that are not stored yet. Further sends wait while the broker confirms
   * messages, and reject after a second without a confirmation. Default 1000.
   */
  maxPendingMessages?: number | undefined;
  /** Maximum number of messages that are not stored yet, over all partitions. Default 50,000. */
  maxPendingMessagesAcrossPartitions?: number | undefined;
  /** Makes sends wait if too many messages are pending, even during an outage. Default false. */
  blockIfQueueFull?: boolean | undefined;
  /** How messages without a key are distributed to partitions. Default `RoundRobinDistribution`. */
  messageRoutingMode?: MessageRoutingMode | undefined;
  /**
   * The hash that assigns keys to partitions. Default: `BoostHash` in `@pulsewire/pulsar-client`, and the hash of the
   * Java client in `@pulsewire/client/compat`.
   */
  hashingScheme?: HashingScheme | undefined;
  /** How payloads are compressed. Default `None`. */
  compressionType?: CompressionType | undefined;
  /** Sends several messages as one entry. Default true. */
  batchingEnabled?: boolean | undefined;
  /** Maximum time in ms that a batch waits for more messages. Default 10. */
  batchingMaxPublishDelayMs?: number | undefined;
  /** Maximum number of messages in a batch. Default 1000. */
  batchingMaxMessages?: number | undefined;
  /** Metadata of the producer, shown in the statistics of the topic. */
  properties?: { [key: string]: string } | undefined;
  /** A PEM file with the public key for `encryptionKey` or `encryptionKeys`. */
  publicKeyPath?: string | undefined;
  /** The name of the public key to encrypt messages with. */
  encryptionKey?: string | undefined;
  /** The names of several public keys to encrypt messages with. */
  encryptionKeys?: string[] | undefined;
  /** Returns the public keys. Replaces `publicKeyPath`. */
  cryptoKeyReader?: CryptoKeyReader | undefined;
  /** What happens to messages that cannot be encrypted. Default `FAIL`. */
  cryptoFailureAction?: ProducerCryptoFailureAction | undefined;
  /** Splits messages that are larger than the broker's limit into chunks. Disables batching. Default false. */
  chunkingEnabled?: boolean | undefined;
  /** The schema to register with the topic. The application encodes the messages. */
  schema?: SchemaInfo | undefined;
  /** Whether other producers can send to the topic at the same time. Default `Shared`. */
  accessMode?: ProducerAccessMode | undefined;
  /** `KeyBasedBatching` makes a batch for each key. Default `DefaultBatching`. */
  batchingType?: ProducerBatchType | undefined;
  /** Chooses the partition of each message. For `CustomPartition`. */
  messageRouter?: MessageRouter | undefined;
  /** Maximum size of a batch in bytes. Default 131,072. */
  batchingMaxAllowedSizeInBytes?: number | undefined;
}

/** Options of `client.subscribe`. Needs one of `topic`, `topics` and `topicsPattern`. */
export interface ConsumerConfig {
  /** The topic to consume. */
  topic?: string | undefined;
  /** Several topics to consume. */
  topics?: string[] | undefined;
  /** A regular expression for the topics of one namespace. */
  topicsPattern?: string | undefined;
  /** The name of the subscription. */
  subscription: string;
  /** How consumers of the subscription share its messages. Default `Exclusive`. */
  subscriptionType?: SubscriptionType | undefined;
  /** Where a new subscription starts. Default `Latest`. */
  subscriptionInitialPosition?: InitialPosition | undefined;
  /**
   * Time in ms after which an unacknowledged message is redelivered. Must be at least 10,000, or 0 to disable the
   * timeout. Default 0.
   */
  ackTimeoutMs?: number | undefined;
  /** Time in ms between a negative acknowledgement and the redelivery, at least 100. Default 60,000. */
  nAckRedeliverTimeoutMs?: number | undefined;
  /** Number of messages to fetch per partition before the application receives them. Default 1000. */
  receiverQueueSize?: number | undefined;
  /** Maximum number of messages to fetch ahead over all partitions. Default 50,000. */
  receiverQueueSizeAcrossPartitions?: number | undefined;
  /** The name of this consumer. */
  consumerName?: string | undefined;
  /** Metadata of the consumer, shown in the statistics of the topic. */
  properties?: { [key: string]: string } | undefined;
  /**
   * Called with one message at a time. If the listener returns a promise, the next message waits until the promise has
   * settled.
   */
  listener?: ((message: Message, consumer: Consumer) => void) | undefined;
  /** Reads only the last message of each key from the compacted part of the topic. Default false. */
  readCompacted?: boolean | undefined;
  /** A PEM file with the private key to decrypt messages with. */
  privateKeyPath?: string | undefined;
  /** Returns the private keys. Replaces `privateKeyPath`. */
  cryptoKeyReader?: CryptoKeyReader | undefined;
  /** What happens to messages that cannot be decrypted. Default `FAIL`. */
  cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
  /** Maximum number of incomplete chunked messages. */
  maxPendingChunkedMessage?: number | undefined;
  /** Acknowledges the oldest incomplete chunked message if there are too many. This message is lost. */
  autoAckOldestChunkedMessageOnQueueFull?: number | undefined;
  /** The schema to register with the topic. The application decodes the messages. */
  schema?: SchemaInfo | undefined;
  /** Reports the acknowledged messages of partly acknowledged batches to the broker. Default false. */
  batchIndexAckEnabled?: boolean | undefined;
  /** The topics that `topicsPattern` can match. Default `PersistentOnly`. */
  regexSubscriptionMode?: RegexSubscriptionMode | undefined;
  /** Moves messages that were redelivered too often to a dead-letter topic. */
  deadLetterPolicy?: DeadLetterPolicy | undefined;
  /** Limits of `consumer.batchReceive`. */
  batchReceivePolicy?: ConsumerBatchReceivePolicy | undefined;
  /** How a KeyShared subscription distributes keys to its consumers. */
  keySharedPolicy?: KeySharedPolicy | undefined;
  /** Replicates the position of the subscription to other clusters. Default false. */
  replicateSubscriptionState?: boolean | undefined;
}

/** Options of `client.createReader`. */
export interface ReaderConfig {
  /** The topic to read. */
  topic: string;
  /** The message after which reading starts. */
  startMessageId: MessageId;
  /** Number of messages to fetch per partition before the application reads them. Default 1000. */
  receiverQueueSize?: number | undefined;
  /** The name of the reader. */
  readerName?: string | undefined;
  /** First part of the name of the reader's subscription. */
  subscriptionRolePrefix?: string | undefined;
  /** Reads only the last message of each key from the compacted part of the topic. Default false. */
  readCompacted?: boolean | undefined;
  /** Called with one message at a time, instead of `readNext`. */
  listener?: ReaderListener | undefined;
  /** A PEM file with the private key to decrypt messages with. */
  privateKeyPath?: string | undefined;
  /** What happens to messages that cannot be decrypted. Default `FAIL`. */
  cryptoFailureAction?: ConsumerCryptoFailureAction | undefined;
}

/** Determines when messages move to the dead-letter topic. */
export interface DeadLetterPolicy {
  /** The dead-letter topic. */
  deadLetterTopic: string;
  /** Number of redeliveries before a message moves to the dead-letter topic. Default: no limit. */
  maxRedeliverCount?: number;
  /** A subscription to create together with the dead-letter topic, so that its messages are kept. */
  initialSubscriptionName?: string;
}

/** Limits of `consumer.batchReceive`, which resolves as soon as one of them is reached. */
export interface ConsumerBatchReceivePolicy {
  /** Maximum number of messages. Default: no limit. */
  maxNumMessages?: number;
  /** Maximum number of payload bytes. Default 10,485,760 (10 MiB). */
  maxNumBytes?: number;
  /** Maximum time to wait, in ms. Default 100. */
  timeoutMs?: number;
}

/** A range of key hashes. */
export interface ConsumerKeyShareStickyRange {
  /** The first hash, from 0. */
  start: number;
  /** The last hash, up to 65,535. */
  end: number;
}
/** Several ranges of key hashes. */
export type ConsumerKeyShareStickyRanges = ConsumerKeyShareStickyRange[];

/** How a KeyShared subscription distributes keys to its consumers. */
export interface KeySharedPolicy {
  /**
   * `AutoSplit` splits the hashes evenly among the consumers. `Sticky` assigns the hashes in `stickyRanges` to this
   * consumer. Default `AutoSplit`.
   */
  keyShareMode?: ConsumerKeyShareMode;
  /**
   * Allows the broker to deliver messages of a key out of order when consumers connect or disconnect. Default false.
   */
  allowOutOfOrderDelivery?: boolean;
  /** The ranges of key hashes for this consumer. Only with `Sticky`. */
  stickyRanges?: ConsumerKeyShareStickyRanges;
}

/** How messages without a key are distributed to partitions. */
export type MessageRoutingMode = "UseSinglePartition" | "RoundRobinDistribution" | "CustomPartition";
/** The hash that assigns keys to partitions. */
export type HashingScheme = "Murmur3_32Hash" | "BoostHash" | "JavaStringHash";
/** How messages are batched: regardless of their keys, or with a separate batch for each key. */
export type ProducerBatchType = "DefaultBatching" | "KeyBasedBatching";
/** What happens to messages that cannot be encrypted: `FAIL` rejects them, `SEND` sends them unencrypted. */
export type ProducerCryptoFailureAction = "FAIL" | "SEND";
/** How producers share a topic. */
export type ProducerAccessMode = "Shared" | "Exclusive" | "WaitForExclusive" | "ExclusiveWithFencing";
/** How consumers of a subscription share its messages. */
export type SubscriptionType = "Exclusive" | "Shared" | "KeyShared" | "Failover";
/** Where a new subscription starts. */
export type InitialPosition = "Latest" | "Earliest";
/**
 * What happens to messages that cannot be decrypted: `FAIL` leaves them unacknowledged, `DISCARD` drops them, `CONSUME`
 * delivers them encrypted.
 */
export type ConsumerCryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";
/** How key hashes are assigned to consumers. */
export type ConsumerKeyShareMode = "AutoSplit" | "Sticky";
/** The topics that a pattern can match. */
export type RegexSubscriptionMode = "PersistentOnly" | "NonPersistentOnly" | "AllTopics";
