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
interface FetchOptions {
    isFromTarget?(response: Response): Promise<boolean>;
    timeoutMs?: number | undefined;
    answerBytesMax?: number | undefined;
    tls?: ClientTlsOptions | undefined;
}
interface Network {
    fetch(request: Request, options?: FetchOptions): Promise<Response>;
}
interface ClientRuntime {
    readonly network: Network;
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
    readonly code: PulsarErrorCode;
    readonly serverError: ServerErrorName | undefined;
    readonly retryable: boolean;
    readonly notStored?: true | undefined;
    constructor(code: PulsarErrorCode, detail: string, options?: PulsarErrorOptions);
}
declare class InvalidConfigurationError extends PulsarError {
    constructor(detail: string, options?: ErrorOptions);
}
declare class ConnectionError extends PulsarError {
}
declare class TimeoutError extends PulsarError {
    constructor(detail: string, options?: ErrorOptions);
}
declare class SchemaError extends PulsarError {
}
declare class AlreadyClosedError extends PulsarError {
    constructor(detail: string);
}
declare class ServerResponseError extends PulsarError {
    #private;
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
interface TopicSetup {
    partitions?: number | undefined;
    policies?: TopicSetupPolicies | undefined;
}
interface TopicSetupPolicies {
    retention?: RetentionPolicies | undefined;
    messageTTL?: number | undefined;
    subscriptionExpirationTime?: number | undefined;
    deduplicationEnabled?: boolean | undefined;
    compactionThreshold?: number | undefined;
    inactiveTopicPolicies?: InactiveTopicPolicies | undefined;
}
interface RetentionPolicies {
    retentionTimeInMinutes: number;
    retentionSizeInMB: number;
}
interface InactiveTopicPolicies {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions" | "delete_when_subscriptions_caught_up";
    maxInactiveDurationSeconds: number;
    deleteWhileInactive: boolean;
}
export { PulsarError as P, SchemaError as S, AlreadyClosedError as c, ConnectionError as f, InvalidConfigurationError as g, ServerResponseError as i, TimeoutError as j, basicAuthentication as l, tokenAuthentication as t };
export type { Authentication as A, ClientTlsOptions as C, InactiveTopicPolicies as I, RetentionPolicies as R, TopicSetup as T, ClientRuntime as a, PulsarErrorCode as b, ClientCertificate as d, ClientErrorCode as e, ServerErrorName as h, TopicSetupPolicies as k };
