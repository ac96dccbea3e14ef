import { comparePositions, parsePosition } from "@pulsewire/workbench/topics/positions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useControl } from "../cluster/access/control.ts";
import { type Fragment, type StoredLedger, type TopicStorage, useStorage } from "../cluster/topics/ledgers.ts";
import { usePartition } from "../topics/partition-choice.tsx";
import { bytes, count, countOf } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";

/** Number of ledgers that are drawn. The oldest ones are summed up. */
const LEDGERS_MAX = 60;

/** A topic as it is stored: its ledgers, their fragments, and the bookies that have copies. */
export function StoragePanel({ topic }: { topic: TopicRef }): ReactNode {
  const { partition, choice } = usePartition(topic);
  return (
    <Loaded answer={useStorage(partition)} what="The storage of the topic">
      {(storage) => (
        <section className="card" aria-label="Ledgers">
          <header>
            <h2>{countOf(storage.ledgers.length, "ledger")}</h2>
            {choice}
            <span className="soft">{pinnedText(storage)}</span>
          </header>
          <Ledgers storage={storage} />
          <Legend storage={storage} />
        </section>
      )}
    </Loaded>
  );
}

/** Says which subscription keeps the oldest ledger from being deleted. */
export function pinnedText({ ledgers, cursors }: Pick<TopicStorage, "ledgers" | "cursors">): string {
  const places = Object.entries(cursors).flatMap(([name, { markDeletePosition }]) => {
    const position = parsePosition(markDeletePosition);
    return position === undefined ? [] : [{ name, position }];
  });
  const [slowest] = places.sort((a, b) => comparePositions(a.position, b.position));
  if (slowest === undefined) return "No subscription needs these messages.";
  const { ledgerId, entryId } = slowest.position;
  const pinned = ledgers.filter((l) => l.ledgerId > ledgerId || (l.ledgerId === ledgerId && entryId + 1 < l.entries));
  if (pinned.length === 0) return "All subscriptions have acknowledged everything.";
  return `The subscription ${slowest.name} still needs ${pinned.length === ledgers.length ? "all of them" : `the last ${count(pinned.length)}`}.`;
}

function Ledgers({ storage: { ledgers, bookies } }: { storage: TopicStorage }): ReactNode {
  const down = useDownBookies(bookies);
  const shown = ledgers.slice(-LEDGERS_MAX);
  const left = ledgers.length - shown.length;
  return (
    <ul className="ledgers">
      {left > 0 && <li className="ledger cold">{countOf(left, "older ledger")}</li>}
      {shown.map((ledger) => (
        <li
          key={ledger.ledgerId}
          className={`ledger ${ledger.isOpen ? "open" : ""} ${ledger.isOffloaded ? "cold" : ""}`}
        >
          <LedgerText ledger={ledger} />
          {ledger.fragments.map((fragment) => (
            <FragmentRow key={fragment.firstEntryId} fragment={fragment} bookies={bookies} down={down} />
          ))}
        </li>
      ))}
    </ul>
  );
}

function LedgerText({ ledger }: { ledger: StoredLedger }): ReactNode {
  const state = ledger.isOffloaded ? "offloaded" : ledger.isOpen ? "open" : "closed";
  return (
    <p>
      <b>Ledger {ledger.ledgerId}</b>{" "}
      <span className="soft">
        · {state} · {ledger.entries === 1 ? "1 entry" : `${count(ledger.entries)} entries`} · {bytes(ledger.sizeBytes)}
      </span>
      {ledger.isUnderReplicated && <span className="bad"> · copies are missing</span>}
    </p>
  );
}

interface FragmentRowProps {
  fragment: Fragment;
  bookies: readonly string[];
  down: ReadonlySet<string>;
}

function FragmentRow({ fragment: { firstEntryId, bookies: copies }, bookies, down }: FragmentRowProps): ReactNode {
  const text = `From entry ${firstEntryId} on ${copies.join(", ")}`;
  return (
    <div className="fragment" role="img" aria-label={text} title={text}>
      {bookies.map((bookie) => (
        <i key={bookie} className={copies.includes(bookie) ? (down.has(bookie) ? "missing" : "on") : ""} />
      ))}
    </div>
  );
}

/** Returns the bookies that do not run. Only Pulsewire's server says this. */
function useDownBookies(bookies: readonly string[]): ReadonlySet<string> {
  const { data } = useControl(2000);
  return new Set(bookies.filter((id) => data?.stoppedBookies.includes(id)));
}

function Legend({ storage: { bookies, ledgers } }: { storage: TopicStorage }): ReactNode {
  const down = useDownBookies(bookies);
  const copies = ledgers.at(-1)?.copies;
  if (ledgers.every(({ fragments }) => fragments.length === 0)) {
    return <p className="legend">This cluster does not say which bookies store the ledgers.</p>;
  }
  return (
    <div className="legend">
      <span>
        Bookies from left to right: <span className="mono">{bookies.join(", ")}</span>
      </span>
      <span>
        <i className="on" />
        has {copies === undefined ? "copies" : `some of the ${copies} copies of each entry`}
      </span>
      {down.size > 0 && (
        <span>
          <i className="missing" />
          does not run
        </span>
      )}
    </div>
  );
}
