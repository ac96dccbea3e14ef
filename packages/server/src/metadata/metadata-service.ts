import type { Clock } from "@pulsewire/runtime";
import { MetadataSession } from "./metadata-session.ts";
import { type MetadataImage, type MetadataOptions, MetadataState } from "./metadata-state.ts";
import type { MetadataStore } from "./metadata-store.ts";

export interface SessionOptions {
  /**
   * The clock of the node that owns the session. If this clock stops, the session expires. Default: the store's clock.
   */
  clock?: Clock;
  /** Time without a keep-alive after which the session expires. Default: that of the store. */
  timeoutMs?: number;
}

/** A metadata store, in memory or on disk. Each node accesses the store through its own session. */
export interface MetadataService {
  session(options?: SessionOptions): MetadataStore;
  /** Expires a session immediately: deletes its ephemeral keys and notifies its listeners. */
  expire(session: MetadataStore): void;
  /**
   * Disconnects a session. Its calls then reject with `Unavailable`. The session expires unless `reconnect` is called
   * before its timeout.
   */
  disconnect(session: MetadataStore): void;
  reconnect(session: MetadataStore): void;
  /**
   * Whether the store is available. If false, all calls reject with `Unavailable`, and no session expires. Default:
   * true.
   */
  available: boolean;
  /** Returns the current content without ephemeral keys. Later changes do not affect it. */
  image(): MetadataImage;
}

/** Creates sessions that share one state. */
class StateService implements MetadataService {
  readonly #state: MetadataState;
  readonly #sessions = new Map<MetadataStore, MetadataSession>();
  #nextSessionId: number;

  constructor(state: MetadataState, firstSessionId: number) {
    this.#state = state;
    this.#nextSessionId = firstSessionId;
  }

  get available(): boolean {
    return this.#state.available;
  }

  set available(value: boolean) {
    this.#state.available = value;
  }

  image(): MetadataImage {
    return this.#state.image(this.#nextSessionId);
  }

  session(options: SessionOptions = {}): MetadataStore {
    const { clock = this.#state.clock, timeoutMs = this.#state.sessionTimeoutMs } = options;
    const session = new MetadataSession(this.#state, this.#nextSessionId++, clock, timeoutMs);
    this.#sessions.set(session, session);
    session.onEnd(() => this.#sessions.delete(session));
    return session;
  }

  expire(session: MetadataStore): void {
    this.#sessions.get(session)?.expire();
  }

  disconnect(session: MetadataStore): void {
    this.#sessions.get(session)?.setConnected(false);
  }

  reconnect(session: MetadataStore): void {
    this.#sessions.get(session)?.setConnected(true);
  }
}

/** Creates a metadata store in memory. The store does not copy values, so callers must not modify them. */
export function createMemoryMetadata(options: MetadataOptions): MetadataService {
  return metadataOver(new MetadataState(options), options.image?.nextSessionId ?? 1);
}

/** Creates a metadata store with an existing state. The first session gets the id `firstSessionId`. */
export function metadataOver(state: MetadataState, firstSessionId: number): MetadataService {
  return new StateService(state, firstSessionId);
}
