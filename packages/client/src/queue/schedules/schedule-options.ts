import { InvalidConfigurationError, reasonOf } from "../../errors/errors.ts";
import type { ProducerMessage } from "../../messages/producer-message.ts";
import { payloadOf } from "../../messages/producer-message.ts";
import { checkOptions, describe, isPlainObject, wholeNumber } from "../../options/check-options.ts";
import type { TopicDefinition, ValueToSend } from "../../producing/options/topic-definition.ts";
import { ValueWriter } from "../../producing/value-writer.ts";

/** The tick for which a schedule stores a job. Times are in ms since 1970. */
export interface ScheduleTick {
  /** The scheduled time. If several ticks were overdue, the latest one. */
  readonly time: number;
  /** The `time` of the schedule's previous job, or `undefined` for its first job. */
  readonly previousTime: number | undefined;
}

/**
 * A schedule with a cron expression.
 *
 * @typeParam T - the type of jobs to send
 */
export interface CronSchedule<T = Uint8Array> {
  /** An expression with five fields, such as `0 3 * * *`, with seconds as a first of six fields, or a name such as `@daily`. */
  cron: string;
  /**
   * The zone of the expression, such as `Europe/Berlin`. A local time that a clock change skips fires after the gap, and a
   * doubled one fires once. Default `UTC`.
   */
  timeZone?: string | undefined;
  /** Only for a schedule without `cron`. */
  everyMs?: undefined;
  /** The job, or a synchronous function that returns the job of a tick. */
  job: ValueToSend<T> | ((tick: ScheduleTick) => ValueToSend<T>);
}

/**
 * A schedule with a fixed interval.
 *
 * @typeParam T - the type of jobs to send
 */
export interface IntervalSchedule<T = Uint8Array> {
  /** The time in ms between two ticks, at least 1,000. It counts from 1970, so restarts do not shift the ticks. */
  everyMs: number;
  /** Only for a schedule without `everyMs`. */
  cron?: undefined;
  /** Only for a schedule with `cron`. */
  timeZone?: undefined;
  /** The job, or a synchronous function that returns the job of a tick. */
  job: ValueToSend<T> | ((tick: ScheduleTick) => ValueToSend<T>);
}

/**
 * Says when the workers of a queue store a job, and which one.
 *
 * @typeParam T - the type of jobs to send
 */
export type Schedule<T = Uint8Array> = CronSchedule<T> | IntervalSchedule<T>;

export type NamedSchedule = Readonly<Schedule<unknown>> & { readonly name: string };

/** The times at which a schedule fires, in ms since 1970. */
export interface Rule {
  /** Differs between two rules with other ticks. */
  readonly text: string;
  /** Returns the first tick after a time, or `Infinity` if there is none. */
  next(after: number): number;
}

const EVERY_MS_MIN = 1000;
/** A name is part of a producer's name and of a record's key, which must have no space. */
const NAME = /^[\w.:-]{1,100}$/;

/** Checks all but expressions and zones, whose code is loaded on demand. Throws `InvalidConfigurationError`. */
export function resolveSchedules(queue: TopicDefinition<never, unknown>, schedules: unknown = {}): NamedSchedule[] {
  if (!isPlainObject(schedules)) {
    const example = "{ poll: { everyMs: 30_000, job } }";
    throw new InvalidConfigurationError(`schedules must be an object such as ${example}, not ${describe(schedules)}`);
  }
  return Object.entries(schedules).map(([name, schedule]) => {
    try {
      checkShape(name, schedule);
      checkJob(queue, schedule.job);
      return { ...schedule, name };
    } catch (error) {
      throw scheduleError(queue.name, name, error);
    }
  });
}

export function scheduleError(queue: string, name: string, cause: unknown): InvalidConfigurationError {
  const reason = reasonOf(cause).replace(/^InvalidConfiguration: /, "");
  return new InvalidConfigurationError(`the schedule ${describe(name)} of ${queue} is invalid: ${reason}`, { cause });
}

/** Returns the message of a job. As in `client.send`, a queue without a schema also takes text. */
export function messageOfJob({ schema }: TopicDefinition<never, unknown>, job: unknown): ProducerMessage<unknown> {
  return { value: schema === undefined && typeof job === "string" ? payloadOf({ data: job }) : job };
}

function checkShape(name: string, schedule: unknown): asserts schedule is Schedule<unknown> {
  if (!NAME.test(name)) throw new Error("a name has up to 100 letters, digits and the signs _ . : -");
  checkOptions("a schedule", schedule ?? null, { cron: true, timeZone: true, everyMs: true, job: true });
  const { cron, timeZone, everyMs, job } = schedule as Record<string, unknown>;
  if ((cron === undefined) === (everyMs === undefined)) throw new Error("set either cron or everyMs");
  if (cron === undefined && timeZone !== undefined) throw new Error("timeZone needs cron");
  wholeNumber("everyMs", everyMs, 0, EVERY_MS_MIN);
  for (const [option, text = ""] of Object.entries({ cron, timeZone })) {
    if (typeof text !== "string") throw new Error(`${option} must be a string, not ${describe(text)}`);
  }
  if (job === undefined) throw new Error("set job to a value, or to a function of the tick");
  if (job instanceof Promise) throw new Error(`job must be a value or a function, not ${describe(job)}`);
}

/** Encodes a fixed job, unless an interceptor can change it, or the schema depends on that of the topic. */
function checkJob(queue: TopicDefinition<never, unknown>, job: unknown): void {
  if (typeof job === "function" || queue.options.interceptors?.length || queue.schema?.bind) return;
  new ValueWriter(queue.schema, "job").write(messageOfJob(queue, job));
}
