import type { Decoded, MessageMetadata } from "@pulsewire/protocol";
import { murmur3Hash } from "@pulsewire/protocol";
import { TimeoutError } from "../../errors/errors.ts";
import type { ChunkPlace, MessageId } from "../../messages/message-id.ts";
import type { StickyPolicy } from "../options/key-shared-policy.ts";
import type { AckTracker } from "./acknowledging/ack-tracker.ts";
import { compareEntries } from "./entries/places.ts";
import type { MessageIntake } from "./intake/message-intake.ts";
import type { ReaderGuard } from "./position/reader-guard.ts";
import type { ReadingPlace } from "./position/reading-place.ts";
import type { Seeker } from "./position/seeker.ts";
import type { ConsumerWire, LastMessage } from "./wire/consumer-wire.ts";
import { scanEntries } from "./wire/entry-scan.ts";
import type { PartitionScope } from "./wire/partition-scope.ts";
import type { Permits } from "./wire/permits.ts";

/**
 * Maximum time in ms between the confirmed acknowledgement of the last message of a terminated topic and the broker's
 * report. A real broker needs a few milliseconds.
 */
export const REPORT_MS_MAX = 1000;
/** Time in ms without an entry before a reader asks whether the broker has skipped the rest. */
const QUIET_MS = 250;
/** The same for the compacted part of a topic, which the broker can still send although the subscription is behind it. */
const COMPACTED_QUIET_MS = 5000;

export interface TopicEndParts {
  readonly wire: ConsumerWire;
  readonly acks: AckTracker;
  readonly place: ReadingPlace;
  readonly seeker: Seeker;
  readonly intake: MessageIntake;
  readonly permits: Permits;
  readonly gaps: ReaderGuard | undefined;
  /** Returns false once the consumer is closing or has ended. */
  isLive(): boolean;
}

/** What a reader of a scalable topic needs to find the end of a sealed segment. */
export interface ReadingState {
  readonly scope: PartitionScope;
  readonly parts: TopicEndParts;
  /** The last message of the topic when the reader had read all messages. */
  readonly readUpTo: MessageId | undefined;
  /** Resolves with true when the broker reports the end, and with false if the subscription ends first. */
  readonly reported: Promise<boolean>;
}

/** The ends of partitions at one time, so that a reader can reach them although more messages follow. */
export type EndMarks = Map<TopicEnd, { readonly life: number; readonly asking: Promise<LastMessage> }>;

/** Decides whether a reader has read all messages of one partition, and whether more messages can arrive. */
export class TopicEnd {
  readonly #scope: PartitionScope;
  readonly #parts: TopicEndParts;
  /** The last message of the topic when a reader had read all messages. */
  #readUpTo: MessageId | undefined;
  #reported: PromiseWithResolvers<boolean> = Promise.withResolvers();
  /** Set while a call waits for the next entry. */
  #progress: PromiseWithResolvers<boolean> | undefined;
  #scanning: Promise<void> | undefined;
  /** An entry that may be in the reader's hash ranges, so that the reader waits for it. */
  #expected: { readonly place: ChunkPlace; readonly isCertain: boolean } | undefined;

  constructor(scope: PartitionScope, parts: TopicEndParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  /**
   * Resolves with whether the topic has a message that the application has not received. With `marks`, ignores the
   * messages that were published after the first call with them.
   */
  async hasMessageAvailable(marks?: EndMarks): Promise<boolean> {
    const { place, seeker } = this.#parts;
    const { consumer, options } = this.#scope;
    const mark = marks?.get(this) ?? { life: consumer.life, asking: seeker.lastMessageId() };
    marks?.set(this, mark);
    const end = await mark.asking;
    const hasMore =
      options.isReader && mark.life === consumer.life
        ? await this.#arrives(end)
        : this.#isQueued(end) || place.hasMore(end.last, end.markDelete);
    // While the answer was on its way, the consumer can have moved to another cluster, or to a new topic of the same name.
    // The answer then describes the old topic, so the consumer asks the new one.
    if (mark.life !== consumer.life) {
      marks?.delete(this);
      return this.hasMessageAvailable(marks);
    }
    this.#readUpTo = hasMore ? undefined : end.last;
    return hasMore;
  }

  get state(): ReadingState {
    return { scope: this.#scope, parts: this.#parts, readUpTo: this.#readUpTo, reported: this.#reported.promise };
  }

  /** Called when an entry has arrived, with or without messages for the application. */
  onProgress(): void {
    this.#progress?.resolve(true);
    this.#progress = undefined;
  }

  /** Called when the broker reports the end of a terminated topic. */
  onReported(): void {
    this.#reported.resolve(true);
  }

  /** Called when the subscription ends. The broker reports the end again to the next one. */
  reset(): void {
    this.#readUpTo = undefined;
    this.#expected = undefined;
    this.#reported.resolve(false);
    this.#reported = Promise.withResolvers();
    this.onProgress();
  }

  #isQueued({ last }: LastMessage): boolean {
    const [first] = this.#scope.consumer.messages.queued();
    return first !== undefined && compareEntries(first, last) <= 0;
  }

  /**
   * Waits until a message has arrived, or until all entries have arrived without one. The last entry is no proof of a
   * message: it can be unreadable, incomplete, removed by compaction, or skipped by the broker.
   */
  async #arrives({ last, markDelete }: LastMessage): Promise<boolean> {
    const { context, options, consumer } = this.#scope;
    const { place, intake, seeker, acks, isLive } = this.#parts;
    let end = { last, markDelete };
    const { life } = consumer;
    for (let quietMs = 0; quietMs < context.operationTimeoutMs && life === consumer.life;) {
      if (!isLive()) await consumer.whenAttached();
      if (this.#isQueued(end) || intake.heldBack) return true;
      if (!place.hasMore(last, end.markDelete)) return this.#afterEnd(end);
      // Without a receiver queue, the broker sends nothing before it is asked to.
      this.#parts.permits.demand(1);
      if (options.keySharedPolicy?.mode === "Sticky") this.#scanFor(options.keySharedPolicy, end, quietMs);
      quietMs = (await this.#nextEntry()) ? 0 : quietMs + QUIET_MS;
      if (quietMs < (options.readCompacted ? COMPACTED_QUIET_MS : QUIET_MS) || intake.busy) continue;
      // The broker acknowledges the entries that it hides, so the subscription passes them once all others are read.
      acks.flush();
      const now = await seeker.lastMessageId();
      end = { last, markDelete: now.markDelete };
      const isSkipped = now.markDelete !== undefined && compareEntries(now.markDelete, last) >= 0;
      const isGone = compareEntries(now.last, last) < 0 && !place.hasMore(now.last, now.markDelete);
      if (isSkipped || isGone) return this.#isQueued(end) || this.#afterEnd(end);
    }
    return true;
  }

  /** Resolves with false once any gap before the end has been reported. */
  async #afterEnd({ markDelete }: LastMessage): Promise<false> {
    if (markDelete !== undefined) await this.#parts.gaps?.onEnd(markDelete);
    return false;
  }

  /** Resolves with whether an entry arrives soon. */
  #nextEntry(): Promise<boolean> {
    const { context, topic } = this.#scope;
    this.#progress ??= Promise.withResolvers();
    const late = (): TimeoutError => new TimeoutError(`${topic}: no entry arrived`);
    return context.waits.bounded(this.#progress.promise, QUIET_MS, late).catch(() => false);
  }

  /**
   * Looks for the next entry in a reader's hash ranges. The broker skips other entries silently, so the reader cannot
   * tell their end from a slow broker.
   */
  #scanFor({ ranges }: StickyPolicy, { last, markDelete }: LastMessage, quietMs: number): void {
    const { context, options, topic } = this.#scope;
    const { wire, place } = this.#parts;
    const { connection } = wire;
    const expected = this.#expected;
    if (this.#scanning !== undefined || connection === undefined) return;
    if (expected !== undefined && !place.isPassed(expected.place)) {
      if (expected.isCertain || quietMs < REPORT_MS_MAX) return;
      place.onPassed(expected.place.ledgerId, expected.place.entryId);
    }
    const { generation } = this.#scope.consumer;
    const scan = async (): Promise<void> => {
      const isFound = await scanEntries(this.#scope, connection, {
        after: place.passed ?? (options.readCompacted ? undefined : markDelete),
        until: last,
        readCompacted: options.readCompacted,
        visit: (at, { metadata }) => {
          const matches = hashesOf(metadata).map((hash) => ranges.some(([from, to]) => from <= hash && hash <= to));
          if (matches.includes(true)) this.#expected = { place: at, isCertain: !matches.includes(false) };
          return matches.includes(true);
        },
      });
      if (!isFound && generation === this.#scope.consumer.generation) place.onPassed(last.ledgerId, last.entryId);
      this.#scanning = undefined;
      this.onProgress();
    };
    this.#scanning = scan().catch((error) => {
      this.#scanning = undefined;
      context.logger.debug(`${topic}: cannot look for messages in the reader's hash ranges: ${String(error)}`);
    });
  }
}

/** Returns the hashes that the versions of Pulsar can give to the key of an entry. */
function hashesOf(metadata: Decoded<MessageMetadata>): number[] {
  const { orderingKey, partitionKey, partitionKeyB64Encoded, producerName, sequenceId } = metadata;
  const keys: (string | Uint8Array)[] = [];
  if (orderingKey !== undefined) keys.push(orderingKey);
  else if (partitionKey === undefined) keys.push(`${producerName}-${sequenceId}`, "NONE_KEY", "");
  else keys.push(partitionKey, ...(partitionKeyB64Encoded === true ? decoded(partitionKey) : []));
  return keys.map((key) => murmur3Hash(key) % 65_536).flatMap((hash) => (hash === 0 ? [0, 1] : [hash]));
}

function decoded(base64: string): Uint8Array[] {
  try {
    return [Uint8Array.fromBase64(base64)];
  } catch {
    // Brokers hash the text of a key that is not valid base64.
    return [];
  }
}
