import { A as Authentication, b as ClientTlsOptions, c as ClientRuntime, ab as RetentionPolicies, U as InactiveTopicPolicies, a as PulsarError, a7 as PulsarErrorCode, r as ProducerOptions, P as Producer, e as ConsumerOptions, C as Consumer, l as ReaderOptions, R as Reader, n as TableViewOptions, j as TopicToRead } from './types-table-view-options.d.js';
import { a as MessageId } from './types-message.d.js';
import { T as TableView, Q as QueueDefinition } from './types-table-view.d.js';
import './types-schema.d.js';
interface AdminOptions {
    serviceUrl: string;
    authentication?: Authentication | undefined;
    tls?: ClientTlsOptions | undefined;
    timeoutMs?: number | undefined;
    authenticateRedirects?: boolean | undefined;
    runtime?: Partial<ClientRuntime> | undefined;
}
interface RequestOptions {
    signal?: AbortSignal | undefined;
    timeoutMs?: number | undefined;
}
type Method = "GET" | "PUT" | "POST" | "DELETE";
type QueryValue = string | number | boolean | undefined;
interface AdminRequest extends RequestOptions {
    readonly query?: Readonly<Record<string, QueryValue>> | undefined;
    readonly body?: unknown;
    readonly contentType?: string | undefined;
}
interface LeaderBroker {
    readonly brokerId: string;
    readonly serviceUrl: string;
}
declare class Brokers {
    #private;
    list(cluster?: string, options?: RequestOptions): Promise<string[]>;
    leader(options?: RequestOptions): Promise<LeaderBroker>;
    healthCheck(options?: RequestOptions): Promise<void>;
    version(options?: RequestOptions): Promise<string>;
    runtimeConfiguration(options?: RequestOptions): Promise<Record<string, string>>;
    dynamicConfiguration(options?: RequestOptions): Promise<Record<string, string>>;
    updateDynamicConfiguration(name: string, value: string, options?: RequestOptions): Promise<void>;
}
declare class Bookies {
    #private;
    list(options?: RequestOptions): Promise<string[]>;
    racks(options?: RequestOptions): Promise<Record<string, Record<string, unknown>>>;
}
interface TopicOwner {
    readonly brokerUrl: string;
    readonly brokerUrlTls: string;
    readonly httpUrl: string;
}
declare class Lookups {
    #private;
    topic(topic: string, options?: RequestOptions): Promise<TopicOwner>;
    bundle(topic: string, options?: RequestOptions): Promise<string>;
}
interface ClusterData {
    serviceUrl?: string | undefined;
    serviceUrlTls?: string | undefined;
    brokerServiceUrl?: string | undefined;
    brokerServiceUrlTls?: string | undefined;
    [field: string]: unknown;
}
declare class Clusters {
    #private;
    list(options?: RequestOptions): Promise<string[]>;
    get(cluster: string, options?: RequestOptions): Promise<ClusterData>;
    create(cluster: string, data: ClusterData, options?: RequestOptions): Promise<void>;
    update(cluster: string, data: ClusterData, options?: RequestOptions): Promise<void>;
    delete(cluster: string, options?: RequestOptions): Promise<void>;
}
interface PersistencePolicies {
    bookkeeperEnsemble: number;
    bookkeeperWriteQuorum: number;
    bookkeeperAckQuorum: number;
    managedLedgerMaxMarkDeleteRate?: number | undefined;
}
interface DispatchRate {
    dispatchThrottlingRateInMsg: number;
    dispatchThrottlingRateInByte: number;
    ratePeriodInSecond: number;
    relativeToPublishRate?: boolean | undefined;
}
interface PublishRate {
    publishThrottlingRateInMsg: number;
    publishThrottlingRateInByte: number;
}
interface SubscribeRate {
    subscribeThrottlingRatePerConsumer: number;
    ratePeriodInSecond: number;
}
interface DelayedDeliveryPolicies {
    active: boolean;
    tickTime: number;
    maxDeliveryDelayInMillis?: number | undefined;
}
interface AutoTopicCreation {
    allowAutoTopicCreation: boolean;
    topicType?: "partitioned" | "non-partitioned" | undefined;
    defaultNumPartitions?: number | undefined;
}
interface AutoSubscriptionCreation {
    allowAutoSubscriptionCreation: boolean;
}
interface BacklogQuota {
    limitSize: number;
    limitTime: number;
    policy: "producer_request_hold" | "producer_exception" | "consumer_backlog_eviction";
}
type BacklogQuotaType = "destination_storage" | "message_age";
type SchemaCompatibilityStrategy = "UNDEFINED" | "ALWAYS_INCOMPATIBLE" | "ALWAYS_COMPATIBLE" | "BACKWARD" | "FORWARD" | "FULL" | "BACKWARD_TRANSITIVE" | "FORWARD_TRANSITIVE" | "FULL_TRANSITIVE";
type SubscriptionTypeName = "Exclusive" | "Shared" | "Failover" | "Key_Shared";
interface SharedPolicyValues {
    messageTTL: number;
    retention: RetentionPolicies;
    persistence: PersistencePolicies;
    maxConsumersPerSubscription: number;
    maxSubscriptionsPerTopic: number;
    dispatchRate: DispatchRate;
    subscriptionDispatchRate: DispatchRate;
    replicatorDispatchRate: DispatchRate;
    publishRate: PublishRate;
    subscribeRate: SubscribeRate;
    inactiveTopicPolicies: InactiveTopicPolicies;
    delayedDelivery: DelayedDeliveryPolicies;
    deduplicationSnapshotInterval: number;
    compactionThreshold: number;
    schemaCompatibilityStrategy: SchemaCompatibilityStrategy;
    schemaValidationEnforced: boolean;
    offloadPolicies: Readonly<Record<string, unknown>>;
    replication: readonly string[];
    subscriptionTypesEnabled: readonly SubscriptionTypeName[];
    subscriptionExpirationTime: number;
    dispatcherPauseOnAckStatePersistent: boolean;
    entryFilters: {
        entryFilterNames: string;
    };
}
interface NamespacePolicyValues extends SharedPolicyValues {
    deduplication: boolean;
    maxProducersPerTopic: number;
    maxConsumersPerTopic: number;
    maxTopicsPerNamespace: number;
    maxUnackedMessagesPerConsumer: number;
    maxUnackedMessagesPerSubscription: number;
    offloadThreshold: number;
    offloadThresholdInSeconds: number;
    offloadDeletionLagMs: number;
    isAllowAutoUpdateSchema: boolean;
    encryptionRequired: boolean;
    autoTopicCreation: AutoTopicCreation;
    autoSubscriptionCreation: AutoSubscriptionCreation;
    subscriptionAuthMode: "None" | "Prefix";
    schemaAutoUpdateCompatibilityStrategy: string;
    allowedTopicPropertyKeysForMetrics: readonly string[];
    properties: Readonly<Record<string, string>>;
}
interface TopicPolicyValues extends SharedPolicyValues {
    deduplicationEnabled: boolean;
    maxProducers: number;
    maxConsumers: number;
    maxMessageSize: number;
    maxUnackedMessagesOnConsumer: number;
    maxUnackedMessagesOnSubscription: number;
    autoSubscriptionCreation: AutoSubscriptionCreation;
}
interface SubscriptionPolicyValues {
    dispatchRate: DispatchRate;
}
type SubscriptionPolicy = keyof SubscriptionPolicyValues;
type NamespacePolicy = keyof NamespacePolicyValues;
type TopicPolicy = keyof TopicPolicyValues;
interface NamespaceOptions {
    numBundles?: number | undefined;
    replicationClusters?: readonly string[] | undefined;
}
interface Policies {
    readonly replication_clusters?: readonly string[] | undefined;
    readonly bundles?: Bundles | undefined;
    readonly deduplicationEnabled?: boolean | undefined;
    readonly message_ttl_in_seconds?: number | undefined;
    readonly retention_policies?: RetentionPolicies | undefined;
    readonly persistence?: PersistencePolicies | undefined;
    readonly [field: string]: unknown;
}
interface Bundles {
    readonly boundaries: readonly string[];
    readonly numBundles: number;
}
interface PolicyOptions extends RequestOptions {
    isGlobal?: boolean | undefined;
}
type BacklogQuotas = Partial<Record<BacklogQuotaType, BacklogQuota>>;
type AuthAction = "produce" | "consume" | "functions" | "sources" | "sinks" | "packages";
interface TenantInfo {
    adminRoles: readonly string[];
    allowedClusters: readonly string[];
}
interface DeleteOptions extends RequestOptions {
    force?: boolean | undefined;
}
declare class Tenants {
    #private;
    list(options?: RequestOptions): Promise<string[]>;
    get(tenant: string, options?: RequestOptions): Promise<TenantInfo>;
    create(tenant: string, info: Partial<TenantInfo>, options?: RequestOptions): Promise<void>;
    update(tenant: string, info: Partial<TenantInfo>, options?: RequestOptions): Promise<void>;
    delete(tenant: string, options?: DeleteOptions): Promise<void>;
}
declare class Namespaces {
    #private;
    list(tenant: string, options?: RequestOptions): Promise<string[]>;
    get(namespace: string, options?: RequestOptions): Promise<Policies>;
    create(namespace: string, create?: NamespaceOptions, options?: RequestOptions): Promise<void>;
    delete(namespace: string, options?: DeleteOptions): Promise<void>;
    topics(namespace: string, options?: RequestOptions): Promise<string[]>;
    bundles(namespace: string, options?: RequestOptions): Promise<Bundles>;
    unload(namespace: string, options?: RequestOptions): Promise<void>;
    unloadBundle(namespace: string, bundle: string, options?: UnloadBundleOptions): Promise<void>;
    splitBundle(namespace: string, bundle: string, options?: SplitOptions): Promise<void>;
    clearBacklog(namespace: string, subscription?: string, options?: RequestOptions): Promise<void>;
    permissions(namespace: string, options?: RequestOptions): Promise<Record<string, AuthAction[]>>;
    grant(namespace: string, role: string, actions: readonly AuthAction[], options?: RequestOptions): Promise<void>;
    revoke(namespace: string, role: string, options?: RequestOptions): Promise<void>;
    subscriptionPermissions(namespace: string, options?: RequestOptions): Promise<Record<string, string[]>>;
    grantOnSubscription(namespace: string, subscription: string, roles: readonly string[], options?: RequestOptions): Promise<void>;
    revokeOnSubscription(namespace: string, subscription: string, role: string, options?: RequestOptions): Promise<void>;
    getPolicy<P extends NamespacePolicy>(namespace: string, policy: P, options?: RequestOptions): Promise<NamespacePolicyValues[P] | undefined>;
    setPolicy<P extends NamespacePolicy>(namespace: string, policy: P, value: NamespacePolicyValues[P], options?: RequestOptions): Promise<void>;
    removePolicy(namespace: string, policy: NamespacePolicy, options?: RequestOptions): Promise<void>;
    backlogQuotas(namespace: string, options?: RequestOptions): Promise<BacklogQuotas>;
    setBacklogQuota(namespace: string, quota: BacklogQuota, type?: BacklogQuotaType, options?: RequestOptions): Promise<void>;
    removeBacklogQuota(namespace: string, type?: BacklogQuotaType, options?: RequestOptions): Promise<void>;
    resourceGroup(namespace: string, options?: RequestOptions): Promise<string | undefined>;
    setResourceGroup(namespace: string, group: string, options?: RequestOptions): Promise<void>;
    removeResourceGroup(namespace: string, options?: RequestOptions): Promise<void>;
}
interface UnloadBundleOptions extends RequestOptions {
    destinationBroker?: string | undefined;
}
interface SplitOptions extends RequestOptions {
    unload?: boolean | undefined;
}
interface ResourceGroupLimits {
    publishRateInMsgs: number;
    publishRateInBytes: number;
    dispatchRateInMsgs: number;
    dispatchRateInBytes: number;
}
declare class ResourceGroups {
    #private;
    list(options?: RequestOptions): Promise<string[]>;
    get(group: string, options?: RequestOptions): Promise<ResourceGroupLimits>;
    set(group: string, limits: Partial<ResourceGroupLimits>, options?: RequestOptions): Promise<void>;
    delete(group: string, options?: RequestOptions): Promise<void>;
}
interface SchemaPayload {
    type: string;
    schema: string;
    properties?: Readonly<Record<string, string>> | undefined;
}
interface StoredSchema {
    readonly version: number;
    readonly type: string;
    readonly timestamp: number;
    readonly data: string;
    readonly properties: Readonly<Record<string, string>>;
}
interface DeleteSchemaOptions extends RequestOptions {
    force?: boolean | undefined;
}
declare class Schemas {
    #private;
    get(topic: string, version?: number, options?: RequestOptions): Promise<StoredSchema>;
    list(topic: string, options?: RequestOptions): Promise<StoredSchema[]>;
    post(topic: string, schema: SchemaPayload, options?: RequestOptions): Promise<number>;
    isCompatible(topic: string, schema: SchemaPayload, options?: RequestOptions): Promise<boolean>;
    delete(topic: string, options?: DeleteSchemaOptions): Promise<void>;
}
interface StoredMessage {
    readonly messageId: MessageId;
    readonly data: Uint8Array;
    readonly properties: Readonly<Record<string, string>>;
    readonly key: string | undefined;
    readonly eventTime: number;
    readonly publishTime: number;
    readonly producerName: string | undefined;
    readonly hasNullValue: boolean;
    readonly isEncrypted?: true | undefined;
    readonly chunk?: {
        readonly index: number;
        readonly count: number;
        readonly isCompressed: boolean;
    } | undefined;
}
type SubscriptionPosition = "earliest" | "latest" | MessageId;
interface DeleteSubscriptionOptions extends RequestOptions {
    force?: boolean | undefined;
}
declare class Subscriptions {
    #private;
    list(topic: string, options?: RequestOptions): Promise<string[]>;
    create(topic: string, subscription: string, position?: SubscriptionPosition, options?: RequestOptions): Promise<void>;
    getPolicy<P extends SubscriptionPolicy>(topic: string, subscription: string, policy: P, options?: PolicyOptions): Promise<SubscriptionPolicyValues[P] | undefined>;
    setPolicy<P extends SubscriptionPolicy>(topic: string, subscription: string, policy: P, value: SubscriptionPolicyValues[P], options?: PolicyOptions): Promise<void>;
    removePolicy(topic: string, subscription: string, policy: SubscriptionPolicy, options?: PolicyOptions): Promise<void>;
    delete(topic: string, subscription: string, options?: DeleteSubscriptionOptions): Promise<void>;
    skip(topic: string, subscription: string, count: number, options?: RequestOptions): Promise<void>;
    skipAll(topic: string, subscription: string, options?: RequestOptions): Promise<void>;
    resetCursor(topic: string, subscription: string, to: SubscriptionPosition | Date | number, options?: RequestOptions): Promise<void>;
    expireMessages(topic: string, subscription: string, seconds: number, options?: RequestOptions): Promise<void>;
    expireMessagesOfAll(topic: string, seconds: number, options?: RequestOptions): Promise<void>;
    peek(topic: string, subscription: string, nth?: number, options?: RequestOptions): Promise<StoredMessage[]>;
    messagesAt(topic: string, ledgerId: number, entryId: number, options?: RequestOptions): Promise<StoredMessage[]>;
    examine(topic: string, from: "earliest" | "latest", nth?: number, options?: RequestOptions): Promise<StoredMessage[]>;
}
interface PublisherStats {
    readonly producerId: number;
    readonly producerName?: string | undefined;
    readonly accessMode?: string | undefined;
    readonly address?: string | undefined;
    readonly connectedSince?: string | undefined;
    readonly clientVersion?: string | undefined;
    readonly metadata?: Readonly<Record<string, string>> | undefined;
    readonly [field: string]: unknown;
}
interface ConsumerStats {
    readonly consumerName?: string | undefined;
    readonly availablePermits: number;
    readonly unackedMessages: number;
    readonly blockedConsumerOnUnackedMsgs: boolean;
    readonly msgOutCounter: number;
    readonly bytesOutCounter: number;
    readonly address?: string | undefined;
    readonly connectedSince?: string | undefined;
    readonly clientVersion?: string | undefined;
    readonly metadata?: Readonly<Record<string, string>> | undefined;
    readonly [field: string]: unknown;
}
interface SubscriptionStats {
    readonly msgBacklog: number;
    readonly msgBacklogNoDelayed: number;
    readonly msgDelayed: number;
    readonly unackedMessages: number;
    readonly blockedSubscriptionOnUnackedMsgs: boolean;
    readonly msgOutCounter: number;
    readonly bytesOutCounter: number;
    readonly type: string;
    readonly activeConsumerName?: string | undefined;
    readonly consumers: readonly ConsumerStats[];
    readonly subscriptionProperties?: Readonly<Record<string, string>> | undefined;
    readonly [field: string]: unknown;
}
interface TopicStats {
    readonly msgRateIn: number;
    readonly msgThroughputIn: number;
    readonly msgRateOut: number;
    readonly msgThroughputOut: number;
    readonly msgInCounter: number;
    readonly bytesInCounter: number;
    readonly msgOutCounter: number;
    readonly bytesOutCounter: number;
    readonly averageMsgSize: number;
    readonly storageSize: number;
    readonly backlogSize: number;
    readonly publishers: readonly PublisherStats[];
    readonly subscriptions: Readonly<Record<string, SubscriptionStats>>;
    readonly deduplicationStatus?: string | undefined;
    readonly ownerBroker?: string | undefined;
    readonly [field: string]: unknown;
}
interface PartitionedTopicStats extends TopicStats {
    readonly metadata: {
        readonly partitions: number;
    };
    readonly partitions: Readonly<Record<string, TopicStats>>;
}
interface LedgerStats {
    readonly ledgerId: number;
    readonly entries: number;
    readonly size: number;
    readonly offloaded: boolean;
    readonly [field: string]: unknown;
}
interface CursorStats {
    readonly markDeletePosition: string;
    readonly readPosition: string;
    readonly individuallyDeletedMessages: string;
    readonly state: string;
    readonly [field: string]: unknown;
}
interface InternalStats {
    readonly entriesAddedCounter: number;
    readonly numberOfEntries: number;
    readonly totalSize: number;
    readonly currentLedgerEntries: number;
    readonly currentLedgerSize: number;
    readonly lastConfirmedEntry: string;
    readonly state: string;
    readonly ledgers: readonly LedgerStats[];
    readonly cursors: Readonly<Record<string, CursorStats>>;
    readonly [field: string]: unknown;
}
interface ScalableTopicStats {
    readonly msgRateIn: number;
    readonly msgRateOut: number;
    readonly storageSize: number;
    readonly backlogSize: number;
    readonly subscriptions: Readonly<Record<string, Pick<SubscriptionStats, "msgBacklog" | "unackedMessages">>>;
}
type TopicDomainName = "persistent" | "non-persistent";
interface LongRunningStatus {
    readonly status: "NOT_RUN" | "RUNNING" | "SUCCESS" | "ERROR";
    readonly lastError: string;
}
interface CreateTopicOptions extends RequestOptions {
    properties?: Readonly<Record<string, string>> | undefined;
}
interface PartitionedStatsOptions extends RequestOptions {
    perPartition?: boolean | undefined;
}
declare class Topics {
    #private;
    list(namespace: string, domain?: TopicDomainName, options?: RequestOptions): Promise<string[]>;
    listPartitioned(namespace: string, domain?: TopicDomainName, options?: RequestOptions): Promise<string[]>;
    create(topic: string, options?: CreateTopicOptions): Promise<void>;
    createPartitioned(topic: string, partitions: number, options?: CreateTopicOptions): Promise<void>;
    updatePartitions(topic: string, partitions: number, options?: RequestOptions): Promise<void>;
    partitions(topic: string, options?: RequestOptions): Promise<number>;
    delete(topic: string, options?: DeleteOptions): Promise<void>;
    deletePartitioned(topic: string, options?: DeleteOptions): Promise<void>;
    stats(topic: `topic://${string}`, options?: RequestOptions): Promise<ScalableTopicStats>;
    stats(topic: string, options?: RequestOptions): Promise<TopicStats>;
    partitionedStats(topic: string, options?: PartitionedStatsOptions): Promise<PartitionedTopicStats>;
    internalStats(topic: string, options?: RequestOptions): Promise<InternalStats>;
    lastMessageId(topic: string, options?: RequestOptions): Promise<MessageId>;
    messageIdByTime(topic: string, time: Date | number, options?: RequestOptions): Promise<MessageId>;
    unload(topic: string, options?: RequestOptions): Promise<void>;
    terminate(topic: string, options?: RequestOptions): Promise<MessageId>;
    truncate(topic: string, options?: RequestOptions): Promise<void>;
    trim(topic: string, options?: RequestOptions): Promise<void>;
    compact(topic: string, options?: RequestOptions): Promise<void>;
    compactionStatus(topic: string, options?: RequestOptions): Promise<LongRunningStatus>;
    offload(topic: string, before: MessageId, options?: RequestOptions): Promise<void>;
    offloadStatus(topic: string, options?: RequestOptions): Promise<LongRunningStatus>;
    permissions(topic: string, options?: RequestOptions): Promise<Record<string, AuthAction[]>>;
    grant(topic: string, role: string, actions: readonly AuthAction[], options?: RequestOptions): Promise<void>;
    revoke(topic: string, role: string, options?: RequestOptions): Promise<void>;
    getPolicy<P extends TopicPolicy>(topic: string, policy: P, options?: PolicyOptions): Promise<TopicPolicyValues[P] | undefined>;
    setPolicy<P extends TopicPolicy>(topic: string, policy: P, value: TopicPolicyValues[P], options?: PolicyOptions): Promise<void>;
    removePolicy(topic: string, policy: TopicPolicy, options?: PolicyOptions): Promise<void>;
    backlogQuotas(topic: string, options?: PolicyOptions): Promise<BacklogQuotas>;
    setBacklogQuota(topic: string, quota: BacklogQuota, type?: BacklogQuotaType, options?: PolicyOptions): Promise<void>;
    removeBacklogQuota(topic: string, type?: BacklogQuotaType, options?: PolicyOptions): Promise<void>;
}
declare class AdminError extends PulsarError {
    readonly status: number;
    readonly reason: string;
    readonly topic: string | undefined;
    constructor(status: number, reason: string, request: string, code?: PulsarErrorCode);
}
type JobState = "waiting" | "delayed" | "retrying" | "failed";
interface QueueJob<T = Uint8Array> {
    readonly id: string;
    readonly value: T;
    readonly failures: number;
    readonly dueAt: number;
    readonly error: string | undefined;
}
interface QueueStatus {
    readonly waiting: number;
    readonly running: number;
    readonly delayed: number;
    readonly retrying: number;
    readonly failed: number;
    readonly oldestWaitingMs: number | undefined;
    readonly workers: number;
}
interface QueueAdminOptions {
    readonly client: {
        createProducer(options: ProducerOptions): Promise<Producer>;
        subscribe(options: ConsumerOptions): Promise<Consumer>;
        createReader<T>(options: ReaderOptions<T>): Promise<Reader<T>>;
        createTableView(options: TableViewOptions<Uint8Array, TopicToRead<Uint8Array>>): Promise<TableView>;
        getPartitionsForTopic(topic: string): Promise<string[]>;
    };
    readonly admin: {
        readonly topics: Topics;
        readonly subscriptions: Subscriptions;
        readonly schemas: Schemas;
        request<T = unknown>(method: Method, path: string, request?: AdminRequest): Promise<T>;
    };
}
declare class QueueAdmin<T = Uint8Array> {
    #private;
    constructor(queue: QueueDefinition<never, T>, options: QueueAdminOptions);
    status(): Promise<QueueStatus>;
    jobs(state: JobState): AsyncGenerator<QueueJob<T>, void, undefined>;
    retry(): Promise<number>;
    retry(id: string | MessageId): Promise<number>;
    remove(id: string | MessageId): Promise<boolean>;
    clear(state: JobState): Promise<void>;
    pause(): Promise<void>;
    resume(): Promise<void>;
    isPaused(): Promise<boolean>;
}
interface PulsarAdmin {
    readonly clusters: Clusters;
    readonly tenants: Tenants;
    readonly namespaces: Namespaces;
    readonly topics: Topics;
    readonly subscriptions: Subscriptions;
    readonly schemas: Schemas;
    readonly resourceGroups: ResourceGroups;
    readonly brokers: Brokers;
    readonly bookies: Bookies;
    readonly lookup: Lookups;
    request<T = unknown>(method: Method, path: string, request?: AdminRequest): Promise<T>;
}
declare const PulsarAdmin: {
    new (options: AdminOptions): PulsarAdmin;
    readonly prototype: PulsarAdmin;
};
export { AdminError, Bookies, Brokers, Clusters, InactiveTopicPolicies, Lookups, Namespaces, PulsarAdmin, QueueAdmin, ResourceGroups, RetentionPolicies, Schemas, Subscriptions, Tenants, Topics };
export type { AdminOptions, AdminRequest, AuthAction, AutoTopicCreation, BacklogQuota, BacklogQuotaType, BacklogQuotas, Bundles, ClusterData, ConsumerStats, CreateTopicOptions, CursorStats, DelayedDeliveryPolicies, DeleteOptions, DeleteSubscriptionOptions, DispatchRate, InternalStats, JobState, LeaderBroker, LedgerStats, LongRunningStatus, Method, NamespaceOptions, NamespacePolicy, NamespacePolicyValues, PartitionedTopicStats, PersistencePolicies, Policies, PolicyOptions, PublishRate, PublisherStats, QueueAdminOptions, QueueJob, QueueStatus, RequestOptions, ResourceGroupLimits, ScalableTopicStats, SchemaCompatibilityStrategy, SchemaPayload, SplitOptions, StoredMessage, StoredSchema, SubscribeRate, SubscriptionPolicy, SubscriptionPolicyValues, SubscriptionPosition, SubscriptionStats, SubscriptionTypeName, TenantInfo, TopicDomainName, TopicOwner, TopicPolicy, TopicPolicyValues, TopicStats, UnloadBundleOptions };
