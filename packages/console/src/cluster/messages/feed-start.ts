import type { MessageId } from "@pulsewire/client";
import type { WrittenId } from "@pulsewire/workbench/messages/written-id";
import { ENTRIES_PER_SIDE } from "@pulsewire/workbench/subscriptions/time-search";
import { entriesBefore } from "@pulsewire/workbench/topics/entries-before";
import { entriesOf, ledgerSizes, type Position, positionAt } from "@pulsewire/workbench/topics/positions";
import { compactedOf, offloadedOf } from "@pulsewire/workbench/topics/stored-data";
import type { Cluster } from "../access/cluster.ts";

/** Where a list of messages starts. */
export type FeedStart =
  | { readonly kind: "newest"; readonly entriesBack: number }
  | { readonly kind: "oldest" | "compacted" }
  | { readonly kind: "time"; readonly timeMs: number }
  | { readonly kind: "id"; readonly place: WrittenId };

/** A list of the newest messages includes compacted data up to this number of entries, because it has to read all. */
const COMPACTED_MAX = 10_000;

/** What one reader reads. */
export interface Leg {
  readonly startMessageId: MessageId;
  readonly startMessageIdInclusive?: boolean;
  readonly readCompacted?: boolean;
  /** The ledger before which the reader stops. Default: it waits for new messages. */
  readonly endLedgerId?: number;
}

/** How to read a partition: the compacted data that the log no longer has, and then the log. */
export interface Opening {
  readonly legs: readonly Leg[];
  /** Whether a list of the newest messages leaves out older ones. */
  readonly hasOlder: boolean;
  readonly notes: readonly string[];
  /** The last stored entry. Undefined if the log has none. */
  readonly end?: Position | undefined;
}

/** @param after The last message of the partition that an earlier page has listed. */
export async function openingOf(
  { admin }: Cluster,
  partition: string,
  start: FeedStart,
  after?: WrittenId,
): Promise<Opening> {
  const { MessageId } = await import("@pulsewire/client");
  if (!partition.startsWith("persistent:"))
    return { legs: [{ startMessageId: MessageId.latest }], hasOlder: false, notes: [] };
  const stats = await admin.topics.internalStats(partition);
  const sizes = ledgerSizes(stats);
  const all = entriesOf(sizes);
  const compacted = compactedOf(stats).entries;
  const notes: string[] = [];
  if (compacted > 0)
    notes.push(
      "This topic is compacted. “Compacted” lists the value of each key at the last compaction, and all later messages.",
    );
  if (offloadedOf(stats).entries > 0)
    notes.push(
      "Older messages are in tiered storage, so reading them can take longer. If they are archived, restore them first.",
    );
  const whole: Leg = { startMessageId: MessageId.earliest };
  let skipped = 0;
  if (start.kind === "newest") skipped = all - start.entriesBack;
  // Publish times can be out of order. The feed drops the messages before the time.
  if (start.kind === "time") skipped = (await entriesBefore(admin, partition, stats, start.timeMs)) - ENTRIES_PER_SIDE;
  const place = after ?? (start.kind === "id" ? start.place : skipped > 0 ? positionAt(sizes, skipped) : undefined);
  const { ledgerId = -1, entryId = -1, batchIndex = -1 }: Partial<WrittenId> = place ?? {};
  const startMessageId = MessageId.of({ ledgerId, entryId, batchIndex });
  const first: Leg = place ? { startMessageId, startMessageIdInclusive: !after } : whole;
  const end = positionAt(sizes, all - 1);
  if (start.kind === "compacted") return { legs: [{ ...first, readCompacted: true }], hasOlder: false, notes, end };
  const hasOlder = start.kind === "newest" && (skipped > 0 || compacted > Math.max(COMPACTED_MAX, start.entriesBack));
  const endLedgerId = sizes[0]?.ledgerId ?? Number.POSITIVE_INFINITY;
  const startsInLog = compacted === 0 || hasOlder || ledgerId >= endLedgerId;
  return {
    legs: startsInLog ? [first] : [{ ...first, readCompacted: true, endLedgerId }, whole],
    hasOlder,
    notes,
    end,
  };
}
