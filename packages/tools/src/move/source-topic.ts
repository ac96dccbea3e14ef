import { AdminError, type CursorStats, type PulsarAdmin, type TopicStats } from "@pulsewire/client/admin";
import { replicatorCursorName } from "@pulsewire/protocol";
import { EARLIEST_POSITION, parsePosition } from "@pulsewire/protocol/position";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import { type CursorPlace, entryStates, type Position } from "@pulsewire/workbench/topics/positions";
import { isCompacted, settablePropertiesOf, subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { Sides } from "./sides.ts";

/** A durable subscription of the source. */
export interface SourceSubscription {
  readonly name: string;
  readonly cursor: CursorStats;
  /** The position up to which all messages are acknowledged. */
  readonly position: Position;
  /** Number of entries that are not acknowledged. */
  readonly backlog: number;
  readonly properties: Readonly<Record<string, string>>;
}

/** A topic or partition of the source at one moment. Its clients continue, so the copy is compared with this state. */
export interface SourceTopic {
  readonly name: string;
  /** The position before the first entry of the log. */
  readonly start: Position;
  /** The position up to which replication has handled all entries. */
  readonly replicated: Position;
  readonly isCompacted: boolean;
  readonly subscriptions: readonly SourceSubscription[];
}

/** Resolves with the statistics of a topic, or with `undefined` if it is missing or has moved and is not loaded. */
export async function statsOf(source: PulsarAdmin, topic: string): Promise<TopicStats | undefined> {
  try {
    return await ifExists(source.topics.stats(topic));
  } catch (error) {
    if (error instanceof AdminError && /migrated/.test(error.reason)) return undefined;
    throw error;
  }
}

/** Resolves with `undefined` if the topic is missing, or has moved and is not loaded. */
export async function readSourceTopic({ source, targetAlias }: Sides, topic: string): Promise<SourceTopic | undefined> {
  const stats = await statsOf(source, topic);
  if (stats === undefined) return undefined;
  const { cursors, ledgers, lastConfirmedEntry } = await source.topics.internalStats(topic);
  const subscriptions = [...subscriptionsIn(stats)].flatMap(([name, own]): SourceSubscription[] => {
    const cursor = cursors[name];
    if (cursor === undefined) return [];
    const position = parsePosition(cursor.markDeletePosition) ?? EARLIEST_POSITION;
    return [{ name, cursor, position, backlog: own.msgBacklog, properties: settablePropertiesOf(own) }];
  });
  return {
    name: topic,
    start: { ledgerId: ledgers[0]?.ledgerId ?? -1, entryId: -1 },
    replicated:
      parsePosition(cursors[replicatorCursorName(targetAlias)]?.markDeletePosition ?? lastConfirmedEntry) ??
      EARLIEST_POSITION,
    isCompacted: isCompacted(stats),
    subscriptions,
  };
}

/** Returns the function that tells whether a cursor has acknowledged an entry. */
export function acknowledgedBy(cursor: CursorPlace): (position: Position) => boolean {
  const stateOf = entryStates(cursor);
  return (position) => stateOf(position) === "acknowledged";
}
