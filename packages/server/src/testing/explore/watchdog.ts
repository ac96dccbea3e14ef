import { type Clock, isFake, type Timer } from "@pulsewire/runtime";
import type { AdminTopic } from "../../admin/admin-context.ts";
import type { ApplicationWork } from "./application-work.ts";
import type { ExploredTime } from "./explored-time.ts";
import type { Habits } from "./habits.ts";
import { subscriptionsOf } from "./leftovers.ts";
import type { SkippingClock } from "./skipping-clock.ts";
import { quoted, topicText } from "./subject.ts";

/** Real time between two looks at a run that has not ended, in ms. */
const WATCH_MS = 25;
/** Virtual time after which one look stops letting backoffs pass, in ms. */
const STEP_MS = 120_000;
/** How many times `timeoutMs` a run may take although something keeps happening. */
const BUSY_FACTOR = 20;
/** The most real time that counts between two looks, in ms. A machine that stalls for longer stalls the test too. */
const STALL_MS = 4 * WATCH_MS;
/**
 * How many times `timeoutMs` a disturbed run may hold a message. A disturbance can keep the application's batch from
 * filling up, so that only its timer flushes it.
 */
const HOLD_FACTOR = 3;
/** The least real time to wait for a message once the application is known to hold some for long, in ms. */
const HOLD_MS_MIN = 250;

const UNACKNOWLEDGED =
  "Acknowledge each message, positively or negatively, also a repeated one and after an error. Raise timeoutMs if that " +
  "takes longer. If the test holds the message on purpose, call t.settle({ untilAcknowledged: false }).";
const LONG_HOLD =
  "the application held a message for longer than timeoutMs. Let it flush its batches sooner in the test, or raise timeoutMs.";
export const HOOK_ADVICE =
  "The calls of a process that has ended never resolve, so a function of onExit must not wait for its loops or their transactions.";
const FAKE_TICKS =
  'process.nextTick is fake, which stops drivers such as pg. In Jest, pass { doNotFake: ["nextTick"] } to useFakeTimers.';
const CRASHED =
  "Calls into a crashed process never resolve. Let the test send with t.client, and wait with t.settle().";

/** Thrown for a run that has reached its limit. */
export class HangError extends Error {
  override readonly name = "HangError";
  /** What to change, if the state of the run shows it. */
  readonly advice: string | undefined;

  constructor(message: string, advice?: string) {
    super(message);
    this.advice = advice;
  }
}

/** Ends a run whose application would probably finish, but only after `timeoutMs`. */
export class LongHoldError extends HangError {}

export interface WatchdogParts {
  readonly real: Clock;
  readonly clock: SkippingClock;
  readonly time: ExploredTime;
  readonly work: ApplicationWork;
  readonly timeoutMs: number;
  readonly habits: Habits;
  isDisturbed(): boolean;
  topics(): readonly AdminTopic[];
  hasCrashed(): boolean;
  /** Returns the number of entries that consumers have got. */
  deliveries(): number;
  /** Says what has happened most often. */
  activity(): string;
  onFailed(error: unknown): void;
}

/** Ends a run that hangs. Lets backoffs pass for a disturbed test that waits without `settle`. */
export class Watchdog implements Disposable {
  /** Describes the work that the run has stopped waiting for. */
  readonly abandoned: string[] = [];
  /** Whether the test has waited for a backoff without `settle`. */
  hasPassedBackoff = false;
  readonly #parts: WatchdogParts;
  readonly #startMs: number;
  readonly #ticker: Timer;
  #passing: Promise<void> | undefined;
  #isWatching = true;
  /** The real time of the latest look, and the time without progress until then, in ms. */
  #lookedMs: number;
  #idleMs = 0;
  #hasHeldLong = false;
  #mayHaveBeenBatch = false;

  constructor(parts: WatchdogParts) {
    this.#parts = parts;
    this.#startMs = parts.real.monotonicMs();
    this.#lookedMs = this.#startMs;
    this.#ticker = parts.real.setTicker(WATCH_MS, () => this.#look(), { keepAlive: true });
  }

  [Symbol.dispose](): void {
    this.#isWatching = false;
    this.#ticker.cancel();
  }

  /** Whether the application has held a message for longer than `timeoutMs`, and the run has waited for it. */
  get hasHeldLong(): boolean {
    return this.#hasHeldLong;
  }

  get #holdsMessages(): boolean {
    const { time, work } = this.#parts;
    return work.wait === "settle" && time.stillness.busyHandlers === 0 && work.messages.length > 0;
  }

  #look(): void {
    const { real, clock, time, work, habits, timeoutMs, isDisturbed, onFailed } = this.#parts;
    const nowMs = real.monotonicMs();
    const mayBeBatch = isDisturbed() && this.#holdsMessages;
    // A client collects acknowledgements, so the end of a batch causes no traffic at once.
    if (time.stillness.isComputing || (this.#mayHaveBeenBatch && !mayBeBatch)) clock.noteProgress();
    this.#mayHaveBeenBatch = mayBeBatch;
    const idleRealMs = Math.min(clock.idleRealMs, this.#idleMs + Math.min(STALL_MS, nowMs - this.#lookedMs));
    this.#lookedMs = nowMs;
    this.#idleMs = idleRealMs;
    const unfinished = work.describe();
    const limitMs = mayBeBatch ? HOLD_FACTOR * timeoutMs : timeoutMs;
    this.#hasHeldLong ||= mayBeBatch && idleRealMs >= timeoutMs && work.messages.some(({ timesOut }) => !timesOut);
    if (nowMs - this.#startMs >= BUSY_FACTOR * timeoutMs) {
      this.#hang(
        `The run did not end within ${BUSY_FACTOR * timeoutMs} ms (${BUSY_FACTOR} times timeoutMs). ${this.#parts.activity()}`,
      );
    } else if (work.giveUp({ idleMs: idleRealMs, periodMs: WATCH_MS })) {
      this.abandoned.push(...unfinished);
      clock.noteProgress();
    } else if (mayBeBatch && habits.holdsLong && idleRealMs >= Math.max(HOLD_MS_MIN, 2 * habits.workMs)) {
      onFailed(new LongHoldError(LONG_HOLD));
    } else if (idleRealMs >= limitMs) {
      this.#hang(`Nothing happened for ${limitMs} ms (${mayBeBatch ? `${HOLD_FACTOR} times ` : ""}timeoutMs)`);
    } else if (idleRealMs >= 4 * WATCH_MS && work.wait === undefined && !clock.isExpecting && !work.isBusy) {
      this.#passing ??= this.#passBackoffs().catch(onFailed);
    }
  }

  /** Stops at the next delivery, so that the test gets real time to see its effect. */
  async #passBackoffs(): Promise<void> {
    const { time, deliveries } = this.#parts;
    const before = deliveries();
    const endMs = time.clock.monotonicMs() + STEP_MS;
    let hasMoved = true;
    while (hasMoved && this.#isWatching && deliveries() === before && time.clock.monotonicMs() < endMs) {
      hasMoved = await time.passBackoff();
      this.hasPassedBackoff ||= hasMoved;
    }
    this.#passing = undefined;
  }

  #hang(limit: string): void {
    const { work, topics, hasCrashed, onFailed } = this.#parts;
    const subscriptions = subscriptionsOf(topics())
      .slice(0, 5)
      .map(({ topic, name, backlog, consumers }) => {
        const state = backlog > 0 ? `has ${backlog} unacknowledged entries` : "waits for messages";
        return `${quoted(name)} on ${topicText(topic)} ${state}${consumers === 0 ? ", without a consumer" : ""}`;
      });
    const isSettling = work.wait?.startsWith("settle") === true;
    const states = [
      isSettling ? "The test was waiting in t.settle()" : "The test was waiting for a promise",
      ...work.describe(),
      ...subscriptions,
    ];
    const afterCrash = work.isRestarting ? HOOK_ADVICE : isSettling ? undefined : CRASHED;
    const otherwise = isFake(globalThis.process?.nextTick ?? {}) ? FAKE_TICKS : undefined;
    const advice = this.#holdsMessages ? UNACKNOWLEDGED : hasCrashed() ? afterCrash : otherwise;
    onFailed(new HangError(`${limit}. ${states.join("; ")}.`, advice));
  }
}
