import { type UseQueryResult, useQuery, useQueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import type { Cluster } from "./cluster.ts";
import { useCluster } from "./cluster-context.tsx";

/** Time after which a failed request is repeated, in ms. */
const RECOVERY_MS = 2000;

/** The parts of an answer that pages use. */
export type Answer<T> = Pick<UseQueryResult<T>, "data" | "error" | "refetch" | "isFetching" | "dataUpdatedAt">;

export interface AnswerOptions<T> {
  /** Time between two requests, in ms, which can depend on the answer. Default: the answer is requested once. */
  everyMs?: number | ((data: T | undefined) => number) | undefined;
  /** Whether to ask at all. Default true. */
  enabled?: boolean;
  /** Whether the answer is neither kept for later nor requested again when the tab gets the focus. Default false. */
  isPrivate?: boolean;
}

/**
 * Asks the cluster, and asks again after errors, so that a page recovers when the cluster does. Components with the same
 * key share the answer.
 * @param read Returns the answer. `before` is the previous one.
 */
export function useAnswer<T>(
  key: readonly unknown[],
  read: (cluster: Cluster, signal: AbortSignal, before: T | undefined) => Promise<T>,
  { everyMs, enabled = true, isPrivate = false }: AnswerOptions<T> = {},
): Answer<T> {
  const cluster = useCluster();
  const cache = useQueryClient();
  const lastError = useRef<Error>(null);
  const answer = useQuery<T>({
    queryKey: key,
    queryFn: ({ signal }) => read(cluster, signal, cache.getQueryData<T>(key)),
    enabled,
    ...(isPrivate && { gcTime: 0, staleTime: Number.POSITIVE_INFINITY }),
    refetchInterval: ({ state }) => {
      if (state.status === "error") return RECOVERY_MS;
      return typeof everyMs === "function" ? everyMs(state.data) : (everyMs ?? false);
    },
  });
  if (answer.error !== null) lastError.current = answer.error;
  // The library clears the error while it asks again. That would close a form that the page shows for the error.
  return answer.isPending && answer.errorUpdateCount > 0 ? { ...answer, error: lastError.current } : answer;
}

/** The answers that a change of the cluster can outdate. */
const CHANGING = [
  "tenants",
  "namespaces",
  "topics",
  "topic",
  "schemas",
  "policies",
  "open-letters",
  "explanation",
  "queue",
  "jobs",
  "failed-jobs",
];

/** Returns the function that asks for the shown answers again, after the page has changed the cluster. */
export function useRefresh(): () => void {
  const cache = useQueryClient();
  return () => void cache.invalidateQueries({ predicate: ({ queryKey }) => CHANGING.includes(String(queryKey[0])) });
}
