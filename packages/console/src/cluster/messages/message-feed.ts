import type { MessageId, Reader } from "@pulsewire/client";
import { EXISTING_TOPIC } from "@pulsewire/protocol/reserved-names";
import { formatCount } from "@pulsewire/runtime/units";
import { openViewer } from "@pulsewire/workbench/messages/read-message";
import { type SeenMessage, seenMessage, type Written } from "@pulsewire/workbench/messages/seen-message";
import { parseId } from "@pulsewire/workbench/messages/written-id";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import { comparePositions, type Position } from "@pulsewire/workbench/topics/positions";
import { partitionIndex, type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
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
  /** The ids of the last messages that earlier pages have listed, one for each partition. */
  readonly after: readonly string[];
  readonly matches: (message: SeenMessage) => boolean;
  readonly onChange: (state: FeedState) => void;
}

/** A message with the time by which it is merged with those of other partitions. */
type Listed = SeenMessage & { readonly orderMs: number };

/** What a feed has read. */
export interface FeedState {
  /** The messages that match: newest first for the start `newest`, else oldest first. */
  readonly messages: readonly Listed[];
  /** The number of messages that have been read. */
  readonly read: number;
  /** The number of those that match the filter. A page keeps only some. */
  readonly matched: number;
  /** Whether the feed has read the messages that were stored at its start, as far as the list has room for them. */
  readonly hasReadStored: boolean;
  /** Whether the feed began with the first message of the topic. */
  readonly isWhole: boolean;
  /** Whether the list is sorted oldest first, and has no room for later messages. */
  readonly hasLater: boolean;
  /** Whether the feed continues an earlier page. */
  readonly hasEarlierPage: boolean;
  /** The number of partitions that the feed leaves out, because there are too many. */
  readonly unreadPartitions: number;
  /** What the user should know about the stored data. */
  readonly notes: readonly string[];
  /** Why the topic, or one of its partitions, cannot be read. It is tried again. */
  readonly error: unknown;
}

export const EMPTY_FEED: FeedState = {
  messages: [],
  read: 0,
  matched: 0,
  hasReadStored: false,
  isWhole: false,
  hasLater: false,
  hasEarlierPage: false,
  unreadPartitions: 0,
  notes: [],
  error: undefined,
};

/** Returns a sentence for each kind of message that the list lacks, although its start and its filter select it. */
export function gapsOf(state: FeedState): string[] {
  const { messages, matched, hasLater, unreadPartitions } = state;
  const dropped = hasLater ? 0 : matched - messages.length;
  return [
    state.error !== undefined && "A part of the topic cannot be read.",
    !state.hasReadStored && "Not all stored messages have been read yet.",
    !state.isWhole && "The topic has older messages, which have not been read.",
    dropped > 0 && `The list has dropped the oldest ${formatCount(dropped)} of ${formatCount(matched)} messages.`,
    state.hasEarlierPage && "Earlier messages are on the previous pages.",
    hasLater && "Later messages are on the next pages.",
    unreadPartitions > 0 && `The list leaves out ${formatCount(unreadPartitions)} of the partitions.`,
  ].filter((gap) => gap !== false);
}

/** How far a reader has come, so that a new one continues there. */
interface Progress {
  id?: MessageId | undefined;
  /** The latest publish time so far. */
  timeMs: number;
  /** The last entry that was stored at the start. A busy topic always has more messages, so loading ends behind it. */
  readonly end: Position | undefined;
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
  /** The partitions whose stored messages are still being read. Undefined until the partitions are known. */
  #loading: Set<string> | undefined;
  /** The present error of the topic, and of each partition. */
  readonly #errors = new Map<string, unknown>();
  #state: FeedState = { ...EMPTY_FEED, isWhole: true };
  #arrived: Listed[] = [];
  /** The oldest message for which a list that is sorted oldest first has no room. */
  #cut: Listed | undefined;
  /** Whether each partition keeps its stored order, although clocks differ. The next page continues at a position. */
  #keepsOrder = false;
  #hasProtobuf = false;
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
    const { topic, start, after, partition: only } = this.#options;
    if (after.length > 0)
      this.#note("This page continues the list. The browser's Back button shows the previous page.");
    await this.#repeat(topic.name, async () => {
      const client = await this.#cluster.client();
      const all = partitionIndex(topic.name) >= 0 ? [topic.name] : await client.getPartitionsForTopic(topic.name);
      const partitions = only === undefined ? all : all.slice(only, only + 1);
      if (partitions.length > PARTITIONS_MAX)
        this.#note(`The list has the first ${PARTITIONS_MAX} partitions. Choose another one to read it.`);
      this.#keepsOrder = topic.isPersistent && (partitions.length === 1 || start.kind !== "newest");
      // A role without this permission still sees JSON, Avro, texts and bytes.
      const versions = await this.#cluster.admin.schemas.list(topic.name).catch(() => []);
      this.#hasProtobuf = versions.some(({ type, data }) => `${type} ${data}`.includes("PROTOBUF"));
      const read = partitions.slice(0, PARTITIONS_MAX);
      this.#loading = new Set(read);
      this.#errors.clear();
      this.#change({ hasEarlierPage: after.length > 0, unreadPartitions: partitions.length - read.length });
      for (const partition of read) void this.#repeat(partition, () => this.#readPartition(partition));
    });
  }

  /** Runs a task until it succeeds or the feed is closed. */
  async #repeat(name: string, task: () => Promise<void>): Promise<void> {
    while (!this.#ended.signal.aborted) {
      try {
        return await task();
      } catch (error) {
        if (this.#ended.signal.aborted) return;
        this.#errors.set(name, error);
        this.#change();
        await new Promise((resolve) => setTimeout(resolve, RECOVERY_MS));
      }
    }
  }

  async #readPartition(partition: string): Promise<void> {
    const { start, after } = this.#options;
    const place = after.map((text) => parseId(text, true)).find((id) => id?.partition === partitionIndex(partition));
    const { legs, hasOlder, notes, end } = await openingOf(this.#cluster, partition, start, place);
    if (hasOlder) this.#state = { ...this.#state, isWhole: false };
    for (const note of notes) this.#note(note);
    const last: Progress = { timeMs: 0, end };
    for (const leg of legs) {
      last.id = undefined;
      await this.#repeat(partition, () => this.#follow(partition, leg, last));
    }
    this.#loaded(partition);
  }

  async #follow(partition: string, { endLedgerId, ...start }: Leg, last: Progress): Promise<void> {
    // This rejects if the topic has been deleted. The reader's own lookup could create it with partitions.
    await (await this.#cluster.client()).getPartitionsForTopic(wholeName(partition));
    const options = {
      topic: partition,
      // A partition that stores nothing exists only while it is in use.
      ...((partition.startsWith("persistent:") || partitionIndex(partition) < 0) && { [EXISTING_TOPIC]: true }),
      ...start,
      ...(last.id && { startMessageId: last.id, startMessageIdInclusive: false }),
      readerName: CONSOLE_SUBSCRIPTION,
      receiverQueueSize: 500,
    };
    const reader = await openViewer(this.#cluster, options, this.#hasProtobuf);
    this.#readers.add(reader);
    try {
      if (this.#ended.signal.aborted) return await reader.close();
      if (this.#errors.delete(partition)) this.#change();
      if (!this.#options.topic.isPersistent) this.#loaded(partition);
      for (;;) {
        if (this.#loading?.has(partition) && !(await reader.hasMessageAvailable())) {
          if (endLedgerId !== undefined) return;
          this.#loaded(partition);
        }
        const message = await reader.readNext({ signal: this.#ended.signal });
        last.id = message.messageId;
        last.timeMs = Math.max(last.timeMs, message.publishTime);
        const seen = { ...seenMessage(message), orderMs: this.#keepsOrder ? last.timeMs : message.publishTime };
        if (endLedgerId !== undefined && seen.ledgerId >= endLedgerId) return;
        if (this.#cut !== undefined && byAge(seen, this.#cut) > 0) return;
        this.#add(seen);
        // Without a log, the stored messages are those of the compacted ledger.
        const isNew = last.end === undefined ? !start.readCompacted : comparePositions(seen, last.end) > 0;
        if (isNew) this.#loaded(partition);
      }
    } finally {
      this.#readers.delete(reader);
      void reader.close().catch(() => undefined);
    }
  }

  #loaded(partition: string): void {
    if (this.#loading?.delete(partition) && this.#loading.size === 0) this.#change();
  }

  #note(note: string): void {
    this.#state = { ...this.#state, notes: [...new Set([...this.#state.notes, note])] };
  }

  #add(message: Listed): void {
    const { start, matches } = this.#options;
    this.#read++;
    if ((start.kind !== "time" || message.publishTime >= start.timeMs) && matches(message)) {
      this.#matched++;
      this.#arrived.push(message);
    }
    if (this.#arrived.length > MESSAGES_MAX * 2) this.#arrived = this.#kept(this.#arrived);
    this.#timer ??= setTimeout(() => this.#change(), COLLECTING_MS);
  }

  #change(part: Partial<FeedState> = {}): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#ended.signal.aborted) return;
    const messages =
      this.#arrived.length === 0 ? this.#state.messages : this.#kept([...this.#arrived, ...this.#state.messages]);
    this.#arrived = [];
    this.#state = {
      ...this.#state,
      messages,
      read: this.#read,
      matched: this.#matched,
      hasReadStored: this.#loading?.size === 0,
      hasLater: this.#cut !== undefined,
      error: this.#errors.values().next().value,
      ...part,
    };
    this.#options.onChange(this.#state);
  }

  /** Returns the messages that the page keeps, in the order of the list. */
  #kept(messages: Listed[]): Listed[] {
    if (this.#options.start.kind === "newest") return fitting(messages.sort(byAge).reverse());
    const cut = this.#cut;
    const sorted = messages.filter((message) => cut === undefined || byAge(message, cut) < 0).sort(byAge);
    const kept = fitting(sorted);
    this.#cut = sorted[kept.length] ?? cut;
    return kept;
  }
}

function byAge(a: Listed, b: Listed): number {
  return a.orderMs - b.orderMs || a.ledgerId - b.ledgerId || a.entryId - b.entryId || a.batchIndex - b.batchIndex;
}

/** Returns as many of the first messages as a page can keep. */
function fitting(sorted: readonly Listed[]): Listed[] {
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
