import { formatCount, formatDuration } from "@pulsewire/runtime/units";
import { type QueueStatus, troublesOf } from "@pulsewire/workbench/queues/queue";
import type { ReactNode } from "react";
import { problemOf } from "../cluster/access/problem.ts";
import type { ListedQueue } from "../cluster/queues/use-looks.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { queuePath, ViewLink } from "../views/view-state.tsx";
import { Troubles } from "./troubles.tsx";

/** Returns the estimated age of the oldest waiting job, such as `≈ 3 min 20 s`. */
export function oldestText({ oldestWaitingMs: ms, waiting }: QueueStatus): string {
  if (waiting === 0) return "–";
  return ms === undefined ? "unknown" : `≈ ${formatDuration(Math.round(ms / 1000) * 1000)}`;
}

function countColumn(title: string, count: (status: QueueStatus) => number, isExtra = true): Column<ListedQueue> {
  const cell = ({ look }: ListedQueue): ReactNode =>
    look && <span className={count(look.status) === 0 ? "faint" : ""}>{formatCount(count(look.status))}</span>;
  return { title, isNumber: true, isExtra, cell };
}

const COLUMNS: readonly Column<ListedQueue>[] = [
  {
    title: "Queue",
    cell: ({ queue }) => (
      <ViewLink view={{ path: queuePath(queue) }} title={queue.name} className="whole-row queue-name">
        {queue.namespace !== "public/default" && <span className="soft">{queue.namespace}/</span>}
        <wbr />
        {queue.localName}
      </ViewLink>
    ),
  },
  { title: "State", cell: (row) => <State {...row} /> },
  countColumn("Waiting", ({ waiting }) => waiting, false),
  countColumn("Running", ({ running }) => running),
  countColumn("Delayed", ({ delayed }) => delayed),
  countColumn("Retrying", ({ retrying }) => retrying),
  countColumn("Failed", ({ failed }) => failed, false),
  { title: "Oldest waiting", isNumber: true, isExtra: true, cell: ({ look }) => look && oldestText(look.status) },
  countColumn("Workers", ({ workers }) => workers),
];

function State({ look, error }: ListedQueue): ReactNode {
  if (error !== undefined) {
    return (
      <span className="pill bad" title={problemOf(error).message}>
        cannot be loaded
      </span>
    );
  }
  if (look === undefined) return <span className="faint">…</span>;
  return (
    <span className="troubles">
      <Troubles look={look} />
      {troublesOf(look).length === 0 && <span className="soft">ok</span>}
      {look.isPaused === undefined && <span className="pill">pause unknown</span>}
      {!look.isMarked && <span className="pill">unmarked</span>}
    </span>
  );
}

export function QueueTable({ rows }: { rows: readonly ListedQueue[] }): ReactNode {
  return (
    <section className="card">
      <DataTable label="Queues" isLinked columns={COLUMNS} rows={rows} keyOf={({ queue }) => queue.name} />
      <p className="foot soft extra">
        Running is a lower bound, and the age of the oldest waiting job is an estimate. A job that is due counts as
        delayed or retrying until it starts.
      </p>
    </section>
  );
}
