import { PAUSE_KEY } from "@pulsewire/protocol/queues";
import type { Timer } from "@pulsewire/runtime";
import { openLetterProducer } from "../calls/producers.ts";
import { addReader } from "../calls/readers.ts";
import { STALLED_MS, within } from "../context/deadline.ts";
import type { ClientCore } from "../core/client-core.ts";
import { AlreadyClosedError, toPulsarError } from "../errors/errors.ts";
import type { Message } from "../messages/message.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import type { TopicDefinition, TopicToRead } from "../producing/options/topic-definition.ts";
import type { TopicProducer } from "../producing/topic-producer.ts";
import type { Reader } from "../reading/reader.ts";
import type { ReaderOptions } from "../reading/reader-options.ts";
import { openTableView, type TableView } from "../table-view/table-view.ts";

/** Time in ms after which a worker tries again to use a topic that was refused. */
const AGAIN_MS = 60_000;
/** The same for a topic that did not answer. */
const SOON_MS = 1000;

const utf8 = new TextDecoder();

type Properties = Readonly<Record<string, string>>;

/**
 * Called for each record that is stored, and with `undefined` for one that is removed. It gets the `properties` only
 * of a message that this cluster has stored while the worker followed it.
 */
export type RecordListener = (key: string, value: string | undefined, properties: Properties | undefined) => void;

/**
 * The records that the workers of a queue share in a compacted topic. A worker goes on if the cluster refuses that topic,
 * and reports a stall. It follows the records even if it cannot write any.
 */
export class QueueRecords {
  /** Names this worker in its records. */
  readonly worker: string;
  /** Called when the worker has read all records, or has found that it cannot. */
  onAccess: (() => void) | undefined;
  readonly #core: ClientCore;
  readonly #topic: TopicDefinition;
  readonly #name: string;
  readonly #subscription: string;
  readonly #listeners: RecordListener[] = [];
  /** The latest view. One that has ended keeps its records, so that losing the topic ends no pause. */
  #view: TableView | undefined;
  #reading: "unanswered" | "following" | "refused" = "unanswered";
  #producer: TopicProducer | undefined;
  /** What `openAhead` has begun to open, until `open` takes it or it fails. */
  #viewAhead: Promise<TableView> | undefined;
  #producerAhead: Promise<TopicProducer> | undefined;
  #timer: Timer | undefined;
  #failure: unknown;
  /** The message of which the listeners are about to learn. */
  #update: Message | undefined;
  /** The work that still has to write a record. */
  readonly #unfinished = new Set<Promise<unknown>>();
  #isClosed = false;

  constructor(core: ClientCore, topic: TopicDefinition, subscription: string) {
    this.#core = core;
    this.#topic = topic;
    this.#name = parseTopic(topic.name).toString();
    this.#subscription = subscription;
    this.worker = core.runtime.random.bytes(8).toHex();
  }

  /** Whether the worker can read and write records. */
  get isAvailable(): boolean {
    return this.#reading === "following" && this.#producer !== undefined;
  }

  /** The latest reason for which the worker could not read or write records. */
  get failure(): unknown {
    return this.#failure ?? new AlreadyClosedError(`${this.#name} is not open`);
  }

  /** Whether the queue is paused. `undefined` until the cluster has given or refused the records. */
  get isPaused(): boolean | undefined {
    return this.#reading === "unanswered" && this.#view === undefined ? undefined : this.get(PAUSE_KEY) !== undefined;
  }

  get(key: string): string | undefined {
    const bytes = this.#view?.get(key);
    return bytes && utf8.decode(bytes);
  }

  /** Call it before `open`. */
  listen(listener: RecordListener): void {
    this.#listeners.push(listener);
  }

  /**
   * Begins to open the topic while the worker subscribes, which saves round trips. Listeners and stalls see nothing of it
   * before `open`, which repeats what has failed by then.
   */
  openAhead(): void {
    this.#viewAhead = this.#openView();
    this.#producerAhead = this.#viewAhead.then(() => this.#openProducer());
    this.#viewAhead.catch(() => (this.#viewAhead = undefined));
    this.#producerAhead.catch(() => (this.#producerAhead = undefined));
  }

  /** Reads the existing records. If that fails, reports a stall and tries again later. Never rejects. */
  async open(): Promise<void> {
    try {
      if (this.#reading !== "following") this.#follow(await (this.#viewAhead ?? this.#openView()));
      if (!this.#isClosed) this.#producer ??= await (this.#producerAhead ?? this.#openProducer());
      this.#producerAhead = undefined;
      if (this.#isClosed) return await this.close();
      if (this.isAvailable) this.#core.context.stalls.resolve(this);
    } catch (error) {
      if (this.#reading !== "following" && !toPulsarError(error).retryable) this.#reading = "refused";
      this.#report(error);
    }
    this.onAccess?.();
  }

  /** Resolves once the worker has read all records that were stored before the call. Rejects with a `PulsarError`. */
  async refresh(): Promise<void> {
    await this.#view?.refresh();
  }

  /** Stores a record, or removes it with `null`. Resolves with whether the broker has confirmed that. Never rejects. */
  async write(key: string, data: string | null, properties?: Properties): Promise<boolean> {
    const producer = this.#producer;
    if (producer === undefined) return false;
    try {
      // Each call would otherwise wait for a record that a deleted topic cannot store.
      const [away] = producer.disconnected();
      if (away?.error?.code === "TopicNotFound") throw away.error;
      await producer.send({ key, data, ...(properties && { properties }) });
      return true;
    } catch (thrown) {
      const error = toPulsarError(thrown);
      this.#failure = error;
      // A mark that outlasts an outage would count as a crash.
      if (error.code === "Timeout") return data === null && (await this.write(key, data));
      if (producer !== this.#producer || this.#core.isClosing) return false;
      this.#producer = undefined;
      void Promise.allSettled([producer.close()]);
      this.#report(error);
      return false;
    }
  }

  /** Keeps the records open until some work has ended, or for a few seconds of a close. Returns `work`. */
  finishBeforeClose<T>(work: Promise<T>): Promise<T> {
    this.#unfinished.add(work);
    return work.finally(() => this.#unfinished.delete(work));
  }

  /** Waits for the pending writes. */
  async close(): Promise<void> {
    if (this.#unfinished.size > 0)
      await within(this.#core.runtime.clock, STALLED_MS, Promise.allSettled(this.#unfinished));
    const producer = this.#producer;
    this.#isClosed = true;
    this.#producer = undefined;
    this.#timer?.cancel();
    this.#core.context.stalls.forget(this);
    // A worker whose subscription has failed must not wait for a topic that gives no answer.
    void Promise.allSettled([this.#viewAhead, this.#producerAhead].map(async (ahead) => (await ahead)?.close()));
    await Promise.allSettled([this.#view?.close(), producer?.close()]);
  }

  #openView(): Promise<TableView> {
    return openTableView({ topic: this.#topic }, this.#openReader, this.#core.context);
  }

  #openProducer(): Promise<TopicProducer> {
    const options = {
      topic: this.#name,
      initialSubscriptionName: undefined,
      schema: undefined,
      chunkingEnabled: false,
    };
    return openLetterProducer(this.#core, options, () => false, [this.#name]);
  }

  #follow(view: TableView): void {
    this.#viewAhead = undefined;
    const earlier = this.#view;
    this.#view = view;
    this.#reading = "following";
    for (const key of earlier?.keys() ?? []) if (!view.has(key)) this.#notify(key, undefined);
    view.forEachAndListen(this.#notify);
    view.onUpdate = (message) => {
      this.#update = message;
    };
    void view.whenEnded().then((error) => {
      this.#reading = "refused";
      this.#report(error);
    });
  }

  readonly #openReader = async (options: ReaderOptions<Uint8Array, TopicToRead<Uint8Array>>): Promise<Reader> =>
    (await addReader(this.#core, options, { keepsKeys: true }, "letters")) as Reader;

  readonly #notify = (key: string, bytes: Uint8Array | undefined): void => {
    const value = bytes && utf8.decode(bytes);
    const properties = this.#update?.replicatedFrom === undefined ? this.#update?.properties : undefined;
    this.#update = undefined;
    for (const listener of this.#listeners) listener(key, value, properties);
  };

  #report(error: unknown): void {
    const { context, isClosing } = this.#core;
    this.#failure = error;
    if (this.#isClosed || isClosing) return;
    const uncounted = "the worker runs without counting crashes, so a job that crashes it never becomes a dead letter";
    const isWaiting = this.isPaused === undefined;
    const blind = this.#reading === "following" ? "" : ", and does not follow the queue's pause";
    context.stalls.report(this, {
      kind: "crashCount",
      topic: this.#name,
      subscription: this.#subscription,
      reason: isWaiting ? "the worker starts no job until it knows whether the queue is paused" : uncounted + blind,
      error,
      isUnready: () => isWaiting,
    });
    this.#timer?.cancel();
    const again = (): void => void this.open();
    this.#timer = context.runtime.clock.setTimer(isWaiting ? SOON_MS : AGAIN_MS, again, { recurring: true });
  }
}
