import { counted } from "@pulsewire/runtime/units";
import { isSystemTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useDeferredValue } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { webSocketUrl } from "../cluster/access/cluster-url.ts";
import { problemOf } from "../cluster/access/problem.ts";
import { useTenants } from "../cluster/topics/use-tenants.ts";
import { isFolded, useNamespaces, useTopicsOf } from "../cluster/topics/use-topics.ts";
import { Select } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { namespaceView, useViewState, ViewLink } from "../views/view-state.tsx";
import { DamageNotice } from "./damage-notice.tsx";
import { NewTopicButton } from "./new-topic-button.tsx";
import { OwnTenants } from "./own-tenants.tsx";
import { TopicTable } from "./topic-table.tsx";

const ALL = ["", "All namespaces"] as const;

/** All topics of the cluster with their rates. */
export function OverviewPage(): ReactNode {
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
  const matches = ({ name }: TopicRef): boolean => name.toLowerCase().includes(shown);
  // The largest or busiest topic can be any of a queue's.
  const showsQueues = useViewState("sort")[0] === "";
  const topics = listed.filter((topic) => matches(topic) && !(showsQueues && isFolded(topic, matches)));
  const queues = listed.filter(({ inQueue }) => inQueue?.part === "waiting").length;
  const plain = listed.filter(({ inQueue }) => inQueue === undefined).length;
  const total = counted(plain, "topic") + (queues === 0 ? "" : ` and ${counted(queues, "queue")}`);
  const isComplete = answers.every(({ data, error }) => data !== undefined || error !== null);
  const failure = answers.find(({ data, error }) => data === undefined && error !== null)?.error;
  const needsTenant = useTenants().data?.refusal !== undefined && namespaces.length === 0;
  return (
    <>
      <header className="head">
        <h1>Topics</h1>
        <span className="soft">{isComplete ? total : "Loading …"}</span>
        <span className="space" />
        <Select label="Namespace" value={namespace} onChange={setNamespace} choices={[ALL, ...namespaces]} />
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
      <DamageNotice />
      <OwnTenants />
      {failure && (
        <Notice title="Some topics cannot be listed" tone="warn">
          <p>{problemOf(failure).message}</p>
        </Notice>
      )}
      {isComplete && listed.length === 0 ? (
        !failure && !needsTenant && <NoTopics />
      ) : isComplete && topics.length === 0 ? (
        <Notice title={`No topic contains “${search}” in its name`} />
      ) : (
        <TopicTable
          topics={topics}
          showsQueues={showsQueues}
          selection={isComplete ? `${namespace} ${shown}` : undefined}
        />
      )}
    </>
  );
}

function NoTopics(): ReactNode {
  const { url } = useCluster();
  const example = [
    'import { defineTopic, PulsarClient } from "@pulsewire/client";',
    "",
    `const client = new PulsarClient({ serviceUrl: "${webSocketUrl(url)}" });`,
    'const orders = defineTopic("orders");',
    'await client.send(orders, "Hello");',
    "await client.close();",
  ].join("\n");
  return (
    <Notice title="There are no topics yet">
      <p>Create one, or send a message, and its topic appears here:</p>
      <pre>{example}</pre>
    </Notice>
  );
}
