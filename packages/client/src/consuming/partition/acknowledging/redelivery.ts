import { type CommandMessage, type MessageIdData, TopicName } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { ackTimeoutMsOf, negativeAckDelayMs } from "../../options/redelivery-backoff.ts";
import { isShared } from "../../options/subscription-type.ts";
import { type EntryPlace, entryKey } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import type { Permits } from "../wire/permits.ts";
import type { AckTracker } from "./ack-tracker.ts";
import { ArrivedEntries } from "./arrived-entries.ts";
import { DelayQueue } from "./delay-queue.ts";

export interface RedeliveryParts {
  readonly wire: ConsumerWire;
  readonly acks: AckTracker;
  readonly permits: Permits;
}

/** Maximum number of ids in one REDELIVER_UNACKNOWLEDGED_MESSAGES command. */
const REDELIVER_SIZE = 1000;

/** Asks the broker to deliver entries of one partition again. */
export class Redelivery {
  /** False on non-persistent topics. Their messages are never redelivered, and all have the same id. */
  readonly isPossible: boolean;
  /** Whether the consumer acknowledges in transactions, whose aborts redeliver entries without a request. */
  followsAborts = false;
  readonly #scope: PartitionScope;
  readonly #parts: RedeliveryParts;
  readonly #shared: boolean;
  /** Entries that have not become messages: single chunks, and entries that this client cannot read. */
  readonly #later: DelayQueue<string, EntryPlace>;
  #arrived: ArrivedEntries | undefined;
  /** Incremented with each request to redeliver everything. */
  epoch = 0;
  #isSuspended = false;

  constructor(scope: PartitionScope, parts: RedeliveryParts) {
    this.#scope = scope;
    this.#parts = parts;
    this.#shared = isShared(scope.options.type);
    this.isPossible = TopicName.parse(scope.topic).persistent;
    this.#later = new DelayQueue(scope.context.runtime.clock, (due) => this.request(due));
  }

  /** Returns whether an entry has to be dropped, because the broker delivers it again or has delivered it before. */
  isSurplus(command: CommandMessage): boolean {
    if (this.#isSuspended || (command.consumerEpoch ?? this.epoch) < this.epoch) return true;
    // Repeats can be dropped only if the broker sends epochs. Without them:
    // 1. The client requests all messages again while an entry is on its way.
    // 2. That entry arrives, and looks like the first one of the redelivery.
    // 3. Its real redelivery would be dropped as a repeat, so it would stay ahead of the earlier entries.
    return command.consumerEpoch !== undefined && !this.followsAborts && this.#arrived?.isRepeat(command) === true;
  }

  /** Records an entry from the broker. */
  onDelivered(entry: EntryPlace): void {
    if (this.#later.size > 0) this.cancel(entry.chunks ?? [entry]);
  }

  /** Starts the ack timeout of an entry that this client cannot read, as if the application had received it. */
  onUnreadable(entry: EntryPlace, redeliveryCount: number): void {
    this.onDelivered(entry);
    const timeoutMs = ackTimeoutMsOf(this.#scope.options, redeliveryCount);
    if (timeoutMs !== undefined) this.#later.add(entryKey(entry), timeoutMs, entry);
  }

  /** Requests the chunks of an incomplete message, either now or after the delay of a negative acknowledgement. */
  chunks(places: readonly ChunkPlace[], when: "now" | "later"): void {
    if (when === "now") {
      this.cancel(places);
      this.request(places);
      return;
    }
    const delayMs = negativeAckDelayMs(this.#scope.options, 0);
    for (const place of places) this.#later.add(entryKey(place), delayMs, place);
  }

  /** Cancels the requests for chunks that are no longer needed. */
  cancel(places: readonly ChunkPlace[]): void {
    for (const place of places) this.#later.delete(entryKey(place));
  }

  /** Forgets all requests and entries. Called when the broker redelivers everything, or nothing is needed any more. */
  clear(): void {
    this.#later.clear();
    if (!this.#shared && this.isPossible && this.#scope.options.durable) this.#arrived = new ArrivedEntries();
  }

  /** Requests entries. On Exclusive and Failover subscriptions, the broker can only redeliver everything. */
  request(places: readonly EntryPlace[]): void {
    if (!this.isPossible || places.length === 0) return;
    if (this.#shared) this.#requestEntries(places);
    else if (!this.#isSuspended) this.all();
  }

  /** Requests all unacknowledged messages. */
  all(): void {
    if (!this.isPossible) return;
    const { wire, acks, permits } = this.#parts;
    acks.flush();
    acks.onReturned();
    const dropped = this.#scope.consumer.dropReceived();
    if (!this.#shared) this.epoch++;
    const { connection } = wire;
    if (connection === undefined) return;
    const { consumerId } = this.#scope;
    const consumerEpoch = this.#shared ? undefined : this.epoch;
    connection.send({ type: CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES, body: { consumerId, consumerEpoch } });
    permits.onReleased(dropped);
  }

  /** Delivers no messages until `rewind` is called. */
  suspend(): void {
    if (this.#isSuspended) return;
    const { permits } = this.#parts;
    this.#isSuspended = true;
    permits.pause("redelivery");
    permits.onReleased(this.#scope.consumer.dropReceived());
  }

  /** Ends `suspend`, and continues with the first unacknowledged message. */
  rewind(): void {
    if (!this.#isSuspended) return;
    this.#isSuspended = false;
    this.all();
    this.#parts.permits.resume("redelivery");
    this.#scope.consumer.demand();
  }

  #requestEntries(places: readonly EntryPlace[]): void {
    const { consumerId, consumer } = this.#scope;
    const { wire, acks, permits } = this.#parts;
    acks.flush();
    // Skip the request without a connection. The broker redelivers everything after a reconnection.
    const { connection } = wire;
    if (connection === undefined) return;
    const entries = new Map<string, MessageIdData>();
    for (const place of places) {
      acks.onReturned(place);
      for (const { ledgerId, entryId } of place.chunks ?? [place]) {
        entries.set(entryKey({ ledgerId, entryId }), { ledgerId, entryId });
      }
    }
    // Also remove other messages of these batches from the queue, because the broker redelivers whole batches.
    const queued = consumer.messages.discard(({ entry }) => entries.has(entryKey(entry)));
    const ids = [...entries.values()];
    for (let from = 0; from < ids.length; from += REDELIVER_SIZE) {
      const body = { consumerId, messageIds: ids.slice(from, from + REDELIVER_SIZE) };
      connection.send({ type: CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES, body });
    }
    permits.onReleased(queued);
  }
}
