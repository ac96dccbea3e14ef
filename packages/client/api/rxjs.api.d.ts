import { P as PulsarClientOptions } from './types-client-options.d.js';
import { a as PulsarError, D as DrainOptions, g as CloseResult, h as CloseOptions, i as CircuitBreakerOptions, e as ConsumerOptions, C as Consumer, R as Reader, j as TopicToRead, k as TopicToWrite, V as ValueToSend, P as Producer, l as ReaderOptions, m as ReaderSettings, n as TableViewOptions } from './types-table-view-options.d.js';
import { ObservableInput, OperatorFunction, Observable } from 'rxjs';
import { M as Message, S as SendOptions, a as MessageId, P as ProducerMessage, B as BareMessage } from './types-message.d.js';
import './types-telemetry.d.js';
import './types-schema.d.js';
interface ConnectionStatus {
    readonly connected: boolean;
    readonly state: "idle" | "connecting" | "connected" | "disconnected" | "closed";
    readonly error?: PulsarError | undefined;
}
interface LightClient extends AsyncDisposable {
    readonly [Symbol.toStringTag]: "LightClient";
    close(options: DrainOptions): Promise<CloseResult>;
    close(options?: CloseOptions): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
declare class Delivery<T = Uint8Array> {
    #private;
    readonly message: Message<T>;
    get isSettled(): boolean;
    acknowledge(): Promise<void>;
    negativeAcknowledge(): void;
    putBack(): void;
    release(): void;
}
type Work<Out> = ObservableInput<Out> | undefined;
interface AcknowledgingOptions<T = Uint8Array> {
    concurrency?: number | undefined;
    order?: "none" | "key" | undefined;
    onError?: ((error: unknown, message: Message<T>) => void) | undefined;
    stopOnError?: boolean | undefined;
    circuitBreaker?: false | CircuitBreakerOptions | undefined;
}
declare function acknowledging<Out, T = Uint8Array>(project: (message: Message<T>, delivery: Delivery<T>) => Work<Out> | void, options?: AcknowledgingOptions<T>): OperatorFunction<Delivery<T>, Out>;
interface MergeMapByKeyOptions<In> {
    keyOf: (value: In) => unknown;
    concurrency?: number | undefined;
}
declare function mergeMapByKey<In, Out>(project: (value: In) => ObservableInput<Out>, options: MergeMapByKeyOptions<In>): OperatorFunction<In, Out>;
interface Subscribing {
    subscribe<T = Uint8Array>(options: ConsumerOptions<T>): Promise<Consumer<T>>;
}
interface MessagesOptions {
    maxInFlight?: number | undefined;
}
declare function messages$<T>(source: Consumer<T> | Reader<T>, options?: MessagesOptions): Observable<Delivery<T>>;
declare function messages$<T = Uint8Array>(client: Subscribing, consumer: ConsumerOptions<T, TopicToRead<T>>, options?: MessagesOptions): Observable<Delivery<T>>;
interface SendingClient {
    send<T = Uint8Array>(topic: TopicToWrite<T>, value: ValueToSend<T> | null, options?: SendOptions): Promise<MessageId>;
}
declare function send$<T = Uint8Array>(client: LightClient | SendingClient, topic: TopicToWrite<T>, value: ValueToSend<T> | null, options?: SendOptions): Observable<MessageId>;
interface SendToOptions {
    maxInFlight?: number | undefined;
    maxBuffered?: number | undefined;
}
type Sendable<T = Uint8Array> = ProducerMessage<T> | BareMessage<T>;
declare function sendTo<T = Uint8Array>(producer: Producer<T>, options?: SendToOptions): OperatorFunction<Sendable<T>, MessageId>;
interface ViewClient {
    createReader<T = Uint8Array>(options: ReaderOptions<T, TopicToRead<T>>): Promise<Reader<T>>;
}
interface WatchOptions<T = Uint8Array> extends Omit<ReaderSettings<T, TopicToRead<T>>, "readerListener"> {
    onPosition?: ((position: string) => void) | undefined;
}
interface WatchedMessage<T = Uint8Array> extends Message<T> {
    readonly position: string;
}
declare function watch$<T = Uint8Array>(client: ViewClient | LightClient, options: WatchOptions<T>): Observable<WatchedMessage<T>>;
declare function table$<T = Uint8Array>(client: ViewClient | LightClient, options: TableViewOptions<T, TopicToRead<T>>): Observable<ReadonlyMap<string, T>>;
declare function status$(client: ViewClient | LightClient): Observable<ConnectionStatus>;
declare function createClient(options: PulsarClientOptions): LightClient;
export { Delivery, acknowledging, createClient, mergeMapByKey, messages$, send$, sendTo, status$, table$, watch$ };
export type { AcknowledgingOptions, ConnectionStatus, LightClient, MergeMapByKeyOptions, MessagesOptions, SendToOptions, Sendable, Subscribing, ViewClient, WatchOptions, WatchedMessage, Work };
