import { ObservableInput, OperatorFunction, Observable } from 'rxjs';
import { M as Message, P as ProducerMessage, B as BareMessage } from './types-producer-message.d.js';
import { a as ConsumerOptions, C as Consumer, R as Reader, g as TopicToRead, P as Producer } from './types-reader.d.js';
import { M as MessageId } from './types-message-id.d.js';
import './types-schema.d.js';
import './types-errors.d.js';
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
    circuitBreaker?: boolean | undefined;
}
declare function acknowledging<Out, T = Uint8Array>(project: (message: Message<T>, delivery: Delivery<T>) => Work<Out>, options?: AcknowledgingOptions<T>): OperatorFunction<Delivery<T>, Out>;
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
interface SendToOptions {
    maxInFlight?: number | undefined;
    maxBuffered?: number | undefined;
}
type Sendable<T = Uint8Array> = ProducerMessage<T> | BareMessage<T>;
declare function sendTo<T = Uint8Array>(producer: Producer<T>, options?: SendToOptions): OperatorFunction<Sendable<T>, MessageId>;
export { Delivery, acknowledging, mergeMapByKey, messages$, sendTo };
export type { AcknowledgingOptions, MergeMapByKeyOptions, MessagesOptions, SendToOptions, Sendable, Subscribing, Work };
