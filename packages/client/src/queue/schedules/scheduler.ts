import { SCHEDULE_PROPERTY } from "@pulsewire/protocol/queues";
import type { Clock, Timer } from "@pulsewire/runtime";
import type { JobObserver, WorkerControl } from "../../consuming/consumer-engine.ts";
import type { ReceivedMessage } from "../../consuming/partition/entries/received-message.ts";
import type { PostponedJob } from "./postponed-job.ts";
import { ruleOf } from "./rule.ts";
import { RunningSchedule } from "./running-schedule.ts";
import type { NamedSchedule, Rule } from "./schedule-options.ts";
import type { QueueAccess } from "./tick-writer.ts";

/** Time in ms between two looks at the wall clock, which can jump while a timer waits. */
const CHECK_MS = 30_000;

/** Returns a function that gives a worker its schedules. Rejects with `InvalidConfigurationError` for a wrong rule. */
export async function prepareSchedules(
  access: QueueAccess,
  schedules: readonly NamedSchedule[],
): Promise<(worker: WorkerControl) => JobObserver> {
  const rules = new Map<NamedSchedule, Rule>();
  for (const schedule of schedules) rules.set(schedule, await ruleOf(access.core.runtime, access.queue.name, schedule));
  return (worker) => new Scheduler(access, worker, rules);
}

/** Runs the schedules of one worker. */
class Scheduler implements JobObserver {
  readonly #clock: Clock;
  readonly #schedules = new Map<string | undefined, RunningSchedule>();
  #ticker: Timer | undefined;

  constructor(access: QueueAccess, worker: WorkerControl, rules: ReadonlyMap<NamedSchedule, Rule>) {
    this.#clock = access.core.runtime.clock;
    for (const [schedule, rule] of rules) {
      this.#schedules.set(schedule.name, new RunningSchedule(access, worker, schedule, rule));
    }
    access.records.listen((key, value) => this.#schedules.get(key.slice(key.indexOf(":") + 1))?.onRecord(key, value));
  }

  onStarting(): void {
    this.#ticker ??= this.#clock.setTicker(CHECK_MS, () => this.#review());
    this.#review();
  }

  onPostponed(message: ReceivedMessage, delayMs: number): void {
    this.#postponedOf(message)?.onPostponed(message.eventTime ?? 0, this.#clock.now() + delayMs);
  }

  onDecided(message: ReceivedMessage): void {
    this.#postponedOf(message)?.onDecided(message.eventTime ?? 0);
  }

  onClosing(): void {
    this.#ticker?.cancel();
    for (const schedule of this.#schedules.values()) schedule.stop();
  }

  #review(): void {
    for (const schedule of this.#schedules.values()) schedule.review();
  }

  #postponedOf({ properties }: ReceivedMessage): PostponedJob | undefined {
    return this.#schedules.get(properties[SCHEDULE_PROPERTY])?.postponed;
  }
}
