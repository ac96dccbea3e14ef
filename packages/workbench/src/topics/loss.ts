/** Counts what a deletion or a policy drops. */
import type { BacklogQuota, InternalStats, PulsarAdmin, RetentionPolicies } from "@pulsewire/client/admin";
import { each } from "../admin/requests.ts";
import { bytesOf, isScalable, type LoggedPart, sumOf } from "./contents.ts";
import { entriesBefore } from "./entries-before.ts";
import { withoutViewers } from "./own-subscriptions.ts";
import { cursorOf, entriesIn, entriesOf, ledgerSizes, openRuns, type Run } from "./positions.ts";
import { compactedOf, offloadedOf } from "./stored-data.ts";
import { readersIn, subscriptionsIn } from "./subscriptions.ts";
import { wholeName } from "./topic-name.ts";

/** The broker cannot take back what it has delivered. */
export const STILL_PROCESSED =
  "Connected consumers still process the messages that they have already fetched. To prevent that, stop them first.";

/** What is lost with topics. */
export interface DeletionLoss {
  /** Undefined if a scalable topic stores messages, because its statistics have only their size. */
  readonly entries: number | undefined;
  readonly bytes: number;
  /** The part of `bytes` that is in tiered storage. */
  readonly offloadedBytes: number;
  /** What the compacted ledgers have, in addition to the log. */
  readonly compactedEntries: number;
  readonly compactedBytes: number;
  readonly subscriptions: number;
  /** The unacknowledged entries. An entry counts once for each subscription. */
  readonly backlog: number;
  /** Whether producers, consumers or readers are connected, apart from a console that shows messages. */
  readonly hasClients: boolean;
}

/** Returns what the deletion of one or more topics drops. */
export function deletionLoss(all: readonly LoggedPart[]): DeletionLoss {
  const parts = all.map((part) => ({ ...part, stats: withoutViewers(part.stats) }));
  const subscriptions = parts.flatMap(({ name, stats }) =>
    [...subscriptionsIn(stats).keys()].map((own) => JSON.stringify([wholeName(name), own])),
  );
  const logs = parts.flatMap(({ log }) => log ?? []);
  return {
    entries: parts.some(isUncounted) ? undefined : sumOf(logs, storedEntries),
    bytes: sumOf(parts, bytesOf),
    offloadedBytes: sumOf(logs, (log) => offloadedOf(log).bytes),
    compactedEntries: sumOf(logs, (log) => compactedOf(log).entries),
    compactedBytes: sumOf(logs, (log) => compactedOf(log).bytes),
    subscriptions: new Set(subscriptions).size,
    backlog: sumOf(parts, backlogOf),
    hasClients: parts.some(
      ({ stats }) =>
        stats.publishers.length + readersIn(stats) > 0 ||
        [...subscriptionsIn(stats).values()].some(({ consumers }) => consumers.length > 0),
    ),
  };
}

/** The value of one policy. */
export interface Limit {
  readonly retention?: RetentionPolicies | undefined;
  /** In seconds. 0 means that messages do not expire. */
  readonly ttl?: number | undefined;
  readonly sizeQuota?: BacklogQuota | undefined;
  readonly ageQuota?: BacklogQuota | undefined;
}

/** What a policy does to the messages that are stored now. */
export interface PolicyLoss {
  /**
   * The entries beyond the limit. For a TTL and an age quota, these are unacknowledged, and count once for each
   * subscription. For a retention, they are acknowledged, and their number is an upper limit. It is undefined if a
   * scalable topic stores messages that the retention can drop.
   */
  readonly entries: number | undefined;
  /** The number of parts whose backlog has reached a size quota. */
  readonly full: number;
  /** By how much their backlogs exceed it. */
  readonly excessBytes: number;
  /** Whether the figures include the whole backlog of a scalable topic, which does not tell the age of its entries. */
  readonly isUpperLimit: boolean;
  /** Whether the policy limits a backlog that has connected consumers. */
  readonly isHeld: boolean;
}

/** Resolves with what a policy drops from the parts to which it applies. */
export async function policyLoss(
  admin: PulsarAdmin,
  parts: readonly LoggedPart[],
  { retention, ttl, sizeQuota, ageQuota }: Limit,
  nowMs: number,
): Promise<PolicyLoss> {
  const seconds = ttl ?? ageQuota?.limitTime ?? 0;
  const counts = await each(parts, async (part) => {
    if (retention !== undefined) return beyondRetention(admin, part, retention, nowMs);
    return seconds > 0 ? backlogBefore(admin, part, nowMs - seconds * 1000) : 0;
  });
  const limit = sizeQuota?.limitSize ?? -1;
  const full = limit < 0 ? [] : parts.filter(({ stats }) => stats.backlogSize >= limit);
  const subscriptions = parts.flatMap(({ stats }) => [...subscriptionsIn(stats).values()]);
  return {
    entries: counts.includes(undefined) ? undefined : sumOf(counts, (count = 0) => count),
    full: full.length,
    excessBytes: sumOf(full, ({ stats }) => stats.backlogSize - limit),
    isUpperLimit: parts.some((part) => isScalable(part.name) && backlogOf(part) > 0),
    isHeld: retention === undefined && subscriptions.some((own) => own.msgBacklog > 0 && own.consumers.length > 0),
  };
}

/** Returns the unacknowledged entries of a part. An entry counts once for each subscription. */
export function backlogOf(part: LoggedPart): number {
  if (part.log !== undefined) return sumOf(waitingIn(part), (runs) => entriesIn(runs));
  return sumOf(subscriptionsIn(part.stats).values(), ({ msgBacklog }) => msgBacklog);
}

function isUncounted(part: LoggedPart): boolean {
  return part.log === undefined && bytesOf(part) > 0;
}

function storedEntries(log: InternalStats): number {
  return entriesOf(ledgerSizes(log));
}

/** Returns the unacknowledged entries of each subscription. */
function waitingIn({ stats, log }: LoggedPart): Run[][] {
  if (log === undefined) return [];
  const cursors = [...subscriptionsIn(stats).keys()].flatMap((name) => cursorOf(log.cursors, name) ?? []);
  return cursors.map((cursor) => openRuns(ledgerSizes(log), cursor));
}

async function backlogBefore(admin: PulsarAdmin, part: LoggedPart, timeMs: number): Promise<number> {
  const backlog = backlogOf(part);
  if (part.log === undefined || backlog === 0) return backlog;
  const older = await entriesBefore(admin, part.name, part.log, timeMs, { isLoss: true });
  return sumOf(waitingIn(part), (runs) => entriesIn(runs, older));
}

async function beyondRetention(
  admin: PulsarAdmin,
  part: LoggedPart,
  { retentionTimeInMinutes: minutes, retentionSizeInMB: megabytes }: RetentionPolicies,
  nowMs: number,
): Promise<number | undefined> {
  const isTooLarge = megabytes >= 0 && bytesOf(part) > megabytes * 2 ** 20;
  if (minutes < 0 && !isTooLarge) return 0;
  if (part.log === undefined) return isUncounted(part) ? undefined : 0;
  const acknowledged = Math.min(storedEntries(part.log), ...waitingIn(part).flatMap(([first]) => first?.start ?? []));
  if (acknowledged === 0 || minutes === 0 || isTooLarge) return acknowledged;
  const older = await entriesBefore(admin, part.name, part.log, nowMs - minutes * 60_000, { isLoss: true });
  return Math.min(acknowledged, older);
}
