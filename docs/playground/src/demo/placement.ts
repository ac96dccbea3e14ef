import type { InternalStats, TopicStats } from "@pulsewire/client/admin";
import { bookiesOfEntry, storedLedgers } from "../../../../packages/console/src/cluster/topics/ledgers.ts";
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

export function placementIn({ ownerBroker = "", subscriptions }: TopicStats, internalStats: InternalStats): Placement {
  const ledgers = storedLedgers(internalStats);
  const last = ledgers.at(-1);
  const { billing } = subscriptions;
  return {
    owner: ownerBroker,
    ledgerId: last?.ledgerId,
    ensemble: last?.fragments.at(-1)?.bookies ?? [],
    backlog: billing?.msgBacklog ?? 0,
    activeWorker: (billing?.activeConsumerName as string | undefined) || undefined,
    bookiesOf({ ledgerId, entryId }) {
      const ledger = ledgers.find((one) => one.ledgerId === ledgerId);
      return ledger === undefined ? [] : bookiesOfEntry(ledger, entryId);
    },
  };
}
