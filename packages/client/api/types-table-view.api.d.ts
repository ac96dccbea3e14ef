import { T as TopicDefinition, H as HandlerContext, a as RunOptions, C as Consumer } from './types-table-view-options.d.js';
import { M as MessageId, a as Message } from './types-producer-message.d.js';
interface QueueDefinition<T = Uint8Array, R = T> extends TopicDefinition<T, R> {
    readonly subscription: "workers";
}
interface SentJob extends MessageId {
    readonly jobId: string;
}
interface JobContext extends HandlerContext {
    readonly jobId: string;
}
type QueueWorker<T = Uint8Array> = {
    run(handler: (message: Message<T>, context: JobContext) => unknown, options?: RunOptions<T>): Promise<void>;
} & Consumer<T>;
type TableViewListener<T> = (key: string, value: T | undefined) => void;
declare class TableView<T = Uint8Array> implements AsyncDisposable, Iterable<[string, T]> {
    #private;
    readonly topic: string;
    get size(): number;
    get isConnected(): boolean;
    get(key: string): T | undefined;
    has(key: string): boolean;
    keys(): IterableIterator<string>;
    values(): IterableIterator<T>;
    entries(): IterableIterator<[string, T]>;
    [Symbol.iterator](): IterableIterator<[string, T]>;
    forEach(action: (key: string, value: T) => void): void;
    listen(listener: TableViewListener<T>): () => void;
    forEachAndListen(listener: TableViewListener<T>): () => void;
    refresh(): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
export { TableView as T };
export type { JobContext as J, QueueDefinition as Q, SentJob as S, QueueWorker as a, TableViewListener as b };
