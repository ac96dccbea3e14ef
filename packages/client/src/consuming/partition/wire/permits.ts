import type { Clock } from "@pulsewire/runtime";
import type { MemoryShare } from "../../../context/memory-limit.ts";
import type { ConsumerWire } from "./consumer-wire.ts";

/**
 * Number of entries that a broker may push beyond its permits. This tolerates small differences between the permit
 * counts of the broker and the client.
 */
const MISCOUNTED_ENTRIES = 10;

/** Brokers count permits in 32 bits with a sign. */
const QUEUE_SIZE_MAX = 0x7fffffff;

/** Time in ms that the messages of a following queue should last. */
const AHEAD_MS = 1000;
/** Factor by which a following queue above its share shrinks at each check. */
const SURPLUS_DECAY = 7 / 8;

/** The assumed size of a message in bytes, until the first one has arrived. */
const UNKNOWN_BYTES = 1024 * 1024;
/** How much of the assumed size remains after a smaller entry. A larger one replaces it. */
const SIZE_DECAY = 15 / 16;

type PauseReason = "application" | "redelivery" | "preference";

export interface PermitsOptions {
  readonly clock: Clock;
  /** Size of the receiver queue. With 0, messages are fetched only for waiting receives. */
  readonly queueSize: number;
  /** Whether the queue starts at one message and grows up to `queueSize`. */
  readonly scales: boolean;
  readonly paused: boolean;
  readonly memory: MemoryShare;
  /** Whether the broker drops the messages for which it has no permits. */
  readonly isLossy: boolean;
  /** Returns the number of waiting receives. */
  waiting(): number;
}

/** The messages that the application has started since the size of a following queue was last checked. */
interface Following {
  readonly sizeMin: number;
  /** The number of the consumer's partitions. */
  readonly partitions: number;
  sinceMs: number;
  released: number;
}

/**
 * The permits of one consumer: the number of messages that the broker may still push. With a receiver queue, permits
 * are granted again once the application has received half of the queue. Without a receiver queue, each waiting receive
 * is granted one permit. A queue that scales starts at 1. It doubles each time the broker has used all permits and the
 * application has received all messages.
 *
 * `follow` makes the queue scale too, and also shrink. The queue then holds about as many messages as the application
 * processes in a second, so that a slow consumer leaves messages to others.
 *
 * The broker never has more permits than messages of the recent size fit into the free memory.
 */
export class Permits {
  readonly #options: PermitsOptions;
  #sizeMax: number;
  #queueSize: number;
  /** Whether the broker has used all its permits since the queue last grew. */
  #mayGrow = false;
  /** Number of messages that have arrived but have not been received by the application. */
  #queued = 0;
  readonly #wire: ConsumerWire;
  /** Why no permits are granted. */
  readonly #pauses = new Set<PauseReason>();
  /** Number of permits that the broker has left. Negative after a batch that was larger than this number. */
  #available = 0;
  /** Number of entries that the broker can still push. Each entry uses at least one permit. */
  #entriesLeft = 0;
  #miscounted = 0;
  /** Number of permits that can be granted again. */
  #owed = 0;
  /** Set if the queue follows the speed of the application. */
  #following: Following | undefined;
  #messageBytes: number | undefined;
  /** Whether the memory has limited the latest grant. */
  #isLimited = false;
  /** What is left of each grant, oldest first. */
  #grants: number[] = [];
  /** Whether the latest entry has used up a grant, so that the broker may have waited for the next one. */
  mayHaveRunOut = false;

  constructor(wire: ConsumerWire, options: PermitsOptions) {
    const { scales, paused } = options;
    const queueSize = Math.min(options.queueSize, QUEUE_SIZE_MAX);
    this.#options = options;
    this.#wire = wire;
    this.#sizeMax = queueSize;
    this.#queueSize = scales ? Math.min(1, queueSize) : queueSize;
    if (paused) this.pause("application");
  }

  /** Resets the counts, because a new attachment starts without permits. */
  onAttached(): void {
    this.#available = 0;
    this.#entriesLeft = 0;
    this.#miscounted = 0;
    this.#queued = 0;
    this.#owed = this.#queueSize;
    this.#grants = [];
    this.grantOwed();
    this.mayHaveRunOut = this.exhausted;
  }

  /**
   * Lets the size of the queue follow the speed of the application, starting with `sizeMin` messages. The partitions
   * divide the queue size among them, because the garbage collector copies each waiting message. A partition exceeds its
   * share only when the workers run out of messages.
   */
  follow(sizeMin: number, partitions: number): void {
    if (this.#queueSize === 0) return;
    const min = Math.min(sizeMin, this.#sizeMax);
    // Do not count the first messages, which start at once however slow the application is.
    this.#following = { sizeMin: min, partitions, sinceMs: this.#options.clock.monotonicMs(), released: -min };
    this.#resize(min);
  }

  /**
   * Records an entry from the broker. Returns false if the broker has exceeded its permits, even allowing for different
   * counts.
   */
  onEntry(): boolean {
    this.#entriesLeft--;
    return this.#entriesLeft >= -Math.max(this.#sizeMax, MISCOUNTED_ENTRIES);
  }

  /** Records messages from the broker. */
  onReceived(messages: number): void {
    this.#available -= messages;
    this.#queued += messages;
    if (this.exhausted) this.#mayGrow = true;
    const grants = this.#grants;
    let rest = messages;
    while (grants.length > 0 && rest >= (grants[0] as number)) rest -= grants.shift() as number;
    if (grants.length > 0) grants[0] = (grants[0] as number) - rest;
    this.mayHaveRunOut = rest < messages || grants.length === 0;
  }

  /** Records the size of each message of an entry. */
  onSize(bytes: number): void {
    this.#messageBytes = Math.max(1, bytes, SIZE_DECAY * (this.#messageBytes ?? 0));
  }

  /** Grants the permits that the memory has limited, if they fit now. */
  onMemoryFreed(): void {
    if (!this.#isLimited) return;
    if (this.#queueSize > 0) this.grantOwed();
    else this.demand();
  }

  /** Enlarges the queue to at least `size` messages, and grants all permits that can be granted. */
  fill(size: number): void {
    if (this.#queueSize > 0 && size > this.#queueSize) this.#resize(Math.min(size, QUEUE_SIZE_MAX));
    this.#sizeMax = Math.max(this.#sizeMax, this.#queueSize);
    this.grantOwed();
  }

  /**
   * Records that the broker may have counted this many messages differently. Returns true once the counts may differ by
   * the size of the queue. Only subscribing again can then reset them.
   */
  onMiscounted(messages: number): boolean {
    this.#miscounted += messages;
    return this.#miscounted >= this.#sizeMax;
  }

  /** Whether the queue has at least the number of messages that it was created for. */
  get hasWholeQueue(): boolean {
    return this.#queued >= Math.max(1, this.#options.queueSize);
  }

  /** Whether the broker has no permits left. */
  get exhausted(): boolean {
    return this.#available <= 0;
  }

  /** Grants all permits that can be granted. */
  grantOwed(): void {
    if (this.#pauses.size === 0 && this.#owed > 0) this.#owed -= this.#give(this.#owed);
  }

  /** Records messages that have left the queue, and grants permits again if enough can be granted. */
  onReleased(messages: number): void {
    if (this.#queueSize === 0) return;
    this.#owed += messages;
    this.#queued -= messages;
    // Stay within the share, because other partitions can still have messages. `demand` tells when they have none.
    if (this.#mayGrow && this.#queued <= 0 && this.#queueSize < this.#share) this.#grow(this.#share);
    if (this.#following !== undefined) this.#follow(this.#following, messages);
    if (this.#owed >= this.#queueSize >> 1) this.grantOwed();
  }

  /** Records messages that were returned to the queue. Their permits are deducted from the next grant. */
  onReturned(messages: number): void {
    if (this.#queueSize === 0) return;
    this.#owed -= messages;
    this.#queued += messages;
  }

  /**
   * Grants a permit for each waiting receive if there is no receiver queue. A following queue grows if the application
   * waits although the broker has used all permits.
   */
  demand(receives: number = this.#options.waiting()): void {
    if (this.#pauses.size > 0) return;
    if (this.#queueSize > 0) {
      if (this.#following === undefined || receives === 0 || !this.exhausted) return;
      if (this.#queueSize < this.#sizeMax) this.#grow(this.#sizeMax);
      this.grantOwed();
      return;
    }
    this.ensure(receives);
  }

  /** Makes sure that a broker without a receiver queue has a number of permits, also during a pause. */
  ensure(permits: number): void {
    if (permits > this.#available) this.#give(permits - this.#available);
  }

  pause(reason: PauseReason): void {
    this.#pauses.add(reason);
  }

  resume(reason: PauseReason): void {
    this.#pauses.delete(reason);
    this.grantOwed();
  }

  /** The size that is enough unless the application has to wait. */
  get #share(): number {
    const following = this.#following;
    if (following === undefined) return this.#sizeMax;
    return Math.max(following.sizeMin, Math.ceil(this.#sizeMax / following.partitions));
  }

  #grow(sizeMax: number): void {
    this.#resize(Math.min(sizeMax, this.#queueSize * 2));
    this.#mayGrow = false;
  }

  /** Adapts the queue to the number of messages that the application starts in `AHEAD_MS`. */
  #follow(following: Following, messages: number): void {
    following.released += messages;
    // Check before permits are granted again, so that a slow application fetches no more messages.
    if (following.released < Math.max(1, this.#queueSize >> 1)) return;
    const nowMs = this.#options.clock.monotonicMs();
    const elapsedMs = nowMs - following.sinceMs;
    const needed = Math.ceil((following.released * AHEAD_MS) / Math.max(1, elapsedMs));
    following.sinceMs = nowMs;
    following.released = 0;
    const size = Math.max(following.sizeMin, Math.min(this.#sizeMax, needed, this.#queueSize * 2));
    const share = this.#share;
    if (size < this.#queueSize >> 1) this.#resize(size);
    else if (this.#queueSize > share) this.#resize(Math.max(share, Math.floor(this.#queueSize * SURPLUS_DECAY)));
    else if (size > this.#queueSize) this.#resize(Math.min(size, share));
  }

  #resize(queueSize: number): void {
    this.#owed += queueSize - this.#queueSize;
    this.#queueSize = queueSize;
  }

  /** Grants as many of the wanted permits as fit into the memory, and returns their number. */
  #give(wanted: number): number {
    const { memory, isLossy } = this.#options;
    const fitting = Math.ceil(memory.roomBytes / (this.#messageBytes ?? (isLossy ? 1 : UNKNOWN_BYTES)));
    const permits = fitting === 0 ? 0 : Math.min(wanted, fitting - this.#available);
    this.#isLimited = permits < wanted;
    if (fitting === 0) memory.notify(this);
    // Avoid a command for each message. The next entry leads here again.
    if (permits <= 0 || (this.#isLimited && permits < this.#available)) return 0;
    this.#available += permits;
    if (this.#available > 0) this.#grants.push(Math.min(permits, this.#available));
    // Never decrease this number here. Entries that are already on their way may be batches with more messages than
    // permits are left.
    this.#entriesLeft = Math.max(this.#entriesLeft, this.#available);
    this.#wire.flow(permits);
    return permits;
  }
}
