import type { Clock, Codec } from "@pulsewire/runtime";
import {
  EARLIEST_POSITION,
  type Entry,
  EntryBitset,
  type ManagedLedger,
  ManagedLedgerError,
  type Position,
} from "../../../managed-ledger/index.ts";
import type { VisibleLog } from "../../topic/topic-feature.ts";
import { TimeSlices } from "../../turns/time-slices.ts";
import { type KeyedMessage, openEntry } from "./compacted-messages.ts";
import { KeyTable } from "./key-table.ts";

/** A set of entries of several ledgers. Needs about one bit for each entry. */
class EntryMarks {
  readonly #ledgers = new Map<number, EntryBitset>();

  add(ledgerId: number, entryId: number): void {
    this.#ledgers.getOrInsertComputed(ledgerId, () => new EntryBitset()).add(entryId);
  }

  has({ ledgerId, entryId }: Position): boolean {
    return this.#ledgers.get(ledgerId)?.has(entryId) === true;
  }
}

/** Number of entries and bytes that are read at once. */
const READ_ENTRIES = 256;
const READ_BYTES = 4 * 1024 * 1024;
/** The cursor that reads the log, in the statistics of the topic. */
const READER_NAME = "__compactor";

export interface CompactorOptions {
  clock: Clock;
  codec: Codec;
  ledger: ManagedLedger;
  visible: VisibleLog;
  /** Keeps messages without a key (`topicCompactionRetainNullKey`). */
  retainsNullKeys: boolean;
}

export interface CompactionResult {
  /** Number of removed messages. */
  readonly removed: number;
  /** The last compacted position. */
  readonly horizon: Position;
}

/**
 * Keeps the last message of each key. The first phase finds these messages, and the second one copies their entries to
 * a new ledger. It does not decode the other entries again. If a step fails, the previous compacted ledger stays in
 * use, and the new one is deleted.
 */
export class Compactor {
  readonly #options: CompactorOptions;
  /** The first chunk of each incomplete message. */
  readonly #chunked = new Map<string, Position>();
  /** The entries that the second phase reads. */
  readonly #marks = new EntryMarks();
  #stopped = false;

  constructor(options: CompactorOptions) {
    this.#options = options;
  }

  /** Makes `run` reject soon. */
  stop(): void {
    this.#stopped = true;
  }

  /** Compacts all messages that consumers can read. Rejects with a `ManagedLedgerError`. */
  async run(): Promise<CompactionResult> {
    const { ledger, visible } = this.#options;
    const horizon = visible.maxReadPosition;
    const latest = new KeyTable();
    let messages = 0;
    for await (const entry of this.#entries(horizon, undefined)) {
      const place = this.#placeOf(entry);
      const found = (await openEntry(this.#options.codec, entry)).messages;
      if (found === undefined || entry.metadata.chunkId !== undefined) this.#marks.add(entry.ledgerId, entry.entryId);
      for (const { key, batchIndex } of found ?? []) {
        messages++;
        if (key !== undefined) latest.set(key, place, batchIndex);
        else if (this.#options.retainsNullKeys) this.#marks.add(entry.ledgerId, entry.entryId);
      }
    }
    this.#chunked.clear();
    await this.#mark(latest);
    const writer = await ledger.compacted.create();
    try {
      const kept = await this.#copy(horizon, latest, (entry, data) => writer.add(entry, data));
      await writer.close();
      await ledger.compacted.replace(writer, horizon);
      return { removed: messages - kept, horizon };
    } catch (error) {
      writer.abandon();
      ledger.compacted.drop(writer.ledgerId);
      throw error;
    }
  }

  /** Marks the entries with the last message of a key. */
  async #mark(latest: KeyTable): Promise<void> {
    const slices = new TimeSlices(this.#options.clock);
    const mark = (ledgerId: number, entryId: number): void => this.#marks.add(ledgerId, entryId);
    for (let slot = 0; slot < latest.capacity; slot++) {
      latest.visitEntry(slot, mark);
      if (slot % 1024 === 0 && slices.over) await slices.pause();
    }
  }

  async #copy(
    horizon: Position,
    latest: KeyTable,
    add: (entry: Entry, data: Uint8Array) => Promise<void>,
  ): Promise<number> {
    let kept = 0;
    let keepsTombstones = false;
    for await (const entry of this.#entries(horizon, this.#marks)) {
      const place = this.#placeOf(entry);
      const { messages, withOnly } = await openEntry(this.#options.codec, entry);
      if (messages === undefined) {
        // The entry can contain any key, so later tombstones are still needed.
        keepsTombstones = true;
        await add(entry, entry.data);
        continue;
      }
      const wanted = messages.filter((message) => this.#isWanted(message, place, latest, keepsTombstones));
      kept += wanted.length;
      if (wanted.length > 0) await add(entry, await withOnly(new Set(wanted.map(({ batchIndex }) => batchIndex))));
    }
    return kept;
  }

  #isWanted(
    { key, batchIndex, isTombstone }: KeyedMessage,
    place: Position,
    latest: KeyTable,
    keepsTombstones: boolean,
  ): boolean {
    if (key === undefined) return this.#options.retainsNullKeys;
    return (keepsTombstones || !isTombstone) && latest.isLast(key, place, batchIndex);
  }

  /** Returns the position of an entry, or that of the first chunk for the chunks of a large message. */
  #placeOf(entry: Entry): Position {
    const { uuid = "", chunkId, numChunksFromMsg = 1 } = entry.metadata;
    if (chunkId === undefined || numChunksFromMsg <= 1) return entry;
    const first = chunkId === 0 ? entry : (this.#chunked.get(uuid) ?? entry);
    if (chunkId === numChunksFromMsg - 1) this.#chunked.delete(uuid);
    else this.#chunked.set(uuid, { ledgerId: first.ledgerId, entryId: first.entryId });
    return first;
  }

  /**
   * Returns the earlier compacted entries, and then those of the log. Leaves out markers and aborted messages.
   * @param only The entries to return. Undefined for all.
   */
  async *#entries(horizon: Position, only: EntryMarks | undefined): AsyncGenerator<Entry> {
    const { clock, visible } = this.#options;
    const slices = new TimeSlices(clock);
    for await (const entry of this.#stored(horizon, only)) {
      if (slices.over) await slices.pause();
      if (this.#stopped) throw new ManagedLedgerError("Closed", `${this.#options.ledger.name}: the topic was closed`);
      if (entry.metadata.markerType === undefined && !visible.isAborted(entry)) yield entry;
    }
  }

  async *#stored(horizon: Position, only: EntryMarks | undefined): AsyncGenerator<Entry> {
    const { ledger } = this.#options;
    const { compacted } = ledger;
    let next: Position = { ...EARLIEST_POSITION, entryId: 0 };
    for (;;) {
      const entries = await compacted.read(next, READ_ENTRIES, READ_BYTES);
      const last = entries.at(-1);
      if (last === undefined) break;
      for (const entry of entries) if (only === undefined || only.has(entry)) yield entry;
      next = { ledgerId: last.ledgerId, entryId: last.entryId + 1 };
    }
    // A cursor reads many entries at once, and skips those that are deleted in the meantime.
    const start = compacted.record?.horizon ?? ledger.previousPosition(ledger.firstPosition);
    const cursor = ledger.newNonDurableCursor(READER_NAME, start);
    cursor.limitReads(() => horizon);
    try {
      while (cursor.hasMoreEntries()) {
        for (const entry of await cursor.read(READ_ENTRIES, READ_BYTES)) {
          if (only === undefined || only.has(entry)) yield entry;
        }
      }
    } finally {
      await cursor.close();
    }
  }
}
