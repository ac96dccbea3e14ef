export {
  type AthenzConfig,
  type AthenzX509Config,
  AuthenticationAthenz,
  AuthenticationBasic,
  AuthenticationOauth2,
  AuthenticationTls,
  AuthenticationToken,
  type Oauth2Params,
} from "./authentication.ts";
export { Client } from "./client.ts";
export type {
  AutoClusterFailoverConfig,
  ClientConfig,
  ClientConfigBase,
  ConsumerBatchReceivePolicy,
  ConsumerConfig,
  ConsumerCryptoFailureAction,
  ConsumerKeyShareMode,
  ConsumerKeyShareStickyRange,
  ConsumerKeyShareStickyRanges,
  DeadLetterPolicy,
  HashingScheme,
  InitialPosition,
  KeySharedPolicy,
  MessageRouter,
  MessageRoutingMode,
  ProducerAccessMode,
  ProducerBatchType,
  ProducerConfig,
  ProducerCryptoFailureAction,
  ReaderConfig,
  RegexSubscriptionMode,
  ServiceInfo,
  SubscriptionType,
  TopicMetadata,
} from "./config.ts";
export { Consumer } from "./consumer.ts";
export { CryptoKeyReader, type EncryptionKeyInfo } from "./crypto-key-reader.ts";
export type { LogHandler } from "./log.ts";
export { LogLevel } from "./log-level.js";
export { type EncryptionContext, type EncryptionKey, Message } from "./message.ts";
export { MessageId } from "./message-id.ts";
export { Producer } from "./producer.ts";
export type { CompressionType, ProducerMessage } from "./producer-message.ts";
export * as ProtobufNativeSchema from "./protobuf-native-schema.ts";
export { Reader } from "./reader.ts";
export type { SchemaInfo, SchemaType } from "./schema-info.ts";
