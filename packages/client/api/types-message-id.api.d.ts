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
    readonly jobId?: string | undefined;
    constructor(ledgerId: number, entryId: number, partition: number, batchIndex: number, batchSize: number, topic: string | undefined, chunks?: readonly ChunkPlace[]);
    get batchSize(): number;
    get topic(): string | undefined;
    get chunks(): readonly ChunkPlace[] | undefined;
    get isDuplicate(): boolean;
    static of(fields: MessageIdFields): MessageId;
    toBytes(): Uint8Array;
    static fromBytes(bytes: Uint8Array): MessageId;
    equals(other: MessageId): boolean;
    compareTo(other: MessageId): number;
    toString(): string;
    toJSON(): MessageIdFields;
}
export { MessageId as M };
export type { ChunkPlace as C, MessageIdFields as a };
