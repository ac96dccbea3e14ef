import { isArchived } from "../offload/offload-error.ts";
import type { LedgerList, LedgerSlot } from "./ledger-list.ts";
import { EARLIEST_POSITION, type Entry, type Position } from "./position.ts";

export interface SearchedLog {
  readonly list: LedgerList;
  readEntry(position: Position): Promise<Entry | undefined>;
}

interface Question {
  /** The search reads and returns only entries after this position. */
  readonly after: Position;
  /** All entries before a matching one must match too. */
  matches(entry: Entry): boolean;
  /** Returns whether the entries of an archived ledger count as matching, or `undefined` if the search needs them. */
  assume(ledger: LedgerSlot): boolean | undefined;
}

/** Returns the position of the last matching entry. All entries before a matching one must match too. */
export async function findNewestMatching(
  log: SearchedLog,
  matches: (entry: Entry) => boolean,
): Promise<Position | undefined> {
  const search = new Search(log, { after: EARLIEST_POSITION, matches, assume: () => undefined });
  await search.bisect();
  return search.found;
}

/** Returns the position of the last entry before a time. Rejects if the time lies within an archived ledger. */
export function findNewestBefore(log: SearchedLog, timeMs: number): Promise<Position | undefined> {
  const open = log.list.slots.find((ledger) => !isClosedBefore(ledger, timeMs));
  return searchByTime(log, timeMs, {
    after: EARLIEST_POSITION,
    assume: (ledger) => (ledger === open && ledger.createdMs < timeMs ? undefined : isClosedBefore(ledger, timeMs)),
  });
}

/** Returns the position of the last entry after a position, and not later than a time. Archived ledgers expire whole. */
export function findNewestExpired(log: SearchedLog, after: Position, timeMs: number): Promise<Position | undefined> {
  const keptFromMs = Math.floor(timeMs) + 1;
  return searchByTime(log, keptFromMs, { after, assume: (ledger) => isClosedBefore(ledger, keptFromMs) });
}

/**
 * Starts in the ledger that was open at the time. Entries usually have the producer's time, which can differ from the
 * broker's. So if the result is at an end of that ledger, the adjacent entry must confirm it.
 */
async function searchByTime(
  log: SearchedLog,
  timeMs: number,
  question: Omit<Question, "matches">,
): Promise<Position | undefined> {
  const search = new Search(log, { ...question, matches: (entry) => entry.timestampMs < timeMs });
  const ledgers = log.list.since(question.after.ledgerId);
  const at = ledgers.findIndex((ledger) => !isClosedBefore(ledger, timeMs));
  const open = ledgers[at];
  if (open !== undefined) {
    await search.bisect(open.startRank, lastRankOf(open));
    await search.probe(lastRankOf(open) + 1);
  }
  // Go back one ledger at a time, because a larger step could read an older ledger than necessary.
  for (let i = (open === undefined ? ledgers.length : at) - 1; i >= 0; i--) {
    const older = ledgers[i] as LedgerSlot;
    await search.probe(lastRankOf(older));
    await search.probe(older.startRank + 1);
    if (search.found !== undefined) break;
  }
  await search.bisect();
  return search.found;
}

function isClosedBefore({ closedAtMs }: LedgerSlot, timeMs: number): boolean {
  return closedAtMs !== undefined && closedAtMs < timeMs;
}

function lastRankOf({ startRank, entries }: LedgerSlot): number {
  return startRank + entries;
}

/** Narrows down the rank of the last matching entry. Ranks can exceed 32 bits, because they count deleted entries too. */
class Search {
  /** The last entry that is known to match. */
  found: Position | undefined;
  readonly #log: SearchedLog;
  readonly #question: Question;
  /** The entries up to this rank match. */
  #low: number;
  /** The entries after this rank do not match. */
  #high: number;

  constructor(log: SearchedLog, question: Question) {
    this.#log = log;
    this.#question = question;
    this.#low = log.list.rank(question.after);
    this.#high = log.list.rank(log.list.lastEntry());
  }

  /** Decides all entries after the rank `from`, up to and including the rank `to`. */
  async bisect(from: number = this.#low, to: number = this.#high): Promise<void> {
    for (;;) {
      const low = Math.max(from, this.#low);
      const high = Math.min(to, this.#high);
      if (low >= high) return;
      await this.probe(low + Math.ceil((high - low) / 2));
    }
  }

  /** Decides the entry with a rank, unless that is already done. */
  async probe(rank: number): Promise<void> {
    // A lost entry matches if the intact entry before it does.
    for (let at = rank; this.#isUndecided(rank); at--) {
      const position = at > this.#low ? this.#log.list.atRank(at) : undefined;
      let entry: Entry | undefined;
      try {
        entry = position && (await this.#log.readEntry(position));
      } catch (error) {
        if (position === undefined || !isArchived(error)) throw error;
        await this.#decideArchived(position.ledgerId, error);
        continue;
      }
      if (entry?.isLost !== true) this.#decide(entry, at, rank);
    }
  }

  /** Decides all entries of a ledger without reading them. Throws the error of the read if that is impossible. */
  async #decideArchived(ledgerId: number, error: unknown): Promise<void> {
    const { list } = this.#log;
    const ledger = list.get(ledgerId);
    // The ledger can have been deleted during the read.
    if (ledger === undefined) return;
    const isMatching = this.#question.assume(ledger);
    if (isMatching === true) return this.#matchesUpTo(Math.min(lastRankOf(ledger), this.#high));
    await this.#askLater(ledger);
    if (this.#low >= lastRankOf(ledger)) return;
    if (isMatching === undefined) throw error;
    this.#high = Math.max(this.#low, ledger.startRank);
  }

  /**
   * Looks for a matching entry in the readable ledgers after an archived one, because all earlier entries then match too.
   * Asks the bookies first. A bucket archives its oldest objects, so a bisection finds the oldest readable ledger.
   */
  async #askLater(archived: LedgerSlot): Promise<void> {
    const later = this.#log.list.since(archived.ledgerId + 1);
    const onBookies = later.findIndex(({ offload }) => offload?.bookkeeperDeleted !== true);
    if (onBookies >= 0) await this.#readFrom(later[onBookies] as LedgerSlot);
    let [from, to] = [0, onBookies < 0 ? later.length : onBookies];
    while (from < to && this.#low < lastRankOf(archived)) {
      const middle = Math.floor((from + to) / 2);
      if ((await this.#readFrom(later[middle] as LedgerSlot)) === "archived") from = middle + 1;
      else to = middle;
    }
  }

  /** Decides the first intact entry from the start of a ledger on. */
  async #readFrom({ startRank }: LedgerSlot): Promise<"archived" | undefined> {
    for (let rank = startRank + 1; this.#isUndecided(rank); rank++) {
      const position = this.#log.list.atRank(rank);
      let entry: Entry | undefined;
      try {
        entry = position && (await this.#log.readEntry(position));
      } catch (error) {
        if (isArchived(error)) return "archived";
        throw error;
      }
      if (entry?.isLost === true) continue;
      this.#decide(entry, rank, rank);
      break;
    }
    return undefined;
  }

  /** Applies an intact entry to the ranks from its own up to `lastRank`, between which all entries are lost. */
  #decide(entry: Entry | undefined, rank: number, lastRank: number): void {
    // Treat an entry that has been deleted in the meantime as a match, so that the search continues after it.
    if (entry === undefined || this.#question.matches(entry)) this.#matchesUpTo(lastRank);
    else this.#high = rank - 1;
  }

  #isUndecided(rank: number): boolean {
    return rank > this.#low && rank <= this.#high;
  }

  #matchesUpTo(rank: number): void {
    this.#low = rank;
    this.found = this.#log.list.atRank(rank) ?? this.found;
  }
}
