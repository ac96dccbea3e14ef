import { P as ProducerMessage, a as MessageId, M as Message } from './types-message.d.js';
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
export type { Amount as A, ConsumerTelemetry as C, LookupType as L, MessagePlace as M, ProducerTelemetry as P, Stall as S, Telemetry as T, SendTelemetry as a, StallKind as b };
