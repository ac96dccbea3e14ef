import type { Clock, Timer } from "@pulsewire/runtime";
import type { MetadataState } from "./metadata-state.ts";
import {
  type KeyWrite,
  MetadataError,
  type MetadataEvent,
  type MetadataStat,
  type MetadataStore,
  type MetadataValue,
  type PutOptions,
} from "./metadata-store.ts";

/** Number of keep-alives sent per session timeout. */
const KEEP_ALIVES_PER_TIMEOUT = 3;

/** One node's session with a metadata store. */
export class MetadataSession implements MetadataStore {
  readonly sessionId: number;
  readonly #store: MetadataState;
  readonly #timeoutMs: number;
  /** False for a session on the store's own clock, such as that of the cluster itself, which nothing would renew. */
  readonly #canFallSilent: boolean;
  readonly #keepAlive: Timer;
  readonly #watches = new Set<Disposable>();
  readonly #expiredListeners = new Set<() => void>();
  #end: () => void = () => undefined;
  #state: "connected" | "disconnected" | "expired" | "closed" = "connected";
  #lastSeenMs: number;
  #expiry: Timer;

  /**
   * Creates a session.
   * @param nodeClock The clock of the node. If this clock stops, the session expires.
   */
  constructor(store: MetadataState, sessionId: number, nodeClock: Clock, timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
    this.sessionId = sessionId;
    this.#store = store;
    this.#canFallSilent = nodeClock !== store.clock;
    this.#lastSeenMs = store.clock.monotonicMs();
    this.#expiry = this.#armExpiry(timeoutMs);
    this.#keepAlive = nodeClock.setTicker(timeoutMs / KEEP_ALIVES_PER_TIMEOUT, () => this.#seen());
  }

  async get(key: string): Promise<MetadataValue | undefined> {
    this.#check(key);
    const found = this.#store.get(key);
    await this.#store.whenDurable(key);
    return found;
  }

  async exists(key: string): Promise<boolean> {
    return (await this.get(key)) !== undefined;
  }

  async put(key: string, value: Uint8Array, options: PutOptions = {}): Promise<{ key: string; stat: MetadataStat }> {
    this.#check(key);
    const done = this.#store.put(this.sessionId, key, value, options);
    if (options.sequential) await this.#store.whenDurable(key);
    await this.#store.whenDurable(done.key);
    return done;
  }

  async putAll(writes: readonly KeyWrite[]): Promise<void> {
    for (const { key } of writes) this.#check(key);
    this.#store.putAll(this.sessionId, writes);
    await Promise.all(writes.map(({ key }) => this.#store.whenDurable(key)));
  }

  async delete(key: string, expectedVersion?: number): Promise<void> {
    this.#check(key);
    this.#store.delete(key, expectedVersion);
    await this.#store.whenDurable(key);
  }

  async children(key: string): Promise<string[]> {
    this.#check(key);
    const names = this.#store.children(key);
    await this.#store.whenDurable(key, true);
    return names;
  }

  async nextSequence(key: string): Promise<number> {
    this.#check(key);
    const next = this.#store.nextSequence(key);
    await this.#store.whenDurable(key);
    return next;
  }

  watch(prefix: string, listener: (event: MetadataEvent) => void): Disposable {
    const inner = this.#store.watch(prefix, (event) => {
      if (this.#state === "connected" || this.#state === "disconnected") listener(event);
    });
    const watch: Disposable = {
      [Symbol.dispose]: () => {
        this.#watches.delete(watch);
        inner[Symbol.dispose]();
      },
    };
    this.#watches.add(watch);
    return watch;
  }

  onSessionExpired(listener: () => void): Disposable {
    this.#expiredListeners.add(listener);
    return { [Symbol.dispose]: () => this.#expiredListeners.delete(listener) };
  }

  async close(): Promise<void> {
    if (this.#state === "closed" || this.#state === "expired") return;
    this.#finish("closed");
  }

  /** Sets a function to call when the session expires or closes. */
  onEnd(end: () => void): void {
    this.#end = end;
  }

  setConnected(connected: boolean): void {
    if (this.#state !== "connected" && this.#state !== "disconnected") return;
    this.#state = connected ? "connected" : "disconnected";
    if (connected) this.#lastSeenMs = this.#store.clock.monotonicMs();
  }

  expire(): void {
    if (this.#state === "closed" || this.#state === "expired") return;
    const listeners = [...this.#expiredListeners];
    this.#finish("expired");
    for (const listener of listeners) listener();
  }

  #check(key: string): void {
    if (this.#state === "closed" || this.#state === "expired") {
      throw new MetadataError("SessionExpired", `cannot access ${key}: session ${this.sessionId} is ${this.#state}`);
    }
    if (this.#state === "disconnected" || !this.#store.available) {
      throw new MetadataError("Unavailable", `cannot access ${key}: the metadata store is unavailable`);
    }
    this.#lastSeenMs = this.#store.clock.monotonicMs();
  }

  #seen(): void {
    if (this.#state === "connected") this.#lastSeenMs = this.#store.clock.monotonicMs();
  }

  #armExpiry(delayMs: number): Timer {
    const check = (): void => {
      // Do not expire sessions while the store is unavailable. Afterwards, each session gets its full timeout again.
      if (!this.#store.available) this.#lastSeenMs = this.#store.clock.monotonicMs();
      // After a pause of the whole process, as at a breakpoint, this check can run before the overdue keep-alive.
      if (!this.#canFallSilent) this.#seen();
      const leftMs = this.#lastSeenMs + this.#timeoutMs - this.#store.clock.monotonicMs();
      if (leftMs <= 0) this.expire();
      else this.#expiry = this.#armExpiry(leftMs);
    };
    return this.#store.clock.setTimer(delayMs, check, { recurring: true });
  }

  #finish(state: "expired" | "closed"): void {
    this.#state = state;
    this.#keepAlive.cancel();
    this.#expiry.cancel();
    for (const watch of [...this.#watches]) watch[Symbol.dispose]();
    this.#expiredListeners.clear();
    this.#store.dropEphemeral(this.sessionId);
    this.#end();
  }
}
