import { T as TopicDefinition } from './types-table-view-options.d.js';
interface QueueDefinition<T = Uint8Array, R = T> extends TopicDefinition<T, R> {
    readonly subscription: "workers";
}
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
export type { QueueDefinition as Q, TableViewListener as a };
