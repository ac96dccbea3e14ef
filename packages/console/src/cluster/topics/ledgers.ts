import type { InternalStats } from "@pulsewire/client/admin";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import { ledgerSizes } from "@pulsewire/workbench/topics/positions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type Answer, useAnswer } from "../access/use-answer.ts";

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
  /** The number of copies of each entry. Undefined if the cluster does not say. */
  readonly copies: number | undefined;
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

/** Returns the ledgers of a topic, oldest first. */
export function storedLedgers(stats: InternalStats): StoredLedger[] {
  const sizes = ledgerSizes(stats);
  return stats.ledgers.map((ledger, index) => {
    const metadata = String(ledger.metadata ?? "");
    const isOpen = index === stats.ledgers.length - 1 && stats.state === "LedgerOpened";
    const copies = /writeQuorumSize=(\d+)/.exec(metadata)?.[1];
    return {
      ledgerId: ledger.ledgerId,
      entries: sizes[index]?.entries ?? 0,
      sizeBytes: isOpen ? stats.currentLedgerSize : ledger.size,
      isOpen,
      isOffloaded: ledger.offloaded,
      isUnderReplicated: ledger.underReplicated === true,
      copies: copies === undefined ? undefined : Number(copies),
      fragments: fragmentsIn(metadata),
    };
  });
}

export interface TopicStorage {
  readonly ledgers: readonly StoredLedger[];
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
      const ledgers = storedLedgers(stats);
      const used = ledgers.flatMap(({ fragments }) => fragments.flatMap(({ bookies }) => bookies));
      // Only super users can list the bookies. Others see those that store this topic.
      const all = await admin.bookies.list({ signal }).catch(() => []);
      return { ledgers, cursors: stats.cursors, bookies: [...new Set([...all, ...used])].sort(byNumber) };
    },
    { everyMs: 1000 },
  );
}

function byNumber(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true });
}
