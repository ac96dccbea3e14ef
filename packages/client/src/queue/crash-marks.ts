import type { Timer } from "@pulsewire/runtime";
import { openLetterProducer } from "../calls/producers.ts";
import { addReader } from "../calls/readers.ts";
import type { Marks } from "../consuming/consumer-engine.ts";
import type { ClientCore } from "../core/client-core.ts";
import { toPulsarError } from "../errors/errors.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import type { TopicDefinition, TopicToRead } from "../producing/options/topic-definition.ts";
import type { TopicProducer } from "../producing/topic-producer.ts";
import type { Reader } from "../reading/reader.ts";
import type { ReaderOptions } from "../reading/reader-options.ts";
import { openTableView, type TableView } from "../table-view/table-view.ts";

/** Time in ms after which a worker tries again to use a topic that was refused. */
const AGAIN_MS = 60_000;

interface Access {
  readonly view: TableView;
  readonly producer: TopicProducer;
}

/**
 * Keeps the marks of a queue's calls in a compacted topic, and follows it in a table view. A mark's
 * key is the id of a job and that of a worker, so each mark of another worker stands for one crash. A stored number would
 * carry a wrong suspicion forward, whereas a worker can withdraw its mark.
 */
export class CrashMarks implements Marks {
  onRemoved: (() => void) | undefined;
  readonly #core: ClientCore;
  readonly #topic: TopicDefinition;
  readonly #subscription: string;
  readonly #worker: string;
  /** The other workers that have marked each job. */
  readonly #others = new Map<string, Set<string>>();
  #access: Access | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(core: ClientCore, topic: TopicDefinition, subscription: string) {
    this.#core = core;
    this.#topic = topic;
    this.#subscription = subscription;
    this.#worker = core.runtime.random.bytes(8).toHex();
  }

  get isAvailable(): boolean {
    return this.#access !== undefined;
  }

  get isEmpty(): boolean {
    return this.#others.size === 0;
  }

  /** Reads the existing marks. If that fails, reports a stall and tries again later. Never rejects. */
  async open(): Promise<void> {
    const core = this.#core;
    let view: TableView | undefined;
    try {
      view = await openTableView({ topic: this.#topic }, this.#openReader, core.context);
      const options = {
        topic: parseTopic(this.#topic.name).toString(),
        initialSubscriptionName: undefined,
        schema: undefined,
        chunkingEnabled: false,
      };
      const access = { view, producer: await openLetterProducer(core, options, () => false, [options.topic]) };
      this.#access = access;
      if (this.#isClosed) return await this.#release();
      view.forEachAndListen((key, value) => this.#apply(key, value !== undefined));
      void view.whenEnded().then((error) => this.#onRefused(access, error));
      core.context.stalls.resolve(this);
    } catch (error) {
      await view?.close();
      this.#report(error);
    }
  }

  crashesOf(job: string): number {
    return this.#others.get(job)?.size ?? 0;
  }

  mark(job: string): Promise<void> {
    return this.#write(`${job} ${this.#worker}`, "1");
  }

  withdraw(job: string): void {
    void this.#write(`${job} ${this.#worker}`, null);
  }

  forgive(job: string): void {
    for (const worker of this.#others.get(job) ?? []) void this.#write(`${job} ${worker}`, null);
    this.#others.delete(job);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#core.context.stalls.forget(this);
    return this.#release();
  }

  readonly #openReader = async (options: ReaderOptions<Uint8Array, TopicToRead<Uint8Array>>): Promise<Reader> =>
    (await addReader(this.#core, options, { keepsKeys: true }, "letters")) as Reader;

  #apply(key: string, isMarked: boolean): void {
    const [job = "", worker = ""] = key.split(" ");
    if (worker === this.#worker) return;
    const workers = this.#others.getOrInsertComputed(job, () => new Set());
    if (isMarked) return void workers.add(worker);
    workers.delete(worker);
    if (workers.size === 0) this.#others.delete(job);
    this.onRemoved?.();
  }

  async #write(key: string, data: string | null): Promise<void> {
    const access = this.#access;
    try {
      // Each call would otherwise wait for a mark that a deleted topic cannot store.
      const [away] = access?.producer.disconnected() ?? [];
      if (away?.error?.code === "TopicNotFound") throw away.error;
      await access?.producer.send({ key, data });
    } catch (thrown) {
      const error = toPulsarError(thrown);
      if (error.code !== "Timeout") return this.#onRefused(access, error);
      // A mark that outlasts an outage would count as a crash.
      if (data === null) await this.#write(key, data);
    }
  }

  #onRefused(access: Access | undefined, error: unknown): void {
    if (access !== this.#access || this.#core.isClosing) return;
    void this.#release();
    this.#report(error);
  }

  #report(error: unknown): void {
    const { context, isClosing } = this.#core;
    if (this.#isClosed || isClosing) return;
    context.stalls.report(this, {
      kind: "crashCount",
      topic: parseTopic(this.#topic.name).toString(),
      subscription: this.#subscription,
      reason: "the worker runs without counting crashes, so a job that crashes it never becomes a dead letter",
      error,
    });
    this.#timer = context.runtime.clock.setTimer(AGAIN_MS, () => void this.open(), { recurring: true });
  }

  async #release(): Promise<void> {
    const access = this.#access;
    this.#access = undefined;
    this.#others.clear();
    await Promise.allSettled([access?.view.close(), access?.producer.close()]);
  }
}
