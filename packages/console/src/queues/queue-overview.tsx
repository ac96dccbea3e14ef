import { counted, formatCount } from "@pulsewire/runtime/units";
import { type QueueSchedule, type QueueWorker, ruleText } from "@pulsewire/workbench/queues/queue";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import type { QueueState } from "../cluster/queues/use-looks.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { time } from "../ui/format.ts";
import { Graph, secondsOf } from "../ui/graph.tsx";
import { topicView, ViewLink } from "../views/view-state.tsx";

const LINES = [
  ["Waiting", "waiting", "--c1"],
  ["Running", "running", "--ok"],
  ["Delayed", "delayed", "--c3"],
  ["Retrying", "retrying", "--warn"],
  ["Failed", "failed", "--bad"],
] as const;

const toSecond = (ms: number): string => time(ms).slice(0, 19);

const WORKERS: readonly Column<QueueWorker>[] = [
  { title: "Name", cell: ({ name }) => name },
  { title: "Address", isExtra: true, cell: ({ address }) => address },
  { title: "Client", isExtra: true, cell: ({ clientVersion }) => clientVersion },
  { title: "Connected", cell: ({ connectedSince }) => toSecond(Date.parse(connectedSince)) },
  { title: "Running, at least", isNumber: true, cell: ({ running }) => formatCount(running) },
];

const SCHEDULES: readonly Column<QueueSchedule>[] = [
  { title: "Name", cell: ({ name }) => name },
  { title: "Rule", cell: ruleText },
  { title: "Last tick", cell: ({ lastTick }) => (lastTick === undefined ? "none yet" : toSecond(lastTick)) },
];

/** The counts of a queue while the page is open, its workers and its schedules. */
export function QueueOverview({ queue, look }: { queue: TopicRef; look: QueueState }): ReactNode {
  const { history, workers, schedules } = look;
  const lines = LINES.map(([title, count, color]) => ({ title, color, values: history.map((one) => one[count]) }));
  return (
    <div>
      <Graph title="Jobs" times={history.map(secondsOf)} lines={lines} />
      <section className="card" aria-label="Workers">
        <header>
          <h2>{workers.length === 0 ? "No worker is connected" : counted(workers.length, "worker")}</h2>
        </header>
        {workers.length > 0 && (
          <DataTable label="Workers" columns={WORKERS} rows={workers} keyOf={(one) => `${workers.indexOf(one)}`} />
        )}
      </section>
      {schedules.length > 0 && (
        <section className="card" aria-label="Schedules">
          <header>
            <h2>{counted(schedules.length, "schedule")}</h2>
            <span className="soft">A schedule stays in this list after it has left the definition.</span>
          </header>
          <DataTable label="Schedules" columns={SCHEDULES} rows={schedules} keyOf={({ name }) => name} />
        </section>
      )}
      <ViewLink view={topicView(queue)} className="button">
        Show the queue's topic
      </ViewLink>
    </div>
  );
}
