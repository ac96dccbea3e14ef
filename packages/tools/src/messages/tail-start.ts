import { MessageId } from "@pulsewire/client";
import { compareToId, parseId, type WrittenId } from "@pulsewire/workbench/messages/written-id";
import { parseOptionTime } from "@pulsewire/workbench/times";
import { comparePositions } from "@pulsewire/workbench/topics/positions";
import { partitionIndex } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { type PartitionStart, startsOfLast } from "./last-messages.ts";
import { countOf, invalid } from "./option-values.ts";
import {
  after,
  EARLIEST,
  LATEST,
  PartitionReader,
  queueSizeFor,
  type Reading,
  sampleOf,
  type TailedMessage,
} from "./partition-reader.ts";

/** Where `tail` starts. */
export type TailStart =
  | { readonly kind: "earliest" | "latest" }
  | { readonly kind: "time"; readonly timeMs: number }
  | { readonly kind: "id"; readonly text: string }
  | { readonly kind: "last"; readonly count: number };

interface StartOptions {
  readonly from?: string | undefined;
  readonly last?: string | undefined;
  readonly untilEnd?: boolean | undefined;
}

/** Throws a `UsageError`. */
export function tailStartOf({ from, last, untilEnd }: StartOptions, nowMs: number): TailStart {
  const count = countOf("--last", last, 0);
  if (count !== undefined) return { kind: "last", count };
  if (from === undefined) return { kind: untilEnd === true ? "earliest" : "latest" };
  const word = from.toLowerCase();
  if (word === "earliest" || word === "latest") return { kind: word };
  if (parseId(from, true) !== undefined) return { kind: "id", text: from };
  const timeMs = parseOptionTime(from, nowMs);
  if (timeMs !== undefined) return { kind: "time", timeMs: Math.max(0, timeMs) };
  throw invalid("--from", "earliest, latest, a time such as 10m or 2026-12-20T12:00, or an id such as 7:12:-1", from);
}

/** Number of messages to fetch ahead from a non-persistent topic, which drops those that find no room. */
const TRANSIENT_QUEUE_SIZE = 1000;

/** Resolves with the start in each partition. Rejects with a `UsageError` if an id does not fit the topic. */
export async function partitionStarts(
  reading: Reading,
  partitions: readonly string[],
  start: TailStart,
  matches: (message: TailedMessage) => boolean,
): Promise<PartitionStart[]> {
  const count = partitions.length;
  const atTime = async (topic: string, timeMs: number): Promise<PartitionStart> => {
    const { first, end } = await sampleOf(reading, topic, timeMs);
    return {
      topic,
      start: first ? { id: first.messageId, isIncluded: true } : after(end),
      queueSize: queueSizeFor(first, count),
    };
  };
  switch (start.kind) {
    case "latest":
      return partitions.map((topic) => {
        const isTransient = topic.startsWith("non-persistent:");
        return { topic, start: LATEST, queueSize: isTransient ? TRANSIENT_QUEUE_SIZE : queueSizeFor(undefined, count) };
      });
    case "earliest":
      return Promise.all(
        partitions.map(async (topic) => {
          const { first } = await sampleOf(reading, topic, EARLIEST);
          return { topic, start: EARLIEST, queueSize: queueSizeFor(first, count) };
        }),
      );
    case "time":
      return Promise.all(partitions.map((topic) => atTime(topic, start.timeMs)));
    case "last":
      return startsOfLast(reading, partitions, start.count, matches);
    case "id": {
      const { topic, id } = placeOf(start.text, partitions);
      const first = await messageAt(reading, topic, id);
      if (first === undefined || compareToId(first.messageId, id) !== 0) {
        const remedy = "Start with --from earliest, or at a time such as 10m or 2026-12-20T12:00";
        throw new UsageError(`--from: no stored message has the id ${start.text}. ${remedy}`);
      }
      const own = { topic, start: { id: first.messageId, isIncluded: true }, queueSize: queueSizeFor(first, count) };
      return Promise.all(partitions.map((other) => (other === topic ? own : atTime(other, first.publishTime))));
    }
  }
}

function placeOf(text: string, partitions: readonly string[]): { topic: string; id: WrittenId } {
  const [only = ""] = partitions;
  const id = parseId(text, partitionIndex(only) >= 0) as WrittenId;
  const topic = partitions.length === 1 ? only : partitions[id.partition ?? -1];
  if (topic !== undefined) return { topic, id };
  const range = `from 0 to ${partitions.length - 1}`;
  throw new UsageError(
    `--from: the id needs the number of a partition, ${range}, as in ${id.ledgerId}:${id.entryId}:0`,
  );
}

/** Number of entries that a message with chunks can span. */
const CHUNKS_MAX = 1000;

/** Resolves with the message that has an id, or else with a later one. */
async function messageAt(reading: Reading, topic: string, id: WrittenId): Promise<TailedMessage | undefined> {
  const { ledgerId, entryId, batchIndex = -1 } = id;
  const { first } = await sampleOf(reading, topic, {
    id: MessageId.of({ ledgerId, entryId, batchIndex }),
    isIncluded: true,
  });
  if (first !== undefined && compareToId(first.messageId, id) === 0) return first;
  // The id of a message with chunks is that of its last one, so reading has to start earlier.
  const earlier =
    entryId < CHUNKS_MAX
      ? MessageId.of({ ledgerId: Math.max(0, ledgerId - 1), entryId: 0 })
      : MessageId.of({ ledgerId, entryId: entryId - CHUNKS_MAX });
  await using reader = await PartitionReader.open(reading, topic, { id: earlier, isIncluded: true }, 100);
  let message = await reader.nextStored();
  while (message !== undefined && comparePositions(message.messageId, id) < 0) message = await reader.nextStored();
  return message;
}
