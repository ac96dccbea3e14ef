import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import type { Timer } from "@pulsewire/runtime";
import type { WorkerControl } from "../../consuming/consumer-engine.ts";
import type { ClientContext } from "../../context/client-context.ts";
import { PulsarError } from "../../errors/errors.ts";
import { PostponedJob } from "./postponed-job.ts";
import { ScheduleMemory } from "./schedule-memory.ts";
import type { NamedSchedule, Rule } from "./schedule-options.ts";
import { type QueueAccess, TickWriter } from "./tick-writer.ts";

/** Time in ms for which a worker leaves a tick to the one that has stored the previous job. It waits up to twice as long. */
const YIELD_MS = 200;
/** The range of the time in ms until a worker tries again, or looks again whether the previous job has started. */
const AGAIN_MS = { min: 200, max: 10_000 };
/** Time in ms after which failures are a stall. A lost race for the lock or an unload is over before that. */
const FAILING_MS = 3000;
/** A tick that is further ahead than this time in ms comes from a wrong clock. */
const SKEW_MS_MAX = 300_000;

/**
 * - `dormant`: the worker starts no jobs, or the rule has no further tick.
 * - `early`: the next tick is not due, another worker goes first, or a job is postponed.
 * - `held`: the previous job has not started.
 * - `retrying`: the latest write has failed.
 */
type State =
  | { readonly kind: "dormant" | "writing" | "stopped" }
  | { readonly kind: "early" | "held" | "retrying"; readonly timer: Timer };

/** Decides when one worker writes for one schedule. */
export class RunningSchedule {
  readonly postponed: PostponedJob;
  readonly #context: ClientContext;
  readonly #worker: WorkerControl;
  readonly #name: string;
  readonly #memory: ScheduleMemory;
  readonly #writer: TickWriter;
  readonly #yieldMs: number;
  #state: State = { kind: "dormant" };
  #failures: { readonly count: number; readonly sinceMs: number } | undefined;

  constructor(access: QueueAccess, worker: WorkerControl, schedule: NamedSchedule, rule: Rule) {
    this.#context = access.core.context;
    this.#worker = worker;
    this.#name = schedule.name;
    this.#yieldMs = Math.round(YIELD_MS * (1 + access.core.runtime.random.float()));
    this.#memory = new ScheduleMemory(access.records, schedule.name, rule);
    this.#writer = new TickWriter(access, schedule, rule, this.#memory);
    this.postponed = new PostponedJob(access.records, schedule.name);
  }

  onRecord(key: string, value: string | undefined): void {
    if (key === this.#memory.key) this.#memory.onRecord(value);
    else if (key === this.postponed.key) this.postponed.onRecord(value);
    else return;
    this.review();
  }

  /** Takes the next step. Call it whenever the time, the records or the worker may have changed. */
  review(): void {
    const { kind } = this.#state;
    if (kind === "writing" || kind === "stopped") return;
    if (!this.#worker.isStarting) return void this.#rest();
    const now = this.#context.runtime.clock.now();
    const memory = this.#memory;
    memory.tryToJoin(now);
    if (!memory.isShared) return void this.#write();
    const waitMs = Math.max(memory.due, this.postponed.until) + (memory.isLatestWriter ? 0 : this.#yieldMs) - now;
    if (waitMs > 0) this.#awaitTick(waitMs);
    else if (this.#mayStore()) void this.#write();
    else this.#wait("held", Math.min(AGAIN_MS.min - waitMs / 2, AGAIN_MS.max), true);
  }

  stop(): void {
    this.#enter({ kind: "stopped" });
    this.#context.stalls.forget(this);
  }

  readonly #mayStore = (): boolean =>
    this.#worker.isStarting &&
    this.#worker.hasReached(this.#memory.latest.sentAt) &&
    this.postponed.until <= this.#context.runtime.clock.now();

  async #write(): Promise<void> {
    this.#enter({ kind: "writing" });
    const failure = await this.#writer.write(this.#mayStore).catch((error: unknown) => ({ error }));
    if (this.#state.kind === "stopped") return;
    if (failure !== undefined) return void this.#onFailed(failure.error);
    this.#failures = undefined;
    this.#enter({ kind: "dormant" });
    this.review();
  }

  #onFailed(error: unknown): void {
    const nowMs = this.#context.runtime.clock.monotonicMs();
    const { count, sinceMs } = this.#failures ?? { count: 0, sinceMs: nowMs };
    this.#failures = { count: count + 1, sinceMs };
    const isLasting = nowMs - sinceMs >= FAILING_MS;
    if (isLasting) this.#report(`cannot store its job${adviceOn(error)}`, error);
    this.#wait("retrying", Math.min(AGAIN_MS.min * 2 ** count, AGAIN_MS.max), isLasting);
  }

  #awaitTick(waitMs: number): void {
    const { runtime, stalls } = this.#context;
    const { coveredUntil } = this.#memory;
    this.#failures = undefined;
    if (coveredUntil > runtime.clock.now() + SKEW_MS_MAX) {
      const date = new Date(coveredUntil).toISOString();
      this.#report(
        `waits until ${date}, which a worker has taken for the present; check the clocks, and rename the schedule`,
      );
    } else stalls.resolve(this);
    if (Number.isFinite(waitMs)) this.#wait("early", waitMs);
    else this.#enter({ kind: "dormant" });
  }

  #rest(): void {
    this.#failures = undefined;
    this.#context.stalls.forget(this);
    this.#enter({ kind: "dormant" });
  }

  #wait(kind: Extract<State, { timer: Timer }>["kind"], delayMs: number, recurring = false): void {
    this.#enter({ kind, timer: this.#context.runtime.clock.setTimer(delayMs, () => this.review(), { recurring }) });
  }

  #enter(state: State): void {
    if ("timer" in this.#state) this.#state.timer.cancel();
    this.#state = state;
  }

  #report(problem: string, error?: unknown): void {
    const reason = `the schedule ${this.#name} ${problem}`;
    const { topic } = this.#worker;
    this.#context.stalls.report(this, { kind: "schedule", topic, subscription: QUEUE_SUBSCRIPTION, reason, error });
  }
}

function adviceOn(error: unknown): string {
  const code = error instanceof PulsarError ? error.code : undefined;
  return code === "AuthorizationError"
    ? ", which needs the right produce on the queue, and both rights on its records"
    : "";
}
