import { V as ValueToSend, o as TopicDefinitionOptions, p as RedeliveryBackoff, q as TopicSetup, a as PulsarError, A as Authentication, b as ClientTlsOptions, e as ConsumerOptions, j as TopicToRead, r as ProducerOptions, k as TopicToWrite, P as Producer, C as Consumer, l as ReaderOptions, R as Reader, n as TableViewOptions, D as DrainOptions, g as CloseResult, h as CloseOptions } from './types-table-view-options.d.js';
export { s as AcknowledgeOptions, t as AlreadyClosedError, u as AutoSplitPolicy, B as BatchContext, v as BatchHandler, w as BatchReceivePolicy, i as CircuitBreakerOptions, x as ClientCertificate, y as ClientErrorCode, c as ClientRuntime, z as ConnectionError, E as ConsumerCryptoFailureAction, F as ConsumerEventListener, G as ConsumerInterceptor, I as ConsumerStats, J as CryptoKeyReader, K as DeadLetterPolicy, L as EncryptionKeyInfo, M as FailureAction, N as FailureDecision, O as FixedKeys, Q as Gap, H as HandlerContext, S as HashingScheme, U as InactiveTopicPolicies, W as InitialPosition, X as InvalidConfigurationError, Y as KeySharedPolicy, Z as MessageHandler, _ as MessageListener, $ as MessageRouter, a0 as MessageRoutingMode, a1 as MultiplierBackoffOptions, a2 as PauseOptions, a3 as ProducerAccessModeName, a4 as ProducerCryptoFailureAction, a5 as ProducerInterceptor, a6 as ProducerStats, a7 as PulsarErrorCode, m as ReaderSettings, a8 as ReaderStart, a9 as ReceiveOptions, aa as ReconsumeOptions, ab as RetentionPolicies, ac as RunBatchesOptions, f as RunOptions, ad as SchemaError, ae as SeekFunction, af as SeekOptions, ag as SeekPosition, ah as ServerErrorName, ai as ServerResponseError, aj as StickyPolicy, ak as SubscriptionMode, al as SubscriptionTopicsMode, am as SubscriptionType, an as TimeoutError, T as TopicDefinition, ao as TopicProducerOptions, ap as TopicSetupPolicies, d as TransactionContext, aq as TransactionalOptions, ar as UnsubscribeOptions, as as basicAuthentication, at as defineTopic, au as fixedKeys, av as multiplierRedeliveryBackoff, aw as tokenAuthentication } from './types-table-view-options.d.js';
import { C as ConnectionSubject, S as ServiceUrlProvider, P as PulsarClientOptions } from './types-client-options.d.js';
export { a as ConnectionChange, L as Logger, b as ServiceChoice, c as ServiceUrlControl } from './types-client-options.d.js';
import { S as Stall } from './types-telemetry.d.js';
export { A as Amount, C as ConsumerTelemetry, L as LookupType, M as MessagePlace, P as ProducerTelemetry, a as SendTelemetry, b as StallKind, T as Telemetry } from './types-telemetry.d.js';
import { S as SendOptions, a as MessageId, b as TransactionOptions, T as Transaction } from './types-message.d.js';
export { B as BareMessage, C as ChunkPlace, c as CompressionName, E as EncryptedDataKey, d as EncryptionContext, M as Message, e as MessageIdFields, P as ProducerMessage, f as TransactionId, g as TransactionState } from './types-message.d.js';
import { Q as QueueDefinition, T as TableView } from './types-table-view.d.js';
export { a as TableViewListener } from './types-table-view.d.js';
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
    mergeBy?(job: NoInfer<R>): string | undefined;
    mergeWindowMs?: number | undefined;
    setup?: Omit<TopicSetup, "partitions"> | undefined;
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
    send<T = Uint8Array>(topic: TopicToWrite<T>, value: ValueToSend<T> | null, options?: SendOptions): Promise<MessageId>;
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
export { Authentication, ClientTlsOptions, CloseOptions, CloseResult, ConnectionSubject, Consumer, ConsumerOptions, DrainOptions, FinalError, MessageId, PostponeError, Producer, ProducerOptions, PulsarClient, PulsarClientOptions, PulsarError, QueueDefinition, Reader, ReaderOptions, RedeliveryBackoff, Schema, SendOptions, ServiceUrlProvider, Stall, TableView, TableViewOptions, TopicDefinitionOptions, TopicSetup, TopicToRead, TopicToWrite, Transaction, TransactionOptions, UnavailableError, ValueToSend, autoClusterFailover, booleanSchema, bytesSchema, controlledClusterFailover, createClient, dateSchema, defineQueue, defineSubscription, doubleSchema, floatSchema, instantSchema, int16Schema, int32Schema, int64Schema, int8Schema, jsonSchema, keyValueSchema, localDateSchema, localDateTimeSchema, localTimeSchema, oauth2Authentication, stringSchema, timeSchema, timestampSchema, tlsAuthentication, tokenFileAuthentication };
export type { AutoClusterFailoverOptions, BlockedKey, ClientHealth, ControlledClusterFailoverOptions, CronSchedule, Disconnection, IntervalSchedule, JsonDefinitionOptions, JsonSchemaOptions, KeyValue, KeyValueOptions, OAuth2ClientCredentials, OAuth2Options, PostponeErrorOptions, QueueOptions, Schedule, ScheduleTick, StandardValidator, SubscriptionDefinition, TlsAuthenticationOptions, UnavailableErrorOptions };
