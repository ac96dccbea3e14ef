// The records in `-STARTS` that an operator reads and changes.
import { PAUSE_KEY, POSTPONED_KEY_PREFIX, SCHEDULE_KEY_PREFIX } from "@pulsewire/protocol/queues";
import { COMPACTION_CURSOR } from "@pulsewire/protocol/reserved-names";
import { parseRecord } from "../../queue/schedules/parse-record.ts";
import type { TableView } from "../../table-view/table-view.ts";
import { cursorOf, entriesOf, ledgerSizes } from "../inspection/positions.ts";
import { ifExists } from "../inspection/requests.ts";
import type { LedgerStats } from "../resources/stats.ts";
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
 * Reads the records of a queue, also repeatedly. Most queues have none, and need no reader. Schedules and merging write records
 * all the time, so a reader that has been opened stays open, and receives only the changes.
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
    const schedules = [...(view?.entries() ?? [])].flatMap(([key, bytes]): QueueSchedule[] => {
      if (!key.startsWith(SCHEDULE_KEY_PREFIX)) return [];
      const record = parseRecord<{ tick: number; rule: unknown }>(utf8.decode(bytes), ["tick"]);
      const name = key.slice(SCHEDULE_KEY_PREFIX.length);
      return record === undefined ? [] : [{ name, rule: String(record.rule), lastTick: record.tick || undefined }];
    });
    return { isPaused: view?.has(PAUSE_KEY) === true, schedules: schedules.sort((a, b) => (a.name < b.name ? -1 : 1)) };
  }

  async #update(earlier: Promise<TableView | undefined> | undefined): Promise<TableView | undefined> {
    const view = await earlier;
    if (view === undefined) return this.#open();
    try {
      await view.refresh();
      return view;
    } catch (error) {
      await view.close();
      throw error;
    }
  }

  async #open(): Promise<TableView | undefined> {
    const { admin, client, topics } = this.#queue;
    const log = await ifExists(admin.topics.internalStats(topics.records));
    if (log === undefined) throw missingTopic(topics.records);
    // Compacted records outlive the log. Pulsar leaves their ledger out while it cannot open it, but the cursor names it.
    const { ledgerId = -1 } = (log.compactedLedger ?? {}) as Partial<LedgerStats>;
    const noted = cursorOf(log.cursors, COMPACTION_CURSOR)?.properties ?? {};
    const isCompacted = ledgerId >= 0 || Object.hasOwn(noted, "CompactedTopicLedger");
    if (entriesOf(ledgerSizes(log)) === 0 && !isCompacted) return undefined;
    return (await client()).createTableView({ topic: topics.records });
  }

  /** Closes the reader. A later `read` opens another one. */
  async [Symbol.asyncDispose](): Promise<void> {
    const view = this.#view;
    this.#view = undefined;
    await (await view)?.close();
  }
}
