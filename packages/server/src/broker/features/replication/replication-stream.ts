import {
  CommandType,
  type Decoded,
  encodeMessageFrame,
  FRAME_PADDING,
  type Int64,
  MarkerType,
  type MessageMetadata,
  type ParsedEntry,
  parseEntry,
} from "@pulsewire/protocol";
import { type Clock, isThenable } from "@pulsewire/runtime";
import {
  comparePositions,
  type Entry,
  formatPosition,
  type Position,
  type StoredEntries,
} from "../../../managed-ledger/index.ts";
import type { DispatchPacing } from "../../limits/dispatch-pacing.ts";
import type { VisibleLog } from "../../topic/topic-feature.ts";
import { PendingEntries } from "./pending-entries.ts";
import type { RemoteProducer } from "./remote-cluster.ts";
import type { RemoteSchemas } from "./remote-schemas.ts";
import { replicatedMetadata } from "./replicated-message.ts";

/** Counts the messages of a replicator. As in Pulsar, a batch counts as one message. */
export class ReplicatorCounters {
  msgOutCount = 0;
  bytesOutCount = 0;
  msgExpiredCount = 0;

  sent(bytes: number): void {
    this.msgOutCount++;
    this.bytesOutCount += bytes;
  }

  expired(): void {
    this.msgExpiredCount++;
  }
}

/** Maximum size of the messages that one read returns, in bytes. */
const READ_BYTES = 4 * 1024 * 1024;
/** Size of the messages without a receipt from which the stream reads no further ones, in bytes. */
const PENDING_BYTES_MAX = 16 * 1024 * 1024;

/** The types of markers that other clusters receive. */
const TRAVELLING: ReadonlySet<number> = new Set([
  MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST,
  MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE,
  MarkerType.REPLICATED_SUBSCRIPTION_UPDATE,
]);

export interface ReplicationStreamOptions {
  readonly clock: Clock;
  readonly cursor: StoredEntries;
  /** The name of this cluster. */
  readonly from: string;
  /** The name of the other cluster. */
  readonly to: string;
  readonly producer: RemoteProducer;
  readonly visible: VisibleLog;
  readonly schemas: RemoteSchemas;
  readonly pacing: DispatchPacing;
  readonly counters: ReplicatorCounters;
  /** Maximum number of messages without a receipt. */
  readonly pendingMax: number;
  /** Returns the time to live of messages, in seconds. 0 means no limit. */
  messageTtlSeconds(): number;
  /** Called with each marker that comes from the other cluster. */
  onMarker(marker: Entry): void;
  /** Whether the other cluster has rejected an entry of the previous stream. */
  readonly wasRejected: boolean;
  /** The last entry to send, if the stream resends entries that later ones have overtaken. */
  readonly resendsUpTo: Position | undefined;
  /** Called when the other cluster has stored an entry, and no failure is known. */
  onStored(): void;
  /** Called when the stream has read all available messages. */
  onRead(): void;
  /**
   * Called when the stream cannot continue. The messages without a receipt have to be sent again.
   * @param error Undefined if the stream has passed `resendsUpTo`.
   */
  onFailed(error: unknown): void;
}

/**
 * Sends the messages of a topic to another cluster over one producer, in order. A message is acknowledged on the cursor
 * when the other cluster has stored it.
 */
export class ReplicationStream {
  readonly #options: ReplicationStreamOptions;
  readonly #pending = new PendingEntries();
  /** Whether to send the next entry alone. */
  #isProbing: boolean;
  /** Called with the answer to an entry that is sent alone. */
  #onAnswer: (() => void) | undefined;
  /** Why the stream ends once the other cluster has answered all entries. */
  #failure: { error: unknown } | undefined;
  #reading: Promise<void> | undefined;
  #ended = false;

  constructor(options: ReplicationStreamOptions) {
    this.#options = options;
    this.#isProbing = options.wasRejected;
  }

  /** When the oldest message without a receipt was published, in ms since 1970. Undefined if none is pending. */
  get oldestPendingMs(): number | undefined {
    return this.#pending.first?.publishedMs;
  }

  /** Whether the other cluster has confirmed all messages that were read. */
  get isIdle(): boolean {
    return this.#pending.first === undefined && this.#reading === undefined;
  }

  /** Starts to send if messages are available. */
  notify(): void {
    if (this.#isStopped || this.#reading !== undefined || !this.#mayRead()) return;
    this.#reading = this.#send().then(
      () => {
        this.#reading = undefined;
        // Look again, because messages can have arrived in the meantime.
        this.notify();
        if (this.#reading === undefined) this.#options.onRead();
      },
      (error: unknown) => {
        this.#reading = undefined;
        this.#fail(error);
      },
    );
  }

  /** Called for each receipt. */
  received(sequenceId: Int64, highestSequenceId: Int64, isDuplicate: boolean): void {
    if (this.#ended) return;
    const { to, cursor, onStored, resendsUpTo } = this.#options;
    if (this.#pending.unanswered === 0) {
      this.#fail(new Error(`${to} confirmed a message that was not sent: ${sequenceId}:${highestSequenceId}`));
      return;
    }
    const entry = this.#pending.confirmed(sequenceId, highestSequenceId);
    // Old brokers deduplicate by the original producer, so another name of the replicator's producer does not help.
    const isDiscarded = isDuplicate && resendsUpTo !== undefined && entry?.isMarker === false;
    if (isDiscarded && (entry.ledgerId !== sequenceId || entry.entryId !== highestSequenceId)) {
      this.#fail(new Error(`${to} treats the rejected message ${formatPosition(entry)} as a duplicate`));
    } else if (entry !== undefined) {
      cursor.acknowledge(entry);
      if (this.#failure === undefined) onStored();
    }
    this.#onAnswer?.();
    if (this.#failure === undefined) this.notify();
    else this.#fail(this.#failure.error);
  }

  /** Called for each entry that the other cluster rejects. */
  rejected(error: Error): void {
    if (this.#ended) return;
    this.#pending.rejected();
    this.#fail(error);
    this.#onAnswer?.();
  }

  /** Whether the other cluster has rejected an entry. */
  get wasRejected(): boolean {
    return this.#pending.hasRejected;
  }

  /** The last unconfirmed entry, if the other cluster may have stored entries behind a rejected one. */
  get overtaken(): Position | undefined {
    return this.#pending.overtaken;
  }

  /** Stops sending. Resolves when the cursor can be read again. */
  async end(): Promise<void> {
    this.#ended = true;
    this.#onAnswer?.();
    await this.#reading;
  }

  get #isStopped(): boolean {
    return this.#ended || this.#failure !== undefined;
  }

  #mayRead(): boolean {
    const { cursor, pacing, pendingMax } = this.#options;
    const hasRoom = this.#pending.messages < pendingMax && this.#pending.bytes < PENDING_BYTES_MAX;
    return hasRoom && cursor.hasMoreEntries() && !pacing.mustWait();
  }

  async #send(): Promise<void> {
    const { cursor, pacing, pendingMax } = this.#options;
    const { entries, bytes } = pacing.readable(pendingMax - this.#pending.messages, READ_BYTES, 1);
    for (const entry of await cursor.read(entries, bytes)) {
      if (this.#isStopped) return;
      // Avoid a promise for each message. Only a new schema and an entry that is sent alone need one.
      const waiting = this.#forward(entry);
      if (waiting !== undefined) await waiting;
    }
  }

  #forward(entry: Entry): Promise<void> | undefined {
    const { cursor, counters, to, visible, onMarker } = this.#options;
    const parsed = parsedOf(entry);
    // Handle only the markers of the cluster that this stream leads to, so that each marker is handled once.
    if (parsed?.metadata.markerType !== undefined && parsed.metadata.replicatedFrom === to) onMarker(entry);
    const verdict = parsed === undefined || visible.isAborted(entry) ? "skip" : this.#judge(parsed.metadata);
    if (parsed === undefined || verdict !== "send") {
      if (verdict === "expired") counters.expired();
      cursor.acknowledge(entry);
      return undefined;
    }
    const remote = this.#options.schemas.versionOf(parsed.metadata.schemaVersion);
    if (!isThenable(remote)) return this.#deliver(entry, parsed, remote);
    return remote.then((version) => (this.#isStopped ? undefined : this.#deliver(entry, parsed, version)));
  }

  #deliver(entry: Entry, parsed: ParsedEntry, schemaVersion: Uint8Array | undefined): Promise<void> | undefined {
    const { from, resendsUpTo } = this.#options;
    if (resendsUpTo !== undefined && comparePositions(entry, resendsUpTo) > 0) {
      this.#fail(undefined);
      return undefined;
    }
    this.#write(entry, replicatedMetadata(parsed.metadata, from, entry, schemaVersion), parsed.payload);
    if (!this.#isProbing && resendsUpTo === undefined) return undefined;
    // The entry may be rejected again. Wait for the answer, so that no later entry overtakes it.
    this.#isProbing = false;
    return new Promise((resolve) => {
      this.#onAnswer = resolve;
    });
  }

  /** Decides whether the other cluster receives a message. Messages of other clusters are skipped, which prevents loops. */
  #judge(metadata: Decoded<MessageMetadata>): "send" | "skip" | "expired" {
    const { to, clock, messageTtlSeconds } = this.#options;
    const { replicatedFrom, replicateTo, markerType, publishTime } = metadata;
    if (replicatedFrom !== undefined || (markerType !== undefined && !TRAVELLING.has(markerType))) return "skip";
    if (replicateTo !== undefined && replicateTo.length > 0 && !replicateTo.includes(to)) return "skip";
    const ttlMs = messageTtlSeconds() * 1000;
    return ttlMs > 0 && publishTime + ttlMs < clock.now() ? "expired" : "send";
  }

  #write(entry: Entry, metadata: MessageMetadata, payload: Uint8Array): void {
    const { producer, counters, pacing, to } = this.#options;
    const { numMessagesInBatch, sequenceId, highestSequenceId, publishTime, chunkId } = metadata;
    const body = {
      producerId: producer.producerId,
      sequenceId,
      highestSequenceId,
      numMessages: numMessagesInBatch,
      marker: metadata.markerType === undefined ? undefined : true,
      isChunk: chunkId === undefined ? undefined : true,
    };
    const head = encodeMessageFrame({ type: CommandType.SEND, body }, metadata, payload);
    // The head is longer than in this cluster, because the metadata contains the origin of the message.
    const excessBytes = payload.length - producer.maxMessageSize;
    if (excessBytes > 0 || head.length + excessBytes > FRAME_PADDING) {
      const size = `${payload.length} bytes, and ${to} accepts at most ${producer.maxMessageSize}`;
      throw new Error(`the message ${formatPosition(entry)} has ${size}`);
    }
    const messages = entry.messageCount;
    const { ledgerId, entryId } = entry;
    const isMarker = metadata.markerType !== undefined;
    this.#pending.add({
      ledgerId,
      entryId,
      sequenceId,
      isMarker,
      messages,
      bytes: payload.length,
      publishedMs: publishTime,
    });
    producer.write(head, payload);
    pacing.delivered(1, messages, payload.length);
    counters.sent(payload.length);
  }

  /** Stops sending, and ends after the last answer. Otherwise, stored entries would be sent again with each attempt. */
  #fail(error: unknown): void {
    this.#failure ??= { error };
    if (this.#ended || this.#pending.unanswered > 0) return;
    this.#ended = true;
    this.#options.onFailed(this.#failure.error);
  }
}

/** Returns the content of an entry, or undefined if it is damaged. */
function parsedOf(entry: Entry): ParsedEntry | undefined {
  try {
    return parseEntry(entry.data);
  } catch {
    // No consumer could read the entry either.
    return undefined;
  }
}
