import { counted, formatBytes, formatCount } from "@pulsewire/runtime/units";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useParams } from "@tanstack/react-router";
import { type ReactNode, Suspense } from "react";
import { useIsLetterTopic } from "../cluster/messages/use-letters.ts";
import { useBatchSize } from "../cluster/subscriptions/use-batch-size.ts";
import { currentRate, ratesOf } from "../cluster/topics/history.ts";
import { backlogOf, type TopicState, useTopic } from "../cluster/topics/use-topic.ts";
import { Figure } from "../ui/figure.tsx";
import { ENTRY_HELP, entryCount, rate } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Loading, Notice } from "../ui/notice.tsx";
import { Sparkline } from "../ui/sparkline.tsx";
import { useTitle } from "../ui/use-title.ts";
import { useFeatures } from "../views/page.ts";
import { useMarked } from "../views/settings.ts";
import { namespaceView, topicView, useViewState, ViewLink } from "../views/view-state.tsx";
import { NewTopicButton } from "./new-topic-button.tsx";
import { QueueNote } from "./queue-notes.tsx";

/** A topic with its rates, and one of its panels. */
export function TopicPage(): ReactNode {
  const [name] = useViewState("topic");
  const topic = parseTopic(name);
  return topic === undefined ? (
    <Notice title="This URL names no topic">
      <ViewLink view={{ path: "/" }}>Show all topics</ViewLink>
    </Notice>
  ) : (
    <Topic key={topic.name} topic={topic} />
  );
}

function Topic({ topic }: { topic: TopicRef }): ReactNode {
  useTitle(topic.localName);
  const answer = useTopic(topic);
  const { panel } = useParams({ strict: false }) as { panel?: string };
  const creation = (
    <NewTopicButton like={topic} panel={panel}>
      Create this topic…
    </NewTopicButton>
  );
  return (
    <>
      <TopicHeader topic={topic} partitions={answer.data?.partitions ?? 0} isSending={panel === "produce"} />
      <Loaded answer={answer} what={`The topic ${topic.localName}`} remedy={creation}>
        {(state) => (
          <>
            <QueueNote topic={topic} />
            <Figures topic={topic} state={state} />
            <Panels topic={topic} />
          </>
        )}
      </Loaded>
    </>
  );
}

interface TopicHeaderProps {
  topic: TopicRef;
  partitions: number;
  /** Whether the page shows a form with its own button to send. A link with the same look would discard the form. */
  isSending: boolean;
}

function TopicHeader({ topic, partitions, isSending }: TopicHeaderProps): ReactNode {
  const [favourites, toggle] = useMarked("favourites");
  const isFavourite = favourites.has(topic.name);
  return (
    <header className="head">
      <h1 title={topic.name}>{topic.localName}</h1>
      <button
        type="button"
        className="star"
        aria-pressed={isFavourite}
        aria-label="Favourite"
        title={isFavourite ? "Remove from the favourites" : "Add to the favourites"}
        onClick={() => toggle(topic.name)}
      >
        {isFavourite ? "★" : "☆"}
      </button>
      <ViewLink view={namespaceView(topic.namespace)} className="pill" title="Settings of the namespace">
        {topic.namespace}
      </ViewLink>
      {partitions > 0 && <span className="pill">{counted(partitions, "partition")}</span>}
      {!topic.isPersistent && <span className="pill">not stored</span>}
      <span className="space" />
      <ViewLink view={topicView(topic, "produce")} className={`button main extra${isSending ? " unseen" : ""}`}>
        Send message
      </ViewLink>
    </header>
  );
}

function Figures({ topic, state }: { topic: TopicRef; state: TopicState }): ReactNode {
  const { stats, history, open } = state;
  const backlog = backlogOf(stats);
  const batchSize = useBatchSize(topic, state);
  const isBatched = batchSize > 1;
  const rates = { in: ratesOf(history, (s) => s.received), out: ratesOf(history, (s) => s.delivered) };
  const backlogs = history.map((s) => s.backlog);
  const offloaded = Number(stats.offloadedStorageSize ?? 0);
  return (
    <dl className="figures">
      <Figure title="In" value={rate(currentRate(history, (s) => s.received))}>
        <Sparkline values={rates.in} color="c1" />
      </Figure>
      <Figure title="Out" value={rate(currentRate(history, (s) => s.delivered))}>
        <Sparkline values={rates.out} color="c2" />
      </Figure>
      {open?.letters === undefined ? (
        <Figure
          title={isBatched ? "Backlog in messages" : "Backlog in entries"}
          value={isBatched ? `≈ ${formatCount(backlog * batchSize)}` : formatCount(backlog)}
          note={isBatched ? `in ${entryCount(backlog)}` : undefined}
          help={`What the slowest subscription has not acknowledged. ${ENTRY_HELP}`}
        >
          <Sparkline values={backlogs} color="warn" />
        </Figure>
      ) : (
        <Figure title="Open letters" value={`${open.isEstimate ? "≈ " : ""}${formatCount(open.letters)}`} />
      )}
      <Figure title="Stored" value={formatBytes(stats.storageSize)}>
        {offloaded > 0 ? `${formatBytes(offloaded)} offloaded` : `${counted(stats.msgInCounter, "message")} received`}
      </Figure>
    </dl>
  );
}

function Panels({ topic }: { topic: TopicRef }): ReactNode {
  const { topicPanels } = useFeatures();
  const { panel: id } = useParams({ strict: false }) as { panel?: string };
  const isLetterTopic = useIsLetterTopic(topic);
  const panels = topicPanels.filter(({ isFor }) => isFor?.(topic, isLetterTopic === true) !== false);
  const missing = isLetterTopic === undefined ? <Loading /> : <Notice title="This topic has no such part" />;
  const current = panels.find((panel) => panel.id === id);
  return (
    <>
      <nav className="tabs" aria-label="Parts of the topic">
        {panels.map((panel) => (
          <ViewLink key={panel.id} view={topicView(topic, panel.id)} isCurrent={panel === current}>
            {panel.title}
          </ViewLink>
        ))}
      </nav>
      <Suspense fallback={<Loading />}>{current === undefined ? missing : <current.Content topic={topic} />}</Suspense>
    </>
  );
}
