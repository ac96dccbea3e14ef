import { PAUSE_KEY, STARTS_SUFFIX } from "@pulsewire/protocol/queues";
import { missingTopic, type QueueAccess } from "./queue-access.ts";

/** Stores or removes the record that pauses a queue. */
export async function storePause(queue: QueueAccess, isPaused: boolean): Promise<void> {
  const topic = await recordsOf(queue);
  await using producer = await (await queue.client()).createProducer({ topic, batchingEnabled: false });
  await producer.send({ key: PAUSE_KEY, data: isPaused ? "1" : null });
}

export async function readPause(queue: QueueAccess): Promise<boolean> {
  const topic = await recordsOf(queue);
  await using records = await (await queue.client()).createTableView({ topic });
  return records.has(PAUSE_KEY);
}

/** A producer or a reader would create a missing topic without its compaction, and the broker would delete the record. */
async function recordsOf(queue: QueueAccess): Promise<string> {
  const name = queue.topic.name + STARTS_SUFFIX;
  if ((await queue.statsOf(name)) === undefined) throw missingTopic(name);
  return name;
}
