import { counted, formatBytes, formatCount } from "@pulsewire/runtime/units";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { ListedTopic } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { currentRate } from "../cluster/topics/history.ts";
import { useSurvey } from "../cluster/topics/use-survey.ts";
import { backlogOf, type TopicState, useTopic } from "../cluster/topics/use-topic.ts";
import type { PlacedTopic } from "../cluster/topics/use-topics.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { rate } from "../ui/format.ts";
import { queuePath, topicView, useViewState, ViewLink } from "../views/view-state.tsx";

/** Maximum number of topics that can be sorted by a figure. Each makes a broker load the topic. */
const SORTED_MAX = 10_000;

interface Figure {
  /** The name in the URL. */
  readonly id: string;
  readonly title: string;
  /** Returns `undefined` until the figure is known. */
  readonly of: (state: TopicState) => number | undefined;
  /** What to sort by until then. */
  readonly estimate?: (state: TopicState) => number;
  readonly shown: (value: number, state: TopicState) => ReactNode;
}

// A rate needs two samples. The broker's own rate is that of an earlier minute, so it is 0 for a topic that has just got busy.
const FIGURES: readonly Figure[] = [
  {
    id: "in",
    title: "In",
    of: ({ history }) => currentRate(history, (s) => s.received),
    estimate: ({ stats }) => stats.msgRateIn,
    shown: rate,
  },
  {
    id: "out",
    title: "Out",
    of: ({ history }) => currentRate(history, (s) => s.delivered),
    estimate: ({ stats }) => stats.msgRateOut,
    shown: rate,
  },
  {
    id: "backlog",
    title: "Backlog in entries",
    of: ({ stats, open }) => open?.letters ?? backlogOf(stats),
    shown: (value, { open }) => (
      <span className={value > 0 ? "warn" : ""}>
        {open?.isEstimate && "≈ "}
        {open?.letters === undefined ? formatCount(value) : counted(value, "open letter")}
      </span>
    ),
  },
  {
    id: "subscriptions",
    title: "Subscriptions",
    of: ({ stats }) => subscriptionsIn(stats).size,
    shown: formatCount,
  },
  { id: "stored", title: "Stored", of: ({ stats }) => stats.storageSize, shown: formatBytes },
];

interface TopicTableProps {
  topics: readonly PlacedTopic[];
  /** Whether the first topic of a queue stands for the queue. */
  showsQueues: boolean;
  /** What the user has selected the topics by. Undefined while the list is incomplete. */
  selection: string | undefined;
}

/** Topics with their figures, sorted by name or by the figure that the user chooses. */
export function TopicTable({ topics, showsQueues, selection }: TopicTableProps): ReactNode {
  const [sort, setSort] = useViewState("sort");
  const wanted = FIGURES.find(({ id }) => id === sort);
  const chosen = topics.length <= SORTED_MAX ? wanted : undefined;
  const { states, examined } = useSurvey(chosen && selection ? topics : [], (chosen && selection) ?? "");
  const rankOf = ({ name }: ListedTopic): number => {
    const state = states?.get(name);
    return state === undefined || chosen === undefined ? -1 : (chosen.of(state) ?? chosen.estimate?.(state) ?? 0);
  };
  const rows = chosen === undefined ? topics : [...topics].sort((a, b) => rankOf(b) - rankOf(a));
  const columns: Column<PlacedTopic>[] = [
    {
      title: "Topic",
      sorting: { order: chosen === undefined ? "ascending" : undefined, choose: () => setSort("") },
      cell: (topic) => <NameCell topic={topic} isQueue={showsQueues && topic.inQueue?.part === "waiting"} />,
    },
    ...FIGURES.map(
      (figure): Column<PlacedTopic> => ({
        title: figure.title,
        isNumber: true,
        isExtra: figure !== chosen && figure.id !== "backlog" && figure.id !== "in",
        sorting: { order: figure === chosen ? "descending" : undefined, choose: () => setSort(figure.id) },
        cell: (topic) => <FigureCell topic={topic} figure={figure} />,
      }),
    ),
  ];
  const unknown = topics.filter((topic) => chosen !== undefined && rankOf(topic) < 0).length;
  return (
    <section className="card">
      {wanted !== chosen && (
        <p className="card-note" role="status">
          The console sorts at most {formatCount(SORTED_MAX)} topics. Choose a namespace or a part of the name.
        </p>
      )}
      {unknown > 0 && (
        <p className="card-note" role="status">
          {states === undefined
            ? `Sorting: ${formatCount(examined)} of ${counted(topics.length, "topic")} examined …`
            : `The list ends with ${counted(unknown, "topic")} without statistics.`}
        </p>
      )}
      <DataTable label="Topics" columns={columns} rows={rows} keyOf={(topic) => topic.name} />
    </section>
  );
}

function NameCell({ topic, isQueue }: { topic: ListedTopic; isQueue: boolean }): ReactNode {
  return (
    <>
      <ViewLink view={isQueue ? { path: queuePath(topic) } : topicView(topic)} title={topic.name}>
        <span className="soft namespace">{topic.namespace}/</span>
        {topic.localName}
      </ViewLink>{" "}
      {isQueue && (
        <span className="pill" title="The figures leave out the queue's delayed, retrying and failed jobs">
          queue
        </span>
      )}
    </>
  );
}

/** Shows a figure of a topic, which is only requested while its row is visible. */
function FigureCell({ topic, figure }: { topic: ListedTopic; figure: Figure }): ReactNode {
  const { data } = useTopic(topic, 3000);
  if (data === undefined) return <span className="faint">…</span>;
  const value = figure.of(data);
  return value === undefined ? "–" : figure.shown(value, data);
}
