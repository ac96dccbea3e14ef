import { isSystemTopic, type ListedTopic } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useDeferredValue } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { currentRate } from "../cluster/topics/history.ts";
import { backlogOf, type TopicState, useTopic } from "../cluster/topics/use-topic.ts";
import { useNamespaces, useTopicsOf } from "../cluster/topics/use-topics.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { bytes, count, countOf, rate } from "../ui/format.ts";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { useTitle } from "../ui/use-title.ts";
import { namespaceView, topicView, useViewState, ViewLink } from "../views/view-state.tsx";
import { NewTopicButton } from "./new-topic-button.tsx";

/** All topics of the cluster with their rates. */
export function OverviewPage(): ReactNode {
  useTitle("Topics");
  const namespaces = useNamespaces();
  return (
    <Loaded answer={namespaces} what="The list of namespaces">
      {(names) => <Overview namespaces={names} />}
    </Loaded>
  );
}

function Overview({ namespaces }: { namespaces: readonly string[] }): ReactNode {
  const [namespace, setNamespace] = useViewState("namespace");
  const [search, setSearch] = useViewState("search");
  const shown = useDeferredValue(search.toLowerCase());
  const answers = useTopicsOf(namespace === "" ? namespaces : [namespace]);
  const listed = answers.flatMap(({ data = [] }) => data).filter((topic) => !isSystemTopic(topic));
  const topics = listed.filter(({ name }) => name.toLowerCase().includes(shown));
  const isComplete = answers.every(({ data, error }) => data !== undefined || error !== null);
  return (
    <>
      <header className="head">
        <h1>Topics</h1>
        <span className="soft">{isComplete ? countOf(listed.length, "topic") : "Loading …"}</span>
        <span className="space" />
        <select aria-label="Namespace" value={namespace} onChange={(event) => setNamespace(event.target.value)}>
          <option value="">All namespaces</option>
          {namespaces.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <input
          type="search"
          aria-label="Part of the name"
          placeholder="Part of the name"
          value={search}
          onChange={(event) => setSearch(event.target.value)}
        />
        {namespace !== "" && (
          <ViewLink view={namespaceView(namespace)} className="button">
            Namespace settings
          </ViewLink>
        )}
        <NewTopicButton like={{ namespace }}>New topic…</NewTopicButton>
      </header>
      {isComplete && listed.length === 0 ? (
        <NoTopics />
      ) : isComplete && topics.length === 0 ? (
        <Notice title={`No topic contains “${search}” in its name`} />
      ) : (
        <section className="card">
          <DataTable label="Topics" columns={COLUMNS} rows={topics} keyOf={(topic) => topic.name} />
        </section>
      )}
    </>
  );
}

function NoTopics(): ReactNode {
  const { origin } = useCluster();
  const example = [
    'import { PulsarClient } from "@pulsewire/client";',
    "",
    `const client = new PulsarClient({ serviceUrl: "${origin.replace(/^http/, "ws")}" });`,
    'const producer = await client.createProducer({ topic: "orders" });',
    'await producer.send("Hello");',
  ].join("\n");
  return (
    <Notice title="There are no topics yet">
      <p>Create one, or send a message, and its topic appears here:</p>
      <pre>{example}</pre>
    </Notice>
  );
}

/** Shows a figure of a topic, which is only requested while its row is visible. */
function Figure({ topic, of }: { topic: ListedTopic; of: (state: TopicState) => ReactNode }): ReactNode {
  const { data } = useTopic(topic, 3000);
  return data === undefined ? <span className="faint">…</span> : of(data);
}

function figure(title: string, of: (state: TopicState) => ReactNode, isExtra = false): Column<ListedTopic> {
  return { title, isNumber: true, isExtra, cell: (topic) => <Figure topic={topic} of={of} /> };
}

const COLUMNS: readonly Column<ListedTopic>[] = [
  {
    title: "Topic",
    cell: (topic) => (
      <ViewLink view={topicView(topic)} title={topic.name}>
        <span className="soft namespace">{topic.namespace}/</span>
        {topic.localName}
      </ViewLink>
    ),
  },
  figure("In", ({ history }) => rate(currentRate(history, (s) => s.received)), true),
  figure("Out", ({ history }) => rate(currentRate(history, (s) => s.delivered)), true),
  figure("Backlog in entries", ({ stats }) => {
    const backlog = backlogOf(stats);
    return <span className={backlog > 0 ? "warn" : ""}>{count(backlog)}</span>;
  }),
  figure("Subscriptions", ({ stats }) => count(Object.keys(stats.subscriptions).length), true),
  figure("Stored", ({ stats }) => bytes(stats.storageSize), true),
];
