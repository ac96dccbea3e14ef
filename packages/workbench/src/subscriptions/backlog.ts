import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { ifExists } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import {
  cursorOf,
  entriesIn,
  entriesUpTo,
  type LedgerSize,
  ledgerSizes,
  openRuns,
  type Position,
  parsePosition,
  positionAt,
  positionIn,
  type Run,
} from "../topics/positions.ts";
import { partitionIndex, partitionNames, type TopicRef } from "../topics/topic-name.ts";
import { UsageError } from "../usage-error.ts";

/** The entries of a topic or partition that a subscription has not acknowledged. */
export interface OpenEntries {
  readonly sizes: readonly LedgerSize[];
  readonly runs: readonly Run[];
}

/** Resolves with the unacknowledged entries, or with `undefined` if the partition is missing or lacks the subscription. */
export async function openEntries(
  { admin }: Cluster,
  name: string,
  subscription: string,
): Promise<OpenEntries | undefined> {
  const stats = await ifExists(admin.topics.internalStats(name));
  if (stats === undefined) return undefined;
  const [sizes, cursor] = [ledgerSizes(stats), cursorOf(stats.cursors, subscription)];
  return cursor && { sizes, runs: openRuns(sizes, cursor) };
}

/** The counted part of a backlog in one topic or partition. */
export interface BacklogEnd {
  readonly name: string;
  readonly last: Position;
  /** The entries that were unacknowledged at the count. */
  readonly open: OpenEntries;
}

/** The backlog of a subscription at one moment. */
export interface Backlog {
  readonly entries: number;
  /**
   * An upper limit for the messages: it includes acknowledged messages of open batches, and each chunk. Undefined if
   * the cluster cannot count them all.
   */
  readonly messagesMax: number | undefined;
  /** The last entry of each partition that has a backlog. */
  readonly ends: readonly BacklogEnd[];
}

/** Resolves with the backlog of a subscription, summed up over all partitions. */
export async function countBacklog(
  cluster: Cluster,
  topic: TopicRef,
  partitions: number,
  subscription: string,
): Promise<Backlog> {
  const all = await Promise.all(partitionNames(topic, partitions).map((name) => countOne(cluster, name, subscription)));
  const isCounted = all.every(({ messagesMax }) => messagesMax !== undefined);
  return {
    entries: all.reduce((sum, { entries }) => sum + entries, 0),
    messagesMax: isCounted ? all.reduce((sum, { messagesMax = 0 }) => sum + messagesMax, 0) : undefined,
    ends: all.flatMap(({ ends }) => ends),
  };
}

interface Analysis {
  readonly entries: number;
  readonly messages: number;
  readonly aborted: boolean;
  readonly lastMessageId?: string | null;
}

async function countOne(cluster: Cluster, name: string, subscription: string): Promise<Backlog> {
  const open = (await openEntries(cluster, name, subscription)) ?? { sizes: [], runs: [] };
  const { sizes, runs } = open;
  const entries = entriesIn(runs);
  const last = positionIn(sizes, runs, entries - 1);
  if (last === undefined) return { entries: 0, messagesMax: 0, ends: [] };
  // Pulsar 2.10 cannot analyze a backlog. The number of entries is still known then.
  const analysis = await cluster.admin
    .request<Analysis>("POST", `${subscriptionAdminPath(name, subscription)}/analyzeBacklog`)
    .catch(() => undefined);
  const analyzed = parsePosition(analysis?.lastMessageId ?? "");
  if (analysis === undefined || analysis.aborted || analyzed === undefined) {
    return { entries, messagesMax: undefined, ends: [{ name, last, open }] };
  }
  return { entries: analysis.entries, messagesMax: analysis.messages, ends: [{ name, last: analyzed, open }] };
}

/**
 * Acknowledges the counted entries of a backlog, and keeps those that have arrived since. Rejects with a `UsageError`, and
 * drops nothing, if a seek has brought older entries back.
 */
export async function dropCounted(cluster: Cluster, subscription: string, ends: readonly BacklogEnd[]): Promise<void> {
  const check = async (end: BacklogEnd): Promise<void> => {
    const now = await openEntries(cluster, end.name, subscription);
    if (now === undefined || now.runs.every((run) => wasOpen(end, now.sizes, run))) return;
    throw new UsageError("Nothing was dropped, because the subscription has moved back since the count. Start again.");
  };
  const drop = async ({ name, last }: BacklogEnd): Promise<void> => {
    const body = { ...last, partitionIndex: partitionIndex(name) };
    await cluster.admin.request("POST", `${subscriptionAdminPath(name, subscription)}/expireMessages`, { body });
  };
  await Promise.all(ends.map(check));
  await Promise.all(ends.map(drop));
}

/** Returns whether the part of a run that would be dropped was open at the count. Trimming changes the numbers of entries. */
function wasOpen({ last, open }: BacklogEnd, sizes: readonly LedgerSize[], run: Run): boolean {
  const first = positionAt(sizes, run.start) as Position;
  const start = entriesUpTo(open.sizes, { ...first, entryId: first.entryId - 1 });
  const end = Math.min(start + run.end - run.start, entriesUpTo(open.sizes, last));
  return end <= start || entriesIn(open.runs, end) - entriesIn(open.runs, start) === end - start;
}
