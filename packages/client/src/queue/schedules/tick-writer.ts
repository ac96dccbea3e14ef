import { SCHEDULE_PRODUCER_PREFIX, SCHEDULE_PROPERTY } from "@pulsewire/protocol/queues";
import { ignoreFailure, isThenable } from "@pulsewire/runtime";
import { openHelper } from "../../calls/producers.ts";
import type { ClientCore } from "../../core/client-core.ts";
import { InvalidConfigurationError } from "../../errors/errors.ts";
import { resolveProducerOptions } from "../../producing/options/producer-options.ts";
import { producerOptionsOf, type TopicDefinition } from "../../producing/options/topic-definition.ts";
import type { TopicProducer } from "../../producing/topic-producer.ts";
import type { QueueRecords } from "../queue-records.ts";
import { latestTick } from "./rule.ts";
import type { ScheduleMemory } from "./schedule-memory.ts";
import type { Rule } from "./schedule-options.ts";
import { messageOfJob, type NamedSchedule, type ScheduleTick } from "./schedule-options.ts";

/** What the schedules of one worker share. */
export interface QueueAccess {
  readonly core: ClientCore;
  readonly queue: TopicDefinition<never, unknown>;
  readonly records: QueueRecords;
}

/** A `setup` keeps the broker from creating the topic. One that declares deduplication leaves the ids to the sender. */
const OWN_IDS = { policies: { deduplicationEnabled: true } };

/**
 * Stores the jobs of one schedule. The broker refuses a second producer of the same name, so that name is the lock. The
 * record is the memory, because brokers forget the sequence ids of an absent producer. Deduplication only covers a crash
 * between the job and its record.
 */
export class TickWriter {
  readonly #access: QueueAccess;
  readonly #schedule: NamedSchedule;
  readonly #rule: Rule;
  readonly #memory: ScheduleMemory;

  constructor(access: QueueAccess, schedule: NamedSchedule, rule: Rule, memory: ScheduleMemory) {
    this.#access = access;
    this.#schedule = schedule;
    this.#rule = rule;
    this.#memory = memory;
  }

  /**
   * Takes the lock, stores a job if one is due and `mayStore` agrees, and brings the record up to date. Rejects with the
   * reason of a failure.
   */
  async write(mayStore: () => boolean): Promise<void> {
    const { records } = this.#access;
    this.#checkRecords();
    const producer = await this.#lock();
    try {
      await records.refresh();
      this.#checkRecords();
      this.#memory.onStored(producer.lastSequenceId, producer.lastSequenceId);
      await records.finishBeforeClose(this.#store(producer, mayStore));
    } finally {
      await Promise.allSettled([producer.close()]);
    }
  }

  #checkRecords(): void {
    const { records } = this.#access;
    if (!records.isAvailable) throw records.failure;
  }

  #lock(): Promise<TopicProducer> {
    const { core, queue } = this.#access;
    return core.call(() => {
      const options = {
        ...producerOptionsOf({ topic: queue }),
        producerName: SCHEDULE_PRODUCER_PREFIX + this.#schedule.name,
        accessMode: "Shared",
        autoUpdatePartitions: false,
        lazyStartPartitionedProducers: false,
      } as const;
      const resolved = resolveProducerOptions(options, core.runtime.codec.compressions);
      return core.whileOpen(openHelper(core, { ...resolved, setup: OWN_IDS, isLock: true }, "letters"), () => false);
    });
  }

  /** The job comes before its record. In the other order, a crash between both would lose the tick. */
  async #store(producer: TopicProducer, mayStore: () => boolean): Promise<void> {
    const { core, queue } = this.#access;
    const memory = this.#memory;
    await memory.join(core.runtime.clock.now());
    const now = core.runtime.clock.now();
    if (memory.due <= now && mayStore()) {
      const time = latestTick(this.#rule, memory.due, now);
      const job = this.#jobOf({ time, previousTime: memory.latest.tick || undefined });
      const properties = { [SCHEDULE_PROPERTY]: this.#schedule.name };
      await producer.send({ ...messageOfJob(queue, job), sequenceId: time, eventTime: time, properties });
      memory.onStored(time, now);
    }
    await memory.share();
  }

  #jobOf(tick: ScheduleTick): unknown {
    const { job } = this.#schedule;
    const value: unknown = typeof job === "function" ? job(tick) : job;
    if (value === undefined) throw new InvalidConfigurationError("the function job has returned undefined");
    if (!isThenable(value)) return value;
    Promise.resolve(value).catch(ignoreFailure);
    throw new InvalidConfigurationError(
      "the function job has returned a promise; make it synchronous, and do asynchronous work in the handler",
    );
  }
}
