import { type KeySharedMeta, KeySharedMode, murmur3Hash } from "@pulsewire/protocol";
import type { Entry } from "../../../managed-ledger/index.ts";
import { comparePositions, type Position } from "../../../managed-ledger/position.ts";
import type { AttachedConsumer } from "../attached-consumer.ts";
import type { ClassicKeys, KeySharing } from "../contracts.ts";
import { ClassicSelector } from "./classic-selector.ts";
import type { DispatchedSubscription } from "./dispatched-subscription.ts";
import type { KeySelector } from "./key-selector.ts";
import { KeySharedDispatcher } from "./key-shared-dispatcher.ts";

/** The hash of the key that Pulsar 3 gives to all messages without one. */
const NO_KEY_HASH = murmur3Hash("NONE_KEY");

/**
 * Dispatches the entries of a Key_Shared subscription as Pulsar 3 does. A consumer that joins receives no entries from
 * the current read position on until all earlier ones are acknowledged, whatever their keys. Earlier entries that still
 * wait go to it at once, so they can overtake those of the same key that another consumer holds.
 */
export class ClassicKeySharedDispatcher extends KeySharedDispatcher {
  readonly #keys: ClassicKeys;
  /** The consumers that wait, each with the read position when it joined, oldest first. */
  readonly #joined = new Map<AttachedConsumer, Position>();

  constructor(subscription: DispatchedSubscription, keys: ClassicKeys) {
    super(subscription);
    this.#keys = keys;
  }

  override get keySharing(): KeySharing {
    const waiting = [...this.#joined].map(([{ options }, position]) => ({ options, position }));
    return { ...super.keySharing, waiting };
  }

  override acknowledged(position: Position, hash: number, messages: number, done: boolean): void {
    super.acknowledged(position, hash, messages, done);
    if (this.#admit()) this.pump();
  }

  protected override get mayReadAhead(): boolean {
    this.#admit();
    return super.mayReadAhead && this.consumers.some((one) => one.available && !this.#joined.has(one));
  }

  protected override createSelector(meta: KeySharedMeta | undefined): KeySelector<AttachedConsumer> {
    const isSticky = meta?.keySharedMode === KeySharedMode.STICKY;
    return isSticky ? super.createSelector(meta) : new ClassicSelector(this.#keys.ringPoints);
  }

  protected override join(consumer: AttachedConsumer): void {
    super.join(consumer);
    if (this.consumers.length === 0 || consumer.options.keySharedMeta?.allowOutOfOrderDelivery === true) return;
    this.#joined.set(consumer, this.subscription.cursor.readPosition);
    this.#admit();
  }

  protected override leave(consumer: AttachedConsumer): void {
    super.leave(consumer);
    this.#joined.delete(consumer);
    // The consumer that leaves is still in the list.
    if (this.consumers.length <= 2) this.#joined.clear();
  }

  protected override keyHashOf(entry: Entry): number {
    const { orderingKey, partitionKey } = entry.metadata;
    const isKeyless = orderingKey === undefined && partitionKey === undefined;
    return isKeyless && this.#keys.groupsKeylessMessages ? NO_KEY_HASH : super.keyHashOf(entry);
  }

  protected override mayTake(_hash: number, consumer: AttachedConsumer, position: Position): boolean {
    // The broker itself may have acknowledged entries.
    this.#admit();
    if (!this.#joined.has(consumer)) return true;
    const [oldest] = this.#joined.values();
    return comparePositions(position, oldest as Position) < 0;
  }

  /** Ends the wait of the consumers whose earlier entries are all acknowledged. Returns whether there were any. */
  #admit(): boolean {
    const before = this.#joined.size;
    if (before === 0) return false;
    const { cursor } = this.subscription;
    const first = cursor.nextUnacknowledged(cursor.markDeleted);
    for (const [consumer, position] of this.#joined) {
      if (comparePositions(position, first) > 0) break;
      this.#joined.delete(consumer);
    }
    return this.#joined.size < before;
  }
}
