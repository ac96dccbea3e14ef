import type { Clock } from "@pulsewire/runtime";
import { KeyTree, type StoredValue } from "./key-tree.ts";
import {
  type KeyWrite,
  MetadataError,
  type MetadataEvent,
  type MetadataStat,
  type MetadataValue,
  type PutOptions,
} from "./metadata-store.ts";
import { type ChangeType, WatchHub } from "./watch-hub.ts";

/** The content of a metadata store at one moment, without ephemeral keys. It must not be changed. */
export interface MetadataImage {
  readonly tree: KeyTree;
  /** The next number of each sequence. */
  readonly sequences: ReadonlyMap<string, number>;
  /** The id that the next session gets. */
  readonly nextSessionId: number;
}

export interface MetadataOptions {
  clock: Clock;
  /** The initial content. Default: the store is empty. */
  image?: MetadataImage | undefined;
  /** Milliseconds after which a session expires without a keep-alive. Default: 30,000. */
  sessionTimeoutMs?: number;
}

/** Makes changes durable. A call that makes or reads a change resolves only once the change is durable. */
export interface ChangeLog {
  /**
   * Why changes cannot be written, or `undefined` if they can. While a reason is set, all calls reject with
   * `Unavailable`.
   */
  readonly failure: Error | undefined;
  /** Records the new value of a key, or its deletion. Calls `notify` when the change is durable. */
  changed(key: string, before: StoredValue | undefined, after: StoredValue | undefined, notify: () => void): void;
  /** Records that all sequence numbers of a key below `next` have been used. */
  numbered(key: string, next: number): void;
  /**
   * Returns a promise that resolves when all changes of a key are durable. If `below` is set, the promise also covers
   * the keys below that key. Returns `undefined` if all these changes are already durable.
   */
  whenDurable(key: string, below: boolean): Promise<void> | undefined;
}

/**
 * The state that all sessions share: keys, sequences and watches. Changes take effect immediately, in the order of the
 * calls.
 */
export class MetadataState {
  readonly clock: Clock;
  readonly sessionTimeoutMs: number;
  readonly watches: WatchHub = new WatchHub();
  readonly #tree: KeyTree;
  readonly #sequences: Map<string, number>;
  readonly #owned = new Map<number, Set<string>>();
  readonly #log: ChangeLog | undefined;
  #available = true;

  /** @param log Makes changes durable. Default: changes are kept in memory only. */
  constructor(options: MetadataOptions, log?: ChangeLog) {
    this.#log = log;
    this.#tree = options.image?.tree.fork() ?? new KeyTree();
    this.#sequences = new Map(options.image?.sequences);
    this.clock = options.clock;
    this.sessionTimeoutMs = options.sessionTimeoutMs ?? 30_000;
  }

  get available(): boolean {
    return this.#available && this.#log?.failure === undefined;
  }

  set available(value: boolean) {
    this.#available = value;
  }

  /** Returns the current content. Later changes do not affect it. */
  image(nextSessionId: number): MetadataImage {
    const tree = this.#tree.fork();
    for (const keys of this.#owned.values()) for (const key of keys) tree.delete(key);
    return { tree, sequences: new Map(this.#sequences), nextSessionId };
  }

  /** Restores a value that an earlier process stored. */
  restore(key: string, stored: StoredValue): void {
    this.#tree.set(key, stored);
  }

  restoreSequence(key: string, next: number): void {
    this.#sequences.set(key, next);
  }

  /** Returns a promise that resolves when the changes of a key are durable. See `ChangeLog.whenDurable`. */
  whenDurable(key: string, below = false): Promise<void> | undefined {
    return this.#log?.whenDurable(key, below);
  }

  get(key: string): MetadataValue | undefined {
    const stored = this.#tree.get(key);
    return stored && { value: stored.value, stat: stored.stat };
  }

  children(key: string): string[] {
    return this.#tree.children(key);
  }

  put(owner: number, wanted: string, value: Uint8Array, options: PutOptions): { key: string; stat: MetadataStat } {
    const key = options.sequential ? `${wanted}${String(this.nextSequence(wanted)).padStart(10, "0")}` : wanted;
    if (options.expectedVersion !== undefined) this.#checkVersion(key, options.expectedVersion);
    const before = this.#tree.get(key);
    const nowMs = this.clock.now();
    const keyOwner = options.ephemeral ? owner : before?.owner;
    const stat: MetadataStat = {
      version: (before?.stat.version ?? -1) + 1,
      createdMs: before?.stat.createdMs ?? nowMs,
      modifiedMs: nowMs,
      ephemeral: keyOwner !== undefined,
    };
    if (before?.owner !== undefined) this.#owned.get(before.owner)?.delete(key);
    if (keyOwner !== undefined) this.#ownedBy(keyOwner).add(key);
    const stored = { value, stat, owner: keyOwner };
    this.#tree.set(key, stored);
    this.#changed(before === undefined ? "created" : "modified", key, before, stored);
    return { key, stat };
  }

  putAll(owner: number, writes: readonly KeyWrite[]): void {
    for (const { key, expectedVersion } of writes) this.#checkVersion(key, expectedVersion);
    for (const { key, value } of writes) this.put(owner, key, value, {});
  }

  delete(key: string, expectedVersion: number | undefined): void {
    const before = this.#tree.get(key);
    if (before === undefined) throw new MetadataError("NotFound", `key ${key} does not exist`);
    if (expectedVersion !== undefined) this.#checkVersion(key, expectedVersion);
    if (before.owner !== undefined) this.#owned.get(before.owner)?.delete(key);
    this.#tree.delete(key);
    this.#changed("deleted", key, before, undefined);
  }

  nextSequence(key: string): number {
    const next = this.#sequences.get(key) ?? 0;
    this.#sequences.set(key, next + 1);
    this.#log?.numbered(key, next + 1);
    return next;
  }

  /** Makes a sequence continue above `last`. */
  skipSequence(key: string, last: number): void {
    if ((this.#sequences.get(key) ?? 0) > last) return;
    this.#sequences.set(key, last + 1);
    this.#log?.numbered(key, last + 1);
  }

  dropEphemeral(owner: number): void {
    const keys = this.#owned.get(owner);
    this.#owned.delete(owner);
    for (const key of keys ?? []) {
      const before = this.#tree.get(key);
      this.#tree.delete(key);
      this.#changed("deleted", key, before, undefined);
    }
  }

  watch(prefix: string, listener: (event: MetadataEvent) => void): Disposable {
    return this.watches.watch(prefix, listener);
  }

  #checkVersion(key: string, expected: number): void {
    const version = this.#tree.get(key)?.stat.version ?? -1;
    if (version === expected) return;
    throw new MetadataError("BadVersion", `${key} is at version ${version}, not at the expected version ${expected}`);
  }

  #changed(type: ChangeType, key: string, before: StoredValue | undefined, after: StoredValue | undefined): void {
    if (this.#log === undefined) this.watches.changed(type, key);
    else this.#log.changed(key, before, after, () => this.watches.changed(type, key));
  }

  #ownedBy(owner: number): Set<string> {
    return this.#owned.getOrInsertComputed(owner, () => new Set());
  }
}
