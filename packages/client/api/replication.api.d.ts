import { P as PulsarError, e as ClientRuntime } from './types-authentication.d.js';
import { P as PulsarClientOptions } from './types-client-options.d.js';
import { A as AdminOptions } from './types-admin-options.d.js';
import './types-message-id.d.js';
import './types-telemetry.d.js';
import './types-schema.d.js';
interface EntryPosition {
    readonly ledgerId: number;
    readonly entryId: number;
}
interface EntryConsumerOptions {
    readonly topic: string;
    readonly subscription: string;
    readonly durable: boolean;
    readonly after?: EntryPosition | undefined;
    onEntry(position: EntryPosition, entry: Uint8Array): void;
    onEndOfTopic?(): void;
    onClosed(error: PulsarError): void;
}
interface EntryConsumer {
    request(messages: number): void;
    acknowledge(positions: readonly EntryPosition[]): Promise<void>;
    last(): Promise<EntryPosition | undefined>;
    close(): Promise<void>;
}
interface EntryProducerOptions {
    readonly topic: string;
    readonly producerName: string;
    readonly epoch: number;
    onReceipt(sequenceId: number | bigint, highestSequenceId: number | bigint, isDuplicate: boolean): void;
    onRejected?(error: PulsarError): void;
    onClosed(error: PulsarError): void;
}
interface EntrySchema {
    readonly type: number;
    readonly data: Uint8Array;
    readonly properties: Readonly<Record<string, string>>;
}
interface EntryProducer {
    readonly producerId: number;
    readonly remoteAddress: string;
    readonly localAddress: string;
    readonly maxMessageSize: number;
    write(head: Uint8Array, payload: Uint8Array): void;
    registerSchema(schema: EntrySchema): Promise<Uint8Array>;
    close(): Promise<void>;
}
interface EntryScanOptions<T> {
    readonly topic: string;
    readonly subscription: string;
    readonly readCompacted?: boolean | undefined;
    isRestDelayed?(): Promise<boolean>;
    digest(position: EntryPosition, entry: Uint8Array): T;
}
declare class RemoteSubscriptions {
    #private;
    constructor(options: AdminOptions, runtime: ClientRuntime);
    last(topic: string): Promise<EntryPosition | undefined>;
    find(topic: string, source: EntryPosition): Promise<EntryPosition | undefined>;
    continueAfter(topic: string, subscription: string, position: EntryPosition | undefined, properties?: Readonly<Record<string, string>>): Promise<boolean>;
    moveTo(topic: string, subscription: string, position: EntryPosition | undefined, properties?: Readonly<Record<string, string>>): Promise<boolean>;
    moveAfter(topic: string, subscription: string, position: EntryPosition | undefined): Promise<void>;
    hasOnlyReplicated(topic: string): Promise<boolean>;
}
interface RemoteClusterOptions extends Pick<PulsarClientOptions, "authentication" | "authenticateRedirects" | "tls" | "proxyServiceUrl" | "listenerName" | "connectionsPerBroker" | "logger"> {
    serviceUrl: string;
    adminUrl?: string | undefined;
    runtime: ClientRuntime;
}
declare class RemoteCluster {
    #private;
    readonly serviceUrl: string;
    readonly subscriptions: RemoteSubscriptions | undefined;
    constructor({ runtime, adminUrl, ...given }: RemoteClusterOptions);
    partitions(topic: string): Promise<number | undefined>;
    createTopic(topic: string, partitions: number): Promise<void>;
    updatePartitions(topic: string, partitions: number): Promise<void>;
    terminateTopic(topic: string): Promise<void>;
    openProducer(options: EntryProducerOptions): Promise<EntryProducer>;
    openConsumer(options: EntryConsumerOptions): Promise<EntryConsumer>;
    scan<T>(options: EntryScanOptions<T>): AsyncGenerator<T[]>;
    acknowledge(topic: string, subscription: string, groups: Iterable<readonly EntryPosition[]>): Promise<void>;
    close(): Promise<void>;
}
export { RemoteCluster, RemoteSubscriptions };
export type { EntryConsumer, EntryConsumerOptions, EntryPosition, EntryProducer, EntryProducerOptions, EntryScanOptions, EntrySchema, RemoteClusterOptions };
