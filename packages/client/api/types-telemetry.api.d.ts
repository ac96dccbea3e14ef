import { M as MessageId } from './types-message-id.d.js';
import { S as Schema } from './types-schema.d.js';
type CompressionName = "NONE" | "LZ4" | "ZLIB" | "ZSTD" | "SNAPPY";
interface EncryptedDataKey {
    readonly value: Uint8Array;
    readonly metadata: Readonly<Record<string, string>>;
}
interface EncryptionContext {
    readonly keys: Readonly<Record<string, EncryptedDataKey>>;
    readonly algorithm: string;
    readonly param: Uint8Array;
    readonly compressionType: CompressionName;
    readonly uncompressedMessageSize: number;
    readonly batchSize: number | undefined;
    readonly isEncrypted: boolean;
}
interface Message<T = Uint8Array> {
    readonly data: Uint8Array;
    readonly value: T;
    readonly messageId: MessageId;
    readonly topic: string;
    readonly properties: Readonly<Record<string, string>>;
    readonly key: string | undefined;
    readonly keyBytes: Uint8Array | undefined;
    readonly hasBase64EncodedKey: boolean;
    readonly orderingKey: Uint8Array | undefined;
    readonly eventTime: number;
    readonly publishTime: number;
    readonly producerName: string;
    readonly sequenceId: number;
    readonly redeliveryCount: number;
    readonly hasNullValue: boolean;
    readonly schemaVersion: Uint8Array | undefined;
    readonly encryptionContext: EncryptionContext | undefined;
    readonly replicatedFrom: string | undefined;
    readonly brokerPublishTime: number | undefined;
    readonly index: number | undefined;
    text(): string;
    toString(): string;
}
declare class TransactionId {
    readonly mostSigBits: number;
    readonly leastSigBits: number;
    constructor(mostSigBits: number, leastSigBits: number);
    toString(): string;
}
interface TransactionOptions {
    timeoutMs?: number | undefined;
}
type TransactionState = "OPEN" | "COMMITTING" | "ABORTING" | "COMMITTED" | "ABORTED" | "TIMED_OUT" | "ERROR";
interface Transaction extends AsyncDisposable {
    readonly id: TransactionId;
    readonly state: TransactionState;
    commit(): Promise<void>;
    abort(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
interface ProducerMessage<T = Uint8Array> {
    value?: T | undefined;
    data?: Uint8Array | string | null | undefined;
    properties?: Readonly<Record<string, string>> | undefined;
    key?: string | Uint8Array | undefined;
    orderingKey?: string | Uint8Array | undefined;
    eventTime?: number | undefined;
    sequenceId?: number | undefined;
    deliverAt?: number | undefined;
    deliverAfterMs?: number | undefined;
    replicationClusters?: readonly string[] | undefined;
    disableReplication?: boolean | undefined;
    transaction?: Transaction | undefined;
    schema?: Schema<T, unknown> | undefined;
}
type SendOptions = Omit<ProducerMessage, "value" | "data" | "schema">;
type BareMessage<T = Uint8Array> = unknown extends T ? string | Uint8Array : T extends string | Uint8Array ? string | Uint8Array : never;
type StallKind = "outage" | "paused" | "postponed" | "failingHandler" | "slowHandler" | "deadLetterTopic" | "retryTopic" | "crashCount" | "schedule" | "unreadableKey" | "decryption" | "schema" | "codec" | "disconnected" | "subscribe" | "producer" | "send" | "inFlight" | "failingKey" | "full";
interface Stall {
    readonly kind: StallKind;
    readonly topic: string;
    readonly subscription?: string | undefined;
    readonly key?: string | undefined;
    readonly reason: string;
    readonly since: number;
}
interface MessagePlace {
    readonly ledgerId: number;
    readonly entryId: number;
    readonly batchIndex: number;
}
interface Telemetry {
    producer(about: {
        readonly topic: string;
        pending(): Amount;
    }): ProducerTelemetry;
    consumer(about: {
        readonly topic: string;
        readonly subscription: string;
    }): ConsumerTelemetry;
    receiveQueue(about: {
        readonly subscription: string;
        queued(): Amount;
    }): () => void;
    connectionOpened(): void;
    connectionClosed(): void;
    connectionFailed(): void;
    lookup(type: LookupType, transport: "binary" | "http", seconds: number, succeeded: boolean): void;
    memoryUsage(usedBytes: () => number, limitBytes: number): void;
    stalled?(stall: Stall): ((seconds: number) => void) | undefined;
    gap?(topic: string, reason: string): void;
    close(): void;
}
interface Amount {
    readonly messages: number;
    readonly bytes: number;
}
type LookupType = "topic" | "metadata" | "schema" | "list-topics";
interface ProducerTelemetry {
    sending(message: ProducerMessage): {
        readonly message: ProducerMessage;
        readonly sending: SendTelemetry;
    };
    entrySettled(seconds: number, succeeded: boolean): void;
    closed(): void;
}
interface SendTelemetry {
    ended(id: MessageId | undefined, error?: unknown, seconds?: number): void;
}
interface ConsumerTelemetry {
    received(messages: number, bytes: number): void;
    taken(message: Message<unknown>): void;
    processing<R>(message: Message<unknown>, run: () => R): R;
    batchStarted?(messages: readonly Message<unknown>[], signal: AbortSignal): ((run: () => unknown) => unknown) | undefined;
    failed?(message: Message<unknown>, error: unknown): void;
    letterProperties?(message: Message<unknown>): Record<string, string> | undefined;
    forwarded?(message: Message<unknown>, to: "retry" | "dead-letter"): void;
    acknowledged(place: MessagePlace, cumulative: boolean, inTransaction?: boolean): void;
    negativelyAcknowledged(place: MessagePlace): void;
    closed(): void;
}
export { TransactionId as j };
export type { Amount as A, BareMessage as B, CompressionName as C, EncryptedDataKey as E, LookupType as L, Message as M, ProducerMessage as P, SendOptions as S, Telemetry as T, Transaction as a, TransactionOptions as b, Stall as c, ConsumerTelemetry as d, EncryptionContext as e, MessagePlace as f, ProducerTelemetry as g, SendTelemetry as h, StallKind as i, TransactionState as k };
