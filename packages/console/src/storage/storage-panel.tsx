import { COMPACTION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { counted, formatBytes, formatCount } from "@pulsewire/runtime/units";
import { comparePositions, parsePosition } from "@pulsewire/workbench/topics/positions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { type Fragment, type StoredLedger, type TopicStorage, useStorage } from "../cluster/topics/ledgers.ts";
import { usePartition } from "../topics/partition-choice.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { useViewState } from "../views/view-state.tsx";
import { useDownBookies } from "./down-bookies.ts";
import { EntryGrid } from "./entry-grid.tsx";

/** Number of ledgers that are drawn. The oldest ones are summed up. */
const LEDGERS_MAX = 60;

/** A topic as it is stored: its ledgers, their fragments, and the bookies that have copies. */
export function StoragePanel({ topic }: { topic: TopicRef }): ReactNode {
  const { partition, choice } = usePartition(topic);
  return (
    <Loaded answer={useStorage(partition)} what="The storage of the topic">
      {(storage) => <Storage storage={storage} choice={choice} />}
    </Loaded>
  );
}

function Storage({ storage, choice }: { storage: TopicStorage; choice: ReactNode }): ReactNode {
  const down = useDownBookies();
  const [chosen, choose] = useViewState("ledger");
  const placed = storage.ledgers.filter(isPlaced);
  const drawn =
    placed.find(({ ledgerId }) => String(ledgerId) === chosen) ??
    placed.findLast(({ lastConfirmed, waiting }) => lastConfirmed >= 0 || waiting > 0) ??
    placed.at(-1);
  return (
    <>
      {drawn !== undefined && <EntryGrid ledger={drawn} down={down} choice={choice} />}
      <section className="card" aria-label="Ledgers">
        <header>
          <h2>{counted(storage.ledgers.length, "ledger")}</h2>
          {drawn === undefined && choice}
          <span className="soft">{pinnedText(storage)}</span>
        </header>
        <Ledgers storage={storage} down={down} chosen={chosen} choose={choose} />
        <Legend storage={storage} down={down} />
      </section>
    </>
  );
}

/** Returns whether the cluster says where the entries of a ledger are. The bookies delete a ledger after its offload. */
function isPlaced({ fragments, quorums }: StoredLedger): boolean {
  return fragments.length > 0 && quorums !== undefined;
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
  const first = ledgers.findIndex(
    (l) => l.ledgerId >= ledgerId && l.entries > (l.ledgerId === ledgerId ? entryId + 1 : 0),
  );
  if (first < 0) return "All subscriptions have acknowledged everything.";
  const needed = first === 0 ? "all of them" : `the last ${formatCount(ledgers.length - first)}`;
  if (slowest.name === COMPACTION_CURSOR) return `Compaction needs ${needed} until its next run.`;
  if (slowest.name === "pulsar.dedup") return `Deduplication needs ${needed} until its next snapshot.`;
  return `The subscription ${slowest.name} still needs ${needed}.`;
}

interface LedgersProps {
  storage: TopicStorage;
  down: ReadonlySet<string>;
  /** The id of the ledger whose entries are drawn. If it is empty, they are those of the newest ledger. */
  chosen: string;
  choose: (ledgerId: string) => void;
}

function Ledgers({ storage: { ledgers, bookies }, down, chosen, choose }: LedgersProps): ReactNode {
  const shown = ledgers.slice(-LEDGERS_MAX);
  const left = ledgers.length - shown.length;
  return (
    <ul className="ledgers">
      {left > 0 && <li className="ledger cold">{counted(left, "older ledger")}</li>}
      {shown.map((ledger) => (
        <li
          key={ledger.ledgerId}
          className={`ledger ${ledger.isOpen ? "open" : ""} ${ledger.isOffloaded ? "cold" : ""}`}
        >
          <LedgerText ledger={ledger} />
          {ledger.fragments.map((fragment) => (
            <FragmentRow key={fragment.firstEntryId} fragment={fragment} bookies={bookies} down={down} />
          ))}
          {isPlaced(ledger) && (
            <button
              type="button"
              aria-pressed={chosen === String(ledger.ledgerId)}
              onClick={() => choose(chosen === String(ledger.ledgerId) ? "" : String(ledger.ledgerId))}
            >
              Entries<span className="hidden"> of ledger {ledger.ledgerId}</span>
            </button>
          )}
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
        · {state} · {counted(ledger.entries, "entry", "entries")} · {formatBytes(ledger.sizeBytes)}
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
      <span className="soft">from {formatCount(firstEntryId)}</span>
      {bookies.map((bookie) => (
        <i key={bookie} className={copies.includes(bookie) ? (down.has(bookie) ? "missing" : "on") : ""} />
      ))}
    </div>
  );
}

function Legend({ storage: { bookies, ledgers }, down }: Pick<LedgersProps, "storage" | "down">): ReactNode {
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
        stores entries of this fragment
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
