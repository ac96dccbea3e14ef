// The records in `-STARTS` that an operator reads and changes.
import { PAUSE_KEY, POSTPONED_KEY_PREFIX, SCHEDULE_KEY_PREFIX } from "@pulsewire/protocol/queues";
import { defineTopic } from "../../producing/options/topic-definition.ts";
import { parseRecord } from "../../queue/schedules/parse-record.ts";
import type { TableView } from "../../table-view/table-view.ts";
import { missingTopic, type QueueAccess } from "./queue-access.ts";

/** Stores or removes the record that pauses a queue. */
export async function storePause(queue: QueueAccess, isPaused: boolean): Promise<void> {
  await store(queue, [PAUSE_KEY], isPaused ? "1" : null);
}

/** Lets schedules go on that wait for their postponed jobs. Default: all schedules. */
export async function releaseSchedules(queue: QueueAccess, names?: readonly string[]): Promise<void> {
  const topic = queue.topics.records;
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

/** A producer or a reader would create a missing topic without its compaction, and the broker would delete the record. */
async function recordsOf(queue: QueueAccess): Promise<string> {
  const name = queue.topics.records;
  if ((await queue.statsOf(name)) === undefined) throw missingTopic(name);
  return name;
}

/** A schedule that a worker has run. Its record stays after the schedule has left the definition. */
export interface QueueSchedule {
  readonly name: string;
  /** A cron expression with its time zone, or an interval. */
  readonly rule: string;
  /** The latest tick that has got a job, in ms since 1970. `undefined` before the first one. */
  readonly lastTick: number | undefined;
}

export interface QueueRecords {
  readonly isPaused: boolean;
  readonly schedules: readonly QueueSchedule[];
}

const utf8 = new TextDecoder();

/**
 * Reads the records of a queue, also repeatedly. Schedules and merging write records all the time, so the reader stays open,
 * and receives only the changes.
 */
export class RecordsView implements AsyncDisposable {
  readonly #queue: QueueAccess;
  #view: Promise<TableView | undefined> | undefined;

  constructor(queue: QueueAccess) {
    this.#queue = queue;
  }

  /** Rejects with the code `TopicNotFound` if the topic of the records is missing. */
  async read(): Promise<QueueRecords> {
    const earlier = this.#view;
    const current = this.#update(earlier);
    this.#view = current.catch(() => undefined);
    const view = await current;
    const schedules = [...view.entries()].flatMap(([key, bytes]): QueueSchedule[] => {
      if (!key.startsWith(SCHEDULE_KEY_PREFIX)) return [];
      const record = parseRecord<{ tick: number; rule: unknown }>(utf8.decode(bytes), ["tick"]);
      const name = key.slice(SCHEDULE_KEY_PREFIX.length);
      return record === undefined ? [] : [{ name, rule: String(record.rule), lastTick: record.tick || undefined }];
    });
    return { isPaused: view.has(PAUSE_KEY), schedules: schedules.sort((a, b) => (a.name < b.name ? -1 : 1)) };
  }

  async #update(earlier: Promise<TableView | undefined> | undefined): Promise<TableView> {
    const view = await earlier;
    try {
      // A reader of a topic with a `setup` does not create the topic again after its deletion.
      const topic = defineTopic(await recordsOf(this.#queue), { setup: {} });
      await view?.refresh();
      return view ?? (await (await this.#queue.client()).createTableView({ topic }));
    } catch (error) {
      await view?.close();
      throw error;
    }
  }

  /** Closes the reader. A later `read` opens another one. */
  async [Symbol.asyncDispose](): Promise<void> {
    const view = this.#view;
    this.#view = undefined;
    await (await view)?.close();
  }
}
