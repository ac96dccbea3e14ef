import type { InternalStats } from "@pulsewire/client/admin";
import { counted, formatCount } from "@pulsewire/runtime/units";
import {
  cursorOf,
  entryStates,
  keyOf,
  ledgerSizes,
  openRuns,
  type Position,
  parsePosition,
  positionIn,
} from "@pulsewire/workbench/topics/positions";
import { partitionIndex, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { type Held, readHeld, useControl } from "../cluster/access/control.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useExplainedPartition } from "../cluster/subscriptions/use-explanation.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { usePartition } from "../topics/partition-choice.tsx";
import { entryCount } from "../ui/format.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";
import { type Cell, cellsOf } from "./cells.ts";
import { soleHolder } from "./holder.ts";

/** Where a subscription is in its topic: what is acknowledged, who holds what, and what is waiting. */
export function CursorMap({ topic: whole, subscription }: { topic: TopicRef; subscription: string }): ReactNode {
  const { partition: topic, choice } = usePartition(whole, Math.max(0, useExplainedPartition(whole, subscription)));
  const isKnown = useTopic(whole).data !== undefined;
  const isShown = topic.isPersistent && isKnown;
  const { data: stats } = useAnswer(
    ["internal", topic.name],
    ({ admin }, signal) => admin.topics.internalStats(topic.name, { signal }),
    { everyMs: 1000, enabled: isShown },
  );
  const type = useTopic(whole).data?.stats.subscriptions[subscription]?.type;
  // Only a server with faults and time lists what consumers hold, and only for the types that share their entries.
  const isListed = Boolean(useControl(2000).data) && (type === "Shared" || type === "Key_Shared");
  const { data: held = [] } = useAnswer(
    ["held", topic.name, subscription],
    (cluster) => readHeld(cluster, topic.name, subscription),
    { everyMs: 1000, enabled: isShown && isListed },
  );
  if (!isShown || stats === undefined) return null;
  return (
    <>
      {choice !== null && <div className="map">{choice}</div>}
      <Cells topic={topic} stats={stats} subscription={subscription} held={isListed ? held : undefined} />
    </>
  );
}

interface MapProps {
  topic: TopicRef;
  stats: InternalStats;
  subscription: string;
  /** Undefined if the cluster does not list what consumers hold. */
  held: readonly Held[] | undefined;
}

function Cells({ topic, stats, subscription, held: listed }: MapProps): ReactNode {
  const held = listed ?? [];
  const cursor = cursorOf(stats.cursors, subscription);
  const markDelete = parsePosition(cursor?.markDeletePosition ?? "");
  if (cursor === undefined || markDelete === undefined) return null;
  const holders = new Map(held.flatMap(({ entries }, index) => entries.map((entry) => [entry, index] as const)));
  const sizes = ledgerSizes(stats);
  const { cells, perCell } = cellsOf(sizes, cursor, markDelete, holders);
  const waiting = cells.filter(({ state }) => state !== "acknowledged").length;
  if (waiting === 0) return null;
  const blocking = cells.find(({ state }) => state === "blocking");
  const oldest = positionIn(sizes, openRuns(sizes, cursor), 0);
  const isOldest = oldest === undefined || blocking === undefined || keyOf(oldest) === keyOf(blocking.first);
  const holding = held.filter(({ entries }) => entries.length > 0);
  const isRead = listed === undefined && oldest !== undefined && entryStates(cursor)(oldest) === "delivered";
  const first = cells.find(({ state }) => state !== "acknowledged");
  const shown = cells.map((cell): Cell => (isRead && cell === first ? { ...cell, state: "blocking" } : cell));
  return (
    <div className="map">
      {isRead && <OldestEntry topic={topic} subscription={subscription} oldest={oldest} />}
      {blocking !== undefined && (
        <p className="why">
          <span>
            <b>{held[blocking.holder ?? 0]?.consumer}</b> holds {isOldest ? `the ${oldestIn(topic)},` : "the entry"}{" "}
            <span className="mono">{keyOf(blocking.first)}</span>.{" "}
            {!isOldest && `Older entries, from ${keyOf(oldest)} on, are not delivered yet. `}
            {holdingText(holding)}
          </span>
          <ShowMessage topic={topic} position={blocking.first} />
        </p>
      )}
      <div
        className="cells"
        role="img"
        aria-label={`Map of ${subscription}: ${counted(waiting, "cell")} not acknowledged`}
      >
        {shown.map((cell) => (
          <i key={keyOf(cell.first)} className={classOf(cell)} title={`${keyOf(cell.first)} ${cell.state}`} />
        ))}
      </div>
      <Legend held={held} cells={shown} perCell={perCell} />
    </div>
  );
}

/** Names the oldest unacknowledged entry, and its consumer as far as Pulsar's statistics tell it. */
function OldestEntry({
  topic,
  subscription,
  oldest,
}: {
  topic: TopicRef;
  subscription: string;
  oldest: Position;
}): ReactNode {
  const stats = useTopic(topic).data?.stats.subscriptions[subscription];
  if (stats === undefined) return null;
  const holder = soleHolder(stats);
  const entry = <span className="mono">{keyOf(oldest)}</span>;
  return (
    <p className="why">
      {holder ? (
        <span>
          <b>{holder}</b> holds the {oldestIn(topic)}, {entry}.
        </span>
      ) : (
        <span>
          The {oldestIn(topic)} is {entry}.
          {stats.consumers.length > 0 && " The cluster's statistics do not say which consumer holds it, if any."}
        </span>
      )}
      <ShowMessage topic={topic} position={oldest} />
    </p>
  );
}

function oldestIn({ name }: TopicRef): string {
  return `oldest unacknowledged entry${partitionIndex(name) < 0 ? "" : ` of partition ${partitionIndex(name)}`}`;
}

function ShowMessage({ topic, position }: { topic: TopicRef; position: Position }): ReactNode {
  const message = `${keyOf(position)}:${partitionIndex(topic.name)}`;
  return (
    <ViewLink className="button" view={topicView(topic, "messages", { message, back: "10000" })}>
      Show message
    </ViewLink>
  );
}

function holdingText(holding: readonly Held[]): string {
  const entries = holding.reduce((sum, held) => sum + held.entries.length, 0);
  return `${counted(holding.length, "consumer")} ${holding.length === 1 ? "holds" : "hold"} ${entryCount(entries)}.`;
}

function classOf({ state, holder = 0 }: Cell): string {
  return state === "held" ? `held w${(holder % 3) + 1}` : state;
}

function Legend({
  held,
  cells,
  perCell,
}: {
  held: readonly Held[];
  cells: readonly Cell[];
  perCell: number;
}): ReactNode {
  const states = new Set(cells.map(({ state }) => state));
  return (
    <div className="legend">
      <span>
        <i className="acknowledged" />
        acknowledged
      </span>
      {(states.has("held") || states.has("blocking") ? held.slice(0, 3) : []).map(({ consumer }, index) => (
        <span key={consumer}>
          <i className={`held w${index + 1}`} />
          {consumer}
        </span>
      ))}
      {states.has("blocking") && (
        <span>
          <i className="blocking" />
          {held.length > 0 ? "oldest held" : "oldest unacknowledged"}
        </span>
      )}
      {states.has("delivered") && (
        <span>
          <i className="delivered" />
          delivered
        </span>
      )}
      <span>
        <i />
        not delivered
      </span>
      {perCell > 1 && <span>Each cell shows {formatCount(perCell)} entries</span>}
    </div>
  );
}
