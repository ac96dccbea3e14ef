import type { NodeId } from "@pulsewire/runtime";
import {
  appendId,
  type EntryRange,
  type EntryRanges,
  idsOf,
  includesId,
  unionOf,
  without,
} from "../wire/entry-ranges.ts";
import type { LedgerCopy } from "../wire/ledger-copy.ts";
import { type LedgerMetadata, lastFragment, writeSetOf } from "./ledger-metadata.ts";

/** What all copies of a ledger amount to. */
export interface LedgerVerdict {
  /** The last entry of a closed ledger, or the entry at which an open one can be closed. */
  readonly lastEntryId: number;
  /** Whether entries after `lastEntryId` may have been confirmed, and have left no trace. */
  readonly isEndUnknown: boolean;
  /** The entries without an intact copy, except for those that are given up. */
  readonly lost: EntryRanges;
  /** The entries that a bookie should have, and can get from another one. An ordinary crash also leaves some. */
  readonly lacking: ReadonlyMap<NodeId, EntryRanges>;
}

/** Compares the copies of a ledger with its metadata. A bookie that is missing from `copies` counts as lost. */
export function judgeLedger(metadata: LedgerMetadata, copies: ReadonlyMap<NodeId, LedgerCopy>): LedgerVerdict {
  const intact = unionOf([...copies.values()].flatMap((copy) => copy.intact));
  const end = endOf(metadata, copies, intact);
  const needed = without([[0, end.lastEntryId]], metadata.givenUp ?? []);
  const lost = without(needed, intact);
  const readable = without(needed, lost);
  const lacking = new Map<NodeId, EntryRanges>();
  for (const bookie of new Set(metadata.fragments.flatMap(({ bookies }) => bookies))) {
    const ids: EntryRange[] = [];
    for (const id of idsOf(without(readable, copies.get(bookie)?.intact ?? []))) {
      if (writeSetOf(metadata, id).includes(bookie)) appendId(ids, id);
    }
    if (ids.length > 0) lacking.set(bookie, ids);
  }
  return { ...end, lost, lacking };
}

export function hasLoss({ lost, isEndUnknown }: LedgerVerdict): boolean {
  return isEndUnknown || lost.length > 0;
}

/**
 * Returns the metadata that closes a ledger at the end of its verdict, and gives up its lost entries.
 * @param lengthBytes The length in the last intact entry. A closed ledger keeps its own.
 */
export function closedBy(metadata: LedgerMetadata, verdict: LedgerVerdict, lengthBytes: number): LedgerMetadata {
  const { lastEntryId, lost, isEndUnknown } = verdict;
  const closed: LedgerMetadata =
    metadata.state === "CLOSED"
      ? metadata
      : { ...metadata, state: "CLOSED", lastEntryId, lengthBytes, ...(isEndUnknown && { isCutShort: true }) };
  return lost.length === 0 ? closed : { ...closed, givenUp: unionOf([...(metadata.givenUp ?? []), ...lost]) };
}

/** An open ledger ends before the first entry that so many bookies never had that it cannot have been confirmed. */
function endOf(
  metadata: LedgerMetadata,
  copies: ReadonlyMap<NodeId, LedgerCopy>,
  intact: EntryRanges,
): Pick<LedgerVerdict, "lastEntryId" | "isEndUnknown"> {
  if (metadata.state === "CLOSED") return { lastEntryId: metadata.lastEntryId ?? -1, isEndUnknown: false };
  const all = [...copies.values()];
  const confirmed = Math.max(lastFragment(metadata).firstEntryId - 1, ...all.map(({ lac }) => lac));
  const lastSeen = Math.max(intact.at(-1)?.[1] ?? -1, ...all.map(({ damaged }) => damaged.at(-1)?.[1] ?? -1));
  for (let id = confirmed + 1; ; id++) {
    if (includesId(intact, id)) continue;
    const witnesses = writeSetOf(metadata, id).filter((bookie) => {
      const copy = copies.get(bookie);
      return copy !== undefined && !copy.isInLimbo && !includesId(copy.damaged, id);
    });
    const isUnconfirmed = witnesses.length > metadata.writeQuorum - metadata.ackQuorum;
    if (isUnconfirmed || id > lastSeen) return { lastEntryId: id - 1, isEndUnknown: !isUnconfirmed };
  }
}
