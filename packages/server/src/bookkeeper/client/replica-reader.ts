import type { NodeId } from "@pulsewire/runtime";
import { type EntryRange, type EntryRanges, includesId, unionOf, without } from "../wire/entry-ranges.ts";
import { EntryDigest, type LedgerEntry } from "../wire/ledger-entry.ts";
import type { CallResult } from "./bookie-link.ts";
import type { BookiePool } from "./bookie-pool.ts";
import { BookKeeperError, DamageError } from "./bookkeeper-error.ts";
import { type LedgerMetadata, readSetOf } from "./ledger-metadata.ts";
import { HOLE, type LedgerReader } from "./ledger-reader.ts";

/** A ledger to read. An open ledger can be read up to its last acknowledged entry. */
export interface ReadableLedger {
  readonly ledgerId: number;
  readonly metadata: LedgerMetadata;
  /** Id of the last entry that can be read, or -1 if the ledger is empty. */
  readonly lastConfirmed: number;
}

/** Decides what happens to entries that no bookie has returned. */
export interface ReadLosses {
  readonly skipsLostEntries: boolean;
  /** Returns the lost entries of the ledger that the reader may skip. Rejects if it may skip none. */
  toSkip(ledger: ReadableLedger, range: EntryRange, failure: DamageError): Promise<EntryRanges>;
}

/** Entries that are requested together, and the bookies that store the first of them. */
interface Batch {
  readonly replicas: readonly NodeId[];
  readonly entryIds: number[];
}

/** One bookie's copy of an entry, or the reason it cannot be read. */
type Copy = LedgerEntry | "NoSuchEntry" | "DigestMismatch" | "ReadFailed";

/** For each bookie, the reason it returned no readable copy. */
type Failures = Map<NodeId, Exclude<Copy, LedgerEntry>>;

const REASONS = {
  NoSuchEntry: "has no copy",
  DigestMismatch: "has a damaged copy or has lost its copy",
  ReadFailed: "did not respond",
} as const;

const digest = new EntryDigest();

/** Maximum number of times that each bookie is asked for an entry. */
const ROUNDS = 2;

/** Reads entries from bookies. Tries all copies of an entry, and restores copies that bookies have lost. */
export class ReplicaReader implements LedgerReader {
  readonly #ledger: ReadableLedger;
  readonly #pool: BookiePool;
  /**
   * Reads the current metadata. Needed because copies can be moved to other bookies while the ledger is open for
   * reading.
   */
  readonly #readMetadata: (() => Promise<LedgerMetadata>) | undefined;
  #newerMetadata: LedgerMetadata | undefined;
  readonly #losses: ReadLosses | undefined;
  /** The entries that are lost or given up, once a read has skipped a lost one. */
  #skipped: EntryRanges | undefined;

  constructor(
    ledger: ReadableLedger,
    pool: BookiePool,
    readMetadata?: () => Promise<LedgerMetadata>,
    losses?: ReadLosses,
  ) {
    this.#losses = losses;
    this.#ledger = ledger;
    this.#pool = pool;
    this.#readMetadata = readMetadata;
  }

  /**
   * Returns the ids of the entries of which a bookie has an intact copy. Rejects with `ReadFailed` if the bookie does
   * not respond.
   */
  static async intactCopies(
    pool: BookiePool,
    { ledgerId, bookie, entryIds }: { ledgerId: number; bookie: NodeId; entryIds: readonly number[] },
  ): Promise<Set<number>> {
    const result = await pool
      .link(bookie)
      .call((requestId) => ({ type: "read", requestId, ledgerId, entryIds, fence: false }));
    if (typeof result === "string" || result.type !== "entries") {
      throw new BookKeeperError("ReadFailed", `bookie ${bookie} did not return its entries of ledger ${ledgerId}`);
    }
    return new Set(entryIds.filter((_, i) => isIntact(result.entries[i])));
  }

  get ledgerId(): number {
    return this.#ledger.ledgerId;
  }

  get metadata(): LedgerMetadata {
    return this.#newerMetadata ?? this.#ledger.metadata;
  }

  get lastConfirmed(): number {
    return this.#ledger.lastConfirmed;
  }

  async read(first: number, last: number): Promise<LedgerEntry[]> {
    if (first < 0 || last > this.lastConfirmed) {
      const range = `entries ${first} to ${last} of ledger ${this.ledgerId}`;
      throw new BookKeeperError("NoSuchEntry", `cannot read ${range}: the last entry is ${this.lastConfirmed}`);
    }
    const entries = new Array<LedgerEntry | undefined>(last - first + 1).fill(undefined);
    const batches = new Map<NodeId, Batch>();
    if (this.#skipped !== undefined && this.#losses?.skipsLostEntries !== true) this.#skipped = undefined;
    const holes = this.#skipped ?? this.#ledger.metadata.givenUp;
    for (let entryId = first; entryId <= last; entryId++) {
      if (holes !== undefined && includesId(holes, entryId)) {
        entries[entryId - first] = holeAt(this.ledgerId, entryId);
        continue;
      }
      const replicas = this.#replicas(entryId);
      const batch = batches.get(replicas[0] as NodeId);
      if (batch === undefined) batches.set(replicas[0] as NodeId, { replicas, entryIds: [entryId] });
      else batch.entryIds.push(entryId);
    }
    await Promise.all(Array.from(batches.values(), (batch) => this.#readInto(entries, first, batch)));
    const missing = entries.flatMap((entry, i) => (entry === undefined ? [first + i] : []));
    try {
      await Promise.all(
        missing.map(async (entryId) => {
          entries[entryId - first] = await this.#readAnyCopy(entryId);
        }),
      );
      return entries as LedgerEntry[];
    } catch (error) {
      if (!(error instanceof DamageError) || this.#losses === undefined) throw error;
      const lost = await this.#losses.toSkip(this, [first, last], error);
      if (without(lost, holes ?? []).length === 0) throw error;
      this.#skipped = unionOf([...(holes ?? []), ...lost]);
      return this.read(first, last);
    }
  }

  /** Returns the bookies that store an entry. Slow and unavailable bookies are last. */
  #replicas(entryId: number): NodeId[] {
    const set = readSetOf(this.metadata, entryId);
    if (!set.some((bookie) => this.#pool.link(bookie).slowness > 0)) return set;
    return set.sort((a, b) => this.#pool.link(a).slowness - this.#pool.link(b).slowness);
  }

  /** Reads many entries with one request. Skips the entries that the first response lacks. */
  async #readInto(entries: (LedgerEntry | undefined)[], first: number, batch: Batch): Promise<void> {
    const { entryIds } = batch;
    const result = await this.#firstResult(batch);
    if (typeof result === "string" || result.type !== "entries") return;
    for (let i = 0; i < entryIds.length; i++) {
      const entry = result.entries[i];
      if (isIntact(entry)) entries[(entryIds[i] as number) - first] = entry;
    }
  }

  /**
   * Sends a request to the next bookie whenever the previous one is late. A late response still counts. On a busy
   * machine, every response is late, and discarding it would only add more work. For the same reason, skips
   * overloaded bookies.
   */
  #firstResult({ replicas, entryIds }: Batch): Promise<CallResult> {
    const ledgerId = this.ledgerId;
    return new Promise((resolve) => {
      let answered = false;
      const attemptsLeft = Array.from({ length: ROUNDS }, () => replicas).flat();
      const ask = (place: number): void => {
        const link = this.#pool.link(attemptsLeft.splice(place, 1)[0] as NodeId);
        const call = link.call((requestId) => ({ type: "read", requestId, ledgerId, entryIds, fence: false }));
        void call.then((result) => {
          answered = true;
          resolve(result);
        });
        link.whenLate(call, () => {
          if (answered || attemptsLeft.length === 0) return "none";
          const next = attemptsLeft.findIndex((bookie) => this.#pool.link(bookie).admitSpeculativeRead());
          if (next < 0) return "wait";
          ask(next);
          return "sent";
        });
      };
      ask(0);
    });
  }

  async #readAnyCopy(entryId: number): Promise<LedgerEntry> {
    const before = this.metadata;
    const found = await this.#firstCopy(entryId);
    if (!(found instanceof Map)) return found;
    await this.#refreshMetadata();
    const again = this.metadata === before ? found : await this.#firstCopy(entryId);
    if (!(again instanceof Map)) return again;
    throw noReadableCopy(this.ledgerId, entryId, again);
  }

  /**
   * Requests an entry from one bookie after another. Continues with the next bookie as soon as a bookie has no intact
   * copy or is slow. Returns the first intact copy, or the last failure of each bookie.
   */
  #firstCopy(entryId: number): Promise<LedgerEntry | Failures> {
    const replicas = this.#replicas(entryId);
    const lacking = new Set<NodeId>();
    const failures: Failures = new Map();
    let asked = 0;
    let answered = 0;
    let found = false;
    return new Promise((resolve) => {
      const accept = (bookie: NodeId, copy: Copy): void => {
        answered++;
        if (typeof copy !== "string") {
          if (!found) resolve(copy);
          found = true;
          for (const other of lacking) this.#restore(other, copy);
          lacking.clear();
          return;
        }
        if (copy !== "ReadFailed") lacking.add(bookie);
        failures.set(bookie, copy);
        if (found) return;
        if (asked < replicas.length) askNext();
        else if (answered === asked) resolve(failures);
      };
      const askNext = (): void => {
        const place = ++asked;
        const bookie = replicas[(place - 1) % replicas.length] as NodeId;
        const copy = this.#copyOf(bookie, entryId);
        void copy.then((result) => accept(bookie, result));
        this.#pool.link(bookie).whenLate(copy, () => {
          // Ask each bookie a second time after the first round, because its response may have been lost.
          if (found || asked !== place || asked >= ROUNDS * replicas.length) return "none";
          askNext();
          return "sent";
        });
      };
      askNext();
    });
  }

  async #copyOf(bookie: NodeId, entryId: number): Promise<Copy> {
    const ledgerId = this.ledgerId;
    const result = await this.#pool
      .link(bookie)
      .call((requestId) => ({ type: "read", requestId, ledgerId, entryIds: [entryId], fence: false }));
    if (typeof result === "string" || result.type !== "entries") return "ReadFailed";
    // Treat an entry that the bookie cannot read from its disk as damaged.
    if (result.code !== "Ok") return result.code === "StorageFailed" ? "DigestMismatch" : "ReadFailed";
    const entry = result.entries[0];
    if (entry === undefined) return "NoSuchEntry";
    return isIntact(entry) ? entry : "DigestMismatch";
  }

  /**
   * Sends an entry to a bookie that should have a copy but does not. If the ledger is open, the writer's copy may still
   * be on its way.
   */
  #restore(bookie: NodeId, entry: LedgerEntry): void {
    if (this.metadata.state !== "CLOSED") return;
    this.#pool.statistics.repairedEntries++;
    // Do not wait for a response. If this request fails, the next read of the entry tries again.
    void this.#pool.link(bookie).call((requestId) => ({ type: "add", requestId, entries: [entry], recovery: true }));
  }

  async #refreshMetadata(): Promise<void> {
    if (this.#readMetadata === undefined) return;
    try {
      const now = await this.#readMetadata();
      if (JSON.stringify(now.fragments) !== JSON.stringify(this.metadata.fragments)) this.#newerMetadata = now;
    } catch (error) {
      // Ignore the error. The read then fails with the reasons from the bookies, which are more helpful.
      if (!(error instanceof BookKeeperError)) throw error;
    }
  }
}

function holeAt(ledgerId: number, entryId: number): LedgerEntry {
  return { ledgerId, entryId, lac: -1, lengthBytes: 0, crc32c: 0, payload: HOLE };
}

function isIntact(entry: LedgerEntry | undefined): entry is LedgerEntry {
  return entry !== undefined && digest.matches(entry);
}

/**
 * Creates the error for an entry without a readable copy. If the reasons differ, the code is `DigestMismatch` if any
 * copy is damaged, and otherwise `ReadFailed`.
 */
function noReadableCopy(ledgerId: number, entryId: number, failures: Failures): BookKeeperError {
  const all = [...failures.values()];
  const code = (["DigestMismatch", "ReadFailed"] as const).find((one) => all.includes(one)) ?? "NoSuchEntry";
  const reasons = Array.from(failures, ([bookie, failure]) => `bookie ${bookie} ${REASONS[failure]}`)
    .sort()
    .join(", ");
  const Failure = all.includes("ReadFailed") ? BookKeeperError : DamageError;
  return new Failure(code, `cannot read entry ${entryId} of ledger ${ledgerId}: ${reasons}`);
}
