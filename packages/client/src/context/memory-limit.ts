/** Waits until memory is released. */
export interface MemoryWaiter {
  /** Called once memory has been released, so that another attempt may succeed. */
  onMemoryFreed(): void;
}

/**
 * Counts payload bytes against a limit. `tryReserve` can exceed the limit by one payload, because a payload larger than
 * the limit could never be sent otherwise.
 */
export class MemoryLimit {
  readonly limitBytes: number;
  /** The number of open `MemoryShare`s. */
  shares = 0;
  /** The number of entries that brokers have stored. It shows a waiting send that the queue before it moves. */
  storedEntries = 0;
  readonly #waiters = new Set<MemoryWaiter>();
  #usedBytes = 0;

  /** 0 means no limit. */
  constructor(limitBytes: number) {
    this.limitBytes = limitBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  get isFull(): boolean {
    return this.limitBytes > 0 && this.#usedBytes >= this.limitBytes;
  }

  /** Returns whether `bytes` more bytes fit into the limit. */
  hasRoomFor(bytes: number): boolean {
    return this.limitBytes === 0 || this.#usedBytes + bytes <= this.limitBytes;
  }

  /** Counts bytes that are already in memory, even beyond the limit. */
  add(bytes: number): void {
    this.#usedBytes += bytes;
  }

  tryReserve(bytes: number): boolean {
    if (this.isFull) return false;
    this.#usedBytes += bytes;
    return true;
  }

  release(bytes: number): void {
    this.#usedBytes -= bytes;
    if (this.#waiters.size === 0 || this.#usedBytes >= this.limitBytes) return;
    const waiters = [...this.#waiters];
    this.#waiters.clear();
    for (const waiter of waiters) waiter.onMemoryFreed();
  }

  /** Calls a waiter once, at the next release that makes room. */
  notify(waiter: MemoryWaiter): void {
    this.#waiters.add(waiter);
  }

  forget(waiter: MemoryWaiter): void {
    this.#waiters.delete(waiter);
  }
}

/** The part of its fair share that a user always gets, so that others cannot stop it by keeping the memory. */
const GUARANTEED = 1 / 8;

/** What one of several users has of a memory limit. */
export class MemoryShare {
  readonly #limit: MemoryLimit;
  #usedBytes = 0;
  #waiter: MemoryWaiter | undefined;

  constructor(limit: MemoryLimit) {
    this.#limit = limit;
    limit.shares++;
  }

  /** The bytes of this user. */
  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** The limit, divided evenly. */
  get fairBytes(): number {
    return (this.#limit.limitBytes || Number.POSITIVE_INFINITY) / Math.max(1, this.#limit.shares);
  }

  /** How many more bytes this user can request now, if all others do the same. */
  get roomBytes(): number {
    const { usedBytes, shares } = this.#limit;
    return Math.max(0, this.fairBytes - usedBytes / Math.max(1, shares), GUARANTEED * this.fairBytes - this.#usedBytes);
  }

  /** Counts bytes that are already in memory, or releases them if the number is negative. */
  change(bytes: number): void {
    this.#usedBytes += bytes;
    if (bytes >= 0) this.#limit.add(bytes);
    else this.#limit.release(-bytes);
    if (this.#waiter !== undefined) this.onMemoryFreed();
  }

  /** Calls a waiter once, when there is room again. */
  notify(waiter: MemoryWaiter): void {
    this.#waiter = waiter;
    this.#limit.notify(this);
  }

  onMemoryFreed(): void {
    const waiter = this.#waiter;
    if (this.roomBytes === 0) this.#limit.notify(this);
    else {
      this.#waiter = undefined;
      waiter?.onMemoryFreed();
    }
  }

  close(): void {
    this.#waiter = undefined;
    this.#limit.forget(this);
    this.#limit.shares--;
  }
}
