import { m as ConnectionSubject, V as ValueToSend, n as TopicDefinitionOptions, o as RedeliveryBackoff, c as TopicDefinition, H as HandlerContext, d as RunOptions, C as Consumer, b as ConsumerOptions, h as TopicToRead, S as ServiceUrlProvider, p as ProducerOptions, i as TopicToWrite, P as Producer, j as ReaderOptions, R as Reader, l as TableViewOptions, D as DrainOptions, e as CloseResult, f as CloseOptions, a as PulsarClientOptions } from './types-table-view-options.d.js';
export { A as AcknowledgeOptions, q as AutoSplitPolicy, B as BatchContext, r as BatchHandler, s as BatchReceivePolicy, g as CircuitBreakerOptions, t as ConnectionChange, u as ConsumerCryptoFailureAction, v as ConsumerEventListener, w as ConsumerInterceptor, x as ConsumerStats, y as CryptoKeyReader, z as DeadLetterPolicy, E as EncryptionKeyInfo, F as FailureAction, G as FailureDecision, I as FixedKeys, J as Gap, K as HashingScheme, L as InitialPosition, M as KeySharedPolicy, N as Logger, O as MessageHandler, Q as MessageListener, U as MessageRouter, W as MessageRoutingMode, X as MultiplierBackoffOptions, Y as PauseOptions, Z as ProducerAccessModeName, _ as ProducerCryptoFailureAction, $ as ProducerInterceptor, a0 as ProducerStats, k as ReaderSettings, a1 as ReaderStart, a2 as ReceiveOptions, a3 as ReconsumeOptions, a4 as RunBatchesOptions, a5 as SeekFunction, a6 as SeekOptions, a7 as SeekPosition, a8 as ServiceChoice, a9 as ServiceUrlControl, aa as StickyPolicy, ab as SubscriptionMode, ac as SubscriptionTopicsMode, ad as SubscriptionType, ae as TopicProducerOptions, T as TransactionContext, af as TransactionalOptions, ag as UnsubscribeOptions, ah as defineTopic, ai as fixedKeys, aj as multiplierRedeliveryBackoff } from './types-table-view-options.d.js';
import { P as PulsarError, T as TopicSetup, A as Authentication, C as ClientTlsOptions } from './types-topic-setup.d.js';
export { c as AlreadyClosedError, d as ClientCertificate, e as ClientErrorCode, a as ClientRuntime, f as ConnectionError, I as InactiveTopicPolicies, g as InvalidConfigurationError, b as PulsarErrorCode, R as RetentionPolicies, S as SchemaError, h as ServerErrorName, i as ServerResponseError, j as TimeoutError, k as TopicSetupPolicies, l as basicAuthentication, t as tokenAuthentication } from './types-topic-setup.d.js';
import { c as Stall, M as Message, S as SendOptions, b as TransactionOptions, a as Transaction } from './types-telemetry.d.js';
export { A as Amount, B as BareMessage, C as CompressionName, d as ConsumerTelemetry, E as EncryptedDataKey, e as EncryptionContext, L as LookupType, f as MessagePlace, P as ProducerMessage, g as ProducerTelemetry, h as SendTelemetry, i as StallKind, T as Telemetry, j as TransactionId, k as TransactionState } from './types-telemetry.d.js';
import { M as MessageId } from './types-message-id.d.js';
export { C as ChunkPlace, a as MessageIdFields } from './types-message-id.d.js';
export { G as GenericRecord, S as SchemaFormat, a as autoConsumeSchema, b as autoProduceSchema } from './types-auto-schemas.d.js';
import { S as Schema } from './types-schema.d.js';
export { b as SchemaInfo, c as SchemaReader, a as SchemaTypeName } from './types-schema.d.js';
interface StandardValidator<Input = unknown, Output = Input> {
    readonly "~standard": {
        readonly version: 1;
        readonly vendor: string;
        readonly types?: {
            readonly input: Input;
            readonly output: Output;
        } | undefined;
        validate(value: unknown): StandardResult<Output> | Promise<StandardResult<Output>>;
        readonly jsonSchema?: {
            input(options: JsonSchemaTarget): Record<string, unknown>;
        } | undefined;
    };
}
interface JsonSchemaTarget {
    readonly target: string;
    readonly libraryOptions?: Record<string, unknown> | undefined;
}
type StandardResult<Output> = {
    readonly value: Output;
    readonly issues?: undefined;
} | {
    readonly issues: readonly StandardIssue[];
};
interface StandardIssue {
    readonly message: string;
    readonly path?: readonly (PropertyKey | StandardPathSegment)[] | undefined;
}
interface StandardPathSegment {
    readonly key: PropertyKey;
}
interface Disconnection extends ConnectionSubject {
    readonly error: PulsarError | undefined;
}
interface BlockedKey {
    readonly topic: string;
    readonly subscription: string;
    readonly key: string;
    readonly messages: number;
}
interface ClientHealth {
    readonly ready: boolean;
    readonly state: "open" | "draining" | "closed";
    readonly disconnected: readonly Disconnection[];
    readonly blockedKeys?: readonly BlockedKey[] | undefined;
    readonly stalls?: readonly Stall[] | undefined;
}
interface ScheduleTick {
    readonly time: number;
    readonly previousTime: number | undefined;
}
interface CronSchedule<T = Uint8Array> {
    cron: string;
    timeZone?: string | undefined;
    everyMs?: undefined;
    job: ValueToSend<T> | ((tick: ScheduleTick) => ValueToSend<T>);
}
interface IntervalSchedule<T = Uint8Array> {
    everyMs: number;
    cron?: undefined;
    timeZone?: undefined;
    job: ValueToSend<T> | ((tick: ScheduleTick) => ValueToSend<T>);
}
type Schedule<T = Uint8Array> = CronSchedule<T> | IntervalSchedule<T>;
interface QueueOptions<T = Uint8Array, R = T> extends Omit<TopicDefinitionOptions<T, R>, "key" | "setup" | `batching${string}` | `chunk${string}`> {
    attempts?: number | undefined;
    retryDelayMs?: number | undefined;
    retryBackoff?: RedeliveryBackoff | undefined;
    handlerTimeoutMs?: number | undefined;
    schedules?: Readonly<Record<string, Schedule<NoInfer<T>>>> | undefined;
    setup?: Omit<TopicSetup, "partitions"> | undefined;
}
interface QueueDefinition<T = Uint8Array, R = T> extends TopicDefinition<T, R> {
    readonly subscription: "workers";
}
interface SentJob extends MessageId {
    readonly jobId: string;
}
interface JobContext extends HandlerContext {
    readonly jobId: string;
}
type QueueWorker<T = Uint8Array> = {
    run(handler: (message: Message<T>, context: JobContext) => unknown, options?: RunOptions<T>): Promise<void>;
} & Consumer<T>;
type TableViewListener<T> = (key: string, value: T | undefined) => void;
declare class TableView<T = Uint8Array> implements AsyncDisposable, Iterable<[string, T]> {
    #private;
    readonly topic: string;
    get size(): number;
    get isConnected(): boolean;
    get(key: string): T | undefined;
    has(key: string): boolean;
    keys(): IterableIterator<string>;
    values(): IterableIterator<T>;
    entries(): IterableIterator<[string, T]>;
    [Symbol.iterator](): IterableIterator<[string, T]>;
    forEach(action: (key: string, value: T) => void): void;
    listen(listener: TableViewListener<T>): () => void;
    forEachAndListen(listener: TableViewListener<T>): () => void;
    refresh(): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare function tokenFileAuthentication(path: string): Authentication;
interface TlsAuthenticationOptions {
    certificate?: string | Uint8Array | undefined;
    privateKey?: string | Uint8Array | undefined;
    certificatePath?: string | undefined;
    privateKeyPath?: string | undefined;
    passphrase?: string | undefined;
}
declare function tlsAuthentication(options: TlsAuthenticationOptions): Authentication;
interface OAuth2ClientCredentials {
    client_id: string;
    client_secret: string;
    [name: string]: unknown;
}
interface OAuth2Options {
    issuerUrl: string;
    wellKnownMetadataPath?: string | undefined;
    credentials: OAuth2ClientCredentials | Pick<OAuth2ClientCredentials, "client_id"> | string;
    audience?: string | undefined;
    scope?: string | undefined;
    tls?: ClientTlsOptions | undefined;
    timeoutMs?: number | undefined;
}
declare function oauth2Authentication(options: OAuth2Options): Authentication;
interface SubscriptionDefinition<T = Uint8Array> extends Readonly<ConsumerOptions<T, TopicToRead<T>>> {
}
declare function defineSubscription<T = Uint8Array>(options: ConsumerOptions<T, TopicToRead<T>>): SubscriptionDefinition<T>;
declare class FinalError extends Error {
    constructor(message: string, options?: ErrorOptions);
}
interface PostponeErrorOptions extends ErrorOptions {
    retryAfterMs?: number | undefined;
}
declare class PostponeError extends Error {
    readonly retryAfterMs: number | undefined;
    constructor(message: string, options?: PostponeErrorOptions);
}
interface UnavailableErrorOptions extends ErrorOptions {
    retryAfterMs?: number | undefined;
}
declare class UnavailableError extends Error {
    readonly retryAfterMs: number | undefined;
    constructor(message: string, options?: UnavailableErrorOptions);
}
interface AutoClusterFailoverOptions {
    primary: string;
    secondaries: readonly string[];
    failoverDelayMs?: number | undefined;
    switchBackDelayMs?: number | undefined;
    checkIntervalMs?: number | undefined;
    primaryAuthentication?: Authentication | undefined;
    secondaryAuthentication?: Readonly<Record<string, Authentication>> | undefined;
    primaryTls?: ClientTlsOptions | undefined;
    secondaryTls?: Readonly<Record<string, ClientTlsOptions>> | undefined;
}
declare function autoClusterFailover(options: AutoClusterFailoverOptions): ServiceUrlProvider;
interface ControlledClusterFailoverOptions {
    defaultServiceUrl: string;
    urlProvider: string;
    headers?: Readonly<Record<string, string>> | undefined;
    checkIntervalMs?: number | undefined;
    clusterTls?: Readonly<Record<string, ClientTlsOptions>> | undefined;
    tls?: ClientTlsOptions | undefined;
}
declare function controlledClusterFailover(options: ControlledClusterFailoverOptions): ServiceUrlProvider;
interface JsonSchemaOptions {
    definition?: object | false | undefined;
    name?: string | undefined;
    validateReceived?: boolean | undefined;
    parse?: ((text: string) => unknown) | undefined;
    storeInput?: readonly string[] | undefined;
    dialect?: "java" | "python" | "plain" | undefined;
}
interface JsonDefinitionOptions {
    definition: object | string;
    longs?: "bigint" | "number" | undefined;
    properties?: Readonly<Record<string, string>> | undefined;
    dialect?: "java" | "python" | "plain" | undefined;
}
declare function jsonSchema<T = unknown>(): Schema<T>;
declare function jsonSchema<Input, Output>(validator: StandardValidator<Input, Output>, options?: JsonSchemaOptions): Schema<Input, Output>;
declare function jsonSchema<T, R = T>(options: JsonDefinitionOptions): Schema<T, R>;
interface KeyValue<K, V> {
    key: K | null;
    value: V | null;
}
interface KeyValueOptions {
    encoding?: "INLINE" | "SEPARATED" | undefined;
}
declare function keyValueSchema<K, V, KR = K, VR = V>(key: Schema<K, KR>, value: Schema<V, VR>, options?: KeyValueOptions): Schema<KeyValue<K, V>, KeyValue<KR, VR>>;
declare function bytesSchema(): Schema<Uint8Array>;
declare function stringSchema(): Schema<string>;
declare function booleanSchema(): Schema<boolean>;
declare function int8Schema(): Schema<number>;
declare function int16Schema(): Schema<number>;
declare function int32Schema(): Schema<number>;
declare function int64Schema(): Schema<bigint>;
declare function floatSchema(): Schema<number>;
declare function doubleSchema(): Schema<number>;
declare function dateSchema(): Schema<Date>;
declare function timeSchema(): Schema<Date>;
declare function timestampSchema(): Schema<Date>;
declare function localDateSchema(): Schema<string>;
declare function localTimeSchema(): Schema<string>;
declare function localDateTimeSchema(): Schema<string>;
declare function instantSchema(): Schema<string>;
declare function defineQueue<T = Uint8Array, R = T>(name: string, options?: QueueOptions<T, R>): QueueDefinition<T, R>;
interface PulsarClient extends AsyncDisposable {
    readonly pendingBytes: number;
    createProducer<T = Uint8Array>(options: ProducerOptions<T, TopicToWrite<T>>): Promise<Producer<T>>;
    send<T = Uint8Array>(queue: QueueDefinition<T, unknown>, job: ValueToSend<T> | null, options?: SendOptions): Promise<SentJob>;
    send<T = Uint8Array>(topic: TopicToWrite<T>, value: ValueToSend<T> | null, options?: SendOptions): Promise<MessageId>;
    subscribe<T = Uint8Array>(queue: QueueDefinition<never, T> & Omit<ConsumerOptions<T, TopicToRead<T>>, "topic" | "topics" | "schema">): Promise<QueueWorker<T>>;
    subscribe<T = Uint8Array>(options: ConsumerOptions<T, TopicToRead<T>>): Promise<Consumer<T>>;
    createReader<T = Uint8Array>(options: ReaderOptions<T, TopicToRead<T>>): Promise<Reader<T>>;
    createTableView<T = Uint8Array>(options: TableViewOptions<T, TopicToRead<T>>): Promise<TableView<T>>;
    getPartitionsForTopic(topic: TopicToRead<unknown>, options?: {
        metadataAutoCreationEnabled?: boolean | undefined;
    }): Promise<string[]>;
    newTransaction(options?: TransactionOptions): Promise<Transaction>;
    health(): ClientHealth;
    reconnect(): void;
    close(options: DrainOptions): Promise<CloseResult>;
    close(options?: CloseOptions): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare const PulsarClient: {
    new (options: PulsarClientOptions): PulsarClient;
    readonly prototype: PulsarClient;
};
declare function createClient(options: PulsarClientOptions): PulsarClient;
export { Authentication, ClientTlsOptions, CloseOptions, CloseResult, ConnectionSubject, Consumer, ConsumerOptions, DrainOptions, FinalError, HandlerContext, Message, MessageId, PostponeError, Producer, ProducerOptions, PulsarClient, PulsarClientOptions, PulsarError, Reader, ReaderOptions, RedeliveryBackoff, RunOptions, Schema, SendOptions, ServiceUrlProvider, Stall, TableView, TableViewOptions, TopicDefinition, TopicDefinitionOptions, TopicSetup, TopicToRead, TopicToWrite, Transaction, TransactionOptions, UnavailableError, ValueToSend, autoClusterFailover, booleanSchema, bytesSchema, controlledClusterFailover, createClient, dateSchema, defineQueue, defineSubscription, doubleSchema, floatSchema, instantSchema, int16Schema, int32Schema, int64Schema, int8Schema, jsonSchema, keyValueSchema, localDateSchema, localDateTimeSchema, localTimeSchema, oauth2Authentication, stringSchema, timeSchema, timestampSchema, tlsAuthentication, tokenFileAuthentication };
export type { AutoClusterFailoverOptions, BlockedKey, ClientHealth, ControlledClusterFailoverOptions, CronSchedule, Disconnection, IntervalSchedule, JobContext, JsonDefinitionOptions, JsonSchemaOptions, KeyValue, KeyValueOptions, OAuth2ClientCredentials, OAuth2Options, PostponeErrorOptions, QueueDefinition, QueueOptions, QueueWorker, Schedule, ScheduleTick, SentJob, StandardValidator, SubscriptionDefinition, TableViewListener, TlsAuthenticationOptions, UnavailableErrorOptions };
