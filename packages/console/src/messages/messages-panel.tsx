import { FilterError } from "@pulsewire/workbench/filter/tokens";
import { WatchedFilter } from "@pulsewire/workbench/filter/watched-filter";
import { toJsonLines } from "@pulsewire/workbench/messages/line-writer";
import { hasId, type SeenMessage, textOf } from "@pulsewire/workbench/messages/seen-message";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useId, useMemo, useState } from "react";
import { problemOf } from "../cluster/access/problem.ts";
import type { FeedState } from "../cluster/messages/message-feed.ts";
import { ActionButton } from "../ui/action-button.tsx";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { download } from "../ui/download.ts";
import { bytes, count, time } from "../ui/format.ts";
import { Loading, Notice } from "../ui/notice.tsx";
import { useSettled } from "../ui/use-settled.ts";
import { topicView, useViewState, ViewLink } from "../views/view-state.tsx";
import { MessageDetail } from "./message-detail.tsx";
import { useFeed } from "./use-feed.ts";

/** Number of stored entries to read at first, without and with a filter. */
const BACK = 200;
const FILTERED_BACK = 10_000;

/** The messages of a topic, newest first. Reading them consumes nothing. */
export function MessagesPanel({ topic }: { topic: TopicRef }): ReactNode {
  const [filterText, setFilterText] = useViewState("filter");
  const [backText, setBack] = useViewState("back");
  const [selected, select] = useViewState("message");
  const [isPaused, setPaused] = useState(false);
  const { filter, problem } = useFilter(useSettled(filterText, 400), topic);
  const entriesBack = Number(backText) || (filterText.trim() === "" ? BACK : FILTERED_BACK);
  const state = useFeed({ topic, matches: filter.matches, entriesBack, isPaused });
  const warning = filter.warning("message so far");
  const message = state.messages.find((candidate) => hasId(candidate, selected));
  return (
    <div className={selected === "" ? "" : "split"}>
      <section className="card" aria-label="Messages">
        <FilterBar text={filterText} onChange={setFilterText} problem={problem}>
          <button type="button" onClick={() => setPaused(!isPaused)}>
            {isPaused ? "Continue" : "Pause"}
          </button>
          <ActionButton
            isDisabled={state.messages.length === 0}
            action={async () => download(`${topic.localName}.jsonl`, await toJsonLines([...state.messages].reverse()))}
          >
            Export
          </ActionButton>
        </FilterBar>
        {warning !== undefined && (
          <p className="warn filter-help" role="status">
            {warning}
          </p>
        )}
        <Messages topic={topic} state={state} selected={selected} isFiltered={filterText.trim() !== ""} />
        {state.matched > state.messages.length && (
          <p className="foot soft">
            The list and its export have the newest {count(state.messages.length)} of {count(state.matched)} messages.
            Use a filter, or <code>pulsewire tail</code> for all of them.
          </p>
        )}
        {!state.isWhole && state.read > 0 && (
          <p className="row foot">
            <button type="button" onClick={() => setBack(String(entriesBack * 10))}>
              {filterText.trim() === "" ? "Show older messages" : "Search older messages"}
            </button>
            <span className="soft">
              {count(state.messages.length)} shown of {count(state.read)} read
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

/** Parses a filter. An invalid one matches everything, and `problem` says what is wrong. */
function useFilter(text: string, { name }: TopicRef): { filter: WatchedFilter; problem: FilterError | undefined } {
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another topic has other fields.
  return useMemo(() => {
    try {
      return { filter: new WatchedFilter(text), problem: undefined };
    } catch (error) {
      if (!(error instanceof FilterError)) throw error;
      return { filter: new WatchedFilter(""), problem: error };
    }
  }, [text, name]);
}

interface FilterBarProps {
  text: string;
  onChange: (text: string) => void;
  problem: FilterError | undefined;
  children: ReactNode;
}

function FilterBar({ text, onChange, problem, children }: FilterBarProps): ReactNode {
  const id = useId();
  return (
    <>
      <header>
        <input
          className="filter mono"
          type="search"
          aria-label="Filter"
          aria-describedby={id}
          aria-invalid={problem !== undefined}
          placeholder="Filter, such as: value.quantity > 10 and key = customer-7"
          spellCheck={false}
          value={text}
          onChange={(event) => onChange(event.target.value)}
        />
        {children}
      </header>
      <p id={id} className={problem === undefined ? "hidden" : "bad filter-help"}>
        {problem === undefined
          ? "Words that messages contain, or comparisons of key, text, size, time, producer, properties.… and value.…"
          : `${problem.message}.`}
      </p>
    </>
  );
}

interface MessagesProps {
  topic: TopicRef;
  state: FeedState;
  selected: string;
  isFiltered: boolean;
}

function Messages({ topic, state: { messages, error, read, isOpen }, selected, isFiltered }: MessagesProps): ReactNode {
  const columns = useMemo(() => columnsOf(topic), [topic]);
  if (messages.length > 0) {
    return (
      <DataTable
        label="Messages"
        isLinked
        columns={columns}
        rows={messages}
        keyOf={({ id }) => id}
        isCurrent={(message) => hasId(message, selected)}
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
  if (!isOpen) return <Loading />;
  if (isFiltered && read > 0) return <Notice title={`None of the last ${count(read)} messages matches the filter`} />;
  return (
    <Notice title="No messages yet">
      <p>New messages appear here as they arrive.</p>
    </Notice>
  );
}

function columnsOf(topic: TopicRef): Column<SeenMessage>[] {
  return [
    {
      title: "Published",
      cell: ({ id, publishTime }) => (
        <MessageLink topic={topic} id={id}>
          {time(publishTime).slice(11)}
        </MessageLink>
      ),
    },
    { title: "Key", isExtra: true, cell: ({ key }) => <span className="mono line">{key ?? ""}</span> },
    {
      title: "Value",
      isWide: true,
      cell: (message) => (
        <span className="mono line">
          {message.content.kind === "nothing" ? <i className="soft">no value</i> : textOf(message).slice(0, 300)}
        </span>
      ),
    },
    { title: "Size", isNumber: true, isExtra: true, cell: ({ data }) => bytes(data.length) },
  ];
}

/** A link that selects a message and keeps the rest of the view. */
function MessageLink({ topic, id, children }: { topic: TopicRef; id: string; children: ReactNode }): ReactNode {
  const [filter] = useViewState("filter");
  const [back] = useViewState("back");
  return (
    <ViewLink view={topicView(topic, "messages", { filter, back, message: id })} className="num whole-row">
      {children}
    </ViewLink>
  );
}
