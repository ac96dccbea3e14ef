import type { InternalStats, TopicStats } from "@pulsewire/client/admin";
import type { Position } from "./tally.ts";

/** Where the topic is, according to its stats and the metadata of its ledgers. */
export interface Placement {
  /** The id of the broker that owns the topic. */
  readonly owner: string;
  /** The ledger that takes the new orders. */
  readonly ledgerId: number | undefined;
  /** The ids of the bookies on which that ledger continues. */
  readonly ensemble: readonly string[];
  /** The number of orders that the subscription has not acknowledged. */
  readonly backlog: number;
  /** The only worker that gets orders, on an Exclusive or a Failover subscription. */
  readonly activeWorker: string | undefined;
  /** Returns the ids of the bookies to which an entry was written. */
  bookiesOf(position: Position): string[];
}

export function placementIn({ ownerBroker = "", subscriptions }: TopicStats, { ledgers }: InternalStats): Placement {
  const last = ledgers.at(-1);
  const { billing } = subscriptions;
  return {
    owner: ownerBroker,
    ledgerId: last?.ledgerId,
    ensemble: fragmentsIn(String(last?.metadata)).at(-1)?.bookies ?? [],
    backlog: billing?.msgBacklog ?? 0,
    activeWorker: (billing?.activeConsumerName as string | undefined) || undefined,
    bookiesOf({ ledgerId, entryId }) {
      const metadata = String(ledgers.find((ledger) => ledger.ledgerId === ledgerId)?.metadata);
      const bookies = fragmentsIn(metadata).findLast(({ firstEntryId }) => firstEntryId <= entryId)?.bookies ?? [];
      // BookKeeper writes an entry to consecutive bookies, from the one at the entry's id.
      const copies = Number(/writeQuorumSize=(\d+)/.exec(metadata)?.[1]);
      return bookies.slice(0, copies).map((_, i) => bookies[(entryId + i) % bookies.length] as string);
    },
  };
}

/** Parses text such as `ensembles={0=[a:3181, b:3181], 7=[a:3181, c:3181]}`. */
function fragmentsIn(metadata: string): { firstEntryId: number; bookies: string[] }[] {
  return [...metadata.matchAll(/(\d+)=\[([^\]]*)\]/g)].map(([, first, bookies = ""]) => ({
    firstEntryId: Number(first),
    bookies: bookies.split(", "),
  }));
}
