/** Chooses and reads the topics that a preview examines. */
import { topicParts } from "@pulsewire/protocol/rest-paths";
import { each } from "@pulsewire/workbench/admin/requests";
import { type LoggedPart, partitionsOf, readLogs, readTopic, sumOf } from "@pulsewire/workbench/topics/contents";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { scalableTopicsOf } from "../topics/scalable-topics.ts";
import { topicsOf } from "../topics/use-topics.ts";

/** Maximum number of topics and partitions that a preview examines. Each makes a broker load the topic. */
const EXAMINED_MAX = 200;

/** Resolves with the topics of namespaces, including scalable ones, apart from those for policies and transactions. */
export async function usersTopics(cluster: Cluster, namespaces: readonly string[]): Promise<TopicRef[]> {
  const regular = await each(namespaces, (namespace) => topicsOf(cluster, namespace));
  const scalable = (await scalableTopicsOf(cluster, namespaces)).map((name): TopicRef => {
    const [, tenant, namespace, localName] = topicParts(name);
    return { name, isPersistent: false, namespace: `${tenant}/${namespace}`, localName };
  });
  return [...regular.flat().filter(({ localName }) => !/^__(change_events|transaction_)/.test(localName)), ...scalable];
}

/** Throws if a preview would have to examine too many topics and partitions. */
export function requireFew(count: number): void {
  if (count > EXAMINED_MAX) throw new RangeError(`The console examines at most ${EXAMINED_MAX} topics and partitions.`);
}

/** Resolves with the parts of topics. Rejects if there are too many to examine. */
export async function partsOf({ admin }: Cluster, topics: readonly TopicRef[]): Promise<LoggedPart[]> {
  requireFew(topics.length);
  const sized = await each(topics, async ({ name }) => ({ name, partitions: await partitionsOf(admin, name) }));
  requireFew(sumOf(sized, ({ partitions }) => partitions || 1));
  const read = await each(sized, async ({ name, partitions }) =>
    partitions === undefined ? undefined : readTopic(admin, name, { partitions }),
  );
  return readLogs(
    admin,
    read.flatMap((topic) => topic?.parts ?? []),
  );
}
