import { adminPath } from "@pulsewire/protocol/rest-paths";
import { each, ifExists } from "@pulsewire/workbench/admin/requests";
import type { Cluster } from "../access/cluster.ts";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { namespacesOf } from "./use-topics.ts";

/** A part of a scalable topic. */
export interface Segment {
  readonly id: number;
  readonly isActive: boolean;
  /** The first and last hash of its keys, from 0 to 65535. */
  readonly start: number;
  readonly end: number;
  readonly parentIds: readonly number[];
  /** Published messages per second. */
  readonly msgRateIn: number | undefined;
}

export interface ScalableSubscription {
  readonly name: string;
  readonly type: "STREAM" | "QUEUE";
  readonly backlog: number;
  readonly consumers: readonly { readonly consumerName: string; readonly segmentIds: readonly number[] }[];
}

export interface ScalableTopic {
  readonly segments: readonly Segment[];
  readonly subscriptions: readonly ScalableSubscription[];
}

interface Metadata {
  segments: Record<
    string,
    { segmentId: number; active: boolean; hashRange: { start: number; end: number }; parentIds: number[] }
  >;
}

interface Stats {
  layout: { segments: Record<string, { load?: { msgRateIn: number } }> };
  subscriptions: Record<string, Omit<ScalableSubscription, "name" | "backlog"> & { readonly msgBacklog: number }>;
}

/** Resolves with the names of the scalable topics in namespaces. Clusters of Pulsar 4 have none. */
export async function scalableTopicsOf(
  { admin }: Cluster,
  namespaces: readonly string[],
  signal?: AbortSignal,
): Promise<string[]> {
  const lists = await each(namespaces, (namespace) =>
    ifExists(admin.request<string[]>("GET", `/admin/v2/scalable/${namespace}`, signal && { signal })),
  );
  return lists.flatMap((names) => names ?? []);
}

/** Returns the names of all scalable topics. */
export function useScalableTopics(): Answer<string[]> {
  return useAnswer(
    ["topics", "scalable"],
    async (cluster, signal) => scalableTopicsOf(cluster, await namespacesOf(cluster, signal), signal),
    { everyMs: 3000 },
  );
}

/** Returns the segments and subscriptions of a scalable topic. */
export function useScalableTopic(topic: string): Answer<ScalableTopic> {
  return useAnswer(["scalable", topic], ({ admin }, signal) => readTopic(admin, topic, signal), { everyMs: 1500 });
}

async function readTopic(admin: Cluster["admin"], topic: string, signal: AbortSignal): Promise<ScalableTopic> {
  const [{ segments }, { layout, subscriptions }] = await Promise.all([
    admin.request<Metadata>("GET", adminPath(topic), { signal }),
    admin.request<Stats>("GET", `${adminPath(topic)}/stats`, { signal }),
  ]);
  return {
    segments: Object.values(segments).map(({ segmentId: id, active, hashRange, parentIds }) => ({
      id,
      isActive: active,
      ...hashRange,
      parentIds,
      msgRateIn: layout.segments[id]?.load?.msgRateIn,
    })),
    subscriptions: Object.entries(subscriptions).map(([name, { type, msgBacklog, consumers }]) => ({
      name,
      type,
      backlog: msgBacklog,
      consumers,
    })),
  };
}

/** Replaces a segment with two halves. */
export async function splitSegment({ admin }: Cluster, topic: string, id: number): Promise<void> {
  await admin.request("POST", `${adminPath(topic)}/split/${id}`);
}

/** Replaces two neighbours with one segment. */
export async function mergeSegments({ admin }: Cluster, topic: string, id: number, other: number): Promise<void> {
  await admin.request("POST", `${adminPath(topic)}/merge/${id}/${other}`);
}
