import { MessageId } from "@pulsewire/client";
import {
  after,
  EARLIEST,
  PartitionReader,
  queueSizeFor,
  type Reading,
  type StartId,
  sampleOf,
  type TailedMessage,
} from "./partition-reader.ts";

/** Where a partition is read from, and how many of its messages are fetched ahead. */
export interface PartitionStart {
  readonly topic: string;
  readonly start: StartId;
  readonly queueSize: number;
}

interface Mark {
  readonly id: MessageId;
  readonly publishTime: number;
}

/** The last messages of a partition, oldest first. */
interface Ending {
  readonly topic: string;
  readonly marks: Mark[];
  readonly end: MessageId | undefined;
  readonly queueSize: number;
}

/** How much further back each attempt starts. */
const WIDENING = 4;

/** Resolves with the starts from which the partitions together have `count` stored messages that match. */
export async function startsOfLast(
  reading: Reading,
  partitions: readonly string[],
  count: number,
  matches: (message: TailedMessage) => boolean,
): Promise<PartitionStart[]> {
  const endings = await Promise.all(
    partitions.map((topic) => endingOf(reading, topic, count, matches, partitions.length)),
  );
  const firsts = new Map<Ending, Mark>();
  const timeOf = ({ marks }: Ending): number => marks.at(-1)?.publishTime ?? Number.NEGATIVE_INFINITY;
  for (let left = count; left > 0; left--) {
    const newest = endings.reduce((a, b) => (timeOf(b) >= timeOf(a) ? b : a));
    const mark = newest.marks.pop();
    if (mark === undefined) break;
    firsts.set(newest, mark);
  }
  return endings.map((ending) => {
    const { topic, end, queueSize } = ending;
    const id = firsts.get(ending)?.id;
    return { topic, queueSize, start: id === undefined ? after(end) : { id, isIncluded: true } };
  });
}

/** Reads ever longer parts at the end of a partition, because only reading reveals how many messages its entries have. */
async function endingOf(
  reading: Reading,
  topic: string,
  count: number,
  matches: (message: TailedMessage) => boolean,
  partitions: number,
): Promise<Ending> {
  const { first, end } = await sampleOf(reading, topic, EARLIEST);
  const queueSize = queueSizeFor(first, partitions);
  let marks: Mark[] = [];
  if (first === undefined || end === undefined || count === 0) return { topic, marks, end, queueSize };
  for (const start of startsBefore(end, first.messageId, count)) {
    await using reader = await PartitionReader.open(reading, topic, start, queueSize);
    marks = [];
    for (let message = await reader.nextStored(); message !== undefined; message = await reader.nextStored()) {
      if (matches(message)) marks.push({ id: message.messageId, publishTime: message.publishTime });
      if (marks.length >= 2 * count) marks = marks.slice(-count);
    }
    if (marks.length >= count) break;
  }
  return { topic, marks, end, queueSize };
}

/**
 * Returns ever earlier starts, and at last the earliest. They need no list of ledgers from the admin API, because the
 * broker moves a start in a ledger of another topic to the next one of this topic.
 */
function* startsBefore(end: MessageId, first: MessageId, count: number): Generator<StartId> {
  const at = (ledgerId: number, entryId: number): StartId => ({
    id: MessageId.of({ ledgerId, entryId }),
    isIncluded: true,
  });
  const entries = Math.ceil(count / Math.max(1, end.batchIndex + 1));
  // The first part suffices without a filter. A much longer one would cost nearly as much as the whole ledger.
  for (let back = entries; back * (back === entries ? 1 : WIDENING) <= end.entryId; back *= WIDENING)
    yield at(end.ledgerId, end.entryId - back + 1);
  for (let back = 0; end.ledgerId - back > first.ledgerId; back = Math.max(1, back * WIDENING))
    yield at(end.ledgerId - back, 0);
  yield EARLIEST;
}
