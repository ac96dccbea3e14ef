import type { NodeId } from "@pulsewire/runtime";
import { type EntryRanges, without } from "../wire/entry-ranges.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";

/**
 * The number of bookies per ledger (E), of copies per entry (Qw), and of copies needed to acknowledge an entry (Qa).
 */
export interface QuorumSizes {
  ensembleSize: number;
  writeQuorum: number;
  ackQuorum: number;
}

/** A range of entries that are stored on the same bookies. A fragment ends where the next one starts. */
export interface LedgerFragment {
  firstEntryId: number;
  bookies: readonly NodeId[];
}

/** The state of a ledger. `CLOSED` is final. */
export type LedgerState = "OPEN" | "IN_RECOVERY" | "CLOSED";

/** The immutable metadata of a ledger. */
export interface LedgerMetadata extends QuorumSizes {
  readonly state: LedgerState;
  readonly createdMs: number;
  /** Id of the last entry of a closed ledger, or -1 if the ledger is empty. Undefined until the ledger is closed. */
  readonly lastEntryId: number | undefined;
  /** Total payload size of a closed ledger. */
  readonly lengthBytes: number;
  readonly fragments: readonly LedgerFragment[];
  /** The entries of a closed ledger whose loss an operator has accepted. Readers skip them. */
  readonly givenUp?: EntryRanges;
  /** Set if the ledger was closed although later entries may have been confirmed. */
  readonly isCutShort?: true;
  /** Properties set by the client that created the ledger. */
  readonly properties: Readonly<Record<string, string>>;
}

/** Throws `InvalidQuorum` unless E >= Qw >= Qa >= 1. */
export function checkQuorumSizes({ ensembleSize, writeQuorum, ackQuorum }: QuorumSizes): void {
  const fits = ensembleSize >= writeQuorum && writeQuorum >= ackQuorum && ackQuorum >= 1;
  if (fits && [ensembleSize, writeQuorum, ackQuorum].every(Number.isInteger)) return;
  throw new BookKeeperError(
    "InvalidQuorum",
    `ensemble size ${ensembleSize}, write quorum ${writeQuorum} and ack quorum ${ackQuorum} must be integers of at least 1, ` +
      "and each must not exceed the previous one",
  );
}

/** Returns the last fragment, which contains the new entries of an open ledger. */
export function lastFragment(metadata: LedgerMetadata): LedgerFragment {
  const fragment = metadata.fragments.at(-1);
  if (fragment === undefined) throw new BookKeeperError("NoSuchLedger", "the metadata of a ledger has no fragment");
  return fragment;
}

/** Returns the fragment that contains an entry. */
export function fragmentOf(metadata: LedgerMetadata, entryId: number): LedgerFragment {
  const { fragments } = metadata;
  for (let i = fragments.length - 1; i > 0; i--) {
    const fragment = fragments[i] as LedgerFragment;
    if (fragment.firstEntryId <= entryId) return fragment;
  }
  return fragments[0] ?? lastFragment(metadata);
}

/** Returns the bookies that store an entry, in the order of the entry's write quorum. */
export function writeSetOf(metadata: LedgerMetadata, entryId: number): NodeId[] {
  const { bookies } = fragmentOf(metadata, entryId);
  const set: NodeId[] = [];
  for (let i = 0; i < metadata.writeQuorum; i++) set.push(bookies[(entryId + i) % bookies.length] as NodeId);
  return set;
}

/**
 * Returns the bookies that store an entry, in the order in which a reader asks them. If each bookie has all entries, the
 * order never changes, like BookKeeper's sticky reads. Only one bookie then reads the entries ahead from its disk.
 */
export function readSetOf(metadata: LedgerMetadata, entryId: number): NodeId[] {
  const { bookies } = fragmentOf(metadata, entryId);
  return bookies.length === metadata.writeQuorum ? [...bookies] : writeSetOf(metadata, entryId);
}

/** Returns the id of the last entry of a closed ledger that is not given up, or -1. */
export function lastKeptId({ lastEntryId = -1, givenUp = [] }: LedgerMetadata): number {
  return without([[0, lastEntryId]], givenUp).at(-1)?.[1] ?? -1;
}

/** Returns a copy of the metadata with a new last fragment. */
export function withFragment(metadata: LedgerMetadata, fragment: LedgerFragment): LedgerMetadata {
  const before = metadata.fragments.filter((f) => f.firstEntryId < fragment.firstEntryId);
  return { ...metadata, fragments: [...before, fragment] };
}

/**
 * Returns a writer's metadata with updated closed fragments from the metadata store. Auto-recovery may have moved
 * copies of these fragments to other bookies.
 */
export function withMovedCopies(own: LedgerMetadata, stored: LedgerMetadata): LedgerMetadata {
  const last = own.fragments.length - 1;
  const fragments = own.fragments.map((fragment, i) => {
    if (i === last) return fragment;
    return stored.fragments.find((f) => f.firstEntryId === fragment.firstEntryId) ?? fragment;
  });
  return { ...own, fragments };
}

/**
 * Returns a copy of the metadata in which some bookies of a fragment are replaced. Skips a bookie that another client
 * has already replaced.
 */
export function withReplaced(
  metadata: LedgerMetadata,
  before: LedgerFragment,
  after: readonly NodeId[],
): LedgerMetadata {
  const fragments = metadata.fragments.map((fragment) => {
    if (fragment.firstEntryId !== before.firstEntryId) return fragment;
    const bookies = fragment.bookies.map((bookie, i) => (bookie === before.bookies[i] ? (after[i] ?? bookie) : bookie));
    return { ...fragment, bookies };
  });
  return { ...metadata, fragments };
}

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

export function encodeLedgerMetadata(metadata: LedgerMetadata): Uint8Array {
  return utf8.encode(JSON.stringify(metadata));
}

export function decodeLedgerMetadata(bytes: Uint8Array): LedgerMetadata {
  return JSON.parse(fromUtf8.decode(bytes)) as LedgerMetadata;
}
