import type { ClientContext } from "../../../context/client-context.ts";
import type { LoanAttempt } from "./loan-attempt.ts";

/** Time in ms for which one batch must have kept the handlers busy. */
const BUSY_MS = 5000;
/** Mean time in ms of a call, above which other workers could have done a part of the batch. */
const CALL_MS = 100;

/** The handlers' work on one batch until `sinceMs`. */
interface Spent {
  sinceMs: number;
  running: number;
  calls: number;
  /** The time in which at least one call was running. */
  busyMs: number;
  /** The sum of the times of all calls. */
  callsMs: number;
}

/**
 * Warns if a producer's batch keeps one consumer of a Shared subscription busy. A broker never divides a batch, so other
 * consumers can be idle meanwhile. The client cannot see whether there are any.
 */
export class SlowBatches {
  readonly #context: ClientContext;
  readonly #spent = new WeakMap<object, Spent>();

  constructor(context: ClientContext) {
    this.#context = context;
  }

  onStarted(attempt: LoanAttempt): void {
    const spent = this.#spentOn(attempt);
    if (spent === undefined) return;
    const { topic, entry } = attempt.message;
    // A retry has waited for its delay, and not for the rest of its batch.
    if (spent.busyMs >= BUSY_MS && spent.callsMs > spent.calls * CALL_MS && attempt.failures === 0) {
      this.#context.warnings.once(
        `If you run several workers, set batchingEnabled: false for the producers of ${topic}. One worker gets a whole batch, ` +
          `and this one has spent ${Math.floor(spent.busyMs / 1000)} s on a batch of ${entry.batchSize} messages for ${entry.owner.options.subscription}`,
        "slow batch",
      );
    }
    spent.running++;
    spent.calls++;
  }

  onEnded(attempt: LoanAttempt): void {
    const spent = this.#spentOn(attempt);
    if (spent !== undefined) spent.running--;
  }

  /** Returns the work until now, or `undefined` if the message has no batch. */
  #spentOn({ message: { entry } }: LoanAttempt): Spent | undefined {
    if (entry.batchSize < 2) return undefined;
    const nowMs = this.#context.runtime.clock.monotonicMs();
    // Copies of an entry share this object.
    const { started } = entry;
    const spent = this.#spent.getOrInsertComputed(started, () => ({
      sinceMs: nowMs,
      running: 0,
      calls: 0,
      busyMs: 0,
      callsMs: 0,
    }));
    if (spent.running > 0) spent.busyMs += nowMs - spent.sinceMs;
    spent.callsMs += spent.running * (nowMs - spent.sinceMs);
    spent.sinceMs = nowMs;
    return spent;
  }
}
