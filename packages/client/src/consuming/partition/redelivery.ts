import { CommandType, type MessageIdData, TopicName } from "@pulsewire/protocol";
import type { ChunkPlace } from "../../message-id.ts";
import { isShared } from "../options/subscription-type.ts";
import type { DeadLetters } from "../subscription/letters/dead-letters.ts";
import {
  type DueMessage,
  dueMessage,
  type RedeliveryCause,
  RedeliveryTracker,
  type UndeliveredEntry,
} from "../subscription/redelivery-tracker.ts";
import type { AckPlace, AckTracker } from "./acknowledging/ack-tracker.ts";
import type { ConsumerWire } from "./consumer-wire.ts";
import type { ReceivedMessage } from "./intake/received-message.ts";
import type { PartitionScope } from "./partition-scope.ts";
import type { Permits } from "./permits.ts";
import { entryKey, RequestedEntries } from "./requested-entries.ts";

export interface RedeliveryParts {
  readonly wire: ConsumerWire;
  readonly acks: AckTracker;
  readonly permits: Permits;
  /** Set if the consumer has a dead-letter policy. */
  readonly deadLetters: DeadLetters | undefined;
}

/** Maximum number of ids in one REDELIVER_UNACKNOWLEDGED_MESSAGES command. */
const REDELIVER_SIZE = 1000;

/**
 * Requests redelivery of one partition's messages. Sends messages that were redelivered too often to the dead-letter
 * topic.
 */
export class Redelivery {
  readonly #scope: PartitionScope;
  readonly #parts: RedeliveryParts;
  readonly #tracker: RedeliveryTracker;
  readonly #shared: boolean;
  /** False on non-persistent topics. Their messages are never redelivered, and all have the same id. */
  readonly #possible: boolean;
  readonly #requested: RequestedEntries;
  #epoch = 0;
  #ended = false;

  constructor(scope: PartitionScope, parts: RedeliveryParts) {
    this.#scope = scope;
    this.#parts = parts;
    const { options, context } = scope;
    const { clock } = context.runtime;
    this.#shared = isShared(options.type);
    this.#possible = TopicName.parse(scope.topic).persistent;
    this.#requested = new RequestedEntries(clock);
    this.#tracker = new RedeliveryTracker(clock, options, (due, cause) => void this.#redeliverDue(due, cause));
  }

  /**
   * Incremented with each request to redeliver everything. Messages with a lower epoch were sent before the broker
   * processed the latest request.
   */
  get epoch(): number {
    return this.#epoch;
  }

  /** Handles messages from the broker. Returns the messages that the application can receive now. */
  onDelivered(messages: readonly ReceivedMessage[]): readonly ReceivedMessage[] {
    if (!this.#possible) return messages;
    const { deadLetters } = this.#parts;
    const [first] = messages;
    if (first !== undefined) this.#requested.onDelivered(first.entry);
    this.#tracker.onDelivered(messages);
    const now = this.#tracker.hasNegative ? messages.filter((message) => !this.#waits(message)) : messages;
    if (deadLetters !== undefined) for (const message of messages) deadLetters.onDelivered(message);
    return now;
  }

  /** Starts the ack timeout of an entry that this client cannot read, as if the application had received it. */
  onUndelivered(entry: UndeliveredEntry, redeliveryCount: number): void {
    if (!this.#possible) return;
    this.#requested.onDelivered(entry);
    this.#tracker.onUndelivered(entry, redeliveryCount);
  }

  /**
   * Records a chunk that is waiting for the other chunks of its message. From now on, its redelivery can be requested
   * again.
   */
  onWithheld(chunk: ChunkPlace): void {
    this.#requested.onDelivered(chunk);
  }

  /** Records a message that the application has received. */
  onTaken(message: ReceivedMessage): void {
    if (this.#possible) this.#tracker.onTaken(message);
  }

  /** Records a message that the application returns to the queue. Returns false if the broker redelivers it anyway. */
  onReturned(message: ReceivedMessage): boolean {
    return !this.#possible || this.#tracker.onReturned(message);
  }

  onAcknowledged(place: AckPlace): void {
    this.#tracker.onAcknowledged(place);
    this.#parts.deadLetters?.onAcknowledged(place);
  }

  onAcknowledgedUpTo(place: AckPlace): void {
    this.#tracker.onAcknowledgedUpTo(place);
  }

  onNegative(place: AckPlace, message: ReceivedMessage | undefined): void {
    if (this.#possible) this.#tracker.onNegative(place, message?.redeliveryCount ?? 0);
  }

  /** Requests redelivery of an untracked message after the delay of a negative acknowledgement. */
  bringBack(place: AckPlace, message: ReceivedMessage | undefined): void {
    if (this.#possible) this.#tracker.bringBack(place, message?.redeliveryCount ?? 0);
  }

  /**
   * Requests redelivery of the chunks of an incomplete message, either now or after the delay of a negative
   * acknowledgement.
   */
  chunks(places: readonly ChunkPlace[], when: "now" | "later"): void {
    if (!this.#possible) return;
    const due = places.map((place) => ({ ...place, batchIndex: -1, batchSize: 0 }));
    if (when === "later") {
      for (const place of due) this.#tracker.bringBack(place, 0);
      return;
    }
    for (const place of due) this.#tracker.onAcknowledged(place);
    void this.#redeliverDue(due, "timeout");
  }

  /** Returns whether a message is being sent to the dead-letter topic, so that it must not reach the application. */
  isLeaving(ledgerId: number, entryId: number, batchIndex: number, batchSize: number): boolean {
    const { deadLetters } = this.#parts;
    // Return early without a policy, to avoid creating an object for each message.
    if (deadLetters === undefined) return false;
    return deadLetters.isLeaving({ ledgerId, entryId, batchIndex, batchSize });
  }

  /**
   * Cancels all redeliveries. Called when the broker redelivers everything anyway, or when the messages are no longer
   * needed.
   */
  clear(): void {
    this.#tracker.clear();
    this.#requested.clear();
    this.#parts.deadLetters?.clear();
  }

  /** Stops requesting redeliveries. */
  end(): void {
    this.#ended = true;
    this.clear();
  }

  /** Requests redelivery of messages that the application has not received. */
  giveBack(messages: readonly ReceivedMessage[]): void {
    if (this.#possible) this.#redeliverEntries(messages.map(dueMessage));
  }

  /** Requests redelivery of all unacknowledged messages. */
  all(): void {
    if (!this.#possible) return;
    const { wire, acks, permits } = this.#parts;
    acks.flush();
    const dropped = this.#scope.consumer.dropReceived();
    this.clear();
    if (!this.#shared) this.#epoch++;
    const { connection } = wire;
    if (connection === undefined) return;
    const { consumerId } = this.#scope;
    const consumerEpoch = this.#shared ? undefined : this.#epoch;
    connection.send({ type: CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES, body: { consumerId, consumerEpoch } });
    permits.onReleased(dropped);
  }

  /**
   * Returns whether a message has to wait for its own delay. This happens if the broker has redelivered its whole batch
   * because another message was due earlier, or if a transaction that acknowledged the message was aborted.
   */
  #waits(message: ReceivedMessage): boolean {
    const due = this.#tracker.negative(message);
    if (due === undefined) return false;
    // Do not hold back a message on its last permitted delivery. It is sent to the dead-letter topic instead.
    if (this.#parts.deadLetters?.isLastChance(due) !== true) this.#tracker.hold(message);
    // Release the permit, because waiting messages would otherwise fill the receiver queue and block all others.
    this.#parts.permits.onReleased(1);
    return true;
  }

  async #redeliverDue(all: readonly DueMessage[], cause: RedeliveryCause): Promise<void> {
    const { deadLetters } = this.#parts;
    const { sink, consumer } = this.#scope;
    const due = this.#deliverHeld(all);
    const left = deadLetters === undefined ? due : await this.#sendDeadLetters(due, deadLetters);
    if (this.#ended) return;
    const rest = cause === "negative" ? this.#postponeUnfinished(left) : left;
    if (rest.length === 0) return;
    sink.onRedelivery(consumer, rest, cause);
    if (cause === "timeout") consumer.onExpired(rest);
    // Request everything on Exclusive and Failover subscriptions. The broker can only return to the last acknowledged
    // position.
    if (this.#shared) this.#redeliverEntries(rest);
    else this.all();
  }

  /** Adds the messages that the broker has already redelivered to the receiver queue, and returns the others. */
  #deliverHeld(due: readonly DueMessage[]): readonly DueMessage[] {
    const held: ReceivedMessage[] = [];
    const others: DueMessage[] = [];
    for (const one of due) {
      const message = this.#tracker.takeHeld(one);
      if (message === undefined) others.push(one);
      else held.push(message);
    }
    this.#parts.permits.onReturned(held.length);
    if (held.length > 0) this.#scope.sink.deliver(held);
    return others;
  }

  /**
   * Postpones the messages whose batches a Key_Shared consumer is still receiving, and returns the others. The broker
   * redelivers whole batches, after the messages that are already in the queue. So the rest of the batch would arrive
   * after later messages with the same keys.
   */
  #postponeUnfinished(due: readonly DueMessage[]): readonly DueMessage[] {
    const { options, sink, consumer } = this.#scope;
    if (options.type !== "Key_Shared" || due.every(({ batchSize }) => batchSize < 2)) return due;
    const unfinished = new Set<string>();
    for (const { entry } of sink.queued(consumer)) if (entry.started) unfinished.add(entryKey(entry));
    const finished: DueMessage[] = [];
    for (const one of due) {
      if (unfinished.has(entryKey(one))) this.#tracker.postpone(one);
      else finished.push(one);
    }
    return finished;
  }

  #redeliverEntries(due: readonly DueMessage[]): void {
    const { consumerId, consumer, sink } = this.#scope;
    const { wire, acks, permits } = this.#parts;
    acks.flush();
    // Skip the request without a connection. The broker redelivers everything after a reconnection.
    const { connection } = wire;
    if (connection === undefined) return;
    const entries = new Map<string, MessageIdData>();
    for (const place of this.#requested.request(due)) {
      // Request all chunks of a chunked message.
      for (const { ledgerId, entryId } of place.chunks ?? [place])
        entries.set(entryKey({ ledgerId, entryId }), { ledgerId, entryId });
    }
    if (entries.size === 0) return;
    // Also remove other messages of these batches from the queue, because the broker redelivers whole batches.
    const queued = sink.discard(consumer, ({ entry }) => entries.has(entryKey(entry)));
    const ids = [...entries.values()];
    for (let from = 0; from < ids.length; from += REDELIVER_SIZE) {
      const body = { consumerId, messageIds: ids.slice(from, from + REDELIVER_SIZE) };
      connection.send({ type: CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES, body });
    }
    permits.onReleased(queued);
  }

  /** Sends messages to the dead-letter topic. Returns the messages that have to be redelivered instead. */
  async #sendDeadLetters(due: readonly DueMessage[], deadLetters: DeadLetters): Promise<DueMessage[]> {
    const rest: DueMessage[] = [];
    const sending: Promise<void>[] = [];
    for (const one of due) {
      // Skip a message that is already being sent. Requesting it would redeliver its whole batch.
      if (deadLetters.isLeaving(one)) continue;
      const message = deadLetters.take(one);
      if (message === undefined) rest.push(one);
      else sending.push(this.#sendDeadLetter(one, message, deadLetters, rest));
    }
    await Promise.all(sending);
    return rest;
  }

  async #sendDeadLetter(
    one: DueMessage,
    message: ReceivedMessage,
    letters: DeadLetters,
    rest: DueMessage[],
  ): Promise<void> {
    const { context, topic, consumer } = this.#scope;
    try {
      await letters.send(message);
      await consumer.acknowledge(one);
    } catch (error) {
      context.logger.warn(
        `${topic}: cannot send a message to the dead-letter topic, so it is redelivered: ${String(error)}`,
      );
      rest.push(one);
    } finally {
      letters.left(one);
    }
  }
}
