import { c as Codec } from './types-message-id.d.js';
interface Timer {
    cancel(): void;
}
interface TimerOptions {
    keepAlive?: boolean | undefined;
    recurring?: boolean | undefined;
    ratherEarly?: boolean | undefined;
    collects?: boolean | undefined;
}
interface Clock {
    now(): number;
    monotonicMs(): number;
    setTimer(delayMs: number, callback: () => void, options?: TimerOptions): Timer;
    setTicker(periodMs: number, callback: () => void, options?: TimerOptions): Timer;
    soon(callback: () => void): void;
}
interface Random {
    float(): number;
    integer(below: number): number;
    bytes(length: number): Uint8Array;
    fork(name: string): Random;
}
type Pem = string | Uint8Array;
interface TlsMaterial {
    ca?: Pem | readonly Pem[] | undefined;
    caFile?: string | undefined;
    cert?: Pem | undefined;
    certFile?: string | undefined;
    key?: Pem | undefined;
    keyFile?: string | undefined;
    passphrase?: string | undefined;
}
interface ClientTlsOptions extends TlsMaterial {
    allowInsecure?: boolean | undefined;
    verifyHostname?: boolean | undefined;
    serverName?: string | undefined;
}
interface ServerTlsSettings extends TlsMaterial {
    requireClientCertificate?: boolean | undefined;
    trustAnyClientCertificate?: boolean | undefined;
}
type Transport = "tcp" | "tls" | "websocket" | "memory";
interface TcpAddress {
    transport: "tcp";
    host: string;
    port: number;
}
interface TlsAddress {
    transport: "tls";
    host: string;
    port: number;
    tls?: ClientTlsOptions | undefined;
}
interface WebSocketAddress {
    transport: "websocket";
    url: string;
    headers?: Readonly<Record<string, string>> | undefined;
    tls?: ClientTlsOptions | undefined;
}
interface MemoryAddress {
    transport: "memory";
    name: string;
}
type Address = TcpAddress | TlsAddress | WebSocketAddress | MemoryAddress;
interface ChannelSink {
    readonly framed?: boolean | undefined;
    onData(chunk: Uint8Array): void;
    onText?(text: string): void;
    onProgress?(): void;
    onDrain(): void;
    onClose(error?: Error): void;
}
interface CloseStatus {
    readonly code: number;
    readonly reason: string;
}
interface Channel {
    readonly transport: Transport;
    readonly remoteAddress: string;
    readonly localAddress: string;
    readonly peerCertificate: Uint8Array | undefined;
    readonly copiesBytes?: true | undefined;
    readonly isExtended?: boolean | undefined;
    setSink(sink: ChannelSink): void;
    write(head: Uint8Array, body?: Uint8Array): boolean;
    writeText(text: string): boolean;
    ping?(onPong: () => void): void;
    readonly queuedBytes: number;
    pause(): void;
    resume(): void;
    close(status?: CloseStatus): void;
    destroy(error?: Error): void;
}
interface ConnectOptions {
    timeoutMs?: number | undefined;
    signal?: AbortSignal | undefined;
    keepAlive?: boolean | undefined;
}
interface Listener {
    readonly host: string;
    readonly port: number;
    close(): Promise<void>;
}
interface ListenOptions {
    host: string;
    port: number;
    tls?: ServerTlsSettings | undefined;
    unreadAnswerMs?: number | undefined;
    spellHeader?(name: string, value: string): readonly [name: string, values: readonly string[]] | undefined;
}
interface HttpHandlers {
    fetch(request: Request, remoteAddress: string, peerCertificate?: Uint8Array): Promise<Response>;
    upgrade?(url: URL, headers: Headers, remoteAddress: string, peerCertificate?: Uint8Array): WebSocketAnswer | Promise<WebSocketAnswer>;
}
type WebSocketAnswer = WebSocketAcceptor | WebSocketRefusal | undefined;
interface WebSocketRefusal {
    status?: number | undefined;
    refusal: string;
}
interface WebSocketAcceptor {
    messageBytesMax: number;
    accept(channel: Channel): void;
    abandon?(): void;
}
interface FetchOptions {
    isFromTarget?(response: Response): Promise<boolean>;
    timeoutMs?: number | undefined;
    answerBytesMax?: number | undefined;
    tls?: ClientTlsOptions | undefined;
}
interface Network {
    fetch(request: Request, options?: FetchOptions): Promise<Response>;
    connect(address: Address, options?: ConnectOptions): Promise<Channel>;
    listen(options: ListenOptions, onChannel: (channel: Channel) => void): Promise<Listener>;
    listenHttp(options: ListenOptions, handlers: HttpHandlers): Promise<Listener>;
}
interface SpareBuffers {
    add(buffer: ArrayBufferLike): void;
    take(bytes: number): ArrayBufferLike;
    clear(): void;
}
interface UnsettledMessage {
    readonly topic: string;
    readonly subscription: string;
    readonly ledgerId: number;
    readonly entryId: number;
    readonly batchIndex: number;
    readonly timesOut: boolean;
    readonly isForgotten?: boolean | undefined;
}
interface ClientRuntime {
    readonly clock: Clock;
    readonly random: Random;
    readonly network: Network;
    readonly codec: Codec;
    readonly page?: Page | undefined;
    createSpareBuffers?(memoryLimitBytes?: number): SpareBuffers;
    readTextFile?(path: string): Promise<string>;
    captureContext?(): (run: () => void) => void;
    observeWork?(isBusy: (withOperators?: boolean) => boolean): () => void;
    observeUnsettled?(list: () => readonly UnsettledMessage[], subscription: string): () => void;
    observeClient?(client: {
        close(options: {
            drain: boolean;
            timeoutMs: number;
        }): Promise<void>;
    }): void;
    readonly splitsBatch?: ((topic: string, payload: Uint8Array) => boolean) | undefined;
    load?<T>(loading: Promise<T>): Promise<T>;
}
interface Page {
    readonly isHidden: boolean;
    readonly isOffline: boolean;
    observe(onHidden: () => void, onChanged: () => void): () => void;
}
type ClientErrorCode =
"Aborted"
 | "AdminRequestFailed"
 | "AlreadyClosed"
 | "ConnectFailed"
 | "ConnectTimeout"
 | "ConnectionClosed"
 | "CryptoError"
 | "CumulativeAcknowledgementNotAllowed"
 | "InvalidConfiguration"
 | "InvalidMessage"
 | "InvalidServiceUrl"
 | "MemoryBufferIsFull"
 | "MessageTooBig"
 | "ProducerQueueIsFull"
 | "ProtocolViolation"
 | "SchemaDecoding"
 | "SchemaEncoding"
 | "SchemaUnavailable"
 | "Timeout"
 | "TlsFailed"
 | "TooManyLookupRedirects"
 | "TooManyPartitions"
 | "TransactionHasFailedOperation"
 | "TransactionOutcomeUnknown"
 | "Unsupported";
type ServerErrorName =
"AuthenticationError"
 | "AuthorizationError"
 | "ChecksumError"
 | "ConsumerAssignError"
 | "ConsumerBusy"
 | "ConsumerNotFound"
 | "IncompatibleSchema"
 | "InvalidTopicName"
 | "InvalidTxnStatus"
 | "MetadataError"
 | "NotAllowedError"
 | "PersistenceError"
 | "ProducerBlockedQuotaExceededError"
 | "ProducerBlockedQuotaExceededException"
 | "ProducerBusy"
 | "ProducerFenced"
 | "ServiceNotReady"
 | "SubscriptionNotFound"
 | "TooManyRequests"
 | "TopicNotFound"
 | "TopicTerminatedError"
 | "TransactionConflict"
 | "TransactionCoordinatorNotFound"
 | "TransactionNotFound"
 | "UnknownError"
 | "UnsupportedVersionError";
type PulsarErrorCode = ClientErrorCode | ServerErrorName;
interface PulsarErrorOptions extends ErrorOptions {
    retryable?: boolean | undefined;
    serverError?: ServerErrorName | undefined;
}
declare class PulsarError extends Error {
    static readonly name: string;
    readonly code: PulsarErrorCode;
    readonly serverError: ServerErrorName | undefined;
    readonly retryable: boolean;
    constructor(code: PulsarErrorCode, detail: string, options?: PulsarErrorOptions);
}
declare class InvalidConfigurationError extends PulsarError {
    static readonly name: string;
    constructor(detail: string, options?: ErrorOptions);
}
declare class ConnectionError extends PulsarError {
    static readonly name: string;
}
declare class TimeoutError extends PulsarError {
    static readonly name: string;
    constructor(detail: string, options?: ErrorOptions);
}
declare class SchemaError extends PulsarError {
    static readonly name: string;
}
declare class AlreadyClosedError extends PulsarError {
    static readonly name: string;
    constructor(detail: string);
}
declare class ServerResponseError extends PulsarError {
    #private;
    static readonly name: string;
    constructor(error: number, detail: string);
}
interface ClientCertificate {
    readonly cert: string;
    readonly key: string;
    readonly passphrase?: string | undefined;
}
interface Authentication {
    readonly methodName: string;
    authData(challenge?: Uint8Array, runtime?: ClientRuntime): Uint8Array | string | Promise<Uint8Array | string>;
    certificate?(runtime: ClientRuntime): ClientCertificate | Promise<ClientCertificate>;
}
declare function tokenAuthentication(token: string | (() => string | Promise<string>)): Authentication;
declare function basicAuthentication(options: {
    userId: string;
    password: string;
}): Authentication;
export { InvalidConfigurationError as I, PulsarError as P, SchemaError as S, TimeoutError as T, AlreadyClosedError as b, ConnectionError as f, ServerResponseError as h, basicAuthentication as i, tokenAuthentication as t };
export type { Authentication as A, ClientTlsOptions as C, PulsarErrorCode as a, ClientCertificate as c, ClientErrorCode as d, ClientRuntime as e, ServerErrorName as g };
