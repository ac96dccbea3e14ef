import { queueByName } from "@pulsewire/protocol/queues";
import { formatCount } from "@pulsewire/runtime/units";
import { type ListedTopic, parseTopic } from "@pulsewire/workbench/topics/topic-name";
import { useLocation } from "@tanstack/react-router";
import { useVirtualizer } from "@tanstack/react-virtual";
import { type KeyboardEvent, type ReactNode, useDeferredValue, useEffect, useRef, useState } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { backlogOf, useTopic } from "../cluster/topics/use-topic.ts";
import { useNamespaces, useTopicsOf } from "../cluster/topics/use-topics.ts";
import { CheckField } from "../ui/fields.tsx";
import { shortCount } from "../ui/format.ts";
import { useMarked, useSetting } from "../views/settings.ts";
import { queuePath, topicView, useOpenView, useViewState, ViewLink } from "../views/view-state.tsx";
import { type TreeRow, treeRows } from "./tree-rows.ts";

/** The height of a line in pixels, as in the styles. */
const LINE_PX = 28;

/** Number of namespaces up to which all are open at first. */
const OPEN_MAX = 8;

/** All namespaces with their topics, and the search for them. Loads only the topics of open namespaces. */
export function TopicTree(): ReactNode {
  const [search, setSearch] = useState("");
  const [system, setSystem] = useSetting("system-topics", "hidden");
  const rows = useTreeRows(useDeferredValue(search), system === "shown");
  const openView = useOpenView();
  const openFirst = (): void => {
    const first = rows.find((row) => row.kind === "topic" || row.kind === "queue");
    // A role that cannot list topics can still open one by its name.
    const topic = first?.topic ?? (search.includes("/") ? parseTopic(search.trim()) : undefined);
    if (topic !== undefined) openView(first?.kind === "queue" ? { path: queuePath(topic) } : topicView(topic));
  };
  return (
    <>
      <SearchField value={search} onChange={setSearch} onEnter={openFirst} />
      <nav className="tree-frame" aria-label="Topics">
        <Lines rows={rows} />
      </nav>
      <CheckField isChecked={system === "shown"} onChange={(isShown) => setSystem(isShown ? "shown" : "hidden")}>
        Show system topics
      </CheckField>
    </>
  );
}

function useTreeRows(search: string, showsSystem: boolean): TreeRow[] {
  const namespaces = useNamespaces().data ?? [];
  const [toggled] = useMarked("toggled-namespaces");
  const [favourites] = useMarked("favourites");
  const [openQueues] = useMarked("open-queues");
  const isOpen = (namespace: string): boolean => {
    const byDefault = namespaces.length <= OPEN_MAX || namespace === "public/default";
    return search.trim() !== "" || byDefault !== toggled.has(namespace);
  };
  const open = namespaces.filter((namespace) => isOpen(namespace) && (showsSystem || namespace !== "pulsar/system"));
  const answers = useTopicsOf(open);
  const topics = new Map(open.map((namespace, index) => [namespace, answers[index]!]));
  const shown = showsSystem ? namespaces : namespaces.filter((namespace) => namespace !== "pulsar/system");
  return treeRows({ namespaces: shown, topics, search, favourites, openQueues, showsSystem });
}

interface SearchFieldProps {
  value: string;
  onChange: (value: string) => void;
  onEnter: () => void;
}

function SearchField({ value, onChange, onEnter }: SearchFieldProps): ReactNode {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const focus = (event: globalThis.KeyboardEvent): void => {
      const isTyping =
        (event.composedPath()[0] as HTMLElement).closest("input, textarea, select, [contenteditable]") !== null;
      if (event.key !== "/" || event.ctrlKey || event.metaKey || isTyping) return;
      event.preventDefault();
      field.current?.focus();
    };
    addEventListener("keydown", focus);
    return () => removeEventListener("keydown", focus);
  }, []);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter") onEnter();
    if (event.key === "Escape") onChange("");
  };
  return (
    <input
      ref={field}
      type="search"
      placeholder="Search topics   /"
      aria-label="Search topics"
      aria-keyshortcuts="/"
      value={value}
      onChange={(event) => onChange(event.target.value)}
      onKeyDown={onKeyDown}
    />
  );
}

/** Moves the focus to the previous or next line. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
  if (step === 0) return;
  const lines = [...event.currentTarget.querySelectorAll<HTMLElement>("a, button")];
  const next = lines[lines.indexOf(document.activeElement as HTMLElement) + step];
  if (next === undefined) return;
  event.preventDefault();
  next.focus();
}

function Lines({ rows }: { rows: readonly TreeRow[] }): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => frame.current,
    estimateSize: () => LINE_PX,
    overscan: 6,
  });
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: The keys move the focus between the links inside.
    <div className="tree" ref={frame} onKeyDown={moveFocus}>
      <ul style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map(({ index, start }) => {
          const row = rows[index]!;
          return (
            <li key={keyOf(row)} style={{ transform: `translateY(${start}px)` }}>
              <Line row={row} />
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function keyOf(row: TreeRow): string {
  if (row.kind === "topic") return `${row.place === "favourites" ? "favourite" : "topic"} ${row.topic.name}`;
  if (row.kind === "queue") return `queue ${row.topic.name}`;
  return `${row.kind} ${row.kind === "note" ? row.key : row.namespace}`;
}

function Line({ row }: { row: TreeRow }): ReactNode {
  const [, toggle] = useMarked("toggled-namespaces");
  if (row.kind === "note") return <span className="note">{row.text}</span>;
  if (row.kind === "topic") return <TopicLine {...row} />;
  if (row.kind === "queue") return <QueueLine {...row} />;
  const { namespace, isOpen } = row;
  return (
    <button type="button" className="namespace" aria-expanded={isOpen} onClick={() => toggle(namespace)}>
      {namespace.replace("/", " / ")}
    </button>
  );
}

/** A queue with its failed jobs, and the button that shows its topics. */
function QueueLine({ topic, isOpen }: Extract<TreeRow, { kind: "queue" }>): ReactNode {
  const [, toggle] = useMarked("open-queues");
  const path = queuePath(topic);
  const { pathname } = useLocation();
  const { data: failed } = useAnswer(
    ["failed-jobs", topic.name],
    async ({ admin }) => (await import("@pulsewire/workbench/queues/queue")).failedJobsOf(admin, topic),
    { everyMs: 5000 },
  );
  return (
    <>
      <button
        type="button"
        className="fold"
        aria-label={`Topics of ${topic.localName}`}
        aria-expanded={isOpen}
        onClick={() => toggle(topic.name)}
      />
      <ViewLink
        view={{ path }}
        className="topic"
        title={`The queue ${topic.name}`}
        isCurrent={[path, decodeURI(path)].includes(pathname)}
      >
        <span className="name">{topic.localName}</span>
        {failed !== undefined && (
          <span className={failed > 0 ? "badge bad" : "badge"} title="Failed jobs">
            {shortCount(failed)} failed
          </span>
        )}
      </ViewLink>
    </>
  );
}

function TopicLine({ topic, place }: Extract<TreeRow, { kind: "topic" }>): ReactNode {
  const [current] = useViewState("topic");
  // The names of a queue's topics differ only in their ends, which a narrow line would cut off.
  const suffix = place === "queue" && topic.name.slice(queueByName(topic.name).queue.length);
  return (
    <ViewLink
      view={topicView(topic)}
      className={place === "queue" ? "topic part" : "topic"}
      title={topic.name}
      isCurrent={current !== "" && parseTopic(current)?.name === topic.name}
    >
      <span className="name">
        {place === "favourites" && <span aria-hidden="true">★ </span>}
        {suffix ? `…${suffix}` : topic.localName}
      </span>
      <Badge topic={topic} />
    </ViewLink>
  );
}

/** The backlog of a topic. Returned letters stay in the backlog, so a dead-letter topic shows its open letters instead. */
function Badge({ topic }: { topic: ListedTopic }): ReactNode {
  const { data } = useTopic(topic, 5000);
  if (data === undefined) return null;
  const { open } = data;
  const hasLetters = open?.letters !== undefined;
  const value = open?.letters ?? backlogOf(data.stats);
  return (
    <span
      className={value > 0 ? "badge warn" : "badge"}
      title={hasLetters ? "Open dead letters" : "Backlog in entries"}
    >
      {open?.isEstimate && "≈ "}
      {shortCount(value)}
      <span className="hidden">
        {hasLetters ? " open letters" : " entries behind"}
        {value >= 10_000 ? ` (${formatCount(value)})` : ""}
      </span>
    </span>
  );
}
