import { adminPath } from "@pulsewire/protocol/rest-paths";
import { each } from "@pulsewire/workbench/admin/requests";
import { dropCounted, type OpenEntries, openEntries } from "@pulsewire/workbench/subscriptions/backlog";
import { type Joining, joiningOf } from "@pulsewire/workbench/subscriptions/joining";
import { ENTRY_MS, entryReads } from "@pulsewire/workbench/topics/entry-reads";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import {
  comparePositions,
  entriesIn,
  entriesUpTo,
  keyOf,
  type LedgerSize,
  ledgerSizes,
  type Position,
  parsePosition,
  positionIn,
} from "@pulsewire/workbench/topics/positions";
import { partitionIndex } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Cluster } from "../access/cluster.ts";

/** Number of entries that a preview reads and lists. */
const LISTED_MAX = 100;

/** An entry that a skip drops. */
export interface SkippedEntry extends Position {
  /** `internal` is a marker or a message of an aborted transaction, which no consumer receives. */
  readonly kind: "message" | "batch" | "chunk" | "internal" | "unreadable" | "archived";
  /** The number of whole messages in the entry. */
  readonly messages: number;
  /** The delivery time of a delayed message, in ms since 1970. */
  readonly dueMs: number | undefined;
  /** For a chunk: what identifies its message, and whether it begins or ends it. */
  readonly chunk?: { readonly of: string; readonly isFirst: boolean; readonly isLast: boolean };
}

/** The entries of one topic or partition that a skip drops. */
export interface SkipPlan {
  readonly name: string;
  readonly subscription: string;
  readonly entries: number;
  /** The first of the entries, or all of them. */
  readonly listed: readonly SkippedEntry[];
  readonly last: Position;
  readonly open: OpenEntries;
  /** How the console joins the subscription, because older entries stay. Undefined if none do. */
  readonly joining: Joining | undefined;
}

export interface SkipRequest {
  /** The topic or partition. */
  readonly name: string;
  readonly subscription: string;
  readonly entries: number;
  /** Default: the oldest unacknowledged entry that is due. */
  readonly first?: Position | undefined;
}

type Describe = (position: Position) => Promise<SkippedEntry>;

/** Resolves with the entries that a skip would drop. Rejects with a `UsageError` if the skip is impossible. */
export async function planSkip(cluster: Cluster, request: SkipRequest, nowMs: number): Promise<SkipPlan> {
  const { name, subscription } = request;
  const stats = (await cluster.admin.topics.stats(name)).subscriptions[subscription];
  const open = await openEntries(cluster, name, subscription);
  if (stats === undefined || !open?.runs.length) throw new UsageError("There is no backlog here.");
  const { sizes, runs } = open;
  const read = entryReads((own, _index, position) => describeEntry(cluster, own, position, sizes));
  const describeAt = async (position: Position): Promise<SkippedEntry> =>
    (await read(name, sizes, entriesUpTo(sizes, position) - 1)) ?? {
      ...position,
      kind: "unreadable",
      messages: 0,
      dueMs: undefined,
    };
  // A Failover subscription delivers delayed messages at once.
  const dueByMs = stats.type === "Failover" ? Number.POSITIVE_INFINITY : nowMs;
  const first = request.first
    ? await firstEntryOf(open, describeAt, request.first)
    : await oldestDue(open, describeAt, dueByMs);
  const older = entriesIn(runs, entriesUpTo(sizes, first) - 1);
  const at = (nth: number): Position | undefined => positionIn(sizes, runs, older + nth);
  const joining =
    older > 0
      ? joiningOf(stats, `The entry ${keyOf(first)} lies behind older ones, from ${keyOf(at(-older) as Position)} on.`)
      : undefined;
  const entries = Math.min(request.entries, entriesIn(runs) - older);
  if (older > 0 && entries > LISTED_MAX) throw new UsageError(`Skip at most ${LISTED_MAX} entries if older ones stay`);
  const describe = (nth: number): Promise<SkippedEntry> => describeAt(at(nth) as Position);
  const listed = await each(Array(Math.min(entries, LISTED_MAX)).keys(), describe);
  const isListed = listed.length === entries;
  const known = isListed ? listed : [await describe(entries - 1)];
  const more = await restOfMessages(known, entriesIn(runs) - older - entries, (nth) => describe(entries + nth));
  if (isListed) listed.push(...more);
  const total = entries + more.length;
  return { name, subscription, entries: total, listed, last: at(total - 1) as Position, open, joining };
}

/** Resolves with the first entry of a message in the backlog. The id of a message in chunks is that of its last chunk. */
async function firstEntryOf({ sizes, runs }: OpenEntries, describe: Describe, named: Position): Promise<Position> {
  const older = entriesIn(runs, entriesUpTo(sizes, named) - 1);
  const found = positionIn(sizes, runs, older);
  if (found === undefined || comparePositions(found, named) !== 0) {
    throw new UsageError(`The entry ${keyOf(named)} is not in the backlog`);
  }
  let first = await describe(named);
  for (let nth = older - 1; first.chunk?.isFirst === false && nth >= Math.max(0, older - LISTED_MAX); nth--) {
    const entry = await describe(positionIn(sizes, runs, nth) as Position);
    if (entry.chunk?.of === first.chunk.of) first = entry;
  }
  return first;
}

/** An entry whose delivery time is unknown counts as due. */
async function oldestDue({ sizes, runs }: OpenEntries, describe: Describe, nowMs: number): Promise<Position> {
  for (let nth = 0; nth < Math.min(entriesIn(runs), LISTED_MAX); nth++) {
    const entry = await describe(positionIn(sizes, runs, nth) as Position);
    if ((entry.dueMs ?? 0) <= nowMs) return entry;
  }
  const oldest = keyOf(positionIn(sizes, runs, 0) as Position);
  throw new UsageError(`The oldest entries, from ${oldest} on, are delayed and block nothing. Enter the first entry.`);
}

/**
 * Resolves with the following entries up to the last chunk of each message that has begun. A consumer would otherwise
 * fetch the skipped chunks and deliver the message.
 */
async function restOfMessages(
  skipped: readonly SkippedEntry[],
  following: number,
  describe: (nth: number) => Promise<SkippedEntry>,
): Promise<SkippedEntry[]> {
  const begun = new Set<string>();
  const note = ({ chunk }: SkippedEntry): void => {
    if (chunk?.isLast) begun.delete(chunk.of);
    else if (chunk !== undefined) begun.add(chunk.of);
  };
  skipped.forEach(note);
  const rest: SkippedEntry[] = [];
  while (begun.size > 0 && rest.length < Math.min(following, LISTED_MAX)) {
    const entry = await describe(rest.length);
    if (entry.kind === "unreadable") break;
    note(entry);
    rest.push(entry);
  }
  // A message that its producer never finished must not cost other messages.
  return begun.size === 0 ? rest : [];
}

/** Reads what the cluster says about an entry, without its payload. Rejects if it does not answer in time. */
export async function describeEntry(
  cluster: Cluster,
  name: string,
  position: Position,
  known?: readonly LedgerSize[],
): Promise<SkippedEntry> {
  // `entry-reads.ts` says why the request names a number, and no position.
  const nth = entriesUpTo(known ?? ledgerSizes(await cluster.admin.topics.internalStats(name)), position);
  const path = `${adminPath(name)}/examinemessage?initialPosition=earliest&messagePosition=${nth}`;
  const response = await cluster.get(path, AbortSignal.timeout(ENTRY_MS));
  const { ok, headers } = response;
  if (ok) await response.body?.cancel();
  const due = Date.parse(headers.get("x-pulsar-deliver-at-time") ?? "");
  const entry = { ...position, messages: 0, dueMs: Number.isNaN(due) ? undefined : due };
  // An entry that the bookies have lost must be skipped too.
  if (!ok) return { ...entry, kind: (await response.text()).includes("ObjectArchived") ? "archived" : "unreadable" };
  const shown = parsePosition(headers.get("x-pulsar-message-id"));
  if (shown === undefined || keyOf(shown) !== keyOf(position))
    return { ...entry, kind: "unreadable", dueMs: undefined };
  if (headers.has("x-pulsar-marker-type") || headers.get("x-pulsar-txn-aborted") === "true") {
    return { ...entry, kind: "internal" };
  }
  const chunks = Number(headers.get("x-pulsar-num-chunks-from-msg"));
  if (chunks > 1) {
    const of = `${headers.get("x-pulsar-producer-name")} ${headers.get("x-pulsar-sequence-id")}`;
    const index = Number(headers.get("x-pulsar-chunk-id"));
    return { ...entry, kind: "chunk", chunk: { of, isFirst: index === 0, isLast: index === chunks - 1 } };
  }
  const messages = Number(headers.get("x-pulsar-num-batch-message") ?? 1);
  return { ...entry, kind: messages > 1 ? "batch" : "message", messages };
}

/**
 * Drops the entries of a plan by their ids, so that it drops no others if the subscription has moved since.
 * Only a consumer can acknowledge entries behind older ones, so the console joins for a moment, without receiving any.
 */
export async function skip(cluster: Cluster, plan: SkipPlan): Promise<void> {
  const { name, subscription, listed, joining } = plan;
  if (joining === undefined) return dropCounted(cluster, subscription, [plan]);
  const { MessageId } = await import("@pulsewire/client");
  const client = await cluster.client();
  await using consumer = await client.subscribe({
    topic: name,
    subscription,
    ...joining,
    // If the subscription was deleted meanwhile, this creates it again. It must then have no backlog.
    initialPosition: "Latest",
    consumerName: CONSOLE_SUBSCRIPTION,
    receiverQueueSize: 0,
    ackReceiptEnabled: true,
  });
  const ids = listed.map(({ ledgerId, entryId }) =>
    MessageId.of({ ledgerId, entryId, partition: partitionIndex(name), topic: name }),
  );
  await Promise.all(ids.map((id) => consumer.acknowledge(id)));
}
