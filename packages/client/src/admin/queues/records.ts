// The records in `-STARTS` that an operator changes.
import { PAUSE_KEY, POSTPONED_KEY_PREFIX, STARTS_SUFFIX } from "@pulsewire/protocol/queues";
import { missingTopic, type QueueAccess } from "./queue-access.ts";

/** Stores or removes the record that pauses a queue. */
export async function storePause(queue: QueueAccess, isPaused: boolean): Promise<void> {
  await store(queue, [PAUSE_KEY], isPaused ? "1" : null);
}

/** Lets schedules go on that wait for their postponed jobs. Default: all schedules. */
export async function releaseSchedules(queue: QueueAccess, names?: readonly string[]): Promise<void> {
  const topic = queue.topic.name + STARTS_SUFFIX;
  if (names?.length === 0 || (await queue.statsOf(topic)) === undefined) return;
  await using records = names ? undefined : await (await queue.client()).createTableView({ topic });
  const stored = [...(records?.keys() ?? [])].filter((key) => key.startsWith(POSTPONED_KEY_PREFIX));
  const keys = names?.map((name) => POSTPONED_KEY_PREFIX + name) ?? stored;
  if (keys.length > 0) await store(queue, keys, null);
}

async function store(queue: QueueAccess, keys: readonly string[], data: string | null): Promise<void> {
  const topic = await recordsOf(queue);
  await using producer = await (await queue.client()).createProducer({ topic, batchingEnabled: false });
  for (const key of keys) await producer.send({ key, data });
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
