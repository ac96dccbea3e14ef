import { type QueueLook, type QueueStatus, QueueWatch } from "@pulsewire/workbench/queues/queue";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useQueries } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { Cluster } from "../access/cluster.ts";
import { useCluster } from "../access/cluster-context.tsx";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { withSample } from "../topics/history.ts";
import { queueIn } from "./queue-access.ts";

/** A queue now, and the counts that its page has seen. */
export interface QueueState extends QueueLook {
  readonly history: readonly (QueueStatus & { readonly atMs: number })[];
}

/** A row of the list. It has neither a look nor an error until the first answer. */
export interface ListedQueue {
  readonly queue: TopicRef;
  readonly look: QueueLook | undefined;
  readonly error: Error | undefined;
}

/** Time in ms between two looks at the queues of a list: the least, and what each queue of a long list needs. */
const LIST_MS = 2000;
const QUEUE_MS = 60;

/** Returns the function that looks at a queue. The queue keeps its watch, and so its reader, for as long as it is shown. */
function useWatches(shown: readonly TopicRef[]): (cluster: Cluster, queue: TopicRef) => Promise<QueueLook> {
  const [watches] = useState(() => new Map<string, { admin: Cluster["admin"]; watch: QueueWatch }>());
  const close = (name: string): void => {
    // Closing fails only if the connection is lost, which has ended the reader.
    watches
      .get(name)
      ?.watch[Symbol.asyncDispose]()
      .catch(() => undefined);
    watches.delete(name);
  };
  useEffect(() => {
    const names = new Set(shown.map(({ name }) => name));
    for (const name of watches.keys()) if (!names.has(name)) close(name);
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: The map stays the same.
  useEffect(() => () => [...watches.keys()].forEach(close), []);
  return (cluster, queue) => {
    // The console turns to another broker if its own has died.
    if (watches.get(queue.name)?.admin !== cluster.admin) close(queue.name);
    const entry = watches.get(queue.name) ?? { admin: cluster.admin, watch: new QueueWatch(queueIn(cluster, queue)) };
    watches.set(queue.name, entry);
    return entry.watch.look();
  };
}

/** Looks at queues again and again. Each has its own answer, so one that fails or hangs does not hide the others. */
export function useLooks(queues: readonly TopicRef[]): ListedQueue[] {
  const cluster = useCluster();
  const look = useWatches(queues);
  const answers = useQueries({
    queries: queues.map((queue) => ({
      queryKey: ["queue", queue.name, "listed"],
      queryFn: () => look(cluster, queue),
      refetchInterval: Math.max(LIST_MS, queues.length * QUEUE_MS),
      gcTime: 0,
    })),
  });
  return queues.map((queue, index) => {
    const { data, error, errorUpdateCount = 0 } = answers[index] ?? {};
    // The library clears the error while it asks again for a first answer.
    const earlier = data === undefined && errorUpdateCount > 0 ? new Error("Trying again …") : undefined;
    return { queue, look: error ? undefined : data, error: error ?? earlier };
  });
}

/** Returns the state of a queue, and asks for it again and again. */
export function useQueue(queue: TopicRef): Answer<QueueState> {
  const look = useWatches([queue]);
  return useAnswer<QueueState>(
    ["queue", queue.name],
    async (cluster, _signal, before) => {
      const now = await look(cluster, queue);
      return { ...now, history: withSample(before?.history ?? [], { ...now.status, atMs: performance.now() }) };
    },
    { everyMs: 1000, isPrivate: true },
  );
}
