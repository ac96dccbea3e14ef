import { ClientProxy, ProducerSerializer, ProducerDeserializer, ReadPacket, WritePacket, BaseRpcContext, Server, CustomTransportStrategy, ConsumerSerializer, ConsumerDeserializer, MessageHandler } from '@nestjs/microservices';
import { Observable } from 'rxjs';
import { PulsarClient } from './index.js';
import { a as MessageId, M as Message, T as Transaction, S as SendOptions, b as TransactionOptions } from './types-message.d.js';
import { P as PulsarClientOptions } from './types-client-options.d.js';
import { C as Consumer, H as HandlerContext, d as TransactionContext, e as ConsumerOptions, T as TopicDefinition, f as RunOptions } from './types-table-view-options.d.js';
import { LoggerService } from '@nestjs/common';
import './types-telemetry.d.js';
import './types-table-view.d.js';
import './types-auto-schemas.d.js';
import './types-schema.d.js';
interface PulsarTransportOptions {
    client: PulsarClientOptions | PulsarClient;
    namespace?: string | undefined;
}
type PulsarStatus = "connected" | "reconnecting" | "disconnected";
type PulsarEvents = {
    connected: () => void;
    reconnecting: () => void;
    disconnected: () => void;
    error: (error: unknown) => void;
};
interface ClientPulsarOptions extends PulsarTransportOptions {
    requestTimeoutMs?: number | undefined;
    replyTopic?: string | undefined;
    serializer?: ProducerSerializer | undefined;
    deserializer?: ProducerDeserializer | undefined;
}
declare class ClientPulsar extends ClientProxy {
    #private;
    constructor(options: ClientPulsarOptions);
    get status(): Observable<PulsarStatus>;
    on<Event extends keyof PulsarEvents>(event: Event, callback: PulsarEvents[Event]): void;
    on(event: never, callback: never): void;
    unwrap<T = PulsarClient>(): T;
    connect(): Promise<PulsarClient>;
    emit<TResult = MessageId, TInput = unknown>(pattern: unknown, data: TInput): Observable<TResult>;
    send<TResult = any, TInput = any>(pattern: unknown, data: TInput): Observable<TResult>;
    close(): Promise<void>;
    protected dispatchEvent<T>(packet: ReadPacket): Promise<T>;
    protected publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void;
}
declare class PulsarContext<T = unknown> extends BaseRpcContext<[
    message: Message<T>,
    consumer: Consumer<T>,
    pattern: unknown,
    attempt: HandlerContext & Partial<TransactionContext>
]> {
    getMessage(): Message<T>;
    getConsumer(): Consumer<T>;
    getPattern(): unknown;
    getTopic(): string;
    getMetadata(): Readonly<Record<string, string>>;
    getAttempt(): number;
    getJobId(): string;
    getSignal(): AbortSignal;
    getTransaction(): Transaction;
}
declare class PulsarModule {
}
interface PulsarRecordOptions extends SendOptions {
    timeoutMs?: number | undefined;
}
declare class PulsarRecord<T = unknown> {
    readonly data: T;
    readonly options: PulsarRecordOptions;
    constructor(data: T, options?: PulsarRecordOptions);
}
interface PulsarHandlerOptions extends Partial<Omit<ConsumerOptions<unknown, TopicDefinition<unknown>>, ReservedOption>>, Pick<RunOptions<unknown>, "concurrency" | "orderedByKey" | "onError" | "handlerTimeoutMs"> {
    transaction?: boolean | TransactionOptions | undefined;
}
type ReservedOption = "topic" | "topics" | "topicsPattern" | "schema" | "messageListener";
declare const PULSAR_TRANSPORT: symbol;
interface ServerPulsarOptions extends PulsarTransportOptions, PulsarHandlerOptions {
    drainTimeoutMs?: number | undefined;
    serializer?: ConsumerSerializer | undefined;
    deserializer?: ConsumerDeserializer | undefined;
}
declare class ServerPulsar extends Server implements CustomTransportStrategy {
    #private;
    transportId: symbol;
    readonly propagatesEventHandlerErrors: boolean;
    protected readonly logger: LoggerService;
    constructor(options: ServerPulsarOptions);
    get status(): Observable<PulsarStatus>;
    on<Event extends keyof PulsarEvents>(event: Event, callback: PulsarEvents[Event]): void;
    on(event: never, callback: never): void;
    unwrap<T = PulsarClient>(): T;
    addHandler(pattern: unknown, callback: MessageHandler, isEventHandler?: boolean, extras?: object): void;
    listen(callback: (error?: unknown) => void): Promise<void>;
    close(): Promise<void>;
}
export { ClientPulsar, PULSAR_TRANSPORT, PulsarContext, PulsarModule, PulsarRecord, ServerPulsar };
export type { ClientPulsarOptions, PulsarEvents, PulsarHandlerOptions, PulsarRecordOptions, PulsarStatus, PulsarTransportOptions, ServerPulsarOptions };
