import { counted, formatBytes } from "@pulsewire/runtime/units";
import { isScalable } from "@pulsewire/workbench/topics/contents";
import { type DeletionLoss, deletionLoss } from "@pulsewire/workbench/topics/loss";
import { isViewer } from "@pulsewire/workbench/topics/own-subscriptions";
import { schemasOf } from "@pulsewire/workbench/topics/schemas";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { problemOf } from "../cluster/access/problem.ts";
import type { Task } from "../cluster/access/use-action.ts";
import { type Effect, usePreview } from "../cluster/access/use-preview.ts";
import { partsOf, usersTopics } from "../cluster/changes/examined-topics.ts";
import { brokerSettings } from "../cluster/changes/policies.ts";
import { deleteNamespace, deleteTenant, deleteTopic } from "../cluster/changes/resources.ts";
import { OtherJobs } from "../topics/queue-notes.tsx";
import { Confirm } from "../ui/confirm.tsx";
import { CheckField } from "../ui/fields.tsx";
import { entryCount } from "../ui/format.ts";
import { useOpenView } from "../views/view-state.tsx";

function lossOf({ entries, compactedEntries, backlog }: DeletionLoss): Effect["loss"] {
  if (entries === undefined) return "unknown";
  return entries + compactedEntries + backlog > 0 ? "growing" : undefined;
}

function lossText(contents: DeletionLoss): string {
  const { entries, subscriptions, backlog, offloadedBytes, compactedEntries, compactedBytes } = contents;
  const offloaded = offloadedBytes === 0 ? "" : `, of which ${formatBytes(offloadedBytes)} in tiered storage`;
  const compacted =
    compactedEntries > 0 && `${entryCount(compactedEntries)} of compacted data (${formatBytes(compactedBytes)})`;
  const count = entries === undefined ? "an unknown number of entries" : entryCount(entries);
  const stored = entries !== 0 && `${count} (${formatBytes(contents.bytes)}${offloaded})`;
  const behind = backlog === 0 ? "" : ` with a backlog of ${entryCount(backlog)}${subscriptions > 1 ? " in all" : ""}`;
  const why = entries === undefined ? " Scalable topics do not count their entries." : "";
  const unit = !stored && !compacted ? "" : ` An entry is a message, a batch or a chunk.${why}`;
  if (!stored && !compacted && subscriptions === 0) return "No messages or subscriptions are lost.";
  const lost = [stored, compacted, subscriptions > 0 && `${counted(subscriptions, "subscription")}${behind}`];
  return `Lost for good: ${lost.filter(Boolean).join(" and ")}.${unit}`;
}

const CONNECTED = "Clients are connected. Close them first, or disconnect them.";
const RETURNING = "A client that connects again can create the topic again, empty.";

interface DeleteTopicProps {
  topic: TopicRef;
  partitions: number;
  onClose: () => void;
}

export function DeleteTopicDialog({ topic, partitions, onClose }: DeleteTopicProps): ReactNode {
  const [isForced, setForced] = useState(false);
  const openView = useOpenView();
  const plain = deleteTopic(topic, partitions, isForced);
  const run: Task["run"] = (cluster, ...rest) =>
    plain.run(cluster, ...rest).catch(async (error) => {
      // The broker also refuses because of a console that only shows the messages.
      const parts = /(active|connected) producers/.test(error.reason) ? await partsOf(cluster, [topic]) : [];
      const isViewed = parts.some(({ stats }) => Object.keys(stats.subscriptions).some(isViewer));
      const isReplicated = parts.some(({ stats }) => Object.keys(stats.replication ?? {}).length > 0);
      if (!isViewed || isReplicated || deletionLoss(parts).hasClients) throw error;
      await deleteTopic(topic, partitions, true).run(cluster, ...rest);
    });
  const change = { ...plain, run };
  const preview = usePreview({
    unchecked: change,
    read: async (cluster) => ({
      contents: deletionLoss(await partsOf(cluster, [topic])),
      versions: (await schemasOf(cluster, topic)).length,
    }),
    describe({ contents, versions }) {
      const schema = versions === 0 ? "" : ` and ${counted(versions, "version")} of its schema`;
      const text = `${lossText(contents)} The topic's policies${schema} are deleted too.`;
      if (contents.hasClients && !isForced) return { text: `${text} ${CONNECTED}` };
      return { text: isForced ? `${text} ${RETURNING}` : text, change, loss: lossOf(contents) };
    },
  });
  return (
    <Confirm
      title={`Delete ${topic.localName}`}
      name={topic.localName}
      preview={preview}
      verb={partitions === 0 ? "Delete the topic" : `Delete the topic with ${counted(partitions, "partition")}`}
      onDone={() => openView({ path: "/", state: { namespace: topic.namespace } })}
      onClose={onClose}
    >
      <OtherJobs topic={topic} />
      {(isForced || (preview.answer?.contents.hasClients ?? preview.loss === "unknown")) && (
        <CheckField isChecked={isForced} onChange={setForced}>
          Disconnect its producers and consumers
        </CheckField>
      )}
    </Confirm>
  );
}

interface DeleteGroupProps {
  kind: "tenant" | "namespace";
  name: string;
  onClose: () => void;
}

/** What a tenant or namespace contains. */
interface Group {
  /** The number of namespaces of a tenant, or of topics of a namespace. */
  readonly members: number;
  readonly topics: readonly TopicRef[];
  /** What is lost, or why that is unknown. */
  readonly contents: DeletionLoss | string;
  /** The setting that forbids deleting the members too. */
  readonly forbiddenBy: string | undefined;
  readonly knowsSettings: boolean;
}

async function groupOf(cluster: Cluster, kind: DeleteGroupProps["kind"], name: string): Promise<Group> {
  const namespaces = kind === "tenant" ? await cluster.admin.namespaces.list(name) : [name];
  const [topics, settings] = await Promise.all([usersTopics(cluster, namespaces), brokerSettings(cluster)]);
  const needed = [...(kind === "tenant" ? ["forceDeleteTenantAllowed"] : []), "forceDeleteNamespaceAllowed"];
  return {
    members: (kind === "tenant" ? namespaces : topics).length,
    topics,
    contents: await partsOf(cluster, topics).then(deletionLoss, (error) => problemOf(error).message),
    forbiddenBy: needed.find((setting) => String(settings[setting]) === "false"),
    knowsSettings: needed.every((setting) => setting in settings),
  };
}

/** Names the scalable topics, which the list of topics does not show. */
function scalableText(topics: readonly TopicRef[]): string {
  const names = topics.map(({ name }) => name).filter(isScalable);
  if (names.length === 0) return "";
  const listed = names.slice(0, 5).join(", ") + (names.length > 5 ? ", …" : "");
  const remedy = "You can delete such a topic with topics.delete of the admin client.";
  return ` It contains ${counted(names.length, "scalable topic")}: ${listed}. ${remedy}`;
}

/** Deletes a tenant or a namespace. */
export function DeleteGroupDialog({ kind, name, onClose }: DeleteGroupProps): ReactNode {
  const [isChecked, setChecked] = useState(false);
  const openView = useOpenView();
  const member = kind === "tenant" ? "namespace" : "topic";
  const deletion = kind === "tenant" ? deleteTenant : deleteNamespace;
  const describe = ({ members, topics, contents, forbiddenBy, knowsSettings }: Group): Effect => {
    const own = kind === "tenant" ? "Its list of admin roles is" : "Its policies and permissions are";
    if (members === 0) return { text: `It has no ${member}s. ${own} lost.`, change: deletion(name, false) };
    const inner = kind === "tenant" ? ` with ${counted(topics.length, "topic")}` : "";
    const has = `It has ${counted(members, member)}${inner}.`;
    if (forbiddenBy !== undefined) {
      const rule = `this cluster only deletes empty ${kind}s (${forbiddenBy} is false)`;
      return { text: `${has} Delete its ${member}s first: ${rule}.${scalableText(topics)}` };
    }
    const isCounted = typeof contents !== "string";
    const lost = isCounted ? lossText(contents) : `An unknown number of messages is lost for good: ${contents}`;
    const doubt = knowsSettings
      ? ""
      : " The console cannot know whether the cluster allows this. By default, it does not.";
    return {
      text: `${has}${scalableText(topics)} ${lost} Schemas, policies and permissions are deleted too, and clients are disconnected.${doubt}`,
      change: isChecked ? deletion(name, true) : undefined,
      loss: isCounted ? lossOf(contents) : "unknown",
    };
  };
  const preview = usePreview(
    name === (kind === "tenant" ? "pulsar" : "pulsar/system")
      ? { text: `The cluster itself needs this ${kind}.` }
      : { read: (cluster) => groupOf(cluster, kind, name), describe, unchecked: deletion(name, isChecked) },
  );
  const { answer } = preview;
  const canForce = answer ? answer.members > 0 && answer.forbiddenBy === undefined : preview.loss === "unknown";
  return (
    <Confirm
      title={`Delete ${name}`}
      name={name}
      preview={preview}
      verb={`Delete the ${kind}`}
      onDone={() => openView({ path: "/tenants" })}
      onClose={onClose}
    >
      {canForce && (
        <CheckField isChecked={isChecked} onChange={setChecked}>
          Delete everything in it
        </CheckField>
      )}
    </Confirm>
  );
}
