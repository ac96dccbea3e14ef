// Streams for views. Readers, table views and the client do the work; these functions only tie them to a subscriber.
import { inCurrentZone, pause, type Timer } from "@pulsewire/runtime";
import { Observable, type Subscriber } from "rxjs";
import { createReader } from "../calls/readers.ts";
import { createTableView } from "../calls/table-views.ts";
import type { ConnectionStatus } from "../connection/connection-status.ts";
import type { StreamLink } from "../consuming/options/stream-link.ts";
import type { ClientCore } from "../core/client-core.ts";
import { AlreadyClosedError, InvalidConfigurationError, toPulsarError } from "../errors/errors.ts";
import { isOwnClient } from "../kit/own-client.ts";
import type { Message } from "../messages/message.ts";
import { MessageId } from "../messages/message-id.ts";
import { checkObject, optionalFunction } from "../options/check-options.ts";
import type { TopicToRead } from "../producing/options/topic-definition.ts";
import type { Reader } from "../reading/reader.ts";
import type { ReaderOptions, ReaderSettings } from "../reading/reader-options.ts";
import type { TopicReader } from "../reading/topic-reader.ts";
import type { TableView } from "../table-view/table-view.ts";
import type { TableViewOptions } from "../table-view/table-view-options.ts";
import { coreOf, type LightClient, notAClient } from "./light-client.ts";

/** A `PulsarClient`. */
export interface ViewClient {
  /** Creates a reader. */
  createReader<T = Uint8Array>(options: ReaderOptions<T, TopicToRead<T>>): Promise<Reader<T>>;
}

/** Options of `watch$`. Without a start or a stored position, it emits the messages that are sent once it is open. */
export interface WatchOptions<T = Uint8Array> extends Omit<ReaderSettings<T, TopicToRead<T>>, "readerListener"> {
  /**
   * Called with the position once the stream is open, and after each message. Store it and pass it as `startPosition`, so
   * that a reload misses nothing, even before the first message. A non-persistent topic has no position.
   */
  onPosition?: (position: string) => void;
}

/** A message of `watch$`. */
export interface WatchedMessage<T = Uint8Array> extends Message<T> {
  /** The position after this message, in all partitions. Pass it as `startPosition` to continue there. */
  readonly position: string;
}

/** What a core and a `PulsarClient` both have. These members are not public. */
type Client = Pick<ClientCore, "runtime" | "statusFeed" | "hasConnected">;

/** A stream calls the methods of a `PulsarClient`, because a subclass or a test can have replaced them. */
interface FullClient extends Client {
  createReader(options: object, link: StreamLink): Promise<TopicReader>;
  createTableView<T>(options: TableViewOptions<T, TopicToRead<T>>, link: StreamLink): Promise<TableView<T>>;
}

/** A burst of changes ends after `quiet` ms without one, and is emitted after `max` ms at the latest. */
const BURST_MS = { quiet: 25, max: 250 };
/** Time in ms between a failure to open during an outage and the next attempt. */
const REOPEN_MS = 500;

/**
 * Emits the messages of a topic, which need no acknowledgement. Each subscriber has its own reader, until it
 * unsubscribes. The stream outlasts outages, and completes when the client closes. It fails with the errors of
 * `createReader` and `readNext`, and if the page cannot load code that a message needs.
 *
 * Opening takes time: to see your own message, send it after the first call of `onPosition`. `retry` opens a new reader,
 * which continues where the previous one was only if you pass it a `startPosition`.
 *
 * @example
 * watch$(client, { topic: chat }).subscribe(({ value }) => show(value));
 */
export function watch$<T = Uint8Array>(
  client: ViewClient | LightClient,
  options: WatchOptions<T>,
): Observable<WatchedMessage<T>> {
  const own = clientOf("watch$", client, options);
  const { onPosition, ...reading } = options;
  optionalFunction("onPosition", onPosition);
  if ("readerListener" in reading)
    throw new InvalidConfigurationError("watch$ takes no readerListener; subscribe to it instead");
  if (reading.startMessageFromRollbackDurationMs === undefined) reading.startMessageId ??= MessageId.latest;
  const core = coreOf(client);
  return viewOf(
    own,
    (link) =>
      core
        ? createReader(core, reading as ReaderOptions<T>, { link })
        : (own as FullClient).createReader(reading, link),
    async (reader, emit, signal) => {
      const report = reader.topic.startsWith("non-persistent://") ? undefined : onPosition;
      report?.(reader.position);
      for await (const message of reader) {
        if (signal.aborted) return;
        const get = reader.capturePosition();
        emit(Object.defineProperty(message, "position", { get, configurable: true }) as WatchedMessage<T>);
        report?.(get());
      }
    },
  );
}

/**
 * Emits the last value of each key as a new `Map`: once the topic has been read, and after each burst of changes. Each
 * subscriber has its own table view. A key whose last update cannot be read is left out. The stream ends as that of `watch$` does.
 *
 * @example
 * table$(client, { topic: prices }).subscribe((table) => show(table.get("apple")));
 */
export function table$<T = Uint8Array>(
  client: ViewClient | LightClient,
  options: TableViewOptions<T, TopicToRead<T>>,
): Observable<ReadonlyMap<string, T>> {
  const own = clientOf("table$", client, options);
  const { clock } = own.runtime;
  const core = coreOf(client);
  return viewOf(
    own,
    (link) => (core ? createTableView(core, options, link) : (own as FullClient).createTableView(options, link)),
    async (view, emit) => {
      let timer: Timer | undefined;
      let isQuiet = true;
      const wait = (sinceMs: number): void => {
        isQuiet = true;
        timer = clock.setTimer(BURST_MS.quiet, () => {
          timer = undefined;
          if (isQuiet || clock.monotonicMs() - sinceMs >= BURST_MS.max) emit(new Map(view));
          else wait(sinceMs);
        });
      };
      view.listen(() => {
        if (timer === undefined) wait(clock.monotonicMs());
        else isQuiet = false;
      });
      emit(new Map(view));
      const error = await view.whenEnded();
      timer?.cancel();
      if (timer !== undefined) emit(new Map(view));
      if (!(error instanceof AlreadyClosedError)) throw error;
    },
  );
}

/**
 * Emits whether the client is connected: at once, and after each change. It opens no connection itself, and completes when
 * the client closes.
 *
 * @example
 * status$(client).subscribe(({ state }) => showBanner(state === "disconnected"));
 */
export function status$(client: ViewClient | LightClient): Observable<ConnectionStatus> {
  const { statusFeed } = clientOf("status$", client, {});
  return new Observable((to) =>
    statusFeed.listen(
      inCurrentZone((status) => {
        to.next(status);
        if (status.state === "closed") to.complete();
      }),
    ),
  );
}

/** Opens a source for each subscriber, and closes it when the subscriber leaves or `follow` has failed. */
function viewOf<S extends { close(): Promise<void> }, V>(
  client: Client,
  open: (link: StreamLink) => Promise<S>,
  follow: (source: S, emit: (value: V) => void, signal: AbortSignal) => Promise<void>,
): Observable<V> {
  return new Observable((to: Subscriber<V>) => {
    const abort = new AbortController();
    const { signal } = abort;
    const emit = inCurrentZone((value: V) => to.next(value));
    const end = inCurrentZone((error: unknown) =>
      error === undefined || error instanceof AlreadyClosedError ? to.complete() : to.error(error),
    );
    const run = async (): Promise<void> => {
      const source = await outlasting(client, signal, () => open({ signal, onError: end }));
      // The stream has ended by then, and the broker drops a reader with its connection.
      const close = (): void => void Promise.allSettled([source.close()]);
      to.add(close);
      if (!signal.aborted) await follow(source, emit, signal);
      // The client is closing the source. A second call would cut its drain short.
      to.remove(close);
    };
    run().then(end, end);
    return () => abort.abort();
  });
}

/** Repeats an attempt during an outage. A client that has never reached its cluster can have a wrong URL, so it fails. */
async function outlasting<S>(client: Client, signal: AbortSignal, open: () => Promise<S>): Promise<S> {
  const { clock, page } = client.runtime;
  // Wait for the end of this tick, in which React's StrictMode unsubscribes and subscribes again.
  await undefined;
  for (;;) {
    signal.throwIfAborted();
    try {
      return await open();
    } catch (error) {
      const { retryable, serverError } = toPulsarError(error);
      if (!retryable || !(client.hasConnected || serverError !== undefined || page?.isOffline)) throw error;
      await pause(clock, REOPEN_MS);
    }
  }
}

function clientOf(name: string, client: unknown, options: unknown): Client {
  const core = coreOf(client);
  if (core === undefined && !isOwnClient(client)) throw notAClient(name, client);
  checkObject(options, `${name} needs options such as { topic }`);
  return core ?? (client as Client);
}
