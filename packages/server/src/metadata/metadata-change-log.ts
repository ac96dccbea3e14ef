import type { Clock } from "@pulsewire/runtime";
import type { AbstractLevel } from "abstract-level";
import type { StoredValue } from "./key-tree.ts";
import type { LevelDigest } from "./level-digest.ts";
import type { ChangeLog } from "./metadata-state.ts";
import { MetadataError } from "./metadata-store.ts";

/** An ordered key-value store. Batches are atomic. With the option `sync`, they are also durable. */
export type MetadataLevel = AbstractLevel<string | Uint8Array, string, Uint8Array>;

export const VALUE_PREFIX = "v";
export const SEQUENCE_PREFIX = "s";
/** The key of the checksum of all other keys. */
export const DIGEST_KEY = "digest";

/** The key of the number of writes. */
export const REVISION_KEY = "revision";

/** How many numbers of a sequence one write reserves. After a restart, unused reserved numbers are skipped. */
const SEQUENCE_BLOCK = 100;

const STAT_BYTES = 24;

export function encodeStored({ value, stat }: StoredValue): Uint8Array {
  const bytes = new Uint8Array(STAT_BYTES + value.length);
  const view = new DataView(bytes.buffer);
  view.setFloat64(0, stat.version);
  view.setFloat64(8, stat.createdMs);
  view.setFloat64(16, stat.modifiedMs);
  bytes.set(value, STAT_BYTES);
  return bytes;
}

export function decodeStored(bytes: Uint8Array): StoredValue {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const [version, createdMs, modifiedMs] = [view.getFloat64(0), view.getFloat64(8), view.getFloat64(16)];
  const stat = { version, createdMs, modifiedMs, ephemeral: false };
  return { value: bytes.slice(STAT_BYTES), stat, owner: undefined };
}

export function encodeNumber(value: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value);
  return bytes;
}

export function decodeNumber(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getFloat64(0);
}

/** Keys with their new values. The value `undefined` deletes the key. */
type Writes = Iterable<readonly [key: string, value: Uint8Array | undefined]>;

/** A group of changes that are written together. */
interface Group {
  readonly writes: Map<string, Uint8Array | undefined>;
  readonly listeners: (() => void)[];
  readonly done: Promise<void>;
  resolve(): void;
  reject(error: unknown): void;
}

function newGroup(writes: Writes = [], listeners: readonly (() => void)[] = []): Group {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // Avoid an unhandled rejection if no call waits for this promise. `onHealthChange` reports the failure too.
  promise.catch(() => undefined);
  return {
    writes: new Map(writes),
    listeners: [...listeners],
    done: promise,
    resolve: () => resolve(undefined),
    reject,
  };
}

/** Milliseconds between a failed write and the next attempt. */
const RETRY_MS = 500;

export interface MetadataChangeLogOptions {
  level: MetadataLevel;
  /** The checksum of the stored keys and values. */
  digest: LevelDigest;
  clock: Clock;
  onWritten: (revision: number) => void;
  /** Called with the reason when a write fails, and with `undefined` when a retry succeeds. */
  onHealthChange: (failure: Error | undefined) => void;
}

/**
 * Writes changes to disk in order. Changes that arrive during a write are written together and synced once. Ephemeral
 * keys are not written, because their sessions end with the process.
 *
 * If a write fails, pending calls reject. Further calls reject with `Unavailable` until a retry has written the same
 * changes. The database is reopened before each retry. After a failed write, LevelDB may reject further writes, or
 * write them to a place where they cannot be read.
 */
export class MetadataChangeLog implements ChangeLog {
  /** Number of writes. */
  revision = 0;
  readonly #options: MetadataChangeLogOptions;
  readonly #reserved = new Map<string, number>();
  #building: Group | undefined;
  #writing: Group | undefined;
  #busy = false;
  #failure: Error | undefined;
  #closing = false;
  #retryNow: () => void = () => undefined;

  constructor(options: MetadataChangeLogOptions) {
    this.#options = options;
  }

  /** The reason changes cannot be written, or `undefined` if they can. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Whether changes are on their way to a disk that works. */
  get isWriting(): boolean {
    return this.#failure === undefined && (this.#building ?? this.#writing) !== undefined;
  }

  restoreSequence(key: string, reserved: number): void {
    this.#reserved.set(key, reserved);
  }

  changed(key: string, before: StoredValue | undefined, after: StoredValue | undefined, notify: () => void): void {
    // Notify immediately if only ephemeral values are involved, because they are not written. If a write of the same
    // key is pending, wait for it, to keep the order.
    if (!lasting(before) && !lasting(after) && this.whenDurable(key, false) === undefined) notify();
    else this.#note(VALUE_PREFIX + key, lasting(after) ? encodeStored(after) : undefined, notify);
  }

  numbered(key: string, next: number): void {
    if (next <= (this.#reserved.get(key) ?? 0)) return;
    const reserved = next - 1 + SEQUENCE_BLOCK;
    this.#reserved.set(key, reserved);
    this.#note(SEQUENCE_PREFIX + key, encodeNumber(reserved));
  }

  whenDurable(key: string, below: boolean): Promise<void> | undefined {
    for (const group of [this.#building, this.#writing]) {
      if (group !== undefined && touches(group, key, below)) return group.done;
    }
    return undefined;
  }

  /** Waits until all changes have been written or have failed. */
  async close(): Promise<void> {
    this.#closing = true;
    this.#retryNow();
    while (this.#building !== undefined || this.#writing !== undefined) {
      await (this.#building ?? this.#writing)?.done.catch(() => undefined);
    }
  }

  /** Writes values in one atomic batch, with the revision and the digest. */
  async write(writes: Writes): Promise<void> {
    const { level, digest, onWritten } = this.#options;
    const revision = this.revision + 1;
    const batch = level.batch();
    for (const [key, value] of [...writes, [REVISION_KEY, encodeNumber(revision)] as const]) {
      digest.set(key, value);
      if (value === undefined) batch.del(key);
      else batch.put(key, value);
    }
    batch.put(DIGEST_KEY, digest.encode());
    await batch.write(SYNC);
    this.revision = revision;
    onWritten(revision);
  }

  #note(key: string, value: Uint8Array | undefined, notify?: () => void): void {
    this.#building ??= newGroup();
    this.#building.writes.set(key, value);
    if (notify !== undefined) this.#building.listeners.push(notify);
    if (this.#busy) return;
    this.#busy = true;
    void this.#writeGroups();
  }

  async #writeGroups(): Promise<void> {
    // Wait for other changes made in the same turn of the event loop, to write them together.
    await undefined;
    for (let group = this.#building; group !== undefined; group = this.#building) {
      this.#writing = group;
      this.#building = undefined;
      try {
        if (this.#failure !== undefined) await this.#reopen();
        await this.write(group.writes);
      } catch (error) {
        this.#fail(error instanceof Error ? error : new Error(String(error)));
        if (this.#closing) break;
        await this.#retryTime();
        continue;
      }
      if (this.#failure !== undefined) {
        this.#failure = undefined;
        this.#options.onHealthChange(undefined);
      }
      for (const notify of group.listeners) notify();
      group.resolve();
    }
    this.#building?.reject(new MetadataError("Unavailable", "the metadata store was closed"));
    this.#building = undefined;
    this.#writing = undefined;
    this.#busy = false;
  }

  /** Rejects the pending calls. Keeps their changes and writes them with the next group of changes. */
  #fail(error: Error): void {
    const failure = new MetadataError("Unavailable", "the metadata could not be written", { cause: error });
    const groups = [this.#writing, this.#building].filter((group) => group !== undefined);
    for (const group of groups) group.reject(failure);
    this.#writing = undefined;
    this.#building = newGroup(
      groups.flatMap(({ writes }) => [...writes]),
      groups.flatMap((group) => group.listeners),
    );
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#options.onHealthChange(error);
  }

  async #retryTime(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = this.#options.clock.setTimer(RETRY_MS, () => resolve(undefined));
    this.#retryNow = () => resolve(undefined);
    if (!this.#closing) await promise;
    timer.cancel();
  }

  /**
   * Reopens the database and checks its revision. The revision of the failed write is also valid, because that write
   * may have reached the disk.
   */
  async #reopen(): Promise<void> {
    const { level } = this.#options;
    await level.close();
    await level.open();
    const stored = decodeNumber((await level.get(REVISION_KEY)) ?? encodeNumber(0));
    if (stored === this.revision || stored === this.revision + 1) return;
    throw new MetadataError("Corrupt", `the metadata is at revision ${stored}, not ${this.revision}`);
  }
}

/** LevelDB's option for durable writes. A database in memory ignores the option. */
const SYNC: { sync: boolean } = { sync: true };

function lasting(stored: StoredValue | undefined): stored is StoredValue {
  return stored !== undefined && !stored.stat.ephemeral;
}

function touches({ writes }: Group, key: string, below: boolean): boolean {
  if (writes.has(VALUE_PREFIX + key) || writes.has(SEQUENCE_PREFIX + key)) return true;
  if (!below) return false;
  const prefix = VALUE_PREFIX + (key.endsWith("/") ? key : `${key}/`);
  for (const written of writes.keys()) if (written.startsWith(prefix)) return true;
  return false;
}
