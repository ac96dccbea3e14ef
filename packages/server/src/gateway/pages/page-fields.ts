// What the public gateway does with each field that a page can send. It encodes commands and metadata again from these
// rows, so a broker gets neither unknown fields nor bytes that it could read in another way.
import type * as Api from "@pulsewire/protocol";
import { CommandType, PENDING_ACK_SUFFIX, ProducerAccessMode, SOURCE_POSITION } from "@pulsewire/protocol";
import { REAL_SCHEMA } from "@pulsewire/protocol/letters";
import type { Clock, Random } from "@pulsewire/runtime";
import { decodeSchemaVersion } from "../../broker/schemas/schema-info.ts";
import { andThen } from "./and-then.ts";
import { isOwnId } from "./own-requests.ts";
import type { PageIdentity } from "./page-identity.ts";
import { allowedTopic, durableNameOf, nonDurableNameOf, producerNameOf } from "./page-names.ts";
import type { PageProducer } from "./page-places.ts";
import type { PageRules } from "./page-rules.ts";
import type { PageSchemas } from "./page-schemas.ts";
import { exceeded } from "./refusal.ts";

const CLOCK_ERROR_MS_MAX = 60_000;

/** What the rules know about an authenticated page. */
export interface Page {
  readonly rules: PageRules;
  readonly identity: PageIdentity;
  readonly schemas: PageSchemas;
  readonly clock: Clock;
  readonly random: Random;
  /** The producer of a message. It is missing after the broker has closed it, which then discards the message. */
  readonly producer?: PageProducer | undefined;
}

/** A field passes, unless its rule refuses or replaces it. */
export interface Rule<Value, Message = unknown> {
  /** The nested message, whose rows apply before `replace`. They must not wait. */
  readonly of?: string;
  /** Returns what pages may not use, if the value asks for it. Runs only if the field is set. */
  readonly refuse?: (value: NonNullable<Value>, message: Message) => string | false;
  /** Returns the value for the broker. Can also fail with a `Refusal`. */
  readonly replace?: (value: Value, page: Page, message: Message) => Value | Promise<Value>;
}

const PASS = {};
const REMOVE = { replace: (): undefined => undefined };
const TRANSACTION = { refuse: (): string => "transactions" };
const OF_PROXY = { refuse: (text: string) => text !== "" && "a page to act as a proxy" };
const ID = { refuse: (id: Api.Int64) => isOwnId(id) && `the reserved id ${id}` };
const TOPIC = {
  // The system topics of a namespace name its other topics.
  refuse: (topic: string) =>
    (/(^|\/)__[^/]*$/.test(topic) || topic.endsWith(PENDING_ACK_SUFFIX)) && `the system topic ${topic}`,
  replace: (topic: string, { rules }: Page) => allowedTopic(topic, rules),
};

/** The commands that can follow CONNECT, with their messages. All others are refused. */
export const PAGE_COMMANDS: Readonly<Partial<Record<CommandType, string>>> = {
  [CommandType.PING]: "CommandPing",
  [CommandType.PONG]: "CommandPong",
  [CommandType.AUTH_RESPONSE]: "CommandAuthResponse",
  [CommandType.PARTITIONED_METADATA]: "CommandPartitionedTopicMetadata",
  [CommandType.LOOKUP]: "CommandLookupTopic",
  [CommandType.SCALABLE_TOPIC_LOOKUP]: "CommandScalableTopicLookup",
  [CommandType.SCALABLE_TOPIC_CLOSE]: "CommandScalableTopicClose",
  [CommandType.GET_SCHEMA]: "CommandGetSchema",
  [CommandType.GET_OR_CREATE_SCHEMA]: "CommandGetOrCreateSchema",
  [CommandType.PRODUCER]: "CommandProducer",
  [CommandType.SEND]: "CommandSend",
  [CommandType.CLOSE_PRODUCER]: "CommandCloseProducer",
  [CommandType.SUBSCRIBE]: "CommandSubscribe",
  [CommandType.FLOW]: "CommandFlow",
  [CommandType.ACK]: "CommandAck",
  [CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES]: "CommandRedeliverUnacknowledgedMessages",
  [CommandType.SEEK]: "CommandSeek",
  [CommandType.GET_LAST_MESSAGE_ID]: "CommandGetLastMessageId",
  [CommandType.CONSUMER_STATS]: "CommandConsumerStats",
  [CommandType.UNSUBSCRIBE]: "CommandUnsubscribe",
  [CommandType.CLOSE_CONSUMER]: "CommandCloseConsumer",
};

/** The commands for an open consumer pass, because a page can only name the consumers of its own connection. */
export const PAGE_FIELDS: Readonly<Record<string, object>> = {
  CommandConnect: rows<Api.CommandConnect>({
    clientVersion: PASS,
    authMethod: PASS,
    authData: PASS,
    protocolVersion: PASS,
    authMethodName: PASS,
    // Every gateway checks it against the brokers of the cluster.
    proxyToBrokerUrl: PASS,
    originalPrincipal: OF_PROXY,
    originalAuthData: OF_PROXY,
    originalAuthMethod: OF_PROXY,
    featureFlags: { of: "FeatureFlags" },
    proxyVersion: OF_PROXY,
  }),
  CommandPing: rows<Api.CommandPing>({}),
  CommandPong: rows<Api.CommandPong>({}),
  CommandAuthResponse: rows<Api.CommandAuthResponse>({
    clientVersion: PASS,
    response: { of: "AuthData" },
    protocolVersion: PASS,
  }),
  CommandPartitionedTopicMetadata: rows<Api.CommandPartitionedTopicMetadata>({
    topic: TOPIC,
    requestId: ID,
    originalPrincipal: OF_PROXY,
    originalAuthData: OF_PROXY,
    originalAuthMethod: OF_PROXY,
    metadataAutoCreationEnabled: PASS,
  }),
  CommandLookupTopic: rows<Api.CommandLookupTopic>({
    topic: TOPIC,
    requestId: ID,
    // It would let a page choose the owner of a topic. The gateway follows redirects itself.
    authoritative: REMOVE,
    originalPrincipal: OF_PROXY,
    originalAuthData: OF_PROXY,
    originalAuthMethod: OF_PROXY,
    advertisedListenerName: PASS,
    properties: { of: "KeyValue" },
  }),
  CommandScalableTopicLookup: rows<Api.CommandScalableTopicLookup>({
    sessionId: PASS,
    topic: TOPIC,
    createIfMissing: PASS,
  }),
  CommandScalableTopicClose: rows<Api.CommandScalableTopicClose>({ sessionId: PASS }),
  CommandGetSchema: rows<Api.CommandGetSchema>({ requestId: ID, topic: TOPIC, schemaVersion: PASS }),
  CommandGetOrCreateSchema: rows<Api.CommandGetOrCreateSchema>({
    requestId: ID,
    topic: TOPIC,
    schema: { of: "Schema", replace: (schema, { schemas }, { topic }) => schemas.forMessages(topic, schema) },
    producerName: REMOVE,
  }),
  CommandProducer: rows<Api.CommandProducer>({
    topic: TOPIC,
    producerId: ID,
    requestId: ID,
    // A name that the broker assigns would be outside the name space when the page reconnects with it.
    producerName: { replace: (name, { identity, random }) => producerNameOf(name || randomName(random), identity) },
    encrypted: PASS,
    metadata: { of: "KeyValue" },
    schema: { of: "Schema", replace: (schema, { schemas }, { topic }) => schema && schemas.forProducer(topic, schema) },
    epoch: PASS,
    userProvidedProducerName: { replace: (isProvided, _, { producerName }) => (producerName ? isProvided : false) },
    producerAccessMode: { refuse: (mode) => mode !== ProducerAccessMode.Shared && "exclusive access to a topic" },
    topicEpoch: REMOVE,
    txnEnabled: REMOVE,
    initialSubscriptionName: { replace: (name, { rules }) => name && durableNameOf(name, rules) },
  }),
  CommandSend: rows<Api.CommandSend>({
    producerId: ID,
    sequenceId: PASS,
    numMessages: { refuse: (count) => count < 1 && "an empty batch" },
    txnidLeastBits: TRANSACTION,
    txnidMostBits: TRANSACTION,
    highestSequenceId: PASS,
    isChunk: PASS,
    marker: { refuse: (isMarker) => isMarker && "markers" },
    messageId: { of: "MessageIdData", refuse: () => "replicated messages" },
  }),
  CommandCloseProducer: rows<Api.CommandCloseProducer>({
    producerId: ID,
    requestId: ID,
    assignedBrokerServiceUrl: REMOVE,
    assignedBrokerServiceUrlTls: REMOVE,
  }),
  CommandSubscribe: rows<Api.CommandSubscribe>({
    topic: TOPIC,
    subscription: {
      replace: (name, { identity, rules }, { durable = true }) =>
        durable ? durableNameOf(name, rules) : nonDurableNameOf(name, identity),
    },
    subType: PASS,
    consumerId: PASS,
    requestId: ID,
    consumerName: PASS,
    priorityLevel: PASS,
    durable: PASS,
    startMessageId: { of: "MessageIdData" },
    metadata: { of: "KeyValue" },
    readCompacted: PASS,
    schema: { of: "Schema", replace: (schema, { schemas }, { topic }) => schemas.forConsumer(topic, schema) },
    initialPosition: PASS,
    replicateSubscriptionState: { replace: (replicates, _, { durable = true }) => (durable ? replicates : undefined) },
    forceTopicCreation: PASS,
    startMessageRollbackDurationSec: PASS,
    keySharedMeta: { of: "KeySharedMeta" },
    subscriptionProperties: { of: "KeyValue" },
    consumerEpoch: PASS,
  }),
  CommandFlow: rows<Api.CommandFlow>({ consumerId: PASS, messagePermits: PASS }),
  CommandAck: rows<Api.CommandAck>({
    consumerId: PASS,
    ackType: PASS,
    messageId: { of: "MessageIdData" },
    validationError: PASS,
    properties: { of: "KeyLongValue" },
    txnidLeastBits: TRANSACTION,
    txnidMostBits: TRANSACTION,
    requestId: ID,
  }),
  CommandRedeliverUnacknowledgedMessages: rows<Api.CommandRedeliverUnacknowledgedMessages>({
    consumerId: PASS,
    messageIds: { of: "MessageIdData" },
    consumerEpoch: PASS,
  }),
  CommandSeek: rows<Api.CommandSeek>({
    consumerId: PASS,
    requestId: ID,
    messageId: { of: "MessageIdData" },
    messagePublishTime: PASS,
  }),
  CommandGetLastMessageId: rows<Api.CommandGetLastMessageId>({ consumerId: PASS, requestId: ID }),
  CommandConsumerStats: rows<Api.CommandConsumerStats>({ requestId: ID, consumerId: PASS }),
  CommandUnsubscribe: rows<Api.CommandUnsubscribe>({ consumerId: PASS, requestId: ID, force: PASS }),
  CommandCloseConsumer: rows<Api.CommandCloseConsumer>({
    consumerId: PASS,
    requestId: ID,
    assignedBrokerServiceUrl: REMOVE,
    assignedBrokerServiceUrlTls: REMOVE,
  }),
  MessageMetadata: rows<Api.MessageMetadata>({
    // A broker that loads a topic restores its deduplication from this name.
    producerName: { replace: senderOf },
    sequenceId: PASS,
    // Expiry and seeks search the log by this time, so a wrong one also affects the messages around it.
    publishTime: {
      replace: (ms, { clock }) =>
        Math.abs(Number(ms) - clock.now()) > CLOCK_ERROR_MS_MAX ? Math.floor(clock.now()) : ms,
    },
    properties: {
      of: "KeyValue",
      refuse: (all) => all.some(({ key }) => key === SOURCE_POSITION) && "replicated messages",
      replace: withKnownSchema,
    },
    replicatedFrom: { refuse: () => "replicated messages" },
    partitionKey: PASS,
    replicateTo: PASS,
    compression: PASS,
    // `PageEntries` counts the sizes and numbers, and compares them with the payload.
    uncompressedSize: PASS,
    numMessagesInBatch: {
      refuse: (count, { numChunksFromMsg = 1 }) =>
        count < 1 ? "an empty batch" : numChunksFromMsg > 1 && "a batch in chunks",
    },
    eventTime: PASS,
    encryptionKeys: { of: "EncryptionKeys" },
    encryptionAlgo: PASS,
    encryptionParam: PASS,
    schemaVersion: { replace: knownVersion },
    partitionKeyB64Encoded: PASS,
    orderingKey: PASS,
    // A topic keeps everything after a delayed message as backlog, until that message is acknowledged.
    deliverAtTime: { replace: withinDelay },
    markerType: { refuse: () => "markers" },
    txnidLeastBits: TRANSACTION,
    txnidMostBits: TRANSACTION,
    highestSequenceId: PASS,
    nullValue: PASS,
    // Consumers join the chunks of all producers by this id.
    uuid: { replace: ownUuid },
    numChunksFromMsg: {
      refuse: (count, { uuid, chunkId = -1, totalChunkMsgSize = 0 }) =>
        count > 1 &&
        (uuid === undefined || chunkId < 0 || chunkId >= count || totalChunkMsgSize < count) &&
        "a chunk without a valid uuid, number and size",
    },
    totalChunkMsgSize: PASS,
    chunkId: PASS,
    nullPartitionKey: PASS,
    compactedBatchIndexes: { refuse: ({ length }) => length > 0 && "compacted batches" },
    schemaId: PASS,
    entryHashMin: PASS,
    entryHashMax: PASS,
  }),
  // It is a part of the payload, which is never encoded again. So these rules cannot replace anything.
  SingleMessageMetadata: rows<Api.SingleMessageMetadata>({
    properties: { of: "KeyValue" },
    partitionKey: PASS,
    payloadSize: PASS,
    compactedOut: { refuse: (isOut) => isOut && "compacted batches" },
    eventTime: PASS,
    partitionKeyB64Encoded: PASS,
    orderingKey: PASS,
    sequenceId: PASS,
    nullValue: PASS,
    nullPartitionKey: PASS,
  }),
  FeatureFlags: rows<Api.FeatureFlags>({
    supportsAuthRefresh: PASS,
    supportsBrokerEntryMetadata: PASS,
    supportsPartialProducer: PASS,
    supportsTopicWatchers: PASS,
    supportsGetPartitionedMetadataWithoutAutoCreation: PASS,
    supportsReplDedupByLidAndEid: PASS,
    supportsTopicWatcherReconcile: PASS,
    supportsScalableTopics: PASS,
    supportsTcMetadataDiscovery: PASS,
  }),
  AuthData: rows<Api.AuthData>({ authMethodName: PASS, authData: PASS }),
  KeyValue: rows<Api.KeyValue>({ key: PASS, value: PASS }),
  Schema: rows<Api.Schema>({ name: PASS, schemaData: PASS, type: PASS, properties: { of: "KeyValue" } }),
  MessageIdData: rows<Api.MessageIdData>({
    ledgerId: PASS,
    entryId: PASS,
    partition: PASS,
    batchIndex: PASS,
    ackSet: PASS,
    batchSize: PASS,
    firstChunkMessageId: {
      of: "MessageIdData",
      refuse: (id) => id.firstChunkMessageId !== undefined && "nested ids of chunks",
    },
  }),
  KeySharedMeta: rows<Api.KeySharedMeta>({
    keySharedMode: PASS,
    hashRanges: { of: "IntRange" },
    allowOutOfOrderDelivery: PASS,
    entryBucketDispatch: PASS,
  }),
  KeyLongValue: rows<Api.KeyLongValue>({ key: PASS, value: PASS }),
  EncryptionKeys: rows<Api.EncryptionKeys>({ key: PASS, value: PASS, metadata: { of: "KeyValue" } }),
  IntRange: rows<Api.IntRange>({ start: PASS, end: PASS }),
};

function rows<M>(rules: { [Field in keyof Required<M>]: Rule<M[Field], M> }): object {
  return rules;
}

function randomName(random: Random): string {
  return random.bytes(8).toHex();
}

function senderOf(name: string, { producer, identity }: Page): string {
  return producer?.name ?? producerNameOf(name, identity);
}

function ownUuid(uuid: string | undefined, page: Page, { producerName }: Api.MessageMetadata): string | undefined {
  const prefix = `${senderOf(producerName, page)}-`;
  return uuid === undefined || uuid.startsWith(prefix) ? uuid : prefix + uuid;
}

type DeliveryTime = Api.MessageMetadata["deliverAtTime"];

/** Measures from the gateway's time, because the page chooses the publish time. */
function withinDelay(atMs: DeliveryTime, { rules: { delayMsMax }, clock }: Page): DeliveryTime {
  if (atMs === undefined || Number(atMs) - clock.now() <= delayMsMax) return atMs;
  throw exceeded(`a delay of at most ${delayMsMax} ms (--max-delay)`);
}

type Version = Api.MessageMetadata["schemaVersion"];

function knownVersion(version: Version, { producer, schemas }: Page): Version | Promise<Version> {
  if (producer === undefined || !version?.length) return undefined;
  return andThen(schemas.requireVersion(producer.topic, decodeSchemaVersion(version)), () => version);
}

type Properties = Api.MessageMetadata["properties"];

/** A dead letter can name its schema in a property. */
function withKnownSchema(properties: Properties, { schemas, rules }: Page): Properties | Promise<Properties> {
  const [, version, topic] = properties?.find(({ key }) => key === REAL_SCHEMA)?.value.match(/^(\d+)@(.+)/) ?? [];
  if (topic === undefined) return properties;
  return andThen(schemas.requireVersion(allowedTopic(topic, rules), Number(version)), () => properties);
}
