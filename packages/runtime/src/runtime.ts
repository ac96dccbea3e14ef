import type { ClientObserver } from "./call-observer.ts";
import type { Clock } from "./clock.ts";
import type { Codec } from "./codec.ts";
import type { Disk } from "./disk.ts";
import type { Logger } from "./kit/logger.ts";
import type { Messenger, NodeId } from "./messenger.ts";
import type { Network } from "./network.ts";
import type { Random } from "./random.ts";
import type { ScratchFile } from "./scratch-file.ts";
import type { RenewedTls, TlsFileNames, TlsMaterial } from "./tls-options.ts";

/** Buffers that a client can use again. */
export interface SpareBuffers {
  /** Offers a buffer that nothing reads any more. */
  add(buffer: ArrayBufferLike): void;
  /** Returns a buffer with any content, for about `bytes`. A spare one can be smaller. */
  take(bytes: number): ArrayBufferLike;
  /** Drops all buffers. */
  clear(): void;
}

/** A message that the application has received, but neither acknowledged nor returned. */
export interface UnsettledMessage {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /** The name of the subscription. */
  readonly subscription: string;
  /** The ledger of its entry. */
  readonly ledgerId: number;
  /** The position of its entry in the ledger. */
  readonly entryId: number;
  /** The position in the entry, or -1 without a batch. */
  readonly batchIndex: number;
  /** Whether an acknowledgement timeout takes it back. */
  readonly timesOut: boolean;
  /** Whether the application has moved on from it, although it acknowledges other messages as it gets them. */
  readonly isForgotten?: boolean;
}

/** The position of a message in its partition. */
export type ObservedPlace = Pick<UnsettledMessage, "ledgerId" | "entryId" | "batchIndex">;

/** Sees when the application takes and acknowledges the messages of one consumer. */
export interface AckObserver {
  onTaken(place: ObservedPlace): void;
  onAcknowledged(place: ObservedPlace, cumulative: boolean): void;
  /** Called before the consumer ends the receives that wait. */
  onClosing(): void;
  /** Returns the messages, with `isForgotten` where it is known. */
  markForgotten(messages: UnsettledMessage[]): UnsettledMessage[];
}

/** A consumer or reader, as a test cluster sees it. */
export interface ObservedConsumer {
  /**
   * Returns an object for each piece of work that the application's code is doing, which stays the same until that work
   * ends. With `withOperators`, work in RxJS operators counts too.
   */
  listCalls(withOperators?: boolean): readonly object[];
  listUnsettled(): UnsettledMessage[];
}

/** A value that follows asynchronous calls, as that of `AsyncLocalStorage` does. */
export interface ContextStore<T> {
  enterWith(value: T): void;
  getStore(): T | undefined;
}

/** The platform functions that a client needs. A test cluster provides them in its `clientOptions`. */
export interface ClientRuntime {
  /** @internal Provides the time, timers and tickers. */
  readonly clock: Clock;
  /** @internal The source of random numbers. */
  readonly random: Random;
  /** The network, through which an authentication can send HTTP requests. */
  readonly network: Network;
  /** @internal Compression and encryption. */
  readonly codec: Codec;
  /** @internal The page in which the client runs. Undefined outside a browser. */
  readonly page?: Page | undefined;
  /** @internal Creates the spare buffers of one client. Undefined in a browser. */
  createSpareBuffers?(memoryLimitBytes?: number): SpareBuffers;
  /** @internal Reads a text file, such as a key or a token. Undefined in a browser. */
  readTextFile?(path: string): Promise<string>;
  /** @internal Opens the files of TLS settings. Throws a `TypeError` if they are unusable. Undefined in a browser. */
  openTls?(tls: TlsMaterial, logger: Logger, names?: TlsFileNames): RenewedTls;
  /** @internal The client's logger, in the runtime that it passes to its authentication. */
  readonly logger?: Logger | undefined;
  /**
   * Returns a function that runs its argument in the current async context, with the current stores of
   * `AsyncLocalStorage`. Undefined in a browser.
   * @internal
   */
  captureContext?(): (run: () => void) => void;
  /**
   * Calls back at each uncaught exception, before the application's handlers, and without changing what the process does.
   * Calling the result ends the observation. Undefined in a browser.
   * @internal
   */
  observeUncaught?(onUncaught: () => void): () => void;
  /**
   * Observes the application's code in some consumers, which can change meanwhile. Calling the result ends the
   * observation. Only test clusters have this method.
   * @internal
   */
  observeWork?(consumers: Iterable<ObservedConsumer>): () => void;
  /**
   * @internal Called with the attempts of a handler's call, just before it begins, and in its async context. Only test
   * clusters have this method.
   */
  observeCall?(attempts: readonly object[]): void;
  /**
   * @internal Returns the runtime for the client's own work, so that a test cluster can tell the client's timers from those
   * of the application. Only test clusters have this method.
   */
  forClient?(): ClientRuntime;
  /**
   * Observes the messages that the application has. The client passes a function for each consumer, which lists them.
   * Calling the result ends the observation. Only test clusters have this method.
   * @internal
   */
  observeUnsettled?(list: () => readonly UnsettledMessage[], subscription: string): () => void;
  /** @internal Called with each new client, so that it can be closed after a run of `explore`. Other runtimes do not have this method. */
  observeClient?(client: {
    /** Closes the client. */
    close(options: {
      /** Whether handlers can finish first. */
      drain: boolean;
      /** How long they can take, in ms. */
      timeoutMs: number;
    }): Promise<void>;
  }): void;
  /**
   * @internal The open consumers and readers, for a test cluster behind msw. Such a cluster meets a client only when it
   * connects, and then replaces the methods of `clock`. So a runtime with this set must have a clock object of its own.
   */
  readonly consumers?: Set<ObservedConsumer> | undefined;
  /** @internal Returns the observer of a new client. Only `explore` has this method. */
  observeCalls?(client: object): ClientObserver;
  /**
   * @internal Returns the observer of a new consumer. `isWaiting` returns whether the application waits for its next
   * message. Only test clusters have this method.
   */
  observeAcks?(isWaiting: () => boolean): AckObserver;
  /** @internal Returns whether a message begins a new batch although the open one has room. Only `explore` has this function. */
  readonly splitsBatch?: (topic: string, payload: Uint8Array) => boolean;
  /**
   * Waits for code that is loaded on demand. Simulations and test clusters stop their time meanwhile, because loading
   * takes real time. Other runtimes do not have this method.
   * @internal
   */
  load?<T>(loading: Promise<T>): Promise<T>;
}

/** The platform functions that a cluster needs. */
export interface ServerRuntime extends ClientRuntime {
  /** Delivers the messages between brokers and bookies. */
  readonly messenger: Messenger;
  /** Reads a whole file, such as a key. Rejects with the system error. Undefined in a browser. */
  readFile?(path: string): Promise<Uint8Array>;
  /** The disk of a simulated node. A cluster itself stores its data in `dataDir`. */
  readonly disk?: Disk;
  /** Returns the CPU time that the process has used, in ms. Undefined if the platform does not measure it. */
  readonly cpuTimeMs?: (() => number) | undefined;
  /** @internal Creates a store for a value of the async context. Undefined in a browser. */
  createContextStore?<T>(): ContextStore<T>;
  /** Opens a temporary file for data that does not fit in memory. Undefined in a browser. */
  openScratchFile?(): Promise<ScratchFile>;
  /**
   * Returns the runtime of one node, for example with a clock that can be paused. Default: all nodes share this
   * runtime.
   */
  forNode?(node: NodeId): ServerRuntime;
  /**
   * Registers a function that returns whether a cluster waits for its disk, and returns a function that unregisters it.
   * Only clusters whose time can be moved have this method.
   */
  observeDisk?(isBusy: () => boolean): () => void;
}

/** The life of a browser page. */
export interface Page {
  /** Whether the browser can freeze or close the page before its next task. */
  readonly isHidden: boolean;
  /** Whether the browser knows that it has no network. */
  readonly isOffline: boolean;
  /**
   * Calls `onHidden` when the page is hidden or left, and `onChanged` when it is back or its network has changed. Calling
   * the result ends the observation.
   */
  observe(onHidden: () => void, onChanged: () => void): () => void;
}
