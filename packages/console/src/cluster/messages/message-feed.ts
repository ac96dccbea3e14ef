import type { MessageId, Reader, SchemaFormat } from "@pulsewire/client";
import { type SeenMessage, seenMessage, type Written, withWriter } from "@pulsewire/workbench/messages/seen-message";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import { partitionIndex, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { type FeedStart, type Leg, openingOf } from "./feed-start.ts";

/** Number of messages that a page keeps, and their total size in bytes. */
export const MESSAGES_MAX = 2000;
export const BYTES_MAX: number = 64 * 1024 * 1024;

/** Time in which new messages are collected before the page shows them, in ms. */
const COLLECTING_MS = 250;

/** Time after which a failed reader is opened again, in ms. */
const RECOVERY_MS = 2000;

/** Number of partitions that are read at the same time. */
const PARTITIONS_MAX = 100;

export interface FeedOptions {
  readonly topic: TopicRef;
  readonly start: FeedStart;
  /** Default: all partitions. */
  readonly partition: number | undefined;
  readonly matches: (message: SeenMessage) => boolean;
  readonly onChange: (state: FeedState) => void;
}

/** What a feed has read. */
export interface FeedState {
  /** The messages that match: newest first for the start `newest`, else oldest first. */
  readonly messages: readonly SeenMessage[];
  /** The number of messages that have been read. */
  readonly read: number;
  /** The number of those that match the filter. A page keeps only some. */
  readonly matched: number;
  /** Whether the stored messages have begun to arrive, or there are none. */
  readonly isOpen: boolean;
  /** Whether the feed began with the first message of the topic. */
  readonly isWhole: boolean;
  /** The id or time with which the list continues, if it is full and sorted oldest first. */
  readonly next: string | undefined;
  /** What the user should know about the stored data. */
  readonly notes: readonly string[];
  /** Why the topic cannot be read. It is tried again. */
  readonly error: unknown;
}

export const EMPTY_FEED: FeedState = {
  messages: [],
  read: 0,
  matched: 0,
  isOpen: false,
  isWhole: false,
  next: undefined,
  notes: [],
  error: undefined,
};

/** How far a reader has come, so that a new one continues there. */
interface Progress {
  id?: MessageId;
}

/**
 * Reads a topic with temporary subscriptions, which consume nothing: first stored messages, then new ones as they
 * arrive.
 */
export class MessageFeed {
  readonly #cluster: Cluster;
  readonly #options: FeedOptions;
  readonly #readers = new Set<Reader<Written>>();
  readonly #ended = new AbortController();
  #state: FeedState = { ...EMPTY_FEED, isWhole: true };
  #arrived: SeenMessage[] = [];
  /** The oldest message for which a list that is sorted oldest first has no room. */
  #cut: SeenMessage | undefined;
  /** The clocks of producers differ, so a single partition is listed in its stored order. */
  #order: typeof byAge = byAge;
  #read = 0;
  #matched = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(cluster: Cluster, options: FeedOptions) {
    this.#cluster = cluster;
    this.#options = options;
    void this.#start();
  }

  /** Stops reading. `onChange` is not called any more. */
  close(): void {
    this.#ended.abort();
    clearTimeout(this.#timer);
    for (const reader of this.#readers) void reader.close().catch(() => undefined);
  }

  async #start(): Promise<void> {
    const { topic, partition: only } = this.#options;
    await this.#repeat(async () => {
      const client = await this.#cluster.client();
      const all = partitionIndex(topic.name) >= 0 ? [topic.name] : await client.getPartitionsForTopic(topic.name);
      const partitions = only === undefined ? all : all.slice(only, only + 1);
      if (partitions.length > PARTITIONS_MAX)
        this.#note(`The list has the first ${PARTITIONS_MAX} partitions. Choose another one to read it.`);
      if (partitions.length === 1 && topic.isPersistent) this.#order = byPosition;
      const formats = await this.#formats();
      for (const partition of partitions.slice(0, PARTITIONS_MAX)) {
        void this.#repeat(() => this.#readPartition(partition, formats));
      }
    });
  }

  /** Runs a task until it succeeds or the feed is closed. Passes the last message that it has read. */
  async #repeat(task: (last: Progress) => Promise<void>): Promise<void> {
    const last = {};
    while (!this.#ended.signal.aborted) {
      try {
        return await task(last);
      } catch (error) {
        if (this.#ended.signal.aborted) return;
        this.#change({ error });
        await new Promise((resolve) => setTimeout(resolve, RECOVERY_MS));
      }
    }
  }

  /** Returns the decoders that the versions of the topic's schema need. */
  async #formats(): Promise<SchemaFormat[]> {
    const { admin } = this.#cluster;
    // A role without this permission still sees JSON, texts and bytes.
    const versions = await admin.schemas.list(this.#options.topic.name).catch(() => []);
    const texts = versions.map(({ type, data }) => `${type} ${data}`).join();
    const { avroFormat } = await import("@pulsewire/workbench/messages/avro-format");
    if (!texts.includes("PROTOBUF")) return [avroFormat];
    const { loadProtobuf, protobufFormat } = await import("@pulsewire/workbench/messages/protobuf-format");
    return [avroFormat, protobufFormat(await loadProtobuf())];
  }

  async #readPartition(partition: string, formats: readonly SchemaFormat[]): Promise<void> {
    const { legs, hasOlder, notes } = await openingOf(this.#cluster, partition, this.#options.start);
    if (hasOlder) this.#state = { ...this.#state, isWhole: false };
    for (const note of notes) this.#note(note);
    for (const leg of legs) await this.#repeat((last) => this.#follow(partition, leg, formats, last));
  }

  async #follow(
    partition: string,
    { endLedgerId, ...start }: Leg,
    formats: readonly SchemaFormat[],
    last: Progress,
  ): Promise<void> {
    const { autoConsumeSchema } = await import("@pulsewire/client");
    const client = await this.#cluster.client();
    const reader = await client.createReader({
      topic: partition,
      ...start,
      ...(last.id && { startMessageId: last.id, startMessageIdInclusive: false }),
      schema: withWriter(autoConsumeSchema(...formats)),
      subscriptionRolePrefix: CONSOLE_SUBSCRIPTION,
      readerName: CONSOLE_SUBSCRIPTION,
      receiverQueueSize: 500,
      cryptoFailureAction: "CONSUME",
    });
    this.#readers.add(reader);
    try {
      if (this.#ended.signal.aborted) return await reader.close();
      this.#change({ error: undefined });
      if (!(await reader.hasMessageAvailable())) this.#change({ isOpen: true });
      while (endLedgerId === undefined || (await reader.hasMessageAvailable())) {
        const message = await reader.readNext({ signal: this.#ended.signal });
        last.id = message.messageId;
        const seen = seenMessage(message);
        if (endLedgerId !== undefined && seen.ledgerId >= endLedgerId) return;
        if (this.#cut !== undefined && this.#order(seen, this.#cut) > 0) return;
        this.#add(seen);
      }
    } finally {
      this.#readers.delete(reader);
      void reader.close().catch(() => undefined);
    }
  }

  #note(note: string): void {
    this.#state = { ...this.#state, notes: [...new Set([...this.#state.notes, note])] };
  }

  #add(message: SeenMessage): void {
    const { start, matches } = this.#options;
    this.#read++;
    if ((start.kind !== "time" || message.publishTime >= start.timeMs) && matches(message)) {
      this.#matched++;
      this.#arrived.push(message);
    }
    if (this.#arrived.length > MESSAGES_MAX * 2) this.#arrived = this.#kept(this.#arrived);
    this.#timer ??= setTimeout(() => this.#change({ isOpen: true }), COLLECTING_MS);
  }

  #change(part: Partial<FeedState>): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#ended.signal.aborted) return;
    const messages =
      this.#arrived.length === 0 ? this.#state.messages : this.#kept([...this.#arrived, ...this.#state.messages]);
    this.#arrived = [];
    this.#state = { ...this.#state, messages, next: this.#next(), read: this.#read, matched: this.#matched, ...part };
    this.#options.onChange(this.#state);
  }

  /** Returns the messages that the page keeps, in the order of the list. */
  #kept(messages: SeenMessage[]): SeenMessage[] {
    if (this.#options.start.kind === "newest") return fitting(messages.sort(this.#order).reverse());
    const cut = this.#cut;
    const sorted = messages.filter((message) => cut === undefined || this.#order(message, cut) < 0).sort(this.#order);
    const kept = fitting(sorted);
    this.#cut = sorted[kept.length] ?? cut;
    return kept;
  }

  /** An id belongs to one partition, so several partitions continue at a time. */
  #next(): string | undefined {
    if (this.#cut === undefined) return undefined;
    return this.#order === byPosition ? this.#cut.id : new Date(this.#cut.publishTime).toISOString();
  }
}

function byAge(a: SeenMessage, b: SeenMessage): number {
  return a.publishTime - b.publishTime || byPosition(a, b);
}

function byPosition(a: SeenMessage, b: SeenMessage): number {
  return a.ledgerId - b.ledgerId || a.entryId - b.entryId || a.batchIndex - b.batchIndex;
}

/** Returns as many of the first messages as a page can keep. */
function fitting(sorted: readonly SeenMessage[]): SeenMessage[] {
  let bytes = 0;
  let kept = 0;
  for (const { data } of sorted.slice(0, MESSAGES_MAX)) {
    bytes += data.length;
    // Always keep one message, however large it is.
    if (kept > 0 && bytes > BYTES_MAX) break;
    kept++;
  }
  return sorted.slice(0, kept);
}
