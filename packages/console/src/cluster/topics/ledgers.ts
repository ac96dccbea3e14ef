import type { InternalStats } from "@pulsewire/client/admin";
import { COMPACTION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import { cursorOf, ledgerSizes, parsePosition } from "@pulsewire/workbench/topics/positions";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type Answer, useAnswer } from "../access/use-answer.ts";

const UNDER_REPLICATED_PATH = "/api/v1/autorecovery/list_under_replicated_ledger";

/** Entries that are stored on the same bookies. */
export interface Fragment {
  readonly firstEntryId: number;
  readonly bookies: readonly string[];
}

/** A ledger with the places of its copies. */
export interface StoredLedger {
  readonly ledgerId: number;
  readonly entries: number;
  readonly sizeBytes: number;
  readonly isOpen: boolean;
  readonly isOffloaded: boolean;
  readonly isUnderReplicated: boolean;
  /** The number of bookies, of copies of each entry, and of copies that confirm it. Undefined if the cluster does not say. */
  readonly quorums: { readonly ensemble: number; readonly write: number; readonly ack: number } | undefined;
  /** The id of the last confirmed entry, or -1. */
  readonly lastConfirmed: number;
  /** The number of entries that the broker has accepted after that one. */
  readonly waiting: number;
  readonly fragments: readonly Fragment[];
}

/** Parses the fragments in the metadata of a ledger, such as `ensembles={0=[a:3181, b:3181], 7=[a:3181, c:3181]}`. */
export function fragmentsIn(metadata: string): Fragment[] {
  const [, ensembles = ""] = /ensembles=\{(.*?\])\}/.exec(metadata) ?? [];
  return [...ensembles.matchAll(/(\d+)=\[([^\]]*)\]/g)].map(([, first, bookies = ""]) => ({
    firstEntryId: Number(first),
    bookies: bookies.split(",").map((bookie) => bookie.trim()),
  }));
}

function quorumsIn(metadata: string): StoredLedger["quorums"] {
  const sizeOf = (name: string): number => Number(new RegExp(`\\b${name}Size=(\\d+)`).exec(metadata)?.[1]);
  const quorums = { ensemble: sizeOf("ensemble"), write: sizeOf("writeQuorum"), ack: sizeOf("ackQuorum") };
  return Object.values(quorums).some(Number.isNaN) ? undefined : quorums;
}

/**
 * Returns the ledgers of a topic, oldest first.
 * @param underReplicated The ids of the ledgers for which auto-recovery has found missing copies.
 */
export function storedLedgers(stats: InternalStats, underReplicated: readonly number[] = []): StoredLedger[] {
  const sizes = ledgerSizes(stats);
  const last = parsePosition(stats.lastConfirmedEntry);
  return stats.ledgers.map((ledger, index) => {
    const metadata = String(ledger.metadata ?? "");
    const isOpen = index === stats.ledgers.length - 1 && stats.state === "LedgerOpened";
    const entries = sizes[index]?.entries ?? 0;
    // Pulsar counts the entries of the open ledger before they are confirmed.
    const otherwise = isOpen ? -1 : entries - 1;
    return {
      ledgerId: ledger.ledgerId,
      entries,
      sizeBytes: isOpen ? stats.currentLedgerSize : ledger.size,
      isOpen,
      isOffloaded: ledger.offloaded,
      isUnderReplicated: underReplicated.includes(ledger.ledgerId),
      quorums: quorumsIn(metadata),
      lastConfirmed: last?.ledgerId === ledger.ledgerId ? last.entryId : otherwise,
      waiting: isOpen ? Number(stats.pendingAddEntriesCount ?? 0) : 0,
      fragments: fragmentsIn(metadata),
    };
  });
}

export function fragmentOf({ fragments }: Pick<StoredLedger, "fragments">, entryId: number): Fragment | undefined {
  return fragments.findLast(({ firstEntryId }) => firstEntryId <= entryId);
}

/** Returns the bookies to which BookKeeper writes an entry: consecutive ones of its fragment, from the one at the entry's id. */
export function bookiesOfEntry(ledger: Pick<StoredLedger, "fragments" | "quorums">, entryId: number): string[] {
  const bookies = fragmentOf(ledger, entryId)?.bookies ?? [];
  const length = Math.min(ledger.quorums?.write ?? 0, bookies.length);
  return Array.from({ length }, (_, i) => bookies[(entryId + i) % bookies.length] as string);
}

export interface TopicStorage {
  readonly ledgers: readonly StoredLedger[];
  /** The cursors that keep entries, which those of readers do not. */
  readonly cursors: InternalStats["cursors"];
  /** All bookies of the cluster, in order. */
  readonly bookies: readonly string[];
}

/** Returns where a topic or partition is stored. */
export function useStorage({ name }: TopicRef): Answer<TopicStorage> {
  return useAnswer(
    ["storage", name],
    async ({ admin }, signal) => {
      const path = `${adminPath(name)}/internalStats`;
      const stats = await admin.request<InternalStats>("GET", path, { query: { metadata: true }, signal });
      // Pulsar sets this flag for healthy ledgers too, so auto-recovery must confirm it.
      // The request fails on Pulsar's brokers, for ordinary users, and if the list is empty.
      const underReplicated = stats.ledgers.some((ledger) => ledger.underReplicated === true)
        ? await admin.request<number[]>("GET", UNDER_REPLICATED_PATH, { signal }).catch(() => [])
        : [];
      const ledgers = storedLedgers(stats, underReplicated);
      const used = ledgers.flatMap(({ fragments }) => fragments.flatMap(({ bookies }) => bookies));
      // Only super users can list the bookies. Others see those that store this topic.
      const all = await admin.bookies.list({ signal }).catch(() => []);
      const subscriptions = subscriptionsIn(await admin.topics.stats(name, { signal }));
      const own = [...subscriptions.keys(), COMPACTION_CURSOR].map((key) => cursorOf(stats.cursors, key));
      const keeping = Object.entries(stats.cursors).filter(
        ([key, one]) => own.includes(one) || key.startsWith("pulsar."),
      );
      return { ledgers, cursors: Object.fromEntries(keeping), bookies: [...new Set([...all, ...used])].sort(byNumber) };
    },
    { everyMs: 1000 },
  );
}

function byNumber(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true });
}
