import { each } from "@pulsewire/workbench/admin/requests";
import { type QueueTopic, queuesAmong } from "@pulsewire/workbench/topics/queues";
import { type ListedTopic, listTopics, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type UseQueryResult, useQueries } from "@tanstack/react-query";
import type { Cluster } from "../access/cluster.ts";
import { useCluster } from "../access/cluster-context.tsx";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { namespacesIn, tenantsOf } from "./use-tenants.ts";

/** Number of topics above which a list is requested less often, because it is large. */
const LARGE = 2000;

export async function namespacesOf(cluster: Cluster, signal?: AbortSignal): Promise<string[]> {
  const { names: tenants } = await tenantsOf(cluster, signal);
  return (await each(tenants, (tenant) => namespacesIn(cluster, tenant, signal))).flat().sort();
}

/** Returns the namespaces that the role can see, as `tenant/namespace`. */
export function useNamespaces(): Answer<string[]> {
  return useAnswer(["namespaces"], namespacesOf, { everyMs: 10_000 });
}

export async function topicsOf({ admin }: Cluster, namespace: string, signal?: AbortSignal): Promise<ListedTopic[]> {
  const options = signal && { signal };
  const [stored, partitioned, passing, passingPartitioned] = await Promise.all([
    admin.topics.list(namespace, "persistent", options),
    admin.topics.listPartitioned(namespace, "persistent", options),
    admin.topics.list(namespace, "non-persistent", options),
    admin.topics.listPartitioned(namespace, "non-persistent", options),
  ]);
  // A list of one domain can contain topics of the other one.
  return listTopics([...new Set([...stored, ...passing])], [...new Set([...partitioned, ...passingPartitioned])]);
}

/** A topic with the queue that it belongs to, if any. */
export type PlacedTopic = ListedTopic & { readonly inQueue?: QueueTopic | undefined };

async function placedTopicsOf(cluster: Cluster, namespace: string, signal: AbortSignal): Promise<PlacedTopic[]> {
  const topics = await topicsOf(cluster, namespace, signal);
  const names = topics.map(({ name }) => name);
  const queues = await queuesAmong(cluster.admin, names);
  return topics.map((topic) => ({ ...topic, inQueue: queues.get(topic.name) }));
}

/** Returns whether a list shows a topic only below its queue. A search that finds the topic but not the queue shows it alone. */
export function isFolded({ inQueue }: PlacedTopic, matches: (topic: TopicRef) => boolean): boolean {
  return inQueue !== undefined && inQueue.part !== "waiting" && matches(inQueue.queue);
}

/** The topics of a namespace, or why they are unknown. */
export type NamespaceTopics = Pick<UseQueryResult<PlacedTopic[]>, "data" | "error">;

/** Returns the topics of several namespaces, in the same order. */
export function useTopicsOf(namespaces: readonly string[]): NamespaceTopics[] {
  const cluster = useCluster();
  return useQueries({
    queries: namespaces.map((namespace) => ({
      queryKey: ["topics", namespace],
      queryFn: ({ signal }: { signal: AbortSignal }) => placedTopicsOf(cluster, namespace, signal),
      refetchInterval: ({ state }: { state: { data?: ListedTopic[] | undefined } }) =>
        (state.data?.length ?? 0) > LARGE ? 60_000 : 3000,
    })),
  });
}
