import type { Clock } from "@pulsewire/runtime";
import type { Entry } from "../../../managed-ledger/index.ts";
import type { Position } from "../../../managed-ledger/position.ts";
import { newConsumerTimes } from "../../subscription/consumer-times.ts";
import type { BrokerConsumer, ConsumerOptions, ConsumerStats, Delivery } from "../../subscription/contracts.ts";

/** What a consumer needs from its subscription. */
export interface NonPersistentConsumerOwner {
  remove(consumer: NonPersistentConsumer): void;
}

/** A consumer of a non-persistent topic. Messages that arrive while it has no permits are dropped. */
export class NonPersistentConsumer implements BrokerConsumer {
  readonly options: ConsumerOptions;
  readonly #subscription: NonPersistentConsumerOwner;
  readonly #connectedSinceMs: number;
  #permits = 0;
  #messages = 0;
  #bytes = 0;

  constructor(subscription: NonPersistentConsumerOwner, options: ConsumerOptions, clock: Clock) {
    this.#subscription = subscription;
    this.options = options;
    this.#connectedSinceMs = clock.now();
  }

  get ready(): boolean {
    return this.#permits > 0 && this.options.session.writable;
  }

  deliver(entry: Entry): void {
    const delivery: Delivery = { entry, redeliveryCount: 0, ackSet: undefined };
    this.#permits -= entry.messageCount;
    this.#messages += entry.messageCount;
    this.#bytes += entry.data.length;
    const { session, consumerId, consumerEpoch } = this.options;
    session.deliver(consumerId, [delivery], consumerEpoch);
  }

  flow(messages: number): void {
    this.#permits += messages;
  }

  acknowledge(): void {
    // Do nothing, because no messages are stored.
  }

  acknowledgeCumulative(): void {
    // Do nothing, because no messages are stored.
  }

  /** Acknowledges nothing, because no messages are stored. */
  async acknowledgeInTransaction(): Promise<void> {
    await undefined;
  }

  async flushAcknowledgements(): Promise<void> {
    await undefined;
  }

  redeliver(): void {
    // Do nothing, because no messages are stored.
  }

  heldEntries(): readonly Position[] {
    return [];
  }

  onWritable(): void {
    // Do nothing. Messages that arrived while the socket was full have been dropped.
  }

  close(): void {
    this.#subscription.remove(this);
  }

  stats(): ConsumerStats {
    const { consumerId, consumerName, metadata, session } = this.options;
    return {
      consumerId,
      consumerName,
      metadata,
      availablePermits: this.#permits,
      unackedMessages: 0,
      blockedOnUnackedMessages: false,
      msgOutCounter: this.#messages,
      bytesOutCounter: this.#bytes,
      messageAckCounter: 0,
      redeliveredCounter: 0,
      connectedSinceMs: this.#connectedSinceMs,
      address: session.remoteAddress,
      clientVersion: session.clientVersion,
      role: session.role,
      keyHashRanges: undefined,
      times: newConsumerTimes(),
      messagesPerEntry: 0,
      drainingHashes: undefined,
    };
  }
}
