import { LETTER } from "@pulsewire/protocol/letters";
import { counted, formatCount } from "@pulsewire/runtime/units";
import type { WatchedFilter } from "@pulsewire/workbench/filter/watched-filter";
import { isFromHere, type Letter, sourceOf } from "@pulsewire/workbench/letters/letter";
import {
  addToGroups,
  findOpenLetters,
  isReturnable,
  type LetterGroup,
  type OpenLetters,
} from "@pulsewire/workbench/letters/open-letters";
import { type Returning, returnLetters } from "@pulsewire/workbench/letters/return-letters";
import { findWaitingCopies, type WaitingCopies } from "@pulsewire/workbench/letters/waiting-copies";
import { errorTextOf } from "@pulsewire/workbench/messages/letter-reason";
import { partitionNames, shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useMemo, useState } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useSettled } from "../cluster/access/use-settled.ts";
import { useUnfinishedReturn } from "../cluster/messages/use-unfinished-return.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { CauseTable, ERROR_COLUMN } from "../ui/cause-table.tsx";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { AllHidden, FilterBar, useFilter } from "../ui/filter-bar.tsx";
import { recentTime } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { lineOf } from "../ui/payload.tsx";
import { ReturnDialog, type ReturnPlan } from "../ui/return-dialog.tsx";
import { topicView, useViewState, ViewLink } from "../views/view-state.tsx";
import { WaitingNotice } from "./waiting-notice.tsx";

/** The letters that a filter has selected. An action uses the same filter, because `time > 10m` depends on its age. */
interface Found {
  readonly all: OpenLetters;
  readonly open: OpenLetters;
  readonly waiting: readonly WaitingCopies[];
  readonly text: string;
  readonly filter: WatchedFilter;
}

/** Messages that consumers could not process, which can return to their subscription. */
export function DeadLettersPanel({ topic }: { topic: TopicRef }): ReactNode {
  const partitions = useTopic(topic).data?.partitions;
  const [isBusy, setBusy] = useState(false);
  const [typed, setTyped] = useViewState("filter");
  const text = useSettled(typed, 400).trim();
  const { filter, problem } = useFilter(text, topic);
  const answer = useAnswer<Found>(
    ["letters", topic.name, partitions, text],
    async (cluster, signal, before) => {
      const find = findOpenLetters.bind(undefined, cluster, topic, partitions ?? 0, signal);
      const all = await find(before?.all);
      const waiting = await findWaitingCopies(cluster, partitionNames(topic, partitions ?? 0), {
        before: before?.waiting,
      });
      if (all === before?.all && filter === before.filter) return { ...before, waiting };
      const open = text === "" ? all : await find(undefined, filter.matches);
      return { all, waiting, text, filter, open };
    },
    // A list that is kept for a later visit would show the letters that have been returned since.
    { everyMs: 2000, enabled: partitions !== undefined && !isBusy && problem === undefined, isPrivate: true },
  );
  const unfinished = useUnfinishedReturn(topic.name, Boolean(answer.data?.all.total));
  // Other actions wait until the list is current again, so that none returns a letter twice.
  const act = async (action: () => Promise<void>): Promise<void> => {
    setBusy(true);
    try {
      await action();
    } finally {
      await answer.refetch();
      setBusy(false);
    }
  };
  return (
    <section className="card" aria-label="Dead letters">
      <FilterBar text={typed} onChange={setTyped} problem={problem} />
      {problem === undefined && (
        <Loaded answer={answer} what="The list of dead letters">
          {(found) => (
            <>
              {unfinished && <p className="warn filter-help">{unfinished}</p>}
              {found.waiting.map((waiting) => (
                <WaitingNotice key={`${waiting.topic.name} ${waiting.subscription}`} waiting={waiting} act={act} />
              ))}
              {found.all.total > 0 && (
                <>
                  <CauseTable title="Letters" causes={found.all.causes} onFilter={setTyped} />
                  {found.open.total === 0 ? (
                    <AllHidden
                      hidden={counted(found.all.total, "dead letter")}
                      warning={found.filter.warning("letter")}
                      onClear={() => setTyped("")}
                    />
                  ) : (
                    <LettersCard topic={topic} found={found} isBusy={isBusy || typed.trim() !== text} act={act} />
                  )}
                </>
              )}
              {found.all.total === 0 && found.waiting.length === 0 && (
                <Notice title="There are no dead letters to return">
                  <p>Messages appear here when a consumer has failed to process them too often.</p>
                  <p>
                    Returned and dismissed letters leave this list. They stay in the backlog until you clear it under
                    Subscriptions.
                  </p>
                </Notice>
              )}
            </>
          )}
        </Loaded>
      )}
    </section>
  );
}

interface LettersCardProps {
  topic: TopicRef;
  found: Found;
  isBusy: boolean;
  act: (action: () => Promise<void>) => Promise<void>;
}

function LettersCard({ topic, found: { all, open, text, filter }, isBusy, act }: LettersCardProps): ReactNode {
  const { total, returnable, oldest, stretches } = open;
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const wanted = oldest.filter(({ id }) => chosen.has(id));
  const toggle = (id: string): void => {
    setChosen((before) => new Set(before.has(id) ? [...before].filter((other) => other !== id) : [...before, id]));
  };
  const isChosen = ({ id }: Letter): boolean => wanted.some((letter) => letter.id === id);
  const warning = filter.warning("letter");
  const [plan, setPlan] = useState<ReturnPlan>();
  const ask = (groups: ReturnPlan["groups"], isWanted: Returning["isWanted"], dismisses = false): void => {
    const run: ReturnPlan["run"] = (cluster, options) =>
      act(() => returnLetters(cluster, { ...options, stretches, addressing: sourceOf, isWanted, dismisses }));
    setPlan({ groups, dismisses, filter: text, run });
  };
  const isIdle = isBusy || wanted.length === 0;
  return (
    <>
      {warning !== undefined && (
        <p className="warn filter-help" role="status">
          {warning}
        </p>
      )}
      <header className="foot">
        <h2>
          {text !== "" && `${formatCount(total)} of `}
          {counted(all.total, "dead letter")}
        </h2>
        <span className="soft">
          {oldest.length < total && `The list shows the oldest ${formatCount(oldest.length)}. `}A returned letter goes
          to the subscription that has failed.
        </span>
        <div className="row">
          <button type="button" disabled={isIdle} onClick={() => ask(groupsOf(wanted), isChosen, true)}>
            Dismiss selected…
          </button>
          <button type="button" disabled={isIdle} onClick={() => ask(groupsOf(wanted), isChosen)}>
            Return selected{wanted.length > 0 && ` (${formatCount(wanted.length)})`}…
          </button>
          <button
            type="button"
            className="main"
            disabled={isBusy || returnable.length === 0 || warning !== undefined}
            onClick={() => ask(returnable, (letter) => isReturnable(letter, topic) && filter.matches(letter))}
          >
            Return all {formatCount(returnable.reduce((sum, { letters }) => sum + letters, 0))}…
          </button>
        </div>
      </header>
      <Letters topic={topic} letters={oldest} chosen={chosen} toggle={toggle} />
      {plan !== undefined && <ReturnDialog topic={topic} plan={plan} onClose={() => setPlan(undefined)} />}
    </>
  );
}

function groupsOf(letters: readonly Letter[]): ReturnPlan["groups"] {
  const groups = new Map<string, LetterGroup>();
  const keys = letters.map((letter) => addToGroups(groups, letter));
  return [...groups].map(([key, group]) => ({
    ...group,
    ids: letters.filter((_, i) => keys[i] === key).map(({ id }) => id),
  }));
}

interface LettersProps {
  topic: TopicRef;
  letters: readonly Letter[];
  chosen: ReadonlySet<string>;
  toggle: (id: string) => void;
}

function Letters({ topic, letters, chosen, toggle }: LettersProps): ReactNode {
  const columns = useMemo(
    (): Column<Letter>[] => [
      {
        title: "Failed",
        cell: ({ id, publishTime }) => (
          <label className="row">
            <input
              type="checkbox"
              aria-label={`Select message ${id}`}
              checked={chosen.has(id)}
              onChange={() => toggle(id)}
            />
            <ViewLink view={topicView(topic, "messages", { message: id })}>{recentTime(publishTime)}</ViewLink>
          </label>
        ),
      },
      {
        title: "From",
        isExtra: letters.every((letter) => isFromHere(letter, topic)),
        cell: (letter) => {
          const { source } = letter;
          if (isFromHere(letter, topic)) return source.localName;
          return (
            <span className="warn" title="Check this topic, and select the message to return it there">
              {shortName(source)}
            </span>
          );
        },
      },
      { title: "Subscription", isExtra: true, cell: ({ properties }) => properties[LETTER.subscription] ?? "–" },
      ...(letters.some((letter) => errorTextOf(letter) !== undefined) ? [ERROR_COLUMN] : []),
      { title: "Key", cell: ({ key }) => <span className="mono key">{key ?? ""}</span> },
      {
        title: "Value",
        isWide: true,
        cell: (letter) =>
          letter.content.kind === "encrypted" ? (
            <span className="warn">Encrypted, so the console cannot return it</span>
          ) : (
            <span className="mono line">{lineOf(letter)}</span>
          ),
      },
    ],
    [topic, letters, chosen, toggle],
  );
  return <DataTable label="Dead letters" columns={columns} rows={letters} keyOf={({ id }) => id} />;
}
