import { parseMetadata } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { Connection } from "../connection/connection.ts";
import { compareEntries } from "../consuming/partition/entries/places.ts";
import type { EntryPosition } from "../consuming/partition/wire/entry-consumer.ts";
import { ALL_TYPES, RawSubscription } from "../consuming/partition/wire/raw-subscription.ts";
import { within } from "../context/deadline.ts";
import { type PulsarError, TimeoutError, toPulsarError } from "../errors/errors.ts";

/** Options of `RemoteCluster.scan`. */
export interface EntryScanOptions<T> {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /** A name that no other reader of the topic has. */
  readonly subscription: string;
  /** Whether to read the compacted ledger, and then the log behind it. Default: only the log. */
  readonly readCompacted?: boolean;
  /** Ends a quiet scan by resolving with true. Called if the topic allows only types that hold delayed messages back. */
  isRestDelayed?(): Promise<boolean>;
  /** Returns what to keep of an entry. `entry` contains the metadata and the payload. */
  digest(position: EntryPosition, entry: Uint8Array): T;
}

/** The limits of what the broker is asked for at a time. */
const ROUND_ENTRIES = 2000;
const ROUND_BYTES = 4 * 1024 * 1024;
/** Time without entries after which the broker is asked whether it has skipped the remaining ones, in ms. */
const QUIET_MS = 200;
/** The same for a compacted ledger, whose reader can have its position behind entries that are still to come. */
const COMPACTED_QUIET_MS = 5000;
const SILENCE_MS_MAX = 60_000;

/** A consumer that works through the stored entries once, with any subscription type that the topic allows. */
export class EntryScan<T> {
  readonly #options: EntryScanOptions<T>;
  #positions: EntryPosition[] = [];
  #digests: T[] = [];
  #round = { permits: 0, messages: 0, entries: 0, bytes: 0 };
  #arrival = Promise.withResolvers<void>();
  #failure: PulsarError | undefined;

  constructor(options: EntryScanOptions<T>) {
    this.#options = options;
  }

  /** Returns the entries in groups, at least up to the one that is the last now. Throws a `PulsarError`. */
  async *groups(connection: Connection, consumerId: number, clock: Clock): AsyncGenerator<T[]> {
    const { topic, subscription, readCompacted } = this.#options;
    const raw = await RawSubscription.open(connection, consumerId, {
      topic,
      subscription,
      readCompacted,
      types: ALL_TYPES,
      onEntry: (position, entry) => this.#add(position, entry),
      onClosed: (error) => this.#fail(error),
    });
    try {
      yield* this.#read(raw, clock);
    } finally {
      await raw.close();
    }
  }

  async *#read(raw: RawSubscription, clock: Clock): AsyncGenerator<T[]> {
    const { topic, readCompacted } = this.#options;
    const { last: end } = await raw.lastMessageId();
    if (end.entryId < 0) return;
    for (let quietMs = 0; quietMs < SILENCE_MS_MAX;) {
      this.#request(raw);
      await this.#arrived(clock);
      if (this.#failure !== undefined) throw this.#failure;
      const last = this.#positions.at(-1);
      if (last !== undefined) {
        quietMs = 0;
        yield this.#take(raw);
        if (compareEntries(last, end) >= 0) return;
        continue;
      }
      quietMs += QUIET_MS;
      if (readCompacted && quietMs < COMPACTED_QUIET_MS) continue;
      // The broker acknowledges the entries that it hides, such as markers and aborted messages.
      const { markDelete: passed } = await raw.lastMessageId();
      if (this.#positions.length === 0 && passed !== undefined && compareEntries(passed, end) >= 0) return;
      if (raw.isShared && (await this.#options.isRestDelayed?.()) && this.#positions.length === 0) return;
    }
    throw new TimeoutError(`${topic}: the broker sent no more entries`);
  }

  #add(position: EntryPosition, entry: Uint8Array): void {
    try {
      this.#round.messages += parseMetadata(entry).numMessagesInBatch ?? 1;
      this.#round.entries++;
      this.#round.bytes += entry.length;
      this.#digests.push(this.#options.digest(position, entry));
      if (this.#positions.push(position) === 1) this.#arrival.resolve();
    } catch (error) {
      this.#fail(toPulsarError(error));
    }
  }

  #fail(error: PulsarError): void {
    this.#failure ??= error;
    this.#arrival.resolve();
  }

  /** Starts the next round if this one is complete. Permits count messages, so its size follows from this one's. */
  #request(raw: RawSubscription): void {
    const { permits, messages, entries, bytes } = this.#round;
    if (messages < permits) return;
    const next = Math.max(2, Math.floor(messages * Math.min(8, ROUND_ENTRIES / entries, ROUND_BYTES / bytes)));
    this.#round = { permits: next, messages: 0, entries: 0, bytes: 0 };
    raw.request(next + messages - permits);
  }

  async #arrived(clock: Clock): Promise<void> {
    if (this.#positions.length > 0 || this.#failure !== undefined) return;
    this.#arrival = Promise.withResolvers();
    await within(clock, QUIET_MS, this.#arrival.promise);
  }

  #take(raw: RawSubscription): T[] {
    const digests = this.#digests;
    raw.release(this.#positions);
    this.#positions = [];
    this.#digests = [];
    return digests;
  }
}
