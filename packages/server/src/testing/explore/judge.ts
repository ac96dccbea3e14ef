import type { Clock } from "@pulsewire/runtime";
import { hasFakeTimers } from "@pulsewire/runtime";
import type { AdminTopic } from "../../admin/admin-context.ts";
import type { Pitfall } from "../../pitfalls/pitfall.ts";
import type { PitfallWatch } from "../../pitfalls/pitfall-watch.ts";
import { abandonedOf, FIRST_ACKNOWLEDGEMENT_MS } from "../pitfall-check.ts";
import { type ApplicationWork, realPause } from "./application-work.ts";
import type { Occurrence, Point } from "./decisions.ts";
import type { Delays } from "./delays.ts";
import type { ExploredTime } from "./explored-time.ts";
import { causesOf, failedCallOf } from "./failed-call.ts";
import type { Habits } from "./habits.ts";
import { type Leftover, leftoversOf, subscriptionsOf, unusualLeftovers } from "./leftovers.ts";
import type { ObservedClients, Thrown } from "./observed-clients.ts";
import type { Scene } from "./scene.ts";
import { COLLECTING_MS, type SkippingClock } from "./skipping-clock.ts";
import { quoted, topicText } from "./subject.ts";
import { HangError, LongHoldError, type Watchdog } from "./watchdog.ts";

export interface RunResult {
  /**
   * Four verdicts prove nothing. `impatient` means that the test itself gave up on something that a disturbance had delayed
   * or failed. `early` means that it passed before the application could notice the disturbance. `late` is the same for a
   * disturbance after the test had settled its work, such as one of a request that fetches the result. `unfinished`
   * means that the application did not finish in the time that a run has, for the reason in `doubt`.
   */
  readonly verdict: "passed" | "failed" | "impatient" | "early" | "late" | "unfinished";
  readonly doubt: string | undefined;
  readonly error: unknown;
  /** What handlers had thrown when the test ended, by subscription. */
  readonly thrown: ReadonlyMap<string, Thrown>;
  /** Whether the test ended while the application was still working. */
  readonly wasWorking: boolean;
  /** The work that the test had stopped waiting for, or that had not ended. */
  readonly unfinished: readonly string[];
  /** The receivers that the test had stopped waiting for. They are loops, or the test's own. */
  readonly dropped: readonly string[];
  /** Whether a producer has sent to a persistent topic, also to an ignored one. */
  readonly hasSent: boolean;
  readonly points: readonly Point[];
  readonly occurrences: readonly Occurrence[];
  /** The subscriptions on which transactions have acknowledged, by their topics. */
  readonly transactional: ReadonlyMap<string, ReadonlySet<string>>;
  /** What was left after each call of `settle`, and at the end. */
  readonly leftovers: readonly (readonly Leftover[])[];
  /** The names in the option `ignore` that nothing has had. */
  readonly unmatched: readonly string[];
  /** Only the first run has them. Disturbances cause some themselves. */
  readonly pitfalls: readonly Pitfall[];
}

/** What earlier runs of the search have found. */
export interface Precedents {
  /** The undisturbed run. Undefined for that run itself. */
  readonly baseline: RunResult | undefined;
  readonly habits: Habits;
}

export type Outcome = Pick<RunResult, "verdict" | "error">;

/** Number of deliveries of one message that show that the application retries it. */
const RETRIES_MIN = 5;

export interface JudgeParts extends Precedents {
  readonly real: Clock;
  readonly clock: SkippingClock;
  readonly time: ExploredTime;
  readonly scene: Scene;
  readonly clients: ObservedClients;
  readonly work: ApplicationWork;
  readonly delays: Delays;
  /** Whether the run has a plan. */
  readonly isDisturbed: boolean;
  /** Resolves if the run reaches a limit. */
  readonly stopped: Promise<void>;
  topics(): readonly AdminTopic[];
  pitfallWatch(): PitfallWatch | undefined;
}

/** Decides what the outcome of a test proves, from what the test has waited for and what the application still does. */
export class Judge {
  readonly #parts: JudgeParts;
  readonly #leftovers: Leftover[][] = [];
  /** The number of disturbances that `settle` or `advance` has waited for. Undefined before the first call. */
  #awaited: number | undefined;
  /** For each consumer that the test has closed since then, whether the application was still working. */
  #closings: (() => boolean)[] = [];
  #doubt: string | undefined;
  /** Whether `settle` has waited for a message that a consumer had got. */
  #hasSettledWork = false;

  constructor(parts: JudgeParts) {
    this.#parts = parts;
  }

  /** Whether a disturbance has left work that the undisturbed run had finished by now. */
  get isBehind(): boolean {
    return this.#unusual().length > 0;
  }

  /** Called when the test begins to close a consumer. */
  onClosing(): void {
    this.#closings.push(this.#inFlight());
  }

  /** Called when `settle` or `advance` has waited for everything. */
  onCaughtUp(call: "settle" | "advance"): void {
    const { scene, delays, topics } = this.#parts;
    if (call === "settle") {
      this.#doubt = this.#retryingText();
      this.#leftovers.push(leftoversOf(topics()));
      this.#hasSettledWork = scene.deliveries > 0;
    }
    this.#awaited = scene.decisions.occurrences.length;
    this.#closings = [];
    delays.hasStalled = false;
  }

  /** Ends the disturbances, and lets the application finish. */
  async resultOf(ofTest: Outcome, watchdog: Watchdog): Promise<RunResult> {
    const { scene, work, clients } = this.#parts;
    let outcome = ofTest;
    this.#parts.habits.holdsLong ||= watchdog.hasHeldLong && outcome.verdict === "passed" && work.messages.length === 0;
    scene.decisions.close();
    this.#parts.delays.close();
    const { points, occurrences, unmatched } = scene.decisions;
    const unfinished = [...watchdog.abandoned, ...work.describe()];
    const thrown = new Map(clients.thrown);
    const wasWorking = work.snapshot();
    const wasInFlight = [...this.#closings, this.#inFlight()];
    const { deliveries } = scene;
    const { attempts } = clients;
    const behind = this.#unusual();
    const isAwaited = this.#awaited === occurrences.length;
    const isCutShort = (): boolean =>
      !isAwaited && (wasInFlight.some((was) => was()) || scene.deliveries > deliveries || this.#hasBacklog());
    if (await this.#isImpatient(outcome.error, isAwaited || work.wait === "settle"))
      outcome = { ...outcome, verdict: "impatient" };
    if (outcome.error instanceof LongHoldError) this.#doubt = outcome.error.message;
    if (this.#doubt !== undefined && (outcome.verdict === "passed" || outcome.error instanceof LongHoldError)) {
      outcome = { ...outcome, verdict: "unfinished" };
    }
    if (!(outcome.error instanceof HangError)) {
      await this.#letFinish(!isAwaited);
      if (outcome.verdict === "passed" && this.#parts.isDisturbed && isCutShort()) {
        outcome = { ...outcome, verdict: this.#hasSettledWork ? "late" : "early" };
      } else if (outcome.verdict === "failed" && !isAwaited) {
        // A backoff can end while the test gives up, or just afterwards.
        const wasRetrying = watchdog.hasPassedBackoff && (wasWorking() || clients.attempts > attempts);
        const wasDelayed = wasRetrying || isCutShort();
        if (
          wasDelayed &&
          (this.#parts.delays.hasStalled || (await this.#catchesUp(wasRetrying ? behind : this.#unusual())))
        ) {
          outcome = { ...outcome, verdict: "impatient" };
        }
      }
    }
    // Messages that the application still has are not among those that a run usually leaves.
    const held = new Set(
      work.messages.flatMap(({ topic, subscription }) => (work.isByHand(topic, subscription) ? [] : subscription)),
    );
    const left = leftoversOf(this.#parts.topics()).filter(({ subscription }) => !held.has(subscription as string));
    return {
      ...outcome,
      thrown,
      doubt: this.#doubt,
      wasWorking: wasWorking(),
      unfinished,
      dropped: [...work.dropped],
      hasSent: this.#parts.delays.hasSent,
      points,
      occurrences,
      leftovers: [...this.#leftovers, left],
      transactional: scene.transactional,
      unmatched: [...unmatched],
      pitfalls: this.#parts.baseline === undefined && outcome.verdict === "passed" ? await this.#pitfalls() : [],
    };
  }

  /** Returns the pitfalls, once an application that has acknowledged nothing has had some more time. */
  async #pitfalls(): Promise<Pitfall[]> {
    const { stillness } = this.#parts.time;
    const real = this.#parts.real;
    const endMs = real.monotonicMs() + FIRST_ACKNOWLEDGEMENT_MS;
    for (;;) {
      const isIdle = stillness.busyHandlers === 0 && !hasFakeTimers();
      const held = stillness.unsettled.filter(
        ({ topic, subscription }) => isIdle && !this.#parts.work.isByHand(topic, subscription),
      );
      const found = (await this.#parts.pitfallWatch()?.list(abandonedOf(stillness, held))) ?? [];
      const isSuspected = held.length > 0 && found.some(({ code }) => code === "never-acknowledged");
      if (!isSuspected || real.monotonicMs() >= endMs) return found;
      await realPause(real);
    }
  }

  /** Says which subscription has had its ten minutes of backoffs, and is still retrying. */
  #retryingText(): string | undefined {
    for (const { topic, subscription } of this.#unusual()) {
      if (subscription === undefined) continue;
      // A client can retry from its own copy, without another delivery.
      const attempts = this.#parts.clients.thrown.get(subscription)?.attempt ?? 0;
      if (Math.max(attempts, this.#parts.scene.mostDeliveries(topic, subscription)) < RETRIES_MIN) continue;
      return `${quoted(subscription)} on ${topicText(topic)} was still retrying a message after ten minutes. Acknowledge a message that comes again, also if storing it fails as a duplicate.`;
    }
    return undefined;
  }

  /** Returns a function that says whether a disturbance or the application was still at work now. */
  #inFlight(): () => boolean {
    return this.#parts.clock.isExpecting || this.#parts.work.isCollecting ? () => true : this.#parts.work.snapshot();
  }

  /** Lets running code end, so that it does not change a database during the next run. */
  async #letFinish(flushes: boolean): Promise<void> {
    const finish = async (): Promise<void> => {
      await this.#parts.work.finished();
      // What clients still send shows whether the test has seen everything.
      if (flushes) await this.#parts.clock.idle(2 * COLLECTING_MS);
      await this.#parts.work.finished();
    };
    await Promise.race([this.#parts.work.during("end", finish), this.#parts.stopped]);
  }

  /** Returns whether a subscription of the application has messages left. */
  #hasBacklog(): boolean {
    const consumed = new Set(this.#parts.clients.allReceivers.map(({ subscription }) => subscription));
    return subscriptionsOf(this.#parts.topics()).some(
      ({ topic, name, backlog, consumers }) =>
        backlog > 0 && (consumers > 0 || consumed.has(name)) && !this.#parts.work.isByHand(topic, name),
    );
  }

  /** Returns whether the test ended with the error of a call that a disturbance had made fail, or was still delaying. */
  async #isImpatient(error: unknown, hasSettled: boolean): Promise<boolean> {
    const behaviours = this.#parts.scene.decisions.occurrences.map(({ point }) => point.behaviour);
    const codes = causesOf(error).map((cause) => (cause as { code?: unknown }).code);
    const failedCall = failedCallOf(error);
    // An application that has had its time must cope with the failures of its own calls.
    if (failedCall !== undefined) return !(failedCall.isOfProcess && hasSettled);
    if (behaviours.includes("abort") && codes.includes("InvalidTxnStatus")) return true;
    if (behaviours.length === 0 || !codes.includes("Timeout")) return false;
    return this.#parts.clock.isExpecting || this.#catchesUp(this.#unusual());
  }

  /** Returns whether the run is behind only because of a backoff. An application that is stuck does not catch up. */
  async #catchesUp(before: readonly Leftover[]): Promise<boolean> {
    const catchUp = (): Promise<void> => this.#parts.work.during("end", () => this.#parts.time.catchUp());
    if (before.length > 0) await Promise.race([catchUp(), this.#parts.stopped]);
    const after = this.#unusual();
    return before.some(
      (one) => !after.some((left) => left.topic === one.topic && left.subscription === one.subscription),
    );
  }

  /** Returns what a disturbance has left, and the undisturbed run had finished by now. */
  #unusual(): Leftover[] {
    const usual = this.#parts.baseline?.leftovers;
    if (usual === undefined || this.#parts.scene.decisions.occurrences.length === 0) return [];
    return unusualLeftovers(this.#parts.topics(), usual[Math.min(this.#leftovers.length, usual.length - 1)] ?? []);
  }
}
