import { S as Schema } from './types-schema.d.js';
type CompressionName = "NONE" | "LZ4" | "ZLIB" | "ZSTD" | "SNAPPY";
interface ChunkPlace {
    readonly ledgerId: number;
    readonly entryId: number;
}
interface MessageIdFields {
    ledgerId: number;
    entryId: number;
    partition?: number | undefined;
    batchIndex?: number | undefined;
    batchSize?: number | undefined;
    topic?: string | undefined;
}
declare class MessageId {
    #private;
    static readonly earliest: MessageId;
    static readonly latest: MessageId;
    readonly ledgerId: number;
    readonly entryId: number;
    readonly partition: number;
    readonly batchIndex: number;
    constructor(ledgerId: number, entryId: number, partition: number, batchIndex: number, batchSize: number, topic: string | undefined, chunks?: readonly ChunkPlace[]);
    get batchSize(): number;
    get topic(): string | undefined;
    get chunks(): readonly ChunkPlace[] | undefined;
    get isDuplicate(): boolean;
    get jobId(): string | undefined;
    static of(fields: MessageIdFields): MessageId;
    toBytes(): Uint8Array;
    static fromBytes(bytes: Uint8Array): MessageId;
    equals(other: MessageId): boolean;
    compareTo(other: MessageId): number;
    toString(): string;
    toJSON(): MessageIdFields;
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
export { MessageId as a, TransactionId as f };
export type { BareMessage as B, ChunkPlace as C, EncryptedDataKey as E, Message as M, ProducerMessage as P, SendOptions as S, Transaction as T, TransactionOptions as b, CompressionName as c, EncryptionContext as d, MessageIdFields as e, TransactionState as g };
