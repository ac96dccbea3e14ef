import type { ClientRuntime, Clock, ServerRuntime, Traffic } from "@pulsewire/runtime";
import { MovableClock } from "./movable-clock.ts";
import { RunningCalls } from "./running-calls.ts";
import { patiently, Stillness } from "./stillness.ts";

/**
 * Time for which clients collect messages and acknowledgements before they send them. `settle` treats timers that expire
 * within this time as work in progress.
 */
const COLLECTING_MS = 100;

/** How many times in a row clients can collect something before `settle` resolves, unless the backlog shrinks. */
const COLLECTING_STEPS = 10;

const SETTLE_MS = 10_000;

/** Options of a cluster's time. */
export interface ClusterTimeOptions {
  /** Whether the time can be moved. */
  isVirtual: boolean;
  /** Observes the connections of the process. Undefined if the cluster has no ports. */
  traffic: Traffic | undefined;
  /** The earliest time to start at, in ms since 1970. Default: the platform's time. */
  startMs?: number | undefined;
  /** Whether a move waits for the calls of handlers, for a limited real time. Default: `isVirtual`. */
  awaitsCalls?: boolean;
}

/** The time of a cluster and its clients. */
export class ClusterTime implements Disposable {
  readonly clock: MovableClock;
  /** The runtime that clients must be given. A handler that sets a timer on its clock counts as waiting for a move. */
  readonly runtime: ServerRuntime;
  /** The runtime that the cluster must use. No handler counts as waiting for its timers. */
  readonly ownRuntime: ServerRuntime;
  readonly isVirtual: boolean;
  /** The platform's clock, whose time always passes. */
  readonly baseClock: Clock;
  readonly stillness: Stillness;
  /** Counts the unacknowledged entries of the cluster. */
  backlogEntries: () => number = () => 0;

  constructor(platform: ServerRuntime, options: ClusterTimeOptions) {
    const { isVirtual, traffic, startMs = 0, awaitsCalls = isVirtual } = options;
    this.stillness = new Stillness(platform.clock, traffic);
    const aheadMs = isVirtual ? Math.max(0, startMs - platform.clock.now()) : 0;
    const calls = awaitsCalls ? new RunningCalls(platform, this.stillness) : undefined;
    const clock = new MovableClock(platform.clock, (limitMs) => this.react(limitMs), aheadMs, calls);
    this.clock = clock;
    this.ownRuntime = this.stillness.observed({ ...platform, clock: calls === undefined ? clock : clock.background });
    this.runtime =
      calls === undefined
        ? this.ownRuntime
        : {
            ...this.ownRuntime,
            clock,
            observeCall: (attempts) => calls.onCall(attempts),
            // The application can have copied this runtime, and replaced parts of it.
            forClient(this: ClientRuntime): ClientRuntime {
              return this.clock === clock ? { ...this, clock: clock.background } : this;
            },
          };
    this.isVirtual = isVirtual;
    this.baseClock = platform.clock;
  }

  /**
   * Resolves when nothing is in flight, with an empty list. After `timeoutMs` of real time, resolves with a description
   * of the work in progress instead. Moves virtual time to the next timers with which clients collect messages.
   * @param untilAcknowledged Whether messages that the application has received are in flight until it settles them.
   */
  async settle(timeoutMs: number, untilAcknowledged: boolean = false): Promise<readonly string[]> {
    const { clock, isVirtual } = this;
    const isDue = (): boolean => !isVirtual && clock.dueWithin(COLLECTING_MS) !== undefined;
    const options = {
      isDue,
      silenceMs: COLLECTING_MS + 10,
      includesHandlers: true,
      includesUnsettled: untilAcknowledged,
    };
    let leastBacklog = Number.POSITIVE_INFINITY;
    for (let movedMs = 0; movedMs < COLLECTING_MS * COLLECTING_STEPS;) {
      const pending = await this.stillness.reached(timeoutMs, options);
      if (pending.length > 0) return pending;
      const dueMs = clock.dueWithin(COLLECTING_MS);
      if (dueMs === undefined || !isVirtual) break;
      const backlog = this.backlogEntries();
      if (backlog < leastBacklog) movedMs = 0;
      leastBacklog = Math.min(leastBacklog, backlog);
      // The next round waits for the handlers that this move starts.
      await clock.advance(dueMs, { timeoutMs: 0 });
      movedMs += Math.min(COLLECTING_MS, Math.max(1, dueMs));
    }
    return [];
  }

  /** The default limit of `settle`, in ms. */
  get settleMs(): number {
    return SETTLE_MS;
  }

  /** Gives the application up to `limitMs` of real time to settle the messages that it has. */
  async awaitAcknowledgements(limitMs: number): Promise<void> {
    if (limitMs > 0) await this.stillness.reached(limitMs, { includesUnsettled: true });
  }

  /** Waits until the program has reacted to a timer, before time moves on. See `Reaction`. */
  protected react(limitMs: number): Promise<readonly string[]> {
    return this.stillness.reached(limitMs, patiently(limitMs));
  }

  /** The time as a test reads and moves it. */
  get ofTest(): Pick<MovableClock, "now" | "advance"> {
    return this.clock;
  }

  [Symbol.dispose](): void {
    this.stillness[Symbol.dispose]();
  }
}
