import { formatBytes, formatCount } from "@pulsewire/runtime/units";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { hasId } from "@pulsewire/workbench/messages/written-id";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useEffect, useState } from "react";
import { problemOf } from "../cluster/access/problem.ts";
import { useSettled } from "../cluster/access/use-settled.ts";
import { type FeedState, gapsOf } from "../cluster/messages/message-feed.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { FilterBar, useFilter } from "../ui/filter-bar.tsx";
import { recentTime } from "../ui/format.ts";
import { Notice } from "../ui/notice.tsx";
import { lineOf } from "../ui/payload.tsx";
import { topicView, useViewState, useWholeViewState, ViewLink, type ViewState } from "../views/view-state.tsx";
import { ExportButton } from "./export-button.tsx";
import { MessageDetail, rowIdOf } from "./message-detail.tsx";
import { nextPage, useStart } from "./start-choice.tsx";
import { useStateColumn } from "./state-column.tsx";
import { useFeed } from "./use-feed.ts";

/** Number of stored entries to read at first, without and with a filter. */
const BACK = 200;
const FILTERED_BACK = 10_000;

const INVALID_FILTER = { mistake: "Correct the filter to see messages" };

/** The messages of a topic, from its end or from a chosen start. Reading them consumes nothing. */
export function MessagesPanel({ topic }: { topic: TopicRef }): ReactNode {
  const [filterText, setFilterText] = useViewState("filter");
  const [backText, setBack] = useViewState("back");
  const [selected, select] = useViewState("message");
  const [, setAfter] = useViewState("after");
  const [isPaused, setPaused] = useState(false);
  const settledText = useSettled(filterText, 400);
  const isSettled = settledText === filterText;
  const { filter, problem } = useFilter(settledText, topic);
  const entriesBack = Number(backText) || (filterText.trim() === "" ? BACK : FILTERED_BACK);
  const { reading: chosen, choice } = useStart(topic, entriesBack);
  const reading = problem === undefined ? chosen : INVALID_FILTER;
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another start or filter ends the pause.
  useEffect(() => setPaused(false), [reading, filter]);
  const state = useFeed({ topic, matches: filter.matches, reading, isPaused });
  const filterAnew = (text: string): void => {
    setAfter("");
    setFilterText(text);
  };
  const states = useStateColumn(topic, state.messages);
  const isForward = "start" in reading && reading.start.kind !== "newest";
  const oldestFirst = isForward ? state.messages : [...state.messages].reverse();
  const warning = filter.warning("message so far");
  const message = oldestFirst.find((candidate) => hasId(candidate, selected));
  return (
    <div className={selected === "" ? "" : "split"}>
      <section className="card" aria-label="Messages">
        <FilterBar text={filterText} onChange={filterAnew} problem={problem}>
          {choice}
          <button type="button" onClick={() => setPaused(!isPaused)}>
            {isPaused ? "Continue" : "Pause"}
          </button>
          <ExportButton
            topic={topic}
            messages={oldestFirst}
            gaps={gapsOf(state)}
            isLoading={!isSettled || (!state.hasReadStored && !isPaused && state.error === undefined)}
          />
        </FilterBar>
        {states.choice}
        {warning !== undefined && (
          <p className="warn filter-help" role="status">
            {warning}
          </p>
        )}
        {"start" in reading && <FeedStatus state={state} isPaused={isPaused} />}
        {state.notes.map((note) => (
          <p key={note} className="soft filter-help">
            {note}
          </p>
        ))}
        {"mistake" in reading ? (
          <Notice title={reading.mistake} />
        ) : (
          <Messages
            topic={topic}
            state={state}
            stateColumn={states.column}
            selected={message?.id ?? selected}
            isFiltered={filterText.trim() !== ""}
            isForward={isForward}
          />
        )}
        {state.hasLater && "start" in reading && (
          <p className="row foot">
            <ChangedView topic={topic} change={nextPage(reading, state.messages)} className="button">
              Show later messages
            </ChangedView>
            <span className="soft">The list has the first {formatCount(state.messages.length)} messages.</span>
          </p>
        )}
        {!isForward && state.matched > state.messages.length && (
          <p className="foot soft">
            The list has the newest {formatCount(state.messages.length)} of {formatCount(state.matched)} messages. Use a
            filter, or <code>pulsewire tail</code> for all of them.
          </p>
        )}
        {!state.isWhole && state.hasReadStored && (
          <p className="row foot">
            <button type="button" onClick={() => setBack(String(entriesBack * 10))}>
              {filterText.trim() === "" ? "Show older messages" : "Search older messages"}
            </button>
            <span className="soft">
              {formatCount(state.messages.length)} shown of {formatCount(state.read)} read
            </span>
          </p>
        )}
      </section>
      {selected !== "" && (
        <MessageDetail key={selected} topic={topic} id={selected} message={message} onClose={() => select("")} />
      )}
    </div>
  );
}

/** Says that the list is not complete yet, and why. */
function FeedStatus({ state, isPaused }: { state: FeedState; isPaused: boolean }): ReactNode {
  const { error, messages, hasReadStored, read } = state;
  if (error !== undefined) {
    return (
      messages.length > 0 && (
        <p className="warn filter-help" role="status">
          The list can lack messages: {problemOf(error).message}
        </p>
      )
    );
  }
  if (hasReadStored) return null;
  return (
    <p className="soft filter-help" role="status">
      {isPaused ? "Paused before the end of the stored messages." : "Loading the stored messages …"}{" "}
      {read > 0 && <span aria-hidden>{formatCount(read)} read so far.</span>}
    </p>
  );
}

interface MessagesProps {
  topic: TopicRef;
  state: FeedState;
  stateColumn: Column<SeenMessage> | undefined;
  selected: string;
  isFiltered: boolean;
  isForward: boolean;
}

function Messages({
  topic,
  state: { messages, error, read, hasReadStored, isWhole },
  stateColumn,
  selected,
  isFiltered,
  isForward,
}: MessagesProps): ReactNode {
  const columns = columnsOf(topic, selected === "", stateColumn);
  if (messages.length > 0) {
    return (
      <DataTable
        label="Messages"
        isLinked
        columns={columns}
        rows={messages}
        keyOf={({ id }) => id}
        isCurrent={({ id }) => id === selected}
      />
    );
  }
  if (error !== undefined) {
    const { kind, message } = problemOf(error);
    const title =
      kind === "no-rights" ? "You do not have the permission to read this topic" : "The topic cannot be read";
    return (
      <Notice title={kind === "gone" ? "Waiting for the cluster …" : title} tone="warn">
        <p>{message}</p>
      </Notice>
    );
  }
  if (!hasReadStored) return null;
  if (isFiltered && read > 0)
    return <Notice title={`None of the last ${formatCount(read)} messages matches the filter`} />;
  return (
    <Notice title={isForward ? "No messages from here on" : isWhole ? "No messages yet" : "No recent messages"}>
      <p>New messages appear here as they arrive.</p>
    </Notice>
  );
}

function columnsOf(topic: TopicRef, hasRoom: boolean, state: Column<SeenMessage> | undefined): Column<SeenMessage>[] {
  const id: Column<SeenMessage> = {
    title: "Id",
    isExtra: true,
    cell: ({ id }) => <span className="mono soft">{id}</span>,
  };
  const size: Column<SeenMessage> = {
    title: "Size",
    isNumber: true,
    isExtra: true,
    cell: ({ data }) => formatBytes(data.length),
  };
  return [
    {
      title: "Published",
      cell: ({ id, publishTime }) => (
        <ChangedView topic={topic} change={{ message: id }} id={rowIdOf(id)} className="num whole-row">
          {recentTime(publishTime)}
        </ChangedView>
      ),
    },
    ...(hasRoom ? [id] : []),
    ...(state === undefined ? [] : [state]),
    { title: "Key", isExtra: true, cell: ({ key }) => <span className="mono key">{key ?? ""}</span> },
    {
      title: "Value",
      isWide: true,
      cell: (message) => (
        <span className="mono line">
          {message.content.kind === "nothing" ? <i className="soft">no value</i> : lineOf(message)}
        </span>
      ),
    },
    ...(hasRoom ? [size] : []),
  ];
}

interface ChangedViewProps {
  topic: TopicRef;
  change: ViewState;
  id?: string;
  className: string;
  children: ReactNode;
}

/** A link that changes a part of the view and keeps the rest. */
function ChangedView({ topic, change, ...rest }: ChangedViewProps): ReactNode {
  return <ViewLink view={topicView(topic, "messages", { ...useWholeViewState(), ...change })} {...rest} />;
}
