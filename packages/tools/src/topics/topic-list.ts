import { PulsarError } from "@pulsewire/client";
import { AdminError } from "@pulsewire/client/admin";
import type { Clock } from "@pulsewire/runtime";
import { counted } from "@pulsewire/runtime/units";
import { each } from "@pulsewire/workbench/admin/requests";
import { readTopic } from "@pulsewire/workbench/topics/contents";
import { queuesAmong } from "@pulsewire/workbench/topics/queues";
import { isSystemTopic } from "@pulsewire/workbench/topics/topic-name";
import { printable } from "../printable.ts";
import { isUnaddressable, listedTopics } from "../target/list-topics.ts";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shortReason } from "../target/remedies.ts";
import type { RateMeter } from "./rate-meter.ts";
import { jobsIn, summaryOf, type TopicSummary } from "./topic-summary.ts";

/** A topic whose statistics the cluster does not return. */
interface UnreadTopic {
  readonly topic: string;
  readonly error: string;
}

export type ListRow = TopicSummary | UnreadTopic;

interface Scope {
  /** Undefined for all namespaces. */
  readonly namespace: string | undefined;
  readonly withSystem: boolean;
}

/** Reads the topics in alphabetical order. The notes say what is missing. */
export async function readList(
  cluster: OpenCluster,
  { namespace, withSystem }: Scope,
  meter: RateMeter,
  clock: Clock,
  onRead: () => void,
): Promise<{ topics: ListRow[]; notes: string[] }> {
  const { admin, target } = cluster;
  const notes: string[] = [];
  const listed = await listedTopics(cluster, { command: "topics", namespace, notes });
  const queues = await queuesAmong(
    admin,
    listed.map(({ name }) => name),
  );
  const isAside = (name: string): boolean => (queues.get(name)?.part ?? "waiting") !== "waiting";
  const wanted = listed.filter((topic) => withSystem || !(isSystemTopic(topic) || isAside(topic.name)));
  const rows = await each(wanted, async (topic): Promise<ListRow[]> => {
    const { name, isPartitioned } = topic;
    try {
      const contents = await readTopic(admin, name, isPartitioned ? {} : { partitions: 0 });
      if (contents === undefined) return [];
      const summary = await summaryOf(cluster, contents, meter);
      if (queues.get(name)?.part !== "waiting") return [summary];
      const { status, sizeBytes } = await jobsIn(cluster, topic, clock);
      return [{ ...summary, ...(!withSystem && { sizeBytes }), queue: status }];
    } catch (error) {
      // A queue can lack its subscription, or have partitions.
      if (queues.has(name) && error instanceof PulsarError && !(error instanceof AdminError))
        return [{ topic: name, error: cluster.explain(error) ?? error.message }];
      if (isUnaddressable(error)) return [{ topic: name, error: `no URL of the admin API can name ${name}` }];
      if (!(error instanceof AdminError)) throw error;
      return [{ topic: name, error: shortReason(error.reason) }];
    } finally {
      onRead();
    }
  });
  const topics = rows.flat();
  const unread = topics.filter((row) => "error" in row);
  if (unread[0]) notes.push(`The figures of ${counted(unread.length, "topic")} are missing: ${unread[0].error}`);
  const create = printedCommand(target, "topics create", ["NAME"]);
  if (topics.length === 0) notes.push(`There are no topics. Create one with \`${create}\`.`);
  if (queues.size > 0 && !withSystem) {
    const command = printedCommand(target, "queues", namespace === undefined ? [] : [namespace]);
    notes.push(`\`${command}\` shows more of the queues, and --system lists their other topics.`);
  }
  return { topics, notes: notes.map(printable) };
}
