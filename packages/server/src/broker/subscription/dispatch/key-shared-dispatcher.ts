import { CommandSubscribeSubType, type KeySharedMeta, KeySharedMode, ServerError } from "@pulsewire/protocol";
import type { Entry, Position } from "../../../managed-ledger/index.ts";
import { BrokerError } from "../../broker-error.ts";
import type { AttachedConsumer } from "../attached-consumer.ts";
import type { DrainingHash, DrainingHashes, HashRange, KeySharing, SubscriptionType } from "../contracts.ts";
import { createKeySelector, isByBucket, isSameKeySharing, type KeySelector } from "./key-selector.ts";
import { QueueDispatcher } from "./queue-dispatcher.ts";
import { Share } from "./share.ts";
import { entryHash, storedKeyHash } from "./sticky-key.ts";

/** The settings `keySharedLookAheadMsgInReplayThresholdPerConsumer` and `...PerSubscription`. */
const LOOK_AHEAD_PER_CONSUMER = 2_000;
const LOOK_AHEAD_PER_SUBSCRIPTION = 20_000;

/**
 * Dispatches the entries of a Key_Shared subscription. Each key hash belongs to one consumer. If a hash moves to a new
 * consumer, that consumer receives no entries with this hash until the old consumer has acknowledged all of its own
 * (PIP-379). So the messages of each key stay in order.
 */
export class KeySharedDispatcher extends QueueDispatcher {
  readonly type: SubscriptionType = CommandSubscribeSubType.Key_Shared;
  #selector: KeySelector<AttachedConsumer> | undefined;
  #outOfOrderAllowed = false;
  /** Whether the consumers share a segment by its entry buckets. */
  #isByBucket = false;
  /** Number of hashes that each consumer no longer blocks. Only for statistics. */
  readonly #cleared = new WeakMap<AttachedConsumer, number>();
  /** Whether a hash may have moved since no entry was pending. */
  #hasMoved = false;

  get keySharing(): KeySharing {
    const mode = this.#selector?.mode === KeySharedMode.STICKY ? "STICKY" : "AUTO_SPLIT";
    return { mode, allowOutOfOrderDelivery: this.#outOfOrderAllowed };
  }

  keyHashRanges(consumer: AttachedConsumer): readonly HashRange[] | undefined {
    return this.#selector?.rangesOf(consumer);
  }

  /** The owner of a draining hash has pending entries with it, while new ones belong to another consumer. */
  drainingHashes(consumer: AttachedConsumer): DrainingHashes {
    const hashes: DrainingHash[] = [];
    for (const [hash, { owner, entries, blockedAttempts }] of this.#hasMoved ? this.held.entries() : []) {
      if (owner !== consumer || this.#selector?.select(hash) === consumer) continue;
      hashes.push({ hash, unackMsgs: entries, blockedAttempts });
    }
    return { hashes, clearedTotal: this.#cleared.get(consumer) ?? 0 };
  }

  protected override released(hash: number, owner: AttachedConsumer): void {
    if (!this.#hasMoved) return;
    if (this.#selector?.select(hash) !== owner) this.#cleared.set(owner, (this.#cleared.get(owner) ?? 0) + 1);
    this.#hasMoved = this.held.size > 0;
  }

  protected get mayReadAhead(): boolean {
    const limit = Math.min(LOOK_AHEAD_PER_SUBSCRIPTION, LOOK_AHEAD_PER_CONSUMER * this.consumers.length);
    return this.replay.size < limit;
  }

  protected join(consumer: AttachedConsumer): void {
    const meta = consumer.options.keySharedMeta;
    if (this.consumers.length === 0) this.#selector = undefined;
    const selector = this.#selector ?? this.createSelector(meta);
    const [other] = this.consumers;
    if (other !== undefined && !isSameKeySharing(other.options.keySharedMeta, meta)) {
      throw new BrokerError(ServerError.ConsumerBusy, "Subscription is of different type");
    }
    selector.add(consumer);
    this.#selector = selector;
    this.#hasMoved = this.held.size > 0;
    this.#isByBucket = isByBucket(meta);
    this.#outOfOrderAllowed = meta?.allowOutOfOrderDelivery === true;
  }

  protected createSelector(meta: KeySharedMeta | undefined): KeySelector<AttachedConsumer> {
    return createKeySelector(meta);
  }

  protected leave(consumer: AttachedConsumer): void {
    this.#selector?.remove(consumer);
    this.#hasMoved = this.held.size > 0;
  }

  protected hashOf(entry: Entry): number {
    return (this.#selector as KeySelector<AttachedConsumer>).hashOf(this.keyHashOf(entry));
  }

  protected keyHashOf(entry: Entry): number {
    return this.#isByBucket ? entryHash(entry.metadata) : storedKeyHash(entry);
  }

  protected deliverable(hash: number, position: Position): boolean {
    const consumer = this.#selector?.select(hash);
    return consumer?.available === true && this.mayTake(hash, consumer, position);
  }

  /** Returns whether the consumer that a hash belongs to can receive an entry without waiting for other consumers. */
  protected mayTake(hash: number, consumer: AttachedConsumer, _position: Position): boolean {
    if (this.#outOfOrderAllowed || (this.held.ownerOf(hash) ?? consumer) === consumer) return true;
    this.held.block(hash);
    return false;
  }

  protected dispatch(entries: readonly Entry[]): void {
    const shares = new Map<AttachedConsumer, Share>();
    for (const entry of entries) {
      const hash = this.hashOf(entry);
      const consumer = this.#selector?.select(hash);
      if (consumer === undefined || !this.#canSend(hash, consumer, shares.get(consumer), entry)) {
        this.replay.add(entry, hash);
        continue;
      }
      const share = shares.getOrInsertComputed(consumer, () => new Share(consumer));
      this.assign(entry, hash, share);
    }
    for (const share of shares.values()) this.send(share);
  }

  #canSend(hash: number, consumer: AttachedConsumer, share: Share | undefined, entry: Entry): boolean {
    if (!consumer.available || share?.hasRoomFor(entry) === false) return false;
    if (this.#outOfOrderAllowed) return true;
    // Hold the entry back if the queue has an earlier entry with the same key. The entry itself is not in the queue
    // while it is being dispatched.
    return this.mayTake(hash, consumer, entry) && !this.replay.hasBefore(hash, entry);
  }
}
