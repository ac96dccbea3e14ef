import type { MessageId, Reader, SchemaFormat } from "@pulsewire/client";
import { type SeenMessage, seenMessage, type Written, withWriter } from "@pulsewire/workbench/messages/seen-message";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import { entriesOf, ledgerSizes, positionAt } from "@pulsewire/workbench/topics/positions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";

/** Number of messages that a page keeps, and their total size in bytes. */
const MESSAGES_MAX = 2000;
const BYTES_MAX = 64 * 1024 * 1024;

/** Time in which new messages are collected before the page shows them, in ms. */
const COLLECTING_MS = 250;

/** Time after which a failed reader is opened again, in ms. */
const RECOVERY_MS = 2000;

/** Number of partitions that are read at the same time. */
const PARTITIONS_MAX = 100;

export interface FeedOptions {
  readonly topic: TopicRef;
  /** Number of stored entries with which to begin, counted from the end. */
  readonly entriesBack: number;
  readonly matches: (message: SeenMessage) => boolean;
  readonly onChange: (state: FeedState) => void;
}

/** What a feed has read. */
export interface FeedState {
  /** The messages that match, newest first. */
  readonly messages: readonly SeenMessage[];
  /** The number of messages that have been read. */
  readonly read: number;
  /** The number of those that match the filter. A page keeps only the newest. */
  readonly matched: number;
  /** Whether the stored messages have begun to arrive, or there are none. */
  readonly isOpen: boolean;
  /** Whether the feed began with the first message of the topic. */
  readonly isWhole: boolean;
  /** Why the topic cannot be read. It is tried again. */
  readonly error: unknown;
}

export const EMPTY_FEED: FeedState = {
  messages: [],
  read: 0,
  matched: 0,
  isOpen: false,
  isWhole: false,
  error: undefined,
};

/**
 * Reads a topic with temporary subscriptions, which consume nothing: first the latest stored messages, then new ones as they
 * arrive.
 */
export class MessageFeed {
  readonly #cluster: Cluster;
  readonly #options: FeedOptions;
  readonly #readers = new Set<Reader<Written>>();
  readonly #ended = new AbortController();
  #state: FeedState = { ...EMPTY_FEED, isWhole: true };
  #arrived: SeenMessage[] = [];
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
    const { topic } = this.#options;
    await this.#repeat(async () => {
      const client = await this.#cluster.client();
      const partitions = await client.getPartitionsForTopic(topic.name);
      const formats = await this.#formats();
      for (const partition of partitions.slice(0, PARTITIONS_MAX)) {
        void this.#repeat((last) => this.#follow(partition, formats, last));
      }
    });
  }

  /** Runs a task until it succeeds or the feed is closed. Passes the last message that it has read. */
  async #repeat(task: (last: { id?: MessageId }) => Promise<void>): Promise<void> {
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

  async #follow(partition: string, formats: readonly SchemaFormat[], last: { id?: MessageId }): Promise<void> {
    const { autoConsumeSchema } = await import("@pulsewire/client");
    const client = await this.#cluster.client();
    const start = last.id === undefined ? await this.#startOf(partition) : { startMessageId: last.id };
    const reader = await client.createReader({
      topic: partition,
      ...start,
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
      for (;;) {
        const message = await reader.readNext({ signal: this.#ended.signal });
        last.id = message.messageId;
        this.#add(seenMessage(message));
      }
    } finally {
      this.#readers.delete(reader);
      void reader.close().catch(() => undefined);
    }
  }

  async #startOf(partition: string): Promise<{ startMessageId: MessageId; startMessageIdInclusive?: boolean }> {
    const { MessageId } = await import("@pulsewire/client");
    const { topic, entriesBack } = this.#options;
    if (!topic.isPersistent) return { startMessageId: MessageId.latest };
    const sizes = ledgerSizes(await this.#cluster.admin.topics.internalStats(partition));
    const place = positionAt(sizes, entriesOf(sizes) - entriesBack);
    if (place === undefined) return { startMessageId: MessageId.earliest };
    this.#state = { ...this.#state, isWhole: false };
    return { startMessageId: MessageId.of(place), startMessageIdInclusive: true };
  }

  #add(message: SeenMessage): void {
    this.#read++;
    if (this.#options.matches(message)) {
      this.#matched++;
      this.#arrived.push(message);
    }
    if (this.#arrived.length > MESSAGES_MAX * 2) this.#arrived = newest(this.#arrived);
    this.#timer ??= setTimeout(() => this.#change({ isOpen: true }), COLLECTING_MS);
  }

  #change(part: Partial<FeedState>): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#ended.signal.aborted) return;
    const messages =
      this.#arrived.length === 0 ? this.#state.messages : newest([...this.#arrived, ...this.#state.messages]);
    this.#arrived = [];
    this.#state = { ...this.#state, messages, read: this.#read, matched: this.#matched, ...part };
    this.#options.onChange(this.#state);
  }
}

/** Returns the newest messages that a page can keep, newest first. */
export function newest(messages: readonly SeenMessage[]): SeenMessage[] {
  const sorted = [...messages].sort(
    (a, b) =>
      b.publishTime - a.publishTime || b.ledgerId - a.ledgerId || b.entryId - a.entryId || b.batchIndex - a.batchIndex,
  );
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
