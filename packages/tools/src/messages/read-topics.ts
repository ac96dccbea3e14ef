import type { Clock, Timer } from "@pulsewire/runtime";
import { bookmarkOf, EMPTY, followPartition } from "./follow-partition.ts";
import type { PartitionStart } from "./last-messages.ts";
import type { MessageOutput } from "./message-output.ts";
import {
  EARLIEST,
  LATEST,
  PartitionReader,
  queueSizeFor,
  type Reading,
  type TailedMessage,
} from "./partition-reader.ts";

/** Time between two checks for added partitions, in ms. */
const PARTITIONS_MS = 10_000;

export async function openReaders(reading: Reading, starts: readonly PartitionStart[]): Promise<PartitionReader[]> {
  return Promise.all(
    starts.map(({ topic, start, queueSize }) => PartitionReader.open(reading, topic, start, queueSize)),
  );
}

export type StoredMessages = Pick<PartitionReader, "nextStored">;

interface Head {
  readonly reader: StoredMessages;
  message: TailedMessage;
}

/** Writes the stored messages of all partitions, merged by their publish times. */
export async function writeStored(readers: readonly StoredMessages[], output: MessageOutput): Promise<void> {
  const firsts = await Promise.all(readers.map(async (reader) => ({ reader, message: await reader.nextStored() })));
  const heads = firsts.filter((head): head is Head => head.message !== undefined);
  heads.sort((a, b) => a.message.publishTime - b.message.publishTime);
  for (let head = heads[0]; head !== undefined && !output.isEnded; head = heads[0]) {
    const writing = output.add(head.message);
    if (writing !== undefined) await writing;
    const message = await head.reader.nextStored();
    if (message === undefined) {
      heads.shift();
      continue;
    }
    head.message = message;
    let at = 0;
    for (; at + 1 < heads.length && (heads[at + 1] as Head).message.publishTime < message.publishTime; at++) {
      heads[at] = heads[at + 1] as Head;
    }
    heads[at] = head;
  }
}

export interface Following {
  readonly reading: Reading;
  readonly clock: Clock;
  /** The partitions of each topic that have readers. */
  readonly topics: ReadonlyMap<string, readonly string[]>;
  /** Called when the command starts to wait for new messages. */
  onWaiting(): void;
}

/** Writes new messages as they arrive, also those of added partitions. Resolves when the output has ended. */
export async function writeNew(
  readers: readonly PartitionReader[],
  output: MessageOutput,
  { reading, clock, topics, onWaiting }: Following,
): Promise<void> {
  const failed = Promise.withResolvers<never>();
  const bookmarks = await Promise.all(readers.map((reader) => bookmarkOf(reader, reading)));
  onWaiting();
  const known = new Set([...topics.values()].flat());
  const check = async (): Promise<void> => {
    for (const [name, partitions] of topics) {
      if (partitions[0] === name) continue;
      // The readers report a lasting failure, and the next check makes up for a short one.
      for (const topic of await reading.client.getPartitionsForTopic(name).catch(() => [])) {
        if (known.has(topic) || output.isEnded) continue;
        known.add(topic);
        const start = topic.startsWith("non-persistent:") ? LATEST : EARLIEST;
        PartitionReader.open(reading, topic, start, queueSizeFor(undefined, known.size))
          .then((reader) => followPartition(reader, start === LATEST ? undefined : EMPTY, output, reading))
          .catch(failed.reject);
      }
    }
  };
  const schedule = (): Timer =>
    clock.setTimer(PARTITIONS_MS, () => {
      timer = schedule();
      check().catch(failed.reject);
    });
  let timer = schedule();
  for (const [i, reader] of readers.entries())
    followPartition(reader, bookmarks[i], output, reading).catch(failed.reject);
  try {
    await Promise.race([output.ended, failed.promise]);
  } finally {
    timer.cancel();
  }
}
